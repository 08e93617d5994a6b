package io.stretchc.nats;

import io.nats.client.ConsumerContext;
import io.nats.client.FetchConsumeOptions;
import io.nats.client.FetchConsumer;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamStatusCheckedException;
import io.nats.client.Message;
import io.nats.client.NUID;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.DeliverPolicy;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the headers of a stream in order through a temporary consumer, from a sequence up to a known last message. It fetches one batch
 * after the other: the client's continuous iterator stalls when a batch ends at its limit of bytes (jnats 2.26.4).
 */
final class MessageScan implements AutoCloseable {
    /** The {@link ScanDeliveryFilter} recognizes the consumer by this start of its name. */
    static final String CONSUMER_PREFIX = "stretchc_scan_";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration INACTIVE_THRESHOLD = Duration.ofSeconds(30);

    /**
     * What all scans of a connection may request at once. nats-server disconnects a client that has more than {@code
     * max_pending} to read, which is 64 MiB by default, and also counts the protocol's own bytes towards that.
     */
    private static final int BYTES_IN_FLIGHT = 16 << 20;

    private static final int BATCH_MESSAGES = 50_000;
    private static final FetchConsumeOptions ONE_MESSAGE_OF_ANY_SIZE = FetchConsumeOptions.builder()
            .maxMessages(1)
            .expiresIn(TIMEOUT.toMillis())
            .build();

    private final JetStreamClient account;
    private final MessageReader leader;
    private final String consumer;
    private final @Nullable ClusterInfo placement;
    private final ConsumerContext context;
    private final FetchConsumeOptions batchOptions;
    private final long lastSequence;
    private @Nullable FetchConsumer batch;
    private long position;
    private long received;

    /** How many further messages the replica that is read had when it sent the last one. */
    private long pending;

    /**
     * Starts to read.
     *
     * @param lastSequence that of a message that the leader has; the replica that is read may have to receive it first
     * @param concurrentScans how many scans may use the connection at a time, including this one
     */
    MessageScan(
            JetStreamClient account, MessageReader leader, long firstSequence, long lastSequence, int concurrentScans)
            throws IOException, JetStreamApiException {
        this.account = account;
        this.leader = leader;
        this.position = firstSequence - 1;
        this.lastSequence = lastSequence;
        ConsumerConfiguration.Builder configuration = ConsumerConfiguration.builder()
                .name(CONSUMER_PREFIX + NUID.nextGlobal())
                .deliverPolicy(DeliverPolicy.ByStartSequence)
                .startSequence(firstSequence)
                .headersOnly(true)
                .ackPolicy(AckPolicy.None)
                .memStorage(true)
                .numReplicas(1);
        ConsumerInfo created = createConsumer(account, leader.stream(), configuration);
        pending = created.getNumPending();
        consumer = created.getName();
        placement = created.getClusterInfo();
        context = account.connection().getConsumerContext(leader.stream(), consumer, account.options());
        // The server gives each consumer its `max_request_batch`, and serves no larger request.
        long maxBatch = created.getConsumerConfiguration().getMaxBatch();
        batchOptions = FetchConsumeOptions.builder()
                .max(
                        BYTES_IN_FLIGHT / concurrentScans,
                        maxBatch > 0 ? (int) Math.min(maxBatch, BATCH_MESSAGES) : BATCH_MESSAGES)
                .expiresIn(TIMEOUT.toMillis())
                .build();
    }

    private static ConsumerInfo createConsumer(
            JetStreamClient account, String stream, ConsumerConfiguration.Builder configuration)
            throws IOException, JetStreamApiException {
        ConsumerConfiguration withLimitOfStream = configuration.build();
        try {
            return account.management()
                    .createConsumer(
                            stream,
                            configuration.inactiveThreshold(INACTIVE_THRESHOLD).build());
        } catch (JetStreamApiException e) {
            if (e.getApiErrorCode() != ErrorCode.INACTIVE_THRESHOLD_EXCEEDS_LIMIT.number()) {
                throw e;
            }
            return account.management().createConsumer(stream, withLimitOfStream);
        }
    }

    /** Returns whether it is this server's replica that is read. */
    boolean isServedBy(ServerName server) {
        return placement != null && server.text().equals(placement.getLeader());
    }

    /** Returns whether the replica that is read has reported further messages. */
    boolean hasPending() {
        return pending > 0;
    }

    /** A message without its payload. */
    record Entry(long sequence, String subject, Instant time, RawHeaders headers) {}

    /** Returns the next message; empty after the last one. */
    Optional<Entry> next() throws IOException, QueryFault {
        if (position >= lastSequence || (pending == 0 && isRestGone())) {
            return Optional.empty();
        }
        try {
            Message message = batch == null ? null : batch.nextMessage();
            if (message == null) {
                batch = context.fetch(batchOptions);
                message = batch.nextMessage();
            }
            if (message == null && isRestGone()) {
                return Optional.empty();
            }
            if (message == null) {
                // The server ends a batch at once if its first message exceeds the limit.
                batch = context.fetch(ONE_MESSAGE_OF_ANY_SIZE);
                message = batch.nextMessage();
            }
            if (message == null) {
                throw new IOException("no message arrived after sequence " + position);
            }
            if (message.metaData().consumerSequence() != ++received) {
                throw new IOException("a message after sequence " + position + " was lost on the way");
            }
            position = message.metaData().streamSequence();
            pending = message.metaData().pendingCount();
            return Optional.of(new Entry(
                    position,
                    message.getSubject(),
                    message.metaData().timestamp().toInstant(),
                    RawHeaders.parse(message.getData())));
        } catch (JetStreamStatusCheckedException | JetStreamApiException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new InterruptedIOException("interrupted"));
        }
    }

    /** The last messages can expire or be deleted during the scan. Only the leader tells that from a replica that lags. */
    private boolean isRestGone() throws QueryFault {
        return leader.findNext(">", position + 1)
                .filter(message -> message.sequence() <= lastSequence)
                .isEmpty();
    }

    /** Ends the scan instead of {@link #close}, so that no later snapshot has its consumer. */
    void closeAndAwaitDeletion() throws IOException, JetStreamApiException {
        stopBatch();
        account.management().deleteConsumer(leader.stream(), consumer);
    }

    private void stopBatch() {
        if (batch != null) {
            batch.stop();
        }
    }

    /** Does not wait for the deletion: the consumer expires if that fails. */
    @Override
    public void close() {
        stopBatch();
        account.connection()
                .publish(
                        account.apiSubject("CONSUMER.DELETE." + leader.stream() + "." + consumer),
                        account.connection().createInbox(),
                        new byte[0]);
    }
}
