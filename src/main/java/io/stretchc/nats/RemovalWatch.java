package io.stretchc.nats;

import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.Message;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.deletions.RemovalRequests;
import io.stretchc.cluster.served.Removals;
import io.stretchc.cluster.served.Removals.Coverage;
import io.stretchc.language.topology.ServerName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches what clients remove, from a server that the next step leaves alone. It moves to another server without a gap,
 * and forgets nothing.
 */
public final class RemovalWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemovalWatch.class);
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(4);

    private final DirectConnections connections;
    private final RemovalRequests requests = new RemovalRequests();
    private @Nullable Connection connection;
    private boolean isOnChangingServer;

    public RemovalWatch(DirectConnections connections) {
        this.connections = connections;
    }

    /** Prepares for a change of this server. If that fails, {@link #removals} says that it is partial. */
    public synchronized void moveOff(ServerName server, ConnectionSettings system) {
        Connection former = connection;
        isOnChangingServer = false;
        if (former != null && isOpen(former) && !leadsTo(server, former)) {
            return;
        }
        connection = null;
        try {
            Connection next = connections.connectElsewhere(server, system);
            if (subscribe(next)) {
                connection = next;
                isOnChangingServer = leadsTo(server, next);
            } else {
                DirectConnections.closeInBackground(next);
            }
        } catch (QueryFault e) {
            LOG.debug("Cannot watch for removals: {}", e.reason());
        }
        if (former != null) {
            DirectConnections.closeInBackground(former);
        }
    }

    /** Returns whether the server has accepted the subscriptions, which the user's permissions may forbid. */
    private boolean subscribe(Connection target) {
        try {
            Dispatcher dispatcher = target.createDispatcher();
            for (RemovalRequests.Kind kind : RemovalRequests.Kind.values()) {
                dispatcher.subscribe(
                        kind.subject(),
                        message -> requests.accept(
                                kind,
                                message.getSubject(),
                                clientOf(message),
                                new String(message.getData(), StandardCharsets.UTF_8)));
            }
            target.flush(FLUSH_TIMEOUT);
            return Objects.toString(target.getLastError(), "").isEmpty();
        } catch (TimeoutException | IllegalStateException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static String clientOf(Message message) {
        return message.hasHeaders()
                ? Objects.toString(message.getHeaders().getFirst(RemovalRequests.CLIENT_HEADER), "")
                : "";
    }

    /** Returns all requests so far, and whether one can have gone unseen since the last {@link #moveOff}. */
    public synchronized Removals removals() {
        if (connection != null && isOnChangingServer) {
            return requests.toRemovals(Coverage.UNTIL_RESTART);
        }
        return requests.toRemovals(connection != null && isOpen(connection) ? Coverage.COMPLETE : Coverage.PARTIAL);
    }

    private static boolean isOpen(Connection target) {
        return target.getStatus() == Connection.Status.CONNECTED;
    }

    private static boolean leadsTo(ServerName server, Connection target) {
        return server.text().equals(target.getServerInfo().getServerName());
    }

    @Override
    public synchronized void close() {
        if (connection != null) {
            DirectConnections.closeInBackground(connection);
            connection = null;
        }
    }
}
