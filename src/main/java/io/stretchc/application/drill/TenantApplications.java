package io.stretchc.application.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.codec.TenantRequests;
import io.stretchc.drill.codec.TenantRequests.Request;
import io.stretchc.drill.random.TenantConsumer;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.drill.random.TenantWorkload;
import io.stretchc.drill.report.TenantChecks.Acknowledged;
import io.stretchc.drill.report.TenantChecks.Reading;
import io.stretchc.drill.report.UnavailabilityCause;
import io.stretchc.lab.nats.TenantClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** The applications of the tenants. They create a workload, write to it, and remember what was acknowledged. */
final class TenantApplications {
    private static final int CONCURRENT_CREATIONS = 8;
    /** Most of these wait for streams without a quorum. */
    private static final int CONCURRENT_REQUESTS = 128;

    private static final int READ_ATTEMPTS = 3;
    private static final Duration READ_RETRY_INTERVAL = Duration.ofSeconds(2);

    private final TenantWorkload workload;
    private final AtomicLong writeCount = new AtomicLong();
    /** The acknowledged messages that were neither consumed from a queue nor found to be lost. */
    private final List<Acknowledged> messages = new ArrayList<>();
    /** The last acknowledged stream sequence of each durable consumer that was not found to have lost it. */
    private final Map<TenantConsumer, Long> positions = new LinkedHashMap<>();

    private int appliedPlans;

    private enum Finding {
        KEPT,
        LOST,
        UNREADABLE
    }

    /** The messages that a stream acknowledged, and whether those are all that were sent. */
    private record Write(List<Acknowledged> acknowledged, boolean complete) {}

    TenantApplications(TenantWorkload workload) {
        this.workload = workload;
    }

    /** Creates the streams and consumers, writes the first messages, and consumes some of them. */
    void populate(TenantConnections connections) throws DrillException {
        // A mirror or source that does not find its origin waits a long time before it tries again.
        createStreams(connections, stream -> stream.origin() == null);
        createStreams(connections, stream -> stream.origin() != null);
        TenantConnections.forEach(
                workload.consumers(),
                CONCURRENT_CREATIONS,
                consumer -> create(connections, consumer.stream(), TenantRequests.create(consumer)));
        for (int i = 0; i < TenantWorkload.INITIAL_MESSAGES; i++) {
            var pending = new ArrayList<>(workload.streams());
            DrillShell.await(() -> {
                pending.retainAll(write(connections, pending));
                return pending.isEmpty() ? "" : "stream " + pending.get(0).path() + " accepts no writes";
            });
        }
        List<Long> sequences = TenantConnections.forEach(
                workload.consumers(), CONCURRENT_CREATIONS, consumer -> consume(connections, consumer));
        for (int i = 0; i < sequences.size(); i++) {
            recordPosition(workload.consumers().get(i), sequences.get(i));
        }
    }

    private void createStreams(TenantConnections connections, Predicate<TenantStream> filter) throws DrillException {
        TenantConnections.forEach(
                workload.streams().stream().filter(filter).toList(),
                CONCURRENT_CREATIONS,
                stream -> create(connections, stream, TenantRequests.create(stream)));
    }

    /** A request without a response may have been executed, so its repetition may find the name in use. */
    private static Request create(TenantConnections connections, TenantStream stream, Request request)
            throws DrillException {
        DrillShell.await(() -> {
            Reply reply = connections.request(stream, request);
            if (!(reply instanceof Reply.Answer)) {
                return "request " + request.subject() + " got no response";
            }
            JetStreamApiError error = reply.error().orElse(null);
            if (error == null || error.is(ErrorCode.STREAM_NAME_IN_USE)) {
                return "";
            }
            String failure = request.subject() + " of " + stream.tenant().name() + " failed: " + error.text();
            if (!error.isRetryable()) {
                throw new DrillException("Request " + failure + ".");
            }
            return "request " + failure;
        });
        return request;
    }

    /** Returns the consumer's position. */
    private static long consume(TenantConnections connections, TenantConsumer consumer) throws DrillException {
        TenantClient client = connections.ownerOf(consumer.stream());
        var position = new AtomicLong();
        DrillShell.await(() -> {
            position.accumulateAndGet(
                    consumer.kind() == TenantConsumer.Kind.PUSH
                            ? client.receiveAndAcknowledge(
                                    TenantRequests.deliverSubject(consumer), consumer.acknowledgements())
                            : client.pullAndAcknowledge(
                                    TenantRequests.pullSubject(consumer), consumer.acknowledgements()),
                    Math::max);
            return position.get() > 0 ? "" : "consumer " + consumer.path() + " delivers no messages";
        });
        return position.get();
    }

    private void recordPosition(TenantConsumer consumer, long sequence) {
        if (consumer.isDurable()) {
            positions.put(consumer, sequence);
        }
        if (consumer.stream().kind().removesAcknowledged()) {
            messages.removeIf(message -> message.stream().equals(consumer.stream()) && message.sequence() <= sequence);
        }
    }

    /** Notes that the messages from now on come after another plan. */
    void countAppliedPlan() {
        appliedPlans++;
    }

    /** Writes once to each stream except mirrors, and returns the streams that did not acknowledge it. */
    Set<TenantStream> write(TenantConnections connections, List<TenantStream> streams) throws DrillException {
        List<Write> writes =
                TenantConnections.forEach(streams, CONCURRENT_REQUESTS, stream -> write(connections, stream));
        var failed = new HashSet<TenantStream>();
        for (int i = 0; i < streams.size(); i++) {
            if (workload.retainsMessages(streams.get(i))) {
                messages.addAll(writes.get(i).acknowledged());
            }
            if (!writes.get(i).complete()) {
                failed.add(streams.get(i));
            }
        }
        return failed;
    }

    private Write write(TenantConnections connections, TenantStream stream) {
        var acknowledged = new ArrayList<Acknowledged>();
        for (Request request : TenantRequests.write(stream, "m" + writeCount.incrementAndGet())) {
            Reply reply = connections.request(stream, request);
            long sequence = reply.tree().path("seq").asLong();
            if (sequence == 0 || reply.error().isPresent()) {
                return new Write(acknowledged, /* complete= */ false);
            }
            acknowledged.add(new Acknowledged(stream, sequence, request.payload(), appliedPlans));
        }
        return new Write(acknowledged, /* complete= */ true);
    }

    /** Reads back every acknowledged message, and forgets those that are lost, so that each is reported once. */
    Reading<Acknowledged> auditMessages(TenantConnections connections, ClusterSnapshot snapshot) throws DrillException {
        Reading<Acknowledged> reading = audit(
                List.copyOf(messages),
                message -> isAvailable(message.stream(), snapshot),
                message -> isAvailable(message.stream(), snapshot)
                        ? read(connections, message)
                        : inspectReplicas(message, snapshot));
        messages.removeAll(new HashSet<>(reading.lost()));
        return reading;
    }

    private static Finding read(TenantConnections connections, Acknowledged message) {
        Reply reply = connections.request(message.stream(), TenantRequests.read(message.stream(), message.sequence()));
        JsonNode stored = reply.tree().path("message");
        if (stored.isObject()) {
            String expected =
                    Base64.getEncoder().encodeToString(message.payload().getBytes(StandardCharsets.UTF_8));
            return stored.path("data").asText().equals(expected) ? Finding.KEPT : Finding.LOST;
        }
        return reply.hasError(ErrorCode.NO_MESSAGE_FOUND) ? Finding.LOST : Finding.UNREADABLE;
    }

    /** A message of a stream that does not respond is lost if no running replica has reached its sequence. */
    private static Finding inspectReplicas(Acknowledged message, ClusterSnapshot snapshot) {
        long lastSequence = message.stream()
                .id()
                .in(snapshot)
                .map(state -> state.maxOverReplicas(StreamState.Replica::lastSequence))
                .orElse(0L);
        return message.sequence() > lastSequence ? Finding.LOST : Finding.UNREADABLE;
    }

    /** Does for the positions of durable consumers what {@link #auditMessages} does for messages. */
    Reading<TenantConsumer> auditPositions(TenantConnections connections, ClusterSnapshot snapshot)
            throws DrillException {
        Reading<TenantConsumer> reading = audit(
                List.copyOf(positions.keySet()),
                consumer -> isAvailable(consumer.stream(), snapshot),
                consumer -> readPosition(connections, consumer, snapshot));
        reading.lost().forEach(positions::remove);
        return reading;
    }

    private Finding readPosition(TenantConnections connections, TenantConsumer consumer, ClusterSnapshot snapshot) {
        boolean hasReplica = consumer.stream().id().in(snapshot).stream()
                .flatMap(stream -> stream.consumers().stream())
                .anyMatch(state -> state.name().equals(consumer.name()));
        if (!hasReplica) {
            return Finding.LOST;
        }
        JsonNode ackFloor = connections
                .request(consumer.stream(), TenantRequests.info(consumer))
                .tree()
                .path("ack_floor");
        if (!ackFloor.isObject()) {
            return Finding.UNREADABLE;
        }
        return ackFloor.path("stream_seq").asLong() >= Objects.requireNonNull(positions.get(consumer))
                ? Finding.KEPT
                : Finding.LOST;
    }

    private static boolean isAvailable(TenantStream stream, ClusterSnapshot snapshot) {
        return UnavailabilityCause.find(stream, snapshot).isEmpty();
    }

    /** Inspects every item, and inspects those again that should be readable, in case a leader was being elected. */
    private static <T> Reading<T> audit(
            List<T> items, Predicate<T> shouldBeReadable, TenantConnections.Task<T, Finding> inspection)
            throws DrillException {
        var findings = new HashMap<T, Finding>();
        List<T> pending = items;
        for (int attempt = 0; attempt < READ_ATTEMPTS && !pending.isEmpty(); attempt++) {
            if (attempt > 0) {
                DrillShell.pause(READ_RETRY_INTERVAL);
            }
            List<Finding> results = TenantConnections.forEach(pending, CONCURRENT_REQUESTS, inspection);
            for (int i = 0; i < pending.size(); i++) {
                findings.put(pending.get(i), results.get(i));
            }
            pending = pending.stream()
                    .filter(item -> findings.get(item) == Finding.UNREADABLE && shouldBeReadable.test(item))
                    .toList();
        }
        return new Reading<>(
                items.size(),
                items.stream()
                        .filter(item -> findings.get(item) == Finding.LOST)
                        .toList(),
                items.stream()
                        .filter(item -> findings.get(item) == Finding.UNREADABLE)
                        .toList());
    }
}
