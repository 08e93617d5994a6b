package io.stretchc.recovery.run.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.guard.RescaleGuard;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ScaleUp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Creates the calls of the consumer repairs, which take two requests: the first scales a durable consumer down or
 * deletes it, and the second gives it its configuration again.
 *
 * <p>The configuration is in the journal before the first request. The repair stays pending, in this run and in later
 * ones, until the second request has succeeded. A consumer that is to grow from one replica goes through the stages of
 * {@link ScaleUp} where {@link RescaleGuard} says so. The calls run on other threads than the engine.
 */
public final class ConsumerRepairs {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    /** How long it takes until a snapshot shows a change. */
    private static final Duration SCALE_UP_TIME = Duration.ofMillis(500);

    private static final Duration DELETION_TIME = Duration.ofMillis(100);

    /** A deletion may get no response when no replica is left. */
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(1);

    /**
     * A lost site can leave hundreds of ephemeral consumers without a leader that would respond. Nothing follows their
     * deletion, and the next snapshot shows those that remain, so this only paces the requests.
     */
    private static final Duration EPHEMERAL_DELETION_TIMEOUT = Duration.ofMillis(20);

    /** Longer than two failed elections. */
    private static final Duration SECOND_REPLICA_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration SECOND_REPLICA_INTERVAL = Duration.ofMillis(100);

    private final JetStreamApi api;
    private final Recorder journal;
    private final Clock clock;
    private final List<SavedConsumer> pending = new CopyOnWriteArrayList<>();

    /** A consumer with its original configuration, which is redacted if it was read from the journal. */
    private record SavedConsumer(StreamId stream, String name, String config, Change change) {}

    /** What a repair does to a consumer before it gives it its configuration again. */
    private enum Change {
        SCALE,
        DELETE
    }

    public ConsumerRepairs(Cluster cluster, Recorder journal, Clock clock, Progress progress) {
        this.api = new JetStreamApi(cluster);
        this.journal = journal;
        this.clock = clock;
        progress.unrestoredConsumers()
                .forEach(entry -> pending.add(new SavedConsumer(
                        entry.stream(),
                        entry.consumer(),
                        entry.config(),
                        entry.isOnlyScaled() ? Change.SCALE : Change.DELETE)));
    }

    /** The first request of a repair. */
    private interface FirstRequest {
        Reply send(SavedConsumer consumer) throws QueryFault;
    }

    /** Scales consumers to one replica and back, which gives them new Raft groups and keeps their positions. */
    public Call rescale(StreamId stream, List<ConsumerState> consumers, ClusterSnapshot snapshot) {
        return new Call(
                "scale " + formatNames(consumers) + " to one replica, and back",
                RETRY_INTERVAL,
                () -> repair(stream, consumers, Change.SCALE, saved -> scaleDown(saved, snapshot), "success"));
    }

    private Reply scaleDown(SavedConsumer saved, ClusterSnapshot snapshot) throws QueryFault {
        ParsedConsumerConfig config = ParsedConsumerConfig.parse(saved.config());
        Reply reply = create(saved, config.withReplicas(1));
        return reply.mayHaveSucceeded() ? prepareGrowth(saved, config, snapshot) : reply;
    }

    /** Takes a consumer that has yet to get a current second replica through that stage. */
    private Reply prepareGrowth(
            SavedConsumer saved, ConsumerState present, ParsedConsumerConfig wanted, ClusterSnapshot snapshot)
            throws QueryFault {
        return RescaleGuard.hasSingleCurrentReplica(present)
                ? prepareGrowth(saved, wanted, snapshot)
                : Reply.success("success");
    }

    /** Gives a consumer with one replica a second one if it needs that stage, and waits until that is current. */
    private Reply prepareGrowth(SavedConsumer saved, ParsedConsumerConfig wanted, ClusterSnapshot snapshot)
            throws QueryFault {
        Optional<StreamState> stream = saved.stream().in(snapshot);
        if (stream.isEmpty() || !RescaleGuard.growsInStages(stream.get(), wanted.replicas(), snapshot)) {
            return Reply.success("success");
        }
        JetStreamApi.Response response = send(saved, wanted.withReplicas(ScaleUp.INTERIM_REPLICAS));
        if (isGone(response)) {
            return response.toToleratedReply();
        }
        return response.isSuccess() ? awaitSecondReplica(saved) : response.toReply();
    }

    private Reply awaitSecondReplica(SavedConsumer saved) throws QueryFault {
        var waited = new ElapsedTimer(clock);
        while (!waited.exceeds(SECOND_REPLICA_TIMEOUT)) {
            JetStreamApi.Response info = api.request(saved.stream().account(), subject("INFO", saved), "");
            JsonNode group = info.reply().tree().path("cluster");
            if (isGone(info)
                    || (group.hasNonNull("leader")
                            && group.at("/replicas/0/current").asBoolean())) {
                return Reply.success("success");
            }
            try {
                clock.pause(SECOND_REPLICA_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw QueryFault.lost("Interrupted while waiting for a replica.");
            }
        }
        return Reply.permanentFailure(Messages.format(
                "Consumer `%s` of `%s` has no current second replica, and could lose its position if it got more now.",
                saved.name(), saved.stream().path()));
    }

    /** Saves consumers, so that {@link #restore} can give them their configurations again. */
    public Call save(StreamId stream, List<ConsumerState> consumers) {
        return new Call("save the configuration of " + formatNames(consumers), Duration.ZERO, () -> {
            try {
                for (ConsumerState consumer : consumers) {
                    save(stream, consumer, Change.SCALE);
                }
            } catch (RecorderFault e) {
                return Reply.permanentFailure(String.valueOf(e.getMessage()));
            }
            return Reply.success("success");
        });
    }

    /** Sets the replicas of consumers, until {@link #restore} restores their own number. */
    public Call scaleTemporarily(
            StreamId stream, List<ConsumerState> consumers, int replicas, ClusterSnapshot snapshot) {
        return new Call(
                "scale " + formatNames(consumers) + " to " + Messages.formatCount(replicas, "replica") + " for a while",
                SCALE_UP_TIME,
                () -> {
                    for (ConsumerState consumer : consumers) {
                        Reply reply;
                        try {
                            SavedConsumer saved = save(stream, consumer, Change.SCALE);
                            ParsedConsumerConfig wanted =
                                    consumer.parsedConfig().withReplicas(replicas);
                            Reply prepared = prepareGrowth(saved, consumer, wanted, snapshot);
                            reply = prepared.mayHaveSucceeded() ? create(saved, wanted) : prepared;
                        } catch (RecorderFault e) {
                            reply = Reply.permanentFailure(String.valueOf(e.getMessage()));
                        }
                        if (!reply.mayHaveSucceeded()) {
                            return reply;
                        }
                    }
                    return Reply.success("success");
                });
    }

    /** Deletes ephemeral consumers. Others may be due at once, so the next call need not wait. */
    public Call deleteEphemeral(StreamId stream, List<ConsumerState> consumers) {
        return new Call(
                "delete the ephemeral consumer " + formatNames(consumers) + " of " + stream.name(),
                DELETION_TIME,
                () -> {
                    for (ConsumerState consumer : consumers) {
                        api.request(
                                stream.account(),
                                subject("DELETE", stream, consumer.name()),
                                "",
                                EPHEMERAL_DELETION_TIMEOUT);
                    }
                    return Reply.success("deleted " + formatNames(consumers));
                });
    }

    /** Deletes and creates durable consumers; {@code cause} tells the journal why they lose their positions. */
    public Call recreateDurable(StreamId stream, List<ConsumerState> consumers, String cause) {
        String result = "recreated " + formatNames(consumers) + " of " + stream.path()
                + " without the delivery position: " + cause;
        return new Call(
                "recreate the consumer " + formatNames(consumers) + " of " + stream.name(),
                RETRY_INTERVAL,
                () -> repair(stream, consumers, Change.DELETE, this::delete, result));
    }

    /** Returns whether a consumer of the stream may still lack its configuration. */
    boolean isPending(StreamId stream) {
        return pending.stream().anyMatch(saved -> saved.stream().equals(stream));
    }

    /** Returns the streams with consumers that may still lack their configurations. */
    public List<StreamId> pendingStreams() {
        return pending.stream().map(SavedConsumer::stream).distinct().toList();
    }

    /** Returns a consumer of the stream that exists, and has yet to get its number of replicas again. */
    public Optional<String> findScaled(StreamId stream, ClusterSnapshot snapshot) {
        return findPending(stream)
                .filter(saved -> findExisting(saved, snapshot).isPresent())
                .map(SavedConsumer::name)
                .findFirst();
    }

    /** Returns a consumer of the stream that was deleted, and has yet to be created again. */
    public Optional<String> findDeleted(StreamId stream, ClusterSnapshot snapshot) {
        return findPending(stream)
                .filter(saved -> isDeleted(saved, snapshot))
                .map(SavedConsumer::name)
                .findFirst();
    }

    private static boolean isDeleted(SavedConsumer saved, ClusterSnapshot snapshot) {
        return saved.change() == Change.DELETE && findExisting(saved, snapshot).isEmpty();
    }

    /**
     * Creates the call that gives a saved consumer its configuration again; empty if no such repair is pending.
     *
     * <p>While the stream has lost peers, the meta leader can assign a new single-replica consumer to one of them, and
     * the request gets no response (2.10.27). Only a deletion makes it choose again.
     */
    public Optional<Call> restore(
            StreamId stream, String consumer, ClusterSnapshot snapshot, Set<ServerName> lostServers) {
        boolean hasLostPeer = stream.in(snapshot)
                .filter(state -> lostServers.stream().anyMatch(state::hasMember))
                .isPresent();
        return findPending(stream)
                .filter(saved -> saved.name().equals(consumer))
                .filter(saved -> isDeleted(saved, snapshot)
                        || findExisting(saved, snapshot).isPresent())
                .findFirst()
                .map(saved -> finishCall(saved, () -> {
                    if (hasLostPeer
                            && isDeleted(saved, snapshot)
                            && ParsedConsumerConfig.parse(saved.config()).replicas() == 1) {
                        delete(saved);
                    }
                    return finish(saved, snapshot);
                }));
    }

    private Stream<SavedConsumer> findPending(StreamId stream) {
        return pending.stream().filter(saved -> saved.stream().equals(stream));
    }

    private static Call finishCall(SavedConsumer saved, Call.Making request) {
        return new Call(
                "restore the configuration of the consumer " + Messages.quote(saved.name()), RETRY_INTERVAL, request);
    }

    /** A consumer that still exists needs only its replica count: the server has its other values, unredacted. */
    private Reply finish(SavedConsumer saved, ClusterSnapshot snapshot) throws QueryFault {
        ParsedConsumerConfig original = ParsedConsumerConfig.parse(saved.config());
        Optional<ConsumerState> existing = findExisting(saved, snapshot);
        if (existing.isPresent()) {
            ParsedConsumerConfig wanted = existing.get().parsedConfig().withReplicas(original.replicas());
            Reply prepared = prepareGrowth(saved, existing.get(), wanted, snapshot);
            return prepared.mayHaveSucceeded() ? configure(saved, wanted) : prepared;
        }
        ObjectNode fields = original.toTree();
        List<String> redacted = JsonRedaction.removePlaceholders(fields);
        Reply reply = configure(saved, ParsedConsumerConfig.from(fields));
        if (!reply.mayHaveSucceeded() || redacted.isEmpty()) {
            return reply;
        }
        return Reply.success(Messages.format(
                "recreated consumer `%s` of `%s` without %s: the journal does not store values that may be secrets",
                saved.name(), saved.stream().path(), redacted));
    }

    private static Optional<ConsumerState> findExisting(SavedConsumer saved, ClusterSnapshot snapshot) {
        return saved.stream().in(snapshot).stream()
                .flatMap(stream -> stream.consumers().stream())
                .filter(consumer -> consumer.name().equals(saved.name()) && consumer.durable())
                .findFirst();
    }

    private Reply repair(
            StreamId stream, List<ConsumerState> consumers, Change change, FirstRequest first, String result)
            throws QueryFault {
        for (ConsumerState consumer : consumers) {
            SavedConsumer saved;
            try {
                saved = save(stream, consumer, change);
            } catch (RecorderFault e) {
                return Reply.permanentFailure(String.valueOf(e.getMessage()));
            }
            Reply firstReply = first.send(saved);
            Reply reply = firstReply.mayHaveSucceeded()
                    ? configure(saved, ParsedConsumerConfig.parse(saved.config()))
                    : firstReply;
            if (!reply.mayHaveSucceeded()) {
                return reply;
            }
        }
        return Reply.success(result);
    }

    /** Returns the configured replicas that a consumer has when no repair of it is pending. */
    public int originalReplicas(StreamId stream, ConsumerState consumer) {
        return findPending(stream)
                .filter(earlier -> earlier.name().equals(consumer.name()))
                .map(earlier -> ParsedConsumerConfig.parse(earlier.config()).replicas())
                .findFirst()
                .orElse(consumer.replicas());
    }

    /** A consumer that is saved again, before it was restored, has a temporary number of replicas. */
    private SavedConsumer save(StreamId stream, ConsumerState consumer, Change change) throws RecorderFault {
        String config = consumer.parsedConfig()
                .withReplicas(originalReplicas(stream, consumer))
                .toJson();
        var saved = new SavedConsumer(stream, consumer.name(), config, change);
        if (!pending.contains(saved)) {
            journal.write(new Entry.ConsumerSaved(
                    clock.now(), stream, saved.name(), JsonRedaction.redact(config), change == Change.SCALE));
            pending.add(saved);
        }
        return saved;
    }

    private Reply configure(SavedConsumer saved, ParsedConsumerConfig config) throws QueryFault {
        Reply reply = create(saved, config);
        if (reply.mayHaveSucceeded()) {
            try {
                journal.write(new Entry.ConsumerRestored(clock.now(), saved.stream(), saved.name()));
            } catch (RecorderFault e) {
                return Reply.permanentFailure(String.valueOf(e.getMessage()));
            }
            pending.remove(saved);
        }
        return reply;
    }

    /** Ignores the response: the creation that follows shows whether the consumer is gone. */
    private Reply delete(SavedConsumer saved) throws QueryFault {
        api.request(saved.stream().account(), subject("DELETE", saved), "", DELETION_TIMEOUT);
        return Reply.success("deleted");
    }

    private Reply create(SavedConsumer saved, ParsedConsumerConfig config) throws QueryFault {
        JetStreamApi.Response response = send(saved, config);
        return isGone(response) ? response.toToleratedReply() : response.toReply();
    }

    /** A consumer that is only scaled must not come back if its application has just deleted it. */
    private JetStreamApi.Response send(SavedConsumer saved, ParsedConsumerConfig config) throws QueryFault {
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("stream_name", saved.stream().name());
        request.set("config", config.toTree());
        if (saved.change() == Change.SCALE) {
            request.put("action", "update");
        }
        return api.request(saved.stream().account(), subject("DURABLE.CREATE", saved), JsonText.toLine(request));
    }

    private static boolean isGone(JetStreamApi.Response response) {
        return response.hasError(ErrorCode.CONSUMER_DOES_NOT_EXIST)
                || response.hasError(ErrorCode.CONSUMER_NOT_FOUND)
                || response.hasError(ErrorCode.STREAM_NOT_FOUND);
    }

    private static String subject(String operation, SavedConsumer saved) {
        return subject(operation, saved.stream(), saved.name());
    }

    private static String subject(String operation, StreamId stream, String consumer) {
        return "$JS.API.CONSUMER." + operation + "." + stream.name() + "." + consumer;
    }

    private static String formatNames(List<ConsumerState> consumers) {
        return Messages.quoteAll(consumers.stream().map(ConsumerState::name).toList());
    }
}
