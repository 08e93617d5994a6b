package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** An election has undone the last move of a leader, and a running step needs that move. */
final class UndoneLeaderMove extends Defect {
    /** Before 2.11, the winner of an election is random, so many attempts must fit into the timeout of the step that waits. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    UndoneLeaderMove() {
        super("repeat_leader_move", Treatments.ELECT, Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> step.action().is(Trait.MOVES_LEADER);
    }

    @Override
    public Occasion occasion() {
        return Occasion.IN_BACKGROUND;
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        List<Step> moves =
                site.plan().steps().stream().filter(scopeIn(site.plan())).toList();
        return snapshot -> {
            var lastMoveByStream = new LinkedHashMap<Optional<StreamId>, Step>(); // the meta group has no stream
            moves.stream()
                    .filter(step -> site.progress().isDone(step.id()))
                    .forEach(step -> lastMoveByStream.put(Optional.ofNullable(step.action().stream()), step));
            return lastMoveByStream.values().stream()
                    .filter(move -> isNeeded(site, move, snapshot))
                    .filter(move -> move.before().stream().allMatch(condition -> condition.holds(snapshot)))
                    .map(move -> Repair.of("its leader is no longer where the plan has moved it", move.action())
                            .withEffectTime(INTERVAL)
                            .onBehalfOf(move))
                    .toList();
        };
    }

    private static boolean isNeeded(RepairSite site, Step move, ClusterSnapshot snapshot) {
        return site.blocksRunningStep(move.after(), snapshot)
                || (move.action().stream() == null
                        && site.runningSteps().stream().anyMatch(step -> needsMetaLeaderOf(step, move, snapshot)));
    }

    /**
     * A step may accept more meta leaders than the move chose from. It also needs one of them after its call: to repeat a
     * lost request, or to admit the server that it has started under a removed name.
     */
    private static boolean needsMetaLeaderOf(Step step, Step move, ClusterSnapshot snapshot) {
        return step.before().stream()
                .anyMatch(condition -> condition
                                .acceptedMetaLeaders()
                                .containsAll(move.action().preferredLeaders())
                        && condition.isViolated(snapshot));
    }
}
