package io.stretchc.application.importer;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.deployment.UnverifiedPart;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The servers that were read, with what is unknown about them.
 *
 * @param otherServers those of the clusters that the user did not select
 * @param unsetVariables the environment variables without a value, each with its first use
 * @param shellVariables the variables whose values were taken from the environment of this process
 * @param assumedRelease the name that was assumed for a Helm release; null if none was needed
 */
record ServerInput(
        List<ServerConf> servers,
        List<ServerConf> otherServers,
        List<UnverifiedPart> unverified,
        Map<String, Location> unsetVariables,
        Set<String> shellVariables,
        @Nullable String assumedRelease) {
    static ServerInput ofReported(List<ServerConf> servers) {
        return new ServerInput(servers, List.of(), List.of(), Map.of(), Set.of(), null);
    }

    /**
     * Adds each unset variable to the unverified parts, unless the compiled configurations still refer to it.
     *
     * @param keptFile a file that the compiled configurations include as it is, or null
     */
    List<UnverifiedPart> unverifiedExcept(Set<String> keptVariables, @Nullable String keptFile) {
        var parts = new ArrayList<>(unverified);
        unsetVariables.forEach((name, location) -> {
            boolean isInKeptFile = keptFile != null && ("/" + location.file()).endsWith("/" + keptFile);
            if (!keptVariables.contains(name) && !isInKeptFile) {
                parts.add(new UnverifiedPart(
                        location.toString(),
                        Messages.format(
                                "the value of `%s` is unknown, and the topology cannot refer to it", "$" + name),
                        "Set the variable as it is on the servers, and import again."));
            }
        });
        return parts;
    }
}
