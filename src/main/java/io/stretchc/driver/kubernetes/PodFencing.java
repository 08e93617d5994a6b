package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.Fencing;
import io.stretchc.driver.Fencing.Result;
import io.stretchc.driver.HostException;
import io.stretchc.driver.LostSites;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.driver.kubernetes.ServersSecret.Status;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Writes the records of lost servers into the Secrets, removes their files and deletes their pods. Helm does not own the
 * files, so the new pods keep waiting whatever it does. A node that returns stops its deleted pods.
 */
record PodFencing(KubernetesHosts hosts) implements Fencing.Target {
    private static final String NO_API =
            "The Kubernetes API of no surviving site is reachable, so the loss cannot be recorded.";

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

    /** A site that is lost as a whole may answer and yet not work, so only {@link #fence} touches it. */
    @Override
    public void recordLoss(List<ServerLocation> servers, long epoch) throws HostException {
        HostInventory inventory = hosts.inventory();
        List<SiteName> lostSites = new LostSites(hosts.cluster()).findLostWith(servers, inventory);
        List<SiteInspection> sites = hosts.reachableSites().stream()
                .filter(site -> !lostSites.contains(site.site().name()))
                .filter(site -> !LostSites.isLost(site.site().name(), inventory))
                .toList();
        if (sites.isEmpty()) {
            throw new HostException(NO_API);
        }
        var unused = recordInOtherSite(servers, epoch);
        Map<String, Long> entries = toEntries(servers, epoch);
        lostSites.forEach(site -> entries.put(LostSites.lossOf(site), epoch));
        for (SiteInspection site : sites) {
            recordLossIn(site, servers, entries, "stretchc.io/epoch=" + epoch);
            hosts.refresh(site.site());
        }
    }

    private static Map<String, Long> toEntries(List<ServerLocation> servers, long epoch) {
        var entries = new TreeMap<String, Long>();
        servers.forEach(server -> entries.put(server.instance(), epoch));
        return entries;
    }

    /** Tells the surviving pods that the site of a server returns, before that server starts. */
    void recordReturns(ServerPod starting) throws HostException {
        LostSites.Returns returns =
                new LostSites(hosts.cluster()).findReturns(starting.compiled().model(), hosts.inventory());
        for (SiteInspection site : hosts.reachableSites()) {
            List<ServerLocation> affected = site.occupants().stream()
                    .filter(server -> returns.hosts().contains(server.host()))
                    .toList();
            if (affected.isEmpty()) {
                continue;
            }
            site.site().update(secret -> secret.record(returns.entries()));
            List<String> pods = findPodsWithBootCheck(site).stream()
                    .filter(pod -> site.objects().secret().file(pod).isPresent())
                    .filter(pod -> affected.stream()
                            .anyMatch(server ->
                                    SiteInspection.workloadOf(server).pod().equals(pod)))
                    .toList();
            publish(
                    site,
                    pods,
                    returns.entries(),
                    "stretchc.io/return=" + hosts.clock().now().toEpochMilli());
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
        recordLossIn(
                inspection,
                servers,
                toEntries(servers, epoch),
                "stretchc.io/loss=" + hosts.clock().now().toEpochMilli());
        return true;
    }

    private void recordLossIn(
            SiteInspection site, List<ServerLocation> lost, Map<String, Long> entries, String annotation)
            throws HostException {
        site.site().update(secret -> secret.record(entries));
        var pods = new ArrayList<>(findPodsWithBootCheck(site));
        for (ServerLocation server : lost) {
            pods.remove(ServerPod.of(server.server(), server.role(), hosts).pod());
        }
        publish(site, pods, entries, annotation);
    }

    private static List<String> findPodsWithBootCheck(SiteInspection site) {
        return site.objects().pods().values().stream()
                .filter(pod -> pod.isRunning() && pod.template().hasBootCheck())
                .map(Pod::name)
                .toList();
    }

    /**
     * Makes the kubelets update the record of the pods, as any change of a pod does, and waits for that. A server that
     * restarted meanwhile would take an outdated record as evidence that it may start.
     */
    private static void publish(SiteInspection site, List<String> pods, Map<String, Long> entries, String annotation)
            throws HostException {
        if (pods.isEmpty() || entries.isEmpty()) {
            return;
        }
        List<String> lines = entries.entrySet().stream()
                .map(entry -> BootChecks.formatLoss(entry.getKey(), entry.getValue()))
                .toList();
        site.site().kubectl().annotate(pods.stream().map(pod -> "pod/" + pod).toList(), annotation);
        for (String pod : pods) {
            try {
                site.site().shell(pod).awaitLossRecord(lines);
            } catch (HostException e) {
                String remedy = site.site().isMirrored()
                        ? "run " + site.site().kubectl().describe("delete", "pod", pod, "--wait=false")
                        : "name its server with `--lost` too";
                throw new HostException(Messages.format(
                                "A lost server could still start: pod `%s` is not known to have the current record of losses.",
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
        List<SiteName> lostSites = new LostSites(hosts.cluster()).findLostWith(locations, hosts.inventory());
        var results = new HashMap<ServerName, Result>();
        for (Map.Entry<KubernetesSite, List<ServerPod>> site : serversBySite.entrySet()) {
            try {
                results.putAll(fenceIn(site.getKey(), site.getValue(), cause));
            } catch (HostException e) {
                if (cause != Cause.FAILOVER
                        || !lostSites.contains(site.getKey().name())
                        || isAnySeenRunning(site.getKey(), site.getValue())) {
                    throw e;
                }
                var failed = new Result.Impossible(e.getMessage());
                site.getValue().forEach(server -> results.put(server.location().server(), failed));
                hosts.refresh(site.getKey());
            }
        }
        return results;
    }

    private boolean isAnySeenRunning(KubernetesSite site, List<ServerPod> servers) throws HostException {
        return !findRunning(servers, hosts.inspection(site).objects()).isEmpty();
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
        Map<String, Long> losses = cause == Cause.FAILOVER ? hosts.losses() : Map.of();
        site.update(secret -> {
            secret.record(losses);
            present.forEach(server -> removeFile(server, secret));
        });
        List<ServerPod> running = switch (cause) {
            case FAILOVER -> List.of();
            // A mirrored site may only have lost its link, and in lame duck mode it would serve its clients for
            // minutes.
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
            new PodControl(server.site(), server.pod(), hosts.clock()).terminateAndAwaitEnd();
        } else {
            server.site().kubectl().delete("pod/" + server.pod());
        }
        return new Result.Fenced();
    }
}
