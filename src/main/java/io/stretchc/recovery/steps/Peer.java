package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import org.jspecify.annotations.Nullable;

/**
 * A member of a Raft group.
 *
 * @param id the peer id, which nats-server derives from the server name
 * @param name the server name, or null if it is unknown
 */
public record Peer(String id, @Nullable ServerName name) {
    /** Returns whether there is a meta leader and it lists this peer. */
    public boolean isListedByMetaLeader(ClusterSnapshot snapshot) {
        return snapshot.meta().live().leader() != null && snapshot.meta().hasMember(id);
    }

    /** Returns the server name, or the peer id in parentheses if the name is unknown. */
    public String label() {
        return name == null ? "(peer " + id + ")" : name.text();
    }

    /** Returns the peer of the server with this name. */
    public static Peer of(ServerName server) {
        return new Peer(server.peerId(), server);
    }
}
