package io.stretchc.lab.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamSubscription;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.MessageTtl;
import io.nats.client.ObjectStore;
import io.nats.client.PublishOptions;
import io.nats.client.PurgeOptions;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.ObjectInfo;
import io.nats.client.api.ObjectMeta;
import io.nats.client.api.StreamInfo;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.ApplicationCall;
import io.stretchc.lab.ledger.CallResult;
import io.stretchc.lab.ledger.ReadMessage;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.lab.load.ContentTransport;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the calls of a checked application with the stream, key-value and object store APIs of jnats. */
final class JnatsContentTransport implements ContentTransport {

    private static final int FETCH_SIZE = 16;
    private static final Duration FETCH_TIMEOUT = Duration.ofMillis(250);
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(2);
    private static final int BAD_REQUEST = 400;

    private final CheckedSetup setup;
    private final CheckedStream stream;
    private final Supplier<JetStreamClient> primary;
    private final Map<Long, Message> deliveries = new HashMap<>();

    /** The ID of the chunks of each object, by its value. */
    private final Map<Long, String> nuids = new HashMap<>();

    /** The client library purges the chunks of a put that gets no answer, although its description may have been stored. */
    private final Set<Long> unansweredPuts = new HashSet<>();

    private JetStreamClient account;
    private long reconnects;
    private @Nullable KeyValue openBucket;
    private @Nullable ObjectStore openStore;

    private interface Request<T> {
        T send()
                throws IOException, JetStreamApiException, InterruptedException, TimeoutException,
                        NoSuchAlgorithmException;
    }

    JnatsContentTransport(CheckedSetup setup, Supplier<JetStreamClient> primary) {
        this.setup = setup;
        this.stream = setup.stream();
        this.primary = primary;
        this.account = primary.get();
    }

    /** Clients stay with a former primary until the stream is open in the new one, as they do with {@code move_clients}. */
    @Override
    public boolean reconnect() {
        JetStreamClient wanted = primary.get();
        boolean moves = !wanted.equals(account) && isOpenIn(wanted);
        if (moves) {
            account = wanted;
        }
        long before = reconnects;
        reconnects = account.connection().getStatistics().getReconnects();
        if (!moves && reconnects == before) {
            return false;
        }
        openBucket = null;
        openStore = null;
        deliveries.clear();
        return true;
    }

    private boolean isOpenIn(JetStreamClient site) {
        try {
            requireOpen(site);
            return true;
        } catch (QueryFault e) {
            return false;
        }
    }

    @Override
    public void requireOpen() throws QueryFault {
        requireOpen(account);
    }

    private void requireOpen(JetStreamClient site) throws QueryFault {
        StreamInfo info = query(() -> site.management().getStreamInfo(stream.streamName()));
        if (!setup.isOpen(info.getConfiguration())) {
            throw QueryFault.lost("the stream is parked, or is a mirror");
        }
    }

    @Override
    public CallResult send(ApplicationCall call) {
        try {
            if (call.kind() == ApplicationCall.Kind.START_UP
                    && setup.deployment().isMirrored()) {
                requireOpen(); // The update would open the stream in a site that is not the primary.
            }
            return query(() -> execute(call));
        } catch (QueryFault e) {
            return CallResult.unanswered(e.getMessage());
        }
    }

    private CallResult execute(ApplicationCall call)
            throws IOException, JetStreamApiException, InterruptedException, TimeoutException,
                    NoSuchAlgorithmException {
        try {
            return CallResult.acknowledged(invoke(call));
        } catch (JetStreamApiException e) {
            boolean isConditional = switch (call.kind()) {
                case START_UP, CREATE_KEY, COMPARE_AND_SET -> true;
                default -> false;
            };
            // The placement of a stream is checked against the servers that are up, which is no fault of the request.
            if (isConditional
                    && e.getErrorCode() == BAD_REQUEST
                    && e.getApiErrorCode() != ErrorCode.NO_SUITABLE_PEERS.number()) {
                return CallResult.rejected(call.kind().name().toLowerCase(Locale.ROOT) + " failed with "
                        + Messages.escapeControls(String.valueOf(e.getMessage())));
            }
            throw e;
        }
    }

    /** Returns the sequence of the written message; 0 if the client library does not tell it. */
    private long invoke(ApplicationCall call)
            throws IOException, JetStreamApiException, InterruptedException, TimeoutException,
                    NoSuchAlgorithmException {
        JetStreamManagement management = account.management();
        String subject = call.subject();
        byte[] payload = CheckedReader.payloadOf(call.value(), 0);
        long sequence = 0;
        switch (call.kind()) {
            case START_UP -> setup.run(management);
            case PUBLISH -> sequence = publish(call, payload);
            case PURGE -> purge(subject.isEmpty() ? ">" : subject);
            case ERASE ->
                management.deleteMessage(stream.streamName(), call.target(), /* erase= */ call.value() % 2 == 0);
            case ACKNOWLEDGE ->
                Objects.requireNonNull(deliveries.remove(call.value())).ackSync(ACK_TIMEOUT);
            case PUT_KEY -> sequence = bucket().put(subject, payload);
            case CREATE_KEY ->
                sequence = call.ttlSeconds() == 0
                        ? bucket().create(subject, payload)
                        : bucket().create(subject, payload, MessageTtl.seconds(call.ttlSeconds()));
            case COMPARE_AND_SET -> sequence = bucket().update(subject, payload, call.target());
            case DELETE_KEY -> bucket().delete(subject);
            case PURGE_KEY -> bucket().purge(subject);
            case PUT_OBJECT -> putObject(call);
            case DELETE_OBJECT -> deleteObject(call);
        }
        return sequence;
    }

    private long publish(ApplicationCall call, byte[] payload) throws IOException, JetStreamApiException {
        PublishOptions.Builder options = PublishOptions.builder().messageId(Long.toString(call.value()));
        if (call.ttlSeconds() > 0) {
            options.messageTtlSeconds(call.ttlSeconds());
        }
        return account.management()
                .jetStream()
                .publish(stream.subjectPrefix() + call.subject(), payload, options.build())
                .getSeqno();
    }

    private void purge(String subject) throws IOException, JetStreamApiException {
        account.management().purgeStream(stream.streamName(), PurgeOptions.subject(stream.subjectPrefix() + subject));
    }

    /** The client library purges the replaced chunks without saying whether that worked, so the purge is repeated. */
    private void putObject(ApplicationCall call) throws IOException, JetStreamApiException, NoSuchAlgorithmException {
        ObjectMeta meta = ObjectMeta.builder(call.subject())
                .description(Long.toString(call.value()))
                .chunkSize(CheckedStream.PAYLOAD_BYTES)
                .build();
        unansweredPuts.add(call.value());
        ObjectInfo stored = store().put(meta, new ByteArrayInputStream(CheckedReader.objectOf(call.value())));
        unansweredPuts.remove(call.value());
        nuids.put(call.value(), stored.getNuid());
        if (call.target() != 0) {
            purge("C." + nuids.get(call.target()));
        }
    }

    /** The client library deletes the version that any replica reports, and nothing if that one is deleted already. */
    private void deleteObject(ApplicationCall call) throws IOException, JetStreamApiException {
        if (!Objects.equals(store().delete(call.subject()).getNuid(), nuids.get(call.target()))) {
            throw new IOException("a replica has reported an older version of the object");
        }
    }

    private KeyValue bucket() throws IOException {
        if (openBucket == null) {
            openBucket = account.keyValue(stream.resourceName());
        }
        return openBucket;
    }

    private ObjectStore store() throws IOException {
        if (openStore == null) {
            openStore = account.management().objectStore(stream.resourceName());
        }
        return openStore;
    }

    /** Each fetch has a subscription of its own, so that no delivery waits in a buffer. */
    @Override
    public List<Long> fetch() throws QueryFault {
        return query(() -> {
            JetStreamSubscription subscription = account.subscribe(stream.streamName(), CheckedStream.CONSUMER);
            try {
                var values = new ArrayList<Long>();
                for (Message message : subscription.fetch(FETCH_SIZE, FETCH_TIMEOUT)) {
                    long value = CheckedReader.valueOf(message.getData());
                    deliveries.put(value, message);
                    values.add(value);
                }
                return values;
            } finally {
                subscription.unsubscribe();
            }
        });
    }

    @Override
    public boolean isConsumerDone() throws QueryFault {
        ConsumerInfo info =
                query(() -> account.management().getConsumerInfo(stream.streamName(), CheckedStream.CONSUMER));
        // Until its first election, a consumer reports that nothing is pending.
        ClusterInfo group = info.getClusterInfo();
        boolean isLeaderless = group != null && group.getLeader() == null;
        return !isLeaderless && info.getNumPending() == 0 && info.getNumAckPending() == 0;
    }

    @Override
    public List<ReadMessage> readMessages() throws QueryFault {
        return query(() -> reader().readMessages(nuids));
    }

    @Override
    public void requireReadable(List<ReadMessage> messages) throws QueryFault {
        query(() -> {
            switch (stream.type()) {
                case STREAM -> {}
                case BUCKET -> reader().requireKeys(messages, bucket());
                case OBJECT_STORE -> reader().requireObjects(messages, store(), unansweredPuts);
            }
            return messages;
        });
    }

    @Override
    public SortedMap<String, String> readSettings() throws QueryFault {
        return query(() -> {
            JsonNode consumer = stream.hasConsumer()
                    ? reader().readConfig("CONSUMER.INFO." + stream.streamName() + "." + CheckedStream.CONSUMER)
                    : MissingNode.getInstance();
            return setup.selectSettings(reader().readConfig("STREAM.INFO." + stream.streamName()), consumer);
        });
    }

    private CheckedReader reader() {
        return new CheckedReader(stream, account);
    }

    /** The client library reports a closed connection, and a missing or damaged object, with unchecked exceptions. */
    @CanIgnoreReturnValue
    private static <T> T query(Request<T> request) throws QueryFault {
        try {
            return request.send();
        } catch (IOException
                | JetStreamApiException
                | TimeoutException
                | NoSuchAlgorithmException
                | IllegalStateException
                | IllegalArgumentException e) {
            throw QueryFault.lost(Messages.escapeControls(String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(QueryFault.lost("interrupted"));
        }
    }
}
