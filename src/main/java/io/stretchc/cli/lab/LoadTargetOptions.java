package io.stretchc.cli.lab;

import io.stretchc.application.lab.LabAccess;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
            description = "Account of the streams. Required if you have credentials for several accounts.")
    private @Nullable String accountName;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    /**
     * The account of the streams.
     *
     * @param name empty if the options give credentials without naming an account
     * @param settings the credentials for this account
     * @param clusterSettings the credentials for all accounts, including the system account
     */
    record Account(String name, ConnectionSettings settings, ClusterConnectionSettings clusterSettings) {}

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
        return chooseAccount(console, connectionOptions.connection(), topology, defaultAccount);
    }

    /** Chooses the account in each site of mirrored clusters. */
    SortedMap<SiteName, Account> chooseAccountInSites(Console console, MirroredTopology topology)
            throws CredentialsException {
        List<AccountName> withStreams = topology.streamAccounts();
        String defaultAccount = withStreams.size() == 1 ? withStreams.get(0).text() : null;
        var accounts = new TreeMap<SiteName, Account>();
        for (SiteName site : topology.sites()) {
            SiteView view = SiteView.ofServers(site);
            accounts.put(
                    site,
                    chooseAccount(
                            console.withSiteView(view),
                            connectionOptions.connection().forSite(site),
                            topology.resolve(view),
                            defaultAccount));
        }
        return accounts;
    }

    private Account chooseAccount(
            Console console,
            Connection connection,
            @Nullable ResolvedTopology topology,
            @Nullable String defaultAccount)
            throws CredentialsException {
        ClusterConnectionSettings clusterSettings = connection.findCredentials(console, topology);
        String name = accountName == null ? defaultAccount : accountName;
        Optional<LabOperator.Account> tenant = findTenant(console, topology, name);
        if (tenant.isPresent()) {
            ConnectionSettings settings =
                    clusterSettings.system().with(tenant.get().credentials());
            return new Account(tenant.get().id(), settings, clusterSettings);
        }
        if (clusterSettings.accounts().isEmpty() && accountName == null) {
            return new Account("", clusterSettings.system(), clusterSettings);
        }
        if (name == null || name.isEmpty()) {
            if (clusterSettings.accounts().size() != 1) {
                throw new CredentialsException("found credentials for more than one account: "
                        + Messages.quoteAll(clusterSettings.accounts().keySet())
                        + "\n\nSelect the account of the streams with `--account`.");
            }
            name = clusterSettings.accounts().firstKey();
        }
        ConnectionSettings settings = clusterSettings.accounts().get(name);
        if (settings == null) {
            throw new CredentialsException(
                    Messages.format("""
                    no credentials for account `%s`

                    Accounts with credentials: %s.

                    Pass `--account-context ACCOUNT=CONTEXT`.""", name, clusterSettings.accounts().keySet()));
        }
        return new Account(name, settings, clusterSettings);
    }

    /**
     * Finds an account in a lab with tenants. The load and the audit are its applications, and have its credentials.
     */
    private Optional<LabOperator.Account> findTenant(
            Console console, @Nullable ResolvedTopology topology, @Nullable String name) throws CredentialsException {
        return name == null
                ? Optional.empty()
                : findLab(console, topology)
                        .map(lab -> lab.backbone().operator())
                        .flatMap(operator -> operator.findAccount(name));
    }
}
