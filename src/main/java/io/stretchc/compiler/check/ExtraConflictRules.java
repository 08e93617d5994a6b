package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownSettings;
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
    record Conflict(Code code, String setting, String cause, String remedy) {
        Conflict(String setting, String cause, String remedy) {
            this(Code.TP109, setting, cause, remedy);
        }

        void report(String server, Path path, Diagnostics diagnostics) {
            diagnostics.add(code, path, """
                    %s will not start: `%s` in `extra` %s.

                    %s.""", server, setting, cause, remedy);
        }
    }

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        ServerVersion version = topology.backbone().version();
        for (ClusterModel cluster : topology.clusters()) {
            var reported = new HashSet<Conflict>();
            cluster.all()
                    .filter(server -> !server.hasSchemaErrors())
                    .forEach(server -> new ExtraConflictRules(cluster.access(), server)
                            .findConflicts(version)
                            .filter(reported::add)
                            .forEach(conflict -> conflict.report(
                                    "Server " + Messages.quote(server.name()), server.path(), diagnostics)));
        }
    }

    private Stream<Conflict> findConflicts(@Nullable ServerVersion version) {
        Setting.Block extra = KnownSettings.withCanonicalNames(KnownSettings.TOP, server.extra());
        var conflicts = new ArrayList<Conflict>();
        if (version != null) {
            conflicts.addAll(ExtraBlockRules.findConflicts(KnownSettings.TOP, extra, version));
        }
        if (extra.get("prof_port") instanceof Setting.Literal port && isClientOrMonitoringPort(port.value())) {
            conflicts.add(new Conflict("prof_port", "is already in use", "Choose another port"));
        }
        // Even an empty one fails whenever nats-server happens to read the `jetstream` block first.
        if (server.votes() && extra.get("store_dir") != null) {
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

    /** The profiler listens on the address for clients. */
    private boolean isClientOrMonitoringPort(String port) {
        return port.equals(String.valueOf(server.ports().client()))
                || (server.monitoring().listen() == null
                        && port.equals(String.valueOf(server.ports().monitor())));
    }

    private static void checkPinnedAccounts(Setting.Block cluster, List<Conflict> conflicts) {
        List<String> pinned = cluster.texts("accounts");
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
        Setting.Block authorization = leafnodes.block("authorization");
        Stream.concat(Stream.of(authorization), authorization.blocks("users").stream())
                .flatMap(user -> user.text("account").stream())
                .forEach(name -> requireAccount("leafnodes.authorization", name, conflicts));
        leafnodes.blocks("remotes").stream()
                .flatMap(remote -> remote.text("account").stream())
                .forEach(name -> requireAccount("leafnodes.remotes", name, conflicts));
        extra.block("authorization")
                .block("auth_callout")
                .texts("allowed_accounts")
                .forEach(name -> requireAccount("authorization.auth_callout.allowed_accounts", name, conflicts));
    }

    /** The global account always exists, and the default system account unless another one is declared. */
    private void requireAccount(String setting, String written, List<Conflict> conflicts) {
        String name = server.expandPlaceholders(written);
        boolean isBuiltIn = name.equals(AccountName.GLOBAL.text())
                || (name.equals("$SYS") && access.systemAccountName().isEmpty());
        if (!name.isEmpty() && !isBuiltIn && findAccount(name).isEmpty()) {
            conflicts.add(new Conflict(
                    setting, "names the unknown account " + Messages.quote(name), "Declare it under `accounts`"));
        }
    }

    private void checkUsers(Setting.Block extra, List<Conflict> conflicts) {
        boolean hasUsers = users().findAny().isPresent();
        String remedy = "Declare the user under `accounts`";
        String besidesUsers = "has a user or token besides the users of the accounts";
        if (hasUsers && hasSingleUser(extra.block("authorization"))) {
            conflicts.add(new Conflict("authorization", besidesUsers, remedy));
        }
        checkDistinct("authorization.users", users().map(UserSpec::id), extra.block("authorization"), conflicts);
        Setting.Block leafAuthorization = extra.block("leafnodes").block("authorization");
        checkDistinct("leafnodes.authorization.users", Stream.empty(), leafAuthorization, conflicts);
        for (String listener : List.of("websocket", "mqtt")) {
            Setting.Block block = extra.block(listener);
            if (!server.ports().byPurpose().containsKey(listener) && !hasAny(block, "port", "listen")) {
                continue; // nats-server ignores the settings of a listener that is off
            }
            if (hasUsers && hasSingleUser(block.block("authorization"))) {
                // For MQTT this is a warning, because such topologies have always compiled.
                Code code = listener.equals("mqtt") ? Code.AC112 : Code.TP109;
                conflicts.add(new Conflict(code, listener + ".authorization", besidesUsers, remedy));
            }
            block.text("no_auth_user")
                    .map(server::expandPlaceholders)
                    .filter(name -> !name.isEmpty() && !mayHaveUser(name, extra.block("authorization")))
                    .ifPresent(name -> conflicts.add(new Conflict(
                            listener + ".no_auth_user", "names the unknown user " + Messages.quote(name), remedy)));
        }
    }

    /** A variable among the users in {@code extra} may stand for any name. */
    private boolean mayHaveUser(String name, Setting.Block authorization) {
        List<String> extraUsers = userNames(authorization).toList();
        return extraUsers.size() < authorization.list("users").size()
                || extraUsers.contains(name)
                || users().anyMatch(user ->
                        user.isIdentifiedByVariable() || user.id().equals(name));
    }

    private Stream<String> userNames(Setting.Block authorization) {
        return authorization.blocks("users").stream()
                .flatMap(user -> user.text("user").or(() -> user.text("nkey")).stream())
                .map(server::expandPlaceholders);
    }

    private void checkDistinct(
            String setting, Stream<String> otherUsers, Setting.Block authorization, List<Conflict> conflicts) {
        if (authorization.get("users") == null) {
            return;
        }
        var names = new HashSet<>(otherUsers.toList());
        userNames(authorization)
                .filter(name -> !names.add(name))
                .forEach(name -> conflicts.add(
                        new Conflict(setting, "repeats the user " + Messages.quote(name), "Remove the duplicate")));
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
        return hasAny(authorization, "user", "token");
    }

    private static boolean hasAny(Setting.Block block, String... names) {
        return Stream.of(names).map(block::get).anyMatch(value -> value != null && !value.equals(new Setting.Text("")));
    }

    private static boolean hasText(@Nullable Setting value) {
        return value instanceof Setting.Text text && !text.value().isEmpty();
    }
}
