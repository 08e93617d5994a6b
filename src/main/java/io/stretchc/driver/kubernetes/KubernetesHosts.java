package io.stretchc.driver.kubernetes;

import static io.stretchc.driver.kubernetes.SiteInspection.workloadOf;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.HostState;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ClaimLimit;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.ServerStore;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** The pods of a cluster that uses the Kubernetes driver. Each site is inspected by itself, so none delays another. */
public final class KubernetesHosts implements Hosts {
    private final ClusterModel cluster;
    private final Clock clock;
    private final List<KubernetesSite> sites = new ArrayList<>();

    /** The other mirrored site; null for a stretched cluster. It is contacted only for the record of this one's loss. */
    private final @Nullable KubernetesSite otherSite;

    private final Map<SiteName, Future<SiteInspection>> inspections = new ConcurrentHashMap<>();
    private final ExecutorService threads = Threads.growingPool("kubernetes");

    public KubernetesHosts(
            ResolvedTopology topology, ConfigCompiler compiler, Map<String, String> environment, Clock clock) {
        this(topology, compiler, environment, KubectlProcess.in(environment), clock);
    }

    KubernetesHosts(
            ResolvedTopology topology,
            ConfigCompiler compiler,
            Map<String, String> environment,
            KubectlProcess kubectl,
            Clock clock) {
        this.cluster = topology.backbone();
        this.clock = clock;
        KubernetesSettings settings = topology.source().lifecycle().kubernetes();
        KubernetesSettings.MirroredSites mirrored = settings.mirrored();
        String name = mirrored == null ? cluster.name() : mirrored.name();
        var bootChecks = new BootChecks(cluster, topology.source().cluster().isFencingEnabled(), mirrored);
        var link = new LinkUrls(cluster, environment);
        var servers = new TreeMap<SiteName, List<CompiledServer>>();
        for (CompiledServer server : CompiledServer.compileAll(cluster, compiler)) {
            servers.computeIfAbsent(Objects.requireNonNull(server.model().declaredSite()), site -> new ArrayList<>())
                    .add(server);
        }
        servers.forEach((site, ofSite) -> sites.add(new KubernetesSite(
                new Kubectl(kubectl, settings.targetOf(site)), new PodLayout(name, site), ofSite, bootChecks, link)));
        this.otherSite = mirrored == null
                ? null
                : new KubernetesSite(
                        new Kubectl(kubectl, mirrored.otherTarget()),
                        new PodLayout(name, mirrored.otherSite()),
                        List.of(),
                        bootChecks,
                        link);
        refreshAll();
    }

    ClusterModel cluster() {
        return cluster;
    }

    Clock clock() {
        return clock;
    }

    List<KubernetesSite> sites() {
        return sites;
    }

    Optional<KubernetesSite> otherSite() {
        return Optional.ofNullable(otherSite);
    }

    @Override
    public void refreshAll() {
        sites.forEach(this::refresh);
    }

    /** Begins to inspect a site again. */
    void refresh(KubernetesSite site) {
        inspections.put(site.name(), threads.submit(() -> SiteInspection.of(site)));
    }

    /** Returns the latest inspection of a site, or throws why it failed. */
    SiteInspection inspection(KubernetesSite site) throws HostException {
        return Threads.await(
                Objects.requireNonNull(inspections.get(site.name())),
                HostException.class,
                () -> new HostException("Interrupted."));
    }

    /** Returns the inspections of the sites whose API is reachable. */
    List<SiteInspection> reachableSites() {
        var reachable = new ArrayList<SiteInspection>();
        for (KubernetesSite site : sites) {
            try {
                reachable.add(inspection(site));
            } catch (HostException e) {
                // The inventory has the reason.
            }
        }
        return reachable;
    }

    /** Returns the latest epoch in which each server was declared lost, according to any reachable site. */
    Map<String, Long> losses() {
        var losses = new TreeMap<String, Long>();
        reachableSites()
                .forEach(site -> site.objects()
                        .secret()
                        .losses()
                        .forEach((server, epoch) -> losses.merge(server, epoch, Math::max)));
        return losses;
    }

    long epoch() {
        long latestStart = reachableSites().stream()
                .flatMap(site -> site.objects().secret().entries().values().stream())
                .mapToLong(ServersSecret.Entry::epoch)
                .reduce(0, Math::max);
        return losses().values().stream().reduce(latestStart, Math::max);
    }

    boolean isLost(ServersSecret.Entry entry) {
        return losses().getOrDefault(entry.location().instance(), 0L) > entry.epoch();
    }

    @Override
    public HostInventory inventory() {
        var inspected = new TreeMap<String, HostState>();
        var unreachable = new TreeMap<String, String>();
        for (KubernetesSite site : sites) {
            try {
                SiteInspection inspection = inspection(site);
                for (ServerLocation server : inspection.occupants()) {
                    inspection
                            .describeUnreachable(server, losses())
                            .ifPresentOrElse(
                                    reason -> unreachable.put(server.host(), reason),
                                    () -> inspected.put(server.host(), inspection.stateOfHost(server, epoch())));
                }
            } catch (HostException e) {
                site.servers().forEach(server -> unreachable.put(server.host(), e.getMessage()));
            }
        }
        return new HostInventory(inspected, unreachable);
    }

    @Override
    public Optional<Lock> lock() throws HostException {
        List<KubernetesSite> reachable =
                reachableSites().stream().map(SiteInspection::site).toList();

        if (reachable.isEmpty()) {
            throw new HostException("The Kubernetes API of no site is reachable.");
        }
        return LeaseLock.acquire(reachable, clock);
    }

    /** A pod that is not adopted yet runs the chart's configuration, of which only the server's reports are known. */
    @Override
    public List<ConfigurationSource> findConfigurations() {
        var sources = new ArrayList<ConfigurationSource>();
        for (SiteInspection site : reachableSites()) {
            for (ServerLocation server : findRunningServers(site)) {
                Pod pod = site.objects().pod(workloadOf(server)).orElseThrow();
                String path = PodLayout.fileOf(pod.name());
                site.objects()
                        .secret()
                        .file(pod.name())
                        .filter(text -> pod.template().isManaged())
                        .map(LinkUrls::removeFrom)
                        .ifPresent(text -> sources.add(new ConfigurationSource(
                                server.server(), path, file -> file.equals(path) ? text : null)));
            }
        }
        return sources;
    }

    /** Finds the servers whose claims have grown beyond their storage limits, or whose links have other URLs. */
    @Override
    public List<InstalledChange> findChanges() throws HostException {
        var changes = new ArrayList<InstalledChange>();
        for (SiteInspection site : reachableSites()) {
            for (ServerLocation location : findRunningServers(site)) {
                var server = new ServerPod(site.site(), location);
                Optional<Long> installed =
                        site.objects().secret().file(server.pod()).flatMap(ClaimLimit::find);
                Optional<Long> wanted = ClaimLimit.find(server.configuration(site.objects()));
                if (installed.isPresent() && wanted.isPresent() && !installed.equals(wanted)) {
                    SettingChange change = SettingChange.changed(
                            ClaimLimit.SETTING,
                            installed.get().toString(),
                            wanted.get().toString());
                    changes.add(new InstalledChange(location.server(), change, /* needsRestart= */ true));
                }
                String file = site.objects().secret().file(server.pod()).orElse("");
                for (String variable : site.objects().link().findOutdated(file)) {
                    SettingChange change =
                            SettingChange.changed(SettingChange.nameOfVariable(variable), "(in the pod)", "(derived)");
                    changes.add(new InstalledChange(location.server(), change, /* needsRestart= */ true));
                }
            }
        }
        return changes;
    }

    /** A template with another image is left to an upgrade, which restarts the servers in another order. */
    @Override
    public List<ServerName> findOutdatedPods() {
        var outdated = new ArrayList<ServerName>();
        for (SiteInspection site : reachableSites()) {
            for (ServerLocation server : findRunningServers(site)) {
                Workload workload = workloadOf(server);
                if (workload.isStandby()) {
                    continue; // Helm does not own its template.
                }
                Pod pod = site.objects().pod(workload).orElseThrow();
                boolean isOutdated = site.objects()
                        .statefulSet(workload)
                        .filter(set -> !set.isCurrent(pod)
                                && set.template().image().equals(pod.template().image()))
                        .isPresent();
                if (isOutdated || !pod.template().isManaged()) {
                    outdated.add(server.server());
                }
            }
        }
        return outdated;
    }

    /** Returns the running servers and stand-ins. */
    private static List<ServerLocation> findRunningServers(SiteInspection site) {
        return site.occupants().stream()
                .filter(server -> server.role() != Role.ARBITER && site.runsServer(workloadOf(server)))
                .filter(server -> site.site().servers().stream()
                        .anyMatch(declared -> declared.location().equals(server)))
                .toList();
    }

    @Override
    public List<ServerStore> findStores(String host) throws HostException {
        return new PodStores(this).findStores(host);
    }

    @Override
    public ServerRuntime createDriver(Plan plan, String planId, String runName) {
        return new KubernetesDriver(this, plan, planId, runName);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
