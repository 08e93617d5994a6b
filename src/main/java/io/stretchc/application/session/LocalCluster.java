package io.stretchc.application.session;

import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.Binaries;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.CredentialsException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A cluster that stretchc itself runs on this machine: a lab. It has its own addresses, credentials and configuration
 * files, so commands use these instead of the ones that the topology declares.
 */
public interface LocalCluster {
    /** The name of the NATS cluster that the topology describes, as opposed to its leaf clusters. */
    String backboneName();

    /** The servers and standby servers of the backbone and of all leaf clusters, whether or not they are running. */
    List<LocalServer> servers();

    /**
     * Returns one site of a lab with mirrored clusters, whose cluster is then the backbone.
     *
     * @throws CredentialsException if the lab has no such site
     */
    LocalCluster selectSite(SiteName site) throws CredentialsException;

    /** The topology file from which the cluster was created. It may have been edited since. */
    Path topologyFile();

    /** Finds the saved copy of the topology that the servers currently run. */
    Optional<Path> findAppliedTopology();

    /** Returns the copies of the topologies whose changes have begun since, and have not reached all servers. */
    List<Path> findBegunTopologies();

    /** Returns the streams that such a change may have left hidden. */
    List<HiddenStream> findHiddenStreams();

    /**
     * Returns the credentials for the system account and the topology's other accounts, but not for a lab's own
     * tenants.
     *
     * @param plannedAccounts further accounts, which a pending topology change will create
     */
    ClusterConnectionSettings credentials(Collection<String> plannedAccounts);

    /**
     * Returns a topology with the accounts as the servers know them. In a lab with tenants, those are public keys, even
     * if the topology has names.
     */
    ResolvedTopology translateAccounts(ResolvedTopology topology);

    /** Returns the text of a configuration file as the servers see it, with the password variable substituted. */
    String substitutePassword(String configuration);

    /**
     * Creates the driver that starts and stops the servers.
     *
     * @param clusterName the cluster whose servers the plan names
     * @param copiesDirectory where the driver puts copies of stores
     */
    ServerRuntime createDriver(String clusterName, Path copiesDirectory, Binaries binaries);

    /**
     * Deploys the configurations of a new topology. Running servers keep their settings until they reload or restart.
     */
    void beginChange(Console console, LiveTopology topology, Path file) throws LocalServerException;

    /** Records that all servers now run this topology; see {@link #findAppliedTopology}. */
    void completeChange(Console console, LiveTopology topology, Path file) throws LocalServerException;
}
