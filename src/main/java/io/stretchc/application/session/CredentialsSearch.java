package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.ContextStore;
import io.stretchc.nats.Credentials;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.KeyFiles;
import io.stretchc.nats.TlsFiles;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the credentials for a cluster. For the system account, the first of these sources that applies is the base:
 *
 * <ol>
 *   <li>a lab;
 *   <li>the context that {@code --context} names;
 *   <li>a system user of the topology whose secret is available (see {@link #findTopologyCredentials});
 *   <li>the selected context of the nats CLI;
 *   <li>the addresses of the topology, without credentials.
 * </ol>
 *
 * <p>Options, or else their environment variables, then override parts of the base; for a lab, only the addresses.
 * Other accounts get their credentials from the lab or the topology, and from {@code --account-context}.
 */
record CredentialsSearch(
        Connection connection,
        Map<String, String> environment,
        @Nullable ResolvedTopology topology) {
    private static final String DEFAULT_URL = "nats://127.0.0.1:4222";

    /** The options that say which cluster is meant, or as whom to connect. A password or a TLS key alone does not. */
    private static final List<ConnectionOption> SELECTING_OPTIONS = List.of(
            ConnectionOption.SERVER,
            ConnectionOption.CONTEXT,
            ConnectionOption.USER,
            ConnectionOption.CREDS,
            ConnectionOption.NKEY,
            ConnectionOption.TLS_CERT,
            ConnectionOption.TLS_CA,
            ConnectionOption.TLS_NAME);

    /** Returns whether options or variables describe the connection, which rules out picking a lab automatically. */
    boolean isExplicit() {
        return connection.tlsFirst() || SELECTING_OPTIONS.stream().anyMatch(option -> value(option) != null);
    }

    /** Finds the credentials for the local cluster if there is one, and otherwise for a remote cluster. */
    ClusterConnectionSettings find(Optional<LocalCluster> localCluster) throws CredentialsException {
        return localCluster.isPresent() ? findLocal(localCluster.get()) : findRemote();
    }

    private ClusterConnectionSettings findLocal(LocalCluster cluster) throws CredentialsException {
        ClusterConnectionSettings base = cluster.credentials(
                topology == null ? List.of() : topology.backbone().access().clientAccountNames());
        ConnectionSettings system = overrideUrls(base.system());
        var accounts = new TreeMap<String, ConnectionSettings>();
        base.accounts().forEach((account, settings) -> accounts.put(account, settings.withUrls(system.urls())));
        accounts.putAll(loadAccountContexts());
        return new ClusterConnectionSettings(system, accounts, base.origin());
    }

    private ClusterConnectionSettings findRemote() throws CredentialsException {
        var remedies = new TreeMap<String, String>();
        TopologyCredentials users =
                topology == null ? null : new TopologyCredentials(topology.backbone(), environment, remedies);
        Optional<ConnectionSettings> topologyUser = users == null ? Optional.empty() : findTopologyCredentials(users);
        ClusterConnectionSettings base = chooseBase(topologyUser);
        ConnectionSettings system = applyOverrides(base.system());
        if (topologyUser.isEmpty() && !isExplicit() && system.credentials() instanceof Credentials.None) {
            throw noCredentials(remedies);
        }
        var accounts = new TreeMap<String, ConnectionSettings>();
        if (users != null) {
            accounts.putAll(users.findAccountCredentials(system));
        }
        accounts.putAll(loadAccountContexts());
        remedies.keySet().removeAll(accounts.keySet());
        var settings = new ClusterConnectionSettings(system, accounts, remedies, base.origin());
        if (topology == null || !isForOneSite() || value(ConnectionOption.SERVER) != null) {
            return settings;
        }
        // A context has the addresses of one site, but its credentials are valid in both.
        List<String> urls = topology.backbone().clientUrls();
        return settings.map(account -> account.withUrls(urls));
    }

    private boolean isForOneSite() {
        return connection.options().containsKey(ConnectionOption.SITE);
    }

    private CredentialsException noCredentials(Map<String, String> remedies) {
        String remedy = topology == null
                ? null
                : remedies.get(topology.backbone().access().systemAccountName().orElse(""));
        return new CredentialsException("no credentials for the system account\n\n"
                + "No nats CLI context is selected, and no lab is running this topology.\n"
                + (remedy == null ? "" : "To connect as a user of the topology, " + remedy + ".\n")
                + "To use other credentials, pass --context or --lab, or --server with --user, --creds or --nkey.");
    }

    private Map<String, ConnectionSettings> loadAccountContexts() throws CredentialsException {
        var settingsByAccount = new TreeMap<String, ConnectionSettings>();
        for (Map.Entry<String, String> accountContext :
                connection.accountContexts().entrySet()) {
            settingsByAccount.put(
                    accountContext.getKey(), new ContextStore(environment).load(accountContext.getValue()));
        }
        return settingsByAccount;
    }

    /**
     * Finds the credentials of a system user of the topology. A user without a context says nothing about TLS files, so
     * the selected context of the nats CLI takes precedence over it.
     */
    private Optional<ConnectionSettings> findTopologyCredentials(TopologyCredentials users)
            throws CredentialsException {
        Optional<ConnectionSettings> settings = users.findSystemUserWithContext();
        if (settings.isEmpty()
                && (isExplicit() || new ContextStore(environment).selected().isEmpty())) {
            return users.findSystemUserWithoutContext();
        }
        return settings;
    }

    private ClusterConnectionSettings chooseBase(Optional<ConnectionSettings> topologyUser)
            throws CredentialsException {
        var contexts = new ContextStore(environment);
        String context = value(ConnectionOption.CONTEXT);
        if (context == null && topologyUser.isPresent()) {
            return systemOnly(topologyUser.get(), "the topology's system user");
        }
        if (context == null && (topology == null || !isExplicit())) {
            context = contexts.selected().orElse(null);
        }
        if (context != null) {
            return systemOnly(contexts.load(context, readPassword()), "context " + Messages.quote(context));
        }
        List<String> urls =
                topology == null ? List.of(DEFAULT_URL) : topology.backbone().clientUrls();
        return systemOnly(new ConnectionSettings(urls, (String) null, null), "the command line or the environment");
    }

    private static ClusterConnectionSettings systemOnly(ConnectionSettings system, String origin) {
        return new ClusterConnectionSettings(system, new TreeMap<>(), origin);
    }

    private ConnectionSettings overrideUrls(ConnectionSettings settings) {
        String urls = value(ConnectionOption.SERVER);
        return urls == null ? settings : settings.withUrls(ConnectionSettings.splitUrls(urls));
    }

    private ConnectionSettings applyOverrides(ConnectionSettings base) throws CredentialsException {
        ConnectionSettings settings = overrideUrls(base);
        Credentials credentials = readCredentials(settings);
        if (!(credentials instanceof Credentials.None)) {
            settings = settings.with(credentials);
        }
        TlsFiles tls = settings.tls();
        return settings.with(new TlsFiles(
                valueOr(ConnectionOption.TLS_CA, tls.ca()),
                valueOr(ConnectionOption.TLS_CERT, tls.cert()),
                valueOr(ConnectionOption.TLS_KEY, tls.key()),
                valueOr(ConnectionOption.TLS_NAME, tls.name()),
                connection.tlsFirst() || tls.tlsFirst()));
    }

    /**
     * Reads the credentials that options and variables provide. As with the nats CLI, a user without a password is a
     * token, and {@code NATS_JWT} and {@code NATS_TOKEN} apply only if the base has no credentials.
     */
    private Credentials readCredentials(ConnectionSettings base) throws CredentialsException {
        String user = value(ConnectionOption.USER);
        if (user != null) {
            String password = readPassword();
            return password == null ? new Credentials.Token(user) : new Credentials.UserPassword(user, password);
        }
        boolean isAnonymous = base.credentials() instanceof Credentials.None;
        return new ContextStore(environment)
                .parseCredentials(Map.of(
                        "creds", Objects.requireNonNullElse(value(ConnectionOption.CREDS), ""),
                        "nkey", Objects.requireNonNullElse(value(ConnectionOption.NKEY), ""),
                        "user_jwt", isAnonymous ? variable("NATS_JWT") : "",
                        "user_seed", variable("NATS_SEED"),
                        "token", isAnonymous ? variable("NATS_TOKEN") : ""));
    }

    private @Nullable String readPassword() throws CredentialsException {
        String file = value(ConnectionOption.PASSWORD_FILE);
        if (file != null) {
            return KeyFiles.readPassword(file);
        }
        String variableName = value(ConnectionOption.PASSWORD_ENV);
        if (variableName == null) {
            return value(ConnectionOption.PASSWORD);
        }
        if (variable(variableName).isEmpty()) {
            throw new CredentialsException(
                    "environment variable " + Messages.quote(variableName) + " (from --password-env) is not set");
        }
        return variable(variableName);
    }

    /** Returns the value of an option, or else of its environment variable; null if that value is empty. */
    private @Nullable String value(ConnectionOption option) {
        // One variable cannot have the addresses of both mirrored sites.
        boolean ignoresVariable = option == ConnectionOption.SERVER && isForOneSite();
        String fromEnvironment = option.variable()
                .filter(name -> !ignoresVariable)
                .map(this::variable)
                .orElse("");
        String value = connection.options().getOrDefault(option, fromEnvironment);
        return value.isEmpty() ? null : value;
    }

    private @Nullable String valueOr(ConnectionOption option, @Nullable String fallback) {
        String value = value(option);
        return value == null ? fallback : value;
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }
}
