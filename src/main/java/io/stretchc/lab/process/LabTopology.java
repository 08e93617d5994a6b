package io.stretchc.lab.process;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.LinkCredentials;
import io.stretchc.compiler.resolve.MemberCluster;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.AllowDeny;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Monitoring;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.Permissions;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.UserSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a topology to run as a lab. Everything that a recovery depends on is kept: names, tags, domains, accounts,
 * limits and routes. Whatever reaches beyond this machine, or needs something that is not on it, is replaced or
 * omitted:
 *
 * <ul>
 *   <li>Every server listens only on an address of this machine, and keeps its store in the lab's directory.
 *   <li>Every account gets a lab user. The lab's password replaces every password that is not a hash, and is written to
 *       no file except the lab's state.
 *   <li>TLS is omitted, except for routes and a super-cluster's gateways whose certificates are on this machine and
 *       valid for the lab's addresses.
 *   <li>The gateways between the clusters of the topology lead to the lab's addresses. Others are omitted, unless they
 *       lead to this machine without TLS, as to the cluster of another lab.
 *   <li>The topology's operator and its resolver, log files and process id files are omitted.
 *   <li>With tenants, the backbone has the lab's {@link LabOperator} instead of its accounts and users, and no
 *       gateways to other topologies.
 *   <li>MQTT, route and gateway authorization, auth callouts and leaf connections to external clusters are omitted.
 *   <li>Leaf nodes that authenticate with an nkey or a creds file use an nkey of the lab.
 * </ul>
 */
record LabTopology(
        Layout layout,
        Path directory,
        String leafKey,
        @Nullable LabOperator operator) {
    /** The environment variable with the password of the lab's users. */
    static final String PASSWORD_VARIABLE = "STRETCHC_LAB_PASSWORD";

    /** The file with the key of the leaf nodes, beside a leaf cluster's accounts. */
    static final String LEAF_KEY_FILE = "leaf-key.conf";

    private static final String USER_PREFIX = "stretchc-lab";
    private static final List<String> OMITTED_SETTINGS = List.of("""
            include log_file logfile pid_file pidfile ports_file_dir syslog remote_syslog prof_port http http_port https
            https_port monitor_port client_advertise""".split("\\s+"));

    /** The extra settings that cannot work in a lab, by name. */
    private static final Map<String, LabOmission> UNSUPPORTED_SETTINGS = new TreeMap<>(Map.of(
            "mqtt", LabOmission.MQTT,
            "authorization", LabOmission.AUTHORIZATION));

    /** The lab's user may do everything, whatever the default permissions of an account say. */
    private static final Permissions ALL_PERMISSIONS = new Permissions(
            new AllowDeny(List.of(">"), List.of()),
            new AllowDeny(List.of(">"), List.of()),
            /* allowResponses= */ false);

    /**
     * Returns the topology of a lab.
     *
     * @param directory the lab's directory
     * @param leafKey public nkey of leaf nodes
     * @param operator null unless the lab has tenants
     */
    static ResolvedTopology of(
            ResolvedTopology topology, Layout layout, Path directory, String leafKey, @Nullable LabOperator operator) {
        return new LabTopology(layout, directory, leafKey, operator).adaptTopology(topology);
    }

    /** Returns what the lab of a topology omits. */
    static List<LabOmission> findOmissions(
            ResolvedTopology topology, Networking networking, @Nullable LabOperator operator) {
        var omissions = new ArrayList<LabOmission>();
        List<ClusterModel> clusters = topology.clusters();
        if (clusters.stream().anyMatch(LabTopology::losesTls)) {
            omissions.add(LabOmission.TLS);
        }
        findGatewayOmission(topology.backbone(), networking, operator).ifPresent(omissions::add);
        if (operator != null) {
            omissions.add(LabOmission.ACCOUNT_SETTINGS);
        } else if (topology.backbone().access().operator() != null) {
            omissions.add(LabOmission.OPERATOR);
        }
        if (topology.leafClusters().stream().anyMatch(leaf -> leaf.access().operator() != null)) {
            omissions.add(LabOmission.LEAF_OPERATOR);
        }
        List<ServerModel> servers = clusters.stream().flatMap(ClusterModel::all).toList();
        UNSUPPORTED_SETTINGS.forEach((name, omission) -> {
            if (servers.stream().anyMatch(s -> s.extra().get(name) != null)) {
                omissions.add(omission);
            }
        });
        if (servers.stream().anyMatch(s -> RouteAuthorization.of(s) != null)) {
            omissions.add(LabOmission.ROUTE_LOGIN);
        }
        if (topology.backbone().isSuperCluster()
                && servers.stream().anyMatch(s -> RouteAuthorization.requiresUser(s, "gateway"))) {
            omissions.add(LabOmission.GATEWAY_LOGIN);
        }
        if (clusters.stream().anyMatch(c -> !c.access().hubs().isEmpty())
                || servers.stream().anyMatch(LabTopology::hasExtraLeafRemotes)) {
            omissions.add(LabOmission.LEAF_REMOTES);
        }
        return omissions;
    }

    /** Returns why the gateways to the clusters of other topologies are omitted; empty if they are kept. */
    private static Optional<LabOmission> findGatewayOmission(
            ClusterModel cluster, Networking networking, @Nullable LabOperator operator) {
        if (cluster.gateway() == null) {
            return Optional.empty();
        }
        if (cluster.isSuperCluster()) {
            boolean reachesOtherLabs =
                    operator == null && networking == Networking.LOOPBACK && localGateway(cluster) != null;
            return reachesOtherLabs || cluster.externalGateways().isEmpty()
                    ? Optional.empty()
                    : Optional.of(LabOmission.EXTERNAL_GATEWAYS);
        }
        if (operator != null) {
            return Optional.of(LabOmission.GATEWAYS_WITH_TENANTS);
        }
        if (networking == Networking.NAMESPACES) {
            return Optional.of(LabOmission.GATEWAYS_IN_NAMESPACES);
        }
        return localGateway(cluster) == null ? Optional.of(LabOmission.REMOTE_GATEWAYS) : Optional.empty();
    }

    private static Setting.Block retainedSettings(Setting.Block extra) {
        var kept = new Setting.Block(extra.entries().stream()
                .filter(setting -> !OMITTED_SETTINGS.contains(setting.name().toLowerCase(Locale.ROOT)))
                .filter(setting ->
                        !UNSUPPORTED_SETTINGS.containsKey(setting.name().toLowerCase(Locale.ROOT)))
                .toList());
        kept = withoutSetting(kept, "cluster", "authorization");
        kept = withoutSetting(kept, "gateway", "authorization");
        kept = withoutSetting(kept, "cluster", "port");
        kept = withoutSetting(kept, "gateway", "advertise");
        kept = withoutSetting(kept, "leafnodes", "remotes");
        for (String listener : List.of("cluster", "gateway", "leafnodes", "mqtt", "websocket")) {
            kept = withoutSetting(kept, listener, "host");
        }
        return kept;
    }

    /** Removes the setting {@code blockName.name}. */
    private static Setting.Block withoutSetting(Setting.Block settings, String blockName, String name) {
        var entries = new ArrayList<Setting.Entry>();
        for (Setting.Entry entry : settings.entries()) {
            if (entry.name().equalsIgnoreCase(blockName) && entry.value() instanceof Setting.Block block) {
                List<Setting.Entry> remaining = block.entries().stream()
                        .filter(inner -> !inner.name().equalsIgnoreCase(name))
                        .toList();
                entries.add(new Setting.Entry(entry.name(), new Setting.Block(remaining)));
            } else {
                entries.add(entry);
            }
        }
        return new Setting.Block(entries);
    }

    /** Returns a prefix for the lab's user names that no user of the cluster's topology has. */
    static String userPrefix(Access access) {
        var names = new TreeSet<String>();
        access.accounts().forEach(a -> a.users().forEach(u -> names.add(u.user() == null ? "" : u.user())));
        return Stream.iterate(USER_PREFIX, prefix -> prefix + "_")
                .filter(prefix -> names.stream().noneMatch(n -> n.startsWith(prefix)))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the name of the lab's user in an account. */
    static String userIn(String prefix, String account) {
        return prefix + "-" + account;
    }

    private ResolvedTopology adaptTopology(ResolvedTopology topology) {
        var addresses = new LinkedHashMap<HostPort, HostPort>();
        topology.clusters().forEach(c -> c.all().forEach(s -> mapAddresses(addresses, c, s)));
        List<ClusterModel> leafs = topology.leafClusters().stream()
                .map(leaf -> adaptCluster(leaf, topology, addresses))
                .toList();

        return new ResolvedTopology(
                topology.source(), adaptCluster(topology.backbone(), topology, addresses), leafs, topology.doubts());
    }

    /** Records the lab address of each declared address of a server. */
    private void mapAddresses(Map<HostPort, HostPort> addresses, ClusterModel cluster, ServerModel server) {
        Layout.Endpoint endpoint = layout.endpointOf(cluster, server);
        var labPorts = endpoint.ports().byPurpose();
        // Servers come before standbys, and a replacement has the address of the server that it replaces.
        server.ports()
                .byPurpose()
                .forEach((purpose, port) -> addresses.putIfAbsent(
                        new HostPort(server.host(), port),
                        new HostPort(endpoint.host(), Objects.requireNonNull(labPorts.get(purpose)))));
    }

    private ClusterModel adaptCluster(
            ClusterModel cluster, ResolvedTopology topology, Map<HostPort, HostPort> addresses) {
        LabOperator ownOperator = cluster.equals(topology.backbone()) ? operator : null;
        List<ServerModel> servers = cluster.servers().stream()
                .map(s -> adaptServer(cluster, s, ownOperator))
                .toList();
        List<ServerModel> standbys = cluster.standbys().stream()
                .map(s -> adaptServer(cluster, s, ownOperator))
                .toList();
        boolean reachesOtherLabs =
                operator == null && servers.stream().allMatch(s -> s.host().equals(Layout.LOOPBACK));
        List<MemberCluster> members = cluster.memberClusters().stream()
                .map(member -> adaptMember(member, servers, addresses))
                .toList();
        List<ClusterModel.LeafRemote> remotes = cluster.remotes().stream()
                .map(remote ->
                        adaptRemote(remote, addresses, topology.backbone().leafAccount()))
                .toList();
        return new ClusterModel(
                cluster.name(),
                cluster.domain(),
                cluster.version(),
                cluster.uniqueTag(),
                cluster.directory(),
                servers,
                standbys,
                members,
                ownOperator == null ? adaptAccess(cluster, topology) : ownOperator.access(),
                ownOperator == null ? cluster.leafAccount() : null,
                adaptGateway(cluster, reachesOtherLabs ? localGateway(cluster) : null),
                LabTls.retained(cluster, servers, ServerModel::host),
                remotes,
                cluster.path());
    }

    private static MemberCluster adaptMember(
            MemberCluster member, List<ServerModel> servers, Map<HostPort, HostPort> addresses) {
        MemberCluster fullMesh = MemberCluster.ofSeeds(
                member.name(),
                servers.stream().filter(s -> s.cluster().equals(member.name())).toList());
        return new MemberCluster(
                member.name(),
                translate(member.routes(), addresses).orElse(fullMesh.routes()),
                translate(member.gateways(), addresses).orElse(fullMesh.gateways()));
    }

    /** Returns the lab's addresses for declared ones; empty if one of them is not that of a server. */
    private static Optional<List<HostPort>> translate(List<HostPort> declared, Map<HostPort, HostPort> addresses) {
        return declared.stream().allMatch(addresses::containsKey)
                ? Optional.of(declared.stream()
                        .map(address -> Objects.requireNonNull(addresses.get(address)))
                        .toList())
                : Optional.empty();
    }

    /**
     * The clusters of a super-cluster always keep their gateways. Declared addresses of these clusters, such as those of
     * load balancers, give way to the derived ones.
     *
     * @param toOtherLabs the declared gateways, if those to other topologies are kept
     */
    private static @Nullable GatewaySpec adaptGateway(ClusterModel cluster, @Nullable GatewaySpec toOtherLabs) {
        GatewaySpec declared = cluster.gateway();
        if (declared == null || !cluster.isSuperCluster()) {
            return toOtherLabs;
        }
        return new GatewaySpec(
                declared.rejectUnknownCluster(), null, toOtherLabs == null ? List.of() : cluster.externalGateways());
    }

    /** Returns the gateways of a cluster if all those to other topologies lead to this machine without TLS; otherwise null. */
    static @Nullable GatewaySpec localGateway(ClusterModel cluster) {
        GatewaySpec gateway = cluster.gateway();
        if (gateway == null || cluster.tls().forKind("gateway") != null) {
            return null;
        }
        List<GatewaySpec.Remote> kept = cluster.isSuperCluster() ? cluster.externalGateways() : gateway.clusters();
        return kept.stream().allMatch(LabTopology::isLocalWithoutTls) ? gateway : null;
    }

    private static boolean isLocalWithoutTls(GatewaySpec.Remote remote) {
        return remote.tls() == null
                && remote.urls() == null
                && remote.hosts().stream()
                        .allMatch(address -> HostPort.isLoopback(address.substring(0, address.lastIndexOf(':'))));
    }

    private static boolean hasLeafWithKey(ResolvedTopology topology) {
        return topology.leafClusters().stream()
                .flatMap(leaf -> leaf.remotes().stream())
                .anyMatch(LabTopology::authenticatesWithKey);
    }

    private static boolean authenticatesWithKey(ClusterModel.LeafRemote remote) {
        return remote.nkeyFile() != null || remote.credsFile() != null;
    }

    private ServerModel adaptServer(ClusterModel cluster, ServerModel server, @Nullable LabOperator ownOperator) {
        Layout.Endpoint endpoint = layout.endpointOf(cluster, server);
        Path subdirectory = Path.of(
                cluster.directory(), server.role().directory(), server.name().text());
        Path store = Objects.requireNonNullElse(
                endpoint.store(), directory.resolve("stores").resolve(subdirectory));
        Setting.Block settings = retainedSettings(server.extra());
        if (ownOperator != null) {
            // A replacement keeps its store when it becomes an ordinary server, and a reload cannot move the resolver.
            settings = LabOperator.resolverIn(store.resolveSibling(store.getFileName() + ".accounts"))
                    .mergeOver(settings);
        }
        return new ServerModel(
                server.name(),
                server.role(),
                server.cluster(),
                server.site(),
                server.declaredSite(),
                endpoint.host(),
                endpoint.host(),
                /* advertise= */ false,
                endpoint.ports(),
                store.toString(),
                new Monitoring(null, server.monitoring().basePath()),
                server.limits(),
                server.votes(),
                server.syncInterval(),
                server.tags(),
                settings,
                server.path(),
                server.hasSchemaErrors());
    }

    /**
     * Adds a lab user to every account, and creates the accounts that streams and leaf nodes need, and a system
     * account.
     */
    private Access adaptAccess(ClusterModel cluster, ResolvedTopology topology) {
        boolean isBackbone = cluster.equals(topology.backbone());
        List<StreamSpec> streams = isBackbone ? topology.source().streams() : List.of();
        String prefix = userPrefix(cluster.access());
        var accounts = new ArrayList<AccountSpec>();
        for (AccountSpec account : cluster.access().accounts()) {
            var users = new ArrayList<UserSpec>();
            for (UserSpec user : account.users()) {
                if (user.user() != null || user.nkey() != null) {
                    users.add(withLabPassword(user));
                }
            }
            users.add(labUser(prefix, account.name()));
            accounts.add(account.withUsersAndExtra(users, account.isGlobal() ? Setting.Block.EMPTY : account.extra()));
        }
        var usedAccounts = new LinkedHashSet<AccountName>();
        streams.forEach(stream -> usedAccounts.add(stream.account()));
        cluster.remotes().forEach(remote -> usedAccounts.add(remote.account()));
        for (AccountName name : usedAccounts) {
            if (accounts.stream().noneMatch(account -> account.name().equals(name))) {
                accounts.add(new AccountSpec(name, /* system= */ false, List.of(labUser(prefix, name))));
            }
        }
        if (accounts.stream().noneMatch(AccountSpec::system)) {
            boolean taken = accounts.stream().anyMatch(a -> a.name().text().equals("SYS"));
            var system = new AccountName(taken ? "SYS_LAB" : "SYS");
            accounts.add(new AccountSpec(system, /* system= */ true, List.of(labUser(prefix, system))));
        }
        if (isBackbone && hasLeafWithKey(topology)) {
            addLeafUser(accounts, cluster.leafAccount());
        }
        return new Access(accounts, List.of(), null, cluster.access().noAuthUser());
    }

    /** Adds the user for leaf nodes to the account that the topology names, or else to the first non-system account. */
    private void addLeafUser(List<AccountSpec> accounts, @Nullable AccountName leafAccount) {
        for (int i = 0; i < accounts.size(); i++) {
            AccountSpec account = accounts.get(i);
            if (leafAccount == null ? !account.system() : account.name().equals(leafAccount)) {
                var users = new ArrayList<>(account.users());
                users.add(new UserSpec(null, null, leafKey, null, null, Setting.Block.EMPTY));
                accounts.set(i, account.withUsersAndExtra(users, account.extra()));
                return;
            }
        }
    }

    /**
     * Creates the lab's user of an account. The account is part of the name, since no two accounts of a nats-server
     * can have users of the same name.
     */
    private static UserSpec labUser(String prefix, AccountName account) {
        return new UserSpec(
                userIn(prefix, account.text()),
                new Password.Environment(PASSWORD_VARIABLE),
                null,
                ALL_PERMISSIONS,
                null,
                Setting.Block.EMPTY);
    }

    private static UserSpec withLabPassword(UserSpec user) {
        @Nullable
        Password password = user.user() == null || user.password() instanceof Password.Bcrypt
                ? user.password()
                : new Password.Environment(PASSWORD_VARIABLE);
        return new UserSpec(user.user(), password, user.nkey(), user.permissions(), user.context(), user.extra());
    }

    private ClusterModel.LeafRemote adaptRemote(
            ClusterModel.LeafRemote remote, Map<HostPort, HostPort> addresses, @Nullable AccountName leafAccount) {
        List<HostPort> labAddresses = remote.addresses().stream()
                .map(address -> addresses.getOrDefault(address, address))
                .toList();
        LinkCredentials link = remote.link();
        if (link != null) {
            var credentials =
                    new LinkCredentials(link.userPrefix(), link.account(), new Password.Environment(PASSWORD_VARIABLE));
            return new ClusterModel.LeafRemote(
                    remote.account(), labAddresses, null, null, /* tls= */ false, credentials);
        }
        if (operator != null) {
            LabOperator.Account account = Optional.ofNullable(leafAccount)
                    .flatMap(name -> operator.findAccount(name.text()))
                    .orElse(operator.tenants().get(0));
            String credsFile = directory.resolve(account.credsFile()).toString();
            return new ClusterModel.LeafRemote(remote.account(), labAddresses, null, credsFile, /* tls= */ false);
        }
        String keyFile = authenticatesWithKey(remote) ? LEAF_KEY_FILE : null;
        return new ClusterModel.LeafRemote(remote.account(), labAddresses, keyFile, null, /* tls= */ false);
    }

    private static boolean losesTls(ClusterModel cluster) {
        return !cluster.tls().equals(LabTls.retained(cluster, cluster.servers(), server -> Layout.LOOPBACK));
    }

    private static boolean hasExtraLeafRemotes(ServerModel server) {
        return !withoutSetting(server.extra(), "leafnodes", "remotes").equals(server.extra());
    }
}
