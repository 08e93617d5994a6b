package io.stretchc.application.session;

import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection options of a command, named as in the nats CLI. {@link CredentialsSearch} turns them into credentials.
 *
 * @param options the values of the options that were given
 * @param tlsFirst whether the TLS handshake comes before the server's INFO
 * @param accountContexts the name of a nats CLI context, by account
 */
public record Connection(Map<ConnectionOption, String> options, boolean tlsFirst, Map<String, String> accountContexts) {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);
    /** No options, so that only the environment and the topology provide credentials. */
    public static final Connection NONE = new Connection(Map.of(), /* tlsFirst= */ false, Map.of());

    /** Omits all values, so that no password is ever printed. */
    @Override
    public String toString() {
        return "Connection";
    }

    /** Formats the options, each after a space, for a suggested command to the same cluster. Passwords are omitted. */
    public String toArguments() {
        var arguments = new StringBuilder();
        new TreeMap<>(options)
                .forEach((option, value) -> arguments.append(" " + option.flag() + " " + withoutSecret(option, value)));
        accountContexts.forEach((account, context) ->
                arguments.append(" --account-context " + DisplayedArgument.quote(account + "=" + context)));
        return arguments + (tlsFirst ? " --tlsfirst" : "");
    }

    /** Returns the options for one site of mirrored clusters. */
    public Connection forSite(SiteName site) {
        var extended = new TreeMap<>(options);
        extended.put(ConnectionOption.SITE, site.text());
        return new Connection(extended, tlsFirst, accountContexts);
    }

    /** Returns whether an option says as whom to connect. */
    public boolean hasIdentity() {
        return Stream.of(ConnectionOption.CONTEXT, ConnectionOption.USER, ConnectionOption.CREDS, ConnectionOption.NKEY)
                .anyMatch(options::containsKey);
    }

    /** Formats the options, each after a space, for a shell command that runs the nats CLI. It contains no password. */
    public String toNatsCliArguments() {
        var arguments = new StringBuilder();
        new TreeMap<>(options).forEach((option, value) -> arguments.append(toNatsCliArgument(option, value)));
        return arguments + (tlsFirst ? " --tlsfirst" : "");
    }

    private static String toNatsCliArgument(ConnectionOption option, String value) {
        return switch (option) {
            case TLS_NAME, LAB, SITE -> ""; // the nats CLI has no such options
            case PASSWORD_ENV -> " --password \"$" + DisplayedArgument.quote(value) + "\"";
            case PASSWORD_FILE -> " --password \"$(cat " + DisplayedArgument.quote(value) + ")\"";
            default -> " " + option.flag() + " " + withoutSecret(option, value);
        };
    }

    private static String withoutSecret(ConnectionOption option, String value) {
        return switch (option) {
            case SERVER -> DisplayedArgument.quote(value.replaceAll("(^|,|://)[^/,]*@", "$1"));
            case PASSWORD -> "...";
            default -> DisplayedArgument.quote(value);
        };
    }

    /** Finds the credentials for the system account, and for as many other accounts as possible. */
    public ClusterConnectionSettings findCredentials(Console console, @Nullable ResolvedTopology topology)
            throws CredentialsException {
        console.showActivity("Connecting");
        return findCredentialsQuietly(console, topology);
    }

    /** Finds the credentials without changing what the wait indicator shows, as needed in the middle of a run. */
    public ClusterConnectionSettings findCredentialsQuietly(Console console, @Nullable ResolvedTopology topology)
            throws CredentialsException {
        if (topology != null && topology.isMirrored()) {
            throw new CommandExitException(
                    ExitCode.USAGE,
                    Messages.format(
                            """
                    this command works on one cluster, but the topology has two

                    Add `--in-site` with one of %s.""",
                            topology.source().sites().stream().map(Site::name).toList()));
        }
        Optional<LocalCluster> lab = findLocalCluster(console, topology);
        ClusterConnectionSettings credentials = new CredentialsSearch(this, console.environment(), topology).find(lab);
        if (topology != null && lab.isEmpty()) {
            credentials = credentials.with(console.podAccess().findTunnels(topology, credentials.system()));
            credentials = console.passwordRotations().addTo(credentials, topology);
        }
        // ConnectionSettings.toString() shows the addresses and the kind of credentials, but no secret.
        LOG.debug("System account: {}, from {}", credentials.system(), credentials.origin());
        credentials.accounts().forEach((account, settings) -> LOG.debug("Account {}: {}", account, settings));
        credentials
                .missingCredentialHints()
                .keySet()
                .forEach(account -> LOG.debug("Account {}: no credentials found", account));
        return credentials;
    }

    /**
     * Finds the lab that {@code --lab} names or, unless other options point elsewhere, the one that runs the topology.
     */
    public Optional<LocalCluster> findLocalCluster(Console console, @Nullable ResolvedTopology topology)
            throws CredentialsException {
        String name = options.get(ConnectionOption.LAB);
        if (name != null) {
            LocalCluster lab = console.localClusters().getByName(name);
            String site = options.get(ConnectionOption.SITE);
            return Optional.of(site == null ? lab : lab.selectSite(new SiteName(site)));
        }
        if (topology == null || isExplicit(console)) {
            return Optional.empty();
        }
        return console.localClusters().findByTopology(topology);
    }

    /**
     * Finds the lab that {@code --lab} names or, unless other options point elsewhere, the only one that is running.
     */
    public Optional<LocalCluster> findDefaultLocalCluster(Console console) throws CredentialsException {
        String name = options.get(ConnectionOption.LAB);
        if (name != null) {
            return Optional.of(console.localClusters().getByName(name));
        }
        return isExplicit(console) ? Optional.empty() : console.localClusters().findDefault();
    }

    private boolean isExplicit(Console console) {
        return new CredentialsSearch(this, console.environment(), null).isExplicit();
    }
}
