package io.stretchc.cluster.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.json.Stored;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The top-level keys of a snapshot file.
 *
 * @param fingerprint null in the text that the fingerprint hashes
 * @param checksum null when writing, because it is computed from the written bytes
 */
public record SnapshotDocument(
        @JsonProperty("format") int format,
        @JsonProperty("fingerprint") @Nullable String fingerprint,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("domain") @Nullable String domain,
        @JsonProperty("servers") List<ServerState> servers,
        @JsonProperty("meta") MetaGroup meta,
        @JsonProperty("streams") List<StreamState> streams,
        @JsonProperty("gaps") @Stored(isVolatile = true) List<Gap> gaps,

        @JsonProperty("accounts") @Stored(isVolatile = true, optional = true)
        List<AccountState> accounts,

        @JsonProperty("connected_streams") @Stored(isVolatile = true, optional = true)
        List<ConnectedStream> connectedStreams,

        @JsonProperty("member_clusters") @Stored(isVolatile = true, optional = true)
        List<String> memberClusters,

        @JsonProperty("checksum") @Nullable String checksum) {

    /** Prepares a snapshot for writing, with its secrets redacted. */
    static SnapshotDocument of(ClusterSnapshot snapshot, @Nullable String fingerprint) {
        return new SnapshotDocument(
                SnapshotCodec.FORMAT,
                fingerprint,
                snapshot.cluster(),
                snapshot.domain(),
                snapshot.servers(),
                snapshot.meta(),
                snapshot.streams().stream().map(StreamState::redacted).toList(),
                snapshot.gaps(),
                snapshot.accounts(),
                snapshot.connectedStreams(),
                snapshot.memberClusters(),
                null);
    }

    ClusterSnapshot toSnapshot() {
        return new ClusterSnapshot(
                cluster, domain, servers, meta, streams, gaps, accounts, connectedStreams, memberClusters);
    }
}
