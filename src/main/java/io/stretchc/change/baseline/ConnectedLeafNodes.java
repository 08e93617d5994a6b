package io.stretchc.change.baseline;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells which accounts and users the leaf connections of a cluster may use. A snapshot has only the names of the leaf
 * nodes, so whatever the topology does not rule out counts as used.
 */
final class ConnectedLeafNodes {
    private static final String GLOBAL_USERS = "authorization.";

    private final ResolvedTopology topology;
    private final ClusterSnapshot snapshot;

    /** The beginnings of the names of the settings that apply to leaf connections. */
    private final Set<String> accountPrefixes = new TreeSet<>();

    private final Set<String> permissionPrefixes = new TreeSet<>();

    /**
     * Finds the possible logins.
     *
     * @param access the normalized {@code accounts.conf} of the topology
     */
    ConnectedLeafNodes(ResolvedTopology topology, ClusterSnapshot snapshot, ConfBlock access) {
        this.topology = topology;
        this.snapshot = snapshot;
        List<ServerModel> servers = topology.backbone().servers();
        if (servers.stream().allMatch(server -> hasOnly(Set.of(), server))) {
            return;
        }
        Set<String> declared = topology.leafClusters().stream()
                .filter(cluster -> !cluster.remotes().isEmpty())
                .flatMap(cluster -> cluster.servers().stream())
                .map(server -> server.name().text())
                .collect(Collectors.toSet());
        boolean areAllDeclared = servers.stream().allMatch(server -> hasOnly(declared, server));
        boolean acceptsLogins = servers.stream().anyMatch(ConnectedLeafNodes::listens);
        Predicate<ConfBlock> isLogin = user -> acceptsLogins
                && mayBeLeafNode(user)
                && (!areAllDeclared || needsNoPassword(user))
                && !isClientOfMirroredSite(user);
        addLogins(GLOBAL_USERS, access.block("authorization"), isLogin);
        accountPrefixes.add("mappings");
        AccountName defaultAccount = topology.backbone().leafAccount();
        ConfBlock accounts = access.block("accounts");
        for (String account : accounts.keySet()) {
            String prefix = "accounts." + account + ".";
            addLogins(prefix, accounts.block(account), isLogin);
            if (!areAllDeclared
                    || (defaultAccount != null && defaultAccount.text().equals(account))) {
                accountPrefixes.add(prefix);
            }
        }
    }

    /** Returns false if no server has a leaf connection. */
    boolean mayExist() {
        return !accountPrefixes.isEmpty();
    }

    /** Returns whether a change may apply to a leaf connection. */
    boolean mayUse(SettingChange change) {
        return (change.isOfPermissions() ? permissionPrefixes : accountPrefixes)
                .stream().anyMatch(change.name()::startsWith);
    }

    /** Until the plan is applied, a leaf node can move to any server that listens for it. */
    boolean mayBeOn(ServerName name) {
        return topology.backbone()
                .server(name)
                .filter(server -> listens(server) || !hasOnly(Set.of(), server))
                .isPresent();
    }

    private void addLogins(String prefix, ConfBlock account, Predicate<ConfBlock> isLogin) {
        for (Object item : account.list("users")) {
            if (item instanceof ConfBlock user && isLogin.test(user)) {
                accountPrefixes.add(prefix);
                permissionPrefixes.add(prefix + "users." + user.get(user.containsKey("user") ? "user" : "nkey") + ".");
                if (!user.containsKey("permissions")) {
                    permissionPrefixes.add(prefix + "default_permissions");
                }
            }
        }
    }

    /** A mirrored site may have no leaf connections but those of the link, whose users name their connection type. */
    private boolean isClientOfMirroredSite(ConfBlock user) {
        return topology.backbone().isMirroredSite() && !user.containsKey("allowed_connection_types");
    }

    /** A declared leaf cluster logs in with an nkey, a certificate or nothing. */
    private boolean needsNoPassword(ConfBlock user) {
        return !user.containsKey("password")
                || Objects.equals(
                        user.text("user"), topology.backbone().access().noAuthUser());
    }

    private static boolean mayBeLeafNode(ConfBlock user) {
        Object types = user.getOrDefault("allowed_connection_types", "LEAFNODE");
        return (types instanceof List<?> list ? list : List.of(types))
                .stream()
                        .anyMatch(
                                type -> type.toString().toUpperCase(Locale.ROOT).startsWith("LEAFNODE"));
    }

    /** Returns whether a server is known to have no other leaf connections than to these servers. */
    private boolean hasOnly(Set<String> leafNodes, ServerModel server) {
        Optional<ServerState> state = snapshot.server(server.name());
        return state.map(running -> running.live().links())
                .map(ServerState.Links::leafNodes)
                .map(leafNodes::containsAll)
                .orElse(state.isEmpty() || !listens(server));
    }

    private static boolean listens(ServerModel server) {
        return server.ports().leaf() != null;
    }
}
