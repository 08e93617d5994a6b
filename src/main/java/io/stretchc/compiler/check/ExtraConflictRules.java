package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code extra} settings that have the right type, but keep a server from starting because of its other
 * settings or its accounts (2.15.4).
 */
record ExtraConflictRules(Access access, ServerModel server) {
    /**
     * A setting that nats-server refuses.
     *
     * @param cause a clause that follows the name of the setting
     */
    private record Conflict(String setting, String cause, String remedy) {}

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            var reported = new HashSet<Conflict>();
            cluster.all()
                    .filter(server -> !server.hasSchemaErrors())
                    .forEach(server -> new ExtraConflictRules(cluster.access(), server)
                            .findConflicts()
                            .filter(reported::add)
                            .forEach(conflict -> diagnostics.add(
                                    Code.TP109,
                                    server.path(),
                                    """
                                    Server `%s` will not start: `%s` in `extra` %s.

                                    %s.""",
                                    server.name(),
                                    conflict.setting(),
                                    conflict.cause(),
                                    conflict.remedy())));
        }
    }

    private Stream<Conflict> findConflicts() {
        Setting.Block extra = server.extra();
        var conflicts = new ArrayList<Conflict>();
        if (server.votes() && hasAny(extra, "store_dir", "storedir")) {
            conflicts.add(new Conflict(
                    "store_dir", "repeats the directory of JetStream", "Use the topology key `store_dir`"));
        }
        checkPinnedAccounts(extra.block("cluster"), conflicts);
        // With an operator or an included file, the topology does not know all accounts and users.
        if (access.operator() == null && extra.get("include") == null) {
            checkOperatorSettings(extra, conflicts);
            checkAccountReferences(extra, conflicts);
            checkUsers(extra, conflicts);
        }
        return conflicts.stream();
    }

    private static void checkPinnedAccounts(Setting.Block cluster, List<Conflict> conflicts) {
        List<String> pinned = texts(cluster.get("accounts"));
        if (pinned.stream().distinct().count() < pinned.size()) {
            conflicts.add(new Conflict("cluster.accounts", "lists an account twice", "Remove the duplicate"));
        }
        if (!pinned.isEmpty()
                && cluster.get("pool_size") instanceof Setting.Literal size
                && size.value().startsWith("-")) {
            conflicts.add(new Conflict(
                    "cluster.accounts", "needs a pool of routes", "Remove it, or the negative `pool_size`"));
        }
    }

    private static void checkOperatorSettings(Setting.Block extra, List<Conflict> conflicts) {
        if (hasText(extra.get("default_sentinel"))) {
            conflicts.add(new Conflict("default_sentinel", "needs an `operator`", "Remove it"));
        }
        if (hasText(extra.block("websocket").get("jwt_cookie"))) {
            conflicts.add(new Conflict("websocket.jwt_cookie", "needs an `operator`", "Remove it"));
        }
    }

    private void checkAccountReferences(Setting.Block extra, List<Conflict> conflicts) {
        for (Setting.Entry entry : extra.block("default_js_domain").entries()) {
            requireAccount("default_js_domain", entry.name(), conflicts);
            boolean isRefused = findAccount(entry.name())
                    .filter(account -> account.system() || (account.jetstream().enabled() && hasText(entry.value())))
                    .isPresent();
            if (isRefused) {
                conflicts.add(new Conflict(
                        "default_js_domain",
                        "names " + Messages.quote(entry.name()) + ", which is the system account or has JetStream",
                        "Remove the entry, or set `jetstream: { enabled: false }` for the account"));
            }
        }
        Setting.Block leafnodes = extra.block("leafnodes");
        texts(leafnodes.block("authorization").get("account"))
                .forEach(name -> requireAccount("leafnodes.authorization", name, conflicts));
        if (leafnodes.get("remotes") instanceof Setting.Sequence remotes) {
            for (Setting remote : remotes.items()) {
                if (remote instanceof Setting.Block block) {
                    texts(block.get("account")).forEach(name -> requireAccount("leafnodes.remotes", name, conflicts));
                }
            }
        }
    }

    /** The names of built-in accounts start with a dollar sign. */
    private void requireAccount(String setting, String written, List<Conflict> conflicts) {
        String name = server.expandPlaceholders(written);
        if (!name.isEmpty() && !name.startsWith("$") && findAccount(name).isEmpty()) {
            conflicts.add(new Conflict(
                    setting, "names the unknown account " + Messages.quote(name), "Declare it under `accounts`"));
        }
    }

    private void checkUsers(Setting.Block extra, List<Conflict> conflicts) {
        boolean hasUsers = users().findAny().isPresent();
        String remedy = "Declare the user under `accounts`";
        if (hasUsers && hasSingleUser(extra.block("authorization"))) {
            conflicts.add(
                    new Conflict("authorization", "has a user or token besides the users of the accounts", remedy));
        }
        if (hasUsers && hasSingleUser(extra.block("websocket").block("authorization"))) {
            conflicts.add(new Conflict(
                    "websocket.authorization", "has a user or token besides the users of the accounts", remedy));
        }
        for (String listener : List.of("websocket", "mqtt")) {
            Setting.Block block = extra.block(listener);
            if (!server.ports().byPurpose().containsKey(listener) && !hasAny(block, "port", "listen")) {
                continue; // nats-server ignores the settings of a listener that is off
            }
            if (extra.block("authorization").get("users") == null) {
                texts(block.get("no_auth_user")).stream()
                        .map(server::expandPlaceholders)
                        .filter(name -> !name.isEmpty()
                                && users().noneMatch(user -> user.id().equals(name)))
                        .forEach(name -> conflicts.add(new Conflict(
                                listener + ".no_auth_user", "names the unknown user " + Messages.quote(name), remedy)));
            }
        }
    }

    private Stream<UserSpec> users() {
        return access.accounts().stream()
                .flatMap(account -> account.users().stream())
                .filter(user -> !user.isToken());
    }

    private Optional<AccountSpec> findAccount(String name) {
        return access.accounts().stream()
                .filter(account -> !account.isGlobal() && account.name().text().equals(name))
                .findFirst();
    }

    private static boolean hasSingleUser(Setting.Block authorization) {
        return hasAny(authorization, "user", "username", "token");
    }

    private static boolean hasAny(Setting.Block block, String... names) {
        return Stream.of(names).anyMatch(name -> block.get(name) != null);
    }

    private static boolean hasText(@Nullable Setting value) {
        return value instanceof Setting.Text text && !text.value().isEmpty();
    }

    /** Returns a string, or the strings of a list. */
    private static List<String> texts(@Nullable Setting value) {
        if (value instanceof Setting.Sequence list) {
            return list.items().stream().flatMap(item -> texts(item).stream()).toList();
        }
        return value instanceof Setting.Text text ? List.of(text.value()) : List.of();
    }
}
