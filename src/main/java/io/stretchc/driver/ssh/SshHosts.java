package io.stretchc.driver.ssh;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.HostState;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.CommandTranscript;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.ServerStore;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Clock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** The hosts of a cluster. All are inspected in parallel from the start, so that only those who need one wait for it. */
public final class SshHosts implements Hosts {
    private static final int MAX_PARALLEL_HOSTS = 32;
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(30);

    private final ResolvedTopology topology;
    private final HostLayout layout;
    private final List<CompiledServer> servers;
    private final LocalSecrets secrets;
    private final SshTransport transport;
    private final BinaryUploads binaries;
    private final CommandTranscript transcript;
    private final Clock clock;
    private final ConfigCompiler compiler;
    private final boolean ownsTransport;
    private final ExecutorService threads;
    private final Map<String, Future<HostReport>> reports = Collections.synchronizedSortedMap(new TreeMap<>());

    /**
     * What this machine contributes.
     *
     * @param directory the directory against which the paths of {@code lifecycle} are resolved
     */
    public record Workstation(Map<String, String> environment, Path directory, BinarySupplier binaries, Clock clock) {}

    /** Provides the binaries to install. */
    public interface BinarySupplier {
        /** Returns a local file with nats-server for an architecture, as {@code uname -m} prints it. */
        Path find(ServerVersion version, String machine) throws StretchcException;
    }

    /** Work on one host. */
    interface HostTask<T> {
        T run(String host) throws HostException;
    }

    /** Begins to inspect the hosts of the servers and standby servers of a topology. */
    public SshHosts(ResolvedTopology topology, ConfigCompiler compiler, Workstation workstation) throws IOException {
        this(topology, compiler, workstation, new ProcessRunner(workstation.environment())::exchange);
    }

    SshHosts(ResolvedTopology topology, ConfigCompiler compiler, Workstation workstation, SshProcess ssh)
            throws IOException {
        SshSettings settings = topology.source().lifecycle().ssh();
        this.topology = topology;
        layout = HostLayout.of(topology.backbone().clusterNames().get(0));
        servers = CompiledServer.compileAll(topology.backbone(), compiler);
        secrets = new LocalSecrets(
                workstation.environment(),
                workstation.directory().resolve(settings.secrets()).normalize());
        transport = new SshTransport(settings, workstation.environment(), ssh, workstation.clock());
        binaries = new BinaryUploads(transport, layout, workstation.binaries());
        transcript = new CommandTranscript(
                workstation.environment(),
                servers.stream().flatMap(server -> server.variables().stream()).toList());
        clock = workstation.clock();
        this.compiler = compiler;
        ownsTransport = true;
        threads = Threads.pool("ssh", MAX_PARALLEL_HOSTS);
        addHosts(servers.stream().map(CompiledServer::host).toList());
    }

    private SshHosts(SshHosts original, ResolvedTopology topology) {
        this.topology = topology;
        compiler = original.compiler;
        layout = original.layout;
        servers = CompiledServer.compileAll(topology.backbone(), compiler);
        secrets = original.secrets;
        transport = original.transport;
        binaries = original.binaries;
        transcript = original.transcript;
        clock = original.clock;
        threads = original.threads;
        ownsTransport = false;
    }

    /**
     * Begins to inspect the same hosts for a topology with other generations, over the same connections. It does not
     * wait again for a host that was unreachable.
     */
    public SshHosts inspectFor(ResolvedTopology other) {
        var view = new SshHosts(this, other);
        inventory().unreachable().keySet().forEach(host -> view.reports.put(host, reports.get(host)));
        view.addHosts(List.copyOf(reports.keySet()));
        return view;
    }

    /** Begins to inspect further hosts, such as those of servers that the topology no longer has. */
    @Override
    public void addHosts(Collection<String> hosts) {
        hosts.forEach(host -> reports.computeIfAbsent(host, key -> threads.submit(() -> inspect(host))));
    }

    /** Waits until every host is inspected, or has turned out to be unreachable. */
    @Override
    public HostInventory inventory() {
        var inspected = new TreeMap<String, HostState>();
        var unreachable = new TreeMap<String, String>();
        for (String host : List.copyOf(reports.keySet())) {
            try {
                inspected.put(host, report(host).toState());
            } catch (HostException e) {
                unreachable.put(host, e.getMessage());
            }
        }
        return new HostInventory(inspected, unreachable);
    }

    /**
     * Locks the first inspected host of each cluster for this run, as a topology of only that cluster does. Empty if
     * another run holds one of these locks.
     */
    @Override
    public Optional<Lock> lock() throws HostException {
        SortedMap<String, HostState> inspected = inventory().hosts();
        if (inspected.isEmpty()) {
            throw new HostException("No host is reachable.");
        }
        var firstHosts = new TreeMap<HostLayout, String>(Comparator.comparing(HostLayout::identifier));
        for (String host : inspected.keySet()) {
            serversOn(host).forEach(server -> firstHosts.putIfAbsent(declaredLayoutOf(server), host));
        }
        if (firstHosts.isEmpty() || !cluster().isSuperCluster()) {
            firstHosts.put(layout, inspected.firstKey());
        }
        return HostLock.acquireAll(transport, firstHosts);
    }

    /** Inspects all hosts again. */
    @Override
    public void refreshAll() {
        List.copyOf(reports.keySet()).forEach(host -> reports.put(host, threads.submit(() -> inspect(host))));
    }

    /** Returns the latest report of a host. */
    HostReport report(String host) throws HostException {
        addHosts(List.of(host));
        return Threads.await(Objects.requireNonNull(reports.get(host)), HostException.class, SshHosts::interrupted);
    }

    @Override
    public String readCertificates(String host, String path) {
        return findReport(host).map(report -> report.certificates(path)).orElse("");
    }

    Optional<HostReport> findReport(String host) {
        try {
            return Optional.of(report(host));
        } catch (HostException e) {
            return Optional.empty();
        }
    }

    /** Inspects a host again, as an operation does before it decides what to change. */
    @CanIgnoreReturnValue
    HostReport refresh(String host) throws HostException {
        HostReport report = inspect(host);
        reports.put(host, CompletableFuture.completedFuture(report));
        return report;
    }

    private HostReport inspect(String host) throws HostException {
        List<CompiledServer> hosted = serversOn(host);
        HostScript script = newScript().call("inspect_host", HostReport.OLDEST_SYSTEMD);
        for (CompiledServer server : hosted) {
            String instance = server.location().instance();
            setupOf(server, declaredLayoutOf(server))
                    .findUnmanagedUnit()
                    .ifPresent(unit -> script.call("inspect_unmanaged_server", instance, unit));
            script.call("inspect_store", instance, HostLayout.storeOf(server));
        }
        hosted.stream()
                .flatMap(server -> server.files().stream())
                .map(HostLayout::resolve)
                .distinct()
                .forEach(path -> script.call("inspect_file", path));
        Instant sent = clock.now();
        String text = query(host, script);
        return HostReport.parse(host, hosted.stream().map(CompiledServer::model).toList(), text, sent, clock.now());
    }

    /** Runs a script that only reads, and returns its output. */
    String query(String host, HostScript script) throws HostException {
        ProcessResult result = transport.run(host, script, QUERY_TIMEOUT);
        if (!result.isSuccess()) {
            throw new HostException(transport.describeAccessFailure(host, result));
        }
        return result.out();
    }

    ProcessResult run(String host, HostScript script, Duration timeout) throws HostException {
        return transport.run(host, script, timeout);
    }

    /** Runs a script that brings its own functions. */
    ProcessResult runShell(String host, String script, Duration timeout) throws HostException {
        return transport.run(
                host, List.of("sh", "-s"), new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)), timeout);
    }

    /** Runs a task for each host in parallel, and returns the results in the order of the hosts. */
    <T> List<T> forEachHost(Collection<String> hosts, HostTask<T> task) throws HostException {
        List<Callable<T>> tasks = hosts.stream()
                .distinct()
                .<Callable<T>>map(host -> () -> task.run(host))
                .toList();
        return Threads.runAll("host", MAX_PARALLEL_HOSTS, tasks, HostException.class, SshHosts::interrupted);
    }

    private static HostException interrupted() {
        return new HostException("Interrupted.");
    }

    /** Begins a script that installs no server. */
    HostScript newScript() {
        return newScript(layout);
    }

    HostScript newScript(HostLayout selected) {
        Stream<String> roots = Stream.concat(Stream.of(layout), servers.stream().map(this::declaredLayoutOf))
                .map(HostLayout::root)
                .distinct();
        String name = HostLayout.of(cluster().name()).identifier();
        return new HostScript(selected)
                .set("service_user", topology.source().lifecycle().ssh().serviceUser())
                .callWithAll("find_roots", Stream.concat(Stream.of(name), roots).toList());
    }

    /** Begins a script that changes a server. It works on the server's own unit if that is not adopted yet. */
    HostScript newScript(ServerLocation location, HostReport host) {
        return selectServer(newScript(layoutOf(location, host)).call("lock_host"), location, host);
    }

    HostScript selectServer(HostScript script, ServerLocation location, HostReport host) {
        script.call("select_server", location.instance());
        if (host.server(location).isUnmanaged()) {
            findCompiled(location)
                    .flatMap(server -> setupOf(server).findUnmanagedUnit())
                    .ifPresent(unit -> script.call("select_unmanaged_unit", unit));
        }
        return script;
    }

    /** Returns the end of a script's output, indented and without secrets. */
    String describeOutput(ProcessResult result) {
        return transcript.tail(result).stripTrailing();
    }

    List<String> findErrors(String log) {
        return transcript.findErrors(log);
    }

    Clock clock() {
        return clock;
    }

    void pause(Duration duration) throws HostException {
        transport.pause(duration);
    }

    ClusterModel cluster() {
        return topology.backbone();
    }

    /** Returns where a server is installed on its host, or else where it will be. */
    HostLayout layoutOf(ServerLocation server, HostReport host) {
        return host.server(server)
                .layout()
                .or(() -> findCompiled(server).map(this::declaredLayoutOf))
                .orElse(layout);
    }

    private HostLayout declaredLayoutOf(CompiledServer server) {
        return cluster().isSuperCluster() ? HostLayout.of(server.model().cluster()) : layout;
    }

    LocalSecrets secrets() {
        return secrets;
    }

    BinaryUploads binaries() {
        return binaries;
    }

    List<CompiledServer> servers() {
        return servers;
    }

    List<CompiledServer> serversOn(String host) {
        return servers.stream().filter(server -> server.host().equals(host)).toList();
    }

    Optional<CompiledServer> findCompiled(ServerLocation location) {
        return servers.stream()
                .filter(server -> server.location().isSameInstance(location))
                .findFirst();
    }

    ServerSetup setupOf(CompiledServer server) {
        return setupOf(
                server,
                findReport(server.host())
                        .map(host -> layoutOf(server.location(), host))
                        .orElseGet(() -> declaredLayoutOf(server)));
    }

    private ServerSetup setupOf(CompiledServer server, HostLayout place) {
        Topology source = topology.source();
        return new ServerSetup(
                cluster(),
                place,
                source.cluster().isFencingEnabled(),
                source.lifecycle().ssh(),
                server);
    }

    @Override
    public void addKnownHosts() {
        addHosts(new InstalledConfigurations(this).findKnownHosts());
    }

    @Override
    public List<ConfigurationSource> findConfigurations() {
        return new InstalledConfigurations(this).findSources();
    }

    @Override
    public Map<ServerName, Instant> findModificationTimes() {
        return new InstalledConfigurations(this).findModificationTimes();
    }

    @Override
    public List<InstalledChange> findChanges() throws HostException {
        return new InstalledConfigurations(this).findChangedSecrets();
    }

    @Override
    public List<String> findInstalledValues(String variable) {
        return new InstalledConfigurations(this).findValues(variable);
    }

    @Override
    public Optional<String> findRunningValue(ServerName server, String variable) {
        return new InstalledConfigurations(this).findValue(server, variable);
    }

    @Override
    public List<ServerLocation> findUnprepared(ServerVersion version) throws HostException {
        return new InstalledConfigurations(this).findOutdated(version);
    }

    @Override
    public boolean isPartitioned(ServerLocation server) throws HostException {
        return new ReturnChecks(this).isPartitioned(server);
    }

    @Override
    public List<ServerStore> findStores(String host) throws HostException {
        return new SshStores(this).findStores(host);
    }

    @Override
    public ServerRuntime createDriver(Plan plan, String planId, String runName) {
        return new SshDriver(this, plan, planId, runName);
    }

    @Override
    public void close() {
        if (ownsTransport) {
            threads.shutdownNow();
            binaries.deleteAll();
            transport.close();
        }
    }
}
