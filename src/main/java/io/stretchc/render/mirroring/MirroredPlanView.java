package io.stretchc.render.mirroring;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.MirroredPlan;
import io.stretchc.recovery.mirroring.Stage;
import io.stretchc.recovery.mirroring.StreamOutlook;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.ShellWord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A plan for mirrored clusters, with the words that all its renderers share.
 *
 * @param file the name of the plan file; empty if no command should be shown
 */
public record MirroredPlanView(MirroredPlan plan, String id, String file) {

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
    static String describe(Stage stage) {
        Plan sitePlan = stage.plan();
        String detail = "";
        if (sitePlan != null && stage.kind() == Stage.Kind.FENCE) {
            detail = sitePlan.steps().stream()
                    .map(step -> step.action().title())
                    .collect(Collectors.joining("; ", " (", ")"));
        } else if (sitePlan != null) {
            detail = " (" + Messages.formatCount(sitePlan.steps().size(), "step") + ")";
        } else if (stage.kind() == Stage.Kind.CHANGE_SITE) {
            detail = ", to allow writes again (planned when the servers run)";
        }
        return stage.title() + detail + (stage.isIrreversible() ? " [irreversible]" : "");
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
