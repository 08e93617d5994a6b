package io.stretchc.lab.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.Replica;
import io.nats.client.api.StreamInfo;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.ReplicaContent;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.StreamReplicas;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream from each of its replicas. nats-server places an in-memory consumer with one replica on a random
 * replica of the stream. The consumer's info names that server, and the consumer delivers what that server has stored,
 * right or wrong (2.9 to 2.15). So consumers are created until each replica has had one.
 *
 * <p>Comparing counts is not enough: after an empty quorum, 2.10.27 reports a replica as current, with as many messages
 * as the leader, although hundreds of them differ. Direct gets are not enough either, because the fastest replica
 * responds.
 *
 * <p>A work queue accepts no second consumer, so only its leader is read, message by message.
 */
public record ReplicaReader(JetStreamClient account) implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 10;
    private static final int BATCH_SIZE = 1000;
    private static final int STATUS_NOT_FOUND = 404;
    private static final Duration INACTIVE_THRESHOLD = Duration.ofSeconds(30);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** Connects to the account of the streams. */
    public static ReplicaReader connect(ConnectionSettings credentials) throws QueryFault {
        return new ReplicaReader(new JetStreamClient(
                Connector.connect(credentials, o -> o.connectionName("stretchc audit")), credentials.apiPrefix()));
    }

    /** Returns the name of the connected cluster; empty if it is unknown. */
    public String cluster() {
        return account.clusterName();
    }

    /** Returns the result for a stream of which no replica could be read. */
    private static StreamReplicas unreadable(
            LedgerHeader.Stream stream, @Nullable ReplicaContent leader, String reason) {
        return new StreamReplicas(
                stream.name(), leader, List.of(), new TreeMap<>(Map.of("the stream", reason)), new TreeMap<>());
    }

    /** Reads the replicas of one of the ledger's streams. Failures are part of the result. */
    public StreamReplicas read(LedgerIndex ledger, LedgerHeader.Stream stream, Duration timeout) {
        StreamInfo info;
        try {
            info = account.findStream(stream.name(), timeout).orElse(null);
        } catch (QueryFault e) {
            return unreadable(stream, null, Messages.toOneLine(e.getMessage()));
        }
        if (info == null) {
            return unreadable(stream, ReplicaContent.ofDeletedStream(ledger), "the stream no longer exists");
        }
        ClusterInfo cluster = info.getClusterInfo();
        if (cluster != null
                && cluster.getName() != null
                && Objects.requireNonNullElse(cluster.getLeader(), "").isEmpty()) {
            return unreadable(stream, null, "the stream has no leader");
        }
        return stream.kind() == StreamKind.QUEUE
                ? readWorkQueue(ledger, stream, info)
                : readReplicas(ledger, stream, info, timeout);
    }

    private StreamReplicas readReplicas(
            LedgerIndex ledger, LedgerHeader.Stream stream, StreamInfo info, Duration timeout) {
        var missing = new TreeMap<String, String>();
        for (Replica replica : followers(info)) {
            missing.put(replica.getName(), describeState(replica));
        }
        String leader = leaderName(info.getClusterInfo());
        missing.put(leader, "leader");
        var read = new TreeMap<String, ReplicaContent>();
        long deadline = System.nanoTime() + timeout.toNanos();
        int maxAttempts = MAX_ATTEMPTS * missing.size();
        String lastFailure = "";
        for (int i = 0; i < maxAttempts && !missing.isEmpty() && (i == 0 || System.nanoTime() < deadline); i++) {
            try {
                ConsumerInfo consumer = account.management().createConsumer(stream.name(), readerConsumer());
                String server = leaderName(consumer.getClusterInfo());
                if (missing.containsKey(server)) {
                    var content = new ReplicaContent(ledger, server);
                    pullAll(stream.name(), consumer, content);
                    read.put(server, content);
                    missing.remove(server);
                }
                account.management().deleteConsumer(stream.name(), consumer.getName());
            } catch (IOException | JetStreamApiException | IllegalStateException e) {
                lastFailure = "; last error: " + e.getMessage();
            }
        }
        String reason = lastFailure;
        missing.replaceAll((server, state) -> "no consumer could read this replica (" + state + ")" + reason);
        ReplicaContent leaderContent = read.remove(leader);
        return new StreamReplicas(
                stream.name(), leaderContent, List.copyOf(read.values()), missing, readAckFloors(stream));
    }

    private static String describeState(Replica replica) {
        if (replica.isCurrent()) {
            return "current";
        }
        return replica.isOffline() ? "offline" : "not current";
    }

    private static ConsumerConfiguration readerConsumer() {
        return ConsumerConfiguration.builder()
                .ackPolicy(AckPolicy.None)
                .memStorage(true)
                .numReplicas(1)
                .inactiveThreshold(INACTIVE_THRESHOLD)
                .build();
    }

    /** A standalone server reports no leader, and is the leader itself. */
    private String leaderName(@Nullable ClusterInfo cluster) {
        String name = cluster == null ? null : cluster.getLeader();
        return name == null || name.isEmpty()
                ? account.connection().getServerInfo().getServerName()
                : name;
    }

    private static List<Replica> followers(StreamInfo info) {
        ClusterInfo cluster = info.getClusterInfo();
        return cluster == null || cluster.getReplicas() == null ? List.of() : cluster.getReplicas();
    }

    /** Adds all pending messages of a consumer to the content, and fails if they stop before the end. */
    private void pullAll(String stream, ConsumerInfo consumer, ReplicaContent content)
            throws IOException, JetStreamApiException {
        JetStreamSubscription messages = account.subscribe(stream, consumer.getName());
        try {
            long pending = consumer.getNumPending();
            while (pending > 0) {
                Iterator<Message> batch = messages.iterate(BATCH_SIZE, REQUEST_TIMEOUT);
                if (!batch.hasNext()) {
                    throw new IOException("no message arrived after sequence " + content.lastSequence());
                }
                while (pending > 0 && batch.hasNext()) {
                    Message message = batch.next();
                    pending = message.metaData().pendingCount();
                    content.add(
                            message.metaData().streamSequence(),
                            message.getSubject(),
                            JetStreamClient.payloadText(message));
                }
            }
        } finally {
            messages.unsubscribe();
        }
    }

    private StreamReplicas readWorkQueue(LedgerIndex ledger, LedgerHeader.Stream stream, StreamInfo info) {
        String leader = leaderName(info.getClusterInfo());
        var content = new ReplicaContent(ledger, leader);
        var unread = new TreeMap<String, String>();
        followers(info)
                .forEach(replica -> unread.put(replica.getName(), "a work queue can only be read from its leader"));
        try {
            long sequence = 1;
            JsonNode message = nextMessage(stream.name(), sequence);
            while (message != null) {
                sequence = message.path("seq").asLong();
                byte[] data = Base64.getDecoder().decode(message.path("data").asText(""));
                content.add(sequence, message.path("subject").asText(""), new String(data, StandardCharsets.UTF_8));
                message = nextMessage(stream.name(), sequence + 1);
            }
        } catch (IOException e) {
            unread.put(leader, String.valueOf(e.getMessage()));
        }
        ReplicaContent read = unread.containsKey(leader) ? null : content;
        return new StreamReplicas(stream.name(), read, List.of(), unread, readAckFloors(stream));
    }

    /** Returns the first message at or after a sequence; null if there is none. */
    private @Nullable JsonNode nextMessage(String stream, long sequence) throws IOException {
        String request = "{\"seq\":" + sequence + ",\"next_by_subj\":\">\"}";
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            try {
                byte[] payload = request.getBytes(StandardCharsets.UTF_8);
                Message reply = account.connection()
                        .request(account.apiSubject("STREAM.MSG.GET." + stream), payload, REQUEST_TIMEOUT);
                JsonNode response = JsonText.parseOrMissing(reply == null ? "" : JetStreamClient.payloadText(reply));
                if (response.has("message")) {
                    return response.path("message");
                }
                if (JetStreamApiError.from(response)
                        .filter(error -> error.status() == STATUS_NOT_FOUND)
                        .isPresent()) {
                    return null;
                }
            } catch (InterruptedException e) {
                throw Threads.restoreInterrupt(new IOException("interrupted", e));
            } catch (IllegalStateException e) {
                throw new IOException("the connection was lost", e);
            }
        }
        throw new IOException("the leader is unreachable");
    }

    private SortedMap<String, Long> readAckFloors(LedgerHeader.Stream stream) {
        var floors = new TreeMap<String, Long>();
        String consumer = stream.consumer();
        if (consumer != null) {
            account.ackFloor(stream.name(), consumer).ifPresent(f -> floors.put(consumer, f));
        }
        return floors;
    }

    @Override
    public void close() {
        Connector.close(account.connection());
    }
}
