package io.stretchc.render.mirroring;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.mirroring.MirroredPlan;
import io.stretchc.recovery.mirroring.MirroredState;
import io.stretchc.recovery.mirroring.SavedTail;
import io.stretchc.recovery.mirroring.Stage;
import java.util.ArrayList;
import java.util.List;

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
            tails.forEach(tail -> text.append("\n\n").append(describeReplay(tail, roles.primary(), commandArguments)));
        }
        return text.toString();
    }

    private String describeReplay(SavedTail tail, SiteName primary, String commandArguments) {
        CliCommands here = commandsIn(tail.site());
        CliCommands there = commandsIn(primary);
        String name = tail.tail().name();
        var lines = new ArrayList<String>();
        lines.add(Messages.format(
                "Saved %s unmirrored [message|messages] of `%s` in stream `%s` in site `%s`. Nothing was replayed.",
                tail.messages(), tail.stream(), name, tail.site()));
        lines.add("  To read them:");
        lines.add("    " + here.forStream(tail.tail(), "view"));
        lines.add("  To append them after the newer messages, where they overwrite newer keys of a bucket:");
        if (!tail.site().equals(primary)) {
            lines.add("    " + here.backUpStream(tail.tail(), name));
            lines.add("    " + there.inAccount(tail.tail().account(), "restore", List.of(), name));
        }
        there.addSource(tail.stream(), name).forEach(command -> lines.add("    " + command));
        lines.add("  When they have arrived, remove that source again:");
        lines.add("    stretchc apply " + commandArguments);
        lines.add("  To delete the saved stream:");
        lines.add("    " + here.forStream(tail.tail(), "rm"));
        if (!tail.site().equals(primary)) {
            lines.add("  To delete its copy, if you have restored it:");
            lines.add("    " + there.forStream(tail.tail(), "rm"));
        }
        return String.join("\n", lines);
    }

    private CliCommands commandsIn(SiteName site) {
        return new CliCommands(topology.resolve(SiteView.ofServers(site)).backbone());
    }
}
