package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.KEEPS_LEADER;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;

import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks that leaders move last. Moving the meta leader off a server that is about to leave or restart does not count.
 * This check reads the full plan and not one batch, because a step of one stream can disturb the leader of another.
 */
final class LeaderOrderCheck {
    private LeaderOrderCheck() {}

    static Optional<Violation> check(SimulationTrace trace, StreamBatch batch, List<Step> plan) {
        int executedSteps = batch.indexInPlan(trace.completedSteps(), plan);
        int traceStep = 0;
        int lastLeaderMove = -1;
        var leaderMoveByStream = new HashMap<StreamId, Integer>();
        for (int step = 0; step < executedSteps; step++) {
            Action action = plan.get(step).action();
            int endangeredMove = findEndangeredMove(action, lastLeaderMove, leaderMoveByStream);
            if (action.is(DISTURBS_LEADERS) && endangeredMove >= 0) {
                return Optional.of(new Violation(
                        step,
                        ViolationCause.LEADER_MOVE_UNDONE,
                        /* stream= */ null,
                        action.describe() + " comes after "
                                + plan.get(endangeredMove).action().describe() + ", which may undo it"));
            }
            boolean isFinalPlacement = action.stream() != null
                    || (!hasDepartingPeers(trace.before(traceStep), trace.expected())
                            && !trace.before(traceStep).wouldAdmitRemovedNames(action.preferredLeaders()));
            if (action.is(MOVES_LEADER)
                    && isFinalPlacement
                    && !allowsAnyLeader(action, trace.end())
                    && !preparesNextStep(plan, step)) {
                lastLeaderMove = step;
                if (action.stream() != null) {
                    leaderMoveByStream.put(action.stream(), step);
                }
            }
            if (traceStep < batch.indices().size() && batch.indices().get(traceStep) == step) {
                traceStep++;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether a leader move only prepares the next step: a restart of another server, a removal that requires
     * this meta leader, or scaling the stream, which keeps the leader's replica.
     */
    private static boolean preparesNextStep(List<Step> plan, int step) {
        if (step + 1 == plan.size()) {
            return false;
        }
        Action action = plan.get(step).action();
        Action next = plan.get(step + 1).action();
        if (action.stream() == null && next.removedMetaPeer() != null) {
            return plan.get(step + 1).before().contains(new MetaLeaderAmong(action.preferredLeaders()));
        }
        return next.restartedServer() != null
                ? !action.preferredLeaders().contains(next.restartedServer())
                : next.is(KEEPS_LEADER) && Objects.equals(next.stream(), action.stream());
    }

    /**
     * Returns whether a move accepts every final peer as the leader, so that no later step can undo it. A stream of
     * another batch is checked there.
     */
    private static boolean allowsAnyLeader(Action action, World end) {
        StreamGroup stream = end.stream(action.stream());
        if (action.stream() == null) {
            return action.preferredLeaders().containsAll(end.meta().peers());
        }
        return stream == null
                || action.preferredLeaders().containsAll(stream.peers().keySet());
    }

    /** Returns whether a running server has yet to leave the meta group. */
    private static boolean hasDepartingPeers(World world, ExpectedEndState expected) {
        return world.meta().peers().stream().anyMatch(peer -> {
            Node node = world.nodes().get(peer);
            return node != null
                    && (node.role().votesOnly()
                            || (expected.isLeaving(peer)
                                    && world.reachableServers().contains(peer)));
        });
    }

    /**
     * Returns the index of the last leader move that an action could undo, or -1. A step-down of sourcing streams
     * displaces only their own leaders.
     */
    private static int findEndangeredMove(
            Action action, int lastLeaderMove, Map<StreamId, Integer> leaderMoveByStream) {
        return action.sourcingStreams().stream()
                .mapToInt(stream -> leaderMoveByStream.getOrDefault(stream, -1))
                .max()
                .orElse(lastLeaderMove);
    }
}
