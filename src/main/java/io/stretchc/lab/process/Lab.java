package io.stretchc.lab.process;

import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.OwnerOnly;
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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A lab whose processes can be started, stopped and cut off. A command that changes a lab holds its lock; reading
 * needs none.
 *
 * <p>Methods here wait for processes, never for the cluster: an observation shows what the cluster makes of a change.
 */
public final class Lab implements Closeable {
    private static final int MAX_LOG_BYTES = 1 << 20;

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
     * An opened lab: newly made, or the existing one if it has the same content.
     *
     * @param notes how it differs from the original topology, one sentence each
     * @param fresh whether the lab was newly made
     */
    public record Opened(Lab lab, List<String> notes, boolean fresh) {}

    /**
     * Makes a lab with its files, or opens the existing one of the same name and content. Starts nothing.
     *
     * @param environment variables for the servers
     * @throws LabFault when another lab has the name, or the machine refuses
     */
    public static Opened make(LabHome home, LabPlan spec, Map<String, String> environment) throws LocalServerException {
        Closeable lock = home.lock(spec.name());
        boolean created = false;
        String network = null;
        try {
            Optional<LabState> existing = home.find(spec.name());
            created = existing.isEmpty();
            if (created && Processes.runsBelow(home.directory(spec.name()))) {
                created = false; // the lab existed before, so it must not be deleted
                throw LocalServerException.refused(
                        "Servers of a former lab `" + spec.name() + "` still run, but its state is gone. End them with"
                                + " `stretchc lab down --lab " + spec.name() + "`.");
            }
            Path directory = home.directory(spec.name());
            LabPlan.Key key = spec.secrets().leafKey();
            network = existing.isPresent()
                    ? existing.get().network()
                    : spec.useNamespaces() ? claimFreeNetwork(home, directory) : null;
            LabPlan.Compiled compiled = spec.compile(
                    directory,
                    existing.map(LabState::password).orElse(spec.secrets().password()),
                    existing.map(LabState::leafKey).orElse(key.publicKey()),
                    network);
            if (existing.isPresent()) {
                checkSameContent(existing.get(), compiled.state(), spec);
            }
            LabState state =
                    existing.map(b -> compiled.state().withPartitions(b.cuts())).orElse(compiled.state());
            var lab = new Lab(home, environment, lock, state);
            home.stateFile(spec.name()).write(state);
            lab.writeConfigurations(compiled.files());
            if (existing.isEmpty()) {
                lab.writeLeafKeys(key);
            }
            if (network != null) {
                lab.network().up(state.servers(), directory);
            }
            return new Opened(lab, compiled.notes(), created);
        } catch (LocalServerException | RuntimeException e) {
            if (created) {
                if (network != null) {
                    new Namespaces(network, spec.distance()).down();
                }
                home.delete(spec.name());
            }
            releaseLock(lock);
            throw e;
        }
    }

    /**
     * Changes the lab to another topology of its cluster: writes the new configurations, and adds new servers. It starts, reloads
     * and stops nothing. Servers that the topology no longer has stay in the lab while they run.
     */
    public void changeTopology(LabPlan spec) throws LocalServerException {
        LabPlan.Compiled compiled = spec.compileChange(home.directory(state.name()), state);
        var servers = new ArrayList<>(compiled.state().servers());
        writeConfigurations(compiled.files());
        for (LocalServer old : running().keySet()) {
            if (compiled.state().servers().stream()
                    .noneMatch(s -> s.configuration().equals(old.configuration()))) {
                servers.add(old);
                writeConfigurations(
                        compiled.files().stream() // a replacement that the topology declares as a server by now
                                .map(f -> new ConfigFile(Layout.replacementFileOf(f.path()), f.text()))
                                .filter(f -> old.configuration().endsWith(f.path()))
                                .toList());
            }
        }
        if (state.network() != null) {
            network().up(servers, home.directory(state.name()));
        }
        saveState(compiled.state().withServers(servers).withPartitions(state.cuts()));
    }

    /**
     * Remembers the topology that all servers run from now on, and forgets the servers that it does not have.
     *
     * @param text the content of its file
     */
    public void recordRunningTopology(String text, ResolvedTopology topology) throws LocalServerException {
        Path copy = home.topology(state.name());
        try {
            Files.writeString(copy, text);
        } catch (IOException e) {
            throw LocalServerException.unreachable(copy + " cannot be written. Check the space on the disk.");
        }
        Map<LocalServer, ProcessHandle> running = running();
        saveState(state.withServers(state.servers().stream()
                .filter(s -> running.containsKey(s)
                        || topology.clusters().stream()
                                .filter(c -> c.name().equals(s.cluster()))
                                .flatMap(ClusterModel::all)
                                .anyMatch(m -> m.name().equals(s.name()) && m.role() == s.role()))
                .toList()));
    }

    private static String claimFreeNetwork(LabHome home, Path directory) throws LocalServerException {
        Optional<Namespaces> abandoned = Namespaces.findOwnedBy(directory);
        if (abandoned.isPresent()) {
            abandoned.get().down(); // left by a lab whose state is gone
        }
        List<String> used = home.all().stream()
                .map(LabState::network)
                .filter(n -> n != null)
                .toList();
        for (int i = 0; i < 256; i++) {
            String network = Namespaces.network(i);
            if (!used.contains(network) && new Namespaces(network, null).tryClaim(directory)) {
                return network;
            }
        }
        throw LocalServerException.refused("All 256 networks for labs are taken. End a lab with `stretchc lab down`.");
    }

    private static void checkSameContent(LabState existing, LabState wanted, LabPlan spec) throws LocalServerException {
        boolean sameServers = existing.servers().equals(wanted.servers());
        boolean sameDistance = Objects.equals(existing.distance(), wanted.distance());
        if (existing.digest().equals(wanted.digest())
                && sameServers
                && sameDistance
                && spec.useNamespaces() == (existing.network() != null)) {
            return;
        }
        throw LocalServerException.refused("A lab `" + existing.name() + "` exists already, made from "
                + existing.topology() + ", and "
                + (!existing.digest().equals(wanted.digest())
                        ? "its configurations differ"
                        : sameServers ? "its sites are another distance apart" : "its servers run other versions")
                + ". End it with `stretchc lab down --lab " + existing.name()
                + "`, or name this one differently with `--name`.");
    }

    /** Opens a lab in order to change it. */
    public static Lab open(LabHome home, LabName name, Map<String, String> environment) throws LocalServerException {
        Closeable lock = home.lock(name);
        try {
            LabState state = home.find(name)
                    .orElseThrow(() -> LocalServerException.invalid("There is no lab `" + name + "` on this machine."));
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
            for (ConfigFile file : files) {
                Path path = configuration.resolve(file.path());
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.text());
            }
            Files.createDirectories(home.directory(state.name()).resolve("logs"));
            Files.createDirectories(home.directory(state.name()).resolve("stores"));
        } catch (IOException e) {
            throw LocalServerException.unreachable(
                    "The configurations cannot be written to " + configuration + ". Check the space on the disk.");
        }
    }

    /** Writes the leaf node key beside the accounts of every cluster. Only leaf clusters include it. */
    private void writeLeafKeys(LabPlan.Key key) throws LocalServerException {
        List<Path> clusters = state.servers().stream()
                .map(s -> s.configuration().resolveSibling("..").normalize())
                .distinct()
                .toList();
        for (Path cluster : clusters) {
            Path file = cluster.resolve(LabTopology.LEAF_KEY_FILE);
            try {
                if (!Files.exists(file)) {
                    Files.createFile(file, OwnerOnly.file());
                }
                Files.writeString(file, "nkey: \"" + key.seed() + "\"\n", StandardOpenOption.TRUNCATE_EXISTING);
            } catch (IOException e) {
                throw LocalServerException.unreachable(file + " cannot be written.");
            }
        }
    }

    /** Returns the running processes. */
    public Map<LocalServer, ProcessHandle> running() {
        return Processes.of(state.servers());
    }

    /**
     * Starts those of the servers that do not run. Their stores stay as they are.
     *
     * @return the servers that were started
     * @throws LabFault before any server is started, when one of them cannot be
     */
    public List<LocalServer> start(List<LocalServer> servers) throws LocalServerException {
        Map<LocalServer, ProcessHandle> running = running();
        List<LocalServer> stopped = servers.stream()
                .filter(s -> !running.containsKey(s))
                .filter(s -> running.keySet().stream() // a replacement that the topology declares as a server by now
                        .noneMatch(r -> r.role() == Role.REPLACEMENT && r.name().equals(s.name())))
                .toList();
        for (LocalServer server : stopped) {
            for (LocalServer other : running.keySet()) {
                if (other.name().equals(server.name()) && other.cluster().equals(server.cluster())) {
                    throw LocalServerException.refused(
                            other.role() == Role.SERVER
                                    ? "`" + server.name() + "` runs, and the meta group would take both for one member."
                                    : "A " + other.role().title() + " runs under the name `" + server.name()
                                            + "`, and the meta group would take both for one member. `stretchc plan` says"
                                            + " how `" + server.name() + "` comes back.");
                }
            }
            if (server.namespace() == null) {
                checkPortsFree(server, running.keySet());
            }
        }
        Path directory = home.directory(state.name());
        var processes = new LinkedHashMap<LocalServer, Process>();
        for (LocalServer server : stopped) {
            hadStoreAtFirstStart.putIfAbsent(server, Files.isDirectory(server.store()));
            processes.put(server, Processes.start(server, directory, serverEnvironment()));
        }
        Processes.awaitTakenOver(processes);
        return stopped;
    }

    /** Returns whether a server had a store when {@link #start} first started it, and so ran before. */
    public boolean hasRunBefore(LocalServer server) {
        return hadStoreAtFirstStart.getOrDefault(server, false);
    }

    private Map<String, String> serverEnvironment() {
        var variables = new LinkedHashMap<String, String>();
        for (String name : state.variables()) {
            String fromEnvironment = environment.getOrDefault(name, "");
            variables.put(name, fromEnvironment.isEmpty() ? state.password() : fromEnvironment);
        }
        variables.put(LabTopology.PASSWORD_VARIABLE, state.password());
        return variables;
    }

    private static void checkPortsFree(LocalServer server, Collection<LocalServer> running)
            throws LocalServerException {
        for (LocalServer other : running) {
            if (!Collections.disjoint(other.ports(), server.ports())) {
                throw LocalServerException.refused(
                        other.role() == Role.REPLACEMENT
                                ? "`" + other.name() + "` runs in the place of `" + server.name()
                                        + "`, and uses its ports: keep `" + server.name() + "` off."
                                : "The " + other.role().title() + " `" + other.name() + "` runs and uses the ports of `"
                                        + server.name() + "`: kill it first.");
            }
        }
        for (int port : server.ports()) {
            if (isPortInUse(server.host(), port)) {
                throw LocalServerException.refused(
                        "Port " + port + " of `" + server.name() + "` is used by another program on this machine. End"
                                + " that program, or make the lab with `--ports"
                                + " 14000`, which uses ports from 14000 up.");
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

    /** The names of the clusters that run on this machine and to which the gateways of a lab lead. */
    public static List<String> connected(ResolvedTopology topology) {
        ClusterModel cluster = topology.backbone();
        return Stream.ofNullable(LabTopology.localGateway(cluster))
                .flatMap(g -> g.others(cluster.name()).stream())
                .filter(o -> o.hosts().stream()
                        .anyMatch(h ->
                                isPortInUse(Layout.LOOPBACK, Integer.parseInt(h.substring(h.lastIndexOf(':') + 1)))))
                .map(GatewaySpec.Remote::name)
                .toList();
    }

    /**
     * Deletes the stores of servers, as replacing their disks does.
     *
     * @throws LabFault when one of them runs; nothing is deleted then
     */
    public void wipe(List<LocalServer> servers) throws LocalServerException {
        checkStopped(servers);
        for (LocalServer server : servers) {
            SmallDisk.unmount(server.store());
            LabHome.delete(server.store());
        }
    }

    /**
     * Moves the stores of servers to disks that are almost full, or back to one with room.
     *
     * @throws LabFault when one of them runs, or this machine does not permit it
     */
    public void fill(List<LocalServer> servers, boolean room) throws LocalServerException {
        checkStopped(servers);
        for (LocalServer server : servers) {
            if (room) {
                SmallDisk.unmount(server.store());
            } else {
                SmallDisk.mount(server.store());
            }
        }
    }

    /** Returns whether this machine permits {@link #fill}. */
    public static boolean canFill() {
        return SmallDisk.canMount();
    }

    private static void checkStopped(List<LocalServer> servers) throws LocalServerException {
        for (LocalServer server : Processes.of(servers).keySet()) {
            throw LocalServerException.refused("Server `" + server.name()
                    + "` runs, and until it is stopped, its store and its release stay. Run `stretchc lab kill "
                    + server.name() + "` first.");
        }
    }

    /**
     * Cuts the traffic between two groups of servers, in addition to existing cuts.
     *
     * @throws LabFault when the lab has no networks of its own, or a server is in both groups
     */
    public void partition(List<LocalServer> side, List<LocalServer> otherSide) throws LocalServerException {
        Namespaces network = network();
        var cuts = new LinkedHashSet<>(state.cuts());
        for (LocalServer server : side) {
            for (LocalServer peer : otherSide) {
                if (server.equals(peer)) {
                    throw LocalServerException.invalid(
                            "Server `" + server.name() + "` cannot be on both sides of a cut.");
                }
                cuts.add(List.of(server.label(), peer.label()));
            }
        }
        saveState(state.withPartitions(new ArrayList<>(cuts)));
        for (LocalServer server : side) {
            for (LocalServer peer : otherSide) {
                network.cut(server.host(), peer.host());
            }
        }
    }

    /** Removes all cuts. Returns how many there were. */
    public int heal() throws LocalServerException {
        Namespaces network = network();
        for (LocalServer server : state.servers()) {
            network.heal(server.host());
        }
        int cuts = state.cuts().size();
        saveState(state.withPartitions(List.of()));
        return cuts;
    }

    private Namespaces network() throws LocalServerException {
        String network = state.network();
        if (network == null) {
            throw LocalServerException.refused(
                    "The servers of this lab share the loopback interface, which cannot be cut. Make the lab with"
                            + " `stretchc lab up TOPOLOGY --netns`, as root on Linux.");
        }
        return new Namespaces(network, state.distance());
    }

    /**
     * Gives a server that does not run, and the reserves of its site, another release. Returns the server as it starts from
     * now on.
     *
     * @throws LabFault when it runs
     */
    public LocalServer change(LocalServer server, ServerVersion version, Path binary) throws LocalServerException {
        checkStopped(List.of(server));
        saveState(state.withServers(state.servers().stream()
                .map(s -> s.equals(server) || isStandbyInSameSite(s, server) ? s.on(version, binary) : s)
                .toList()));
        return server.on(version, binary);
    }

    private static boolean isStandbyInSameSite(LocalServer reserve, LocalServer server) {
        return reserve.role() != Role.SERVER
                && reserve.cluster().equals(server.cluster())
                && Objects.equals(reserve.site(), server.site());
    }

    private void saveState(LabState newState) throws LocalServerException {
        home.stateFile(newState.name()).write(newState);
        state = newState;
    }

    /**
     * Ends all processes of the lab and deletes all its files.
     *
     * @return how many processes ran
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
    public static List<String> log(LocalServer server, int lines) {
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

    /** Returns the servers of the clusters, without reserves. */
    public static List<LocalServer> members(LabState state) {
        return state.servers().stream().filter(s -> s.role() == Role.SERVER).toList();
    }

    private static void releaseLock(Closeable lock) {
        try {
            lock.close();
        } catch (IOException e) {
            // the end of the process releases it
        }
    }

    @Override
    public void close() {
        releaseLock(lock);
    }
}
