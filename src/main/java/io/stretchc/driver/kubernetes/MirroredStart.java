package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.driver.kubernetes.ServersSecret.Status;
import io.stretchc.platform.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Prepares the start of a mirrored site. A former primary must start with the configuration of the plan, which denies
 * writes. The first server that runs is a witness for all others, so every pod sees its new file before any starts. Only
 * then may the other site forget their loss.
 */
record MirroredStart(KubernetesHosts hosts, List<ServerLocation> servers) {

    /** Replaces the files of the waiting servers, and gives fenced ones a file again. */
    void installFiles() throws HostException {
        KubernetesSite site = hosts.sites().get(0);
        KubernetesSite.Objects objects = site.read();
        var files = new LinkedHashMap<ServerPod, String>();
        for (ServerLocation location : servers) {
            var server = new ServerPod(site, location);
            // A server that its own site has declared lost stays so.
            if (server.findEntry(objects.secret()).filter(hosts::isLost).isEmpty()) {
                files.put(server, server.configuration(objects));
            }
        }
        long epoch = hosts.epoch();
        site.update(secret -> files.forEach((server, file) -> {
            secret.setFile(server.pod(), file);
            secret.setEntry(server.pod(), Entry.of(server.location(), Status.STARTED, epoch));
        }));
        hosts.refresh(site);
        for (Map.Entry<ServerPod, String> file : files.entrySet()) {
            new PodControl(site, file.getKey().pod(), hosts.clock()).awaitRunning();
            file.getKey().shell().awaitFile(file.getValue());
        }
    }

    /** Removes the servers from the record of the other site. Returns a warning if that fails: they can still start. */
    Optional<String> forgetLoss(KubernetesSite otherSite) {
        try {
            Map<String, Long> losses = otherSite.read().secret().losses();
            if (servers.stream().anyMatch(server -> losses.containsKey(server.instance()))) {
                otherSite.update(secret -> servers.forEach(secret::forgetLoss));
            }
            return Optional.empty();
        } catch (HostException e) {
            return Optional.of(Messages.format("""
                    If all these pods restart, they may wait for `stretchc plan` and `apply`: site `%s` may still list \
                    them as lost.""", otherSite.name()) + " " + e.getMessage());
        }
    }
}
