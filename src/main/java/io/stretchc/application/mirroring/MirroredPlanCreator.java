package io.stretchc.application.mirroring;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.MissingReply;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.mirroring.MirroredPlan;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.codec.MirroredPlanCodec;
import io.stretchc.recovery.mirroring.planning.MirroredPlanner;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.render.TextPlan;
import io.stretchc.render.mirroring.MirroredPlanView;
import io.stretchc.render.mirroring.TextMirroredPlan;
import java.nio.file.Files;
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

    private ExitCode report(MirroredPlan plan, PlanCreator output) {
        PlanCodec.Encoded encoded = MirroredPlanCodec.encode(plan);
        String outputFile = request.output();
        if (plan.isEmpty()) {
            console.say("No changes. The mirrored clusters match the topology.");
            plan.warnings().forEach(warning -> console.say("Warning: " + warning));
            if (outputFile != null && !request.isAppliedNext()) {
                output.save(encoded); // so that a pipeline never applies the file of an earlier run
            }
            return ExitCode.OK;
        }
        if (outputFile == null && console.terminal().out()) {
            printSummary(new MirroredPlanView(plan, encoded.id(), ""));
            console.say("\nThis plan was not saved. To save it for `apply`, run the same command with `-o plan.yaml`.");
        } else if (outputFile == null || outputFile.equals("-")) {
            output.save(encoded);
            console.say(Messages.escapeControls(plan.title()) + ". ID: " + Plan.shortId(encoded.id()));
        } else {
            output.save(encoded);
            printSummary(new MirroredPlanView(plan, encoded.id(), request.isAppliedNext() ? "" : outputFile));
            mentionTopologyOption(plan, outputFile);
        }
        return request.detailedExitCode() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private void printSummary(MirroredPlanView view) {
        console.print(TextMirroredPlan.render(view, console.screen(), TextPlan.StepDetail.COUNT));
    }

    private void mentionTopologyOption(MirroredPlan plan, String outputFile) {
        if (PlanFile.topologyCandidates(plan.topology(), outputFile).stream().noneMatch(Files::isRegularFile)) {
            console.say("`apply` also needs `--topology " + DisplayedArgument.quote(file.name()) + "`.");
        }
    }
}
