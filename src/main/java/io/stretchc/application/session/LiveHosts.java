package io.stretchc.application.session;

import io.stretchc.binary.HostBinaries;
import io.stretchc.change.baseline.InstalledState;
import io.stretchc.change.diff.RouteCredentialStages;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreDirectory;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.compile.ClaimLimit;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.kubernetes.KubernetesHosts;
import io.stretchc.driver.ssh.SshDriver;
import io.stretchc.driver.ssh.SshHosts;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.hosts.Generations;
import io.stretchc.recovery.plan.hosts.HostDiagnosis;
import io.stretchc.recovery.plan.hosts.HostWording;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The hosts of a cluster whose driver manages them, for the duration of one command. */
public final class LiveHosts implements AutoCloseable {
    private final Console console;
    private final ResolvedTopology topology;
    private final Hosts hosts;
    private final String file;

    /** Inspections of these hosts for other generations of their servers. {@link #close} also closes each one. */
    private final Map<List<ServerLocation>, LiveHosts> views = new HashMap<>();

    private LiveHosts(Console console, ResolvedTopology topology, Hosts hosts, String file) {
        this.file = file;
        this.console = console;
        this.topology = topology;
        this.hosts = hosts;
    }

    /** Returns whether a topology has hosts to inspect. A lab replaces them. */
    public static boolean areUsedBy(LiveTopology topology) {
        return topology.topology().source().lifecycle().managesHosts()
                && topology.localCluster().isEmpty();
    }

    /** Begins to inspect the hosts of the servers, and of the standby servers that the declared version needs. */
    public static LiveHosts inspectWithDerivedStandbys(Console console, ResolvedTopology topology, String file) {
        return inspect(console, withDerivedStandbys(topology), file);
    }

    static ResolvedTopology withDerivedStandbys(ResolvedTopology topology) {
        ServerVersion version = topology.backbone().version();
        return version == null ? topology : topology.withStandbys(new DerivedStandbys(topology, version).all());
    }

    /**
     * Begins to inspect the hosts of a topology.
     *
     * @param file the topology file, against whose directory the paths of {@code lifecycle} are resolved
     */
    public static LiveHosts inspect(Console console, ResolvedTopology topology, String file) {
        var compiler = new ConfigCompiler(Resources.templates());
        Hosts hosts = topology.source().lifecycle().kind() == Lifecycle.Kind.KUBERNETES
                ? new KubernetesHosts(topology, compiler, console.environment(), console.clock())
                : inspectOverSsh(console, topology, compiler, file);
        console.passwordRotations().useHosts(hosts);
        return new LiveHosts(console, topology, hosts, file);
    }

    /** Begins to inspect the same hosts for a topology with other generations. */
    LiveHosts inspectFor(ResolvedTopology other) {
        LiveHosts view = views.computeIfAbsent(
                other.backbone().all().map(ServerLocation::of).toList(),
                servers -> hosts instanceof SshHosts ssh
                        ? new LiveHosts(console, other, ssh.inspectFor(other), file)
                        : inspect(console, other, file));
        console.passwordRotations().useHosts(view.hosts);
        return view;
    }

    /**
     * Returns the servers that need to be prepared once replacements are regular servers: those themselves, the standby
     * servers for their names, and the servers whose boot checks name them.
     */
    public List<ServerLocation> findOutdatedAfter(List<ServerName> newNames, ServerVersion version) {
        if (newNames.isEmpty() || !(hosts instanceof SshHosts)) {
            return findOutdated(version);
        }
        ResolvedTopology after = withDerivedStandbys(Generations.advance(topology, newNames));
        Stream<ServerLocation> replacements = after.backbone().servers().stream()
                .filter(server -> newNames.contains(server.name()))
                .map(ServerLocation::of);
        return Stream.concat(replacements, inspectFor(after).findOutdated(version).stream())
                .distinct()
                .toList();
    }

    /** Creates the driver for a plan. A failback prepares the hosts for the generations that it starts. */
    public ServerRuntime createDriver(Plan plan, String planId, String runName) {
        Optional<Action> preparation = plan.steps().stream()
                .map(Step::action)
                .filter(action -> action.preparedServers().stream().anyMatch(this::isReplacementAsServer))
                .findFirst();
        if (preparation.isEmpty() || !(hosts instanceof SshHosts ssh)) {
            return hosts.createDriver(plan, planId, runName);
        }
        List<ServerName> names = preparation.get().preparedServers().stream()
                .filter(this::isReplacementAsServer)
                .map(ServerLocation::server)
                .toList();
        // The topology of these hosts may have the lost servers in a site of their own.
        ResolvedTopology declared = TopologyLoader.read(console.withoutMessages(), file, null);
        ResolvedTopology after = Generations.advance(
                declared,
                Stream.concat(plan.topology().laterNames().stream(), names.stream())
                        .toList());
        List<ServerModel> standbys =
                new DerivedStandbys(after, preparation.get().preparedVersion().orElseThrow()).all();
        SshHosts afterPlan = ssh.inspectFor(after.withStandbys(standbys));
        return new SshDriver(ssh, afterPlan, plan, planId, runName);
    }

    private boolean isReplacementAsServer(ServerLocation server) {
        return server.role() == Role.SERVER
                && ServerModel.names(topology.backbone().standbys(Role.REPLACEMENT))
                        .contains(server.server());
    }

    private static Hosts inspectOverSsh(
            Console console, ResolvedTopology topology, ConfigCompiler compiler, String file) {
        try {
            Path directory = Objects.requireNonNullElse(Path.of(file).getParent(), Path.of(""));
            String releases = topology.source().lifecycle().ssh().binaries();
            var binaries = new HostBinaries(
                    console.environment(),
                    console::say,
                    console.clock()::now,
                    releases == null ? null : directory.resolve(releases));
            var workstation =
                    new SshHosts.Workstation(console.environment(), directory, binaries::find, console.clock());
            return new SshHosts(topology, compiler, workstation);
        } catch (IOException e) {
            throw CommandExitException.cannotWrite(System.getProperty("java.io.tmpdir"), e);
        } catch (InvalidPathException e) {
            throw new CommandExitException(
                    ExitCode.INVALID, "`lifecycle.secrets` or `lifecycle.binaries` is not a valid path");
        }
    }

    public Hosts hosts() {
        return hosts;
    }

    /** Returns the topology with the standby servers whose hosts are inspected. */
    public ResolvedTopology topology() {
        return topology;
    }

    public HostInventory inventory() {
        console.showActivity(
                "Inspecting the " + HostWording.of(topology.source()).places());
        return hosts.inventory();
    }

    public HostDiagnosis diagnose() {
        return new HostDiagnosis(topology, inventory());
    }

    /** Returns the servers that need to be prepared. Of derived standby servers, only those that the version needs. */
    public List<ServerLocation> findOutdated(ServerVersion version) {
        List<ServerModel> needed = new DerivedStandbys(topology, version).all();
        try {
            return hosts.findUnprepared(version).stream()
                    .filter(server -> topology.backbone()
                            .all()
                            .anyMatch(model -> ServerLocation.of(model).equals(server)
                                    && (!model.isDerived() || needed.contains(model))))
                    .toList();
        } catch (HostException e) {
            throw new CommandExitException(ExitCode.INVALID, e.getMessage());
        }
    }

    /** Reads what the running servers have installed. */
    public InstalledState readInstalledState(ClusterSnapshot snapshot) {
        try {
            var files = new ArrayList<ServerConf>();
            var secrets = new TreeMap<ServerName, List<ServerChange.ClassifiedChange>>();
            var loaded = new TreeMap<ServerName, ConfBlock>();
            for (Hosts.ConfigurationSource source : hosts.findConfigurations()) {
                ServerConf file = read(source);
                files.add(file);
                if (file.fingerprints().isEmpty()) {
                    continue;
                }
                ConfBlock unresolved = readWithoutVariables(source);
                if (file.fingerprints().equals(snapshot.loadedFilesOf(source.server()))) {
                    loaded.put(source.server(), unresolved);
                } else {
                    RouteCredentialStages.findAwaitedPassword(unresolved)
                            .ifPresent(change -> secrets.computeIfAbsent(source.server(), key -> new ArrayList<>())
                                    .add(change));
                }
            }
            for (Hosts.InstalledChange found : hosts.findChanges()) {
                secrets.computeIfAbsent(found.server(), key -> new ArrayList<>())
                        .add(ServerChange.ClassifiedChange.ofInstalled(found.change(), found.needsRestart()));
            }
            for (ServerName server : findModifiedSinceLoad(snapshot)) {
                secrets.computeIfAbsent(server, key -> new ArrayList<>())
                        .add(ServerChange.ClassifiedChange.ofModifiedFile("of its configuration"));
            }
            for (ServerName server : hosts.findOutdatedPods()) {
                secrets.computeIfAbsent(server, key -> new ArrayList<>())
                        .add(ServerChange.ClassifiedChange.ofPodTemplate());
            }
            return new InstalledState(files, secrets, findUndeclaredServers(snapshot)).withLoaded(loaded);
        } catch (ConfException | HostException e) {
            throw new CommandExitException(ExitCode.INVALID, e.getMessage());
        }
    }

    /** Without a digest, only an older file shows what a server has loaded. An edit may have been undone since. */
    private List<ServerName> findModifiedSinceLoad(ClusterSnapshot snapshot) throws HostException {
        List<ServerState> withoutDigest = snapshot.ownClusterServers().stream()
                .filter(server ->
                        server.live().configLoadTime() != null && server.live().configDigest() == null)
                .toList();
        Map<ServerName, Instant> times = withoutDigest.isEmpty() ? Map.of() : hosts.findModificationTimes();
        return withoutDigest.stream()
                .filter(server -> server.hasNotLoadedFileOf(times.getOrDefault(server.name(), Instant.EPOCH)))
                .map(ServerState::name)
                .toList();
    }

    private static ConfBlock readWithoutVariables(Hosts.ConfigurationSource source) throws ConfException {
        String text = Objects.requireNonNullElse(source.files().text(source.path()), "");
        return new ConfReader(source.files(), variable -> null).read(source.path(), text);
    }

    /** The digest covers the limit that the Kubernetes driver adds, but the topology has no such setting. */
    private ServerConf read(Hosts.ConfigurationSource source) throws ConfException {
        var reader = new ConfReader(source.files(), console.environment()::get);
        String text = Objects.requireNonNullElse(source.files().text(source.path()), "");
        ConfBlock installed = reader.read(source.path(), text);
        ConfBlock declared =
                ClaimLimit.find(text).isPresent() ? reader.read(source.path(), ClaimLimit.removeFrom(text)) : installed;
        return ServerConf.of(source.path(), source.server().text(), declared)
                .withDigest(ConfigDigest.of(installed, reader).orElse(null));
    }

    /** Finds the running servers that the topology no longer has, also on hosts that it no longer has. */
    private List<Scenario.Former> findUndeclaredServers(ClusterSnapshot snapshot) {
        List<ServerName> undeclared = snapshot.ownClusterServers().stream()
                .map(ServerState::name)
                .filter(name -> topology.backbone()
                        .all()
                        .noneMatch(model -> model.name().equals(name)))
                .toList();
        if (undeclared.isEmpty()) {
            return List.of();
        }
        hosts.addKnownHosts();
        HostInventory inventory = inventory();
        return inventory
                .servers()
                .filter(server -> server.isRunning()
                        && undeclared.contains(server.location().server()))
                .map(server -> new Scenario.Former(
                        server.location().server(),
                        server.location().role(),
                        server.site(),
                        server.location().host(),
                        inventory
                                .findData(server.location())
                                .map(StoreDirectory::path)
                                .orElse(""),
                        "# The configuration is on the host."))
                .toList();
    }

    /** Tells the operator of the hosts that could not be inspected, and what that means. */
    public void warnOfUnreachableHosts(String impact) {
        warnOfUnreachableHosts(impact, List.of());
    }

    /** Warns likewise, but not of hosts whose servers are all down and declared lost. */
    public void warnOfUnreachableHosts(String impact, List<ServerName> down) {
        HostInventory inventory = inventory();
        var unreachable = new TreeMap<>(inventory.unreachable());
        unreachable.keySet().removeIf(host -> hasOnlyLostServers(host, inventory, down));
        if (!unreachable.isEmpty()) {
            console.say(Messages.format(
                    "Warning: %s could not be inspected, so %s. %s",
                    unreachable.keySet(), impact, unreachable.get(unreachable.firstKey())));
        }
    }

    /** Describes the hosts of running servers that could not be inspected, as a clause; empty if there is none. */
    Optional<String> describeUninspected(ClusterSnapshot snapshot) {
        HostInventory inventory = inventory();
        var unreachable = new TreeMap<>(inventory.unreachable());
        unreachable
                .keySet()
                .retainAll(topology.backbone().servers().stream()
                        .map(ServerLocation::of)
                        .filter(server -> snapshot.server(server.server()).isPresent() && !inventory.isLost(server))
                        .map(ServerLocation::host)
                        .toList());
        return unreachable.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Messages.format("the files and secrets on %s could not be inspected", unreachable.keySet()));
    }

    private boolean hasOnlyLostServers(String host, HostInventory inventory, List<ServerName> down) {
        List<ServerLocation> servers = topology.backbone().servers().stream()
                .map(ServerLocation::of)
                .filter(server -> server.host().equals(host))
                .toList();
        return !servers.isEmpty()
                && servers.stream().allMatch(server -> down.contains(server.server()) && inventory.isLost(server));
    }

    @Override
    public void close() {
        views.values().forEach(LiveHosts::close);
        console.passwordRotations().useHosts(null);
        hosts.close();
    }
}
