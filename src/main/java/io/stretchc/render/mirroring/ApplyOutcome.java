package io.stretchc.render.mirroring;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.MirroredPlan;
import io.stretchc.recovery.mirroring.MirroredState;
import io.stretchc.recovery.mirroring.SavedTail;
import io.stretchc.recovery.mirroring.Stage;
import io.stretchc.recovery.mirroring.TailReplay;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The last words of an {@code apply} on mirrored clusters.
 *
 * @param state the sites after the last stage
 */
public record ApplyOutcome(MirroredPlan plan, MirroredTopology topology, MirroredState state) {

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
            List<SavedTail> tails = SavedTail.findAll(state);
            text.append(tails.isEmpty() ? "\nNo unmirrored messages were found." : "");
            var replay = new TailReplay(topology, state, roles.primary(), commandArguments);
            tails.forEach(tail -> text.append("\n\n").append(describeReplay(tail, replay)));
        }
        return text.toString();
    }

    private static String describeReplay(SavedTail tail, TailReplay replay) {
        return Messages.format(
                        "Saved %s unmirrored [message|messages] of `%s` in stream `%s` in site `%s`. Nothing was replayed.",
                        tail.messages(), tail.stream(), tail.tail().name(), tail.site())
                + replay.findSteps(tail).stream()
                        .map(step -> "\n  " + step.text() + "\n    " + step.command())
                        .collect(Collectors.joining());
    }
}
