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
record Layout(Map<String, Endpoint> endpoints) {
    /** The address of all servers, unless each has a network of its own. */
    static final String LOOPBACK = "127.0.0.1";

    private static final int MAX_PORT = 65_535;
    private static final int MAX_HOSTS = 250;

    /**
     * Where one server listens.
     *
     * @param store where it keeps its data; null for the usual directory
     */
    record Endpoint(String host, Ports ports, @Nullable Path store) {
        Endpoint(String host, Ports ports) {
            this(host, ports, null);
        }
    }

    Endpoint of(ClusterModel cluster, ServerModel server) {
        return Objects.requireNonNull(endpoints.get(configurationPath(cluster, server)));
    }

    /** Chooses a place for each server; the text is its configuration. A replacement has the ports of the server that it replaces. */
    private static Layout of(List<ClusterModel> clusters, BiFunction<String, ServerModel, Endpoint> choice) {
        var endpoints = new LinkedHashMap<String, Endpoint>();
        for (ClusterModel cluster : clusters) {
            cluster.all()
                    .forEach(s -> endpoints.put(
                            configurationPath(cluster, s), choice.apply(configurationPath(cluster, s), s)));
            for (ServerModel replacement : cluster.reserves(Role.REPLACEMENT)) {
                cluster.servers().stream()
                        .filter(s ->
                                s.host().equals(replacement.host()) && s.ports().equals(replacement.ports()))
                        .forEach(s -> endpoints.computeIfPresent(
                                configurationPath(cluster, replacement),
                                (k, endpoint) -> new Endpoint(
                                        endpoint.host(),
                                        Objects.requireNonNull(endpoints.get(configurationPath(cluster, s)))
                                                .ports(),
                                        endpoint.store())));
            }
        }
        return new Layout(endpoints);
    }

    /** Returns the ports of the topology on the loopback interface. */
    static Layout withDeclaredPorts(List<ClusterModel> clusters) throws LocalServerException {
        var taken = new TreeMap<Integer, String>();
        for (ServerModel server : clusters.stream().flatMap(ClusterModel::all).toList()) {
            // a replacement has the ports of the server that it replaces
            boolean hasOwnPorts = server.role() == Role.SERVER || server.role() == Role.ARBITER;
            for (int port :
                    hasOwnPorts ? new TreeSet<>(server.ports().byPurpose().values()) : new TreeSet<Integer>()) {
                String other = taken.put(port, server.name().text());
                if (other != null) {
                    throw LocalServerException.invalid(
                            "Servers `" + other + "` and `" + server.name() + "` both have port " + port
                                    + ", which works on separate machines but not in a lab on this one. Pass `--ports 14000` to"
                                    + " use ports from 14000 up, or `--netns` for separate networks.");
                }
            }
        }
        return of(clusters, (file, server) -> new Endpoint(LOOPBACK, server.ports()));
    }

    /** Returns ports counted up from a first one, on the loopback interface. */
    static Layout withPortsFrom(int firstPort, List<ClusterModel> clusters) throws LocalServerException {
        var next = new AtomicInteger(firstPort);
        Layout layout = of(
                clusters,
                (file, server) -> new Endpoint(LOOPBACK, server.ports().with(p -> next.getAndIncrement())));
        checkPortRange(firstPort, next.get());
        return layout;
    }

    /**
     * Returns the places of a lab that changes: its servers stay where they are, and new ones get free places of the same kind. A
     * lab that uses the ports of its topology goes on to do so, also where they change.
     */
    static Layout afterChange(LabState lab, List<ClusterModel> clusters) throws LocalServerException {
        var existing = new TreeMap<String, LocalServer>();
        int highestPort = 0;
        int highestHost = 0;
        for (LocalServer s : lab.servers()) {
            Path file = s.configuration();
            existing.put(
                    file.subpath(file.getNameCount() - 3, file.getNameCount()).toString(), s);
            highestPort = Math.max(
                    highestPort, s.ports().stream().max(Integer::compare).orElse(0));
            highestHost = Math.max(
                    highestHost, Integer.parseInt(s.host().substring(s.host().lastIndexOf('.') + 1)));
        }
        boolean usesDeclaredPorts = lab.network() != null
                || clusters.stream()
                        .anyMatch(c -> c.servers().stream().anyMatch(s -> {
                            LocalServer old = existing.get(configurationPath(c, s));
                            return old != null
                                    && old.ports()
                                            .equals(List.copyOf(
                                                    s.ports().byPurpose().values()));
                        }));
        var next = new AtomicInteger(highestPort + 1);
        var host = new AtomicInteger(highestHost);
        Layout layout = of(clusters, (file, server) -> {
            LocalServer replacement = existing.get(replacementFileOf(file));
            LocalServer old =
                    existing.getOrDefault(file, replacement); // which is declared as an ordinary server by now
            IntSupplier from = old != null
                            && old.ports().size() == server.ports().byPurpose().size()
                    ? old.ports().iterator()::next
                    : next::getAndIncrement;
            Ports ports = usesDeclaredPorts ? server.ports() : server.ports().with(p -> from.getAsInt());
            return new Endpoint(
                    lab.network() == null
                            ? LOOPBACK
                            : old != null ? old.host() : lab.network() + host.incrementAndGet(),
                    ports,
                    old == null ? null : old.store());
        });
        checkPortRange(highestPort + 1, next.get());
        return layout;
    }

    private static void checkPortRange(int firstPort, int next) throws LocalServerException {
        if (next > MAX_PORT) {
            throw LocalServerException.invalid("From port " + firstPort
                    + " up there are not enough ports for all servers. Begin with a lower port.");
        }
    }

    /** Returns an address for each server in a network of 256 addresses, with the ports of the topology. */
    static Layout withNamespaces(String network, List<ClusterModel> clusters) throws LocalServerException {
        var next = new AtomicInteger();
        Layout layout = of(clusters, (file, server) -> new Endpoint(network + next.incrementAndGet(), server.ports()));
        if (next.get() > MAX_HOSTS) {
            throw LocalServerException.invalid(next + " servers do not fit into one network of " + MAX_HOSTS + ".");
        }
        return layout;
    }

    /** Returns whether the topology itself puts all servers on the loopback interface. */
    static boolean isAllLoopback(List<ClusterModel> clusters) {
        return clusters.stream()
                .flatMap(ClusterModel::all)
                .map(ServerModel::host)
                .allMatch(HostPort::loopback);
    }

    /** The file that a server had while it was a replacement. */
    static String replacementFileOf(String file) {
        return file.replace("/" + Role.SERVER.directory() + "/", "/" + Role.REPLACEMENT.directory() + "/");
    }

    private static String configurationPath(ClusterModel cluster, ServerModel server) {
        return cluster.directory() + "/" + server.file();
    }
}
