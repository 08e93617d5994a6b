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
 * @param gapsListed whether a {@link GapComparison} has shown where the gaps are. Otherwise replicas without a difference
 *     only have equally many
 * @param backedByMajority among listed replicas that differ, those with which a majority agrees on each single message
 */
public record ComparedReplicas(
        @JsonProperty("differences") @Stored(optional = true)
        List<Difference> differences,

        @JsonProperty("behind") @Stored(optional = true) List<ServerName> behind,

        @JsonProperty("gaps_listed") @Stored(optional = true)
        boolean gapsListed,

        @JsonProperty("backed_by_majority") @Stored(optional = true)
        List<ServerName> backedByMajority) {
    public static final ComparedReplicas MATCHING = new ComparedReplicas(List.of(), List.of());

    public ComparedReplicas {
        differences = List.copyOf(differences);
        behind = List.copyOf(behind);
        backedByMajority = List.copyOf(backedByMajority);
    }

    /** Creates the result of readings alone. */
    public ComparedReplicas(List<Difference> differences, List<ServerName> behind) {
        this(differences, behind, /* gapsListed= */ false, List.of());
    }

    /** Returns this result for replicas that are known to have the same gaps unless they differ. */
    public ComparedReplicas withListedGaps() {
        return new ComparedReplicas(differences, behind, /* gapsListed= */ true, backedByMajority);
    }

    /**
     * Messages that one replica has and another lacks.
     *
     * @param acknowledged whether consumers have acknowledged these messages, so that the holder should have removed them
     * @param truncated whether they are the last ones. No deletion lowers the last sequence, so they were lost
     * @param bySize whether only their sizes suggest this, while the two replicas have the same counts
     */
    public record Difference(
            @JsonProperty("lacking") ServerName lacking,
            @JsonProperty("holder") ServerName holder,

            @JsonProperty("acknowledged") @Stored(optional = true)
            boolean acknowledged,

            @JsonProperty("truncated") @Stored(optional = true)
            boolean truncated,

            @JsonProperty("by_size") @Stored(optional = true)
            boolean bySize) {}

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
