package io.stretchc.recovery.plan.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.MessageCount;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.MessageEffect.Cause;
import io.stretchc.recovery.plan.MessageEffect.Outcome;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.ShellWord;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what the update, recreation or deletion of a consumer does to the messages that its stream holds. */
final class ConsumerEffects {
    private static final String CATCH_UP = "To have them processed, let the consumer catch up before this change.";

    private final ConsumerAction action;
    private final StreamSpec stream;
    private final StreamContents contents;

    /** The sources that the stream gets earlier in the plan. */
    private final List<Source> addedSources;

    private final JsonNode before;
    private final JsonNode after;

    /** Null if the consumer has no leader. */
    private final ConsumerState.@Nullable Live progress;

    ConsumerEffects(
            ConsumerAction action,
            ConsumerState consumer,
            StreamSpec stream,
            StreamContents contents,
            List<Source> addedSources) {
        this.action = action;
        this.stream = stream;
        this.contents = contents;
        this.addedSources = addedSources;
        before = JsonText.parseOrMissing(consumer.json());
        after = JsonText.parseOrMissing(StreamEdit.apply(consumer.json(), action.changes()));
        progress = consumer.live();
    }

    Stream<MessageEffect> find() {
        if (stream.consumer(action.consumer())
                .filter(declared -> declared.presence() == Presence.ABSENT)
                .isPresent()) {
            return isWorkQueue() ? Stream.of(findLeftBehind(Cause.CONSUMER_DELETED)) : Stream.empty();
        }
        if (!ConsumerEdit.findImmutable(action.changes()).isEmpty()) {
            return Stream.concat(findEffectsOfRecreation(), findOmittedPayloads());
        }
        return action.changes().stream()
                .flatMap(change -> SettingTable.CONSUMER.find(change.field()).stream())
                .map(ApiSetting::effect)
                .distinct()
                .flatMap(this::findEffectsOfUpdate);
    }

    private Stream<MessageEffect> findEffectsOfUpdate(ApiSetting.Effect effect) {
        return switch (effect) {
            case FILTERS -> Stream.of(findPassed(), findLeftBehind(Cause.FILTER_NARROWED));
            case REDELIVERS -> findRedelivered();
            case ABANDONS -> findAbandoned();
            case STALLS -> Stream.of(findStalled());
            case STRIPS -> findOmittedPayloads();
            case NONE, DELAYS, EXPIRES, RESTARTS, IGNORED -> Stream.empty();
        };
    }

    /** Finds the messages on added subjects that the consumer has moved past. */
    private MessageEffect findPassed() {
        var passed = new MessageRange(filtersOf(after), findOriginalStart(), findCursor());
        MessageCount count = contents.count(
                MessageSelection.difference(List.of(passed), List.of(MessageRange.allOn(filtersOf(before)))));
        String remedy = isWorkQueue()
                ? "To have them delivered, keep the filter and add a consumer for the new subjects. Or declare this consumer absent, and again under a new name."
                : "To have them delivered, keep the filter and add a consumer for the new subjects.";
        return effect(
                outcomeOfMissing(), Cause.FILTER_WIDENED, mayPassNewCopies() ? MessageCount.UNKNOWN : count, remedy);
    }

    /** A new source copies its backlog while the consumer still has its old filter. */
    private boolean mayPassNewCopies() {
        return !addedSources.isEmpty()
                && !Subjects.findUncovered(filtersOf(after), filtersOf(before)).isEmpty();
    }

    /** A consumer that finds nothing to deliver moves to the end of its stream, but may still report its last delivery. */
    private Position findCursor() {
        if (progress == null) {
            return Position.UNKNOWN;
        }
        Position next = contents.findNextSequence(filtersOf(before), progress.delivered() + 1)
                .map(Position::at)
                .orElse(Position.END);
        return Position.after(progress.delivered()).orUpTo(next);
    }

    /** Finds the unprocessed messages on removed subjects. In a work queue, any consumer can take them over. */
    private MessageEffect findLeftBehind(Cause cause) {
        if (!isWorkQueue()) {
            return effect(
                    Outcome.SKIPPED,
                    cause,
                    countUnprocessedExcept(List.of(MessageRange.allOn(filtersOf(after)))),
                    CATCH_UP);
        }
        List<MessageRange> consumed = stream.presentConsumers().stream()
                .map(consumer ->
                        MessageRange.allOn(filtersOf(consumer.settings().toTree())))
                .toList();
        return effect(
                Outcome.STRANDED,
                cause,
                countUnprocessedExcept(consumed),
                "To have them delivered, declare a new consumer for their subjects.");
    }

    private MessageCount countUnprocessedExcept(List<MessageRange> others) {
        var unprocessed = MessageRange.startingAt(filtersOf(before), findFirstUnprocessed());
        return contents.count(MessageSelection.difference(List.of(unprocessed), others));
    }

    /** Messages between the ack floor and the last delivery may or may not be acknowledged. */
    private Position findFirstUnprocessed() {
        if (progress == null) {
            return Position.UNKNOWN;
        }
        // A filter that was widened earlier can match messages that the consumer has moved past.
        Position undelivered = progress.pending() == 0 ? Position.END : Position.after(progress.delivered());
        return progress.ackPending() == 0
                ? undelivered
                : Position.after(progress.ackFloor()).orUpTo(undelivered);
    }

    private Stream<MessageEffect> findEffectsOfRecreation() {
        if (isWorkQueue()) {
            return Stream.of(
                    findLeftBehind(Cause.FILTER_NARROWED),
                    effect(
                            Outcome.REPEATED,
                            Cause.CONSUMER_RECREATED,
                            countUnacknowledged(),
                            "To avoid that, stop its clients before this change."));
        }
        var wanted = MessageRange.startingAt(filtersOf(after), findNewStart());
        // Before an update, a restore or a recreation, the consumer may have had any filter and start.
        var delivered = new MessageRange(
                MessageRange.ALL_SUBJECTS,
                Position.START,
                progress == null ? Position.UNKNOWN : Position.after(progress.delivered()));

        MessageCount repeated = contents.count(MessageSelection.intersection(List.of(wanted), List.of(delivered)))
                .orFewer();
        MessageEffect skipped = stream.config().retention().equals("interest")
                ? effect(
                        Outcome.SKIPPED,
                        Cause.CONSUMER_RECREATED,
                        countUnprocessedExcept(List.of()).orFewer(),
                        "To keep them, declare this consumer absent, and the new one under another name.")
                : effect(
                        Outcome.SKIPPED,
                        Cause.CONSUMER_RECREATED,
                        countUnprocessedExcept(List.of(wanted)),
                        adviseSamePosition());
        return Stream.of(skipped, effect(Outcome.REPEATED, Cause.CONSUMER_RECREATED, repeated, adviseSamePosition()));
    }

    private String adviseSamePosition() {
        if (progress == null) {
            return "To see its position, plan again when the consumer has a leader.";
        }
        long next = 1 + (progress.ackPending() == 0 ? progress.delivered() : progress.ackFloor());
        return "To continue where it is now, keep its filter, and set `deliver_policy: by_start_sequence` and `opt_start_seq: "
                + next + "`.";
    }

    private Position findNewStart() {
        return switch (after.path("deliver_policy").asText()) {
            case "new" -> Position.END;
            case "last", "last_per_subject" -> Position.UNKNOWN;
            default -> Position.declaredBy(after, contents);
        };
    }

    private Position findOriginalStart() {
        return switch (before.path("deliver_policy").asText()) {
            case "new", "last", "last_per_subject" -> Position.UNKNOWN;
            default -> Position.declaredBy(before, contents);
        };
    }

    /** This affects future messages too, so it has no count. */
    private MessageEffect findStalled() {
        String stepDown = "nats consumer cluster step-down -- "
                + ShellWord.joinQuoted(action.stream().name(), action.consumer());
        return effect(
                Outcome.STRANDED,
                Cause.GROUP_CHANGED,
                MessageCount.UNKNOWN,
                "To have them delivered, run " + Messages.quoteVerbatim(stepDown)
                        + " after this plan. If the consumer has one replica, restart its server.");
    }

    private Stream<MessageEffect> findRedelivered() {
        boolean waitsLess =
                after.path("ack_wait").asLong() < before.path("ack_wait").asLong();
        return waitsLess || isChanged("backoff") || isChanged("deliver_subject")
                ? Stream.of(effect(
                        Outcome.REPEATED,
                        Cause.ACKS_EXPIRE,
                        countUnacknowledged(),
                        "To avoid that, let its clients acknowledge them before this change."))
                : Stream.empty();
    }

    private Stream<MessageEffect> findAbandoned() {
        return maxDeliveriesOf(after) < maxDeliveriesOf(before)
                ? Stream.of(effect(outcomeOfMissing(), Cause.DELIVERIES_LIMITED, countUnacknowledged(), CATCH_UP))
                : Stream.empty();
    }

    private Stream<MessageEffect> findOmittedPayloads() {
        return after.path("headers_only").asBoolean()
                        && !before.path("headers_only").asBoolean()
                ? Stream.of(
                        effect(Outcome.SKIPPED, Cause.PAYLOADS_OMITTED, countUnprocessedExcept(List.of()), CATCH_UP))
                : Stream.empty();
    }

    private MessageCount countUnacknowledged() {
        return progress == null ? countUnprocessedExcept(List.of()) : MessageCount.atMost(progress.ackPending());
    }

    private boolean isChanged(String setting) {
        return !ApiValues.areEquivalent(setting, before.path(setting), after.path(setting));
    }

    private static long maxDeliveriesOf(JsonNode config) {
        long limit = config.path("max_deliver").asLong();
        return limit > 0 ? limit : Long.MAX_VALUE;
    }

    static List<String> filtersOf(JsonNode config) {
        List<String> filters = ConsumerSpec.filtersOf(config::path);
        return filters.isEmpty() ? MessageRange.ALL_SUBJECTS : filters;
    }

    private boolean isWorkQueue() {
        return stream.config().retention().equals("workqueue");
    }

    private Outcome outcomeOfMissing() {
        return isWorkQueue() ? Outcome.STRANDED : Outcome.SKIPPED;
    }

    private MessageEffect effect(Outcome outcome, Cause cause, MessageCount count, String remedy) {
        return new MessageEffect(action.stream(), action.consumer(), null, outcome, cause, count, remedy);
    }
}
