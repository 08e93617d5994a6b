package io.stretchc.render;

import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.WAITS;
import static io.stretchc.render.shell.ShellText.quoteMessage;

import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.NameLists;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UnsafeMove;
import io.stretchc.render.plan.ManualScaleUp;
import io.stretchc.render.plan.OwnerTasks;
import io.stretchc.render.plan.PlanSummary;
import io.stretchc.render.shell.ShellActions;
import io.stretchc.render.shell.ShellCheck;
import io.stretchc.render.shell.ShellChecks;
import io.stretchc.render.shell.ShellContexts;
import io.stretchc.render.shell.ShellReplicaGuard;
import io.stretchc.render.shell.ShellText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Renders a plan as a runbook for a POSIX shell and the {@code nats} CLI. Each step runs as in {@code apply}: unless
 * its result already holds, the preconditions are checked and the action is performed; then the postconditions are
 * checked. The operator is asked for every action and condition that the CLI cannot handle.
 */
public final class ShellPlan {
    private final Plan plan;
    private final ShellContexts contexts;
    private final ShellChecks checks;
    private final ShellReplicaGuard replicaGuard;

    private ShellPlan(Plan plan) {
        this.plan = plan;
        this.contexts = new ShellContexts(plan);
        this.checks = new ShellChecks(plan, contexts);
        this.replicaGuard = new ShellReplicaGuard(plan);
    }

    /** Renders the script. It calls the shell functions of {@code plan.sh}, which it includes. */
    public static String render(PlanView view) {
        return view.plan().steps().isEmpty() ? "#!/bin/sh\n" : new ShellPlan(view.plan()).renderScript(view.id());
    }

    private String renderScript(String id) {
        var text = new StringBuilder("#!/bin/sh\n");
        text.append("# " + Messages.escapeControls(plan.cluster() + ": " + plan.title()) + "\n# plan "
                + Messages.escapeControls(id) + "\n");
        plan.findLeftOut().ifPresent(leftOut -> text.append("# " + Messages.escapeControls(leftOut.describe()) + "\n"));
        if (plan.needsApprovalById()) {
            PlanSummary.dataAtRisk(plan, Screen.FILE)
                    .lines()
                    .forEach(line -> text.append(("# " + line).strip() + "\n"));
        }
        plan.warnings().forEach(warning -> text.append("# Warning: " + Messages.escapeControls(warning) + "\n"));
        ApprovalLimits limits = plan.limits();
        if (limits != null) {
            text.append(
                    "# This script runs only the listed steps. For `stretchc apply`, the approval has these limits:\n");
            limits.describe().forEach(rule -> text.append("#   " + rule + "\n"));
        }
        for (OwnerTasks.Group tasks : OwnerTasks.groupAll(plan, Integer.MAX_VALUE)) {
            text.append("# " + OwnerTasks.HEADING + ": " + Messages.escapeControls(tasks.summary()) + "\n");
            tasks.commands().forEach(command -> text.append("#   " + command + "\n"));
        }
        text.append("SYSTEM=" + contexts.system() + "\n");
        text.append("CLUSTER=" + ShellText.quoteName(plan.cluster()) + "\n");
        text.append("[ -n \"${PROGRESS:-}\" ] || PROGRESS=" + ShellWord.quote(progressFile(id)) + "\n");
        text.append(PackagedText.read("render/plan.sh"));
        text.append(replicaGuard.renderDefinitions());
        if (plan.steps().stream().anyMatch(step -> step.action().backup() != null)) {
            text.append(": \"${BACKUPS:?set BACKUPS to the backup directory}\"\n");
        }
        UnaryOperator<Step> withholding = UnsafeMove.withholdingCommands(plan.steps(), plan.version());
        plan.steps().stream()
                .map(withholding)
                .filter(UnsafeMove::isWithheld)
                .findFirst()
                .ifPresent(step -> text.append("say "
                        + quoteMessage(Messages.format(
                                "Warning: this script stops at step `%s`, unless that is already done. %s",
                                step.id().text(), UnsafeMove.ONLY_BY_APPLY))
                        + "\n"));
        for (Step step : plan.steps()) {
            String stepId = quoteMessage(step.id().text());
            text.append("\n# " + Messages.escapeControls(step.id().text()) + ": "
                    + Messages.escapeControls(step.reason()) + "\n");
            text.append("if begin " + stepId + " " + quoteMessage(step.action().title()) + "; then\n");
            renderStep(withholding.apply(step)).forEach(line -> text.append("  " + line + "\n"));
            text.append("  finish " + stepId + "\nfi\n");
        }
        return text.append("\nrm -f -- \"$PROGRESS\"\nsay 'Runbook complete.'\n")
                .toString();
    }

    private static String progressFile(String id) {
        return "runbook-" + (id.isEmpty() ? "plan" : Plan.shortId(id)) + ".progress";
    }

    private Optional<String> renderSafetyCopy(Step step) {
        String risk = "the stream cannot be saved, and this step can empty it.";
        String withoutCopy = plan.isFailover()
                ? "say " + quoteMessage("Warning: " + risk)
                : "fail " + quoteMessage(risk + " Create a new plan, and apply it.");
        var scaleUp = new ManualScaleUp(plan, step);
        return scaleUp.isUnsaved()
                ? Optional.of(withoutCopy)
                : scaleUp.findBackupCommand().map(backup -> backup + " || " + withoutCopy);
    }

    private List<String> renderStep(Step step) {
        var actionLines = new ArrayList<String>();
        step.before().forEach(condition -> actionLines.addAll(renderPrecondition(step, condition)));
        actionLines.addAll(replicaGuard.renderCheck(step));
        if (UnsafeMove.isWithheld(step)) {
            actionLines.add("fail " + quoteMessage(UnsafeMove.ONLY_BY_APPLY + " Create a new plan, and apply it."));
        } else {
            renderSafetyCopy(step).ifPresent(actionLines::add);
            actionLines.addAll(step.action().accept(new ShellActions(step)));
        }

        var lines = new ArrayList<String>();
        Optional<String> alreadyApplied = findAlreadyAppliedTest(step);
        if (alreadyApplied.isPresent() && !actionLines.isEmpty()) {
            lines.add("applied() { " + alreadyApplied.get() + "; }");
            lines.add("if ! applied; then");
            actionLines.forEach(line -> lines.add("  " + line));
            lines.add("fi");
        } else {
            lines.addAll(actionLines);
        }
        step.after().forEach(condition -> lines.addAll(renderCheck(step, condition)));
        return lines;
    }

    /**
     * Returns a shell test that succeeds if the action is no longer needed. Returns empty if the script cannot check
     * all postconditions, or if the action is never skipped.
     */
    private Optional<String> findAlreadyAppliedTest(Step step) {
        boolean alwaysRuns = step.action().is(NEVER_SKIPPED) && step.action().removedMetaPeer() == null;
        if (alwaysRuns || step.action().is(WAITS) || step.after().isEmpty()) {
            return Optional.empty();
        }
        var tests = new ArrayList<String>();
        for (Condition condition : step.after()) {
            String test = condition.accept(checks).test();
            if (test == null) {
                return Optional.empty();
            }
            tests.add(test);
        }
        return Optional.of(String.join(" && ", tests));
    }

    /**
     * Returns the lines that check a precondition. A lost server that is reachable, and messages that the step would
     * delete, stop the script at once, because waiting cannot fix either.
     */
    private List<String> renderPrecondition(Step step, Condition condition) {
        var lines = new ArrayList<String>();
        String test = condition.accept(checks).test();
        StreamId stream = condition.stream();
        if (!condition.unreachableServers().isEmpty()) {
            lines.add("unreachable " + ShellText.quoteNames(condition.unreachableServers()) + " || fail "
                    + quoteMessage("this step is unsafe because a server that must be down is up: "
                            + NameLists.joinAlternatives(condition.unreachableServers())));
            if (test != null) {
                return lines;
            }
        }
        if (condition.protectsMessages() && test != null && stream != null) {
            String deleteCommand = contexts.streamCommand("stream rm -f", stream);
            String problem = "this step would delete messages. It requires that " + condition.describe()
                    + ". Possible causes: clients wrote to the stream, a restore was interrupted, or no server is reachable."
                    + " If you do not need these messages, delete the stream with `" + deleteCommand
                    + "`, then run this script again";
            return List.of(test + " || fail " + quoteMessage(problem));
        }
        lines.addAll(renderCheck(step, condition));
        return lines;
    }

    /** Returns the lines that wait for the test of a condition, and ask the operator about what it does not cover. */
    private List<String> renderCheck(Step step, Condition condition) {
        if (condition.isEmpty()) {
            return List.of();
        }
        ShellCheck check = condition.accept(checks);
        var lines = new ArrayList<String>();
        if (check.test() != null) {
            lines.add("holds() { " + check.test() + "; }");
            lines.add(ShellText.retryLine(step, condition.describe(), "holds"));
        }
        if (check.hint() != null) {
            String unless = check.waiver() == null ? "" : check.waiver() + " || ";
            lines.add(unless + "confirm " + quoteMessage(condition.describe()) + " " + quoteMessage(check.hint()));
        }
        return lines;
    }
}
