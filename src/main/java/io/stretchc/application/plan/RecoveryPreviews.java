package io.stretchc.application.plan;

import io.stretchc.change.survival.ForeseenRecovery;
import io.stretchc.change.survival.Groups;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Declared;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.render.MarkdownPlan;
import io.stretchc.render.MarkdownSurvival;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a topology makes of the loss of a site, as files beside its configurations: so a review of a change also shows
 * how the night changes.
 */
public final class RecoveryPreviews {
    private static final int AT_ONCE = 2;
    private static final Plan.Source SOURCE = new Plan.Source("topology.yaml", "");

    private RecoveryPreviews() {}

    /** What a topology survives, with the way back from the loss of each site. */
    public static SurvivalTable survival(ResolvedTopology topology) {
        return survival(topology, null, new ForeseenRecovery(topology, SOURCE, null)::of);
    }

    /**
     * What the cluster survives as it was seen, with its servers in the sites of the topology. Only streams that the topology
     * declares count: it changes no others, and so says nothing about them.
     */
    public static SurvivalTable survival(ResolvedTopology topology, ClusterSnapshot seen) {
        var streams = new Declared(topology);
        ClusterSnapshot declared = seen.with(
                seen.servers(),
                seen.meta(),
                seen.streams().stream().filter(s -> streams.of(s).isPresent()).toList());
        return survival(topology, declared, new ForeseenRecovery(topology, SOURCE, declared)::of);
    }

    private static SurvivalTable survival(
            ResolvedTopology topology,
            @Nullable ClusterSnapshot seen,
            Function<LossCase, SurvivalTable.Recovery> recovery) {
        return SurvivalTable.of(
                topology,
                seen == null ? Groups.declared(topology) : Groups.observed(seen, topology),
                seen != null,
                LossCase.ofSites(topology),
                AT_ONCE,
                recovery);
    }

    /** The survival table, and the plan for the loss of each site after which there is something to do. */
    public static List<ConfigFile> files(ResolvedTopology topology) {
        String directory = topology.backbone().directory();
        var recovery = new ForeseenRecovery(topology, SOURCE, null);
        var plans = new LinkedHashMap<SiteName, PlanResult>();
        for (LossCase site : LossCase.ofSites(topology)) {
            recovery.plan(site).ifPresent(result -> plans.put(site.name(), result));
        }
        SurvivalTable table = survival(topology, null, site -> ForeseenRecovery.summarize(plans.get(site.name())));
        var files = new ArrayList<ConfigFile>();
        files.add(new ConfigFile(directory + "/survival.md", MarkdownSurvival.render(table)));
        plans.forEach((site, result) -> {
            if (result instanceof PlanResult.Planned planned) {
                files.add(new ConfigFile(
                        directory + "/plans/recover-" + site + ".md", MarkdownPlan.foreseen(planned.plan())));
            }
        });
        return files;
    }
}
