package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.simulate.SimulatedStream;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ClusterAction;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.HostAction;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Plans the start of a model site, and the changes of its streams, as the ordinary planner would. */
public record ModelSitePlanner(ModelSites sites, MirroredTopology topology) implements SitePlanner {
    public static final Plan.Source SOURCE = new Plan.Source("shop.yaml", "");

    @Override
    public Downtime inspect(SiteName site) {
        if (sites.stopped.containsKey(site)) {
            return sites.managed.contains(site) ? Downtime.STOPPED : Downtime.UNKNOWN;
        }
        return sites.hidden.contains(site) ? Downtime.UNKNOWN : Downtime.NEW;
    }

    @Override
    public boolean deniesWrites(SiteName site) {
        return sites.denyingWrites().contains(site);
    }

    @Override
    public PlanResult plan(SiteView view) {
        Topology declared = topology.resolve(view).source();
        Map<StreamId, SimulatedStream> stored = sites.stored(view.site());
        var changes = new StreamChanges.Builder(declared);
        declared.absentStreams().stream()
                .map(StreamId::of)
                .filter(stored::containsKey)
                .forEach(id -> changes.delete(sites.get(view.site(), id).describe()));
        var actions = new ArrayList<Action>();
        if (!sites.running().containsKey(view.site()) || deniesWrites(view.site()) != view.deniesWrites()) {
            actions.add(new ClusterAction.VerifyCluster(null));
        }
        for (StreamSpec stream : declared.streams()) {
            var id = StreamId.of(stream);
            SimulatedStream live = stored.get(id);
            List<StreamSettingChange> edits =
                    live == null ? List.of() : StreamEdit.changes(live.form().config(), stream, List.of());
            if (live == null) {
                changes.create(stream);
            } else if (!edits.isEmpty()) {
                actions.add(StreamAction.EditStream.of(id, edits));
            }
            stream.presentConsumers().stream()
                    .filter(consumer -> live == null || !live.consumers.containsKey(consumer.name()))
                    .forEach(consumer -> changes.add(new ConsumerAction.CreateConsumer(
                            id, consumer.name(), createWithDefaults(stream, consumer))));
        }
        actions.addAll(changes.build().actions());
        return new PlanResult.Planned(planOf(view.site(), actions));
    }

    @Override
    public Optional<Plan> planFencing(SiteName site) {
        if (sites.managed.isEmpty()) {
            return Optional.empty();
        }
        List<ServerLocation> servers = topology.resolve(SiteView.ofServers(site)).backbone().servers().stream()
                .map(ServerLocation::of)
                .toList();
        return Optional.of(
                planOf(site, List.of(new HostAction.FenceServers(servers, HostAction.FenceServers.Cause.PROMOTION))));
    }

    public Plan planOf(SiteName site, List<? extends Action> actions) {
        List<Step> steps = IntStream.range(0, actions.size())
                .mapToObj(i -> new Step(
                        new StepId("step-" + (i + 1)),
                        actions.get(i),
                        List.of(),
                        List.of(),
                        Duration.ofMinutes(1),
                        Risk.DISRUPTIVE,
                        null,
                        byHand(actions.get(i)),
                        ""))
                .toList();
        return new Plan(
                        new Scenario.Converge(
                                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of()),
                        topology.clusterName(site),
                        Objects.requireNonNull(topology.source().cluster().version()),
                        SOURCE,
                        "",
                        new Strategy(null, "The site differs from the topology."),
                        List.of(),
                        List.of(),
                        null,
                        List.of(),
                        steps)
                .withLimits(null);
    }

    private static ByHand byHand(Action action) {
        return new ByHand(
                action.commands().stream().map(command -> "nats --version").toList(), "See the manual.");
    }

    /** The model stores a request as it is, whereas nats-server adds the defaults. */
    private static List<StreamSettingChange> createWithDefaults(StreamSpec stream, ConsumerSpec consumer) {
        List<StreamSettingChange> request = ConsumerEdit.creation(consumer);
        return Lists.concat(
                request, ConsumerEdit.changes(StreamEdit.apply("{}", request), stream, consumer, List.of()));
    }
}
