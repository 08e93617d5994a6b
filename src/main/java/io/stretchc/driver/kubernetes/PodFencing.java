package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.Fencing;
import io.stretchc.driver.Fencing.Result;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.driver.kubernetes.ServersSecret.Status;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the records of lost servers into the Secrets, removes their files and deletes their pods. Helm does not own the
 * files, so the new pods keep waiting whatever it does. A node that returns stops its deleted pods.
 */
record PodFencing(KubernetesHosts hosts) implements Fencing.Target {
    @Override
    public long epoch() {
        return hosts.epoch();
    }

    /** Without the entry of its own site, any record may be about the server's present life. */
    @Override
    public boolean isLost(ServerLocation server) {
        return hosts.reachableSites().stream()
                .flatMap(site -> site.objects().secret().entries().values().stream())
                .filter(entry -> entry.is(server))
                .allMatch(hosts::isLost);
    }

    @Override
    public void recordLoss(List<ServerLocation> servers, long epoch) throws HostException {
        List<SiteInspection> sites = hosts.reachableSites();
        if (sites.isEmpty()) {
            throw new HostException("The Kubernetes API of no site is reachable, so the loss cannot be recorded.");
        }
        for (SiteInspection site : sites) {
            site.site().update(secret -> servers.forEach(server -> secret.recordLoss(server, epoch)));
            publishRecord(site, servers, epoch);
            hosts.refresh(site.site());
        }
    }

    /**
     * Makes the kubelets update the record that the pods serve, as any change of a pod does, and waits for that. A lost
     * server that returned meanwhile would take an outdated record as evidence that it may start.
     */
    private void publishRecord(SiteInspection site, List<ServerLocation> lost, long epoch) throws HostException {
        var lostPods = new HashSet<String>();
        for (ServerLocation server : lost) {
            lostPods.add(ServerPod.of(server.server(), server.role(), hosts).pod());
        }
        List<String> pods = site.objects().pods().values().stream()
                .filter(pod -> pod.isRunning() && pod.template().hasBootCheck())
                .map(Pod::name)
                .filter(pod -> !lostPods.contains(pod))
                .toList();
        if (pods.isEmpty() || lost.isEmpty()) {
            return;
        }
        site.site().kubectl().annotate(pods.stream().map(pod -> "pod/" + pod).toList(), "stretchc.io/epoch=" + epoch);
        for (String pod : pods) {
            try {
                site.site()
                        .shell(pod)
                        .awaitLossRecord(BootChecks.formatLoss(lost.get(0).instance(), epoch));
            } catch (HostException e) {
                throw new HostException(Messages.format(
                                "A lost server could still start: pod `%s` is not known to serve the record of its loss.",
                                pod)
                        + " " + e.getMessage() + " If its node is down, name its server with `--lost` too.");
            }
        }
    }

    @Override
    public Map<ServerName, Result> fence(List<ServerLocation> locations, Cause cause) throws HostException {
        var serversBySite = new LinkedHashMap<KubernetesSite, List<ServerPod>>();
        for (ServerLocation location : locations) {
            ServerPod server = ServerPod.of(location.server(), location.role(), hosts);
            serversBySite
                    .computeIfAbsent(server.site(), site -> new ArrayList<>())
                    .add(server);
        }
        var results = new HashMap<ServerName, Result>();
        for (Map.Entry<KubernetesSite, List<ServerPod>> site : serversBySite.entrySet()) {
            results.putAll(fenceIn(site.getKey(), site.getValue(), cause));
        }
        return results;
    }

    private Map<ServerName, Result> fenceIn(KubernetesSite site, List<ServerPod> servers, Cause cause)
            throws HostException {
        var results = new HashMap<ServerName, Result>();
        KubernetesSite.Objects objects;
        try {
            objects = hosts.inspection(site).objects();
        } catch (HostException e) {
            var unreachable = new Result.Impossible(
                    Messages.format("The Kubernetes API of site `%s` is unreachable:", site.name()) + " "
                            + e.getMessage());
            servers.forEach(server -> results.put(server.location().server(), unreachable));
            return results;
        }
        // A pod may have a later generation by now.
        List<ServerPod> present = servers.stream()
                .filter(server ->
                        objects.secret().entry(server.pod()).stream().allMatch(entry -> entry.is(server.location())))
                .toList();
        site.update(secret -> present.forEach(server -> removeFile(server, secret)));
        for (ServerPod server : present) {
            results.put(server.location().server(), deletePod(server, objects, cause));
        }
        hosts.refresh(site);
        return results;
    }

    private static void removeFile(ServerPod server, ServersSecret secret) {
        long epoch = server.findEntry(secret).map(Entry::epoch).orElse(0L);
        secret.removeFile(server.pod());
        secret.setEntry(server.pod(), Entry.of(server.location(), Status.FENCED, epoch));
    }

    /** In a failover, the server is known to be down, and the pod of a lost node would never end. */
    private Result deletePod(ServerPod server, KubernetesSite.Objects objects, Cause cause) throws HostException {
        if (objects.statefulSet(server.workload())
                .filter(set -> !set.template().isManaged())
                .isPresent()) {
            return new Result.Impossible(Messages.format("""
                    The release does not have the values of the driver. Run `helm upgrade` with the values from `stretchc
                    compile --format helm` before its pods can start again."""));
        }
        if (cause == Cause.FAILOVER || cause == Cause.PROMOTION) {
            server.site().kubectl().delete("pod/" + server.pod());
        } else {
            new PodControl(server.site(), server.pod(), hosts.clock()).deleteAndAwaitEnd();
        }
        return new Result.Fenced();
    }
}
