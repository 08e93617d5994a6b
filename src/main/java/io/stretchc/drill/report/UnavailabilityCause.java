package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Optional;

/** Why a stream accepts no writes, as an observation of the cluster shows it. */
public enum UnavailabilityCause {
    @JsonProperty("no_replica")
    NO_REPLICA("no replica survived"),
    @JsonProperty("no_quorum_without_credentials")
    NO_QUORUM_WITHOUT_CREDENTIALS("no quorum, and only its owner has credentials"),
    @JsonProperty("no_quorum")
    NO_QUORUM("no quorum"),
    @JsonProperty("no_leader")
    NO_LEADER("a quorum is running, but elects no leader"),
    @JsonProperty("not_acknowledged")
    NOT_ACKNOWLEDGED("its leader does not acknowledge writes");

    private final String description;

    UnavailabilityCause(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** Returns whether waiting cannot help. */
    public boolean isLasting() {
        return this != NO_LEADER && this != NOT_ACKNOWLEDGED;
    }

    /** Finds what keeps a stream from accepting writes; empty if it has a quorum and a leader. */
    public static Optional<UnavailabilityCause> find(TenantStream stream, ClusterSnapshot snapshot) {
        StreamState state = stream.id().in(snapshot).orElse(null);
        if (state == null || state.live().replicas().isEmpty()) {
            return Optional.of(NO_REPLICA);
        }
        List<ServerName> running =
                snapshot.servers().stream().map(ServerState::name).toList();
        if (!Quorum.isReachedAmong(state.members(), member -> member.isAnyOf(running))
                || isLastPeerWithoutQuorum(state, snapshot)) {
            return Optional.of(stream.tenant().managed() ? NO_QUORUM : NO_QUORUM_WITHOUT_CREDENTIALS);
        }
        return state.live().leader() == null ? Optional.of(NO_LEADER) : Optional.empty();
    }

    /** Up to 2.14, a stream lists no removed servers, but its last peer still needs their votes. */
    private static boolean isLastPeerWithoutQuorum(StreamState stream, ClusterSnapshot snapshot) {
        return stream.live().leader() == null
                && stream.members().size() == 1
                && stream.config().replicas() > 1
                && snapshot.oldestVersion()
                        .filter(ServerFact.REMOVED_SERVER_ALWAYS_DROPPED::isTrueFor)
                        .isEmpty();
    }
}
