package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.application.session.Console;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints the result of a run of {@code apply}, or of a dry run. */
record ApplyReport(Console console, ApplyOptions options, Plan plan) {

    /** Prints what each step would do in this snapshot. */
    void printDryRun(ClusterSnapshot snapshot, Progress progress) {
        List<Step> steps = plan.steps();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            console.println("[" + (i + 1) + "/" + steps.size() + "] " + step.id() + ": "
                    + describeReadiness(step, snapshot, progress));
        }
        console.say("This was a dry run: nothing was changed and nothing was written.");
    }

    private static String describeReadiness(Step step, ClusterSnapshot snapshot, Progress progress) {
        if (progress.state(step.id()) == StepState.SKIPPED) {
            return "skipped by an earlier run";
        }
        if (progress.isDone(step.id())) {
            return "done by an earlier run";
        }
        boolean hasPostconditions = !step.after().isEmpty();
        if (hasPostconditions && step.after().stream().allMatch(condition -> condition.holds(snapshot))) {
            return "already holds";
        }
        Optional<Condition> unmet = step.before().stream()
                .filter(condition -> !condition.holds(snapshot))
                .findFirst();
        if (unmet.isPresent()) {
            return "waits for: " + unmet.get().describe();
        }
        if (hasPostconditions && step.action().is(WAITS)) {
            return "waits for: " + step.after().get(0).describe();
        }
        return "can be done now";
    }

    /** Prints that all steps are done, and the invariants that are still violated. */
    void printFinished(Progress progress, List<String> violations) {
        int total = plan.steps().size();
        Collection<StepId> skipped = progress.skipped();
        String steps = skipped.isEmpty()
                ? "all " + total + " steps"
                : Messages.format("%s of %s steps, with %s skipped", total - skipped.size(), total, skipped);
        String result = violations.isEmpty()
                ? ", and the cluster is as this plan leaves it."
                : ". These conditions should hold at the end, but do not:";
        console.say("done: " + steps + result);
        violations.forEach(violation -> console.say("  " + violation));
    }

    /** Prints the time since the program started, less the time that the operator took to approve the plan. */
    void printDuration(Progress progress, Duration approvalTime) {
        double totalSeconds = (console.clock().nanos() - console.clock().begun() - approvalTime.toNanos()) / 1e9;
        progress.finished().ifPresent(finished -> {
            double preparationSeconds = Math.max(0, totalSeconds - finished.millis() / 1e3);
            double pollingSeconds = finished.addedMillis() / 1e3;
            console.say(String.format(
                    Locale.ROOT,
                    "%s took %.1f s. stretchc itself used %.1f s of that: %.1f s to look at the cluster and to"
                            + " check the plan, and %.1f s during the steps; the rest was waiting for the"
                            + " cluster.",
                    progress.runs() > 1 ? "This run" : "All of this",
                    totalSeconds,
                    preparationSeconds + pollingSeconds,
                    preparationSeconds,
                    pollingSeconds));
        });
    }

    /** Prints the command that follows a finished plan: {@code ok-to-stop} for drained servers, else {@code status}. */
    void printNextCommand(Path topologyFile) {
        List<ServerName> drained = plan.scenario().relieved();
        String command = drained.isEmpty()
                ? "status"
                : "ok-to-stop "
                        + drained.stream()
                                .map(server -> DisplayedArgument.quote(server.text()))
                                .collect(Collectors.joining(" "));
        console.say("Next: stretchc " + command + " " + DisplayedArgument.quote(topologyFile.toString())
                + options.connection().toArguments());
    }
}
