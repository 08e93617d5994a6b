package io.stretchc.render.mirroring;

import io.stretchc.cluster.status.NextStep;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.tail.TailReplay;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The last words of an {@code apply} on mirrored clusters.
 *
 * @param state the sites after the last stage
 */
public record ApplyOutcome(StagedPlan plan, MirroredTopology topology, MirroredState state) {

    /**
     * Describes the roles, and how to replay the messages that a failback has saved.
     *
     * @param commandArguments the topology file and the connection options, for a suggested command
     */
    public String describe(String commandArguments) {
        SiteRoles roles = plan.finalRoles().flatMap(last -> state.roles()).orElse(null);
        if (roles == null) {
            return "Apply complete. To plan the next step, run: stretchc plan " + commandArguments;
        }
        SiteName standby = topology.otherSite(roles.primary());
        var text = new StringBuilder(Messages.format("Apply complete. Site `%s` is the primary", roles.primary()));
        text.append(
                state.site(standby).isPresent()
                        ? Messages.format(", and site `%s` is the standby.", standby)
                        : Messages.format(
                                ", and has no standby. When site `%s` is back, run: stretchc plan %s",
                                standby, commandArguments));
        if (plan.stages().stream().anyMatch(stage -> stage.kind() == Stage.Kind.SAVE_UNMIRRORED)) {
            text.append(describeTails(new TailReplay(topology, state, roles.primary(), commandArguments)));
        }
        return text.toString();
    }

    private String describeTails(TailReplay replay) {
        List<SavedTail> tails = SavedTail.findAll(state);
        if (tails.isEmpty()) {
            return "\nNo unmirrored messages were found.";
        }
        var text = new StringBuilder("\n");
        for (SavedTail tail : tails) {
            text.append('\n')
                    .append(Messages.format(
                            "Saved %s unmirrored [message|messages] of `%s` in stream `%s` in site `%s`. %s",
                            tail.messages(), tail.stream(), tail.tail().name(), tail.site(), tail.describeReplay()));
        }
        text.append(format(replay.findSteps(tails)));
        for (SavedTail tail : tails) {
            List<NextStep> steps = replay.findManualSteps(tail);
            if (!steps.isEmpty()) {
                text.append("\n\n")
                        .append(Messages.format("""
                                Instead, a source can append `%s` to `%s`. It recognizes repeated messages only within \
                                the duplicate window:""", tail.tail().name(), tail.stream()))
                        .append(format(steps));
            }
        }
        return text.toString();
    }

    private static String format(List<NextStep> steps) {
        return steps.stream()
                .map(step -> "\n  " + step.text() + "\n    " + step.command())
                .collect(Collectors.joining());
    }
}
