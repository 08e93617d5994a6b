package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.mirroring.StreamForms;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream of the shared meta group of which no server of the observed cluster reports a replica. Names and subjects
 * are unique within an account across all clusters of a super-cluster.
 *
 * @param cluster the connected cluster that reports a replica; null if no server does
 * @param peers the ids of its peers, sorted; empty if no server reports a replica
 * @param overlappingSubjects the subjects of the topology's streams that overlap its own
 */
public record ConnectedStream(
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        @JsonProperty("cluster") @Nullable String cluster,
        @JsonProperty("peers") List<String> peers,
        @JsonProperty("overlaps") List<String> overlappingSubjects) {

    /** Matches the subject of every parked stream. The observation of a super-cluster asks which streams overlap it. */
    public static final String PARKED_SUBJECTS = StreamForms.parkedSubject("*");

    public ConnectedStream {
        peers = peers.stream().sorted().distinct().toList();
        overlappingSubjects = overlappingSubjects.stream().sorted().distinct().toList();
    }

    /** Creates a stream that only the meta leader knows. */
    public static ConnectedStream withoutReplica(String account, String name) {
        return new ConnectedStream(account, name, null, List.of(), List.of());
    }

    /** Returns whether a server of a connected cluster reports a replica. */
    public boolean hasReachableReplica() {
        return cluster != null;
    }

    /** Returns whether a failover has taken the subjects of this offline stream away. */
    public boolean isParked() {
        return overlappingSubjects.contains(PARKED_SUBJECTS);
    }

    public ConnectedStream withOverlappingSubjects(List<String> subjects) {
        return new ConnectedStream(account, name, cluster, peers, subjects);
    }
}
