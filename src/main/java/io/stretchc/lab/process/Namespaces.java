package io.stretchc.lab.process;

import com.google.errorprone.annotations.FormatMethod;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The networks of a lab: a network namespace for each server, all connected to one bridge. So the traffic between any
 * two servers can be cut while an observer outside still reaches both. Needs Linux and the right to administer
 * networks.
 *
 * <p>A cut is a blackhole route on both sides: packets vanish, as in a real partition, and no connection is closed.
 *
 * <p>In a lab with a distance each site has a bridge of its own, and a {@link WanLink} leads from each to each other one.
 * Commands are beside the site of the first server. One more namespace is for clients: it is connected to every site,
 * and reaches each server directly.
 */
final class Namespaces {
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);
    private static final int HASH_LENGTH = 7;
    private static final String BRIDGE_PREFIX = "stc";

    private final String network;
    private final String bridge;
    private final @Nullable Distance distance;

    /**
     * Creates the network of a lab.
     *
     * @param network the first three numbers of its addresses and the dot
     * @param distance between its sites; null if all servers are in one place
     */
    Namespaces(String network, @Nullable Distance distance) {
        this.network = network;
        this.bridge = BRIDGE_PREFIX + network.split("\\.", -1)[2];
        this.distance = distance;
    }

    /** Returns the network with a number from 0 to 255. */
    static String network(int number) {
        return "10.213." + number + ".";
    }

    /** Takes the network for the lab of this directory. Returns whether it was free: only one of several labs gets it. */
    boolean tryClaim(Path directory) throws LocalServerException {
        if (hasLink(bridge)) {
            return false;
        }
        try {
            runOrFail("ip link add %s type bridge", bridge);
        } catch (LocalServerException e) {
            if (hasLink(bridge)) {
                return false;
            }
            throw e;
        }
        runOrFail("ip link set %s alias %s", bridge, ownerAlias(directory));
        runOrFail("ip addr add %s254/24 dev %s", network, bridge);
        runOrFail("ip link set %s up", bridge);
        return true;
    }

    /** Returns the network that the lab of a directory made, also when its state is lost. */
    static Optional<Namespaces> findOwnedBy(Path directory) throws LocalServerException {
        String alias = "alias " + ownerAlias(directory);
        return run("ip -o link")
                .out()
                .lines()
                .filter(l -> l.contains(alias))
                .map(l -> Integer.parseInt(parseLinkName(l).substring(BRIDGE_PREFIX.length())))
                .map(number -> new Namespaces(network(number), null))
                .findFirst();
    }

    private static String ownerAlias(Path directory) {
        return "stretchc-" + Sha256.hex(directory.toString());
    }

    /** Returns the name of the namespace of the server at an address. */
    static String namespaceOf(String host) {
        return "stretchc-" + host.replace('.', '-');
    }

    /** Returns the name of the namespace for clients in a lab with a distance. */
    static String clientNamespace(String network) {
        return namespaceOf(network) + "clients";
    }

    /** Creates the missing parts of the network, for the lab of this directory. */
    void up(List<LocalServer> servers, Path directory) throws LocalServerException {
        tryClaim(directory); // unless the lab has it already
        var sites = new TreeSet<String>();
        servers.forEach(s -> sites.add(s.place()));
        if (distance != null) {
            connectSites(sites, distance);
            if (!hasLink(bridge + "o")) {
                runOrFail("ip link add %s type veth peer name %s", bridge + "o", bridge + "p");
                plug(bridge + "o", bridge, false);
                plug(bridge + "p", siteBridge(servers.get(0).place()), false);
            }
        }
        List<String> existingNamespaces = listNamespaces();
        for (LocalServer server : servers) {
            String namespace = namespaceOf(server.host());
            if (!existingNamespaces.contains(namespace)) {
                addServerNamespace(namespace, server);
            }
        }
        if (distance != null) {
            addClientNamespace(servers, sites, existingNamespaces);
        }
    }

    /** Gives each site a bridge, and each two sites a cable. */
    private void connectSites(SortedSet<String> sites, Distance profile) throws LocalServerException {
        for (String site : sites) {
            if (!hasLink(siteBridge(site))) {
                runOrFail("ip link add %s type bridge", siteBridge(site));
                runOrFail("ip link set %s up", siteBridge(site));
            }
            for (String other : sites.headSet(site)) {
                new WanLink(bridge + "w" + shortHash(other + "\n" + site))
                        .create(siteBridge(other), siteBridge(site), profile);
            }
        }
    }

    private void addServerNamespace(String namespace, LocalServer server) throws LocalServerException {
        String hostLink = bridge + "v" + server.host().substring(network.length());
        runOrFail("ip netns add %s", namespace);
        runOrFail("ip link add %s type veth peer name eth0 netns %s", hostLink, namespace);
        plug(hostLink, distance == null ? bridge : siteBridge(server.place()), false);
        runOrFail("ip -n %s addr add %s/24 dev eth0", namespace, server.host());
        runOrFail("ip -n %s link set lo up", namespace);
        runOrFail("ip -n %s link set eth0 up", namespace);
    }

    private void addClientNamespace(List<LocalServer> servers, SortedSet<String> sites, List<String> existingNamespaces)
            throws LocalServerException {
        String namespace = clientNamespace(network);
        String clientAddress = network + "253";
        if (!existingNamespaces.contains(namespace)) {
            runOrFail("ip netns add %s", namespace);
            runOrFail("ip -n %s link set lo up", namespace);
        }
        for (String site : sites) {
            String hostLink = bridge + "c" + shortHash(site);
            if (!hasLink(hostLink)) {
                runOrFail("ip link add %s type veth peer name %s netns %s", hostLink, shortHash(site), namespace);
                plug(hostLink, siteBridge(site), true);
                runOrFail("ip -n %s addr add %s/32 dev %s", namespace, clientAddress, shortHash(site));
                runOrFail("ip -n %s link set %s up", namespace, shortHash(site));
            }
        }
        for (LocalServer server : servers) {
            runOrFail(
                    "ip -n %s route replace %s/32 dev %s src %s",
                    namespace, server.host(), shortHash(server.place()), clientAddress);
        }
    }

    private String siteBridge(String site) {
        return bridge + "s" + shortHash(site);
    }

    /** A short name: that of a network interface has at most 15 characters. */
    private static String shortHash(String text) {
        return Sha256.hex(text).substring(0, HASH_LENGTH);
    }

    /**
     * Connects a network interface to a bridge.
     *
     * @param alone whether it reaches only interfaces that are not alone: packets from one site do not go on to a third
     */
    static void plug(String link, String bridge, boolean alone) throws LocalServerException {
        runOrFail("ip link set %s master %s", link, bridge);
        if (alone) {
            runOrFail("ip link set %s type bridge_slave isolated on", link);
        }
        runOrFail("ip link set %s up", link);
    }

    /** Cuts the traffic between two addresses, in both directions. */
    void cut(String one, String other) throws LocalServerException {
        runOrFail("ip -n %s route replace blackhole %s/32", namespaceOf(one), other);
        runOrFail("ip -n %s route replace blackhole %s/32", namespaceOf(other), one);
    }

    /** Removes all cuts at an address. */
    void heal(String host) throws LocalServerException {
        run("ip -n %s route flush type blackhole", namespaceOf(host));
    }

    /** Removes the network and ends every process in it. Parts that are gone already are not an error. */
    void down() throws LocalServerException {
        WanLink.killVdeProcesses(bridge + "w");
        // a namespace removes its links later, and their names stay taken until then
        Pattern ownLinks = Pattern.compile(bridge + "\\D.*");
        for (String line : run("ip -o link").out().lines().toList()) {
            if (ownLinks.matcher(parseLinkName(line)).matches()) {
                run("ip link del %s", parseLinkName(line));
            }
        }
        for (String namespace : listNamespaces()) {
            if (namespace.startsWith(namespaceOf(network))) {
                run("ip netns pids %s", namespace)
                        .out()
                        .lines()
                        .filter(l -> l.matches("\\d+"))
                        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                        .forEach(ProcessHandle::destroyForcibly);
                run("ip netns del %s", namespace);
            }
        }
        run("ip link del %s", bridge); // last, since another lab takes the network then
    }

    /** The name in a line of {@code ip -o link}, such as {@code 7: stc0v1@if2: <BROADCAST>}. */
    private static String parseLinkName(String line) {
        return line.split(": ", 3)[1].split("@", 2)[0];
    }

    private static List<String> listNamespaces() throws LocalServerException {
        return run("ip netns list").out().lines().map(l -> l.split(" ", -1)[0]).toList();
    }

    static boolean hasLink(String link) throws LocalServerException {
        return run("ip link show %s", link).ok();
    }

    @FormatMethod
    static void runOrFail(String command, Object... values) throws LocalServerException {
        ProcessResult result = run(command, values);
        if (!result.ok()) {
            throw LocalServerException.refused(
                    "The networks of the lab cannot be created on this machine (`" + command.formatted(values) + "`: "
                            + result.reason() + "). Network namespaces need Linux, iproute2 and the right to"
                            + " administer networks, which root has. Leave out `--netns` to make a lab that"
                            + " cannot be partitioned.");
        }
    }

    /** Runs a command with a value in each place {@code %s} of its words. */
    static ProcessResult run(String command, Object... values) {
        return ProcessRunner.run(
                COMMAND_TIMEOUT, command.replace(' ', '\n').formatted(values).split("\n", -1));
    }
}
