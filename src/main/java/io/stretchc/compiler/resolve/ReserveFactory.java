package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes arbiters and stand-ins that the topology does not declare, on free ports of a host of the site. */
public final class ReserveFactory {
    private static final Pattern NUMBERED = Pattern.compile("(.*?)(\\d{1,6})");
    private static final Pattern GENERATION = Pattern.compile("\\.\\d{1,3}$");
    private static final int LAST_PORT = 65_535;
    private static final int FIRST_PORT = 1024;
    private static final String NOWHERE = "nope";

    private final ClusterModel cluster;
    private final Site site;
    private final Set<String> names = new LinkedHashSet<>();
    private final Set<String> ports = new LinkedHashSet<>();

    /** A factory for reserves of a cluster that run in a site. */
    public ReserveFactory(ClusterModel cluster, Site site) {
        this.cluster = cluster;
        this.site = site;
        cluster.all().forEach(s -> {
            names.add(s.name().text());
            s.ports().byPurpose().values().forEach(p -> ports.add(socket(s.host(), p)));
        });
    }

    /** Keeps new arbiters from getting these names. */
    public ReserveFactory avoiding(List<ServerName> taken) {
        taken.forEach(name -> names.add(name.text()));
        return this;
    }

    /** This many arbiters: first those declared for the site, then new ones like the last of them. */
    public List<ServerModel> arbiters(int count) {
        var result =
                new ArrayList<>(declared(Role.ARBITER).stream().limit(count).toList());
        while (result.size() < count) {
            ServerModel like = result.isEmpty() ? pattern() : result.get(result.size() - 1);
            var name = new ServerName(nextName(like.name().text()));
            result.add(made(like, name, Role.ARBITER, nowhere(name, like)));
        }
        return result;
    }

    /** This many arbiters beyond those that the site declares. */
    public List<ServerModel> newArbiters(int count) {
        int declared = declared(Role.ARBITER).size();
        return arbiters(declared + count).subList(declared, declared + count);
    }

    /** Stand-ins for these servers; a stand-in that the site declares is used where there is one. */
    public List<ServerModel> standIns(List<ServerName> lost) {
        return lost.stream()
                .map(name -> declared(Role.STAND_IN).stream()
                        .filter(s -> s.name().equals(name))
                        .findFirst()
                        .orElseGet(() -> made(pattern(), name, Role.STAND_IN, standInTags(cluster, name))))
                .toList();
    }

    private List<ServerModel> declared(Role role) {
        return here(cluster.reserves(role));
    }

    private List<ServerModel> here(List<ServerModel> servers) {
        return servers.stream().filter(this::isHere).toList();
    }

    /**
     * The server that a new one is modelled on and whose host it shares: the site's last server, or else its last
     * reserve. If the site has neither, it is the cluster's last server, and the host is the default of the site.
     */
    private ServerModel pattern() {
        return Stream.of(here(cluster.servers()), here(cluster.reserves()), cluster.servers())
                .filter(some -> !some.isEmpty())
                .findFirst()
                .map(some -> some.get(some.size() - 1))
                .orElseThrow(() -> new IllegalStateException("a cluster without servers needs no reserve"));
    }

    private boolean isHere(ServerModel server) {
        return site.name().equals(server.site());
    }

    private String nextName(String name) {
        String first = GENERATION.matcher(name).replaceFirst(""); // us_3.1 is us_3 anew; us_4 is next
        Matcher m = NUMBERED.matcher(first);
        String base = m.matches() ? m.group(1) : first + "_";
        int number = m.matches() ? Integer.parseInt(m.group(2)) + 1 : 2;
        while (!names.add(base + number)) {
            number++;
        }
        return base + number;
    }

    private String unique(ServerName name) {
        return cluster.uniqueTag().prefix() + name;
    }

    /** Only tags tell a running stand-in from the drained server of the same name, so they must differ. */
    public static List<String> standInTags(ClusterModel cluster, ServerName name) {
        String unique = cluster.uniqueTag().prefix() + name;
        List<String> tags = List.of(unique);
        boolean ambiguous = cluster.server(name)
                .filter(original -> Tag.sameOpen(original.tags(), tags))
                .isPresent();
        return ambiguous ? List.of(unique, "stand-in") : tags;
    }

    /** Tags that no placement asks for: those of a declared arbiter, or values that no server has. */
    private List<String> nowhere(ServerName name, ServerModel like) {
        String prefix = cluster.uniqueTag().prefix();
        var tags = new ArrayList<String>();
        if (!prefix.isEmpty()) {
            tags.add(unique(name));
        }
        if (like.role() == Role.ARBITER) {
            like.tags().stream().filter(t -> !Tag.isUnique(t, prefix)).forEach(tags::add);
        } else {
            tags.add("dc:" + NOWHERE);
        }
        return tags;
    }

    private ServerModel made(ServerModel like, ServerName name, Role role, List<String> tags) {
        String usual = site.defaults().host();
        String host = isHere(like) || usual == null ? like.host() : usual;
        var opened = new TreeMap<>(like.ports().byPurpose());
        opened.keySet().retainAll(List.of("client", "cluster", "monitor", "gateway"));
        return new ServerModel(
                name,
                role,
                site.name(),
                site.name(),
                host,
                like.listen(),
                like.advertise(),
                new Ports(opened).with(port -> free(host, port)),
                store(like, name, role),
                like.monitoring(),
                like.limits(),
                true,
                like.syncInterval(),
                tags,
                like.extra(),
                Path.ROOT,
                false);
    }

    private static String store(ServerModel like, ServerName name, Role role) {
        String own = role == Role.STAND_IN ? name + "-stand-in" : name.text();
        String pattern = like.name().text();
        int at = like.storeDir().lastIndexOf(pattern);
        return at < 0
                ? like.storeDir() + "-" + own
                : like.storeDir().substring(0, at) + own + like.storeDir().substring(at + pattern.length());
    }

    private int free(String host, int from) {
        int port = from;
        while (!ports.add(socket(host, port))) {
            port = port == LAST_PORT ? FIRST_PORT : port + 1;
        }
        return port;
    }

    private static String socket(String host, int port) {
        return (HostPort.loopback(host) ? "127.0.0.1" : host) + " " + port;
    }
}
