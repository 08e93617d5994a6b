package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.Lifecycle;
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

/** Creates arbiters and stand-ins that the topology does not declare, on free ports of a host in one site, or as pods. */
public final class StandbyFactory {
    private static final Pattern NUMBERED_NAME = Pattern.compile("(.*?)(\\d{1,6})");
    private static final Pattern GENERATION_SUFFIX = Pattern.compile("\\.\\d{1,3}$");
    private static final int LAST_PORT = 65_535;
    private static final int FIRST_PORT = 1024;
    private static final String UNMATCHED_TAG_VALUE = "nope";

    private final ClusterModel cluster;
    private final Site site;
    private final Lifecycle lifecycle;
    private final Set<String> usedNames = new LinkedHashSet<>();
    private final Set<String> usedSockets = new LinkedHashSet<>();

    /** Creates a factory for standbys that run in this site. */
    public StandbyFactory(ClusterModel cluster, Site site, Lifecycle lifecycle) {
        this.lifecycle = lifecycle;
        this.cluster = cluster;
        this.site = site;
        cluster.all().forEach(server -> {
            usedNames.add(server.name().text());
            server.ports().byPurpose().values().forEach(port -> usedSockets.add(socketKey(server.host(), port)));
        });
    }

    /** Prevents new arbiters from getting these names. */
    public StandbyFactory avoidingNames(List<ServerName> taken) {
        taken.forEach(name -> usedNames.add(name.text()));
        return this;
    }

    /** Returns this many arbiters: first those that the site declares, then new ones modelled on the last of them. */
    public List<ServerModel> arbiters(int count) {
        var result = new ArrayList<>(
                declaredInSite(Role.ARBITER).stream().limit(count).toList());
        while (result.size() < count) {
            ServerModel template = result.isEmpty() ? templateServer() : result.get(result.size() - 1);
            var name = new ServerName(claimNextName(template.name().text()));
            result.add(createStandby(template, name, Role.ARBITER, arbiterTags(name, template)));
        }
        return result;
    }

    /** Returns this many arbiters in addition to those that the site declares. */
    public List<ServerModel> newArbiters(int count) {
        int declared = declaredInSite(Role.ARBITER).size();
        return arbiters(declared + count).subList(declared, declared + count);
    }

    /** Returns a stand-in for each server, preferring one that the site declares. */
    public List<ServerModel> standIns(List<ServerName> lost) {
        return lost.stream()
                .map(name -> declaredInSite(Role.STAND_IN).stream()
                        .filter(s -> s.name().equals(name))
                        .findFirst()
                        .orElseGet(
                                () -> createStandby(templateServer(), name, Role.STAND_IN, standInTags(cluster, name))))
                .toList();
    }

    private List<ServerModel> declaredInSite(Role role) {
        return filterInSite(cluster.standbys(role));
    }

    private List<ServerModel> filterInSite(List<ServerModel> servers) {
        return servers.stream().filter(this::isInSite).toList();
    }

    /**
     * Returns the server that a new standby is modelled on and shares a host with: the site's last server, or else its
     * last standby. If the site has neither, it is the cluster's last server, and the standby gets the default host of
     * the site.
     */
    private ServerModel templateServer() {
        return Stream.of(filterInSite(cluster.servers()), filterInSite(cluster.standbys()), cluster.servers())
                .filter(servers -> !servers.isEmpty())
                .findFirst()
                .map(servers -> servers.get(servers.size() - 1))
                .orElseThrow(() -> new IllegalStateException("a cluster without servers needs no standby server"));
    }

    private boolean isInSite(ServerModel server) {
        return site.name().equals(server.site());
    }

    static String withoutGeneration(String name) {
        return GENERATION_SUFFIX.matcher(name).replaceFirst("");
    }

    private String claimNextName(String name) {
        String withoutGeneration = withoutGeneration(name); // After us_3.1 comes us_4, not us_3.2.
        Matcher matcher = NUMBERED_NAME.matcher(withoutGeneration);
        String base = matcher.matches() ? matcher.group(1) : withoutGeneration + "_";
        int number = matcher.matches() ? Integer.parseInt(matcher.group(2)) + 1 : 2;
        while (!usedNames.add(base + number)) {
            number++;
        }
        return base + number;
    }

    private String uniqueTag(ServerName name) {
        return cluster.uniqueTag().prefix() + name;
    }

    /**
     * Returns the tags of a stand-in. Only tags distinguish it from the drained server of the same name, so they
     * differ.
     */
    public static List<String> standInTags(ClusterModel cluster, ServerName name) {
        String unique = cluster.uniqueTag().prefix() + name;
        List<String> tags = List.of(unique);
        boolean ambiguous = cluster.server(name)
                .filter(original -> Tag.areEquivalentIgnoringDrain(original.tags(), tags))
                .isPresent();
        return ambiguous ? List.of(unique, "stand-in") : tags;
    }

    /** Returns tags that match no placement: those of a declared arbiter, or a value that no server has. */
    private List<String> arbiterTags(ServerName name, ServerModel template) {
        String prefix = cluster.uniqueTag().prefix();
        var tags = new ArrayList<String>();
        if (!prefix.isEmpty()) {
            tags.add(uniqueTag(name));
        }
        if (template.role() == Role.ARBITER) {
            template.tags().stream().filter(t -> !Tag.isUnique(t, prefix)).forEach(tags::add);
        } else {
            tags.add("dc:" + UNMATCHED_TAG_VALUE);
        }
        return tags;
    }

    private ServerModel createStandby(ServerModel template, ServerName name, Role role, List<String> tags) {
        boolean isPod = lifecycle.kind() == Lifecycle.Kind.KUBERNETES;
        String host = isPod
                ? Workload.of(name, role).defaultHost(lifecycle.kubernetes().targetOf(site.name()))
                : sharedHost(template);
        var ports = new TreeMap<>(template.ports().byPurpose());
        ports.keySet().retainAll(List.of("client", "cluster", "monitor", "gateway"));
        return new ServerModel(
                name,
                role,
                clusterOf(name, role, template),
                site.name(),
                site.name(),
                host,
                template.listen(),
                isPod || template.advertise(),
                new Ports(ports).mapNumbers(port -> claimFreePort(host, port)),
                isPod ? template.storeDir() : storeDirectory(template, name, role),
                template.monitoring(),
                template.limits(),
                /* votes= */ true,
                template.syncInterval(),
                tags,
                isPod ? template.extra().mergeOver(Workload.of(name, role).defaultExtra()) : template.extra(),
                Path.ROOT,
                /* hasSchemaErrors= */ false);
    }

    /** A stand-in takes the place of a server, so it joins the cluster of that server. */
    private String clusterOf(ServerName name, Role role, ServerModel template) {
        return cluster.server(name)
                .filter(original -> role == Role.STAND_IN && original.isDeclared())
                .orElse(template)
                .cluster();
    }

    private String sharedHost(ServerModel template) {
        String defaultHost = site.defaults().host();
        return isInSite(template) || defaultHost == null ? template.host() : defaultHost;
    }

    private static String storeDirectory(ServerModel template, ServerName name, Role role) {
        String directoryName = role == Role.STAND_IN ? name + "-stand-in" : name.text();
        String templateName = template.name().text();
        int index = template.storeDir().lastIndexOf(templateName);
        return index < 0
                ? template.storeDir() + "-" + directoryName
                : template.storeDir().substring(0, index)
                        + directoryName
                        + template.storeDir().substring(index + templateName.length());
    }

    private int claimFreePort(String host, int from) {
        int port = from;
        while (!usedSockets.add(socketKey(host, port))) {
            port = port == LAST_PORT ? FIRST_PORT : port + 1;
        }
        return port;
    }

    private static String socketKey(String host, int port) {
        return (HostPort.isLoopback(host) ? "127.0.0.1" : host) + " " + port;
    }
}
