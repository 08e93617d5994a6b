package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.util.List;
import java.util.Optional;

/**
 * The result of comparing the replicas of a stream; {@link ReplicaReadings} has the rules.
 *
 * @param differences those that neither publishing, nor limits, nor acknowledgements in flight explain
 */
public record ComparedReplicas(
        @JsonProperty("differences") @Stored(optional = true)
        List<Difference> differences) {

    public static final ComparedReplicas MATCHING = new ComparedReplicas(List.of());

    public ComparedReplicas {
        differences = List.copyOf(differences);
    }

    /**
     * Messages that one replica has and another lacks.
     *
     * @param acknowledged whether consumers have acknowledged these messages, so that the holder should have removed them
     */
    public record Difference(
            @JsonProperty("lacking") ServerName lacking,
            @JsonProperty("holder") ServerName holder,

            @JsonProperty("acknowledged") @Stored(optional = true)
            boolean acknowledged) {}

    /** Returns the comparison that the observer has made, or that one reading allows; empty if the result is unknown. */
    public static Optional<ComparedReplicas> of(ClusterSnapshot snapshot, StreamState stream) {
        return Optional.ofNullable(stream.live().comparison())
                .or(() -> ReplicaReadings.of(snapshot, stream).conclude());
    }

    /** Returns the servers whose replica lacks messages that clients may still need, sorted. */
    public List<ServerName> incompleteServers() {
        return differences.stream()
                .filter(difference -> !difference.acknowledged())
                .map(Difference::lacking)
                .distinct()
                .sorted()
                .toList();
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
