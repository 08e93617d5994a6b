package io.stretchc.application.apply;

import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.run.resume.ChangedServers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How to undo a half-applied change or upgrade.
 *
 * @param text what to do before the command, which it introduces
 * @param options those of {@code plan}
 */
record RollbackAdvice(String text, List<String> options) {

    /** @param topologyCopy the topology of the plan, as {@code apply} has saved it */
    static RollbackAdvice of(ChangedServers servers, Path topologyCopy) {
        ServerVersion version = servers.previousVersion();
        return version == null
                ? new RollbackAdvice(
                        "To go back, restore the previous topology, compile it, and apply this plan:",
                        List.of("--from", topologyCopy.toString()))
                : new RollbackAdvice("To go back, apply this plan:", List.of("--upgrade-to", version.toString()));
    }

    /** @param clusterArguments the topology file and the connection options, quoted for a shell */
    String command(String clusterArguments) {
        return "stretchc plan "
                + options.stream().map(DisplayedArgument::quote).collect(Collectors.joining(" "))
                + " " + clusterArguments + " -o back.yaml";
    }
}
