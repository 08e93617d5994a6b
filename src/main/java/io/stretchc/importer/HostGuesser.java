package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.HostPort;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the host at which the other servers reach each server, which a configuration need not state. The first of
 * these that applies is used:
 *
 * <ol>
 *   <li>the host that the server advertises, or the only one on which it listens;
 *   <li>the name of its container that a route leads to, with or without a domain;
 *   <li>the route that contains the server's name;
 *   <li>if there are no routes, the gateway host of other clusters that contains its name, or is the only one;
 *   <li>the name of its container, if the routes lead to other containers;
 *   <li>the only route that other servers list and this one does not;
 *   <li>as a guess, any route that no other server has claimed;
 *   <li>an address on which it listens, or the name of its container;
 *   <li>as an assumption, the host of all other servers, or else its own name.
 * </ol>
 */
final class HostGuesser {
    /** What speaks for the host of a server. */
    enum Basis {
        /** The input gives it. */
        STATED,
        /** The input has this host, but may mean another server by it. */
        GUESSED,
        /** The input has no host, and no server connects to it. */
        LOCAL,
        /** The input has no host, but the routes of the other servers need one. */
        INVENTED
    }

    private static final String LOOPBACK = "127.0.0.1";

    private final List<ServerConf> servers;
    private final Map<String, Set<String>> routesByServer = new HashMap<>();
    private final Set<String> allRoutes = new LinkedHashSet<>();

    /** The empty string stands for a host that is not determined yet. */
    private final Map<String, String> hostsByServer = new LinkedHashMap<>();

    private final Map<String, Basis> basisByServer = new HashMap<>();

    /**
     * Guesses the hosts of one cluster.
     *
     * @param gatewayHosts the hosts that other clusters list for its gateways
     */
    HostGuesser(List<ServerConf> servers, List<String> gatewayHosts) {
        this.servers = servers;
        for (ServerConf server : servers) {
            var routes = new LinkedHashSet<String>();
            server.routes().stream().filter(HostGuesser::isLiteral).forEach(routes::add);
            routesByServer.put(server.name(), routes);
            allRoutes.addAll(routes);
        }
        Set<String> routeHosts = allRoutes.stream().map(HostPort::parseHost).collect(Collectors.toSet());
        boolean areRoutesToContainers = servers.size() > 1
                && (routeHosts.isEmpty()
                        || servers.stream().flatMap(s -> s.hostNames().stream()).anyMatch(routeHosts::contains));
        for (ServerConf server : servers) {
            String host = findStatedHost(server)
                    .or(() -> server.hostNames().stream()
                            .filter(routeHosts::contains)
                            .findFirst())
                    .or(() -> findQualifiedName(server, routeHosts))
                    .or(() -> findHostWithName(server, routeHosts))
                    .or(() -> findGatewayHost(server, gatewayHosts))
                    .or(() -> server.hostNames().stream()
                            .filter(name -> areRoutesToContainers)
                            .findFirst())
                    .or(() -> findByElimination(server))
                    .orElse("");
            hostsByServer.put(server.name(), host);
        }
        if (servers.size() == 1 && allRoutes.isEmpty() && hostOf(servers.get(0)).isEmpty()) {
            assign(servers.get(0), LOOPBACK, Basis.LOCAL);
        }
        separateCollidingServers();
        assignUnclaimedRoutes();
        separateCollidingServers();
        servers.stream().filter(server -> hostOf(server).isEmpty()).forEach(this::inventHost);
    }

    String hostOf(ServerConf server) {
        return hostsByServer.getOrDefault(server.name(), server.name());
    }

    List<ServerConf> servers() {
        return servers;
    }

    Basis basisOf(ServerConf server) {
        return basisByServer.getOrDefault(server.name(), Basis.STATED);
    }

    /**
     * Returns the port in the routes to a server if it differs from the port on which the server listens, as with a
     * container that publishes another port. Returns null otherwise.
     */
    @Nullable
    Long findPublishedPort(ServerConf server) {
        String ownRoute = routeAddress(hostOf(server), server);
        String hostPrefix = ownRoute.replaceFirst("\\d+$", "");
        List<String> routesToHost = allRoutes.stream()
                .filter(route -> route.startsWith(hostPrefix) && route.indexOf(':', hostPrefix.length()) < 0)
                .filter(route -> route.equals(ownRoute)
                        || servers.stream().noneMatch(other -> route.equals(routeAddress(hostOf(other), other))))
                .toList();
        return routesToHost.size() != 1 || routesToHost.contains(ownRoute)
                ? null
                : HostPort.parsePort(routesToHost.get(0));
    }

    List<String> serversWithPublishedPort() {
        return servers.stream()
                .filter(server -> findPublishedPort(server) != null)
                .map(ServerConf::name)
                .toList();
    }

    boolean sharesHost(ServerConf server) {
        return servers.stream()
                .anyMatch(other ->
                        !other.name().equals(server.name()) && hostOf(other).equals(hostOf(server)));
    }

    /** Returns the advertised host, or else the listen host unless all routes lead elsewhere. */
    private Optional<String> findStatedHost(ServerConf server) {
        ConfBlock conf = server.settings();
        ConfBlock cluster = conf.block("cluster");
        for (String advertised : Arrays.asList(cluster.text("advertise"), conf.text("client_advertise"))) {
            if (advertised != null && !advertised.isEmpty() && isLiteral(advertised)) {
                return Optional.of(ConfNormalizer.trim(HostPort.parseHost(ServerConf.addressOf(advertised))));
            }
        }
        return Stream.of(cluster, conf)
                .map(ServerConf::listenHost)
                .filter(host -> !isWildcard(host))
                .filter(host -> allRoutes.isEmpty() || allRoutes.contains(routeAddress(host, server)))
                .findFirst();
    }

    private static Optional<String> findQualifiedName(ServerConf server, Set<String> routeHosts) {
        List<String> hosts = routeHosts.stream()
                .filter(host -> server.hostNames().stream().anyMatch(name -> host.startsWith(name + ".")))
                .toList();
        return hosts.size() == 1 ? Optional.of(hosts.get(0)) : Optional.empty();
    }

    private Optional<String> findGatewayHost(ServerConf server, List<String> gatewayHosts) {
        if (!allRoutes.isEmpty()) {
            return Optional.empty();
        }
        boolean isOnlyChoice = servers.size() == 1 && gatewayHosts.size() == 1;
        return isOnlyChoice ? Optional.of(gatewayHosts.get(0)) : findHostWithName(server, gatewayHosts);
    }

    private static Optional<String> findHostWithName(ServerConf server, Collection<String> candidates) {
        Pattern nameAsWord = Pattern.compile(
                "(^|[^A-Za-z0-9])" + Pattern.quote(server.name()) + "([^A-Za-z0-9]|$)", Pattern.CASE_INSENSITIVE);
        List<String> hosts =
                candidates.stream().filter(nameAsWord.asPredicate()).toList();
        return hosts.size() == 1 ? Optional.of(hosts.get(0)) : Optional.empty();
    }

    /** A server often lists routes to all servers but itself. */
    private Optional<String> findByElimination(ServerConf server) {
        Set<String> ownRoutes = routesOf(server);
        String portSuffix = ":" + server.routePort();
        List<String> unlisted =
                allRoutes.stream().filter(route -> !ownRoutes.contains(route)).toList();
        List<String> withOwnPort =
                unlisted.stream().filter(route -> route.endsWith(portSuffix)).toList();
        List<String> candidates = withOwnPort.isEmpty() ? unlisted : withOwnPort;
        return candidates.size() == 1 ? Optional.of(HostPort.parseHost(candidates.get(0))) : Optional.empty();
    }

    /** If there are too few routes for all servers, a route that a server lists itself may be a name for all of them. */
    private void assignUnclaimedRoutes() {
        var unclaimed = new LinkedHashSet<>(allRoutes);
        servers.forEach(server -> unclaimed.remove(routeAddress(hostOf(server), server)));
        List<ServerConf> withoutHost =
                servers.stream().filter(server -> hostOf(server).isEmpty()).toList();
        boolean areEnough = unclaimed.size() >= withoutHost.size();
        for (ServerConf server : withoutHost) {
            Set<String> ownRoutes = routesOf(server);
            Optional<String> ownHost = findOwnHosts(server).findFirst();
            boolean mayListItself = ownRoutes.size() == allRoutes.size() && (areEnough || ownHost.isEmpty());
            Optional<String> route = unclaimed.stream()
                    .filter(address -> mayListItself || !ownRoutes.contains(address))
                    .findFirst();
            if (route.isPresent()) {
                unclaimed.remove(route.get());
                assign(server, HostPort.parseHost(route.get()), Basis.GUESSED);
            } else {
                ownHost.ifPresent(host -> assign(server, host, Basis.STATED));
            }
        }
    }

    /** Returns the addresses on which a server listens and others may reach it, then the names of its container. */
    private Stream<String> findOwnHosts(ServerConf server) {
        Stream<String> listenHosts = Stream.of(server.settings().block("cluster"), server.settings())
                .map(ServerConf::listenHost)
                .filter(host -> !isWildcard(host) && isLiteral(host))
                .filter(host -> !HostPort.isLoopback(host)
                        || allRoutes.stream().map(HostPort::parseHost).allMatch(HostPort::isLoopback));
        return Stream.concat(listenHosts, server.hostNames().stream());
    }

    /** Servers whose routes lead to one host may all run there, if their client ports differ. */
    private void inventHost(ServerConf server) {
        List<ServerConf> others =
                servers.stream().filter(other -> !hostOf(other).isEmpty()).toList();
        List<String> hosts = others.stream().map(this::hostOf).distinct().toList();
        boolean mayShareHost = hosts.size() == 1
                && !routesOf(server).isEmpty()
                && others.stream().noneMatch(other -> Objects.equals(clientPort(other), clientPort(server)));
        if (mayShareHost) {
            assign(server, hosts.get(0), HostPort.isLoopback(hosts.get(0)) ? Basis.STATED : Basis.INVENTED);
        } else {
            assign(server, server.name(), Basis.INVENTED);
        }
    }

    /**
     * Two servers cannot have the same host and client port. If they seem to, they run in containers, or one DNS name
     * leads to all of them. Each then gets a host of its own, or none.
     */
    private void separateCollidingServers() {
        Map<String, List<ServerConf>> serversByClientAddress = servers.stream()
                .filter(server -> !hostOf(server).isEmpty())
                .collect(Collectors.groupingBy(server -> hostOf(server) + ":" + clientPort(server)));
        for (List<ServerConf> group : serversByClientAddress.values()) {
            if (group.size() > 1) {
                for (ServerConf server : group) {
                    String shared = hostOf(server);
                    assign(
                            server,
                            findOwnHosts(server)
                                    .filter(host -> !host.equals(shared))
                                    .findFirst()
                                    .orElse(""),
                            Basis.STATED);
                }
            }
        }
    }

    private static @Nullable Long clientPort(ServerConf server) {
        return ServerConf.listenPort(server.settings());
    }

    private void assign(ServerConf server, String host, Basis basis) {
        hostsByServer.put(server.name(), host);
        basisByServer.put(server.name(), basis);
    }

    private Set<String> routesOf(ServerConf server) {
        return routesByServer.getOrDefault(server.name(), Set.of());
    }

    private static String routeAddress(String host, ServerConf server) {
        return new HostPort(host, (int) server.routePort()).toString();
    }

    private static boolean isLiteral(String address) {
        return !address.contains("$");
    }

    private static boolean isWildcard(String host) {
        return host.equals(ServerConf.ALL_INTERFACES) || host.equals("::");
    }
}
