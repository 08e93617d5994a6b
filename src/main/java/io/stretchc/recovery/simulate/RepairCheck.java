package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates the actions of a repair from the snapshot on which they are about to run. A plan cannot be proved with its
 * repairs, because they start from states that only a run meets.
 *
 * <p>Only the rules that protect messages are checked. A stuck cluster already violates the others, and the model does
 * not know why a request helps there, so an action that it refuses ends the simulation without a violation.
 */
public final class RepairCheck {
    private static final Set<SafetyRule> RULES = EnumSet.of(SafetyRule.DATA, SafetyRule.HOLDER, SafetyRule.EVICTION);

    private RepairCheck() {}

    /** Returns the first violation of a safety rule; empty if there is none. */
    public static Optional<Violation> findViolation(
            Plan plan, ResolvedTopology topology, ClusterSnapshot snapshot, List<Step> repair) {
        Set<StreamId> changed = repair.stream()
                .flatMap(step -> Stream.ofNullable(step.action().stream()))
                .collect(Collectors.toSet());
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        List<StreamState> streams = snapshot.streams().stream()
                .filter(stream -> changed.contains(StreamId.of(stream)))
                .toList();
        World start = World.of(snapshot.with(snapshot.servers(), snapshot.meta(), streams), topology);
        var check = new ReplicaSafetyCheck(SimulationTrace.simulate(
                start,
                repair,
                Simulator.findAbandonedReplicas(plan),
                ExpectedEndStates.of(start, plan.scenario()),
                OwnerScope.of(plan)));
        check.check();
        return check.violations.stream()
                .filter(violation -> RULES.contains(violation.rule()))
                .findFirst();
    }
}
