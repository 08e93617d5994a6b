package io.stretchc.application.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a stream had when it was saved, and where its copy is.
 *
 * @param firstTime the time of the message at the first sequence; null if unknown
 * @param backup the directory from which {@code restore-stream} restores it; null if there is none
 * @param store the server whose store backup has it; null if there is none
 */
record SavedStream(
        StreamId id,
        long firstSequence,
        long lastSequence,
        @Nullable Instant firstTime,
        @Nullable String backup,
        @Nullable String store) {

    static SavedStream of(StreamId id, Replica replica, @Nullable String backup, @Nullable String store) {
        Instant firstTime = replica.messages() == 0 ? null : replica.firstTime();
        return new SavedStream(id, replica.startSequence(), replica.lastSequence(), firstTime, backup, store);
    }

    /** Returns empty if the text is no such record. */
    static Optional<SavedStream> parse(String text) {
        JsonNode fields = JsonText.parseOrMissing(text);
        if (!fields.path("account").isTextual() || !fields.path("stream").isTextual()) {
            return Optional.empty();
        }
        JsonNode nanos = fields.path("first_time");
        return Optional.of(new SavedStream(
                new StreamId(
                        fields.path("account").asText(), fields.path("stream").asText()),
                fields.path("first_sequence").asLong(),
                fields.path("last_sequence").asLong(),
                nanos.isNumber() ? Instant.EPOCH.plusNanos(nanos.asLong()) : null,
                fields.path("backup").textValue(),
                fields.path("store").textValue()));
    }

    String toJson() {
        ObjectNode fields = JsonNodeFactory.instance
                .objectNode()
                .put("account", id.account())
                .put("stream", id.name())
                .put("first_sequence", firstSequence)
                .put("last_sequence", lastSequence)
                .put("backup", backup)
                .put("store", store);
        if (firstTime != null && firstTime.isAfter(Instant.EPOCH)) {
            fields.put("first_time", ChronoUnit.NANOS.between(Instant.EPOCH, firstTime));
        }
        return JsonText.toLine(fields);
    }

    /** Returns whether the stream has a leader, and each of its peers reports a replica that has begun anew. */
    boolean isEmptiedIn(ClusterSnapshot snapshot) {
        return id.in(snapshot)
                .filter(stream -> holdsForAllPeers(stream, replica -> !isContinuedBy(replica)))
                .isPresent();
    }

    /** Returns whether the stream has a leader, is not moving, and has the saved history on each of its peers. */
    boolean isIntactIn(ClusterSnapshot snapshot) {
        return id.in(snapshot)
                .filter(stream -> stream.members().size() == stream.config().replicas())
                .filter(stream -> holdsForAllPeers(stream, this::isContinuedBy))
                .isPresent();
    }

    private static boolean holdsForAllPeers(StreamState stream, Predicate<Replica> test) {
        return stream.live().leader() != null
                && stream.members().stream()
                        .allMatch(peer -> stream.live().replicas().stream()
                                .anyMatch(replica -> peer.is(replica.server()) && test.test(replica)));
    }

    /** Sequences never decrease. Clients can soon bring an emptied stream to the old ones, but with later messages. */
    boolean isContinuedBy(Replica replica) {
        Instant time = replica.firstTime();
        boolean hasOtherFirstMessage = replica.messages() > 0
                && replica.firstSequence() == firstSequence
                && time != null
                && firstTime != null
                && time.isAfter(firstTime);
        return replica.lastSequence() >= lastSequence
                && replica.startSequence() >= firstSequence
                && !hasOtherFirstMessage;
    }
}
