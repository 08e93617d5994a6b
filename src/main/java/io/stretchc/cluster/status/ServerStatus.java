package io.stretchc.cluster.status;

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
 * A server that the topology has or that answers.
 *
 * @param role its role; null if the topology does not have it
 * @param site its site in the topology
 * @param answers whether it answered the census
 * @param cutOff whether it accepts connections but is not reachable through the cluster: it is alive but cut off
 * @param unheard whether it runs but did not tell everything, so that what it has is unknown
 * @param version its release; null if it does not answer, as for its JetStream
 * @param metaMember whether the meta group counts it; null if no server reports the members
 * @param copies number of streams of which it has a copy
 * @param leads number of streams that it leads
 * @param tagsLacking tags of the topology that it lacks
 * @param tagsBeyond tags that it has and the topology does not
 * @param seen the server as it was seen; null if it does not answer
 */
public record ServerStatus(
        @JsonProperty("name") ServerName name,
        @JsonProperty("role") @Nullable Role role,
        @JsonProperty("site") @Nullable SiteName site,
        @JsonProperty("answers") boolean answers,
        @JsonProperty("cut_off") boolean cutOff,
        @JsonProperty("unheard") boolean unheard,
        @JsonProperty("version") @Nullable ServerVersion version,
        @JsonProperty("jetstream") ServerState.@Nullable JetStream jetstream,
        @JsonProperty("meta_leader") boolean metaLeader,
        @JsonProperty("meta_member") @Nullable Boolean metaMember,
        @JsonProperty("copies") int copies,
        @JsonProperty("leads") int leads,
        @JsonProperty("tags_lacking") List<String> tagsLacking,
        @JsonProperty("tags_beyond") List<String> tagsBeyond,
        @JsonProperty("seen") @Nullable ServerState seen) {
    /** When it was started, as RFC 3339; null if it does not answer. */
    public @Nullable String started() {
        return seen == null ? null : seen.now().started();
    }

    /** The round-trip times to other servers. */
    public List<ServerState.Trip> trips() {
        return seen == null || seen.now().links() == null
                ? List.of()
                : seen.now().links().trips();
    }

    /** Returns whether it runs with the tag that keeps replicas away, which the topology does not give it. */
    public boolean evacuated() {
        return tagsBeyond.contains(Tag.NO_STREAMS);
    }

    /** Returns whether its tags differ from those of the topology, other than by an evacuation. */
    public boolean tagsDiffer() {
        return !tagsLacking.isEmpty() || tagsBeyond.stream().anyMatch(t -> !t.equals(Tag.NO_STREAMS));
    }
}
