package io.stretchc.lab.nats;

import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.NUID;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueWatcher;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.NatsKeyValueWatchSubscription;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.load.ApplicationTransport;
import io.stretchc.lab.load.Applications;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The connection that the applications share. It reconnects when a server is lost. */
public record JnatsApplicationTransport(JetStreamClient account) implements ApplicationTransport, AutoCloseable {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    /** An account can require a limit on every stream. */
    private static final long JOB_MAX_BYTES = 1024 * 1024;

    private interface Request<T> {
        T send() throws IOException, JetStreamApiException, InterruptedException;
    }

    /** The cluster's work for a watcher is what matters, and not the values. */
    private static final class DiscardingWatcher implements KeyValueWatcher {
        @Override
        public void watch(KeyValueEntry entry) {}

        @Override
        public void endOfData() {}

        @Override
        public String getConsumerNamePrefix() {
            return Applications.EPHEMERAL_PREFIX;
        }
    }

    public static JnatsApplicationTransport connect(ConnectionSettings credentials) throws QueryFault {
        return new JnatsApplicationTransport(new JetStreamClient(
                Connector.connect(credentials, options -> options.connectionName("stretchc drill applications")),
                credentials.apiPrefix()));
    }

    @Override
    public void readLast(String stream, Duration inactiveThreshold) throws QueryFault {
        ConsumerConfiguration ephemeral = ConsumerConfiguration.builder()
                .name(Applications.EPHEMERAL_PREFIX + NUID.nextGlobal())
                .deliverPolicy(DeliverPolicy.Last)
                .ackPolicy(AckPolicy.None)
                .inactiveThreshold(inactiveThreshold)
                .numReplicas(1)
                .memStorage(true)
                .build();
        send("read stream " + Messages.quote(stream), () -> {
            String consumer =
                    account.management().addOrUpdateConsumer(stream, ephemeral).getName();
            JetStreamSubscription subscription = account.subscribe(stream, consumer);
            try {
                return subscription.fetch(1, READ_TIMEOUT);
            } finally {
                subscription.unsubscribe();
            }
        });
    }

    @Override
    public Cleanup watch(String bucket) throws QueryFault {
        NatsKeyValueWatchSubscription watch = send(
                "watch bucket " + Messages.quote(bucket),
                () -> account.keyValue(bucket).watchAll(new DiscardingWatcher()));
        return watch::unsubscribe;
    }

    @Override
    public void createDurable(String stream, String consumer) throws QueryFault {
        ConsumerConfiguration durable = ConsumerConfiguration.builder()
                .durable(consumer)
                .deliverPolicy(DeliverPolicy.New)
                .ackPolicy(AckPolicy.Explicit)
                .build();
        send(
                "create a consumer of stream " + Messages.quote(stream),
                () -> account.management().addOrUpdateConsumer(stream, durable));
    }

    @Override
    public void deleteConsumer(String stream, String consumer) throws QueryFault {
        delete(
                "consumer " + Messages.quote(consumer),
                () -> account.management().deleteConsumer(stream, consumer));
    }

    @Override
    public void createAndPublish(String stream, int replicas) throws QueryFault {
        StreamConfiguration configuration = StreamConfiguration.builder()
                .name(stream)
                .subjects(stream)
                .replicas(replicas)
                .maxBytes(JOB_MAX_BYTES)
                .build();
        send("create and write stream " + Messages.quote(stream), () -> {
            account.management().addStream(configuration);
            return account.management().jetStream().publish(stream, "input".getBytes(StandardCharsets.UTF_8));
        });
    }

    @Override
    public void deleteStream(String stream) throws QueryFault {
        delete("stream " + Messages.quote(stream), () -> account.management().deleteStream(stream));
    }

    private static void delete(String what, Request<Boolean> deletion) throws QueryFault {
        send("delete " + what, () -> {
            try {
                return deletion.send();
            } catch (JetStreamApiException e) {
                if (e.getApiErrorCode() == ErrorCode.STREAM_NOT_FOUND.number()
                        || e.getApiErrorCode() == ErrorCode.CONSUMER_NOT_FOUND.number()) {
                    return false;
                }
                throw e;
            }
        });
    }

    /** The library reports a closed or congested connection with an {@link IllegalStateException}. */
    private static <T> T send(String purpose, Request<T> request) throws QueryFault {
        try {
            return request.send();
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            throw QueryFault.lost("cannot " + purpose + ": " + Messages.sanitize(String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(QueryFault.lost("cannot " + purpose + ": interrupted"));
        }
    }

    @Override
    public void close() {
        Connector.close(account.connection());
    }
}
