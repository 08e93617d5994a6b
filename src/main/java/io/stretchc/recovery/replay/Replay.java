package io.stretchc.recovery.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.ReplayProgress;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.tail.ReplayOutcome;
import io.stretchc.recovery.mirroring.tail.ReplayReport;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The replay of one saved stream, in the order of its messages.
 *
 * <p><b>Resuming.</b> A run can be killed at any point. Each published message carries a mark, by which {@link Arrivals}
 * finds it. The {@link ReplayProgress} covers the messages that the primary has removed since, and announces each message
 * that has no room for a mark.
 */
public final class Replay {
    private static final Duration RECORD_INTERVAL = Duration.ofSeconds(1);

    /** A key that applications write this often during one attempt to replay it stops the run. */
    private static final int MAX_ATTEMPTS = 50;

    /** An upper bound for what a store needs for a message besides its subject, its headers and its payload. */
    private static final int STORAGE_OVERHEAD_BYTES = 34;

    private final RawStream saved;
    private final Clock clock;
    private final long lastSavedSequence;
    private final boolean mayHaveMirroredMessages;
    private final List<MessageOutline> messages = new ArrayList<>();
    private final Destination destination;
    private final Arrivals arrivals;
    private final MessageRules rules;
    private final SavedObjects objects;
    private final Delivery delivery;

    /** The sequences of the messages that are not known to have reached the primary. */
    private final NavigableSet<Long> pending = new TreeSet<>();

    private long through;
    private long recordedNanos;

    /** Which of the messages that would be left out are published nevertheless. */
    public record Choices(boolean overwritesNewerValues, boolean includesExpired) {}

    /** Is told of each record of the progress, before further messages are published. */
    public interface Listener {
        void beforeRecord(long pendingMessages) throws ApplyFailure, QueryFault;
    }

    /** Reads the saved stream, and what the primary has stored since. It changes nothing. */
    public Replay(RawStream saved, RawStream primary, Choices choices, Clock clock) throws QueryFault {
        this.saved = saved;
        this.clock = clock;
        JsonNode info = saved.readInfo();
        lastSavedSequence = Destination.lastSequenceIn(info);
        Map<String, String> metadata =
                ParsedStreamConfig.from(info.path("config")).metadata();
        Optional<ReplayProgress> earlierRun = ReplayProgress.fromMetadata(metadata);
        Optional<Long> openedAfter = SavedTail.findOpening(metadata);
        mayHaveMirroredMessages = openedAfter.isEmpty();
        through = earlierRun.map(ReplayProgress::through).orElse(0L);
        var described = new ArrayList<ObjectMetadata>();
        saved.read(RawStream.ALL_SUBJECTS, 1, lastSavedSequence).forEachRemaining(message -> {
            messages.add(MessageOutline.of(message));
            ObjectMetadata.of(message).ifPresent(described::add);
            if (earlierRun.filter(run -> run.isReplayed(message.sequence())).isEmpty()) {
                pending.add(message.sequence());
            }
        });
        destination = new Destination(primary, clock);
        arrivals =
                new Arrivals(destination, info.path("config").path("name").asText(), messages, earlierRun.orElse(null));
        rules = new MessageRules(destination, arrivals, messages, choices);
        objects = new SavedObjects(
                destination, arrivals, rules, destination.isObjectStore() ? described : List.of(), choices);
        delivery = new Delivery(destination, clock);
        if (destination.isObjectStore()) {
            objects.findArrivals(messages.stream().filter(this::isPending).toList());
        } else if (!pending.isEmpty()) {
            arrivals.readSince(messages.get(0), openedAfter);
        }
    }

    private boolean isPending(MessageOutline message) {
        return pending.contains(message.sequence());
    }

    /**
     * Returns how many messages an interrupted run may have published without leaving a trace, because the primary has
     * removed them since. In a bucket, a repeated value changes nothing that readers get.
     */
    public long countUntraceable() {
        return pending.isEmpty() || destination.isObjectStore() || destination.isKeyValueBucket()
                ? 0
                : arrivals.countRemovedSinceInterruption();
    }

    /**
     * Returns how many of the messages to publish the primary may have had and removed: because their publishers sent them
     * again with their ID, or because they were mirrored. A repeated value changes nothing that readers get.
     *
     * @param placeholders sequences of the primary that never had a message of a client
     */
    public long countPossiblyRemoved(SequenceSet placeholders) throws QueryFault {
        SequenceSet removed = arrivals.removed().minus(placeholders);
        long count = 0;
        for (MessageOutline message : removed.isEmpty() ? List.<MessageOutline>of() : messages) {
            boolean mayHaveHadCopy =
                    message.id().isPresent() || (mayHaveMirroredMessages && removed.contains(message.sequence()));
            if (mayHaveHadCopy && !destination.isValue(message) && decide(message) instanceof ReplayDecision.Publish) {
                count++;
            }
        }
        return count;
    }

    /** Returns the search for earlier copies of the messages to publish, of a stream that republishes these subjects. */
    public RepublishedCopies findRepublished(String filter) throws QueryFault {
        var originals = new ArrayList<MessageOutline>();
        for (MessageOutline message : messages) {
            if (Subjects.overlap(filter, message.subject()) && decide(message) instanceof ReplayDecision.Publish) {
                originals.add(message);
            }
        }
        return new RepublishedCopies(originals);
    }

    /** Returns what {@link #run} would do now. */
    public ReplayReport preview() throws QueryFault {
        var report = new ReplayReport();
        var countBySubject = new TreeMap<String, Long>();
        long bytes = 0;
        for (MessageOutline message : messages) {
            ReplayDecision decision = decide(message);
            count(report, message, decision);
            if (decision instanceof ReplayDecision.Publish publish) {
                countBySubject.merge(message.subject(), 1L, Long::sum);
                bytes += STORAGE_OVERHEAD_BYTES
                        + message.subject().length()
                        + publish.headers().toBytes().length
                        + message.payloadSize();
            }
        }
        warnOfLimits(report, countBySubject, bytes);
        return report;
    }

    private void warnOfLimits(ReplayReport report, Map<String, Long> countBySubject, long bytes) throws QueryFault {
        if (countBySubject.isEmpty()) {
            return;
        }
        var limits = new ArrayList<>(destination.findExceededLimits(report.count(ReplayOutcome.REPLAYED), bytes));
        if (!limits.isEmpty() && destination.config().discardsNew()) {
            report.warn(Messages.format(
                    "The stream may reach its %s. The replay then stops, and resumes when you run it again.", limits));
            limits.clear();
        }
        for (var subject : countBySubject.entrySet()) {
            if (destination.exceedsLimitPerSubject(subject.getKey(), subject.getValue())) {
                limits.add("max_msgs_per_subject");
                break;
            }
        }
        if (!limits.isEmpty()) {
            report.warn(Messages.format(
                    "The stream may reach its %s, and then removes its oldest messages to make room.", limits));
        }
    }

    private ReplayDecision decide(MessageOutline message) throws QueryFault {
        if (!isPending(message) || arrivals.has(message)) {
            return new ReplayDecision.Skip(ReplayOutcome.PRESENT);
        }
        return destination.isObjectStore() ? objects.decide(message) : rules.decide(message);
    }

    private void count(ReplayReport report, MessageOutline message, ReplayDecision decision) {
        report.add(decision.outcome(), nameOf(message));
        if (decision instanceof ReplayDecision.Publish publish && publish.overwrites()) {
            report.addOverwritten(nameOf(message));
        }
    }

    /** Returns the key, the name of the object, or the subject. */
    private String nameOf(MessageOutline message) {
        return destination.isKeyValueBucket()
                ? message.subject().replaceFirst("^\\$KV\\.[^.]+\\.", "")
                : objects.findName(message).orElse(message.subject());
    }

    /** Publishes the messages, reads each back, and records the progress. It is called at most once. */
    public ReplayReport run(Listener listener) throws ApplyFailure, QueryFault {
        var report = new ReplayReport();
        objects.forgetDecisions();
        RawStream.Cursor cursor = saved.read(
                RawStream.ALL_SUBJECTS, pending.isEmpty() ? lastSavedSequence + 1 : pending.first(), lastSavedSequence);
        boolean hasRecorded = false;
        for (MessageOutline message : messages) {
            ReplayDecision decision = decide(message);
            if (decision instanceof ReplayDecision.Publish && !objects.hasContent(message)) {
                decision = new ReplayDecision.Skip(ReplayOutcome.INCOMPLETE);
            }
            if (decision instanceof ReplayDecision.Publish publish) {
                if (!hasRecorded || clock.nanos() - recordedNanos > RECORD_INTERVAL.toNanos()) {
                    recordBeforePublishing(listener, 0);
                    hasRecorded = true;
                }
                decision = publish(advanceTo(cursor, message), message, publish, report, listener);
            }
            if (!decision.outcome().isLeftOut() && isPending(message)) {
                objects.purgeReplaced(message);
                pending.remove(message.sequence());
            }
            through = Math.max(through, message.sequence());
            count(report, message, decision);
        }
        through = lastSavedSequence;
        recordEnd(listener);
        return report;
    }

    private static RawMessage advanceTo(RawStream.Cursor cursor, MessageOutline wanted) throws QueryFault {
        Optional<RawMessage> message = cursor.next();
        while (message.isPresent() && message.get().sequence() < wanted.sequence()) {
            message = cursor.next();
        }
        return message.filter(found -> MessageOutline.of(found).equals(wanted))
                .orElseThrow(() -> QueryFault.lost(Messages.format(
                        "the saved message with sequence %s was removed during the replay", wanted.sequence())));
    }

    /** Returns the decision that took effect: the primary can change between a decision and its publication. */
    private ReplayDecision publish(
            RawMessage content,
            MessageOutline message,
            ReplayDecision.Publish first,
            ReplayReport report,
            Listener listener)
            throws ApplyFailure, QueryFault {
        ReplayDecision decision = first;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            if (!(decision instanceof ReplayDecision.Publish publish)) {
                return decision;
            }
            if (!publish.isMarked()) {
                delivery.readLastSequence();
                recordBeforePublishing(listener, message.sequence());
            }
            Delivery.Result result = delivery.deliver(content, publish);
            if (result instanceof Delivery.Result.Rejected rejected) {
                recordEnd(listener);
                throw stopped(
                        message, Messages.sanitizeSentence(rejected.error().description()));
            } else if (result instanceof Delivery.Result.Duplicate duplicate) {
                decision = isIdOfOther(duplicate.holder(), message)
                        ? rules.withOtherId(message, publish)
                        : new ReplayDecision.Skip(ReplayOutcome.PRESENT);
            } else if (result instanceof Delivery.Result.Conflict) {
                delivery.pause();
                decision = hasArrived(message) ? new ReplayDecision.Skip(ReplayOutcome.PRESENT) : decide(message);
            } else {
                if (result instanceof Delivery.Result.Removed) {
                    report.addRemovedAtOnce();
                }
                return publish;
            }
        }
        throw stopped(message, "applications keep writing to its subject");
    }

    /** A copy that seemed to be lost may have been stored after all, and then fails the condition of the next one. */
    private boolean hasArrived(MessageOutline message) throws QueryFault {
        return destination
                .findLast(message.subject())
                .filter(last -> last.identity().equals(message.identity()))
                .isPresent();
    }

    private boolean isIdOfOther(Optional<MessageOutline> holder, MessageOutline message) {
        return holder.filter(stored ->
                        !stored.identity().equals(message.identity()) && !arrivals.isRepetition(stored, message))
                .isPresent();
    }

    private ApplyFailure stopped(MessageOutline message, String cause) {
        return ApplyFailure.stopped(
                ApplyFailure.Reason.CALL_FAILED, """
                the replay stopped: stream `%s` rejects the saved message with sequence %s

                Cause: %s. Fix that, for example by raising a limit. Then run this command again to resume.""", destination.name(), message.sequence(), cause);
    }

    private void recordBeforePublishing(Listener listener, long unmarked) throws ApplyFailure, QueryFault {
        record(listener, describeProgress(unmarked, /* isPublishing= */ true));
    }

    private void recordEnd(Listener listener) throws ApplyFailure, QueryFault {
        record(listener, describeProgress(0, /* isPublishing= */ false));
    }

    private ReplayProgress describeProgress(long unmarked, boolean isPublishing) {
        NavigableSet<Long> leftOut = pending.headSet(through, true);
        return new ReplayProgress(
                through, leftOut.size(), toRanges(leftOut), delivery.lastSequence(), unmarked, isPublishing);
    }

    private void record(Listener listener, ReplayProgress progress) throws ApplyFailure, QueryFault {
        listener.beforeRecord(pending.size());
        saved.updateMetadata(progress.toMetadata());
        recordedNanos = clock.nanos();
    }

    /** If there are too many ranges, the last one also covers replayed messages. A later run looks for those. */
    private NavigableMap<Long, Long> toRanges(NavigableSet<Long> leftOut) {
        var ranges = new TreeMap<Long, Long>();
        boolean isInRange = false;
        for (MessageOutline message : leftOut.isEmpty() ? List.<MessageOutline>of() : messages) {
            boolean isLeftOut = leftOut.contains(message.sequence());
            if (isLeftOut) {
                boolean extendsLast = isInRange || ranges.size() == ReplayProgress.MAX_RANGES;
                ranges.put(extendsLast ? ranges.lastKey() : message.sequence(), message.sequence());
            }
            isInRange = isLeftOut;
        }
        return ranges;
    }
}
