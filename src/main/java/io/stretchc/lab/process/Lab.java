package io.stretchc.lab.process;

import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A locked lab, whose servers can be started, stopped and partitioned. Only commands that change a lab need the lock;
 * others read its {@link LabState}.
 *
 * <p>The methods wait for processes, never for the cluster.
 */
public final class Lab implements Closeable {
    private static final int MAX_LOG_BYTES = 1 << 20;
    private static final int MAX_NETWORKS = 256;

    private final LabHome home;
    private final Map<String, String> environment;
    private final Closeable lock;
    private final Map<LocalServer, Boolean> hadStoreAtFirstStart = new LinkedHashMap<>();
    private LabState state;

    private Lab(LabHome home, Map<String, String> environment, Closeable lock, LabState state) {
        this.home = home;
        this.environment = environment;
        this.lock = lock;
        this.state = state;
    }

    /**
     * The result of {@link #createOrOpen}.
     *
     * @param notes how the lab differs from the topology, one sentence each
     * @param created whether the lab was created by this call
     */
    public record Opened(Lab lab, List<String> notes, boolean created) {}

    /**
     * Creates a lab with its files, or opens the existing lab of the same name and content. Starts no server.
     *
     * @param environment the variables for the servers
     * @throws LocalServerException if a different lab has the name, or the files or the network cannot be created
     */
    public static Opened createOrOpen(LabHome home, LabSpec spec, Map<String, String> environment)
            throws LocalServerException {
        Closeable lock = home.lock(spec.name());
        try {
            Optional<LabState> existing = home.find(spec.name());
            return existing.isPresent()
                    ? reopen(home, spec, environment, lock, existing.get())
                    : create(home, spec, environment, lock);
        } catch (LocalServerException | RuntimeException e) {
            releaseLock(lock);
            throw e;
        }
    }

    /** Rewrites the files of an existing lab and repairs its network, which a reboot removes. */
    private static Opened reopen(
            LabHome home, LabSpec spec, Map<String, String> environment, Closeable lock, LabState existing)
            throws LocalServerException {
        LabSpec.Compiled compiled = spec.compile(
                home.directory(spec.name()),
                existing.password(),
                existing.leafKey(),
                existing.backbone().operator(),
                existing.network());
        checkSameContent(existing, compiled.state(), spec);
        var lab = new Lab(home, environment, lock, compiled.state().withPartitions(existing.partitions()));
        lab.saveState(lab.state);
        lab.writeConfigurations(compiled.files());
        lab.createNetwork(lab.state.servers());
        return new Opened(lab, compiled.notes(), /* created= */ false);
    }

    /** Creates a lab. If that fails, nothing of it remains. */
    private static Opened create(LabHome home, LabSpec spec, Map<String, String> environment, Closeable lock)
            throws LocalServerException {
        Path directory = home.directory(spec.name());
        if (Processes.isAnyRunningBelow(directory)) {
            throw LocalServerException.refused(Messages.format(
                    "lab `%s` has running servers, but no state file\n\nRemove it with `stretchc lab down --lab %s`.",
                    spec.name(), spec.name()));
        }
        String network = null;
        try {
            if (spec.useNamespaces()) {
                network = claimFreeNetwork(home, directory);
            }
            LabSpec.UserKey leafKey = spec.secrets().leafKey();
            LabSpec.Compiled compiled = spec.compile(
                    directory,
                    spec.secrets().password(),
                    leafKey.publicKey(),
                    spec.secrets().operator(),
                    network);
            var lab = new Lab(home, environment, lock, compiled.state());
            lab.saveState(lab.state);
            lab.writeConfigurations(compiled.files());
            lab.writeLeafKeys(leafKey);
            lab.writeCredentials();
            lab.createNetwork(lab.state.servers());
            return new Opened(lab, compiled.notes(), /* created= */ true);
        } catch (LocalServerException | RuntimeException e) {
            if (network != null) {
                new Namespaces(network, spec.distance()).down();
            }
            home.delete(spec.name());
            throw e;
        }
    }

    /** Creates the missing parts of the lab's network, if it has one. */
    private void createNetwork(List<LocalServer> servers) throws LocalServerException {
        if (state.network() != null) {
            network().up(servers, home.directory(state.name()));
        }
    }

    /**
     * Deploys another topology of the same cluster: writes the new configurations and adds new servers. It starts,
     * reloads and stops nothing. Servers that the topology no longer has stay in the lab while they run.
     */
    public void changeTopology(LabSpec spec) throws LocalServerException {
        deploy(spec.compileChange(home.directory(state.name()), state));
    }

    /** Does what {@link #changeTopology} does, for one of the mirrored clusters of the new topology. */
    public void changeSite(LabSpec spec, ClusterModel cluster) throws LocalServerException {
        deploy(spec.compileChange(home.directory(state.name()), state).limitTo(cluster, state));
    }

    private void deploy(LabSpec.Compiled compiled) throws LocalServerException {
        var servers = new ArrayList<>(compiled.state().servers());
        writeConfigurations(compiled.files());
        for (LocalServer old : running().keySet()) {
            if (compiled.state().servers().stream()
                    .noneMatch(s -> s.configuration().equals(old.configuration()))) {
                servers.add(old);
                writeConfigurations(
                        compiled
                                .files()
                                .stream() // A running replacement that is now declared as a server still reloads its
                                // old file.
                                .map(f -> new ConfigFile(Layout.replacementFileOf(f.path()), f.text()))
                                .filter(f -> old.configuration().endsWith(f.path()))
                                .toList());
            }
        }
        createNetwork(servers);
        saveState(compiled.state().withServers(servers).withPartitions(state.partitions()));
    }

    /** Records a topology that servers are about to get, until {@link #recordRunningTopology} replaces it. */
    public void recordBegunTopology(String text, ResolvedTopology topology) throws LocalServerException {
        for (LabState.Cluster cluster : state.clusters()) {
            if (cluster.mirroredSite() == null
                    || cluster.name().equals(topology.backbone().name())) {
                Path directory = home.begunTopologies(state.name(), cluster);
                var unused = directory.toFile().mkdir(); // If that fails, so does the write.
                write(directory.resolve(HexFormat.of().formatHex(Sha256.bytes(text)) + ".yaml"), text);
            }
        }
    }

    /**
     * Adds to a begun topology that its servers are about to hide streams.
     *
     * @param streams each as {@code ACCOUNT/STREAM}
     */
    public void recordHiddenStreams(List<String> streams) throws LocalServerException {
        write(home.hiddenStreams(state.name(), state.backbone()), String.join("\n", streams));
    }

    /**
     * Records the topology that all servers now run, and drops the stopped servers that it does not have.
     *
     * @param text the content of the topology file
     * @param topology that of one site leaves the other mirrored site as it is
     */
    public void recordRunningTopology(String text, ResolvedTopology topology) throws LocalServerException {
        List<String> clusters =
                topology.clusters().stream().map(ClusterModel::name).toList();
        var otherSite = new ArrayList<LocalServer>();
        for (LabState.Cluster cluster : state.clusters()) {
            if (cluster.mirroredSite() == null || clusters.contains(cluster.name())) {
                write(home.topologyCopy(state.name(), cluster), text);
                LabHome.delete(home.begunTopologies(state.name(), cluster));
            } else {
                otherSite.addAll(state.serversOf(cluster));
            }
        }
        Map<LocalServer, ProcessHandle> running = running();
        saveState(state.withServers(state.servers().stream()
                .filter(server ->
                        running.containsKey(server) || otherSite.contains(server) || isDeclared(server, topology))
                .toList()));
    }

    private static void write(Path file, String text) throws LocalServerException {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot write " + file + "\n\nCheck the free disk space.");
        }
    }

    private static String claimFreeNetwork(LabHome home, Path directory) throws LocalServerException {
        Optional<Namespaces> abandoned = Namespaces.findOwnedBy(directory);
        if (abandoned.isPresent()) {
            abandoned.get().down(); // A lab whose state is gone left it behind.
        }
        List<String> used = home.all().stream()
                .map(LabState::network)
                .filter(n -> n != null)
                .toList();
        for (int i = 0; i < MAX_NETWORKS; i++) {
            String network = Namespaces.network(i);
            if (!used.contains(network) && new Namespaces(network, null).tryClaim(directory)) {
                return network;
            }
        }
        throw LocalServerException.refused(
                "all " + MAX_NETWORKS + " lab networks are in use\n\nRemove a lab with `stretchc lab down`.");
    }

    private static boolean isDeclared(LocalServer server, ResolvedTopology topology) {
        return topology.clusters().stream()
                .filter(cluster -> cluster.name().equals(server.cluster()))
                .flatMap(ClusterModel::all)
                .anyMatch(model -> model.name().equals(server.name()) && model.role() == server.role());
    }

    private static void checkSameContent(LabState existing, LabState wanted, LabSpec spec) throws LocalServerException {
        String difference;
        if (!accountNames(existing.backbone().operator())
                .equals(accountNames(spec.secrets().operator()))) {
            difference = "different tenants";
        } else if (!existing.digest().equals(wanted.digest())) {
            difference = "different server configurations";
        } else if (!existing.servers().equals(wanted.servers())) {
            difference = "different server versions";
        } else if (!Objects.equals(existing.distance(), wanted.distance())
                || spec.useNamespaces() != (existing.network() != null)) {
            difference = "different network settings";
        } else {
            return;
        }
        throw LocalServerException.refused(
                Messages.format("""
                    lab `%s` already exists, with %s

                    It was created from %s. To start a second lab, pass `--name`. To replace it, first run
                    `stretchc lab down --lab %s`.""", existing.name(), difference, existing.topology(), existing.name()));
    }

    private static List<String> accountNames(@Nullable LabOperator operator) {
        return operator == null ? List.of() : operator.accountNames();
    }

    /** Locks an existing lab in order to change it. */
    public static Lab open(LabHome home, LabName name, Map<String, String> environment) throws LocalServerException {
        Closeable lock = home.lock(name);
        try {
            LabState state =
                    home.find(name).orElseThrow(() -> LocalServerException.invalid("lab `" + name + "` not found"));
            return new Lab(home, environment, lock, state);
        } catch (LocalServerException e) {
            releaseLock(lock);
            throw e;
        }
    }

    public LabState state() {
        return state;
    }

    private void writeConfigurations(List<ConfigFile> files) throws LocalServerException {
        Path configuration = home.directory(state.name()).resolve("configuration");
        try {
            ConfigurationHistory.keepRunningBelow(configuration);
            for (ConfigFile file : files) {
                Path path = configuration.resolve(file.path());
                Files.createDirectories(path.getParent());
                Files.writeString(path, new LoopbackLink(state).adapt(file.text()));
            }
            Files.createDirectories(home.directory(state.name()).resolve("logs"));
            Files.createDirectories(home.directory(state.name()).resolve("stores"));
        } catch (IOException e) {
            throw LocalServerException.unreachable(
                    "cannot write the configurations to " + configuration + "\n\nCheck the free disk space.");
        }
    }

    /** Writes the leaf node key beside the accounts of every cluster. Only leaf clusters include it. */
    private void writeLeafKeys(LabSpec.UserKey key) throws LocalServerException {
        List<Path> clusters = state.servers().stream()
                .map(s -> s.configuration().resolveSibling("..").normalize())
                .distinct()
                .toList();
        for (Path cluster : clusters) {
            writeSecret(cluster.resolve(LabTopology.LEAF_KEY_FILE), "nkey: \"" + key.seed() + "\"\n");
        }
    }

    /** Writes a creds file for each account of a lab with tenants. */
    private void writeCredentials() throws LocalServerException {
        LabOperator operator = state.backbone().operator();
        if (operator != null) {
            for (LabOperator.Account account : operator.accounts()) {
                writeSecret(home.credsFile(state.name(), account), account.credsText());
            }
        }
    }

    private static void writeSecret(Path file, String text) throws LocalServerException {
        try {
            Files.createDirectories(file.getParent(), OwnerOnly.directory());
            if (!Files.exists(file)) {
                Files.createFile(file, OwnerOnly.file());
            }
            Files.writeString(file, text, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot write " + file);
        }
    }

    public Map<LocalServer, ProcessHandle> running() {
        return Processes.findRunning(state.servers());
    }

    /**
     * Starts those of the given servers that are not running. Their stores stay as they are.
     *
     * @return the servers that were started
     * @throws LocalServerException before any server is started, if the name or a port of one is in use
     */
    public List<LocalServer> start(List<LocalServer> servers) throws LocalServerException {
        Set<LocalServer> running = running().keySet();
        List<LocalServer> stopped = servers.stream()
                .filter(server -> !running.contains(server) && !runsAsReplacement(server, running))
                .toList();
        for (LocalServer server : stopped) {
            checkNameFree(server, running);
            if (server.namespace() == null) {
                checkPortsFree(server, running);
            }
        }
        Path directory = home.directory(state.name());
        var processes = new LinkedHashMap<LocalServer, Process>();
        for (LocalServer server : stopped) {
            hadStoreAtFirstStart.putIfAbsent(server, Files.isDirectory(server.store()));
            processes.put(server, Processes.start(server, directory, serverEnvironment()));
        }
        Processes.awaitIdentifiable(processes);
        return stopped;
    }

    /** Returns whether a server is still running under the configuration that it had as a replacement. */
    private static boolean runsAsReplacement(LocalServer server, Collection<LocalServer> running) {
        return running.stream()
                .anyMatch(other ->
                        other.role() == Role.REPLACEMENT && other.name().equals(server.name()));
    }

    private static void checkNameFree(LocalServer server, Collection<LocalServer> running) throws LocalServerException {
        for (LocalServer other : running) {
            if (other.name().equals(server.name()) && other.cluster().equals(server.cluster())) {
                throw LocalServerException.refused(Messages.format(
                        """
                    cannot start `%s`: the %s with that name is running

                    The meta group would treat both as the same peer. %s""",
                        server.name(),
                        other.role().title(),
                        other.role() == Role.SERVER
                                ? "Stop it first with `stretchc lab kill " + server.name() + "`."
                                : "Run `stretchc status` for the next step."));
            }
        }
    }

    /** Returns whether a server had a store when {@link #start} first started it, and so ran before. */
    public boolean hasRunBefore(LocalServer server) {
        return hadStoreAtFirstStart.getOrDefault(server, false);
    }

    /** A variable that the configurations read and the environment lacks gets the lab's password as its value. */
    private Map<String, String> serverEnvironment() {
        var variables = new LinkedHashMap<String, String>();
        for (String name : state.variables()) {
            String fromEnvironment = environment.getOrDefault(name, "");
            variables.put(name, fromEnvironment.isEmpty() ? state.password() : fromEnvironment);
        }
        variables.put(LabTopology.PASSWORD_VARIABLE, state.password());
        variables.putAll(state.linkVariables());
        return variables;
    }

    private static void checkPortsFree(LocalServer server, Collection<LocalServer> running)
            throws LocalServerException {
        for (LocalServer other : running) {
            if (!Collections.disjoint(other.ports(), server.ports())) {
                throw LocalServerException.refused(Messages.format(
                        "cannot start `%s`: %s `%s` is using its ports\n\n%s",
                        server.name(),
                        other.role().title(),
                        other.name(),
                        other.role() == Role.REPLACEMENT
                                ? "Leave the replaced server stopped."
                                : "Stop it first with `stretchc lab kill " + other.name() + "`."));
            }
        }
        for (int port : server.ports()) {
            if (isPortInUse(server.host(), port)) {
                throw LocalServerException.refused(Messages.format("""
                    cannot start `%s`: port %s is in use

                    Stop the program that uses it, or create the lab on other ports with `--ports 14000`.""", server.name(), port));
            }
        }
    }

    private static boolean isPortInUse(String host, int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns the names of the clusters that the topology's gateways lead to and that are running on this machine. */
    public static List<String> runningGatewayClusters(ResolvedTopology topology) {
        ClusterModel cluster = topology.backbone();
        GatewaySpec gateway = LabTopology.localGateway(cluster);
        if (gateway == null) {
            return List.of();
        }
        return cluster.externalGateways().stream()
                .filter(remote -> remote.hosts().stream().anyMatch(Lab::isListening))
                .map(GatewaySpec.Remote::name)
                .toList();
    }

    private static boolean isListening(String loopbackAddress) {
        int port = Integer.parseInt(loopbackAddress.substring(loopbackAddress.lastIndexOf(':') + 1));
        return isPortInUse(Layout.LOOPBACK, port);
    }

    /**
     * Deletes the stores of servers, as if their disks were replaced.
     *
     * @throws LocalServerException if one of them is running; nothing is deleted then
     */
    public void wipe(List<LocalServer> servers) throws LocalServerException {
        checkStopped(servers);
        for (LocalServer server : servers) {
            SmallDisk.unmount(server.store());
            LabHome.delete(server.store());
        }
    }

    /**
     * Moves the stores of stopped servers to disks that are almost full.
     *
     * @throws LocalServerException if one of them is running, or this process may not mount a file system
     */
    public void fillDisks(List<LocalServer> servers) throws LocalServerException {
        checkStopped(servers);
        for (LocalServer server : servers) {
            SmallDisk.mount(server.store());
        }
    }

    /** Undoes {@link #fillDisks}. The servers must be stopped. */
    public void freeDisks(List<LocalServer> servers) throws LocalServerException {
        checkStopped(servers);
        for (LocalServer server : servers) {
            SmallDisk.unmount(server.store());
        }
    }

    /** Returns whether this machine permits {@link #fillDisks}. */
    public static boolean canFill() {
        return SmallDisk.canMount();
    }

    private static void checkStopped(List<LocalServer> servers) throws LocalServerException {
        Set<LocalServer> running = Processes.findRunning(servers).keySet();
        if (!running.isEmpty()) {
            LocalServer server = running.iterator().next();
            throw LocalServerException.refused(Messages.format("""
                    server `%s` is running

                    Its store and version can only change while it is stopped. Run `stretchc lab kill %s`
                    first.""", server.name(), server.name()));
        }
    }

    /**
     * Partitions two groups of servers from each other, in addition to the existing partitions.
     *
     * @throws LocalServerException if the partition needs network namespaces that the lab lacks, or a server is in both groups
     */
    public void partition(List<LocalServer> side, List<LocalServer> otherSide) throws LocalServerException {
        if (LoopbackLink.existsIn(state)) {
            new LoopbackLink(state).checkAreSites(side, otherSide);
            recordPartition(side, otherSide);
            new LoopbackLink(state).reconfigure();
            return;
        }
        Namespaces network = network();
        recordPartition(side, otherSide);
        for (LocalServer server : side) {
            for (LocalServer peer : otherSide) {
                network.cut(server.host(), peer.host());
            }
        }
    }

    private void recordPartition(List<LocalServer> side, List<LocalServer> otherSide) throws LocalServerException {
        var partitions = new LinkedHashSet<>(state.partitions());
        for (LocalServer server : side) {
            for (LocalServer peer : otherSide) {
                if (server.equals(peer)) {
                    throw LocalServerException.invalid(
                            "server `" + server.name() + "` cannot be on both sides of a partition");
                }
                partitions.add(List.of(server.label(), peer.label()));
            }
        }
        saveState(state.withPartitions(new ArrayList<>(partitions)));
    }

    /** Removes all partitions, and returns the number of server pairs that were partitioned. */
    public int heal() throws LocalServerException {
        int partitions = state.partitions().size();
        if (LoopbackLink.existsIn(state)) {
            saveState(state.withPartitions(List.of()));
            new LoopbackLink(state).reconfigure();
            return partitions;
        }
        Namespaces network = network();
        for (LocalServer server : state.servers()) {
            network.heal(server.host());
        }
        saveState(state.withPartitions(List.of()));
        return partitions;
    }

    private Namespaces network() throws LocalServerException {
        String network = state.network();
        if (network == null) {
            throw LocalServerException.refused("""
                    this lab cannot be partitioned: its servers share the loopback interface

                    Recreate it with `stretchc lab up TOPOLOGY --netns`, as root on Linux.""");
        }
        return new Namespaces(network, state.distance());
    }

    /** Changes the version of a stopped server, and of the standbys in its site. Returns the changed server. */
    public LocalServer changeVersion(LocalServer server, ServerVersion version, Path binary)
            throws LocalServerException {
        checkStopped(List.of(server));
        saveState(state.withServers(state.servers().stream()
                .map(s -> s.equals(server) || isStandbyInSameSite(s, server) ? s.withVersion(version, binary) : s)
                .toList()));
        return server.withVersion(version, binary);
    }

    private static boolean isStandbyInSameSite(LocalServer standby, LocalServer server) {
        return standby.role() != Role.SERVER
                && standby.cluster().equals(server.cluster())
                && Objects.equals(standby.site(), server.site());
    }

    private void saveState(LabState newState) throws LocalServerException {
        home.stateFile(newState.name()).write(newState);
        state = newState;
    }

    /**
     * Kills all processes of the lab, and deletes its network and its files.
     *
     * @return the number of processes that were killed
     */
    public int down() throws LocalServerException {
        int killed = Processes.kill(state.servers()).size();
        for (LocalServer server : state.servers()) {
            SmallDisk.unmount(server.store());
        }
        if (state.network() != null) {
            network().down();
        }
        home.delete(state.name());
        return killed;
    }

    /** Returns the last lines of a server's log. */
    public static List<String> tailLog(LocalServer server, int lines) {
        try (var file = new RandomAccessFile(server.log().toFile(), "r")) {
            long from = Math.max(0, file.length() - MAX_LOG_BYTES);
            file.seek(from);
            var bytes = new byte[(int) (file.length() - from)];
            file.readFully(bytes);
            List<String> all = new String(bytes, StandardCharsets.UTF_8).lines().toList();
            return all.subList(Math.max(0, all.size() - lines), all.size());
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns the servers of all clusters, without standbys. */
    public static List<LocalServer> members(LabState state) {
        return state.servers().stream().filter(s -> s.role() == Role.SERVER).toList();
    }

    private static void releaseLock(Closeable lock) {
        try {
            lock.close();
        } catch (IOException e) {
            // The lock is released when the process exits.
        }
    }

    @Override
    public void close() {
        releaseLock(lock);
    }
}
