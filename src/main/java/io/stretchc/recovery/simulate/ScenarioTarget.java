package io.stretchc.recovery.simulate;

import io.stretchc.cluster.status.Expectation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.ExpectedEndState.Server;
import io.stretchc.recovery.simulate.ExpectedEndState.Whole;
import io.stretchc.recovery.steps.StreamId;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Says for each scenario what the cluster is when its plan is done. */
public final class ScenarioTarget implements Scenario.Visitor<ExpectedEndState> {
    private static final Set<Role> ANY = Set.of(Role.values());
    private static final Set<Role> NONE = Set.of();

    private final World start;
    private final Scenario scenario;
    private final SortedMap<ServerName, Server> servers = new TreeMap<>();
    private final NavigableSet<ServerName> retagged = new TreeSet<>();
    private final SortedMap<StreamId, ExpectedEndState.Stream> streams = new TreeMap<>();

    private ScenarioTarget(World start, Scenario scenario) {
        this.start = start;
        this.scenario = scenario;
    }

    /**
     * Makes the target of a scenario.
     *
     * @param start the cluster before the plan; what holds in the end is the same for the cluster after it
     */
    public static ExpectedEndState of(World start, Scenario scenario) {
        return scenario.accept(new ScenarioTarget(start, scenario));
    }

    private ExpectedEndState target(boolean calm, Set<Role> reserves, Whole whole, Expectation holds) {
        return new ExpectedEndState(scenario, calm, servers, reserves, retagged, streams, whole, holds);
    }

    @Override
    public ExpectedEndState recover(Scenario.Recover recover) {
        members(Server.STAYS);
        withoutSilent(recover.site());
        boolean stoodIn = start.nodes().values().stream()
                .anyMatch(n -> n.role() == Role.STAND_IN && start.here().contains(n.name()));
        return target(
                false,
                Set.of(Role.STAND_IN),
                Whole.ALL,
                stoodIn ? Expectation.SITE_STOOD_IN_FOR : Expectation.SITE_REMOVED);
    }

    @Override
    public ExpectedEndState bridge(Scenario.Bridge bridge) {
        return members(Server.STAYS).target(false, ANY, Whole.CHANGED, Expectation.SITE_AWAY);
    }

    @Override
    public ExpectedEndState restore(Scenario.Restore restore) {
        members(Server.RUNS);
        withoutSilent(restore.site());
        if (restore.sameNames()) {
            back(start.of(restore.site()));
        }
        return target(false, NONE, Whole.ALL, Expectation.HOME);
    }

    @Override
    public ExpectedEndState bringBack(Scenario.Return back) {
        return members(Server.RUNS).target(false, NONE, Whole.ALL, Expectation.STREAMS_ANYWHERE);
    }

    @Override
    public ExpectedEndState readmit(Scenario.Readmit readmit) {
        members(Server.STAYS);
        back(readmit.servers());
        return target(false, ANY, Whole.PLACEABLE, Expectation.HOME);
    }

    @Override
    public ExpectedEndState replace(Scenario.Replace replace) {
        members(Server.STAYS);
        servers.put(replace.server(), Server.GONE);
        return target(true, NONE, Whole.CHANGED, besideSilent(Expectation.LEADERS_ANYWHERE));
    }

    @Override
    public ExpectedEndState purge(Scenario.Purge purge) {
        members(Server.RUNS);
        leave(n -> !declared(n));
        return target(false, NONE, Whole.PLACEABLE, Expectation.HOME);
    }

    @Override
    public ExpectedEndState fallback(Scenario.Fallback fallback) {
        members(Server.STAYS);
        if (!fallback.undo()) {
            return target(true, NONE, Whole.CHANGED, Expectation.FALLEN_BACK);
        }
        retagged.addAll(start.declared().servers());
        return target(true, NONE, Whole.CHANGED, besideSilent(Expectation.LEADERS_ANYWHERE));
    }

    @Override
    public ExpectedEndState home(Scenario.Home home) {
        members(Server.STAYS);
        retagged.addAll(start.declared().servers());
        return target(true, NONE, Whole.CHANGED, besideSilent(Expectation.HOME));
    }

    @Override
    public ExpectedEndState refill(Scenario.Refill refill) {
        return members(Server.RUNS).target(false, NONE, Whole.ALL, Expectation.HOME);
    }

    @Override
    public ExpectedEndState upgrade(Scenario.Upgrade upgrade) {
        return members(Server.RUNS).target(false, Set.of(Role.ARBITER), Whole.ALL, Expectation.UPGRADED);
    }

    @Override
    public ExpectedEndState converge(Scenario.Converge converge) {
        members(Server.RUNS);
        leave(n ->
                !declared(n) && n.role() == Role.SERVER && n.state() != Node.State.DOWN && converge.changes(n.name()));
        start.declared().servers().stream().filter(converge::changes).forEach(retagged::add);
        Topology topology = start.declared().topology();
        if (topology != null) {
            topology.streams().stream()
                    .filter(s -> converge.changes(StreamId.of(s)))
                    .forEach(s ->
                            streams.put(StreamId.of(s), new ExpectedEndState.Stream(topology.tags(s), s.replicas())));
        }
        return converge.partial()
                ? target(true, ANY, Whole.ALL, Expectation.CHANGING)
                : target(true, NONE, Whole.ALL, Expectation.HOME);
    }

    @Override
    public ExpectedEndState evacuate(Scenario.Evacuate evacuate) {
        return members(Server.RUNS).target(true, ANY, Whole.ALL, Expectation.CHANGING);
    }

    /**
     * The members of the meta group, except for arbiters and stand-ins.
     *
     * @param silent what becomes of those that do not answer; who is not declared belongs to another cluster, or leaves later
     */
    private ScenarioTarget members(Server silent) {
        for (ServerName peer : start.meta().peers()) {
            if (!votesOnly(start.nodes().get(peer))) {
                boolean here = start.here().contains(peer);
                servers.put(
                        peer, here ? Server.RUNS : start.declared().servers().contains(peer) ? silent : Server.STAYS);
            }
        }
        return this;
    }

    private static boolean votesOnly(@Nullable Node node) {
        return node != null && node.role().votesOnly();
    }

    private void withoutSilent(SiteName site) {
        start.of(site).stream()
                .filter(s -> !start.here().contains(s))
                .forEach(s -> servers.computeIfPresent(s, (k, v) -> Server.GONE));
    }

    private void back(Collection<ServerName> back) {
        back.stream()
                .filter(s ->
                        start.nodes().containsKey(s) && !votesOnly(start.nodes().get(s)))
                .forEach(s -> servers.put(s, Server.RUNS));
    }

    private void leave(Predicate<Node> leaves) {
        start.nodes().values().stream().filter(leaves).forEach(n -> servers.put(n.name(), Server.GONE));
    }

    private boolean declared(Node node) {
        return start.declared().servers().contains(node.name());
    }

    private Expectation besideSilent(Expectation whole) {
        boolean silent = start.declared().servers().stream()
                .map(s -> start.nodes().get(s))
                .anyMatch(n -> n == null || n.state() == Node.State.DOWN);
        return silent ? Expectation.FALLEN_BACK : whole;
    }
}
