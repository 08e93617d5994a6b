package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.Fencing;
import io.stretchc.driver.Fencing.Result;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.driver.kubernetes.ServersSecret.Status;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Writes the records of lost servers into the Secrets, removes their files and deletes their pods. Helm does not own the
 * files, so the new pods keep waiting whatever it does. A node that returns stops its deleted pods.
 */
record PodFencing(KubernetesHosts hosts) implements Fencing.Target {
    private static final String NO_API = "The Kubernetes API of no site is reachable, so the loss cannot be recorded.";

    /** The boot check of a mirrored site takes any epoch above 0 as a loss. */
    private static final long PROMOTION_EPOCH = 1;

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
            throw new HostException(NO_API);
        }
        var unused = recordInOtherSite(servers, epoch);
        for (SiteInspection site : sites) {
            recordIn(site, servers, epoch, "stretchc.io/epoch=" + epoch);
            hosts.refresh(site.site());
        }
    }

    /** Records a loss for the boot checks of a mirrored site. Returns false unless the other site's API is reachable. */
    private boolean recordInOtherSite(List<ServerLocation> servers, long epoch) throws HostException {
        KubernetesSite otherSite = hosts.otherSite().orElse(null);
        if (otherSite == null) {
            return false;
        }
        SiteInspection inspection;
        try {
            inspection = SiteInspection.of(otherSite);
        } catch (HostException e) {
            return false;
        }
        // Its pods may have the annotation of an earlier loss with the same epoch.
        recordIn(
                inspection,
                servers,
                epoch,
                "stretchc.io/loss=" + hosts.clock().now().toEpochMilli());
        return true;
    }

    private void recordIn(SiteInspection site, List<ServerLocation> servers, long epoch, String annotation)
            throws HostException {
        site.site().update(secret -> servers.forEach(server -> secret.recordLoss(server, epoch)));
        publishRecord(site, servers, epoch, annotation);
    }

    /**
     * Makes the kubelets update the record that the pods serve, as any change of a pod does, and waits for that. A lost
     * server that returned meanwhile would take an outdated record as evidence that it may start.
     */
    private void publishRecord(SiteInspection site, List<ServerLocation> lost, long epoch, String annotation)
            throws HostException {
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
        site.site().kubectl().annotate(pods.stream().map(pod -> "pod/" + pod).toList(), annotation);
        for (String pod : pods) {
            try {
                site.site()
                        .shell(pod)
                        .awaitLossRecord(BootChecks.formatLoss(lost.get(0).instance(), epoch));
            } catch (HostException e) {
                String remedy = site.site().isMirrored()
                        ? "run " + site.site().kubectl().describe("delete", "pod", pod, "--wait=false")
                        : "name its server with `--lost` too";
                throw new HostException(Messages.format(
                                "A lost server could still start: pod `%s` is not known to serve the record of its loss.",
                                pod)
                        + " " + e.getMessage() + " If its node is down, " + remedy + ".");
            }
        }
    }

    @Override
    public Map<ServerName, Result> fence(List<ServerLocation> locations, Cause cause) throws HostException {
        if (cause == Cause.PROMOTION
                && !recordInOtherSite(locations, PROMOTION_EPOCH)
                && hosts.reachableSites().isEmpty()) {
            throw new HostException(NO_API);
        }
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
        List<ServerPod> running = switch (cause) {
            case FAILOVER -> List.of();
            case PROMOTION -> findRunning(present, objects);
            case RETURNED, PARTITIONED -> present;
        };
        for (ServerPod server : present) {
            results.put(server.location().server(), deletePod(server, objects, running));
        }
        hosts.refresh(site);
        return results;
    }

    private static void removeFile(ServerPod server, ServersSecret secret) {
        long epoch = server.findEntry(secret).map(Entry::epoch).orElse(0L);
        secret.removeFile(server.pod());
        secret.setEntry(server.pod(), Entry.of(server.location(), Status.FENCED, epoch));
    }

    /** A mirrored site may only have lost its link, and in lame duck mode it would serve its clients for minutes. */
    private static List<ServerPod> findRunning(List<ServerPod> servers, KubernetesSite.Objects objects)
            throws HostException {
        List<Callable<Optional<ServerPod>>> probes = servers.stream()
                .filter(server ->
                        objects.pod(server.workload()).filter(Pod::isRunning).isPresent())
                .<Callable<Optional<ServerPod>>>map(
                        server -> () -> Optional.of(server).filter(PodFencing::isSeenRunning))
                .toList();
        return Threads.runAll(
                        "fencing", probes.size(), probes, HostException.class, () -> new HostException("Interrupted."))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean isSeenRunning(ServerPod server) {
        try {
            return server.shell().runsServer();
        } catch (HostException e) {
            return false; // Its node is down.
        }
    }

    /** Waits only for the end of a server that may run, because the pod of a lost node would never end. */
    private Result deletePod(ServerPod server, KubernetesSite.Objects objects, List<ServerPod> running)
            throws HostException {
        if (objects.statefulSet(server.workload())
                .filter(set -> !set.template().isManaged())
                .isPresent()) {
            return new Result.Impossible(Messages.format("""
                    The release does not have the values of the driver. Run `helm upgrade` with the values from `stretchc
                    compile --format helm` before its pods can start again."""));
        }
        if (running.contains(server)) {
            new PodControl(server.site(), server.pod(), hosts.clock()).deleteAndAwaitEnd();
        } else {
            server.site().kubectl().delete("pod/" + server.pod());
        }
        return new Result.Fenced();
    }
}
