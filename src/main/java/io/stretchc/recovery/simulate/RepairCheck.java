package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Simulates the actions of a repair from the snapshot on which they are about to run. A plan cannot be proved with its
 * repairs, because they start from states that only a run meets.
 *
 * <p>Only the rules that protect messages are checked. A stuck cluster already violates the others, and the model does
 * not know why a request helps there, so an action that it refuses ends the simulation without a violation.
 *
 * @param violation the first violation of a safety rule
 * @param refusal why the simulation has ended early
 */
public record RepairCheck(Optional<Violation> violation, Optional<Violation> refusal) {
    private static final Set<SafetyRule> RULES = EnumSet.of(SafetyRule.DATA, SafetyRule.HOLDER, SafetyRule.EVICTION);

    public static RepairCheck simulate(
            Plan plan, ResolvedTopology topology, ClusterSnapshot snapshot, List<Step> repair) {
        World start =
                World.of(snapshot.with(snapshot.servers(), snapshot.meta(), findAffected(repair, snapshot)), topology);
        SimulationTrace trace = SimulationTrace.simulate(
                start,
                repair,
                Simulator.findAbandonedReplicas(plan),
                ExpectedEndStates.of(start, plan.scenario()),
                OwnerScope.of(plan));
        var check = new ReplicaSafetyCheck(trace);
        check.check();
        return new RepairCheck(
                check.violations.stream()
                        .filter(violation -> RULES.contains(violation.rule()))
                        .findFirst(),
                Optional.ofNullable(trace.failure()));
    }

    /** The state of any other stream is no reason to withhold the repair. */
    private static List<StreamState> findAffected(List<Step> repair, ClusterSnapshot snapshot) {
        return snapshot.streams().stream()
                .filter(stream -> repair.stream().anyMatch(step -> affects(step.action(), stream)))
                .toList();
    }

    /** An action on a server affects the streams of which it has messages. */
    private static boolean affects(Action action, StreamState stream) {
        Stream<ServerName> removed = Optional.ofNullable(action.removedMetaPeer()).map(Peer::name).stream();
        return StreamId.of(stream).equals(action.stream())
                || Stream.concat(action.restartedServers().stream(), removed)
                        .filter(stream::hasMember)
                        .flatMap(server -> stream.replicaOn(server).stream())
                        .anyMatch(replica -> replica.messages() > 0);
    }
}
