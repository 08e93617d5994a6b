package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Builds the survival table for the loss of each site, with the recovery that the planner would choose. */
public final class SiteLossTables {
    static final int MAX_SIMULTANEOUS_FAILURES = 2;

    /** Forecasts are never applied, so they name no real file. */
    static final Plan.Source SOURCE = new Plan.Source("topology.yaml", "");

    private SiteLossTables() {}

    /**
     * A table with the results of planning that it summarizes.
     *
     * @param recoveries the result for the loss of each site; empty if the topology declares no version
     */
    public record WithPlans(SurvivalTable table, Map<SiteName, PlanResult> recoveries) {}

    /** Returns what the cluster survives as its topology declares it. */
    public static SurvivalTable ofDeclared(ResolvedTopology topology) {
        return declaredTable(topology, new RecoveryForecast(topology, SOURCE, null)::summarizeRecoveryFrom);
    }

    /** Returns what the declared cluster survives, with a plan for each site. That has the steps of one stream of each kind. */
    public static WithPlans withPlans(ResolvedTopology topology) {
        var forecast = new RecoveryForecast(topology, SOURCE, null);
        var recoveries = new LinkedHashMap<SiteName, PlanResult>();
        var summaries = new HashMap<SiteName, SurvivalTable.Recovery>();
        for (LossCase loss : LossCase.ofSites(topology)) {
            RecoveryForecast.Outline outline = forecast.outline(loss);
            summaries.put(loss.name(), outline.summary());
            Optional.ofNullable(outline.result()).ifPresent(result -> recoveries.put(loss.name(), result));
        }
        return new WithPlans(
                declaredTable(topology, loss -> Objects.requireNonNull(summaries.get(loss.name()))), recoveries);
    }

    /**
     * Returns what the cluster survives as it was observed. Only declared streams count, because a topology changes no
     * others.
     */
    public static SurvivalTable ofObserved(ResolvedTopology topology, ClusterSnapshot snapshot) {
        var declaredStreams = new DeclaredStreamIndex(topology);
        ClusterSnapshot declared = snapshot.with(
                snapshot.servers(),
                snapshot.meta(),
                snapshot.streams().stream()
                        .filter(stream -> declaredStreams.find(stream).isPresent())
                        .toList());
        return SurvivalTable.of(
                topology,
                RaftGroups.observed(declared, topology),
                /* observed= */ true,
                LossCase.ofSites(topology),
                MAX_SIMULTANEOUS_FAILURES,
                new RecoveryForecast(topology, SOURCE, declared)::summarizeRecoveryFrom);
    }

    private static SurvivalTable declaredTable(
            ResolvedTopology topology, Function<LossCase, SurvivalTable.Recovery> recovery) {
        return SurvivalTable.of(
                topology,
                RaftGroups.declared(topology),
                /* observed= */ false,
                LossCase.ofSites(topology),
                MAX_SIMULTANEOUS_FAILURES,
                recovery);
    }
}
