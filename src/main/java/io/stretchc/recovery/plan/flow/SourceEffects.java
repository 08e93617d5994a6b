package io.stretchc.recovery.plan.flow;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.MessageCount;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.MessageEffect.Cause;
import io.stretchc.recovery.plan.MessageEffect.Outcome;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what a change of a stream does to the messages of one origin. It compares three sets: what the stream has copied,
 * what its sources declare, and what they will copy. nats-server starts a source by the first rule that applies:
 *
 * <ol>
 *   <li>A source with an unchanged {@link SourceIdentity} keeps running, whatever start it declares.
 *   <li>If the stream has a message from a source with that identity, it continues after that message.
 *   <li>It starts at its {@code opt_start_seq}.
 *   <li>If it has an {@code opt_start_time}, or the stream has deleted its first message, it starts no earlier than the
 *       time of the stream's last message ({@link ServerFact#SOURCES_START_AT_LAST_MESSAGE}).
 *   <li>It starts with the first message of the origin.
 * </ol>
 */
final class SourceEffects {
    private final CopyingChange change;
    private final StreamCatalog streams;
    private final ServerVersion version;

    /** Any of the sources of the origin. */
    private final Source sample;

    private final StreamContents origin;
    private final StreamContents destination;
    private final SourceHistory history;

    /** Where an added source starts, and why that may be later than it declares. */
    private record Start(Source source, Position position, Cause cause) {}

    private SourceEffects(CopyingChange change, Source sample, StreamCatalog streams, ServerVersion version) {
        this.change = change;
        this.streams = streams;
        this.version = version;
        this.sample = sample;
        origin = streams.openOrigin(change.stream().account(), sample);
        destination = change.state() == null ? ReportedContents.EMPTY : streams.open(change.stream());
        history = SourceHistory.of(destination);
    }

    static Stream<MessageEffect> find(CopyingChange change, StreamCatalog streams, ServerVersion version) {
        var samples = new ArrayList<Source>();
        for (Source source : Lists.concat(change.added(), change.removed())) {
            if (samples.stream().noneMatch(source::hasSameOrigin)) {
                samples.add(source);
            }
        }
        return samples.stream().flatMap(sample -> new SourceEffects(change, sample, streams, version).findForOrigin());
    }

    private Stream<MessageEffect> findForOrigin() {
        List<Start> starts = ofOrigin(change.added()).map(this::findStart).toList();
        List<MessageRange> copied = Stream.concat(
                        ofOrigin(change.before()).map(this::findCopied), history.findCopiedFromOriginOf(sample))
                .toList();
        List<MessageRange> restarted = starts.stream()
                .filter(start -> findRunning(start.source()).isEmpty())
                .map(start -> MessageRange.startingAt(filtersOf(start.source()), start.position()))
                .toList();
        List<MessageRange> continued = ofOrigin(change.after())
                .flatMap(source -> findRunning(source).stream())
                .map(this::findBacklog)
                .toList();
        List<MessageRange> received = Lists.concat(copied, Lists.concat(restarted, continued));
        return Stream.of(
                findSkipped(starts, Cause.SOURCE_STARTS_LATE, received),
                findSkipped(starts, Cause.SOURCE_KEEPS_POSITION, received),
                findAbandoned(received),
                findDiscarded(restarted),
                findRepeated(restarted, copied));
    }

    private MessageEffect findSkipped(List<Start> starts, Cause cause, List<MessageRange> received) {
        List<MessageRange> wanted = starts.stream()
                .filter(start -> start.cause() == cause)
                .map(start ->
                        new MessageRange(filtersOf(start.source()), declaredStart(start.source()), start.position()))
                .toList();
        MessageCount count = origin.count(MessageSelection.difference(wanted, received));
        String remedy = cause == Cause.SOURCE_STARTS_LATE
                ? adviseStartSequence(wanted)
                : "To copy them, declare a new stream with this source.";
        return effect(Outcome.SKIPPED, cause, history.isComplete() ? count : count.orFewer(), remedy);
    }

    private String adviseStartSequence(List<MessageRange> wanted) {
        long sequence = wanted.stream()
                .mapToLong(range -> range.from().earliest())
                .min()
                .orElse(1);
        String source = ofOrigin(change.removed()).anyMatch(removed -> removed.kind() == Source.Kind.SOURCE)
                ? "keep the old source, and add one for only the new subjects,"
                : "declare the source";
        return Messages.format(
                "To copy them, %s with `opt_start_seq: %s` and no start time, before you apply anything.",
                source, sequence);
    }

    /** Messages that an added source declares are left out: if it skips them, that has another cause. */
    private MessageEffect findAbandoned(List<MessageRange> received) {
        List<MessageRange> backlog = ofOrigin(change.removed())
                .filter(source -> change.after().stream().noneMatch(source::hasSameIdentity))
                .map(this::findBacklog)
                .toList();
        List<MessageRange> declared = ofOrigin(change.added())
                .map(source -> MessageRange.startingAt(filtersOf(source), declaredStart(source)))
                .toList();
        return effect(
                Outcome.SKIPPED,
                Cause.COPYING_ENDS,
                origin.count(MessageSelection.difference(backlog, Lists.concat(received, declared))),
                "To copy them, let the stream catch up before this change.");
    }

    private MessageEffect findDiscarded(List<MessageRange> restarted) {
        MessageCount count = change.lacksInterest()
                ? origin.count(MessageSelection.difference(restarted, List.of()))
                        .orFewer()
                : MessageCount.NONE;
        return effect(
                Outcome.SKIPPED, Cause.SOURCE_PRECEDES_CONSUMER, count, "To keep them, declare `retention: limits`.");
    }

    /** The stream drops a copy whose message ID is within its duplicate window, so this is an upper bound. */
    private MessageEffect findRepeated(List<MessageRange> restarted, List<MessageRange> copied) {
        // Another API prefix can lead to the same stream.
        List<MessageRange> copiedElsewhere = change.removed().stream()
                .filter(source -> source.name().equals(sample.name()) && !source.hasSameOrigin(sample))
                .map(source -> MessageRange.allOn(filtersOf(source)))
                .toList();
        long everStored = destination.extent().map(StreamContents.Extent::last).orElse(Long.MAX_VALUE);
        MessageCount count =
                origin.count(MessageSelection.intersection(restarted, Lists.concat(copied, copiedElsewhere)));
        if (!count.isNone() && !history.isComplete()) {
            // Sources of which no header was read may have had any filter and start.
            List<MessageRange> earlier = copied.stream()
                    .map(range -> new MessageRange(MessageRange.ALL_SUBJECTS, Position.START, range.to()))
                    .toList();
            count = origin.count(MessageSelection.intersection(restarted, Lists.concat(earlier, copiedElsewhere)));
        }
        return effect(
                Outcome.REPEATED,
                Cause.SOURCE_STARTS_AGAIN,
                count.orFewer().limitedTo(everStored),
                adviseAgainstDuplicates(copied));
    }

    private String adviseAgainstDuplicates(List<MessageRange> copied) {
        String advice = "To avoid that, keep the old source, and add one for only the new subjects.";
        if (ofOrigin(change.added())
                .anyMatch(source -> history.findCopiedBy(source).isPresent()
                        || !source.consumerName().isEmpty())) {
            return advice; // A start sequence would have no effect.
        }
        long next =
                copied.stream().mapToLong(range -> range.to().earliest()).max().orElse(1);
        return next == 1 || next == Long.MAX_VALUE
                ? advice + " Or set `opt_start_seq` to the first sequence that the stream lacks."
                : advice + " Or set `opt_start_seq: " + next + "`, which leaves out all earlier messages.";
    }

    private Start findStart(Source source) {
        Position declared = declaredStart(source);
        Optional<Position> kept = findKeptPosition(source);
        if (kept.isPresent()) {
            return new Start(source, kept.get(), Cause.SOURCE_KEEPS_POSITION);
        }
        if (!startsAtLastMessage(source)) {
            return new Start(source, declared, Cause.SOURCE_STARTS_AGAIN);
        }
        Position lastMessage = destination
                .lastTime()
                .map(time -> Position.ofTime(time, origin))
                .orElse(Position.UNKNOWN);
        boolean isCertain = source.hasStartTime() || hasDeletedFirstMessage();
        Position earliest = isCertain ? declared.notBefore(lastMessage) : declared;
        return new Start(
                source, earliest.orUpTo(change.hasOtherInput() ? Position.END : lastMessage), Cause.SOURCE_STARTS_LATE);
    }

    private Optional<Position> findKeptPosition(Source source) {
        if (!ServerFact.SOURCES_IDENTIFIED_BY_FILTER.isTrueFor(version)
                && findRunning(source).isEmpty()) {
            // If the filters have nothing in common, the source continues with new messages.
            Optional<Position> edited = ofOrigin(change.before())
                    .findFirst()
                    .map(old -> findPosition(old).orUpTo(Position.END));
            if (edited.isPresent()) {
                return edited;
            }
        }
        return findRunning(source)
                .map(this::findPosition)
                .or(() -> history.findCopiedBy(source).map(MessageRange::to));
    }

    private boolean startsAtLastMessage(Source source) {
        boolean mayHaveLastMessage = change.hasOtherInput()
                || destination.extent().filter(extent -> extent.last() == 0).isEmpty();
        return ServerFact.SOURCES_START_AT_LAST_MESSAGE.isTrueFor(version)
                && source.consumerName().isEmpty()
                && !source.hasStartSequence()
                && mayHaveLastMessage
                && (source.hasStartTime() || hasDeletedFirstMessage() || change.mayDeleteMessages());
    }

    private boolean hasDeletedFirstMessage() {
        return destination.extent().filter(extent -> extent.first() == 1).isEmpty();
    }

    private Optional<Source> findRunning(Source source) {
        return change.before().stream().filter(source::hasSameIdentity).findFirst();
    }

    /** Returns what a running source has copied. Without all headers, it is taken to have begun where it declares. */
    private MessageRange findCopied(Source source) {
        Position position = findPosition(source);
        Position firstSeen =
                history.findCopiedBy(source).map(MessageRange::from).orElse(position);
        if (history.isComplete() && source.kind() == Source.Kind.SOURCE) {
            return new MessageRange(filtersOf(source), firstSeen, position);
        }
        Position declared = Position.declaredBy(source.config(), origin);
        // A source gets a start sequence afterwards if it is suspected of having begun too late.
        boolean isSuspected = !source.hasStartSequence()
                && change.added().stream().anyMatch(added -> added.hasSameIdentity(source) && added.hasStartSequence());
        return new MessageRange(filtersOf(source), isSuspected ? declared.orUpTo(firstSeen) : declared, position);
    }

    private MessageRange findBacklog(Source source) {
        return MessageRange.startingAt(filtersOf(source), findPosition(source));
    }

    /** Returns how far a running source has come. */
    private Position findPosition(Source source) {
        Optional<Position> lastCopy = source.kind() == Source.Kind.MIRROR
                ? destination.extent().map(extent -> Position.after(extent.last()))
                : history.findCopiedBy(source).map(MessageRange::to);
        boolean isLastCopyKept = source.kind() == Source.Kind.MIRROR
                || destination.extent().filter(StreamContents.Extent::hasGaps).isEmpty();
        if (lastCopy.isPresent() && isLastCopyKept && origin.extent().isPresent()) {
            return lastCopy.get();
        }
        Position end =
                origin.extent().map(extent -> Position.after(extent.last())).orElse(Position.END);
        return change.reportsNoLag(source)
                ? end
                : lastCopy.orElseGet(() -> declaredStart(source)).orUpTo(end);
    }

    /** A source with a durable consumer continues after that consumer's ack floor. */
    private Position declaredStart(Source source) {
        if (source.consumerName().isEmpty()) {
            return Position.declaredBy(source.config(), origin);
        }
        return streams.findConsumer(change.stream().account(), source)
                .map(ConsumerState::live)
                .map(position -> Position.after(position.ackFloor()))
                .orElse(Position.UNKNOWN);
    }

    private List<String> filtersOf(Source source) {
        return streams.findConsumer(change.stream().account(), source)
                .map(consumer -> ConsumerEffects.filtersOf(JsonText.parseOrMissing(consumer.json())))
                .orElseGet(() -> source.identity().filters());
    }

    private Stream<Source> ofOrigin(List<Source> sources) {
        return sources.stream().filter(sample::hasSameOrigin);
    }

    private MessageEffect effect(Outcome outcome, Cause cause, MessageCount count, String remedy) {
        return new MessageEffect(change.stream(), null, sample.name(), outcome, cause, count, remedy);
    }
}
