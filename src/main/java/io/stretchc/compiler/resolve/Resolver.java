package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.LeafCluster;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.RouteSeeds;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSettings;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UniqueTag;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a declared topology into a {@link ResolvedTopology}. It applies defaults (a server overrides its site, and a
 * site overrides the topology), and derives tags, addresses and routes.
 */
public record Resolver(Topology topology, Doubts doubts) {
    /**
     * Resolves a topology.
     *
     * @param invalidPaths the paths with schema errors; the servers that they affect are marked as doubtful
     */
    public static ResolvedTopology resolve(Topology topology, List<Path> invalidPaths) {
        return new Resolver(topology, new Doubts(invalidPaths)).resolveTopology();
    }

    /** The defaults that depend on where a server runs. */
    private record Platform(String host, boolean advertises, Ports ports, String storeDir, Setting.Block extra) {
        static final Platform MACHINE =
                new Platform("127.0.0.1", /* advertises= */ false, Ports.DEFAULT, "./{server}", Setting.Block.EMPTY);

        /** Standby servers are in no list of routes, so they tell each other the name that their certificate has. */
        static Platform ofPod(Workload workload, KubernetesSettings.Target target) {
            Ports ports = new Ports(Map.of("monitor", Workload.DEFAULT_MONITOR_PORT)).inheritFrom(Ports.DEFAULT);
            return new Platform(
                    workload.defaultHost(target),
                    workload.isStandby(),
                    ports,
                    Workload.DEFAULT_STORE,
                    workload.defaultExtra());
        }
    }

    private ResolvedTopology resolveTopology() {
        ClusterModel backbone = resolveBackbone();
        var leafClusters = new ArrayList<ClusterModel>();
        Path.ROOT
                .child("leaf_clusters")
                .forEachItem(
                        topology.leafClusters(),
                        (leaf, leafPath) -> leafClusters.add(resolveLeafCluster(leaf, backbone, leafPath)));
        return new ResolvedTopology(topology, backbone, leafClusters, doubts);
    }

    private ClusterModel resolveBackbone() {
        var servers = new ArrayList<ServerModel>();
        var standbys = new ArrayList<ServerModel>();
        UniqueTag uniqueTag = topology.cluster().uniqueTag();
        ServerSettings clusterDefaults = backboneDefaults();
        Path.ROOT.child("sites").forEachItem(topology.sites(), (site, sitePath) -> {
            ServerSettings defaults = site.defaults().inheritFrom(clusterDefaults);
            sitePath.child("servers").forEachItem(site.servers(), (spec, path) -> {
                for (int generation = spec.generation();
                        generation <= spec.generation() + site.replacements();
                        generation++) {
                    Role role = generation == spec.generation() ? Role.SERVER : Role.REPLACEMENT;
                    ServerModel server = resolveServer(
                            spec, spec.nameForGeneration(generation), role, site, defaults, uniqueTag, path);
                    if (role == Role.SERVER) {
                        servers.add(server);
                    } else {
                        standbys.add(server);
                    }
                }
            });
            sitePath.child("arbiters").forEachItem(site.arbiters(), (spec, path) -> {
                standbys.add(resolveServer(spec, spec.currentName(), Role.ARBITER, site, defaults, uniqueTag, path));
            });
            sitePath.child("stand_ins").forEachItem(site.standIns(), (spec, path) -> {
                ServerSettings inOriginalCluster = defaults.withCluster(clusterOf(spec.name()));
                standbys.add(resolveServer(
                        spec, currentNameOf(spec.name()), Role.STAND_IN, site, inOriginalCluster, uniqueTag, path));
            });
        });
        var cluster = topology.cluster();
        return new ClusterModel(
                cluster.name(),
                cluster.domain(),
                cluster.version(),
                cluster.uniqueTag(),
                cluster.name(),
                servers,
                standbys,
                selectSeeds(cluster.name(), servers, cluster.routes()).stream()
                        .map(member -> dropNeedlessRoutes(member, servers, standbys))
                        .toList(),
                topology.access(),
                topology.leafAccount(),
                topology.gateway() == null && hasSeveralClusters() ? GatewaySpec.DEFAULT : topology.gateway(),
                topology.tls(),
                List.of(),
                Path.ROOT.child("cluster"));
    }

    private MemberCluster dropNeedlessRoutes(
            MemberCluster member, List<ServerModel> servers, List<ServerModel> standbys) {
        List<ServerModel> members = servers.stream()
                .filter(server -> server.cluster().equals(member.name()))
                .toList();
        ServerSettings defaults =
                topology.defaults().withCluster(topology.cluster().name());
        Stream<ServerSettings> settings = topology.sites().stream()
                .flatMap(site -> site.servers().stream()
                        .map(s -> s.settings().inheritFrom(site.defaults()).inheritFrom(defaults)))
                .filter(inherited -> member.name().equals(inherited.cluster()));
        return needsNoRoutePort(members, standbys, settings)
                ? new MemberCluster(member.name(), List.of(), member.gateways())
                : member;
    }

    private ServerSettings backboneDefaults() {
        GatewaySpec gateway = topology.gateway();
        ServerSettings defaults =
                topology.defaults().withCluster(topology.cluster().name());
        defaults =
                RouteAuthorization.addTo(defaults, "cluster", topology.cluster().routeCredentials());
        defaults = RouteAuthorization.addTo(defaults, "gateway", gateway == null ? null : gateway.credentials());
        return hasSeveralClusters() ? defaults.withDefaultPorts(Ports.DEFAULT_GATEWAY) : defaults;
    }

    private boolean hasSeveralClusters() {
        return declaredClusters(site -> site.servers().stream()).distinct().count() > 1;
    }

    /** A stand-in joins the cluster of the server or arbiter that it is declared for. */
    private String clusterOf(ServerName declared) {
        return declaredClusters(site -> Stream.concat(site.servers().stream(), site.arbiters().stream())
                        .filter(server -> server.name().equals(declared)))
                .findFirst()
                .orElse(topology.cluster().name());
    }

    private Stream<String> declaredClusters(Function<Site, Stream<ServerSpec>> selection) {
        return topology.sites().stream()
                .flatMap(site ->
                        selection.apply(site).map(server -> server.settings().inheritFrom(site.defaults())))
                .map(settings -> Objects.requireNonNullElse(
                        settings.cluster(), topology.cluster().name()));
    }

    /**
     * Returns whether there is only one server, without JetStream and without a declared route port. JetStream would
     * not start with a gateway and without routes (2.10.27, 2.15.3).
     */
    private static boolean needsNoRoutePort(
            List<ServerModel> servers, List<ServerModel> standbys, Stream<ServerSettings> settings) {
        return servers.size() == 1
                && standbys.isEmpty()
                && !servers.get(0).votes()
                && settings.noneMatch(s -> s.ports().byPurpose().containsKey("cluster"));
    }

    /** A stand-in takes the name of the current generation of the server that it is declared for. */
    private ServerName currentNameOf(ServerName declared) {
        return topology.sites().stream()
                .flatMap(s -> s.servers().stream())
                .filter(s -> s.name().equals(declared))
                .findFirst()
                .map(ServerSpec::currentName)
                .orElse(declared);
    }

    private ClusterModel resolveLeafCluster(LeafCluster leaf, ClusterModel backbone, Path leafPath) {
        var servers = new ArrayList<ServerModel>();
        ServerSettings defaults = RouteAuthorization.addTo(leaf.defaults(), "cluster", leaf.routeCredentials())
                .withCluster(leaf.name());
        leafPath.child("servers").forEachItem(leaf.servers(), (spec, path) -> {
            servers.add(resolveServer(spec, spec.currentName(), Role.SERVER, null, defaults, leaf.uniqueTag(), path));
        });
        Stream<ServerSettings> settings =
                leaf.servers().stream().map(s -> s.settings().inheritFrom(leaf.defaults()));
        return new ClusterModel(
                leaf.name(),
                leaf.domain(),
                backbone.version(),
                leaf.uniqueTag(),
                backbone.directory() + "/leafs/" + leaf.name(),
                servers,
                List.of(),
                needsNoRoutePort(servers, List.of(), settings)
                        ? withoutRoutes(servers.get(0))
                        : selectSeeds(leaf.name(), servers, leaf.routes()),
                leaf.access(),
                null,
                null,
                leaf.tls(),
                leaf.remotes().stream().map(r -> resolveRemote(r, backbone)).toList(),
                leafPath);
    }

    private static ClusterModel.LeafRemote resolveRemote(LeafCluster.Remote remote, ClusterModel backbone) {
        List<HostPort> addresses = backbone.servers().stream()
                .filter(s -> remote.sites().isEmpty() || remote.sites().contains(s.site()))
                .flatMap(s -> Stream.ofNullable(s.ports().leaf()).map(port -> new HostPort(s.host(), port)))
                .toList();
        return new ClusterModel.LeafRemote(
                remote.account(), addresses, remote.nkeyFile(), remote.credsFile(), remote.tls());
    }

    private static List<MemberCluster> withoutRoutes(ServerModel onlyServer) {
        return List.of(MemberCluster.ofSeeds(onlyServer.cluster(), List.of()));
    }

    /**
     * Selects the routes and gateways of each cluster from its regular servers. Standbys are never listed: an empty
     * nats-server expects a meta group as large as the number of these addresses, so a listed arbiter would raise the
     * quorum.
     *
     * @param defaultName the cluster of a topology that has no servers
     */
    private static List<MemberCluster> selectSeeds(String defaultName, List<ServerModel> servers, RouteSeeds seeds) {
        record Group(String cluster, @Nullable SiteName site) {}
        int limit = Objects.requireNonNullElse(seeds.perSite(), servers.size());
        var counts = new LinkedHashMap<Group, Integer>();
        var seedsByCluster = new LinkedHashMap<String, List<ServerModel>>();
        for (ServerModel server : servers) {
            List<ServerModel> selected = seedsByCluster.computeIfAbsent(server.cluster(), name -> new ArrayList<>());
            if (counts.merge(new Group(server.cluster(), server.site()), 1, Integer::sum) <= limit) {
                selected.add(server);
            }
        }
        if (servers.isEmpty()) {
            seedsByCluster.put(defaultName, List.of());
        }
        return seedsByCluster.entrySet().stream()
                .map(entry -> MemberCluster.ofSeeds(entry.getKey(), entry.getValue()))
                .toList();
    }

    /**
     * Applies the defaults to a server. Arbiters and stand-ins inherit no tags, because they must never hold a stream.
     */
    private ServerModel resolveServer(
            ServerSpec spec,
            ServerName name,
            Role role,
            @Nullable Site site,
            ServerSettings defaults,
            UniqueTag uniqueTag,
            Path path) {
        ServerSettings settings = spec.settings().inheritFrom(defaults);
        Platform platform = site != null && topology.lifecycle().kind() == Lifecycle.Kind.KUBERNETES
                ? Platform.ofPod(
                        Workload.of(name, role),
                        topology.lifecycle().kubernetes().targetOf(site.name()))
                : Platform.MACHINE;
        Site tagSource = role.votesOnly() ? null : site;
        String dc = spec.dc() == null && tagSource != null ? tagSource.dc() : spec.dc();
        String region = spec.region() == null && tagSource != null ? tagSource.region() : spec.region();
        var tags = new LinkedHashSet<String>();
        if (region != null) {
            tags.add("region:" + region);
        }
        if (!uniqueTag.prefix().isEmpty() && (spec.unique() != null || uniqueTag.generated())) {
            tags.add(uniqueTag.prefix() + (spec.unique() == null ? name.text() : spec.unique()));
        }
        if (dc != null) {
            tags.add("dc:" + dc);
        }
        tags.addAll(role.votesOnly() ? spec.settings().tags() : settings.tags());
        SiteName siteName = site == null ? null : site.name();
        // A stand-in must start empty, so it never gets the store directory of its original.
        String storeOwner = role == Role.STAND_IN ? name + "-stand-in" : name.text();
        return new ServerModel(
                name,
                role,
                Objects.requireNonNull(settings.cluster(), "the outermost defaults name a cluster"),
                siteName,
                siteName,
                Objects.requireNonNullElse(settings.host(), platform.host()),
                settings.listen() == null ? "0.0.0.0" : settings.listen(),
                Objects.requireNonNullElse(settings.advertise(), platform.advertises()),
                settings.ports().inheritFrom(platform.ports()),
                ServerModel.expandPlaceholders(
                        Objects.requireNonNullElse(settings.storeDir(), platform.storeDir()), storeOwner, siteName),
                settings.monitoring(),
                settings.limits(),
                settings.jetstream() == null || settings.jetstream(),
                settings.syncInterval(),
                List.copyOf(tags),
                settings.extra().mergeOver(platform.extra()),
                path,
                doubts.affects(path));
    }
}
