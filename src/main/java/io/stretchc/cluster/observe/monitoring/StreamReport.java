package io.stretchc.cluster.observe.monitoring;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One server's report about a stream of which it has a replica.
 *
 * @param isLeader whether the server claims to be the leader; what it says about other servers' leadership is ignored
 * @param lacksAssignment whether the server has loaded a replicated stream from its store, but knows no Raft group for
 *     it. It then names itself as the leader and the only member
 * @param members the members as this server sees them, including itself
 * @param origins the streams that it mirrors or sources
 * @param pendingChange what a membership change is waiting for; null if none is reported
 * @param lastMessageTime the timestamp of the replica's last message; null if it never had one
 */
public record StreamReport(
        String account,
        String name,
        boolean isLeader,
        boolean lacksAssignment,
        StreamConfig config,
        List<Member> members,
        StreamState.Replica replica,
        List<ConsumerReport> consumers,
        List<StreamState.Origin> origins,
        @Nullable String pendingChange,
        @Nullable Instant created,
        @Nullable String raftGroup,
        @Nullable Instant firstMessageTime,
        @Nullable Instant lastMessageTime) {
    public ServerName server() {
        return replica.server();
    }

    /**
     * One server's report about a consumer.
     *
     * @param state has a position only if this server is the consumer's leader
     * @param position the position of this server's replica
     */
    public record ConsumerReport(ConsumerState state, ConsumerState.Live position) {}
}
