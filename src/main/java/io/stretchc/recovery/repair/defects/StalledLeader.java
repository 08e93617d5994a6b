package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A stream blocks the preconditions of a step, because its leader sends nothing more to a replica. In a cluster with
 * 2.14.10 servers, a 2.15.3 leader stopped sending to a restarted replica.
 */
final class StalledLeader extends Defect {
    StalledLeader() {
        super("replace_stalled_leader", Treatments.ELECT, Duration.ofSeconds(5));
    }

    /** A step that only awaits replicas times out before a replica counts as stalled. */
    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        boolean changesGroups = plan.steps().stream()
                .map(Step::action)
                .anyMatch(action -> action.is(Trait.CHANGES_MEMBERS) || action.awaitsReplication());
        return step -> changesGroups
                && !Scopes.isVerification(step)
                && !step.action().awaitsReplication()
                && !step.before().isEmpty();
    }

    @Override
    public Detector watch(RepairSite site) {
        return snapshot -> Scopes.findBlockingStreams(site, snapshot).stream()
                .filter(stream -> stream.members().size() > 2 && hasStalledReplica(site, stream))
                .map(stream -> Repair.of(
                        "a replica has stopped receiving messages from its leader",
                        new MoveStreamLeader(StreamId.of(stream), findSuccessors(site.plan(), stream))))
                .toList();
    }

    /** The timer restarts whenever the replica receives a message, and for each new leader. */
    private static boolean hasStalledReplica(RepairSite site, StreamState stream) {
        ServerName leader = stream.live().leader();
        return leader != null
                && stream.members().stream()
                        .filter(peer -> !peer.keepsUp())
                        .flatMap(peer -> stream.replicaOn(peer.name()).stream())
                        .map(replica -> List.of(StreamId.of(stream), leader, replica))
                        .anyMatch(key -> site.hasLasted(key, /* isTrue= */ true, ReplicationTimeout.STALL));
    }

    /** Prefers the servers to which the plan moves the leader anyway. */
    private static List<ServerName> findSuccessors(Plan plan, StreamState stream) {
        Stream<ServerName> preferred = plan.steps().stream()
                .map(Step::action)
                .filter(action ->
                        action.is(Trait.MOVES_LEADER) && StreamId.of(stream).equals(action.stream()))
                .reduce((earlier, later) -> later)
                .stream()
                .flatMap(action -> action.preferredLeaders().stream());
        return Stream.concat(preferred, stream.members().stream().flatMap(peer -> Stream.ofNullable(peer.name())))
                .filter(server -> !server.equals(stream.live().leader()))
                .distinct()
                .toList();
    }
}
