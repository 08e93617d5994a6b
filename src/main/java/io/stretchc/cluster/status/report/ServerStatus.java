package io.stretchc.cluster.status.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a server that is declared or that responded.
 *
 * @param role null if the topology does not declare the server
 * @param isReachable whether it responded to the ping
 * @param isPartitioned whether it accepts connections but is not reachable through the cluster
 * @param isPartiallyObserved whether it runs but its replicas are unknown
 * @param version null if it did not respond
 * @param jetstream null if it did not respond
 * @param metaMember whether it is a member of the meta group; null if no server reports the members
 * @param replicaCount the number of stream replicas that it holds
 * @param leaderCount the number of streams that it leads
 * @param missingTags declared tags that it runs without
 * @param extraTags undeclared tags that it runs with
 * @param observed its entry in the snapshot; null if it did not respond
 */
public record ServerStatus(
        @JsonProperty("name") ServerName name,
        @JsonProperty("role") @Nullable Role role,
        @JsonProperty("site") @Nullable SiteName site,
        @JsonProperty("answers") boolean isReachable,
        @JsonProperty("cut_off") boolean isPartitioned,
        @JsonProperty("unheard") boolean isPartiallyObserved,
        @JsonProperty("version") @Nullable ServerVersion version,
        @JsonProperty("jetstream") ServerState.@Nullable JetStream jetstream,
        @JsonProperty("meta_leader") boolean metaLeader,
        @JsonProperty("meta_member") @Nullable Boolean metaMember,
        @JsonProperty("copies") int replicaCount,
        @JsonProperty("leads") int leaderCount,
        @JsonProperty("tags_lacking") List<String> missingTags,
        @JsonProperty("tags_beyond") List<String> extraTags,
        @JsonProperty("seen") @Nullable ServerState observed) {
    /** Returns the start time as RFC 3339; null if the server did not respond. */
    public @Nullable String started() {
        return observed == null ? null : observed.live().started();
    }

    public List<ServerState.RoundTrip> roundTrips() {
        return observed == null || observed.live().links() == null
                ? List.of()
                : observed.live().links().roundTrips();
    }

    /** Returns whether the server runs with {@link Tag#NO_STREAMS} although it is declared without. */
    public boolean isDrained() {
        return extraTags.contains(Tag.NO_STREAMS);
    }

    /** Returns whether its tags differ from the declared ones, other than by being drained. */
    public boolean hasTagDrift() {
        return !missingTags.isEmpty() || extraTags.stream().anyMatch(t -> !t.equals(Tag.NO_STREAMS));
    }
}
