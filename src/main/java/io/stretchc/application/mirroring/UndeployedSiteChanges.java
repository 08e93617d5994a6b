package io.stretchc.application.mirroring;

import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.plan.UndeployedChanges;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Does for mirrored clusters what {@link UndeployedChanges} does for one: after a repair in a site, it plans again. */
public record UndeployedSiteChanges(Console console, Connection connection) {

    /** A failover is not meant to deploy changes. */
    public static boolean arePossibleAfter(StagedPlan plan) {
        return plan.lostSite() == null
                && plan.stages().stream()
                        .flatMap(stage -> Stream.ofNullable(stage.plan()))
                        .anyMatch(sitePlan -> PlanGoal.of(sitePlan).onlyRepairs());
    }

    public ExitCode check(Path topologyFile) {
        var discarded = new PrintWriter(Writer.nullWriter());
        Console quiet = console.withStreams(discarded, discarded);
        PlanRequest request = PlanRequest.forCheck(topologyFile, connection);
        MirroredFile file = TopologyLoader.findMirrored(quiet, request.file()).orElseThrow();
        ExitCode next = new MirroredPlanCreator(quiet, request, file).createNextPlan(SiteGoal.RECOMMENDED);
        return next == ExitCode.OK
                ? ExitCode.OK
                : new UndeployedChanges(console, connection).report(request, "The next plan is not empty.");
    }
}
