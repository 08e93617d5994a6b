package io.stretchc.cluster.snapshot;

import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The peers of the meta group that show {@link ServerFact#START_CAN_BLOCK_RAFT_MESSAGES}. They vote in no Raft group, so
 * restarting one costs no quorum.
 */
public final class BlockedPeers {
    /** A peer responds to each heartbeat, also while it catches up, and the leader sends one every second. */
    private static final Duration TIME_TO_RESPOND = Duration.ofSeconds(15);

    private BlockedPeers() {}

    /** Finds the peers that know the meta leader, although that has not heard from them since they started. */
    public static List<ServerName> in(ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .filter(BlockedPeers::hasAffectedVersion)
                .filter(server -> followsMetaLeader(server, snapshot))
                .filter(server -> snapshot.meta().members().stream()
                        .anyMatch(peer -> peer.is(server.name()) && hasNeverResponded(peer, server)))
                .map(ServerState::name)
                .toList();
    }

    /** Returns whether the server is a blocked peer, or may be kept by the same fault from becoming a peer at all. */
    public static boolean mayInclude(ServerName server, ClusterSnapshot snapshot) {
        return snapshot.server(server).filter(BlockedPeers::hasAffectedVersion).isPresent()
                && isUnheardByMetaLeader(server, snapshot);
    }

    /** Returns whether there is a meta leader that does not list the server, or lists it as a blocked peer. */
    public static boolean isUnheardByMetaLeader(ServerName server, ClusterSnapshot snapshot) {
        boolean isUnlisted =
                snapshot.meta().live().leader() != null && !snapshot.meta().hasMember(server.peerId());
        return isUnlisted || in(snapshot).contains(server);
    }

    /**
     * Finds the servers whose missing vote may be the reason that the meta group has no leader. Only a leader shows which
     * of them is blocked. Those that started last come first, because the others may have voted before.
     */
    public static List<ServerName> mayPreventElection(ClusterSnapshot snapshot) {
        if (snapshot.meta().live().leader() != null) {
            return List.of();
        }
        return snapshot.voters().stream()
                .filter(BlockedPeers::hasAffectedVersion)
                .sorted(Comparator.comparing(server -> server.uptime().orElse(Duration.ZERO)))
                .map(ServerState::name)
                .toList();
    }

    private static boolean hasAffectedVersion(ServerState server) {
        return ServerFact.START_CAN_BLOCK_RAFT_MESSAGES.isTrueFor(server.version());
    }

    private static boolean followsMetaLeader(ServerState server, ClusterSnapshot snapshot) {
        ServerName leader = snapshot.meta().live().leader();
        ServerState.MetaView view = server.live().meta();
        return leader != null && view != null && leader.equals(view.leader());
    }

    /** A leader that has never heard from a peer reports zero as the time since the last contact. */
    private static boolean hasNeverResponded(Member peer, ServerState server) {
        Duration sinceContact = peer.live().sinceLastContact();
        return !peer.keepsUp()
                && server.uptime()
                        .filter(uptime -> uptime.compareTo(TIME_TO_RESPOND) >= 0)
                        .filter(uptime -> sinceContact.isZero() || sinceContact.compareTo(uptime) >= 0)
                        .isPresent();
    }
}
