package io.stretchc.application.mirroring;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.MissingReply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.planning.MirroredPlanner;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code stretchc plan} for mirrored clusters. */
public record MirroredPlanCreator(Console console, PlanRequest request, MirroredFile file) {

    /** One of the entry points of the {@link MirroredPlanner}. */
    private interface Planning {
        MirroredPlanResult run(MirroredPlanner.Input input) throws ApplyFailure, QueryFault;
    }

    /** Creates the plan that the clusters need next. */
    public ExitCode createNextPlan(SiteGoal goal) {
        return createPlan(goal, file.topology().sites(), MirroredPlanner::planNext);
    }

    /** Creates a plan that only changes each cluster, the standby first. */
    public ExitCode createSitePlans(SiteGoal goal) {
        return createPlan(goal, file.topology().sites(), MirroredPlanner::planSites);
    }

    /** Creates the plan for running without a site. That site is not waited for. */
    public ExitCode createPlanWithout(SiteName lost, SiteGoal goal) {
        return createPlan(
                goal, List.of(file.topology().otherSite(lost)), input -> MirroredPlanner.planWithout(lost, input));
    }

    private ExitCode createPlan(SiteGoal goal, List<SiteName> observed, Planning planning) {
        var output = new PlanCreator(console, request);
        try (var connections = new SiteConnections(console, request.connection(), file.topology(), "")) {
            console.showActivity("Querying the clusters");
            MirroredState state = connections.observeAfterElections(observed);
            var missingReplies = new ArrayList<MissingReply>();
            var input = new MirroredPlanner.Input(
                    file.topology(),
                    file.source(),
                    state,
                    new LiveSites(console, request.connection(), file, connections, LiveSites.Writes.WITHOUT_PLAN),
                    new LiveSitePlanner(
                            console,
                            request.connection(),
                            file,
                            goal,
                            state.sites().keySet(),
                            missingReplies::add),
                    console.clock());
            MirroredPlanResult result = planning.run(input);
            if (result instanceof MirroredPlanResult.Planned planned
                    && planned.plan().isEmpty()
                    && !missingReplies.isEmpty()) {
                throw missingReplies.get(0).toFault();
            }
            return result instanceof MirroredPlanResult.Refused refused
                    ? output.reportRefusal(new PlanResult.Refused(refused.reasons()))
                    : report(((MirroredPlanResult.Planned) result).plan(), output);
        } catch (ApplyFailure | QueryFault e) {
            return console.fail(ExitCode.of(e), e.getMessage());
        } finally {
            output.warnIfFileIsOutdated();
        }
    }

    private ExitCode report(StagedPlan plan, PlanCreator output) {
        if (!plan.isEmpty()) {
            return output.reportStages(plan);
        }
        console.say("No changes. The mirrored clusters match the topology.");
        plan.warnings().forEach(warning -> console.say("Warning: " + warning));
        if (request.output() != null && !request.isAppliedNext()) {
            output.save(StagedPlanCodec.encode(plan)); // so that a pipeline never applies the file of an earlier run
        }
        return ExitCode.OK;
    }
}
