package io.stretchc.application.session;

import io.stretchc.compiler.compile.ContextWriter;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.AllowDeny;
import io.stretchc.language.topology.ContextSpec;
import io.stretchc.language.topology.Permissions;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.ContextStore;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.TlsFiles;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the credentials of a topology's own users whose password, key or credentials file is available. Users with a
 * context come first. A user without one qualifies if its password is in an environment variable and its permissions
 * allow API requests.
 *
 * @param remedies receives, by account, the remedy for missing credentials
 */
record TopologyCredentials(ClusterModel cluster, Map<String, String> environment, SortedMap<String, String> remedies) {
    private static final ContextSpec NO_CONTEXT = new ContextSpec("topology", null, null, null, null, null, null);

    Optional<ConnectionSettings> findSystemUserWithContext() throws CredentialsException {
        AccountSpec system = systemAccount();
        return system == null ? Optional.empty() : firstAvailable(system, usersWithContext(system));
    }

    Optional<ConnectionSettings> findSystemUserWithoutContext() throws CredentialsException {
        AccountSpec system = systemAccount();
        return system == null ? Optional.empty() : firstAvailable(system, usersWithoutContext(system));
    }

    /** Finds the credentials of the other accounts. They use the addresses of the system account. */
    SortedMap<String, ConnectionSettings> findAccountCredentials(ConnectionSettings system)
            throws CredentialsException {
        var settingsByAccount = new TreeMap<String, ConnectionSettings>();
        for (AccountSpec account : cluster.access().accounts()) {
            if (!account.system()) {
                findCredentials(account)
                        .ifPresent(settings -> settingsByAccount.put(
                                account.name().text(),
                                settings.withUrls(system.urls()).with(inherit(settings.tls(), system.tls()))));
            }
        }
        return settingsByAccount;
    }

    /** The users of an account that stretchc can connect as, in order of preference. */
    static List<UserSpec> candidates(AccountSpec account) {
        return Stream.concat(usersWithContext(account).stream(), usersWithoutContext(account).stream())
                .toList();
    }

    private static List<UserSpec> usersWithContext(AccountSpec account) {
        return account.users().stream().filter(user -> user.context() != null).toList();
    }

    private static List<UserSpec> usersWithoutContext(AccountSpec account) {
        return account.users().stream()
                .filter(user -> user.context() == null && user.passwordVariable() != null)
                .filter(user -> mayUseApi(account, user))
                .toList();
    }

    private static boolean mayUseApi(AccountSpec account, UserSpec user) {
        Permissions permissions = user.permissions() == null ? account.defaultPermissions() : user.permissions();
        String api = account.system() ? "$SYS.REQ." : "$JS.API.";
        return permissions == null
                || (allows(permissions.publish(), api) && allows(permissions.subscribe(), "_INBOX."));
    }

    /** Returns whether all subjects that start with the prefix are allowed. */
    private static boolean allows(AllowDeny rule, String prefix) {
        Predicate<String> coversAll =
                subject -> subject.endsWith(">") && prefix.startsWith(subject.substring(0, subject.length() - 1));
        return (rule.allow().isEmpty() || rule.allow().stream().anyMatch(coversAll))
                && rule.deny().stream().noneMatch(coversAll.or(subject -> subject.startsWith(prefix)));
    }

    private @Nullable AccountSpec systemAccount() {
        return cluster.access().accounts().stream()
                .filter(AccountSpec::system)
                .findFirst()
                .orElse(null);
    }

    private Optional<ConnectionSettings> findCredentials(AccountSpec account) throws CredentialsException {
        Optional<ConnectionSettings> settings = firstAvailable(account, candidates(account));
        if (settings.isEmpty() && acceptsAnonymous(cluster, account)) {
            return Optional.of(new ConnectionSettings(cluster.clientUrls(), (String) null, null));
        }
        return settings;
    }

    /** Returns whether clients without credentials end up in this account, and may use its JetStream API. */
    static boolean acceptsAnonymous(ClusterModel cluster, AccountSpec account) {
        return account.users().stream()
                .filter(user -> user.id().equals(cluster.access().noAuthUser()))
                .findFirst()
                .map(user -> mayUseApi(account, user))
                .orElse(account.isGlobal() && account.users().isEmpty());
    }

    private Optional<ConnectionSettings> firstAvailable(AccountSpec account, List<UserSpec> users)
            throws CredentialsException {
        for (UserSpec user : users) {
            ContextSpec context = Objects.requireNonNullElse(user.context(), NO_CONTEXT);
            if (isAvailable(user, context, account.name().text())) {
                String text = ContextWriter.toJson(cluster, account, user, context);
                return Optional.of(new ContextStore(environment).parse(context.name(), text));
            }
        }
        return Optional.empty();
    }

    /**
     * Completes the TLS settings of an account from those of the system account. With {@code verify_and_map}, the
     * client certificate selects the user, so it is not shared.
     */
    private TlsFiles inherit(TlsFiles own, TlsFiles system) {
        TlsBlock server = cluster.tls().forKind("client");
        boolean sharesCertificate = own.cert() == null && server != null && !server.verifyAndMap();
        TlsFiles certificate = sharesCertificate ? system : own;
        return new TlsFiles(
                own.ca() == null ? system.ca() : own.ca(),
                certificate.cert(),
                certificate.key(),
                system.name(),
                own.tlsFirst() || system.tlsFirst());
    }

    /** Returns whether the user's credentials are on this machine, and notes what is missing otherwise. */
    private boolean isAvailable(UserSpec user, ContextSpec context, String account) {
        String file = context.credsFile() == null ? context.nkeyFile() : context.credsFile();
        String variable = user.passwordVariable();
        String missing;
        if (file != null) {
            String path = file.startsWith("~/") ? environment.getOrDefault("HOME", "~") + file.substring(1) : file;
            missing = new File(path).canRead() ? "" : "provide the key file " + path;
        } else if (variable != null && (user.user() != null || user.isToken())) {
            boolean set = !environment.getOrDefault(variable, "").isEmpty();
            missing = set ? "" : "set " + variable + " to the password of user " + user.user();
        } else {
            return false;
        }
        if (!missing.isEmpty()) {
            remedies.merge(account, missing, (one, other) -> one + ", or " + other);
        }
        return missing.isEmpty();
    }
}
