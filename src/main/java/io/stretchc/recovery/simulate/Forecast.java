package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster as it will be after some plans, from which the next stage is planned. A forecast decides only what a plan shows.
 * The steps that run are planned again from the real cluster, and must be within the approval.
 *
 * @param input that of the next plan
 * @param observed the cluster before the first plan
 * @param plans those that have run by then, in order
 */
public record Forecast(PlanInput input, ClusterSnapshot observed, List<Plan> plans) {
    /** Returns the cluster as it is. */
    public static Forecast of(PlanInput input) {
        return new Forecast(input, input.snapshot(), List.of());
    }

    /** Returns the cluster after a further plan, which must have passed the simulation. */
    public Forecast after(Plan plan) {
        SiteName site = plan.scenario().site();
        PlanInput scoped = input.withFailureScope(site).withoutUnjoinedServers(site);
        World start = World.of(input.snapshot(), scoped.topology());
        ClusterSnapshot snapshot = new SnapshotForecast(input, plan, start, simulate(start, plan)).snapshot();
        return new Forecast(
                input.withSnapshot(snapshot),
                observed,
                Stream.concat(plans.stream(), Stream.of(plan)).toList());
    }

    /** Returns the cluster after some of its streams were replaced. */
    public Forecast afterReplacing(List<PendingReplacement> replacements) {
        ClusterSnapshot before = input.snapshot();
        List<StreamState> streams = before.streams();
        List<ServerState> servers = before.servers();
        for (PendingReplacement replacement : replacements) {
            streams = replacement.forecast(streams);
            servers = servers.stream().map(replacement::forecast).toList();
        }
        return with(input.withSnapshot(before.with(servers, before.meta(), streams)));
    }

    /** Returns this forecast with the input for another reading of the same topology. */
    public Forecast with(PlanInput other) {
        return new Forecast(other, observed, plans);
    }

    private static World simulate(World start, Plan plan) {
        World end = start;
        var streams = new TreeMap<StreamId, StreamGroup>();
        for (StreamBatch batch : StreamBatch.partitionAll(Simulator.prepare(start, plan.scenario()), plan.steps())) {
            end = batch.start();
            for (Step step : batch.steps()) {
                end = ActionEffects.apply(step.action(), end).world();
            }
            streams.putAll(end.streams());
        }
        return end.with(streams);
    }

    /** Returns the servers that have received their compiled configurations by then. */
    public Set<ServerName> configuredServers() {
        return actions()
                .filter(action -> action.is(Trait.CONFIGURES_SERVER) || action.is(Trait.STARTS_SERVER))
                .flatMap(action -> Stream.ofNullable(action.server()))
                .collect(Collectors.toSet());
    }

    /** Returns whether all servers and streams have their declared settings by then, which no snapshot of it shows. */
    public boolean hasDeclaredSettings() {
        return plans.stream().anyMatch(plan -> plan.scenario().changesEntireTopology());
    }

    /** Returns whether no plan has worked on a host, so that an inspection of the hosts still holds. */
    public boolean areHostsUnchanged() {
        return actions().noneMatch(action -> action.is(Trait.NEEDS_DRIVER) || action.changesOnlyHosts());
    }

    /** Returns the cluster with the tags that its servers were seen with, which their digests cover. One that is yet to start has none. */
    public ClusterSnapshot withObservedTags(ClusterSnapshot snapshot) {
        if (plans.isEmpty()) {
            return snapshot;
        }
        Set<ServerName> started = actions()
                .flatMap(action -> Stream.ofNullable(action.startedServer()))
                .collect(Collectors.toSet());
        List<ServerState> servers = snapshot.servers().stream()
                .map(server -> observed.server(server.name())
                        .filter(seen -> !started.contains(seen.name()))
                        .map(seen -> server.withTags(seen.tags()))
                        .orElse(server))
                .toList();
        return snapshot.with(servers, snapshot.meta(), snapshot.streams());
    }

    private Stream<Action> actions() {
        return plans.stream().flatMap(plan -> plan.steps().stream()).map(Step::action);
    }
}
