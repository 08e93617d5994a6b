package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.simulate.SafetyRule.AFTER;
import static io.stretchc.recovery.simulate.SafetyRule.BEFORE;
import static io.stretchc.recovery.simulate.SafetyRule.DATA;
import static io.stretchc.recovery.simulate.SafetyRule.END;
import static io.stretchc.recovery.simulate.SafetyRule.EVICTION;
import static io.stretchc.recovery.simulate.SafetyRule.HOLDER;
import static io.stretchc.recovery.simulate.SafetyRule.LEADER_OFF;
import static io.stretchc.recovery.simulate.SafetyRule.RESTART;
import static io.stretchc.recovery.simulate.SafetyRule.SAME_END;
import static io.stretchc.recovery.simulate.SafetyRule.SPLIT;
import static io.stretchc.recovery.simulate.SafetyRule.UNIQUE;
import static io.stretchc.recovery.simulate.SafetyRule.WORKS;

import io.stretchc.cluster.status.Remedy;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.Scenario;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * What plans assume about the cluster that they start from. A precondition is evaluated on the observed state alone,
 * and lists the safety rules that a plan can violate through no fault of the planner when it is unmet.
 *
 * <p>These are not checked before planning, as {@code PlanPreconditions} are, because most plans do not depend on them:
 * one under-replicated stream must not block the failover of a site. The simulation shows whether a plan does. The
 * state of one stream never explains a violation that concerns another.
 */
@SuppressWarnings("ImmutableEnumChecker") // the sets are immutable
enum StatePrecondition {
    /** The first step is a census, which changes nothing, so what it violates was violated before the plan. */
    START_IS_SAFE(
            Set.of(HOLDER, SPLIT, UNIQUE),
            "The cluster is already in an unsafe state.",
            "Start the unreachable servers with their stores, or correct the tags. Then run this" + " command again."),
    STREAM_EXISTS(
            Set.of(WORKS, AFTER, END),
            "A declared stream does not exist in the cluster.",
            "Create the stream, or remove it from the topology. Then run this command again."),
    STREAM_HAS_A_REPLICA(
            Set.of(WORKS, AFTER, END, EVICTION),
            "A stream has no replica on any declared server.",
            "If a server's log shows that it failed to load the stream, return to the previous version or limit."
                    + " Only if the data is gone, restore the stream from a backup. Then run this command again."),
    PLACEMENT_HAS_ENOUGH_SERVERS(
            Set.of(WORKS, AFTER, END, SAME_END),
            "A stream has more replicas than its placement has servers.",
            "Give more servers its tags, or scale it down. Then run this command again."),
    STREAM_HAS_ALL_PEERS(
            Set.of(WORKS, AFTER, END),
            "A stream has fewer peers than replicas.",
            "Add the missing peers with `stretchc plan TOPOLOGY`, or scale the stream down."
                    + " Then run this command again."),
    STREAM_IS_NOT_MOVING(
            Set.of(WORKS, AFTER, END),
            "A stream is being moved.",
            "Wait until `stretchc status --watch TOPOLOGY` shows that the move is complete, then run"
                    + " this command again."),
    REACHABLE_PEERS_HAVE_A_REPLICA(
            Set.of(END, HOLDER),
            "A stream has a peer that has not received its replica yet.",
            "Wait until `stretchc status --watch TOPOLOGY` shows all replicas as current, then run"
                    + " this command again."),
    /** Applies to a refill, which waits only for the streams that had a leader. */
    STREAM_HAS_A_LEADER(
            Set.of(END),
            "A stream has no leader.",
            "Wait until `stretchc status --watch TOPOLOGY` shows a leader, then run this command again."),
    STREAM_PEERS_ARE_META_PEERS(
            Set.of(WORKS, BEFORE, AFTER, RESTART, DATA),
            "A stream has a stale peer that is not in the meta group.",
            "Remove the peer with `nats stream cluster peer-remove`, then run this command again. If"
                    + " it has the only replica, back up the stream first."),
    RUNNING_SERVERS_ARE_META_PEERS(
            Set.of(WORKS, BEFORE, SPLIT, LEADER_OFF, SAME_END, END),
            "A running JetStream server is not in the meta group.",
            "Wait until it has joined, or stop it. Then run this command again."),
    META_GROUP_SIZE_MATCHES_ITS_PEERS(
            Set.of(WORKS, BEFORE, AFTER, END, SPLIT),
            "The size of the meta group does not match its known peers.",
            "Run this command again in 20 s. If the mismatch remains, compare `nats server report"
                    + " jetstream` with the topology."),
    /** Applies to the scenarios that neither start nor give up a declared server. */
    DECLARED_META_PEERS_ARE_REACHABLE(
            Set.of(WORKS, END),
            "A declared peer of the meta group is unreachable.",
            "Start it, then run this command again. `stretchc status TOPOLOGY` shows which peer it is."),
    /** Applies to a refill, which removes no arbiter but must end without one. */
    NO_STANDBY_IS_A_META_PEER(
            Set.of(END),
            "An arbiter is a peer of the meta group.",
            "Remove it with `nats server raft peer-remove` and stop it. Then run this command again."),
    QUORUMS_TOLERATE_A_RESTART(
            Set.of(BEFORE, RESTART),
            "A restart would cost the meta group or a stream its quorum.",
            "Start the unreachable peers and wait until they are current, or add a server. Then run"
                    + " this command again.");

    private final Set<SafetyRule> affectedRules;
    private final String problem;
    private final String remedy;

    StatePrecondition(Set<SafetyRule> affectedRules, String problem, String remedy) {
        this.affectedRules = affectedRules;
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Returns a sentence that describes the state in which this precondition is unmet. */
    String problem() {
        return problem;
    }

    Remedy remedy() {
        return new Remedy(remedy);
    }

    /** Returns the first unmet precondition that explains a violation; empty if the violation is a bug. */
    static Optional<StatePrecondition> findCause(World start, Scenario scenario, Violation violation) {
        return Arrays.stream(values())
                .filter(precondition -> precondition.affectedRules.contains(violation.rule()))
                .filter(precondition -> precondition.isUnmet(start, scenario, violation))
                .findFirst();
    }

    private boolean isUnmet(World start, Scenario scenario, Violation violation) {
        StreamGroup stream = start.stream(violation.stream());
        boolean concernsStream = violation.stream() != null;
        return switch (this) {
            case START_IS_SAFE -> violation.step() == 0;
            case STREAM_EXISTS -> concernsStream && stream == null && !(scenario instanceof Scenario.Converge);
            case STREAM_HAS_A_REPLICA ->
                stream != null
                        && stream.replicasWithData(start.declared().servers()).isEmpty();
            case PLACEMENT_HAS_ENOUGH_SERVERS ->
                stream != null && countMatchingServers(start, stream) < stream.replicas();
            case STREAM_HAS_ALL_PEERS -> stream != null && stream.peers().size() < stream.replicas();
            case STREAM_IS_NOT_MOVING -> stream != null && stream.peers().size() > stream.replicas();
            case REACHABLE_PEERS_HAVE_A_REPLICA -> stream != null && hasEmptyReachablePeer(start, stream);
            case STREAM_HAS_A_LEADER ->
                scenario instanceof Scenario.Refill && stream != null && stream.leader() == null;
            case STREAM_PEERS_ARE_META_PEERS ->
                concernsStream
                        ? stream != null && hasPeerOutsideMetaGroup(start, stream)
                        : start.streams().values().stream().anyMatch(any -> hasPeerOutsideMetaGroup(start, any));
            case RUNNING_SERVERS_ARE_META_PEERS -> !start.meta().peers().containsAll(start.reachableServers());
            case META_GROUP_SIZE_MATCHES_ITS_PEERS ->
                !concernsStream && start.meta().size() != start.meta().peers().size();
            case DECLARED_META_PEERS_ARE_REACHABLE ->
                expectsAllPeersToRun(scenario) && hasUnreachableDeclaredPeer(start);
            case NO_STANDBY_IS_A_META_PEER ->
                !concernsStream && scenario instanceof Scenario.Refill && hasStandbyPeer(start);
            case QUORUMS_TOLERATE_A_RESTART ->
                !concernsStream
                        && start.reachableServers().stream().anyMatch(server -> isNeededForQuorum(start, server));
        };
    }

    /** Counts unreachable servers too: a placement that only an outage has made too small is the planner's task. */
    private static long countMatchingServers(World start, StreamGroup stream) {
        return start.nodes().values().stream()
                .filter(node -> start.declared().isInClusterOf(stream, node.name()))
                .filter(node -> !node.role().votesOnly() && Tag.matches(node.tags(), stream.tags()))
                .count();
    }

    private static boolean hasEmptyReachablePeer(World start, StreamGroup stream) {
        return start.reachableServers().stream()
                .anyMatch(server ->
                        StreamGroup.Replica.EMPTY.equals(stream.peers().get(server)));
    }

    private static boolean hasPeerOutsideMetaGroup(World start, StreamGroup stream) {
        return !start.meta().peers().containsAll(stream.peers().keySet());
    }

    private static boolean expectsAllPeersToRun(Scenario scenario) {
        return scenario instanceof Scenario.Purge || scenario instanceof Scenario.Refill;
    }

    private static boolean hasUnreachableDeclaredPeer(World start) {
        Set<ServerName> reachable = start.reachableServers();
        return start.declared().servers().stream()
                .anyMatch(server -> start.meta().peers().contains(server) && !reachable.contains(server));
    }

    private static boolean hasStandbyPeer(World start) {
        return start.nodes().values().stream()
                .anyMatch(node ->
                        node.role() == Role.ARBITER && start.meta().peers().contains(node.name()));
    }

    /** Streams with fewer than three peers do not count: they pause during any restart. */
    private static boolean isNeededForQuorum(World start, ServerName server) {
        Set<ServerName> reachable = start.reachableServers();
        Set<ServerName> others = World.without(start.reachableServers(), server);
        if (start.canElectMetaLeader(reachable) && !start.canElectMetaLeader(others)) {
            return true;
        }
        return start.streams().values().stream()
                .filter(stream -> stream.peers().size() >= 3)
                .anyMatch(stream -> stream.canElectLeader(reachable) && !stream.canElectLeader(others));
    }
}
