package io.stretchc.lab.process;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.Ports;
import io.stretchc.platform.text.Messages;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Assigns an address and ports on this machine to each server of a lab.
 *
 * @param endpoints by the relative path of the server's configuration, because a stand-in has the name of another
 *     server
 */
record Layout(Map<String, Endpoint> endpoints) {
    /** The address of all servers, unless each has a network namespace. */
    static final String LOOPBACK = "127.0.0.1";

    private static final int MAX_PORT = 65_535;
    private static final int MAX_HOSTS = 250;

    /**
     * Where one server listens.
     *
     * @param store the store that the server has already; null for the default directory
     */
    record Endpoint(String host, Ports ports, @Nullable Path store) {
        Endpoint(String host, Ports ports) {
            this(host, ports, null);
        }
    }

    private interface EndpointChooser {
        Endpoint choose(String configurationPath, ServerModel server);
    }

    Endpoint endpointOf(ClusterModel cluster, ServerModel server) {
        return Objects.requireNonNull(endpoints.get(configurationPath(cluster, server)));
    }

    /** A replacement that shares the ports of a server in the topology also shares them in the lab. */
    private static Layout assign(List<ClusterModel> clusters, EndpointChooser chooser) {
        var endpoints = new LinkedHashMap<String, Endpoint>();
        var layout = new Layout(endpoints);
        for (ClusterModel cluster : clusters) {
            for (ServerModel server : cluster.all().toList()) {
                String path = configurationPath(cluster, server);
                endpoints.put(path, chooser.choose(path, server));
            }
            for (ServerModel replacement : cluster.standbys(Role.REPLACEMENT)) {
                for (ServerModel server : cluster.servers()) {
                    if (server.host().equals(replacement.host())
                            && server.ports().equals(replacement.ports())) {
                        Endpoint own = layout.endpointOf(cluster, replacement);
                        Ports shared = layout.endpointOf(cluster, server).ports();
                        endpoints.put(
                                configurationPath(cluster, replacement), new Endpoint(own.host(), shared, own.store()));
                    }
                }
            }
        }
        return layout;
    }

    /** Uses the ports of the topology, on the loopback interface. */
    static Layout withDeclaredPorts(List<ClusterModel> clusters) throws LocalServerException {
        checkPortsDistinct(clusters);
        return assign(clusters, (path, server) -> new Endpoint(LOOPBACK, server.ports()));
    }

    /** Replacements and stand-ins are exempt, because they run only in the place of another server. */
    private static void checkPortsDistinct(List<ClusterModel> clusters) throws LocalServerException {
        List<ServerModel> servers = clusters.stream()
                .flatMap(ClusterModel::all)
                .filter(server -> server.role() == Role.SERVER || server.role() == Role.ARBITER)
                .toList();
        var serverByPort = new TreeMap<Integer, String>();
        for (ServerModel server : servers) {
            for (int port : new TreeSet<>(server.ports().byPurpose().values())) {
                String other = serverByPort.put(port, server.name().text());
                if (other != null) {
                    throw LocalServerException.invalid(Messages.format("""
                    servers `%s` and `%s` both use port %s

                    In a lab, they run on the same machine. Pass `--ports 14000` to assign consecutive
                    ports.""", other, server.name(), port));
                }
            }
        }
    }

    /** Uses consecutive ports, on the loopback interface. */
    static Layout withPortsFrom(int firstPort, List<ClusterModel> clusters) throws LocalServerException {
        var nextPort = new AtomicInteger(firstPort);
        Layout layout = assign(
                clusters,
                (path, server) ->
                        new Endpoint(LOOPBACK, server.ports().mapNumbers(port -> nextPort.getAndIncrement())));
        checkPortRange(firstPort, nextPort.get());
        return layout;
    }

    /** Gives each server its own address in a /24 network, with the ports of the topology. */
    static Layout withNamespaces(String network, List<ClusterModel> clusters) throws LocalServerException {
        var hosts = new AtomicInteger();
        Layout layout =
                assign(clusters, (path, server) -> new Endpoint(network + hosts.incrementAndGet(), server.ports()));
        if (hosts.get() > MAX_HOSTS) {
            throw LocalServerException.invalid(
                    "--netns supports at most " + MAX_HOSTS + " servers, but the topology has " + hosts);
        }
        return layout;
    }

    /**
     * Lays out the new topology of an existing lab. Its servers keep their endpoints, and new ones get free endpoints.
     * A lab that uses the ports of its topology continues to do so, even where they change.
     */
    static Layout afterChange(LabState lab, List<ClusterModel> clusters) throws LocalServerException {
        var chooser = new ChangeChooser(lab, clusters);
        int firstFreePort = chooser.nextPort;
        Layout layout = assign(clusters, chooser);
        checkPortRange(firstFreePort, chooser.nextPort);
        return layout;
    }

    /** Chooses the endpoints for {@link #afterChange}. */
    private static final class ChangeChooser implements EndpointChooser {
        private final List<LocalServer> existing;
        private final @Nullable String network;
        private final boolean usesDeclaredPorts;
        private int nextPort = 1;
        private int highestHost;

        ChangeChooser(LabState lab, List<ClusterModel> clusters) {
            existing = lab.servers();
            for (LocalServer server : existing) {
                for (int port : server.ports()) {
                    nextPort = Math.max(nextPort, port + 1);
                }
                String lastOctet = server.host().substring(server.host().lastIndexOf('.') + 1);
                highestHost = Math.max(highestHost, Integer.parseInt(lastOctet));
            }
            network = lab.network();
            usesDeclaredPorts = network != null || clusters.stream().anyMatch(this::hasServerOnDeclaredPorts);
        }

        private @Nullable LocalServer findExisting(String configurationPath) {
            return existing.stream()
                    .filter(server -> server.configuration().endsWith(configurationPath))
                    .findFirst()
                    .orElse(null);
        }

        private boolean hasServerOnDeclaredPorts(ClusterModel cluster) {
            return cluster.servers().stream().anyMatch(server -> {
                LocalServer old = findExisting(configurationPath(cluster, server));
                return old != null
                        && old.ports()
                                .equals(List.copyOf(server.ports().byPurpose().values()));
            });
        }

        @Override
        public Endpoint choose(String configurationPath, ServerModel server) {
            LocalServer old = findExisting(configurationPath);
            if (old == null) {
                // The topology may now declare a former replacement as an ordinary server.
                old = findExisting(replacementFileOf(configurationPath));
            }
            return new Endpoint(chooseHost(old), choosePorts(server, old), old == null ? null : old.store());
        }

        private String chooseHost(@Nullable LocalServer old) {
            if (network == null) {
                return LOOPBACK;
            }
            if (old != null) {
                return old.host();
            }
            highestHost++;
            return network + highestHost;
        }

        private Ports choosePorts(ServerModel server, @Nullable LocalServer old) {
            if (usesDeclaredPorts) {
                return server.ports();
            }
            Iterator<Integer> kept = portsToKeep(server, old).iterator();
            return server.ports().mapNumbers(port -> kept.hasNext() ? kept.next() : nextPort++);
        }

        /** A server that gains or loses a listener, such as a gateway, keeps the ports for clients and routes. */
        private static List<Integer> portsToKeep(ServerModel server, @Nullable LocalServer old) {
            if (old == null) {
                return List.of();
            }
            return old.ports().size() == server.ports().byPurpose().size()
                    ? old.ports()
                    : old.ports().stream()
                            .limit(Ports.DEFAULT.byPurpose().size())
                            .toList();
        }
    }

    private static void checkPortRange(int firstPort, int nextFreePort) throws LocalServerException {
        if (nextFreePort > MAX_PORT) {
            throw LocalServerException.invalid(
                    "not enough ports above " + firstPort + " for all servers\n\nPass a lower port to `--ports`.");
        }
    }

    /** Returns whether the topology itself puts all servers on the loopback interface. */
    static boolean isAllLoopback(List<ClusterModel> clusters) {
        return clusters.stream()
                .flatMap(ClusterModel::all)
                .map(ServerModel::host)
                .allMatch(HostPort::isLoopback);
    }

    /** Returns the path that the configuration of a server had while the server was a replacement. */
    static String replacementFileOf(String file) {
        return file.replace("/" + Role.SERVER.directory() + "/", "/" + Role.REPLACEMENT.directory() + "/");
    }

    private static String configurationPath(ClusterModel cluster, ServerModel server) {
        return cluster.directory() + "/" + server.configPath();
    }
}
