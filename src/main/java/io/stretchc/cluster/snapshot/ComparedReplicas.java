package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of comparing the replicas of a stream; {@link ReplicaReadings} has the rules.
 *
 * @param differences those that neither publishing, nor limits, nor acknowledgements in flight explain
 * @param behind the servers that seemed to keep up, but were too far behind for a comparison
 */
public record ComparedReplicas(
        @JsonProperty("differences") @Stored(optional = true)
        List<Difference> differences,

        @JsonProperty("behind") @Stored(optional = true) List<ServerName> behind) {
    public static final ComparedReplicas MATCHING = new ComparedReplicas(List.of(), List.of());

    public ComparedReplicas {
        differences = List.copyOf(differences);
        behind = List.copyOf(behind);
    }

    /**
     * Messages that one replica has and another lacks.
     *
     * @param acknowledged whether consumers have acknowledged these messages, so that the holder should have removed them
     * @param truncated whether they are the last ones. No deletion lowers the last sequence, so they were lost
     */
    public record Difference(
            @JsonProperty("lacking") ServerName lacking,
            @JsonProperty("holder") ServerName holder,

            @JsonProperty("acknowledged") @Stored(optional = true)
            boolean acknowledged,

            @JsonProperty("truncated") @Stored(optional = true)
            boolean truncated) {}

    /** Returns the comparison that the observer has made, or that one reading allows; empty if the result is unknown. */
    public static Optional<ComparedReplicas> of(ClusterSnapshot snapshot, StreamState stream) {
        return Optional.ofNullable(stream.live().comparison())
                .or(() -> ReplicaReadings.of(snapshot, stream).conclude());
    }

    /** Returns whether the replica of a server took part in the comparison. */
    boolean includes(StreamState stream, ServerName server) {
        return ReplicaReadings.keepsUp(stream, server) && !behind.contains(server);
    }

    /** Returns whether one server lacks messages that the other has. */
    boolean lacks(ServerName server, ServerName holder) {
        return between(server, holder).findAny().isPresent();
    }

    /** Returns whether one server lacks messages that the other has, and that clients may still need. */
    boolean lacksNeeded(ServerName server, ServerName holder) {
        return between(server, holder).anyMatch(difference -> !difference.acknowledged());
    }

    boolean isTruncated(ServerName server) {
        return differences.stream()
                .anyMatch(difference ->
                        difference.truncated() && difference.lacking().equals(server));
    }

    private Stream<Difference> between(ServerName lacking, ServerName holder) {
        return differences.stream()
                .filter(difference -> difference.lacking().equals(lacking)
                        && difference.holder().equals(holder));
    }

    /** Returns the servers whose replica keeps acknowledged messages that others have removed, sorted. */
    public List<ServerName> serversWithAcknowledgedMessages() {
        return differences.stream()
                .filter(Difference::acknowledged)
                .map(Difference::holder)
                .distinct()
                .sorted()
                .toList();
    }
}
