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
            "The cluster is in this state already.",
            "Start the unreachable servers with their stores, or correct the tags. Then plan again."),
    STREAM_EXISTS(
            Set.of(WORKS, AFTER, END),
            "The topology declares this stream, but the cluster does not have it.",
            "Create the stream, or remove it from the topology. Then plan again."),
    STREAM_HAS_A_REPLICA(
            Set.of(WORKS, AFTER, END, EVICTION),
            "No declared server has a replica of this stream.",
            "Restore the stream from a backup, or delete it. Then plan again."),
    PLACEMENT_HAS_ENOUGH_SERVERS(
            Set.of(WORKS, AFTER, END, SAME_END),
            "Fewer servers match the placement of this stream than it has replicas.",
            "Give more servers its tags, or lower its number of replicas. Then plan again."),
    STREAM_HAS_ALL_PEERS(
            Set.of(WORKS, AFTER, END),
            "This stream has fewer peers than replicas.",
            "Add the missing peers with `stretchc plan fallback TOPOLOGY`,"
                    + " or lower its number of replicas. Then plan again."),
    STREAM_IS_NOT_MOVING(
            Set.of(WORKS, AFTER, END),
            "This stream has more peers than replicas, as it does during a move.",
            "Plan again when the move has ended: `stretchc status --watch TOPOLOGY` shows it."),
    REACHABLE_PEERS_HAVE_A_REPLICA(
            Set.of(END, HOLDER),
            "A reachable peer of this stream has no replica of it yet.",
            "Plan again when all its peers are current: `stretchc status --watch TOPOLOGY` shows it."),
    /** Applies to a refill, which waits only for the streams that had a leader. */
    STREAM_HAS_A_LEADER(
            Set.of(END),
            "This stream has no leader.",
            "Plan again when it has elected one: `stretchc status --watch TOPOLOGY` shows it."),
    STREAM_PEERS_ARE_META_PEERS(
            Set.of(WORKS, BEFORE, AFTER, RESTART, DATA),
            "A stream still has a peer that the meta group does not count.",
            "If that peer has the only replica, back the stream up. Remove the peer from the stream with"
                    + " `nats stream cluster peer-remove`. Then plan again."),
    RUNNING_SERVERS_ARE_META_PEERS(
            Set.of(WORKS, BEFORE, SPLIT, LEADER_OFF, SAME_END, END),
            "A server runs with JetStream that the meta group does not count.",
            "Wait until it has joined, or stop it. Then plan again."),
    META_GROUP_SIZE_MATCHES_ITS_PEERS(
            Set.of(WORKS, BEFORE, AFTER, END, SPLIT),
            "The size of the meta group is not the number of its known peers.",
            "Plan again in 20 s. If this stays, compare `nats server report jetstream` with the topology."),
    /** Applies to the scenarios that neither start nor give up a declared server. */
    DECLARED_META_PEERS_ARE_REACHABLE(
            Set.of(WORKS, END),
            "A declared peer of the meta group is unreachable.",
            "Start it, or declare it lost: `stretchc status TOPOLOGY` says how. Then plan again."),
    /** Applies to a refill, which removes no standby server but must end without one. */
    NO_STANDBY_IS_A_META_PEER(
            Set.of(END),
            "An arbiter or stand-in is a peer of the meta group.",
            "Remove it with `nats server raft peer-remove`, and stop it. Then plan again."),
    QUORUMS_TOLERATE_A_RESTART(
            Set.of(BEFORE, RESTART),
            "The meta group or a stream has no peer to spare.",
            "Start the unreachable peers and wait until they are current, or add a server. Then plan again.");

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
                .anyMatch(
                        node -> node.role().votesOnly() && start.meta().peers().contains(node.name()));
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
