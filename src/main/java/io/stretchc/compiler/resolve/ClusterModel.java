package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.UniqueTag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One cluster with all defaults applied: the backbone (the stretched cluster) or a leaf cluster. The clusters of a
 * super-cluster share one meta group and their accounts, so together they are the backbone.
 *
 * @param directory the directory of its files, below the output directory
 * @param servers the servers that normally run
 * @param standbys the standby servers: arbiters, stand-ins and replacements
 * @param memberClusters the clusters of its servers, in the order of the topology: one, unless it is a super-cluster
 * @param leafAccount the account that leaf nodes without credentials join
 * @param remotes the connections of a leaf cluster to the backbone
 * @param path the position of the cluster in the topology
 * @param isMirroredSite whether it is one of two mirrored clusters
 */
public record ClusterModel(
        String name,
        @Nullable String domain,
        @Nullable ServerVersion version,
        UniqueTag uniqueTag,
        String directory,
        List<ServerModel> servers,
        List<ServerModel> standbys,
        List<MemberCluster> memberClusters,
        Access access,
        @Nullable AccountName leafAccount,
        @Nullable GatewaySpec gateway,
        Tls tls,
        List<LeafRemote> remotes,
        Path path,
        boolean isMirroredSite) {
    /** Creates a cluster that is not mirrored. */
    public ClusterModel(
            String name,
            @Nullable String domain,
            @Nullable ServerVersion version,
            UniqueTag uniqueTag,
            String directory,
            List<ServerModel> servers,
            List<ServerModel> standbys,
            List<MemberCluster> memberClusters,
            Access access,
            @Nullable AccountName leafAccount,
            @Nullable GatewaySpec gateway,
            Tls tls,
            List<LeafRemote> remotes,
            Path path) {
        this(
                name,
                domain,
                version,
                uniqueTag,
                directory,
                servers,
                standbys,
                memberClusters,
                access,
                leafAccount,
                gateway,
                tls,
                remotes,
                path,
                /* isMirroredSite= */ false);
    }

    /** Returns the position of its defaults, accounts and TLS settings, which for the backbone is the root. */
    public Path settingsPath() {
        return path.segments().size() == 1 ? Path.ROOT : path;
    }

    /** Returns the servers and the standbys: everything that gets a configuration. */
    public Stream<ServerModel> all() {
        return Stream.concat(servers.stream(), standbys.stream());
    }

    /** Returns whether its servers belong to several clusters, which gateways connect. */
    public boolean isSuperCluster() {
        return memberClusters.size() > 1;
    }

    /** Returns the cluster names that its servers report, in the order of the topology. */
    public List<String> clusterNames() {
        return memberClusters.stream().map(MemberCluster::name).toList();
    }

    /** Returns the servers of one of its {@linkplain #clusterNames clusters}, without standbys. */
    public List<ServerModel> serversOfCluster(String clusterName) {
        return servers.stream().filter(s -> s.cluster().equals(clusterName)).toList();
    }

    /** Returns the addresses that any of its servers lists as routes. */
    public List<HostPort> routes() {
        return memberClusters.stream()
                .flatMap(member -> member.routes().stream())
                .toList();
    }

    /** Returns the addresses that a server lists as routes: those of its own cluster. */
    public List<HostPort> routesOf(ServerModel server) {
        List<HostPort> routes = memberOf(server).map(MemberCluster::routes).orElse(List.of());
        PreviousRouteCredentials previous =
                memberOf(server).map(MemberCluster::previousCredentials).orElse(null);
        if (previous == null) {
            return routes;
        }
        var addresses = new ArrayList<>(routes);
        for (ServerModel peer : all().toList()) {
            previous.findAddress(server.name(), peer.name())
                    .filter(former -> routes.contains(peer.routeAddress()))
                    .ifPresent(former -> addresses.set(routes.indexOf(peer.routeAddress()), former));
        }
        return addresses;
    }

    /** Returns whether this is an intermediate configuration with {@link PreviousRouteCredentials}. */
    public boolean dialsWithPreviousCredentials() {
        return memberClusters.stream().anyMatch(member -> member.previousCredentials() != null);
    }

    /** Returns the cluster whose routes a server lists. */
    public Optional<MemberCluster> memberOf(ServerModel server) {
        return memberClusters.stream()
                .filter(member -> !isSuperCluster() || member.name().equals(server.cluster()))
                .findFirst();
    }

    /**
     * Returns the gateways that a server lists: the declared ones, then those derived for the other clusters. A declared
     * one may be its own cluster, which nats-server ignores (2.9 to 2.15).
     */
    public List<GatewaySpec.Remote> gatewaysOf(ServerModel server) {
        var remotes = new ArrayList<>(declaredGateways());
        remotes.removeIf(remote -> !remote.isListedBy(server.cluster()));
        for (MemberCluster member : memberClusters) {
            boolean isListed = remotes.stream().anyMatch(remote -> remote.name().equals(member.name()));
            if (isSuperCluster() && !isListed && !member.name().equals(server.cluster())) {
                remotes.add(new GatewaySpec.Remote(
                        member.name(),
                        member.gateways().stream().map(HostPort::toString).toList(),
                        null));
            }
        }
        remotes.removeIf(remote -> !remote.hasAddresses());
        return remotes;
    }

    /** Returns one gateway for each cluster that another topology manages, with the hosts of all its entries. */
    public List<GatewaySpec.Remote> externalGateways() {
        var byName = new LinkedHashMap<String, GatewaySpec.Remote>();
        declaredGateways().stream()
                .filter(remote -> !clusterNames().contains(remote.name()))
                .forEach(remote -> byName.merge(remote.name(), remote, ClusterModel::withHostsOfBoth));
        return List.copyOf(byName.values());
    }

    private static GatewaySpec.Remote withHostsOfBoth(GatewaySpec.Remote first, GatewaySpec.Remote second) {
        List<String> hosts = Stream.concat(first.hosts().stream(), second.hosts().stream())
                .distinct()
                .toList();
        return new GatewaySpec.Remote(first.name(), hosts, first.tls());
    }

    private List<GatewaySpec.Remote> declaredGateways() {
        return gateway == null ? List.of() : gateway.clusters();
    }

    /** Finds a server by name; standbys are not searched. */
    public Optional<ServerModel> server(ServerName server) {
        return servers.stream().filter(s -> s.name().equals(server)).findFirst();
    }

    /** Returns the included secret files, which exist only on the hosts, as paths relative to {@code accounts.conf}. */
    public SortedSet<String> secretFiles() {
        var files = new TreeSet<String>();
        all().forEach(server -> {
            if (server.extra().get("include") instanceof Setting.Text file) {
                files.add(server.expandPlaceholders(file.value()));
            }
        });
        access.accounts().stream().flatMap(a -> a.users().stream()).forEach(user -> {
            if (user.password() instanceof Password.IncludedFile file) {
                files.add(file.path());
            }
        });
        return files;
    }

    public String clientUrl(ServerModel server) {
        return (tls.forKind("client") == null ? "nats://" : "tls://") + server.clientAddress();
    }

    /** Returns the client URLs of all declared servers. */
    public List<String> clientUrls() {
        return servers.stream()
                .filter(ServerModel::isDeclared)
                .map(this::clientUrl)
                .toList();
    }

    /** Returns the servers with JetStream, which are the peers of the meta group. */
    public List<ServerModel> voters() {
        return servers.stream().filter(ServerModel::votes).toList();
    }

    /** Returns the voters that match all of these placement tags. */
    public List<ServerModel> votersMatching(List<String> tags) {
        return voters().stream().filter(s -> Tag.matches(s.tags(), tags)).toList();
    }

    public List<SiteName> sitesOf(Collection<ServerName> selected) {
        return servers.stream()
                .filter(s -> selected.contains(s.name()))
                .flatMap(s -> Stream.ofNullable(s.site()))
                .distinct()
                .toList();
    }

    /** Returns the servers of a site, without its standbys. */
    public List<ServerModel> serversIn(SiteName site) {
        return servers.stream().filter(s -> site.equals(s.site())).toList();
    }

    /** Returns the server with this name, or the servers of the site with this name, without standbys. */
    public List<ServerName> resolveServerOrSite(String serverOrSite) {
        return servers.stream()
                .filter(s -> s.name().text().equals(serverOrSite)
                        || String.valueOf(s.site()).equals(serverOrSite))
                .map(ServerModel::name)
                .toList();
    }

    /**
     * Returns whether the only server runs without a {@code cluster} block. A clustered nats-server expects a meta
     * group of at least two, and never elects a leader on its own (2.9 to 2.15). A server without JetStream is
     * clustered if the topology declares its route port.
     */
    public boolean isStandalone() {
        return servers.size() == 1
                && standbys.isEmpty()
                && gateway == null
                && (routes().isEmpty() || servers.get(0).votes());
    }

    public boolean hasMetaGroup() {
        return !isStandalone() && !voters().isEmpty();
    }

    public boolean hasRoutePort() {
        return !isStandalone()
                && memberClusters.stream().anyMatch(member -> !member.routes().isEmpty());
    }

    /** In a super-cluster, a cluster of one server without JetStream needs no route port, although the others do. */
    public boolean hasRoutePort(ServerModel server) {
        return hasRoutePort() && !(isSuperCluster() && routesOf(server).isEmpty());
    }

    public List<ServerModel> standbys(Role role) {
        return standbys.stream().filter(r -> r.role() == role).toList();
    }

    /** Returns the later generations of a server, which take its place under new names. */
    public List<ServerModel> replacementsOf(String server) {
        Path declaration = all().filter(s -> s.name().text().equals(server))
                .map(ServerModel::path)
                .findFirst()
                .orElse(Path.ROOT);
        return standbys(Role.REPLACEMENT).stream()
                .filter(r -> r.path().equals(declaration))
                .toList();
    }

    /** Returns whether another server may run on the same host. A replacement never runs together with its original. */
    public boolean sharesHost(ServerModel server) {
        return all().anyMatch(other -> !other.equals(server)
                && other.host().equals(server.host())
                && other.role() != Role.REPLACEMENT
                && server.role() != Role.REPLACEMENT);
    }

    public ClusterModel withStandbys(List<ServerModel> otherStandbys) {
        return withServers(servers, otherStandbys);
    }

    /**
     * Returns the cluster in which replacements have taken the place of the servers of a site.
     *
     * @param generation the replacements that run
     */
    public ClusterModel withSiteReplaced(SiteName site, List<ServerModel> generation) {
        var newServers = new ArrayList<>(servers);
        newServers.removeAll(serversIn(site));
        generation.forEach(r -> newServers.add(r.withRoleAndSite(Role.SERVER, r.site())));
        return withServers(
                newServers,
                standbys.stream().filter(r -> !generation.contains(r)).toList());
    }

    /** Returns the cluster in which these stand-ins are servers, in the place of those whose names they have. */
    public ClusterModel withStandInsAsServers(List<ServerModel> standIns) {
        List<ServerModel> newServers = servers.stream()
                .map(server -> standIns.stream()
                        .filter(standIn -> standIn.name().equals(server.name()))
                        .findFirst()
                        .orElse(server))
                .toList();
        return withServers(
                newServers,
                standbys.stream()
                        .filter(standby -> !newServers.contains(standby))
                        .toList());
    }

    public ClusterModel without(List<ServerModel> selected) {
        return withServers(servers.stream().filter(s -> !selected.contains(s)).toList(), standbys);
    }

    /** Returns this cluster as one of two mirrored ones, with its output directory and its link to the other. */
    public ClusterModel asMirroredSite(String otherDirectory, List<LeafRemote> otherRemotes) {
        return new ClusterModel(
                name,
                domain,
                version,
                uniqueTag,
                otherDirectory,
                servers,
                standbys,
                memberClusters,
                access,
                leafAccount,
                gateway,
                tls,
                otherRemotes,
                path,
                /* isMirroredSite= */ true);
    }

    ClusterModel withAccess(Access otherAccess) {
        return new ClusterModel(
                name,
                domain,
                version,
                uniqueTag,
                directory,
                servers,
                standbys,
                memberClusters,
                otherAccess,
                leafAccount,
                gateway,
                tls,
                remotes,
                path,
                isMirroredSite);
    }

    ClusterModel withRoutes(List<MemberCluster> otherMembers, Tls otherTls) {
        return new ClusterModel(
                name,
                domain,
                version,
                uniqueTag,
                directory,
                servers,
                standbys,
                otherMembers,
                access,
                leafAccount,
                gateway,
                otherTls,
                remotes,
                path,
                isMirroredSite);
    }

    ClusterModel withServers(List<ServerModel> otherServers, List<ServerModel> otherStandbys) {
        return new ClusterModel(
                name,
                domain,
                version,
                uniqueTag,
                directory,
                otherServers,
                otherStandbys,
                memberClusters,
                access,
                leafAccount,
                gateway,
                tls,
                remotes,
                path,
                isMirroredSite);
    }

    /**
     * A connection from a leaf cluster to the backbone.
     *
     * @param addresses the leaf listeners of the backbone
     * @param link the credentials of the link between mirrored sites; null for any other connection
     */
    public record LeafRemote(
            AccountName account,
            List<HostPort> addresses,
            @Nullable String nkeyFile,
            @Nullable String credsFile,
            boolean tls,
            @Nullable LinkCredentials link) {

        /** Creates a connection that is not the link between mirrored sites. */
        public LeafRemote(
                AccountName account,
                List<HostPort> addresses,
                @Nullable String nkeyFile,
                @Nullable String credsFile,
                boolean tls) {
            this(account, addresses, nkeyFile, credsFile, tls, null);
        }
    }

    /** Returns the voters that write no Raft snapshot of the meta group while its log is below a threshold. */
    public List<ServerName> findPostponingMetaSnapshots() {
        return ServerModel.names(voters().stream()
                .filter(server -> !server.findMetaCompactionThresholds().isEmpty())
                .toList());
    }
}
