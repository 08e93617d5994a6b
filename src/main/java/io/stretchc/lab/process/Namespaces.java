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
 * <p>In a lab with a distance each site has a bridge of its own, and a {@link Cable} leads from each to each other one.
 * Commands are beside the site of the first server. One more namespace is for clients: it is connected to every site,
 * and reaches each server directly.
 */
final class Namespaces {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int SHORT = 7;
    private static final String BRIDGE = "stc";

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
        this.bridge = BRIDGE + network.split("\\.", -1)[2];
        this.distance = distance;
    }

    /** Returns the network with a number from 0 to 255. */
    static String network(int number) {
        return "10.213." + number + ".";
    }

    /** Takes the network for the lab of this directory. Returns whether it was free: only one of several labs gets it. */
    boolean take(Path directory) throws LocalServerException {
        if (exists(bridge)) {
            return false;
        }
        try {
            must("ip link add %s type bridge", bridge);
        } catch (LocalServerException e) {
            if (exists(bridge)) {
                return false;
            }
            throw e;
        }
        must("ip link set %s alias %s", bridge, mark(directory));
        must("ip addr add %s254/24 dev %s", network, bridge);
        must("ip link set %s up", bridge);
        return true;
    }

    /** Returns the network that the lab of a directory made, also when its state is lost. */
    static Optional<Namespaces> of(Path directory) throws LocalServerException {
        String mark = "alias " + mark(directory);
        return run("ip -o link")
                .out()
                .lines()
                .filter(l -> l.contains(mark))
                .map(l -> Integer.parseInt(link(l).substring(BRIDGE.length())))
                .map(number -> new Namespaces(network(number), null))
                .findFirst();
    }

    private static String mark(Path directory) {
        return "stretchc-" + Sha256.hex(directory.toString());
    }

    /** Returns the name of the namespace of the server at an address. */
    static String name(String host) {
        return "stretchc-" + host.replace('.', '-');
    }

    /** Returns the name of the namespace for clients in a lab with a distance. */
    static String clients(String network) {
        return name(network) + "clients";
    }

    /** Creates the missing parts of the network, for the lab of this directory. */
    void up(List<LocalServer> servers, Path directory) throws LocalServerException {
        take(directory); // unless the lab has it already
        var places = new TreeSet<String>();
        servers.forEach(s -> places.add(s.place()));
        if (distance != null) {
            connect(places, distance);
            if (!exists(bridge + "o")) {
                must("ip link add %s type veth peer name %s", bridge + "o", bridge + "p");
                plug(bridge + "o", bridge, false);
                plug(bridge + "p", bridge(servers.get(0).place()), false);
            }
        }
        List<String> present = names();
        for (LocalServer server : servers) {
            String namespace = name(server.host());
            if (!present.contains(namespace)) {
                add(namespace, server);
            }
        }
        if (distance != null) {
            admitClients(servers, places, present);
        }
    }

    /** Gives each site a bridge, and each two sites a cable. */
    private void connect(SortedSet<String> places, Distance far) throws LocalServerException {
        for (String place : places) {
            if (!exists(bridge(place))) {
                must("ip link add %s type bridge", bridge(place));
                must("ip link set %s up", bridge(place));
            }
            for (String other : places.headSet(place)) {
                new Cable(bridge + "w" + hash(other + "\n" + place)).lay(bridge(other), bridge(place), far);
            }
        }
    }

    private void add(String namespace, LocalServer server) throws LocalServerException {
        String outside = bridge + "v" + server.host().substring(network.length());
        must("ip netns add %s", namespace);
        must("ip link add %s type veth peer name eth0 netns %s", outside, namespace);
        plug(outside, distance == null ? bridge : bridge(server.place()), false);
        must("ip -n %s addr add %s/24 dev eth0", namespace, server.host());
        must("ip -n %s link set lo up", namespace);
        must("ip -n %s link set eth0 up", namespace);
    }

    private void admitClients(List<LocalServer> servers, SortedSet<String> places, List<String> present)
            throws LocalServerException {
        String namespace = clients(network);
        String own = network + "253";
        if (!present.contains(namespace)) {
            must("ip netns add %s", namespace);
            must("ip -n %s link set lo up", namespace);
        }
        for (String place : places) {
            String outside = bridge + "c" + hash(place);
            if (!exists(outside)) {
                must("ip link add %s type veth peer name %s netns %s", outside, hash(place), namespace);
                plug(outside, bridge(place), true);
                must("ip -n %s addr add %s/32 dev %s", namespace, own, hash(place));
                must("ip -n %s link set %s up", namespace, hash(place));
            }
        }
        for (LocalServer server : servers) {
            must("ip -n %s route replace %s/32 dev %s src %s", namespace, server.host(), hash(server.place()), own);
        }
    }

    private String bridge(String place) {
        return bridge + "s" + hash(place);
    }

    /** A short name: that of a network interface has at most 15 characters. */
    private static String hash(String text) {
        return Sha256.hex(text).substring(0, SHORT);
    }

    /**
     * Connects a network interface to a bridge.
     *
     * @param alone whether it reaches only interfaces that are not alone: packets from one site do not go on to a third
     */
    static void plug(String link, String bridge, boolean alone) throws LocalServerException {
        must("ip link set %s master %s", link, bridge);
        if (alone) {
            must("ip link set %s type bridge_slave isolated on", link);
        }
        must("ip link set %s up", link);
    }

    /** Cuts the traffic between two addresses, in both directions. */
    void cut(String one, String other) throws LocalServerException {
        must("ip -n %s route replace blackhole %s/32", name(one), other);
        must("ip -n %s route replace blackhole %s/32", name(other), one);
    }

    /** Removes all cuts at an address. */
    void heal(String host) throws LocalServerException {
        run("ip -n %s route flush type blackhole", name(host));
    }

    /** Removes the network and ends every process in it. Parts that are gone already are not an error. */
    void down() throws LocalServerException {
        Cable.cut(bridge + "w");
        // a namespace removes its links later, and their names stay taken until then
        Pattern mine = Pattern.compile(bridge + "\\D.*");
        for (String line : run("ip -o link").out().lines().toList()) {
            if (mine.matcher(link(line)).matches()) {
                run("ip link del %s", link(line));
            }
        }
        for (String namespace : names()) {
            if (namespace.startsWith(name(network))) {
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
    private static String link(String line) {
        return line.split(": ", 3)[1].split("@", 2)[0];
    }

    private static List<String> names() throws LocalServerException {
        return run("ip netns list").out().lines().map(l -> l.split(" ", -1)[0]).toList();
    }

    static boolean exists(String link) throws LocalServerException {
        return run("ip link show %s", link).ok();
    }

    @FormatMethod
    static void must(String command, Object... values) throws LocalServerException {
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
                PATIENCE, command.replace(' ', '\n').formatted(values).split("\n", -1));
    }
}
