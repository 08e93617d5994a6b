package io.stretchc.application.plan;

import io.stretchc.change.survival.MirroredSurvival;
import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.render.MarkdownPlan;
import io.stretchc.render.survival.MarkdownSurvival;
import io.stretchc.render.survival.MirroredSurvivalReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Renders what a topology survives, and its recovery plans, as files beside the compiled configurations. The review of
 * a change then also shows how it changes disaster recovery.
 */
public final class RecoveryPreviews {
    private RecoveryPreviews() {}

    /** Returns the survival table, and the plan for each site whose loss needs a recovery. */
    public static List<ConfigFile> renderFiles(ResolvedTopology topology) {
        Optional<MirroredTopology> mirrored = MirroredTopology.of(topology.source());
        if (mirrored.isPresent()) {
            var report = new MirroredSurvivalReport(MirroredSurvival.ofDeclared(mirrored.get()), "TOPOLOGY");
            return List.of(new ConfigFile(topology.name() + "/survival.md", report.toMarkdown()));
        }
        String directory = topology.backbone().directory();
        SiteLossTables.WithPlans forecast = SiteLossTables.withPlans(topology);
        var files = new ArrayList<ConfigFile>();
        files.add(new ConfigFile(directory + "/survival.md", MarkdownSurvival.render(forecast.table())));
        forecast.recoveries().forEach((site, result) -> {
            if (result instanceof PlanResult.Planned planned) {
                files.add(new ConfigFile(
                        directory + "/plans/recover-" + site + ".md", MarkdownPlan.foreseen(planned.plan())));
            }
        });
        return files;
    }
}
