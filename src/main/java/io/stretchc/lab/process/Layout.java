package io.stretchc.lab.process;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.Ports;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The addresses and ports of a lab's servers on this machine, one for each configuration. */
record Layout(Map<String, Place> places) {
    /** The address of all servers, unless each has a network of its own. */
    static final String LOOPBACK = "127.0.0.1";

    private static final int LAST_PORT = 65_535;
    private static final int MOST_HOSTS = 250;

    /**
     * Where one server listens.
     *
     * @param store where it keeps its data; null for the usual directory
     */
    record Place(String host, Ports ports, @Nullable Path store) {
        Place(String host, Ports ports) {
            this(host, ports, null);
        }
    }

    Place of(ClusterModel cluster, ServerModel server) {
        return Objects.requireNonNull(places.get(key(cluster, server)));
    }

    /** Chooses a place for each server; the text is its configuration. A replacement has the ports of the server that it replaces. */
    private static Layout of(List<ClusterModel> clusters, BiFunction<String, ServerModel, Place> choice) {
        var places = new LinkedHashMap<String, Place>();
        for (ClusterModel cluster : clusters) {
            cluster.all().forEach(s -> places.put(key(cluster, s), choice.apply(key(cluster, s), s)));
            for (ServerModel replacement : cluster.reserves(Role.REPLACEMENT)) {
                cluster.servers().stream()
                        .filter(s ->
                                s.host().equals(replacement.host()) && s.ports().equals(replacement.ports()))
                        .forEach(s -> places.computeIfPresent(
                                key(cluster, replacement),
                                (k, own) -> new Place(
                                        own.host(),
                                        Objects.requireNonNull(places.get(key(cluster, s)))
                                                .ports(),
                                        own.store())));
            }
        }
        return new Layout(places);
    }

    /** Returns the ports of the topology on the loopback interface. */
    static Layout declared(List<ClusterModel> clusters) throws LocalServerException {
        var taken = new TreeMap<Integer, String>();
        for (ServerModel server : clusters.stream().flatMap(ClusterModel::all).toList()) {
            // a replacement has the ports of the server that it replaces
            boolean alone = server.role() == Role.SERVER || server.role() == Role.ARBITER;
            for (int port : alone ? new TreeSet<>(server.ports().byPurpose().values()) : new TreeSet<Integer>()) {
                String other = taken.put(port, server.name().text());
                if (other != null) {
                    throw LocalServerException.invalid(
                            "Servers `" + other + "` and `" + server.name() + "` both have port " + port
                                    + ", which works on separate machines but not in a lab on this one. Pass `--ports 14000` to"
                                    + " use ports from 14000 up, or `--netns` for separate networks.");
                }
            }
        }
        return of(clusters, (file, server) -> new Place(LOOPBACK, server.ports()));
    }

    /** Returns ports counted up from a first one, on the loopback interface. */
    static Layout from(int first, List<ClusterModel> clusters) throws LocalServerException {
        var next = new AtomicInteger(first);
        Layout layout = of(
                clusters, (file, server) -> new Place(LOOPBACK, server.ports().with(p -> next.getAndIncrement())));
        enough(first, next.get());
        return layout;
    }

    /**
     * Returns the places of a lab that changes: its servers stay where they are, and new ones get free places of the same kind. A
     * lab that uses the ports of its topology goes on to do so, also where they change.
     */
    static Layout changed(LabState before, List<ClusterModel> clusters) throws LocalServerException {
        var here = new TreeMap<String, LocalServer>();
        int last = 0;
        int hosts = 0;
        for (LocalServer s : before.servers()) {
            Path file = s.configuration();
            here.put(file.subpath(file.getNameCount() - 3, file.getNameCount()).toString(), s);
            last = Math.max(last, s.ports().stream().max(Integer::compare).orElse(0));
            hosts = Math.max(hosts, Integer.parseInt(s.host().substring(s.host().lastIndexOf('.') + 1)));
        }
        boolean declared = before.network() != null
                || clusters.stream()
                        .anyMatch(c -> c.servers().stream().anyMatch(s -> {
                            LocalServer old = here.get(key(c, s));
                            return old != null
                                    && old.ports()
                                            .equals(List.copyOf(
                                                    s.ports().byPurpose().values()));
                        }));
        var next = new AtomicInteger(last + 1);
        var host = new AtomicInteger(hosts);
        Layout layout = of(clusters, (file, server) -> {
            LocalServer replacement = here.get(ofReplacement(file));
            LocalServer old = here.getOrDefault(file, replacement); // which is declared as an ordinary server by now
            IntSupplier from = old != null
                            && old.ports().size() == server.ports().byPurpose().size()
                    ? old.ports().iterator()::next
                    : next::getAndIncrement;
            Ports ports = declared ? server.ports() : server.ports().with(p -> from.getAsInt());
            return new Place(
                    before.network() == null
                            ? LOOPBACK
                            : old != null ? old.host() : before.network() + host.incrementAndGet(),
                    ports,
                    old == null ? null : old.store());
        });
        enough(last + 1, next.get());
        return layout;
    }

    private static void enough(int first, int next) throws LocalServerException {
        if (next > LAST_PORT) {
            throw LocalServerException.invalid(
                    "From port " + first + " up there are not enough ports for all servers. Begin with a lower port.");
        }
    }

    /** Returns an address for each server in a network of 256 addresses, with the ports of the topology. */
    static Layout networks(String network, List<ClusterModel> clusters) throws LocalServerException {
        var next = new AtomicInteger();
        Layout layout = of(clusters, (file, server) -> new Place(network + next.incrementAndGet(), server.ports()));
        if (next.get() > MOST_HOSTS) {
            throw LocalServerException.invalid(next + " servers do not fit into one network of " + MOST_HOSTS + ".");
        }
        return layout;
    }

    /** Returns whether the topology itself puts all servers on the loopback interface. */
    static boolean local(List<ClusterModel> clusters) {
        return clusters.stream()
                .flatMap(ClusterModel::all)
                .map(ServerModel::host)
                .allMatch(HostPort::loopback);
    }

    /** The file that a server had while it was a replacement. */
    static String ofReplacement(String file) {
        return file.replace("/" + Role.SERVER.directory() + "/", "/" + Role.REPLACEMENT.directory() + "/");
    }

    private static String key(ClusterModel cluster, ServerModel server) {
        return cluster.directory() + "/" + server.file();
    }
}
