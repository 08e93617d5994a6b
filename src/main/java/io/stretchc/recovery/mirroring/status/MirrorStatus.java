package io.stretchc.recovery.mirroring.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the standby has of a declared stream.
 *
 * @param missing an upper bound for the messages that a failover would lose; null if it is unknown
 * @param oldestMissing when the primary stored the first of these; null if there is none, or if it is unknown
 */
public record MirrorStatus(
        StreamId stream,
        State state,
        @Nullable Long missing,
        @Nullable Instant oldestMissing) {
    /** The states, the worst first. */
    public enum State {
        @JsonProperty("diverged")
        DIVERGED("diverged"),
        @JsonProperty("missing")
        MISSING("missing"),
        @JsonProperty("disconnected")
        DISCONNECTED("no contact"),
        @JsonProperty("behind")
        BEHIND("behind"),
        @JsonProperty("unknown")
        UNKNOWN("unknown"),
        /** The mirror is current, but cannot take the place of its origin: see {@link UnsupportedStreams}. */
        @JsonProperty("unsupported")
        UNSUPPORTED("unsupported"),
        /** The stream has {@code mirroring: false}. */
        @JsonProperty("opted_out")
        OPTED_OUT("opted out"),
        /** The mirror lacks at most the messages that are under way. */
        @JsonProperty("current")
        CURRENT("current");

        private final String title;

        State(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    static MirrorStatus withoutLag(StreamId stream, State state) {
        return new MirrorStatus(stream, state, null, null);
    }

    /** Returns this status, unless it says that a stream with an unsupported setting is protected. */
    MirrorStatus qualifiedBy(List<MirroringProblem> unsupported) {
        return state == State.CURRENT && unsupported.stream().anyMatch(problem -> stream.equals(problem.stream()))
                ? new MirrorStatus(stream, State.UNSUPPORTED, missing, oldestMissing)
                : this;
    }

    /** Returns the age of the oldest missing message: zero if none is missing, and empty if it is unknown. */
    public Optional<Duration> lagAt(Instant now) {
        if (oldestMissing == null) {
            return missing != null && missing == 0 ? Optional.of(Duration.ZERO) : Optional.empty();
        }
        return Optional.of(oldestMissing.isBefore(now) ? Duration.between(oldestMissing, now) : Duration.ZERO);
    }
}
