package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.HostPort;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds under which host others reach each server. A configuration need not say it: then the routes of the others do, in which
 * one address is that of the server.
 */
final class HostGuess {
    private final List<ServerConf> servers;
    private final Map<String, Set<String>> routes = new HashMap<>();
    private final Map<String, String> hosts = new LinkedHashMap<>();
    /** The servers of which the host is a guess. */
    final Set<String> guessed = new LinkedHashSet<>();

    private final Set<String> listed = new LinkedHashSet<>();

    HostGuess(List<ServerConf> servers) {
        this.servers = servers;
        var known = new HashMap<String, String>();
        for (ServerConf s : servers) {
            var own = new LinkedHashSet<String>();
            s.routes().stream().filter(HostGuess::known).forEach(r -> own.add(known.computeIfAbsent(r, k -> r)));
            routes.put(s.name(), own);
            listed.addAll(own);
        }
        for (ServerConf s : servers) {
            String host = said(s, listed);
            hosts.put(s.name(), host == null ? named(s, listed) : host);
        }
        contained();
        var taken = new HashSet<String>();
        servers.forEach(s -> taken.add(route(of(s), s)));
        for (ServerConf s : servers) {
            if (of(s).isEmpty()) {
                Set<String> routesOf = routes(s);
                boolean all = routesOf.size() == listed.size();
                String own = listed.stream()
                        .filter(a -> !taken.contains(a) && (all || !routesOf.contains(a)))
                        .findFirst()
                        .orElseGet(() -> common(s));
                taken.add(own);
                guessed.add(s.name());
                hosts.put(s.name(), HostPort.host(own));
            }
        }
        contained();
    }

    /** Returns whether an address is there, and not a variable. */
    private static boolean known(String address) {
        return !address.contains("$");
    }

    private Set<String> routes(ServerConf server) {
        return routes.getOrDefault(server.name(), Set.of());
    }

    /**
     * Gives other hosts to servers that would share a host and a port: they run in containers, or one name leads to all
     * of them. The host is the address on which the server listens for routes, or else its name.
     */
    private void contained() {
        Map<String, List<ServerConf>> listeners = servers.stream()
                .filter(s -> !of(s).isEmpty())
                .collect(Collectors.groupingBy(s -> of(s) + ":" + ServerConf.port(s.meaning())));
        listeners.values().stream()
                .filter(l -> l.size() > 1)
                .flatMap(List::stream)
                .forEach(s -> {
                    String own = ServerConf.host(s.meaning().block("cluster"));
                    boolean any = own.equals("0.0.0.0") || own.equals("::") || own.equals(of(s));
                    guessed.add(s.name());
                    hosts.put(s.name(), any ? s.name() : own);
                });
    }

    /** The host of all the others, if it is one; otherwise the name of the server. */
    private String common(ServerConf server) {
        List<String> others =
                hosts.values().stream().filter(h -> !h.isEmpty()).distinct().toList();
        return others.size() == 1 && !routes(server).isEmpty() ? others.get(0) : server.name();
    }

    /** The host of a server. */
    String of(ServerConf server) {
        return hosts.getOrDefault(server.name(), server.name());
    }

    /**
     * The port under which others reach a server, if no route leads to the one on which it listens: containers publish another
     * one. Null if it is the same.
     */
    @Nullable
    Long published(ServerConf server) {
        String host = route(of(server), server).replaceFirst("\\d+$", "");
        List<String> own = listed.stream()
                .filter(a -> a.startsWith(host) && a.indexOf(':', host.length()) < 0)
                .toList();
        return own.size() != 1 || own.contains(route(of(server), server)) ? null : HostPort.port(own.get(0));
    }

    /** Returns whether another server has the same host. */
    boolean shared(ServerConf server) {
        return servers.stream().anyMatch(s -> !s.name().equals(server.name()) && of(s).equals(of(server)));
    }

    /** The host that the configuration itself announces, or the only one on which it listens, unless all routes lead elsewhere. */
    private static @Nullable String said(ServerConf s, Set<String> listed) {
        ConfBlock cluster = s.meaning().block("cluster");
        for (String advertised :
                new @Nullable String[] {cluster.text("advertise"), s.meaning().text("client_advertise")}) {
            if (advertised != null && !advertised.isEmpty() && known(advertised)) {
                return HostPort.host(ServerConf.address(advertised));
            }
        }
        for (ConfBlock block : List.of(cluster, s.meaning())) {
            String host = ServerConf.host(block);
            if (!host.equals("0.0.0.0")
                    && !host.equals("::")
                    && (listed.isEmpty() || listed.contains(route(host, s)))) {
                return host;
            }
        }
        return null;
    }

    /** The route with the name of the server in it; empty if there is none, or several. */
    private String named(ServerConf s, Set<String> listed) {
        Pattern name = Pattern.compile(
                "(^|[^A-Za-z0-9])" + Pattern.quote(s.name()) + "([^A-Za-z0-9]|$)", Pattern.CASE_INSENSITIVE);
        String lower = s.name().toLowerCase(Locale.ROOT);
        List<String> own = listed.stream()
                .filter(a -> a.toLowerCase(Locale.ROOT).contains(lower)
                        && name.matcher(HostPort.host(a)).find())
                .map(HostPort::host)
                .distinct()
                .toList();
        if (own.size() == 1) {
            return own.get(0);
        }
        Set<String> routesOf = routes(s);
        String port = ":" + clusterPort(s);
        List<String> others = listed.stream().filter(a -> !routesOf.contains(a)).toList();
        List<String> same = others.stream().filter(a -> a.endsWith(port)).toList();
        others = same.isEmpty() ? others : same;
        boolean alone = servers.size() == 1 && listed.isEmpty();
        return others.size() == 1 ? HostPort.host(others.get(0)) : alone ? "127.0.0.1" : "";
    }

    /** The address for routes of a server with this host, as configurations write it. */
    private static String route(String host, ServerConf s) {
        return new HostPort(host, clusterPort(s)).toString();
    }

    private static int clusterPort(ServerConf s) {
        Long port = ServerConf.port(s.meaning().block("cluster"));
        return port == null ? 6222 : port.intValue();
    }
}
