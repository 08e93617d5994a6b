package io.stretchc.lab.process;

import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The link between mirrored sites that share the loopback interface. No packet can be dropped there, so a partition
 * disables the leaf node remotes of the connecting site, which its servers apply with a reload (2.14.11, 2.15.4).
 */
record LoopbackLink(LabState lab) {
    private static final Pattern REMOTE =
            Pattern.compile("(?m)^( *)(urls: \\$" + LabTopology.PASSWORD_VARIABLE + "_\\w+\n)( *disabled: true\n)?");

    static boolean existsIn(LabState lab) {
        return lab.network() == null && !lab.mirroredSites().isEmpty();
    }

    /** Returns a configuration in which the link is disabled if the sites are partitioned, and enabled otherwise. */
    String adapt(String configuration) {
        boolean isCut = existsIn(lab) && !lab.partitions().isEmpty();
        return REMOTE.matcher(configuration).replaceAll(isCut ? "$1$2$1disabled: true\n" : "$1$2");
    }

    /** Refuses any partition other than that between the two sites. */
    void checkAreSites(List<LocalServer> side, List<LocalServer> otherSide) throws LocalServerException {
        Set<Set<LocalServer>> sites = lab.clusters().stream()
                .map(cluster -> Set.copyOf(lab.serversOf(cluster)))
                .collect(Collectors.toSet());
        if (!sites.equals(Set.copyOf(List.of(Set.copyOf(side), Set.copyOf(otherSide))))) {
            throw LocalServerException.refused(Messages.format(
                    """
                    this lab can be partitioned only between its sites: its servers share the loopback interface

                    Run `stretchc lab partition '%s|%s'`. For other partitions, recreate the lab with \
                    `stretchc lab up TOPOLOGY --netns`, as root on Linux.""", lab.mirroredSites().get(0), lab.mirroredSites().get(1)));
        }
    }

    /** Adapts the configuration files, and reloads the running servers whose file has changed. */
    void reconfigure() throws LocalServerException {
        Set<LocalServer> running = Processes.findRunning(lab.servers()).keySet();
        for (LocalServer server : lab.servers()) {
            if (adaptFile(server.configuration()) && running.contains(server)) {
                Processes.reload(server);
            }
        }
    }

    private boolean adaptFile(Path file) throws LocalServerException {
        try {
            String before = Files.readString(file);
            String after = adapt(before);
            if (after.equals(before)) {
                return false;
            }
            Files.writeString(file, after);
            return true;
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot rewrite " + file + "\n\nCheck the free disk space.");
        }
    }
}
