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
 * The network of a lab: a network namespace for each server, all connected to one bridge. Any two servers can be
 * partitioned while an observer outside still reaches both. Needs Linux and the right to administer networks.
 *
 * <p>A partition is a blackhole route on both sides: packets vanish, and no connection is closed.
 *
 * <p>If the lab has a distance, each site has its own bridge, and a {@link WanLink} connects each pair of sites.
 * Commands on the host are attached to the site of the first server. One more namespace is for clients: it is attached
 * to every site, and so reaches each server without delay.
 *
 * <p>Interface names consist of the main bridge's name and a letter: {@code s} for the bridge of a site, {@code w} for
 * a WAN link, {@code v} for a server, {@code c} for the clients, and {@code o} and {@code p} for the host.
 */
final class Namespaces {
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);
    private static final int HASH_LENGTH = 7;
    private static final String BRIDGE_PREFIX = "stc";

    private final String network;
    private final String bridge;
    private final @Nullable WanProfile distance;

    /**
     * Describes a network, without creating anything.
     *
     * @param network the first three octets of its addresses with a trailing dot, such as {@code 10.213.0.}
     * @param distance the simulated network between the sites; null for none
     */
    Namespaces(String network, @Nullable WanProfile distance) {
        this.network = network;
        this.bridge = BRIDGE_PREFIX + network.split("\\.", -1)[2];
        this.distance = distance;
    }

    /** Returns the network with a number from 0 to 255. */
    static String network(int number) {
        return "10.213." + number + ".";
    }

    /**
     * Claims the network for the lab in a directory, and returns whether it was free. Creating the bridge is atomic.
     */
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

    /**
     * Finds the network of the lab in a directory by the alias of its bridge, which works even if the lab's state is
     * lost.
     */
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
        tryClaim(directory); // The lab may own the network already.
        var sites = new TreeSet<String>();
        servers.forEach(s -> sites.add(s.location()));
        if (distance != null) {
            connectSites(sites, distance);
            if (!hasLink(bridge + "o")) {
                runOrFail("ip link add %s type veth peer name %s", bridge + "o", bridge + "p");
                attach(bridge + "o", bridge);
                attach(bridge + "p", siteBridge(servers.get(0).location()));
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

    /** Creates a bridge for each site, and a WAN link for each pair of sites. */
    private void connectSites(SortedSet<String> sites, WanProfile profile) throws LocalServerException {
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
        attach(hostLink, distance == null ? bridge : siteBridge(server.location()));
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
                attachIsolated(hostLink, siteBridge(site));
                runOrFail("ip -n %s addr add %s/32 dev %s", namespace, clientAddress, shortHash(site));
                runOrFail("ip -n %s link set %s up", namespace, shortHash(site));
            }
        }
        for (LocalServer server : servers) {
            runOrFail(
                    "ip -n %s route replace %s/32 dev %s src %s",
                    namespace, server.host(), shortHash(server.location()), clientAddress);
        }
    }

    private String siteBridge(String site) {
        return bridge + "s" + shortHash(site);
    }

    /** Shortens a name, because that of a network interface has at most 15 characters. */
    private static String shortHash(String text) {
        return Sha256.hex(text).substring(0, HASH_LENGTH);
    }

    /** Attaches a network interface to a bridge. */
    private static void attach(String link, String bridge) throws LocalServerException {
        runOrFail("ip link set %s master %s", link, bridge);
        runOrFail("ip link set %s up", link);
    }

    /**
     * Attaches an interface that cannot reach other isolated ones, so that no site forwards packets between two others.
     */
    static void attachIsolated(String link, String bridge) throws LocalServerException {
        runOrFail("ip link set %s master %s", link, bridge);
        runOrFail("ip link set %s type bridge_slave isolated on", link);
        runOrFail("ip link set %s up", link);
    }

    /** Drops the traffic between two addresses, in both directions. */
    void cut(String one, String other) throws LocalServerException {
        runOrFail("ip -n %s route replace blackhole %s/32", namespaceOf(one), other);
        runOrFail("ip -n %s route replace blackhole %s/32", namespaceOf(other), one);
    }

    /** Removes all blackhole routes of the server at an address. */
    void heal(String host) throws LocalServerException {
        run("ip -n %s route flush type blackhole", namespaceOf(host));
    }

    /** Removes the network and kills every process in it. Missing parts are not an error. */
    void down() throws LocalServerException {
        WanLink.killVdeProcesses(bridge + "w");
        // Deleting a namespace removes its links asynchronously, and their names would stay taken until then.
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
        run("ip link del %s", bridge); // Last, because this frees the network for another lab.
    }

    /** Extracts the name from a line of {@code ip -o link}, such as {@code 7: stc0v1@if2: <BROADCAST>}. */
    private static String parseLinkName(String line) {
        return line.split(": ", 3)[1].split("@", 2)[0];
    }

    private static List<String> listNamespaces() throws LocalServerException {
        return run("ip netns list").out().lines().map(l -> l.split(" ", -1)[0]).toList();
    }

    static boolean hasLink(String link) throws LocalServerException {
        return run("ip link show %s", link).isSuccess();
    }

    @FormatMethod
    static void runOrFail(String command, Object... values) throws LocalServerException {
        ProcessResult result = run(command, values);
        if (!result.isSuccess()) {
            throw LocalServerException.refused(
                    "cannot create the lab's network\n\n`" + command.formatted(values) + "` failed: "
                            + result.failureReason()
                            + "\n\n"
                            + "`--netns` needs Linux, iproute2 and root. Without `--netns`, the lab works but"
                            + " cannot be partitioned.");
        }
    }

    /** Runs a command template. It is split at its own spaces only, so a value with spaces stays one argument. */
    static ProcessResult run(String command, Object... values) {
        return ProcessRunner.run(
                COMMAND_TIMEOUT, command.replace(' ', '\n').formatted(values).split("\n", -1));
    }
}
