package io.stretchc.driver;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.Plan;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The machines or pods on which a driver runs servers, for the duration of one command. Their inspection begins when
 * the object is created, and changes nothing.
 */
public interface Hosts extends ServerStore.Finder, AutoCloseable {

    /** The files of a server. */
    record ConfigurationSource(ServerName server, String path, ConfReader.IncludeSource files) {}

    /** A change of a running server that its configuration does not show, such as that of a secret. */
    record InstalledChange(ServerName server, SettingChange change, boolean needsRestart) {}

    /** Excludes other runs of {@code apply} while the cluster itself cannot. */
    interface Lock extends AutoCloseable {
        /** Throws unless this run still holds the lock. */
        void check() throws HostException;

        @Override
        void close();
    }

    /** Waits until every host is inspected, or has turned out to be unreachable. */
    HostInventory inventory();

    /** Inspects every host again. */
    void refreshAll();

    /** Also inspects these hosts, which the topology does not declare. */
    default void addHosts(Collection<String> hosts) {}

    /** Also inspects the hosts that the installed servers know from earlier topologies. */
    default void addKnownHosts() {}

    /** Takes the lock; empty if another run holds it. */
    Optional<Lock> lock() throws HostException;

    /** Returns the configuration files of the running regular servers whose hosts were inspected. */
    List<ConfigurationSource> findConfigurations();

    /** Returns when the files of {@link #findConfigurations} may last have been edited. */
    default Map<ServerName, Instant> findModificationTimes() throws HostException {
        return Map.of();
    }

    default List<InstalledChange> findChanges() throws HostException {
        return List.of();
    }

    /** Returns the values that a variable has in the running servers of the reachable hosts. */
    default List<String> findInstalledValues(String variable) {
        return List.of();
    }

    /** Returns the value of a variable in the process of a running server; empty if it has none, or cannot be asked. */
    Optional<String> findRunningValue(ServerName server, String variable);

    /** Returns the certificates in a file that the configurations on a host refer to, as PEM; empty if unknown. */
    default String readCertificates(String host, String path) {
        return "";
    }

    /** Returns the running servers whose pods were created from an earlier template, and need a restart. */
    default List<ServerName> findOutdatedPods() {
        return List.of();
    }

    /** Returns the servers that need to be prepared for a version of nats-server. */
    default List<ServerLocation> findUnprepared(ServerVersion version) throws HostException {
        return List.of();
    }

    /** Returns whether the host of a server is known not to reach the running servers of other sites. */
    default boolean isPartitioned(ServerLocation server) throws HostException {
        return false;
    }

    /**
     * Creates the driver for a plan.
     *
     * @param runName names the directory of store backups
     */
    ServerRuntime createDriver(Plan plan, String planId, String runName);

    @Override
    void close();
}
