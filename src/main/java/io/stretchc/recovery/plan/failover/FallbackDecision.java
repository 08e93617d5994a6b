package io.stretchc.recovery.plan.failover;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.builder.StreamMoves;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import java.util.List;

/** What a fallback plan does with one degraded stream. */
sealed interface FallbackDecision {
    StreamAssessment stream();

    void addSteps(StreamMoves moves);

    /** The dead peers are replaced by servers that have the stream's tags, as their own or as temporary tags. */
    record ReplacePeers(StreamAssessment stream, List<ServerName> deadPeers, String reason)
            implements FallbackDecision {
        @Override
        public void addSteps(StreamMoves moves) {
            moves.replacePeers(stream, deadPeers, "run `stretchc plan TOPOLOGY` when the server is up again", reason);
        }
    }

    /** The entire stream moves to a fallback of its placement. */
    record MoveToFallback(StreamAssessment stream, List<String> tags, String reason) implements FallbackDecision {
        @Override
        public void addSteps(StreamMoves moves) {
            moves.move(stream, tags, reason);
        }
    }

    /** All peers are reachable, but there are too few, so the stream gets more within its placement. */
    record AddMissingPeers(StreamAssessment stream, String reason) implements FallbackDecision {
        @Override
        public void addSteps(StreamMoves moves) {
            moves.addMissingPeers(stream, reason);
        }
    }

    /** No change is safe, so the stream stays degraded until its servers are back. */
    record Wait(StreamAssessment stream, UnderReplicatedWarning warning) implements FallbackDecision {
        @Override
        public void addSteps(StreamMoves moves) {}
    }
}
