package io.stretchc.recovery.simulate;

import io.stretchc.cluster.status.checks.Expectation;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StoreChange;
import io.stretchc.recovery.simulate.ExpectedEndState.FullyReplicated;
import io.stretchc.recovery.simulate.ExpectedEndState.ServerGoal;
import io.stretchc.recovery.steps.StreamId;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the {@link ExpectedEndState} of each scenario. */
public final class ExpectedEndStates implements Scenario.Visitor<ExpectedEndState> {
    private static final Set<Role> ANY_STANDBY = Set.of(Role.values());
    private static final Set<Role> NO_STANDBY = Set.of();

    private final World start;
    private final Scenario scenario;
    private final SortedMap<ServerName, ServerGoal> servers = new TreeMap<>();
    private final NavigableSet<ServerName> retagged = new TreeSet<>();
    private final SortedMap<StreamId, ExpectedEndState.StreamGoal> streams = new TreeMap<>();

    private ExpectedEndStates(World start, Scenario scenario) {
        this.start = start;
        this.scenario = scenario;
    }

    /**
     * Returns the expected end state of a scenario.
     *
     * @param start the cluster before the plan; the cluster after it gives the same invariants
     */
    public static ExpectedEndState of(World start, Scenario scenario) {
        return scenario.accept(new ExpectedEndStates(start, scenario));
    }

    /** Builds the end state of a scenario in which streams may be degraded on the way, as in a recovery. */
    private ExpectedEndState endState(
            Set<Role> allowedStandbys, FullyReplicated fullyReplicated, Expectation invariants) {
        return new ExpectedEndState(
                scenario,
                /* forbidsDegradation= */ false,
                servers,
                withStayingStandbys(allowedStandbys),
                retagged,
                streams,
                fullyReplicated,
                invariants);
    }

    /** Builds the end state of a scenario in which no stream may get worse at any step. */
    private ExpectedEndState endStateWithoutDegradation(
            Set<Role> allowedStandbys, FullyReplicated fullyReplicated, Expectation invariants) {
        return new ExpectedEndState(
                scenario,
                /* forbidsDegradation= */ true,
                servers,
                withStayingStandbys(allowedStandbys),
                retagged,
                streams,
                fullyReplicated,
                invariants);
    }

    /** Arbiters stay as long as the peers of an offline cluster do. */
    private Set<Role> withStayingStandbys(Set<Role> allowedStandbys) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        roles.addAll(withStayingStandIns(allowedStandbys));
        if (!findPeersThatStayOffline().isEmpty()) {
            roles.add(Role.ARBITER);
        }
        return roles;
    }

    private Set<ServerName> findPeersThatStayOffline() {
        Set<ServerName> peers = start.offlineClusterPeers();
        if (scenario instanceof Scenario.Return back) {
            peers.removeAll(start.of(back.site()));
        }
        return scenario instanceof Scenario.Start ? Set.of() : peers;
    }

    /** Only the rebuilding of their site, or a purge, ends the service of stand-ins. */
    private Set<Role> withStayingStandIns(Set<Role> allowedStandbys) {
        if (!hasStandIns() || scenario instanceof Scenario.Restore || scenario instanceof Scenario.Purge) {
            return allowedStandbys;
        }
        Set<Role> roles = EnumSet.of(Role.STAND_IN);
        roles.addAll(allowedStandbys);
        return roles;
    }

    private boolean hasStandIns() {
        return start.nodes().values().stream()
                .anyMatch(n ->
                        n.role() == Role.STAND_IN && start.reachableServers().contains(n.name()));
    }

    private Expectation failedOver() {
        return hasStandIns() ? Expectation.SITE_ON_STAND_INS : Expectation.SITE_REMOVED;
    }

    @Override
    public ExpectedEndState recover(Scenario.Recover recover) {
        expectPeers(ServerGoal.STAYS);
        expectUnreachableRemoved(recover.site());
        return endState(Set.of(Role.STAND_IN), FullyReplicated.ALL, failedOver());
    }

    @Override
    public ExpectedEndState bridge(Scenario.Bridge bridge) {
        return expectPeers(ServerGoal.STAYS)
                .endState(ANY_STANDBY, FullyReplicated.CHANGED, Expectation.SITE_UNAVAILABLE);
    }

    @Override
    public ExpectedEndState restore(Scenario.Restore restore) {
        expectPeers(ServerGoal.RUNS);
        expectUnreachableRemoved(restore.site());
        if (restore.sameNames()) {
            expectRunning(start.of(restore.site()));
            keepStandInsOfOtherSites(restore.site());
        }
        return endState(NO_STANDBY, FullyReplicated.ALL, Expectation.FAILED_BACK);
    }

    @Override
    public ExpectedEndState bringBack(Scenario.Return back) {
        Expectation invariants = start.declared().clusters().isEmpty()
                ? Expectation.STREAMS_ANYWHERE
                : Expectation.RETURNED_TO_SUPER_CLUSTER;
        return expectPeers(ServerGoal.RUNS).endState(NO_STANDBY, FullyReplicated.ALL, invariants);
    }

    @Override
    public ExpectedEndState readmit(Scenario.Readmit readmit) {
        expectPeers(ServerGoal.STAYS);
        expectRunning(readmit.servers());
        return endState(ANY_STANDBY, FullyReplicated.PLACEABLE, Expectation.FAILED_BACK);
    }

    @Override
    public ExpectedEndState replace(Scenario.Replace replace) {
        expectPeers(ServerGoal.STAYS);
        servers.put(replace.server(), ServerGoal.GONE);
        return endStateWithoutDegradation(
                NO_STANDBY, FullyReplicated.CHANGED, relaxedIfServersAreDown(Expectation.LEADERS_ANYWHERE));
    }

    @Override
    public ExpectedEndState purge(Scenario.Purge purge) {
        expectPeers(ServerGoal.RUNS);
        expectRemoved(n -> !isDeclared(n));
        return endState(NO_STANDBY, FullyReplicated.PLACEABLE, Expectation.FULLY_CONVERGED);
    }

    @Override
    public ExpectedEndState fallback(Scenario.Fallback fallback) {
        expectPeers(ServerGoal.STAYS);
        if (!fallback.undo()) {
            return endStateWithoutDegradation(NO_STANDBY, FullyReplicated.CHANGED, Expectation.FALLEN_BACK);
        }
        retagged.addAll(start.declared().servers());
        return endStateWithoutDegradation(
                NO_STANDBY, FullyReplicated.CHANGED, relaxedIfServersAreDown(Expectation.LEADERS_ANYWHERE));
    }

    @Override
    public ExpectedEndState home(Scenario.Home home) {
        expectPeers(ServerGoal.STAYS);
        retagged.addAll(start.declared().servers());
        return endStateWithoutDegradation(
                NO_STANDBY, FullyReplicated.CHANGED, relaxedIfServersAreDown(Expectation.FULLY_CONVERGED));
    }

    @Override
    public ExpectedEndState rebalance(Scenario.Rebalance rebalance) {
        return expectPeers(ServerGoal.RUNS)
                .endStateWithoutDegradation(ANY_STANDBY, FullyReplicated.CHANGED, Expectation.CHANGING);
    }

    @Override
    public ExpectedEndState refill(Scenario.Refill refill) {
        return expectPeers(ServerGoal.RUNS).endState(ANY_STANDBY, FullyReplicated.ALL, Expectation.CHANGING);
    }

    @Override
    public ExpectedEndState upgrade(Scenario.Upgrade upgrade) {
        return expectPeers(ServerGoal.RUNS).endState(Set.of(Role.ARBITER), FullyReplicated.ALL, Expectation.UPGRADED);
    }

    @Override
    public ExpectedEndState converge(Scenario.Converge converge) {
        expectPeers(ServerGoal.RUNS);
        expectRemoved(n -> !isDeclared(n)
                && n.role() == Role.SERVER
                && n.state() != Node.State.DOWN
                && converge.changes(n.name()));
        start.declared().servers().stream().filter(converge::changes).forEach(retagged::add);
        Topology topology = start.declared().topology();
        if (topology != null) {
            topology.streams().stream()
                    .filter(s -> converge.changes(StreamId.of(s)))
                    .filter(s -> !includesLostServer(topology.placementTags(s), converge))
                    .forEach(s -> streams.put(
                            StreamId.of(s),
                            new ExpectedEndState.StreamGoal(
                                    topology.placementTags(s),
                                    s.replicas(),
                                    topology.placementCluster(s).orElse(null))));
        }
        Stream.ofNullable(converge.storeChange())
                .flatMap(change -> change.originals().stream())
                .forEach(this::expectRestored);
        if (converge.partial()) {
            return endStateWithoutDegradation(ANY_STANDBY, FullyReplicated.ALL, Expectation.CHANGING);
        }
        return endStateWithoutDegradation(
                NO_STANDBY,
                FullyReplicated.ALL,
                converge.lostServers().isEmpty() ? Expectation.FULLY_CONVERGED : failedOver());
    }

    /** A successor plan begins with the replicas that its predecessor has added. */
    private void expectRestored(StoreChange.Original original) {
        StreamGroup stream = start.streams().get(original.stream());
        if (original.consumer() == null && stream != null && stream.replicas() > original.replicas()) {
            streams.putIfAbsent(
                    stream.id(), new ExpectedEndState.StreamGoal(original.tags(), original.replicas(), null));
        }
    }

    /** The original of a running stand-in is among the standbys of a world. */
    private boolean includesLostServer(List<String> tags, Scenario.Converge converge) {
        return Stream.concat(start.nodes().values().stream(), start.standbys().stream())
                .anyMatch(node -> converge.lostServers().contains(node.name()) && Tag.matches(node.tags(), tags));
    }

    @Override
    public ExpectedEndState start(Scenario.Start starting) {
        expectPeers(ServerGoal.RUNS);
        return starting.isFirstDeployment()
                ? endState(NO_STANDBY, FullyReplicated.ALL, Expectation.DEPLOYED)
                : endState(ANY_STANDBY, FullyReplicated.ALL, Expectation.CHANGING);
    }

    @Override
    public ExpectedEndState updateHosts(Scenario.UpdateHosts update) {
        return expectPeers(ServerGoal.STAYS).endState(ANY_STANDBY, FullyReplicated.CHANGED, Expectation.CHANGING);
    }

    @Override
    public ExpectedEndState evacuate(Scenario.Evacuate evacuate) {
        return expectPeers(ServerGoal.RUNS)
                .endStateWithoutDegradation(ANY_STANDBY, FullyReplicated.ALL, Expectation.CHANGING);
    }

    /**
     * Sets the goal of each peer of the meta group, except for arbiters and stand-ins. An unreachable peer that is not
     * declared stays: it belongs to a connected cluster, or leaves in a later plan. So does one of an offline cluster.
     *
     * @param unreachableGoal the goal of declared peers that are unreachable
     */
    private ExpectedEndStates expectPeers(ServerGoal unreachableGoal) {
        Set<ServerName> reachable = start.reachableServers();
        Set<ServerName> offline = findPeersThatStayOffline();
        for (ServerName peer : start.meta().peers()) {
            if (isVoteOnly(start.nodes().get(peer))) {
                continue;
            }
            if (reachable.contains(peer)) {
                servers.put(peer, ServerGoal.RUNS);
            } else {
                servers.put(
                        peer,
                        start.declared().servers().contains(peer) && !offline.contains(peer)
                                ? unreachableGoal
                                : ServerGoal.STAYS);
            }
        }
        return this;
    }

    private static boolean isVoteOnly(@Nullable Node node) {
        return node != null && node.role().votesOnly();
    }

    /** A scope of several servers can name undeclared peers, which have no site. */
    private void expectUnreachableRemoved(SiteName site) {
        var lost = new TreeSet<>(start.of(site));
        List<String> namedInScope = FailureScope.decode(site);
        servers.keySet().stream()
                .filter(peer -> namedInScope.contains(peer.text()))
                .forEach(lost::add);
        lost.removeAll(start.reachableServers());
        lost.removeAll(findPeersThatStayOffline());
        lost.forEach(server -> servers.replace(server, ServerGoal.GONE));
    }

    /** The originals of running stand-ins are among the standbys of a world. */
    private void keepStandInsOfOtherSites(SiteName rebuiltSite) {
        start.standbys().stream()
                .filter(original -> original.role() == Role.SERVER && !rebuiltSite.equals(original.site()))
                .forEach(original -> servers.put(original.name(), ServerGoal.STAYS));
    }

    private void expectRunning(Collection<ServerName> returning) {
        returning.stream()
                .filter(s -> start.nodes().containsKey(s)
                        && !isVoteOnly(start.nodes().get(s)))
                .forEach(s -> servers.put(s, ServerGoal.RUNS));
    }

    private void expectRemoved(Predicate<Node> leaves) {
        start.nodes().values().stream().filter(leaves).forEach(n -> servers.put(n.name(), ServerGoal.GONE));
    }

    private boolean isDeclared(Node node) {
        return start.declared().servers().contains(node.name());
    }

    private Expectation relaxedIfServersAreDown(Expectation expectation) {
        boolean isAnyDown = start.declared().servers().stream()
                .map(s -> start.nodes().get(s))
                .anyMatch(n -> n == null || n.state() == Node.State.DOWN);
        return isAnyDown ? Expectation.FALLEN_BACK : expectation;
    }
}
