package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.HostState;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreDirectory;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * What a site shows of its servers. Each pod counts as a host. One that should run but does not is unreachable, like a
 * machine that is down: Kubernetes starts it again by itself, so no plan can.
 *
 * @param contents what was found in each pod that may be waiting; absent if it could not be entered
 */
record SiteInspection(KubernetesSite site, KubernetesSite.Objects objects, Map<String, Content> contents) {

    /** What a running container has. */
    enum Content {
        SERVER,
        ONLY_DATA,
        NOTHING
    }

    static SiteInspection of(KubernetesSite site) throws HostException {
        KubernetesSite.Objects objects = site.read();
        var tasks = new TreeMap<String, Callable<Map<String, Content>>>();
        for (CompiledServer server : site.servers()) {
            objects.pod(Workload.of(server.model()))
                    .filter(pod -> mayBeWaiting(pod, objects.secret()))
                    .ifPresent(pod -> tasks.putIfAbsent(pod.name(), () -> inspect(site, objects.secret(), server)));
        }
        for (Pod pod : objects.pods().values()) {
            if (objects.secret().file(pod.name()).isPresent() && mayBeWaiting(pod, objects.secret())) {
                tasks.putIfAbsent(pod.name(), () -> inspectUndeclared(site, pod.name()));
            }
        }
        var contents = new HashMap<String, Content>();
        Threads.runAll(
                        "stores",
                        tasks.size(),
                        List.copyOf(tasks.values()),
                        HostException.class,
                        () -> new HostException("Interrupted."))
                .forEach(contents::putAll);
        return new SiteInspection(site, objects, contents);
    }

    /** A container waits for its file, and then for its boot check. */
    private static boolean mayBeWaiting(Pod pod, ServersSecret secret) {
        return pod.isRunning()
                && pod.template().isManaged()
                && (secret.file(pod.name()).isEmpty() || (pod.template().hasBootCheck() && !pod.isProvenReady()));
    }

    private static Map<String, Content> inspect(KubernetesSite site, ServersSecret secret, CompiledServer server) {
        String pod = Workload.of(server.model()).pod();
        PodShell shell = site.shell(pod);
        try {
            if (secret.file(pod).isPresent() && shell.runsServer()) {
                return Map.of(pod, Content.SERVER);
            }
            return Map.of(pod, shell.hasData(server.model().storeDir()) ? Content.ONLY_DATA : Content.NOTHING);
        } catch (HostException e) {
            return Map.of(); // Its node may be down, which must not hide the other pods.
        }
    }

    /** The topology no longer says where its store is, so it counts as having data. */
    private static Map<String, Content> inspectUndeclared(KubernetesSite site, String pod) {
        try {
            return Map.of(pod, site.shell(pod).runsServer() ? Content.SERVER : Content.ONLY_DATA);
        } catch (HostException e) {
            return Map.of();
        }
    }

    /** Returns one server for each pod: the one that its entry names, or else the declared one. */
    List<ServerLocation> occupants() {
        var byPod = new TreeMap<String, ServerLocation>();
        objects.secret().entries().forEach((pod, entry) -> byPod.put(pod, declaredLocation(entry)));
        site.servers().stream()
                .filter(server -> server.model().role() != Role.REPLACEMENT)
                .forEach(server -> byPod.putIfAbsent(Workload.of(server.model()).pod(), server.location()));
        return List.copyOf(byPod.values());
    }

    /** A replacement becomes a regular server when the topology declares its generation. */
    private ServerLocation declaredLocation(Entry entry) {
        return site.servers().stream()
                .map(CompiledServer::location)
                .filter(entry::is)
                .findFirst()
                .orElse(entry.location());
    }

    /** Says why nothing is known about the host of a server; empty if it was inspected. */
    Optional<String> describeUnreachable(ServerLocation server, Map<String, Long> losses) {
        Workload workload = workloadOf(server);
        Optional<Entry> entry = objects.secret().entry(workload.pod());
        boolean hasFile = objects.secret().file(workload.pod()).isPresent();
        boolean isLost = losses.getOrDefault(server.instance(), 0L)
                > entry.map(Entry::epoch).orElse(0L);
        boolean needsPod = hasFile || (entry.isEmpty() && !workload.isStandby());
        boolean returnsWithStore = isFencedMirroredSite() || (isLost && isLostWithItsCluster(server, losses));
        if ((!needsPod || isLost) && !returnsWithStore) {
            return Optional.empty();
        }
        Pod pod = objects.pod(workload).orElse(null);
        if (pod == null) {
            return Optional.of(Messages.format("""
                    Pod `%s` does not exist. To create it, run `helm upgrade --install` with the values from `stretchc
                    compile --format helm`.""", workload.pod()));
        }
        boolean isInspected = !mayBeWaiting(pod, objects.secret()) || contents.containsKey(pod.name());
        if (pod.isRunning() && isInspected) {
            return Optional.empty();
        }
        return Optional.of(
                Messages.format("Pod `%s` %s.", pod.name(), pod.isRunning() ? "cannot be entered" : pod.describeState())
                        + " " + site.kubectl().describeDiagnosis(pod.name()));
    }

    /** Such a site returns with its stores, so it has not returned until its pods can be entered. */
    private boolean isFencedMirroredSite() {
        Collection<Entry> entries = objects.secret().entries().values();
        return site.isMirrored()
                && !entries.isEmpty()
                && entries.stream().allMatch(entry -> entry.status() == ServersSecret.Status.FENCED);
    }

    /** A cluster of a super-cluster that was lost as a whole returns with its stores. */
    private boolean isLostWithItsCluster(ServerLocation server, Map<String, Long> losses) {
        ClusterModel cluster = site.bootChecks().cluster();
        long epoch = losses.getOrDefault(server.instance(), 0L);
        return cluster.isSuperCluster()
                && server.role() == Role.SERVER
                && cluster.serversOfCluster(site.layout().cluster()).stream()
                        .allMatch(peer ->
                                losses.getOrDefault(ServerLocation.of(peer).instance(), 0L) >= epoch);
    }

    /** @param epoch the epoch of the cluster, which names the directory of a store that is set aside */
    HostState stateOfHost(ServerLocation occupant, long epoch) {
        Workload workload = workloadOf(occupant);
        var stores = new TreeMap<String, StoreDirectory>();
        for (CompiledServer server : site.servers()) {
            if (Workload.of(server.model()).equals(workload)) {
                String store = server.model().storeDir();
                stores.put(
                        server.location().instance(),
                        new StoreDirectory(store, hasData(workload), setAsidePath(store, epoch)));
            }
        }
        return new HostState(
                findInstalled(occupant).stream().toList(),
                stores,
                objects.secret().losses(),
                Set.of());
    }

    static String setAsidePath(String store, long epoch) {
        return store + "/set-aside." + epoch;
    }

    private boolean hasData(Workload workload) {
        return runsServer(workload) || contents.get(workload.pod()) == Content.ONLY_DATA;
    }

    boolean runsServer(Workload workload) {
        return objects.pod(workload)
                .filter(Pod::isRunning)
                .filter(pod -> !pod.template().isManaged()
                        || objects.secret().file(pod.name()).isPresent())
                .filter(pod -> contents.getOrDefault(pod.name(), Content.SERVER) == Content.SERVER)
                .isPresent();
    }

    private Optional<InstalledServer> findInstalled(ServerLocation server) {
        Workload workload = workloadOf(server);
        Optional<Entry> entry = objects.secret().entry(workload.pod());
        boolean isManaged = entry.isPresent()
                && objects.statefulSet(workload)
                        .map(set -> set.template().isManaged())
                        .orElse(true);
        return findState(workload, entry)
                .map(state -> new InstalledServer(
                        server,
                        site.name(),
                        state,
                        isManaged,
                        entry.map(Entry::epoch).orElse(0L)));
    }

    /** Data without an entry is that of a release whose pod was replaced before it was adopted. */
    private Optional<State> findState(Workload workload, Optional<Entry> entry) {
        if (runsServer(workload)) {
            return Optional.of(State.RUNNING);
        }
        if (entry.isEmpty()) {
            return hasData(workload) && !workload.isStandby() ? Optional.of(State.INTERRUPTED) : Optional.empty();
        }
        return Optional.of(
                switch (entry.get().status()) {
                    case AWAITING_FIRST_START -> State.AWAITING_FIRST_START;
                    case STARTED -> State.INTERRUPTED;
                    case STOPPED -> State.IDLE;
                    case FENCED -> State.FENCED;
                });
    }

    static Workload workloadOf(ServerLocation server) {
        return Workload.of(server.server(), server.role());
    }
}
