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
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.Header;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.Readback;
import io.stretchc.lab.ledger.StreamCopies;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.nats.Connector;
import io.stretchc.nats.JetStreams;
import io.stretchc.nats.Login;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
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
 * Reads a stream from each of its replicas. nats-server puts a consumer with one replica in memory on a random replica
 * of the stream; the info of the consumer names that server, and the consumer reads what this server has stored, right
 * or wrong (2.9 to 2.15). So consumers are created until each replica has had one. Counts are not enough: after an
 * empty quorum, 2.10.27 shows a replica as current, with as many messages as the leader, although hundreds of them
 * differ. Direct gets are not enough either: the fastest replica answers them.
 *
 * <p>A work queue accepts no second consumer, so only its leader is read, message by message.
 */
public record CopyReader(JetStreams account) implements AutoCloseable {
    private static final int TRIES = 10;
    private static final int BATCH = 1000;
    private static final int NO_MORE = 404;
    private static final Duration FORGOTTEN = Duration.ofSeconds(30);
    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** Connects with a login to the account of the streams. */
    public static CopyReader connect(Login login) throws QueryFault {
        return new CopyReader(
                new JetStreams(Connector.connect(login, o -> o.connectionName("stretchc audit")), login.apiPrefix()));
    }

    /** The name of the connected cluster; empty if it is unknown. */
    public String cluster() {
        return account.cluster();
    }

    /** Nothing of a stream could be read; the reason stands for all of its servers. */
    private static StreamCopies none(Header.Stream stream, @Nullable Readback leader, String why) {
        return new StreamCopies(
                stream.name(), leader, List.of(), new TreeMap<>(Map.of("the stream", why)), new TreeMap<>());
    }

    /** Reads the copies of a stream of a ledger. The result says what could not be read. */
    public StreamCopies read(LedgerIndex book, Header.Stream stream, Duration patience) {
        StreamInfo info;
        try {
            info = account.stream(stream.name(), patience).orElse(null);
        } catch (QueryFault e) {
            return none(stream, null, e.getMessage());
        }
        if (info == null) {
            return none(stream, Readback.gone(book), "there is no stream of this name any more");
        }
        ClusterInfo cluster = info.getClusterInfo();
        if (cluster != null
                && cluster.getName() != null
                && Objects.requireNonNullElse(cluster.getLeader(), "").isEmpty()) {
            return none(stream, null, "It has no leader.");
        }
        return stream.kind() == StreamKind.QUEUE ? queue(book, stream, info) : copies(book, stream, info, patience);
    }

    private StreamCopies copies(LedgerIndex book, Header.Stream stream, StreamInfo info, Duration patience) {
        var missing = new TreeMap<String, String>();
        for (Replica r : replicas(info)) {
            missing.put(r.getName(), r.isCurrent() ? "current" : r.isOffline() ? "offline" : "not current");
        }
        String leader = leader(info.getClusterInfo());
        missing.put(leader, "leader");
        var read = new TreeMap<String, Readback>();
        long end = System.nanoTime() + patience.toNanos();
        int tries = TRIES * missing.size();
        String last = "";
        for (int i = 0; i < tries && !missing.isEmpty() && (i == 0 || System.nanoTime() < end); i++) {
            try {
                ConsumerInfo consumer = account.manage().createConsumer(stream.name(), reader());
                String server = leader(consumer.getClusterInfo());
                if (missing.containsKey(server)) {
                    var copy = new Readback(book, server);
                    pull(stream.name(), consumer, copy);
                    read.put(server, copy);
                    missing.remove(server);
                }
                account.manage().deleteConsumer(stream.name(), consumer.getName());
            } catch (IOException | JetStreamApiException | IllegalStateException e) {
                last = "; last attempt: " + e.getMessage();
            }
        }
        String why = last;
        missing.replaceAll((server, state) -> "no consumer could read from this server (" + state + ")" + why);
        Readback led = read.remove(leader);
        return new StreamCopies(stream.name(), led, List.copyOf(read.values()), missing, floors(stream));
    }

    private static ConsumerConfiguration reader() {
        return ConsumerConfiguration.builder()
                .ackPolicy(AckPolicy.None)
                .memStorage(true)
                .numReplicas(1)
                .inactiveThreshold(FORGOTTEN)
                .build();
    }

    private String leader(@Nullable ClusterInfo cluster) {
        String name = cluster == null ? null : cluster.getLeader();
        return name == null || name.isEmpty()
                ? account.connection().getServerInfo().getServerName()
                : name;
    }

    private static List<Replica> replicas(StreamInfo info) {
        ClusterInfo cluster = info.getClusterInfo();
        return cluster == null || cluster.getReplicas() == null ? List.of() : cluster.getReplicas();
    }

    /** Receives all messages of a consumer; a fault if they stop before the end. */
    private void pull(String stream, ConsumerInfo consumer, Readback copy) throws IOException, JetStreamApiException {
        JetStreamSubscription messages = account.messages(stream, consumer.getName());
        try {
            long left = consumer.getNumPending();
            while (left > 0) {
                Iterator<Message> batch = messages.iterate(BATCH, ANSWER);
                if (!batch.hasNext()) {
                    throw new IOException("no message arrived after sequence " + copy.last());
                }
                while (left > 0 && batch.hasNext()) {
                    Message m = batch.next();
                    left = m.metaData().pendingCount();
                    copy.add(m.metaData().streamSequence(), m.getSubject(), JetStreams.text(m));
                }
            }
        } finally {
            messages.unsubscribe();
        }
    }

    private StreamCopies queue(LedgerIndex book, Header.Stream stream, StreamInfo info) {
        String leader = leader(info.getClusterInfo());
        var copy = new Readback(book, leader);
        var unread = new TreeMap<String, String>();
        replicas(info).forEach(r -> unread.put(r.getName(), "a work queue can be read from its leader only"));
        try {
            long sequence = 1;
            JsonNode message = next(stream.name(), sequence);
            while (message != null) {
                sequence = message.path("seq").asLong();
                byte[] data = Base64.getDecoder().decode(message.path("data").asText(""));
                copy.add(sequence, message.path("subject").asText(""), new String(data, StandardCharsets.UTF_8));
                message = next(stream.name(), sequence + 1);
            }
        } catch (IOException e) {
            unread.put(leader, String.valueOf(e.getMessage()));
        }
        Readback read = unread.containsKey(leader) ? null : copy;
        return new StreamCopies(stream.name(), read, List.of(), unread, floors(stream));
    }

    /** The first message from a sequence on; null if there is none. */
    private @Nullable JsonNode next(String stream, long sequence) throws IOException {
        String request = "{\"seq\":" + sequence + ",\"next_by_subj\":\">\"}";
        for (int i = 0; i < TRIES; i++) {
            try {
                byte[] payload = request.getBytes(StandardCharsets.UTF_8);
                Message reply = account.connection().request(account.api("STREAM.MSG.GET." + stream), payload, ANSWER);
                JsonNode answer = JsonText.tree(reply == null ? "" : JetStreams.text(reply));
                if (answer.has("message")) {
                    return answer.path("message");
                }
                if (answer.path("error").path("code").asInt() == NO_MORE) {
                    return null;
                }
            } catch (InterruptedException e) {
                throw Threads.interrupted(new IOException("interrupted", e));
            } catch (IllegalStateException e) {
                throw new IOException("the connection broke", e);
            }
        }
        throw new IOException("the leader does not answer");
    }

    private SortedMap<String, Long> floors(Header.Stream stream) {
        var floors = new TreeMap<String, Long>();
        String consumer = stream.consumer();
        if (consumer != null) {
            account.floor(stream.name(), consumer).ifPresent(f -> floors.put(consumer, f));
        }
        return floors;
    }

    @Override
    public void close() {
        Connector.close(account.connection());
    }
}
