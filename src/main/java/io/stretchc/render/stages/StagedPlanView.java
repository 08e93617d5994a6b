package io.stretchc.render.stages;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.LeftOut;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.render.PlanView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A plan with stages, with the words that all its renderers share.
 *
 * @param file the name of the plan file; empty if no command should be shown
 * @param progress that of its runs; null to show the plan without a run
 */
public record StagedPlanView(
        StagedPlan plan, String id, String file, @Nullable Progress progress) {
    public StagedPlanView(StagedPlan plan, String id, String file) {
        this(plan, id, file, null);
    }

    public StagedPlanView with(Progress ofRuns) {
        return new StagedPlanView(plan, id, file, ofRuns);
    }

    /** Returns the first stage as a plan that leaves out the others, whose steps are only known when they begin. */
    public PlanView toFirstStage() {
        Stream<String> later =
                plan.stages().stream().skip(1).map(stage -> Messages.format("the stage `%s`", stage.title()));
        Stream<String> rest = plan.findLeftOut().stream().flatMap(leftOut -> leftOut.changes().stream());
        var leftOut = new LeftOut(
                Stream.concat(later, rest).toList(),
                "This format has only the first stage. `stretchc show` without `--format` has all of them.");
        return new PlanView(plan.plans().get(0).withLeftOut(leftOut), id, "");
    }

    String nameOfClusters() {
        return plan.isMirrored() ? "Mirrored clusters" : "Cluster";
    }

    /** Returns the command that applies the plan, with the approvals that it needs. */
    public String applyCommand() {
        var command = new StringBuilder("stretchc apply " + ShellWord.quote(file));
        command.append(plan.irreversibleStages().isEmpty() ? " --yes" : " --approve " + Plan.shortId(id));
        plan.sitesToAttest().forEach(site -> command.append(" --attest-lost " + ShellWord.quote(site.text())));
        return command + (plan.sitesToAttest().isEmpty() ? "" : " --reason \"...\"");
    }

    /** Returns the plan that is shown for a stage. That of a fencing would say that no data is at risk. */
    static Optional<Plan> findShownPlan(Stage stage) {
        return Optional.ofNullable(stage.plan()).filter(plan -> stage.kind() != Stage.Kind.FENCE);
    }

    /** Returns the title of a stage, with its plan and its risk. Names are not escaped. */
    String describe(Stage stage) {
        Plan sitePlan = stage.plan();
        String detail = "";
        if (sitePlan != null && stage.kind() == Stage.Kind.FENCE) {
            detail = sitePlan.steps().stream()
                    .map(step -> step.action().title())
                    .collect(Collectors.joining("; ", " (", ")"));
        } else if (sitePlan != null) {
            detail = " (" + Messages.formatCount(sitePlan.steps().size(), "step") + ")";
        } else if (stage.kind() == Stage.Kind.CHANGE_CLUSTER) {
            detail = " (planned when it begins)";
        } else if (stage.kind() == Stage.Kind.CHANGE_SITE) {
            detail = ", to allow writes again (planned when the servers run)";
        }
        return stage.title() + detail + describeRisk(stage) + describeProgress(stage);
    }

    private static String describeRisk(Stage stage) {
        Plan plan = stage.plan();
        if (!stage.isIrreversible()) {
            return "";
        }
        return plan == null || !plan.irreversible().isEmpty() ? " [irreversible]" : " [data at risk]";
    }

    private String describeProgress(Stage stage) {
        StepState state = progress == null ? StepState.TO_DO : progress.state(stage.id());
        if (state == StepState.TO_DO) {
            return "";
        }
        return state == StepState.DONE ? " [done]" : " [begun]";
    }

    /** Returns a sentence for each consumer of a failover. */
    List<String> describeConsumers() {
        return plan.outlooks().stream()
                .flatMap(outlook -> outlook.consumers().stream().map(consumer -> describe(consumer, outlook)))
                .toList();
    }

    private static String describe(StreamOutlook.ConsumerOutlook consumer, StreamOutlook outlook) {
        String name = outlook.stream().path() + "/" + consumer.name();
        if (consumer.resumesAt() == 0) {
            return Messages.format("`%s` has no saved position, and starts again as declared.", name);
        }
        long repeated = outlook.sequence() - consumer.resumesAt() + 1;
        return repeated <= 0
                ? Messages.format(
                        "`%s` resumes at sequence %s, and receives no message again.", name, consumer.resumesAt())
                : Messages.format(
                        "`%s` resumes at sequence %s, and receives up to %s [message|messages] again.",
                        name, consumer.resumesAt(), repeated);
    }
}
