package io.stretchc.application.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.AssetIdentity;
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
 * @param savedAt the time of the servers, which is later than that of each saved message; null if unknown
 * @param identity null if unknown
 * @param backup the directory from which {@code restore-stream} restores it; null if there is none
 * @param store the server whose store backup has it; null if there is none
 */
record SavedStream(
        StreamId id,
        long firstSequence,
        long lastSequence,
        @Nullable Instant firstTime,
        @Nullable Instant savedAt,
        @Nullable AssetIdentity identity,
        @Nullable String backup,
        @Nullable String store) {

    static SavedStream of(
            StreamState stream, Replica replica, Instant savedAt, @Nullable String backup, @Nullable String store) {
        Instant firstTime = replica.messages() == 0 ? null : replica.firstTime();
        return new SavedStream(
                StreamId.of(stream),
                replica.startSequence(),
                replica.lastSequence(),
                firstTime,
                savedAt,
                AssetIdentity.of(stream).orElse(null),
                backup,
                store);
    }

    /** Returns empty if the text is no such record. */
    static Optional<SavedStream> parse(String text) {
        JsonNode fields = JsonText.parseOrMissing(text);
        if (!fields.path("account").isTextual() || !fields.path("stream").isTextual()) {
            return Optional.empty();
        }
        Instant created = parseTime(fields.path("created"));
        return Optional.of(new SavedStream(
                new StreamId(
                        fields.path("account").asText(), fields.path("stream").asText()),
                fields.path("first_sequence").asLong(),
                fields.path("last_sequence").asLong(),
                parseTime(fields.path("first_time")),
                parseTime(fields.path("saved_at")),
                created == null
                        ? null
                        : new AssetIdentity(created, fields.path("raft_group").textValue()),
                fields.path("backup").textValue(),
                fields.path("store").textValue()));
    }

    private static @Nullable Instant parseTime(JsonNode nanos) {
        return nanos.isNumber() ? Instant.EPOCH.plusNanos(nanos.asLong()) : null;
    }

    private static void putTime(ObjectNode fields, String name, @Nullable Instant time) {
        if (time != null && time.isAfter(Instant.EPOCH)) {
            fields.put(name, ChronoUnit.NANOS.between(Instant.EPOCH, time));
        }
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
        putTime(fields, "first_time", firstTime);
        putTime(fields, "saved_at", savedAt);
        if (identity != null) {
            putTime(fields, "created", identity.created());
            fields.put("raft_group", identity.raftGroup());
        }
        return JsonText.toLine(fields);
    }

    /**
     * Returns whether the stream was deleted and created again. An empty peer has the time of creation from the assignment. That
     * can differ from the time that a restored replica reports, but is before the save.
     */
    boolean isReplacedBy(StreamState stream) {
        AssetIdentity current = AssetIdentity.of(stream).orElse(null);
        return current != null
                && identity != null
                && savedAt != null
                && !identity.isSameAs(current)
                && current.created().isAfter(savedAt);
    }

    /** Returns whether a replica begins after all saved messages. Nothing then shows whether it has ever had them. */
    boolean isOutgrownBy(StreamState stream) {
        return firstSequence <= lastSequence && stream.maxOverReplicas(Replica::startSequence) > lastSequence;
    }

    /** Returns whether the stream has a leader, and each of its peers reports a replica that has begun anew. */
    boolean isEmptiedIn(ClusterSnapshot snapshot) {
        return id.in(snapshot)
                .filter(stream -> !isReplacedBy(stream))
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
        return replica.lastSequence() >= lastSequence
                && replica.startSequence() >= firstSequence
                && !hasOtherFirstMessage(replica);
    }

    private boolean hasOtherFirstMessage(Replica replica) {
        Instant time = replica.firstTime();
        if (time == null || replica.messages() == 0 || replica.firstSequence() > lastSequence) {
            return false;
        }
        Instant latest = replica.firstSequence() == firstSequence && firstTime != null ? firstTime : savedAt;
        return latest != null && time.isAfter(latest);
    }
}
