package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.Comparator;
import java.util.List;

/**
 * What a plan leaves to the owner of an account, because it needs that account's credentials, higher limits or a
 * decision about its data.
 *
 * @param state the state in which the plan leaves the stream
 * @param reason the cause, in a sentence that does not name the stream
 * @param commands the {@code nats} commands to run in the account after the plan
 */
public record OwnerTask(
        @JsonProperty("stream") String stream,
        @JsonProperty("state") State state,
        @JsonProperty("why") String reason,
        @JsonProperty("commands") @Stored(optional = true) List<String> commands) {

    /** The order of the tasks of an account. */
    public static final Comparator<OwnerTask> WORST_FIRST =
            Comparator.comparing(OwnerTask::state).thenComparing(OwnerTask::stream);

    /** The states in which a plan can leave a stream, the worst first. */
    public enum State {
        /** It may reject writes. */
        @JsonProperty("unavailable")
        UNAVAILABLE,

        /** It accepts writes, with fewer replicas than it is configured with. */
        @JsonProperty("under_replicated")
        UNDER_REPLICATED,

        /** It is a mirror or has sources, and cannot follow an origin that has lost its messages. */
        @JsonProperty("stalled")
        STALLED,

        /**
         * It has all its replicas, but its placement, its number of replicas or its leader is not the preferred one.
         */
        @JsonProperty("misplaced")
        MISPLACED
    }
}
