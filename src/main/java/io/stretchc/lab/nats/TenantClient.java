package io.stretchc.lab.nats;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.JnatsQuery;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** The connection of a tenant's applications. Several threads can use it at once. */
public final class TenantClient implements AutoCloseable {
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(10);

    private final JnatsQuery query;

    private TenantClient(JnatsQuery query) {
        this.query = query;
    }

    public static TenantClient connect(ConnectionSettings settings) throws QueryFault {
        return new TenantClient(JnatsQuery.connect(settings));
    }

    /** Sends a request. Connections break during a drill, so that is a result and not a failure. */
    public Reply request(String subject, String payload, Duration timeout) {
        try {
            return query.ask(subject, payload, timeout);
        } catch (QueryFault e) {
            return new Reply.Lost();
        }
    }

    /**
     * Pulls up to {@code count} messages and acknowledges them.
     *
     * @return the highest stream sequence whose acknowledgement the server confirmed; 0 if there is none
     */
    public long pullAndAcknowledge(String pullSubject, int count) {
        Connection connection = query.connection();
        String inbox = connection.createInbox();
        Subscription deliveries = connection.subscribe(inbox);
        String request = "{\"batch\":" + count + ",\"expires\":" + DELIVERY_TIMEOUT.toNanos() + "}";
        connection.publish(pullSubject, inbox, request.getBytes(StandardCharsets.UTF_8));
        return acknowledge(deliveries, count);
    }

    /** Does what {@link #pullAndAcknowledge} does for a push consumer. */
    public long receiveAndAcknowledge(String deliverSubject, int count) {
        return acknowledge(query.connection().subscribe(deliverSubject), count);
    }

    private static long acknowledge(Subscription deliveries, int count) {
        long sequence = 0;
        try {
            for (int i = 0; i < count; i++) {
                Message message = deliveries.nextMessage(DELIVERY_TIMEOUT);
                if (message == null || !message.isJetStream()) {
                    break;
                }
                message.ackSync(DELIVERY_TIMEOUT);
                sequence = Math.max(sequence, message.metaData().streamSequence());
            }
            return sequence;
        } catch (TimeoutException e) {
            return 0; // the server may have the acknowledgement, so the position is unknown
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        } finally {
            deliveries.unsubscribe();
        }
    }

    @Override
    public void close() {
        query.close();
    }
}
