package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Doubts;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.release.PublicNkey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks accounts, users, and which clients can connect without credentials. */
final class AccessRules implements Rule {
    /** Settings that precede a user's password in the enclosing blocks, and so would shadow an environment variable. */
    static final Set<String> ENCLOSING_SETTINGS =
            Set.of("system_account", "no_auth_user", "jetstream", "default_permissions", "user");

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        topology.clusters().forEach(c -> checkAccounts(c, topology.doubts(), diagnostics));
        checkAuthCallout(topology, diagnostics);
    }

    private static void checkAccounts(ClusterModel cluster, Doubts doubts, Diagnostics diagnostics) {
        Access access = cluster.access();
        Path accounts = cluster.settingsPath().child("accounts");
        if (access.operator() != null) {
            var operator = new Link(cluster.settingsPath().child("operator"), "operator declared here");
            accounts.forEachItem(access.accounts(), (account, path) -> {
                if (!account.equals(account.withOnlyContexts())) {
                    diagnostics.add(Code.AC103, path, operator, """
                            Account `%s` cannot have settings in the topology: in operator mode, they come from the
                            resolver.

                            Keep only `name`, `system`, and users that have only a `context`.""", account.name());
                }
            });
            return;
        }
        var systemAccounts = new ArrayList<Link>();
        var earlierAccounts = new HashSet<String>();
        accounts.forEachItem(access.accounts(), (account, path) -> {
            if (account.system() && !systemAccounts.isEmpty()) {
                diagnostics.add(Code.AC102, path.child("system"), systemAccounts.get(0), """
                        Account `%s` is a second system account. A cluster can have only one.

                        Remove `system: true` from one of the two accounts.""", account.name());
            } else if (account.system()) {
                systemAccounts.add(new Link(path.child("system"), "first system account"));
            }
            path.child("users").forEachItem(account.users(), (user, userPath) -> {
                if (!doubts.hasErrorWithin(userPath)) {
                    if (!account.isGlobal() || !user.isToken()) {
                        checkCredentials(user, cluster.tls(), userPath, diagnostics);
                    }
                    checkPasswordVariable(user, earlierAccounts, userPath, diagnostics);
                }
            });
            earlierAccounts.add(account.name().text());
            path.child("exports")
                    .forEachItem(
                            account.exports(),
                            (entry, entryPath) -> checkStreamOrService(
                                    entry.stream(), entry.service(), "export", entryPath, diagnostics));
            path.child("imports")
                    .forEachItem(
                            account.imports(),
                            (entry, entryPath) -> checkStreamOrService(
                                    entry.stream(), entry.service(), "import", entryPath, diagnostics));
            if (account.isGlobal()) {
                checkGlobalAccount(account, path, diagnostics);
                checkToken(account, access, path, diagnostics);
            }
        });
        checkNoAuthUser(access, cluster.settingsPath().child("no_auth_user"), diagnostics);
        boolean hasSystemUser = access.accounts().stream()
                .anyMatch(a -> a.system() && !a.users().isEmpty());
        if (!hasSystemUser && !doubts.affectsEntries(accounts)) {
            diagnostics.add(Code.AC101, accounts, """
                    stretchc cannot monitor or recover the cluster: no system account has a user.

                    Add an account with `system: true` and a user.""");
        }
    }

    /** The global account supports only users, permissions and mappings (2.9 to 2.15). */
    private static void checkGlobalAccount(AccountSpec account, Path path, Diagnostics diagnostics) {
        var declared = new TreeMap<>(Map.of(
                "system", account.system(),
                "jetstream", !account.jetstream().equals(AccountSpec.JetStreamLimits.NONE),
                "exports", !account.exports().isEmpty(),
                "imports", !account.imports().isEmpty()));
        declared.values().removeIf(isDeclared -> !isDeclared);
        declared.keySet().forEach(name -> diagnostics.add(Code.AC109, path.child(name), """
                The global account `$G` does not support `%s`.

                Remove the setting, or move these clients to a named account.""", name));
    }

    /** nats-server does not accept a token together with any other user (2.9 to 2.15). */
    private static void checkToken(AccountSpec account, Access access, Path path, Diagnostics diagnostics) {
        long users = access.accounts().stream().mapToLong(a -> a.users().size()).sum();
        path.child("users").forEachItem(account.users(), (user, userPath) -> {
            if (user.isToken() && users > 1) {
                diagnostics.add(Code.AC109, userPath.child("password"), """
                        nats-server does not allow a token (a password without a user name) together with other
                        users.

                        Give every user a name and a password, or an nkey.""");
            }
        });
    }

    /**
     * Checks the user that clients without credentials are mapped to. nats-server authenticates such a client as if it
     * had sent the configured password, which fails if that is a bcrypt hash (2.9 to 2.15).
     */
    private static void checkNoAuthUser(Access access, Path path, Diagnostics diagnostics) {
        UserSpec user = access.userWithoutCredentials();
        if (user != null && user.password() instanceof Password.Bcrypt) {
            diagnostics.add(Code.AC107, path, """
                    Clients without credentials will be rejected: `no_auth_user` maps them to user `%s`, whose
                    password is a bcrypt hash.

                    Use an nkey user (nats-server 2.10.8 or later), or set this user's password with `env` or
                    `file`.""", user.user());
        } else if (user != null) {
            diagnostics.add(Code.AC106, path, """
                    Anyone who can reach a client port can connect as user `%s` without credentials.

                    Give clients their own credentials, and remove `no_auth_user`.""", access.noAuthUser());
        }
    }

    /** Returns whether client certificates identify users, who then need no password (2.9 to 2.15). */
    private static boolean mapsCertificatesToUsers(Tls tls) {
        TlsBlock client = tls.forKind("client");
        return client != null && client.verifyAndMap();
    }

    private static void checkCredentials(UserSpec user, Tls tls, Path path, Diagnostics diagnostics) {
        boolean hasName = user.hasName();
        boolean hasNkey = user.hasNkey();
        if (hasName == hasNkey) {
            diagnostics.add(Code.AC104, path, """
                    The user has %s a name %s an nkey.

                    Set either `user` and `password`, or `nkey`.""", hasName ? "both" : "neither", hasName ? "and" : "nor");
        } else if (hasName && user.password() == null && !mapsCertificatesToUsers(tls)) {
            diagnostics.add(Code.AC106, path.child("user"), """
                    Anyone can connect as user `%s`: it has no password.

                    Add `password` with `env`, `file` or `bcrypt`.""", user.id());
        } else if (hasNkey && user.password() != null) {
            diagnostics.add(Code.AC104, path.child("password"), """
                    The user has both an nkey and a password.

                    Remove `password` or `nkey`.""");
        }
        if (user.nkey() != null && PublicNkey.hasWrongChecksum(user.nkey())) {
            diagnostics.add(Code.AC104, path.child("nkey"), """
                    The nkey `%s` is invalid: its checksum does not match.

                    Copy the public key again from the output of `nsc` or `nk`.""", user.nkey());
        }
    }

    /**
     * Checks that a password variable is not shadowed. nats-server first resolves a variable against the settings that
     * it has already read in the enclosing blocks, and only then against the environment (2.9 to 2.15).
     */
    private static void checkPasswordVariable(
            UserSpec user, Set<String> earlierAccounts, Path path, Diagnostics diagnostics) {
        if (!(user.password() instanceof Password.Environment password)) {
            return;
        }
        boolean shadowedByAccount = earlierAccounts.contains(password.variable());
        if (shadowedByAccount || ENCLOSING_SETTINGS.contains(password.variable())) {
            String suggestion = password.variable().toUpperCase(Locale.ROOT) + "_PASSWORD";
            Path variablePath = path.child("password").child("env");
            diagnostics.add(
                    Code.AC108,
                    variablePath,
                    """
                    The password will not be read from the environment: the %s `%s` shadows the variable of the same
                    name.

                    Rename the variable, for example to `%s`.""",
                    shadowedByAccount ? "account" : "setting",
                    password.variable(),
                    suggestion);
        }
    }

    private static void checkStreamOrService(
            @Nullable String stream, @Nullable String service, String kind, Path path, Diagnostics diagnostics) {
        boolean hasStream = stream != null;
        if (hasStream == (service != null)) {
            diagnostics.add(Code.AC104, path, """
                    The %s has %s a stream %s a service.

                    Set exactly one of `stream` and `service`.""", kind, hasStream ? "both" : "neither", hasStream ? "and" : "nor");
        }
    }

    /**
     * Checks that stretchc can authenticate while the auth callout service is down. nats-server consults the callout
     * for every user that {@code auth_users} does not list, even one that an account declares (seen on 2.10.27 and
     * 2.15.3), unless {@code allowed_accounts} excludes the account (2.11 and later).
     */
    private static void checkAuthCallout(ResolvedTopology topology, Diagnostics diagnostics) {
        List<AccountSpec> accounts = topology.source().access().accounts();
        Stream<Setting.Block> authorizationBlocks = Stream.concat(
                topology.backbone().servers().stream().map(s -> s.extra().block("authorization")),
                accounts.stream().filter(AccountSpec::isGlobal).map(AccountSpec::extra));
        Setting.Block callout = authorizationBlocks
                .map(p -> p.block("auth_callout"))
                .filter(c -> !c.entries().isEmpty())
                .findFirst()
                .orElse(Setting.Block.EMPTY);
        if (!(callout.get("auth_users") instanceof Setting.Sequence authUsers)) {
            return;
        }
        Path.ROOT.child("accounts").forEachItem(accounts, (account, path) -> {
            boolean usesCallout = account.isGlobal()
                    || !(callout.get("allowed_accounts") instanceof Setting.Sequence allowed)
                    || allowed.items().contains(new Setting.Text(account.name().text()));
            List<UserSpec> contextUsers =
                    account.users().stream().filter(u -> u.context() != null).toList();
            List<UserSpec> users = contextUsers.isEmpty() && account.system() ? account.users() : contextUsers;
            if (usesCallout && !users.isEmpty() && users.stream().noneMatch(u -> isListedIn(authUsers, u))) {
                String userId = users.get(0).id();
                diagnostics.add(Code.AC111, path.child("users"), """
                        stretchc may be locked out of account `%s` during an outage: its credentials are checked by
                        the auth callout service, which depends on this cluster.

                        Add `%s` to `auth_callout.auth_users`.""", account.name(), userId);
            }
        });
    }

    /** A variable in the list might name the user, so it counts as a match. */
    private static boolean isListedIn(Setting.Sequence users, UserSpec user) {
        return users.items().stream()
                .anyMatch(u -> u instanceof Setting.Variable || u.equals(new Setting.Text(user.id())));
    }
}
