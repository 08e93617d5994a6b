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
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.ServerStore;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The pods of a cluster that uses the Kubernetes driver. Each site is inspected by itself, so none delays another. */
public final class KubernetesHosts implements Hosts {
    private final ClusterModel cluster;
    private final Clock clock;
    private final List<KubernetesSite> sites = new CopyOnWriteArrayList<>();
    private final KubectlProcess kubectl;
    private final BootChecks bootChecks;

    /** The other mirrored site; null for a stretched cluster. It is contacted only for the record of this one's loss. */
    private final @Nullable KubernetesSite otherSite;

    private final Map<KubernetesSite.Id, Future<SiteInspection>> inspections = new ConcurrentHashMap<>();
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
        this.kubectl = kubectl;
        this.bootChecks = new BootChecks(cluster, topology.source().cluster().isFencingEnabled(), mirrored);
        List<KnownSite> superCluster = KnownSite.listOf(cluster, settings);
        var servers = new TreeMap<KubernetesSite.Id, List<CompiledServer>>(KubernetesSite.Id.ORDER);
        for (CompiledServer server : CompiledServer.compileAll(cluster, compiler)) {
            var id = new KubernetesSite.Id(
                    Objects.requireNonNull(server.model().declaredSite()), PodLayout.of(topology, server.model()));
            servers.computeIfAbsent(id, key -> new ArrayList<>()).add(server);
        }
        servers.forEach((id, ofSite) -> sites.add(new KubernetesSite(
                id.name(),
                new Kubectl(kubectl, settings.targetOf(id.name())),
                id.layout(),
                ofSite,
                bootChecks,
                superCluster,
                new UrlVariables(cluster, ofSite, environment))));
        this.otherSite = mirrored == null
                ? null
                : siteWithoutServers(mirrored.name(), mirrored.otherSite(), mirrored.otherTarget());
        refreshAll();
    }

    private KubernetesSite siteWithoutServers(String clusterName, SiteName name, KubernetesSettings.Target target) {
        return new KubernetesSite(
                name,
                new Kubectl(kubectl, target),
                PodLayout.of(clusterName, name, target),
                List.of(),
                bootChecks,
                List.of(),
                new UrlVariables(cluster, List.of(), Map.of()));
    }

    @Override
    public void addHosts(Collection<String> hosts) {
        if (!hosts.isEmpty()) {
            addRetiredSites(site -> !Collections.disjoint(site.hosts(), hosts));
        }
    }

    @Override
    public void addKnownHosts() {
        addRetiredSites(site -> true);
    }

    /** Begins to inspect sites that the Secrets list, and of whose servers the topology has none. */
    private void addRetiredSites(Predicate<KnownSite> filter) {
        List<String> declared = cluster.all().map(ServerModel::host).toList();
        List<KubernetesSite> retired = reachableSites().stream()
                .flatMap(site -> site.objects().secret().knownSites().stream())
                .filter(filter)
                .filter(known -> Collections.disjoint(known.hosts(), declared))
                .map(known -> siteWithoutServers(known.cluster(), new SiteName(known.site()), known.target()))
                .toList();
        for (KubernetesSite site : retired) {
            if (!inspections.containsKey(site.id())) {
                refresh(site);
                sites.add(site);
            }
        }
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
        inspections.put(site.id(), threads.submit(() -> SiteInspection.of(site)));
    }

    /** Returns the latest inspection of a site, or throws why it failed. */
    SiteInspection inspection(KubernetesSite site) throws HostException {
        return Threads.await(
                Objects.requireNonNull(inspections.get(site.id())),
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
                        .map(UrlVariables::removeFrom)
                        .ifPresent(text -> sources.add(new ConfigurationSource(
                                server.server(), path, file -> file.equals(path) ? text : null)));
            }
        }
        return sources;
    }

    /** All pods of a site share a Secret. Only other writers count, because stretchc reloads the pod that it changes. */
    @Override
    public Map<ServerName, Instant> findModificationTimes() throws HostException {
        var times = new TreeMap<ServerName, Instant>();
        for (SiteInspection site : reachableSites()) {
            List<ServerLocation> servers = findRunningServers(site);
            if (!servers.isEmpty() && !site.objects().secret().entries().isEmpty()) {
                site.site()
                        .kubectl()
                        .findForeignWrite(site.site().layout().serversSecret())
                        .ifPresent(time -> servers.forEach(server -> times.put(server.server(), time)));
            }
        }
        return times;
    }

    /** Finds the servers whose claims have grown beyond their storage limits, or whose files have other URLs than those derived. */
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
                findNewRoutePassword(server, file, site.objects()).ifPresent(changes::add);
                for (String variable : site.objects().urls().findOutdated(file, location)) {
                    SettingChange change =
                            SettingChange.changed(SettingChange.nameOfVariable(variable), "(in the pod)", "(derived)");
                    changes.add(new InstalledChange(location.server(), change, /* needsRestart= */ true));
                }
            }
        }
        return changes;
    }

    /** A container keeps the variables that it has started with. It is asked unless its routes show the present password. */
    private Optional<InstalledChange> findNewRoutePassword(
            ServerPod server, String file, KubernetesSite.Objects objects) throws HostException {
        String variable = RouteAuthorization.findPasswordVariable(
                        server.compiled().model())
                .orElse(null);
        if (variable == null
                || objects.urls().hasDerived(file, RouteAuthorization.nameRoutesVariable(variable))
                || file.lines().noneMatch(line -> line.endsWith("$" + variable))
                || objects.pod(server.workload())
                        .filter(pod -> pod.template().variables().contains(variable))
                        .isPresent()) {
            return Optional.empty();
        }
        Optional<String> declared = objects.urls().findInSecret(variable).map(String::strip);
        String running = declared.isEmpty() ? "" : server.shell().readVariable(variable);
        if (running.isEmpty() || declared.equals(Optional.of(running))) {
            return Optional.empty(); // Without a value in its environment, the server has it from an included file.
        }
        SettingChange change =
                SettingChange.changed(SettingChange.nameOfVariable(variable), "(in the pod)", "(in the Secret)");
        return Optional.of(new InstalledChange(server.location().server(), change, /* needsRestart= */ true));
    }

    @Override
    public Optional<String> findRunningValue(ServerName server, String variable) {
        try {
            return Optional.of(ServerPod.runningAs(server, this).shell().readVariable(variable))
                    .filter(value -> !value.isEmpty());
        } catch (HostException e) {
            return Optional.empty(); // The operator is then asked for it.
        }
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

    /** Finds the running servers of a super-cluster whose Secrets do not know all other sites. */
    @Override
    public List<ServerLocation> findUnprepared(ServerVersion version) {
        return cluster.isSuperCluster()
                ? reachableSites().stream()
                        .flatMap(site -> findUnprepared(site).stream())
                        .toList()
                : List.of();
    }

    private static List<ServerLocation> findUnprepared(SiteInspection site) {
        ServersSecret secret = site.objects().secret();
        return findRunningServers(site).stream()
                .filter(server -> secret.file(workloadOf(server).pod()).isPresent())
                .filter(server -> !site.site().knowsOtherSites(secret, server))
                .toList();
    }

    /** Only a lost cluster of a super-cluster returns with its stores, and could so serve behind a partition. */
    @Override
    public boolean isPartitioned(ServerLocation location) throws HostException {
        ServerModel model = cluster.servers().stream()
                .filter(server ->
                        cluster.isSuperCluster() && ServerLocation.of(server).isSameInstance(location))
                .findFirst()
                .orElse(null);
        if (model == null) {
            return false;
        }
        ServerPod server = ServerPod.of(location.server(), location.role(), this);
        List<String> gateways = cluster.gatewaysOf(model).stream()
                .filter(remote -> !remote.name().equals(model.cluster()))
                .flatMap(remote -> remote.hosts().stream())
                .toList();
        return inspection(server.site())
                        .objects()
                        .pod(server.workload())
                        .filter(Pod::isRunning)
                        .isPresent()
                && server.shell().reachesNoneOf(gateways);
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
