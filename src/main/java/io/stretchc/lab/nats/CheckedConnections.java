package io.stretchc.lab.nats;

import io.nats.client.Connection;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.lab.load.ContentTransport;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.JetStreamClient;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connections of the checked applications: one to a cluster, or one to each of two mirrored ones. */
public final class CheckedConnections implements AutoCloseable {

    private final List<JetStreamClient> clients;
    private final Supplier<JetStreamClient> primary;
    private final @Nullable RoleWatcher roles;
    private final CheckedSetup.Deployment deployment;

    private CheckedConnections(
            List<JetStreamClient> clients,
            Supplier<JetStreamClient> primary,
            @Nullable RoleWatcher roles,
            CheckedSetup.Deployment deployment) {
        this.clients = clients;
        this.primary = primary;
        this.roles = roles;
        this.deployment = deployment;
    }

    /**
     * Connects to one cluster, in which the applications create their streams.
     *
     * @param tags the placement tags of the streams; may be empty
     */
    public static CheckedConnections toCluster(ConnectionSettings credentials, int replicas, List<String> tags)
            throws QueryFault {
        JetStreamClient client = connect(credentials);
        return new CheckedConnections(
                List.of(client),
                () -> client,
                null,
                new CheckedSetup.Deployment(replicas, tags, /* isMirrored= */ false));
    }

    /** Connects to mirrored clusters whose topology declares the streams. */
    public static CheckedConnections toSites(Map<SiteName, ConnectionSettings> credentials, int replicas)
            throws QueryFault {
        var sites = new TreeMap<SiteName, JetStreamClient>();
        try {
            for (Map.Entry<SiteName, ConnectionSettings> site : credentials.entrySet()) {
                sites.put(site.getKey(), connect(site.getValue()));
            }
            var roles = new RoleWatcher(sites);
            return new CheckedConnections(
                    List.copyOf(sites.values()),
                    () -> roles.inPrimary(sites),
                    roles,
                    new CheckedSetup.Deployment(replicas, List.of(), /* isMirrored= */ true));
        } catch (QueryFault e) {
            sites.values().forEach(client -> Connector.close(client.connection()));
            throw e;
        }
    }

    /** Nothing is buffered while the connection is down, so a call that has failed is not sent later. */
    private static JetStreamClient connect(ConnectionSettings credentials) throws QueryFault {
        Connection connection = Connector.connect(
                credentials,
                options ->
                        options.connectionName("stretchc checked applications").reconnectBufferSize(0));
        return new JetStreamClient(connection, credentials.apiPrefix());
    }

    public ContentTransport transportFor(CheckedStream stream) {
        return new JnatsContentTransport(new CheckedSetup(stream, deployment), primary);
    }

    @Override
    public void close() {
        if (roles != null) {
            roles.close();
        }
        clients.forEach(client -> Connector.close(client.connection()));
    }
}
