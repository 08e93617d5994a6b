package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.hosts.LostSiteProtection;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.render.PlanView;
import io.stretchc.render.plan.OwnerTasks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prints the start and the result of a run of {@code apply}, or of a dry run. */
record ApplyReport(Console console, ApplyOptions options, Plan plan) {

    private static final Logger LOG = LoggerFactory.getLogger(ApplyReport.class);

    /** Prints what each step would do in this snapshot. */
    void printDryRun(ClusterSnapshot snapshot, Progress progress) {
        List<Step> steps = plan.steps();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            console.println("[" + (i + 1) + "/" + steps.size() + "] " + StepLabels.title(step) + " [" + step.id()
                    + "]: " + describeReadiness(step, snapshot, progress));
        }
    }

    private static String describeReadiness(Step step, ClusterSnapshot snapshot, Progress progress) {
        if (progress.state(step.id()) == StepState.SKIPPED) {
            return "skipped in an earlier run";
        }
        if (progress.isDone(step.id())) {
            return "done in an earlier run";
        }
        Optional<Condition> unmetPrecondition = findUnmet(step.before(), snapshot);
        Optional<Condition> unmetPostcondition = findUnmet(step.after(), snapshot);
        boolean showsResult = !step.after().isEmpty() && unmetPostcondition.isEmpty();
        if (showsResult && step.action().is(WAITS)) {
            return "passes in the current state";
        }
        if (showsResult && !step.action().is(NEVER_SKIPPED)) {
            return "already in this state; skipped unless an earlier step changes that";
        }
        if (unmetPrecondition.isPresent()) {
            return "can start once " + describe(unmetPrecondition.get(), snapshot);
        }
        if (unmetPostcondition.isPresent() && step.action().is(WAITS)) {
            return "waits until " + describe(unmetPostcondition.get(), snapshot);
        }
        return "ready";
    }

    private static String describe(Condition unmet, ClusterSnapshot snapshot) {
        return unmet.isViolated(snapshot) ? unmet.describe() : unmet.explainUnmet(snapshot);
    }

    private static Optional<Condition> findUnmet(List<Condition> conditions, ClusterSnapshot snapshot) {
        return conditions.stream()
                .filter(condition -> !condition.holds(snapshot))
                .findFirst();
    }

    /** Prints that all steps are done, and the invariants that are still violated. */
    void printFinished(Progress progress, List<String> violations) {
        List<String> skipped = plan.steps().stream()
                .filter(step -> progress.state(step.id()) == StepState.SKIPPED)
                .map(StepLabels::title)
                .map(plan::withAccountNames)
                .toList();
        String steps = Messages.format(
                "%s of %s [step|steps] done",
                plan.steps().size() - skipped.size(), plan.steps().size());
        if (!skipped.isEmpty()) {
            console.say("Skipped steps:" + ApplyFailure.formatList(skipped));
        }
        if (violations.isEmpty()) {
            console.say("Apply complete: " + steps + ".");
        } else {
            new FailedChecks(violations).printAsResult(console, steps);
        }
        String leftToOwners = OwnerTasks.renderSummary(new PlanView(plan, "", options.file()), console.screen());
        if (!leftToOwners.isEmpty()) {
            console.say(leftToOwners.stripTrailing());
        }
    }

    /** Names the servers of a lost site that nothing has fenced. */
    void printUnfencedServers(LiveTopology topology, Path topologyFile) {
        Optional<HostInventory> inventory =
                topology.hosts().map(hosts -> hosts.hosts().inventory());
        PlanGoal goal = PlanGoal.of(plan);
        List<ServerName> unfenced = topology.topology().backbone().servers().stream()
                .filter(server -> goal.isPermanentFailover() && Objects.equals(server.site(), goal.failureScope()))
                .filter(server -> inventory
                        .filter(hosts -> hosts.isInState(ServerLocation.of(server), InstalledServer.State.FENCED))
                        .isEmpty())
                .map(ServerModel::name)
                .toList();
        if (unfenced.isEmpty()) {
            return;
        }
        String names = Messages.format("stretchc has not fenced the lost [server|servers] %s.", unfenced);
        boolean stayPeers = plan.steps().stream()
                .anyMatch(step -> step.action().unreachableMembers().containsAll(unfenced));
        String risk = stayPeers
                ? "A lost server that starts accepts writes, also to a stream that its mirror has replaced. "
                : "A lost server that starts can acknowledge messages and then lose them. ";
        String warning = "Warning: " + names + " " + risk;
        if (inventory.isEmpty()) {
            console.say(warning + "Keep them stopped.");
            return;
        }
        String nextPlan = " Once their site is reachable, the next plan fences them first: stretchc plan "
                + options.commandArguments(topologyFile) + " -o next.yaml";
        LostSiteProtection protection =
                LostSiteProtection.of(topology.topology().source(), inventory.get());
        String start = protection == LostSiteProtection.BOOT_CHECKS ? names + " " : warning;
        console.say(start + protection.describe() + nextPlan);
    }

    /** Prints which plan is applied, and how much of it is left. */
    void printStart(String planId, Progress progress, String journal) {
        long pending = plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .count();
        String steps = Messages.formatCount(plan.steps().size(), "step");
        String start = pending == plan.steps().size()
                ? "Applying plan " + Plan.shortId(planId) + ": " + steps
                : "Resuming plan " + Plan.shortId(planId) + ": " + pending + " of " + steps + " left";
        console.say(start + ". Journal: " + journal);
    }

    /** Logs the time since the program started, less the time that the operator took to approve the plan. */
    void logDuration(Progress progress, Duration approvalTime) {
        long totalNanos = console.clock().nanos() - console.clock().begun() - approvalTime.toNanos();
        progress.finished()
                .ifPresent(finished -> LOG.debug(
                        "This run took {}, including {} before the first step and at most {} of polling overhead",
                        Messages.formatSeconds(totalNanos),
                        Messages.formatSeconds(
                                Math.max(0, totalNanos - TimeUnit.MILLISECONDS.toNanos(finished.millis()))),
                        Messages.formatSeconds(TimeUnit.MILLISECONDS.toNanos(finished.addedMillis()))));
    }

    /** Prints the command that follows a finished plan: {@code ok-to-stop} for drained servers, else {@code status}. */
    void printNextCommand(Path topologyFile) {
        List<ServerName> drained = PlanGoal.of(plan).drainedServers();
        String command = drained.isEmpty()
                ? "status"
                : "ok-to-stop "
                        + drained.stream()
                                .map(server -> DisplayedArgument.quote(server.text()))
                                .collect(Collectors.joining(" "));
        console.say("Next: stretchc " + command + " " + options.commandArguments(topologyFile));
    }
}
