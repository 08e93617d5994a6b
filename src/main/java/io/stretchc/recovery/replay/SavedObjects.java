package io.stretchc.recovery.replay;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.recovery.mirroring.tail.ReplayOutcome;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the messages of an object store, one object at a time. An object consists of chunks, and of the metadata
 * that follows them and makes them visible. Its first chunks may have been mirrored.
 */
final class SavedObjects {
    /**
     * A header of replayed metadata: a subject, and the sequence up to which to purge it. Clients purge what they replace,
     * and the saved stream has no purges. With the header, a later run can finish that.
     */
    static final String REPLACES = "Stretchc-Replaces";

    private static final Pattern PURGE = Pattern.compile("([^ *>]+) ([1-9][0-9]{0,17})");

    private final Destination destination;
    private final Arrivals arrivals;
    private final MessageRules rules;
    private final Replay.Choices choices;
    private final Map<Long, ObjectMetadata> bySequence = new HashMap<>();
    private final Map<String, ObjectMetadata> byChunkSubject = new HashMap<>();
    private final Map<String, Long> missingChunks = new HashMap<>();

    /** What becomes of the chunks on each subject. All share one outcome, so it is kept once one was published. */
    private final Map<String, ReplayOutcome> chunkOutcomes = new HashMap<>();

    private @Nullable List<ObjectMetadata> inPrimary;

    SavedObjects(
            Destination destination,
            Arrivals arrivals,
            MessageRules rules,
            List<ObjectMetadata> saved,
            Replay.Choices choices) {
        this.choices = choices;
        this.destination = destination;
        this.arrivals = arrivals;
        this.rules = rules;
        for (ObjectMetadata object : saved) {
            bySequence.put(object.message().sequence(), object);
            if (!object.isDeleted()) {
                byChunkSubject.put(object.chunkSubject(), object);
            }
        }
    }

    /** Reads only the subjects of these messages: the rest of an object store may be large. */
    void findArrivals(List<MessageOutline> pending) throws QueryFault {
        for (String subject :
                pending.stream().map(MessageOutline::subject).distinct().toList()) {
            arrivals.read(subject, 1);
        }
        pending.stream()
                .filter(message -> !arrivals.has(message))
                .forEach(message -> missingChunks.merge(message.subject(), 1L, Long::sum));
    }

    /** Makes the next decisions look at the primary again. */
    void forgetDecisions() {
        chunkOutcomes.clear();
        inPrimary = null;
    }

    Optional<String> findName(MessageOutline message) {
        return Optional.ofNullable(bySequence.getOrDefault(message.sequence(), byChunkSubject.get(message.subject())))
                .map(ObjectMetadata::name);
    }

    ReplayDecision decide(MessageOutline message) throws QueryFault {
        ObjectMetadata described = bySequence.get(message.sequence());
        if (described != null) {
            ReplayOutcome ofChunks = described.isDeleted() ? ReplayOutcome.REPLAYED : decideForChunks(described);
            return ofChunks.isLeftOut() ? new ReplayDecision.Skip(ofChunks) : decideForMetadata(described);
        }
        ObjectMetadata owner = byChunkSubject.get(message.subject());
        ReplayOutcome outcome = owner == null ? ReplayOutcome.ABANDONED : decideForChunks(owner);
        return outcome.isLeftOut() ? new ReplayDecision.Skip(outcome) : rules.publish(message);
    }

    private ReplayOutcome decideForChunks(ObjectMetadata object) throws QueryFault {
        ReplayOutcome outcome = chunkOutcomes.get(object.chunkSubject());
        if (outcome == null) {
            outcome = decideForMetadata(object).outcome();
            long missing = missingChunks.getOrDefault(object.chunkSubject(), 0L);
            if (!outcome.isLeftOut()
                    && destination.stream().count(object.chunkSubject()) + missing != object.chunks()) {
                outcome = ReplayOutcome.INCOMPLETE;
            }
            chunkOutcomes.put(object.chunkSubject(), outcome);
        }
        return outcome;
    }

    private ReplayDecision decideForMetadata(ObjectMetadata object) throws QueryFault {
        MessageOutline message = object.message();
        Optional<ObjectMetadata> previous = destination.stream()
                .findLast(message.subject())
                .flatMap(ObjectMetadata::of)
                .filter(found -> !found.isDeleted());
        List<ObjectMetadata> otherNames = findOtherNames(object, previous);
        if (!choices.overwritesNewerValues()
                && otherNames.stream().anyMatch(other -> other.message().isNewerThan(message))) {
            return new ReplayDecision.Skip(ReplayOutcome.SUPERSEDED);
        }
        RawHeaders headers = rules.headersOf(message);
        for (ObjectMetadata other : otherNames) {
            headers = replacing(headers, other.message());
        }
        List<String> unusedChunks = Stream.concat(previous.stream(), otherNames.stream())
                .map(ObjectMetadata::chunkSubject)
                .filter(subject -> !byChunkSubject.containsKey(subject))
                .distinct()
                .toList();
        for (String subject : unusedChunks) {
            Optional<MessageOutline> lastChunk = destination.findLast(subject);
            headers = lastChunk.isPresent() ? replacing(headers, lastChunk.get()) : headers;
        }
        return rules.decideForValue(message, headers);
    }

    private static RawHeaders replacing(RawHeaders headers, MessageOutline last) {
        return headers.plus(REPLACES, last.subject() + " " + last.sequence());
    }

    /** Returns the objects of the primary that have the same chunks, because one of the sites has renamed it. */
    private List<ObjectMetadata> findOtherNames(ObjectMetadata object, Optional<ObjectMetadata> previous)
            throws QueryFault {
        boolean hasKeptName = previous.map(ObjectMetadata::chunkSubject).equals(Optional.of(object.chunkSubject()));
        // A client renames only a complete object, so the primary has no metadata for one whose chunks it lacks.
        if (hasKeptName
                || missingChunks.containsKey(object.chunkSubject())
                || destination.stream().count(object.chunkSubject()) == 0) {
            return List.of();
        }
        return listPrimary().stream()
                .filter(other -> !other.isDeleted() && other.chunkSubject().equals(object.chunkSubject()))
                .filter(other -> !other.name().equals(object.name()))
                .toList();
    }

    private List<ObjectMetadata> listPrimary() throws QueryFault {
        if (inPrimary == null) {
            var objects = new ArrayList<ObjectMetadata>();
            String allMetadata =
                    new StreamName(destination.name()).bucketSubjects().get(1);
            destination.stream()
                    .read(
                            allMetadata,
                            1,
                            Destination.lastSequenceIn(destination.stream().readInfo()))
                    .forEachRemaining(message -> ObjectMetadata.of(message).ifPresent(objects::add));
            inPrimary = objects;
        }
        return inPrimary;
    }

    /** Returns false if the message is metadata, and the chunks in the primary are not those that it describes. */
    boolean hasContent(MessageOutline message) throws QueryFault {
        ObjectMetadata object = bySequence.get(message.sequence());
        if (object == null || object.isDeleted() || object.chunks() == 0) {
            return true;
        }
        MessageDigest hash = Sha256.newDigest();
        destination.stream()
                .read(object.chunkSubject(), 1, Long.MAX_VALUE - 1)
                .forEachRemaining(chunk -> hash.update(chunk.payloadBytes()));
        return object.matches(hash.digest());
    }

    /** Purges what the message has replaced, if it is metadata that was replayed. */
    void purgeReplaced(MessageOutline message) throws QueryFault {
        if (!bySequence.containsKey(message.sequence())) {
            return;
        }
        List<String> purges = destination
                .findLast(message.subject())
                .filter(stored -> stored.identity().equals(message.identity()))
                .map(stored -> stored.headers().values(REPLACES))
                .orElse(List.of());
        for (String purge : purges) {
            Matcher parts = PURGE.matcher(purge);
            if (parts.matches()) {
                destination.stream().purge(parts.group(1), Long.parseLong(parts.group(2)));
            }
        }
    }
}
