package io.stretchc.render.mirroring;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.MirroredPlan;
import io.stretchc.recovery.mirroring.Stage;
import io.stretchc.recovery.mirroring.StreamOutlook;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.render.ByteSizes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/**
 * A plan for mirrored clusters, with the words that all its renderers share.
 *
 * @param file the name of the plan file; empty if no command should be shown
 */
public record MirroredPlanView(MirroredPlan plan, String id, String file) {
    static final List<String> OUTLOOK_HEADER = List.of("STREAM", "KEPT", "AT RISK");

    /** Returns the command that applies the plan, with the approvals that it needs. */
    public String applyCommand() {
        var command = new StringBuilder("stretchc apply " + ShellWord.quote(file));
        command.append(plan.irreversibleStages().isEmpty() ? " --yes" : " --approve " + Plan.shortId(id));
        plan.sitesToAttest().forEach(site -> command.append(" --attest-lost " + ShellWord.quote(site.text())));
        return command + (plan.sitesToAttest().isEmpty() ? "" : " --reason \"...\"");
    }

    /** Returns the title of a stage, with its plan and its risk. Names are not escaped. */
    static String describe(Stage stage) {
        Plan sitePlan = stage.plan();
        String detail = "";
        if (sitePlan != null) {
            detail = " (" + Messages.formatCount(sitePlan.steps().size(), "step") + ")";
        } else if (stage.kind() == Stage.Kind.CHANGE_SITE) {
            detail = ", to allow writes again (planned when the servers run)";
        }
        return stage.title() + detail + (stage.isIrreversible() ? " [irreversible]" : "");
    }

    /** Returns a row for each stream. Names are not escaped. */
    List<List<String>> outlookRows() {
        return plan.outlooks().stream()
                .sorted(Comparator.comparing((StreamOutlook outlook) -> -outlook.messages()))
                .map(outlook -> List.of(outlook.stream().path(), describeKept(outlook), describeRisk(outlook)))
                .toList();
    }

    private static String describeKept(StreamOutlook outlook) {
        return switch (outlook.outcome()) {
            case CUT -> outlook.sequence() == 0 ? "nothing was mirrored" : "up to sequence " + outlook.sequence();
            case NOT_MIRRORED -> "nothing: it has no mirror";
            case UNAVAILABLE -> "unknown: the mirror has no leader";
            case DELETIONS_UNDONE, COPIED_AGAIN -> "all";
            case TAIL_SAVED ->
                "up to " + Messages.formatCount(outlook.messages(), "unmirrored message") + " from sequence "
                        + outlook.sequence() + ", in a stream of their own";
        };
    }

    private static String describeRisk(StreamOutlook outlook) {
        String messages = Messages.formatCount(outlook.messages(), "message");
        return switch (outlook.outcome()) {
            case CUT -> describeLoss(outlook);
            case NOT_MIRRORED -> (outlook.messages() == 0 ? "its messages" : messages) + ", left in the other site";
            case UNAVAILABLE -> "not promoted; plan again when it has a leader";
            case DELETIONS_UNDONE -> "at least " + messages + " deleted in the origin will reappear";
            case TAIL_SAVED, COPIED_AGAIN ->
                "no standby until " + ByteSizes.format(outlook.bytes()) + " are copied again";
        };
    }

    private static String describeLoss(StreamOutlook outlook) {
        Instant time = outlook.time();
        return (time == null ? "all later messages" : "messages after " + time.truncatedTo(ChronoUnit.SECONDS))
                + (outlook.messages() == 0
                        ? ", unknown number"
                        : ", at least " + Messages.formatNumber(outlook.messages()));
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
        long repeated = Math.max(0, outlook.sequence() - consumer.resumesAt() + 1);
        return Messages.format(
                "`%s` resumes at sequence %s; up to %s [message is|messages are] delivered again.",
                name, consumer.resumesAt(), repeated);
    }
}
