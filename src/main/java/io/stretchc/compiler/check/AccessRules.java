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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks accounts, users, and who gets in without credentials. */
final class AccessRules implements Rule {
    /** Settings that a configuration has before the password of a user, in the blocks around it. */
    private static final Set<String> SETTINGS =
            Set.of("system_account", "no_auth_user", "jetstream", "default_permissions", "user");

    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        topology.clusters().forEach(c -> access(c, topology.doubts(), found));
        callout(topology, found);
    }

    private static void access(ClusterModel cluster, Doubts doubts, Diagnostics found) {
        Access access = cluster.access();
        Path accounts = cluster.base().child("accounts");
        if (access.operator() != null) {
            var operator = new Link(cluster.base().child("operator"), "the operator");
            accounts.each(access.accounts(), (account, at) -> {
                if (!account.equals(account.onlyLogins())) {
                    found.add(Code.AC103, at, operator, """
                            The account `%s` has settings in the topology. With an operator, these settings must come
                            from the resolver.

                            Keep only `name`, `system`, and users that have only a `context`.""", account.name());
                }
            });
            return;
        }
        var system = new ArrayList<Link>();
        var before = new ArrayList<AccountSpec>();
        accounts.each(access.accounts(), (account, at) -> {
            if (account.system() && !system.isEmpty()) {
                found.add(Code.AC102, at.child("system"), system.get(0), """
                        The account `%s` is the second system account, but a cluster has one.

                        Remove `system: true` from one of them.""", account.name());
            } else if (account.system()) {
                system.add(new Link(at.child("system"), "the first one"));
            }
            at.child("users").each(account.users(), (user, userAt) -> {
                if (!doubts.within(userAt)) {
                    if (!account.global() || !user.token()) {
                        identity(user, byCertificate(cluster.tls()), userAt, found);
                    }
                    variable(user, before, userAt, found);
                }
            });
            before.add(account);
            at.child("exports")
                    .each(account.exports(), (e, eAt) -> either(e.stream(), e.service(), "export", eAt, found));
            at.child("imports")
                    .each(account.imports(), (m, mAt) -> either(m.stream(), m.service(), "import", mAt, found));
            if (account.global()) {
                global(account, at, found);
                token(account, access, at, found);
            }
        });
        withoutCredentials(access, cluster.base().child("no_auth_user"), found);
        boolean watched = before.stream().anyMatch(a -> a.system() && !a.users().isEmpty());
        if (!watched && !doubts.aboutEntries(accounts)) {
            found.add(Code.AC101, accounts, """
                    No system account has a user, so nobody can watch or recover the cluster.

                    Add an account with `system: true` and a user.""");
        }
    }

    /** Checks the global account, for which nats-server has users, permissions and mappings only (2.9 to 2.15). */
    private static void global(AccountSpec account, Path at, Diagnostics found) {
        var given = new TreeMap<>(Map.of(
                "system", account.system(),
                "jetstream", !account.jetstream().equals(AccountSpec.JetStreamLimits.NONE),
                "exports", !account.exports().isEmpty(),
                "imports", !account.imports().isEmpty()));
        given.values().removeIf(is -> !is);
        given.keySet().forEach(name -> found.add(Code.AC109, at.child(name), """
                nats-server has no setting `%s` for the global account `$G`.

                Remove it, or give the clients an account of their own.""", name));
    }

    /** Checks a token, beside which nats-server takes no user (2.9 to 2.15). */
    private static void token(AccountSpec account, Access access, Path at, Diagnostics found) {
        long users = access.accounts().stream().mapToLong(a -> a.users().size()).sum();
        at.child("users").each(account.users(), (user, userAt) -> {
            if (user.token() && users > 1) {
                found.add(Code.AC109, userAt.child("password"), """
                        The cluster has a token, a password without a user name, and other users; nats-server takes only
                        one of the two.

                        Give every user a name and a password, or an nkey.""");
            }
        });
    }

    /**
     * Checks the user that clients without credentials become. nats-server checks such a client as if it had sent what
     * the configuration holds for the user, and a password hash is not the password that it was made from (2.9 to
     * 2.15).
     */
    private static void withoutCredentials(Access access, Path at, Diagnostics found) {
        UserSpec user = access.userWithoutCredentials();
        if (user != null && user.password() instanceof Password.Bcrypt) {
            found.add(Code.AC107, at, """
                    Clients without credentials become the user `%s`, whose password is a hash; nats-server compares the
                    hash with itself and refuses every such client.

                    Name a user with an nkey (nats-server 2.10.8 or later), or give this user a password by `env` or
                    `file`.""", user.user());
        } else if (user != null) {
            found.add(Code.AC106, at, """
                    Anybody who reaches a client port becomes the user `%s`.

                    Give clients their own credentials and remove `no_auth_user`.""", access.noAuthUser());
        }
    }

    /** Returns whether a client's certificate names its user; users then need no password (2.9 to 2.15). */
    private static boolean byCertificate(Tls tls) {
        TlsBlock client = tls.of("client");
        return client != null && client.verifyAndMap();
    }

    private static void identity(UserSpec user, boolean byCertificate, Path at, Diagnostics found) {
        boolean byName = user.user() != null;
        boolean byKey = user.nkey() != null;
        if (byName == byKey) {
            found.add(Code.AC104, at, """
                    The user has %s a name %s an nkey.

                    Give `user` with `password`, or `nkey`.""", byName ? "both" : "neither", byName ? "and" : "nor");
        } else if (byName && user.password() == null && !byCertificate) {
            found.add(Code.AC106, at.child("user"), """
                    The user `%s` has no password, so anybody who gives this name is let in.

                    Add `password` with `env`, `file` or `bcrypt`.""", user.user());
        } else if (byKey && user.password() != null) {
            found.add(Code.AC104, at.child("password"), """
                    The user has both an nkey and a password.

                    Remove `password` or `nkey`.""");
        }
        if (user.nkey() != null && PublicNkey.misspelt(user.nkey())) {
            found.add(Code.AC104, at.child("nkey"), """
                    The nkey `%s` is misspelt: its checksum does not match.

                    Copy the public key again from the output of `nsc` or `nk`.""", user.nkey());
        }
    }

    /**
     * Checks the variable of a password. nats-server takes the value of a setting with this name if it has read one before, in the
     * blocks around the password, and only otherwise that of the environment (2.9 to 2.15).
     */
    private static void variable(UserSpec user, List<AccountSpec> before, Path at, Diagnostics found) {
        if (!(user.password() instanceof Password.Environment e)) {
            return;
        }
        boolean account = before.stream().anyMatch(a -> a.name().text().equals(e.variable()));
        if (account || SETTINGS.contains(e.variable())) {
            String other = e.variable().toUpperCase(Locale.ROOT) + "_PASSWORD";
            Path name = at.child("password").child("env");
            found.add(Code.AC108, name, """
                    nats-server takes the password from the %s `%s`, not from the environment variable of the same name.

                    Rename the variable, for example to `%s`.""", account ? "account" : "setting", e.variable(), other);
        }
    }

    private static void either(
            @Nullable String stream, @Nullable String service, String what, Path at, Diagnostics found) {
        boolean both = stream != null;
        if (both == (service != null)) {
            found.add(Code.AC104, at, """
                    The %s names %s a stream %s a service.

                    Give exactly one of `stream` and `service`.
                    """, what, both ? "both" : "neither", both ? "and" : "nor");
        }
    }

    /**
     * Checks that recoveries can log in beside an authorization callout. nats-server asks it about every user that {@code
     * auth_users} does not name, also if the accounts have this user (seen on 2.10.27 and 2.15.3), unless {@code
     * allowed_accounts} leaves out the account (2.11 and later).
     */
    private static void callout(ResolvedTopology topology, Diagnostics found) {
        List<AccountSpec> accounts = topology.source().access().accounts();
        Stream<Setting.Block> places = Stream.concat(
                topology.backbone().servers().stream().map(s -> s.extra().block("authorization")),
                accounts.stream().filter(AccountSpec::global).map(AccountSpec::extra));
        Setting.Block callout = places.map(p -> p.block("auth_callout"))
                .filter(c -> !c.entries().isEmpty())
                .findFirst()
                .orElse(Setting.Block.EMPTY);
        if (!(callout.get("auth_users") instanceof Setting.Many exempt)) {
            return;
        }
        Path.ROOT.child("accounts").each(accounts, (account, at) -> {
            boolean asked = account.global()
                    || !(callout.get("allowed_accounts") instanceof Setting.Many allowed)
                    || allowed.items().contains(new Setting.Text(account.name().text()));
            List<UserSpec> logins =
                    account.users().stream().filter(u -> u.context() != null).toList();
            List<UserSpec> users = logins.isEmpty() && account.system() ? account.users() : logins;
            if (asked && !users.isEmpty() && users.stream().noneMatch(u -> names(exempt, u))) {
                String login = users.get(0).id();
                found.add(Code.AC111, at.child("users"), """
                        nats-server asks the authorization callout about every login of stretchc to the account `%s`.
                        The callout service is a client of this cluster. If the cluster fails, the service may not
                        answer, and stretchc cannot log in.

                        Add `%s` to `auth_users` of `auth_callout`.""", account.name(), login);
            }
        });
    }

    private static boolean names(Setting.Many users, UserSpec user) {
        return users.items().stream()
                .anyMatch(u -> u instanceof Setting.Variable || u.equals(new Setting.Text(user.id())));
    }
}
