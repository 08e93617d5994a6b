package io.stretchc.cli;

import io.stretchc.application.lab.LabAccess;
import io.stretchc.application.session.Console;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.process.LabState;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The cluster and the account that a load writes to and an audit reads from. */
final class LoadTargetOptions {

    @Parameters(index = "0", arity = "0..1", paramLabel = "TOPOLOGY", description = "Topology file of the cluster.")
    private @Nullable String topologyFile;

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            description = "The account of the streams; needed if there are logins to several accounts.")
    private @Nullable String accountName;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    /**
     * The account of the streams.
     *
     * @param name empty if the options give credentials without naming an account
     * @param login the credentials for this account
     * @param logins the credentials for all accounts, including the system account
     */
    record Account(String name, ConnectionSettings login, ClusterConnectionSettings logins) {}

    /** Reads the topology argument, or else the topology of the default lab; null if there is neither. */
    @Nullable
    ResolvedTopology readTopology(Console console) throws CredentialsException {
        String file = topologyFile != null
                ? topologyFile
                : connectionOptions.findLabTopologyFile(console).orElse(null);
        return AbstractCommand.readOptionalTopology(console, file);
    }

    Optional<LabState> findLab(Console console, @Nullable ResolvedTopology topology) throws CredentialsException {
        return connectionOptions
                .connection()
                .findLocalCluster(console, topology)
                .map(LabAccess::stateOf);
    }

    /**
     * Chooses the account that {@code --account} names, else the default account, else the only one with credentials.
     * If there are only the credentials from the connection options, they are taken to be for the account of the
     * streams.
     */
    Account chooseAccount(Console console, @Nullable ResolvedTopology topology, @Nullable String defaultAccount)
            throws CredentialsException {
        ClusterConnectionSettings logins = connectionOptions.connection().findLogins(console, topology);
        String name = accountName == null ? defaultAccount : accountName;
        if (logins.accounts().isEmpty() && accountName == null) {
            return new Account("", logins.system(), logins);
        }
        if (name == null || name.isEmpty()) {
            if (logins.accounts().size() != 1) {
                throw new CredentialsException("There are logins to "
                        + Messages.quoteAll(logins.accounts().keySet())
                        + "; name the account of the streams with --account.");
            }
            name = logins.accounts().firstKey();
        }
        ConnectionSettings login = logins.accounts().get(name);
        if (login == null) {
            throw new CredentialsException("There is no login to the account " + Messages.quote(name) + ", only to "
                    + Messages.quoteAll(logins.accounts().keySet()) + "; give one with --account-context.");
        }
        return new Account(name, login, logins);
    }
}
