package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/**
 * An entry of the loss report: consumers of one stream whose position or unconsumed messages are at risk.
 *
 * @param reason the explanation, in sentences
 */
public record ConsumerLoss(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String stream,
        @JsonProperty("consumers") List<String> consumers,
        @JsonProperty("fate") Outcome outcome,
        @JsonProperty("why") String reason) {

    /** Stands for the consumers that a plan cannot list. No consumer can have this name. */
    public static final List<String> UNLISTED = List.of("*");

    public static ConsumerLoss of(StreamState stream, List<ConsumerState> consumers, Outcome outcome, String reason) {
        List<String> names = consumers.stream().map(ConsumerState::name).toList();
        return new ConsumerLoss(stream.account(), stream.name(), names, outcome, reason);
    }

    /** Creates the entry for an interest stream that gets a new replica. */
    public static ConsumerLoss ofNewInterestReplica(StreamState stream) {
        String reason = "A new replica of an interest stream can discard unconsumed messages, which are"
                + " lost if it becomes a leader. If possible, let the consumers finish first. `apply` compares the"
                + " replicas at its end, and replaces incomplete ones if another server matches the placement.";
        return stream.consumers().isEmpty()
                ? new ConsumerLoss(stream.account(), stream.name(), UNLISTED, Outcome.MAY_SKIP, reason)
                : of(stream, stream.consumers(), Outcome.MAY_SKIP, reason);
    }

    /** Creates the one entry for the consumers of these streams that may exist only on unreachable servers. */
    public static ConsumerLoss ofUnlisted(List<StreamId> streams) {
        String reason = Messages.format("""
                The consumers of %s cannot be listed. One that has no surviving replica restarts from its deliver
                policy, so it may redeliver or skip messages. If you made a backup with `stretchc backup`, its file
                `stretchc.json` has the earlier position.""", streams);
        StreamId any = LossEntry.UNLISTED_STREAMS;
        return new ConsumerLoss(any.account(), any.name(), UNLISTED, Outcome.LOST, reason);
    }

    /** Returns whether the entry names no consumer. */
    public boolean isAboutUnlisted() {
        return consumers.equals(UNLISTED);
    }

    public StreamId streamId() {
        return new StreamId(account, stream);
    }

    /** What happens to a consumer's position. */
    public enum Outcome {
        /** The consumer is reset to its deliver policy, so acknowledged messages may be delivered again. */
        @JsonProperty("lost")
        LOST,
        /** The topology declares the consumer absent, so the plan deletes it. */
        @JsonProperty("deleted")
        DELETED,
        /** It is restored with its stream, at the position that the backup has. */
        @JsonProperty("goes_back")
        GOES_BACK,
        /** A surviving replica has the position and moves with the stream. */
        @JsonProperty("kept")
        KEPT,
        /** It keeps its position, but can skip messages that a new replica of its interest stream has discarded. */
        @JsonProperty("may_skip")
        MAY_SKIP,
        /** It is reset to its deliver policy only if it has no leader or lags while its stream gets new peers. */
        @JsonProperty("may_reset")
        MAY_RESET,
        /** The consumer keeps its position, but delivers nothing until its servers are back. */
        @JsonProperty("waits")
        WAITS;

        /** Returns whether the consumer continues where it was, and misses no message. */
        public boolean keepsPosition() {
            return this == KEPT || this == WAITS;
        }
    }
}
