package io.stretchc.nats;

import io.nats.client.Connection;
import io.nats.client.api.ServerInfo;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.served.Logins;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.Threads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Connects to one particular server, where other connections take whichever answers. Thread-safe. */
public final class DirectConnections {
    private static final int MAX_CONCURRENT_LOGINS = 16;

    /** Behind a load balancer, each connection can lead to another server. */
    private static final int MAX_SEARCHES = 10;

    /** The address at which each server has last greeted. */
    private final Map<ServerName, String> urls = new ConcurrentHashMap<>();

    /**
     * Logs in at a server with each of these credentials.
     *
     * @param logins by account
     */
    public Logins tryLogins(ServerName server, ConnectionSettings system, Map<String, ConnectionSettings> logins)
            throws QueryFault {
        Optional<Greetings> greetings = greet(server, system);
        Optional<ServerInfo> info = greetings.flatMap(DirectConnections::infoOf);
        if (info.isEmpty()) {
            return greetings.isPresent() ? Logins.CLOSED : Logins.UNKNOWN;
        }
        if (!isFrom(server, info.get())) {
            return Logins.UNKNOWN;
        }
        var attempts = new ArrayList<Callable<Optional<String>>>();
        logins.forEach((account, settings) ->
                attempts.add(() -> accepts(settings, greetings.get()) ? Optional.of(account) : Optional.empty()));
        List<Optional<String>> accepted = Threads.runAll(
                "login",
                MAX_CONCURRENT_LOGINS,
                attempts,
                QueryFault.class,
                () -> QueryFault.lost("Interrupted while connecting."));
        return new Logins(
                Logins.Port.OPEN,
                accepted.stream().flatMap(Optional::stream).sorted().toList());
    }

    private boolean greets(ServerName server, ConnectionSettings system) {
        return greet(server, system)
                .flatMap(DirectConnections::infoOf)
                .filter(info -> isFrom(server, info))
                .isPresent();
    }

    /** Connects to another server than this one if an address of one is known. The connection does not reconnect. */
    Connection connectElsewhere(ServerName avoided, ConnectionSettings system) throws QueryFault {
        discover(system);
        for (Map.Entry<ServerName, String> other : urls.entrySet()) {
            if (!other.getKey().equals(avoided) && greets(other.getKey(), system)) {
                return connect(system, Greetings.collect(List.of(other.getValue()), system.tunnels()));
            }
        }
        return connect(system, Greetings.collect(system));
    }

    /** Returns empty if no known address leads to one of these servers. */
    public Optional<JnatsQuery> connectToOneOf(List<ServerName> servers, ConnectionSettings settings) {
        var failedUrls = new HashSet<String>();
        for (int search = 0; search < MAX_SEARCHES; search++) {
            discover(settings);
            Optional<String> url = servers.stream()
                    .flatMap(server -> Stream.ofNullable(urls.get(server)))
                    .filter(known -> !failedUrls.contains(known))
                    .findFirst();
            if (url.isEmpty()) {
                continue;
            }
            try {
                JnatsQuery query =
                        JnatsQuery.connect(settings, Greetings.collect(List.of(url.get()), settings.tunnels()));
                if (servers.stream()
                        .anyMatch(server -> isFrom(server, query.connection().getServerInfo()))) {
                    return Optional.of(query);
                }
                closeInBackground(query.connection());
            } catch (QueryFault e) {
                failedUrls.add(url.get());
            }
        }
        return Optional.empty();
    }

    /** Returns empty if no address of the server is known. */
    private Optional<Greetings> greet(ServerName server, ConnectionSettings system) {
        if (!urls.containsKey(server)) {
            discover(system);
        }
        return Optional.ofNullable(urls.get(server)).map(url -> Greetings.collect(List.of(url), system.tunnels()));
    }

    /** With a single address, the other servers are found as any client finds them. */
    private void discover(ConnectionSettings system) {
        List<Greeting> greetings = Greetings.collect(system).awaitPrompt();
        if (system.urls().size() == 1 && system.tunnels().localPorts().isEmpty()) {
            List<String> announced = greetings.stream()
                    .flatMap(greeting -> Optional.ofNullable(greeting.info()).stream())
                    .flatMap(info -> info.getConnectURLs().stream())
                    .toList();
            remember(Greetings.collect(announced, system.tunnels()).awaitPrompt());
        }
        remember(greetings);
    }

    private void remember(List<Greeting> greetings) {
        for (Greeting greeting : greetings) {
            ServerInfo info = greeting.info();
            if (info != null) {
                urls.put(new ServerName(String.valueOf(info.getServerName())), greeting.url());
            }
        }
    }

    private static Optional<ServerInfo> infoOf(Greetings greetings) {
        return greetings.awaitPrompt().stream()
                .flatMap(greeting -> Optional.ofNullable(greeting.info()).stream())
                .findFirst();
    }

    private static boolean isFrom(ServerName server, ServerInfo info) {
        return server.text().equals(info.getServerName());
    }

    private static boolean accepts(ConnectionSettings settings, Greetings greetings) {
        try {
            closeInBackground(connect(settings, greetings));
            return true;
        } catch (QueryFault e) {
            return false;
        }
    }

    private static Connection connect(ConnectionSettings settings, Greetings greetings) throws QueryFault {
        return Connector.connect(
                settings, greetings, options -> options.noReconnect().ignoreDiscoveredServers());
    }

    /** The library waits for its threads to end, which no step should. */
    public static void closeInBackground(Connection connection) {
        Threads.start("disconnect", () -> {
            try {
                connection.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
