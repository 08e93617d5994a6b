package io.stretchc.render.plan;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.render.PlanView;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives from a plan which servers exist and what happens to them, for the diagrams of an HTML plan.
 *
 * <p>The conditions of the first step say which servers are reachable and which must not be. The later steps say which
 * are started, removed and stopped. Only the topology knows the site of every server; without it, all servers outside
 * the plan's subject are drawn together.
 */
public final class ServerOutcomes {
    /** The state in which a server is drawn. The wire name is its CSS class. */
    enum State {
        @JsonProperty("alive")
        RUNNING,
        /** A peer of the meta group that is unreachable. */
        @JsonProperty("silent")
        UNREACHABLE,
        /** A server that must be unreachable, and that need not be a peer, such as a standby. */
        @JsonProperty("absent")
        MUST_NOT_RUN,
        @JsonProperty("started")
        STARTED,
        /** Removed from the meta group. */
        @JsonProperty("removed")
        REMOVED,
        /** Stopped permanently. */
        @JsonProperty("stopped")
        STOPPED
    }

    /** Where a server is. This tells a lost server from its stand-in, which has the same name. */
    enum Side {
        /** In the site, or among the servers, that the plan is about. */
        SUBJECT,
        ELSEWHERE
    }

    /**
     * One server of a diagram.
     *
     * @param siteLabel the name of its site, or a description if the site is unknown
     * @param role its role, or null if the plan does not record it
     * @param before its state before the plan, or null if the plan starts it for the first time
     * @param after its state after the plan
     * @param replicas the number of its surviving replicas that the plan relies on
     */
    public record ServerOutcome(
            ServerName name,
            Side side,
            String siteLabel,
            @Nullable Role role,
            @Nullable State before,
            State after,
            long replicas) {
        public boolean runsThroughout() {
            return before == State.RUNNING && after == State.RUNNING;
        }

        private ServerOutcome withFinalState(State state) {
            return new ServerOutcome(name, side, siteLabel, role, before, state, replicas);
        }
    }

    private record ServerKey(ServerName name, Side side) {}

    private final Plan plan;
    private final @Nullable ResolvedTopology topology;
    private final Set<ServerName> metaPeers = new TreeSet<>();
    private final Map<ServerName, Role> rolesOfStoppedServers = new TreeMap<>();
    private final Map<ServerKey, ServerOutcome> outcomes = new LinkedHashMap<>();

    private ServerOutcomes(PlanView view) {
        plan = view.plan();
        topology = view.topology();
    }

    /** Returns the servers sorted by name, the plan's subject first. With a topology, idle standbys are omitted. */
    public static List<ServerOutcome> of(PlanView view) {
        var servers = new ServerOutcomes(view);
        servers.collectPeersAndRoles();
        view.plan().steps().forEach(servers::applyStep);
        return servers.outcomes.values().stream()
                .filter(server -> view.topology() == null || server.after() != State.MUST_NOT_RUN)
                .sorted(Comparator.comparing(ServerOutcome::side).thenComparing(ServerOutcome::name))
                .toList();
    }

    /** Collects what only the topology and later steps reveal about the servers that exist at the start. */
    private void collectPeersAndRoles() {
        if (topology != null) {
            topology.backbone().servers().forEach(server -> metaPeers.add(server.name()));
        }
        for (Step step : plan.steps()) {
            Action action = step.action();
            ServerName removed = findRemovedServer(action);
            if (removed != null) {
                metaPeers.add(removed);
            }
            if (action.startedServer() != null && action.role() == Role.STAND_IN) {
                metaPeers.add(action.startedServer());
            }
            if (action.stoppedServer() != null && action.role() != null) {
                rolesOfStoppedServers.put(action.stoppedServer(), action.role());
            }
        }
    }

    private void applyStep(Step step) {
        Action action = step.action();
        if (action.is(CHECKS_REACHABILITY)) {
            step.after().forEach(this::addInitialServers);
        }
        if (action.startedServer() != null && action.site() != null) {
            markStarted(action.startedServer(), action.site(), action.role());
        }
        ServerName removed = findRemovedServer(action);
        if (removed != null) {
            markRemoved(removed);
        }
        if (action.stoppedServer() != null) {
            markStopped(action.stoppedServer());
        }
    }

    private void addInitialServers(Condition condition) {
        for (ServerName server : condition.reachableServers()) {
            addIfAbsent(server, sideByName(server), State.RUNNING);
        }
        for (ServerName server : condition.unreachableServers()) {
            // In a plan about a site, the unreachable servers are those of that site.
            Side side = plan.scenario().site() != null ? Side.SUBJECT : sideByName(server);
            addIfAbsent(server, side, metaPeers.contains(server) ? State.UNREACHABLE : State.MUST_NOT_RUN);
        }
    }

    private void addIfAbsent(ServerName server, Side side, State state) {
        Role role = null;
        long replicas = 0;
        if (state == State.RUNNING) {
            role = rolesOfStoppedServers.get(server);
            replicas = plan.losses().stream()
                    .filter(loss -> loss.survivors().contains(server))
                    .count();
        }
        outcomes.putIfAbsent(
                new ServerKey(server, side),
                new ServerOutcome(server, side, findSiteLabel(server, role, side), role, state, state, replicas));
    }

    private void markStarted(ServerName server, SiteName site, @Nullable Role role) {
        Side side = plan.scenario().site() == null ? sideByName(server) : sideBySite(site);
        var key = new ServerKey(server, side);
        ServerOutcome known = outcomes.get(key);
        State before = known == null ? null : known.before();
        outcomes.put(
                key,
                new ServerOutcome(server, side, findSiteLabel(server, role, side), role, before, State.STARTED, 0));
    }

    /** Of two servers with one name, the stand-in elsewhere is the one that is removed. */
    private void markRemoved(ServerName server) {
        Side side = outcomes.containsKey(new ServerKey(server, Side.ELSEWHERE)) ? Side.ELSEWHERE : Side.SUBJECT;
        addIfAbsent(server, side, rolesOfStoppedServers.containsKey(server) ? State.RUNNING : State.UNREACHABLE);
        outcomes.computeIfPresent(new ServerKey(server, side), (key, known) -> known.withFinalState(State.REMOVED));
    }

    /** Of two servers with one name, only one runs: the other is the lost server that it stands in for. */
    private void markStopped(ServerName server) {
        Set<State> stoppable = EnumSet.of(State.RUNNING, State.STARTED, State.REMOVED);
        for (Side side : List.of(Side.ELSEWHERE, Side.SUBJECT)) {
            var key = new ServerKey(server, side);
            ServerOutcome known = outcomes.get(key);
            if (known != null && stoppable.contains(known.after())) {
                outcomes.put(key, known.withFinalState(State.STOPPED));
                return;
            }
        }
    }

    private Side sideByName(ServerName server) {
        return plan.scenario().servers().contains(server) ? Side.SUBJECT : Side.ELSEWHERE;
    }

    private Side sideBySite(SiteName site) {
        return site.equals(plan.scenario().site()) ? Side.SUBJECT : Side.ELSEWHERE;
    }

    private String findSiteLabel(ServerName server, @Nullable Role role, Side side) {
        Optional<SiteName> declaredSite = findDeclaredSite(server, role);
        if (declaredSite.isPresent()) {
            return declaredSite.get().text();
        }
        if (side == Side.SUBJECT && !plan.scenario().subject().isEmpty()) {
            return plan.scenario().subject();
        }
        return plan.scenario().site() != null ? "other sites" : "servers";
    }

    /** Without a known role, the name means the original server and not its stand-in. */
    private Optional<SiteName> findDeclaredSite(ServerName name, @Nullable Role role) {
        if (topology == null) {
            return Optional.empty();
        }
        return topology.backbone()
                .all()
                .filter(server -> server.name().equals(name))
                .filter(server -> role == null ? server.role() != Role.STAND_IN : server.role() == role)
                .flatMap(server -> Stream.ofNullable(server.site()))
                .findFirst();
    }

    /** Returns the server that the action removes from the meta group. A peer without a name is not drawn. */
    private static @Nullable ServerName findRemovedServer(Action action) {
        Peer peer = action.removedMetaPeer();
        return peer == null ? null : peer.name();
    }
}
