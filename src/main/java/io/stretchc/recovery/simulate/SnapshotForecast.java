package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the snapshot after a plan. What a world models comes from the end of the simulation, and everything else, such as
 * settings, sizes and consumers, from the snapshot before the plan.
 */
final class SnapshotForecast {
    private final PlanInput input;
    private final Plan plan;
    private final World start;
    private final World end;
    private final ClusterSnapshot before;
    private final ClusterSnapshot projected;
    private final Set<ServerName> started;
    private final Set<ServerName> restarted;
    private final Set<StreamId> rebuilt;

    SnapshotForecast(PlanInput input, Plan plan, World start, World end) {
        this.input = input;
        this.plan = plan;
        this.start = start;
        this.end = end;
        before = input.snapshot();
        projected = SnapshotProjection.of(end, before.cluster());
        started = actions()
                .flatMap(action -> Stream.ofNullable(action.startedServer()))
                .collect(Collectors.toSet());
        restarted =
                actions().flatMap(action -> action.restartedServers().stream()).collect(Collectors.toSet());
        rebuilt = actions()
                .filter(action -> action.is(Trait.CHANGES_REPLICAS) || action.is(Trait.CREATES_STREAM))
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .collect(Collectors.toSet());
    }

    private Stream<Action> actions() {
        return plan.steps().stream().map(Step::action);
    }

    ClusterSnapshot snapshot() {
        List<ServerState> servers = Stream.concat(
                        projected.servers().stream().map(this::toServer),
                        before.servers().stream().filter(server -> !end.nodes().containsKey(server.name())))
                .toList();
        MetaGroup meta = before.hasNoMetaGroup() ? before.meta() : projected.meta();
        List<Gap> gaps = before.gaps().stream()
                .filter(gap -> started.stream().noneMatch(gap::isAboutServer))
                .filter(gap -> start.meta().peers().stream()
                        .noneMatch(peer ->
                                gap.isAboutServer(peer) && !end.meta().peers().contains(peer)))
                .toList();
        return before.with(servers, meta, new StreamForecast(input, plan, start, end, restarted).streams())
                .withGaps(gaps);
    }

    private ServerState toServer(ServerState modelled) {
        ServerName name = modelled.name();
        ServerState seen = before.server(name).orElse(null);
        if (seen != null && before.connectedClusterVoters().contains(seen)) {
            ServerState.MetaView view = toMetaView(seen, modelled);
            return view == null ? seen : seen.with(seen.jetstream(), seen.live().with(view));
        }
        ServerState.Live live =
                seen == null || started.contains(name) ? ofNewProcess(modelled) : ofKnown(seen, modelled);
        List<String> tags = seen != null && modelled.tags().equals(startTagsOf(name)) ? seen.tags() : modelled.tags();
        return new ServerState(
                name,
                modelled.peer(),
                modelled.version(),
                seen == null ? modelled.cluster() : seen.cluster(),
                before.domain(),
                modelled.site(),
                tags,
                modelled.jetstream(),
                live);
    }

    private List<String> startTagsOf(ServerName server) {
        return Objects.requireNonNull(start.nodes().get(server)).tags();
    }

    /** Nothing is known of what a server will report, so it gets the times of one that runs, and no settings. */
    private ServerState.Live ofNewProcess(ServerState modelled) {
        ServerState.Live other = before.ownClusterServers().get(0).live();
        // With the ID that a simulated start gives it, a later stage could not tell that it has restarted.
        return new ServerState.Live(
                modelled.live().id() + "-forecast",
                other.started(),
                /* configDigest= */ null,
                other.configLoadTime(),
                modelled.live().meta(),
                ServerState.Usage.NONE,
                /* settings= */ null,
                toLinks(modelled, other.links()),
                /* limits= */ null,
                other.health() == null ? null : new ServerHealth(/* answered= */ true, List.of()),
                /* fingerprints= */ null);
    }

    private ServerState.Live ofKnown(ServerState seen, ServerState modelled) {
        ServerState.Live live = seen.live();
        return new ServerState.Live(
                live.id(),
                live.started(),
                live.configDigest(),
                live.configLoadTime(),
                toMetaView(seen, modelled),
                live.usage(),
                live.settings(),
                toLinks(modelled, live.links()),
                live.limits(),
                toHealth(seen),
                live.fingerprints());
    }

    private ServerState.@Nullable MetaView toMetaView(ServerState seen, ServerState modelled) {
        return before.hasNoMetaGroup() || start.meta().equals(end.meta())
                ? seen.live().meta()
                : modelled.live().meta();
    }

    private ServerState.@Nullable Links toLinks(ServerState server, ServerState.@Nullable Links seen) {
        if (seen == null || start.reachableServers().equals(end.reachableServers())) {
            return seen;
        }
        List<String> routes = projected.servers().stream()
                .filter(other -> other.cluster().equals(server.cluster()) && !other.equals(server))
                .map(other -> other.name().text())
                .toList();
        return new ServerState.Links(
                seen.serverTime(),
                routes,
                seen.gateways(),
                seen.leafNodes(),
                seen.certificateExpiry(),
                seen.slowLinkCount(),
                /* roundTrips= */ List.of(),
                seen.certificates());
    }

    /** A restart ends the errors of a server, and new replicas those of a stream. */
    private @Nullable ServerHealth toHealth(ServerState server) {
        ServerHealth health = server.live().health();
        if (health == null) {
            return null;
        }
        if (restarted.contains(server.name())) {
            return new ServerHealth(/* answered= */ true, List.of());
        }
        return new ServerHealth(
                health.answered(),
                health.errors().stream()
                        .filter(error -> !rebuilt.contains(new StreamId(error.account(), error.stream())))
                        .toList(),
                health.inactiveStreams(),
                health.subscriptionsUnknown());
    }
}
