package io.stretchc.cluster.observe.probe;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Corrects the meta leader's view of servers that have just restarted. The leader keeps a peer's position across its
 * restart, and so reports it as current before the new process has responded. A process that never responds would look
 * current until the next entry, and a rolling restart would move on to the next server.
 */
final class RestartedPeers {
    private RestartedPeers() {}

    /** Marks each meta peer as not keeping up if the leader last heard from it before its process started. */
    static ClusterSnapshot markUnconfirmed(ClusterSnapshot snapshot) {
        MetaGroup meta = snapshot.meta();
        if (meta.live().leader() == null) {
            return snapshot; // a follower's view has no meaningful times of contact
        }
        Map<String, Duration> uptimeByPeer = new HashMap<>();
        for (ServerState server : snapshot.servers()) {
            // A negative uptime means that the server's clock was set back.
            server.uptime()
                    .filter(uptime -> !uptime.isNegative())
                    .ifPresent(uptime -> uptimeByPeer.put(server.peer(), uptime));
        }
        List<Member> members = meta.members().stream()
                .map(member -> isUnconfirmed(member, uptimeByPeer) ? member.withKeepsUp(false) : member)
                .toList();
        return snapshot.with(snapshot.servers(), new MetaGroup(meta.size(), members, meta.live()), snapshot.streams());
    }

    private static boolean isUnconfirmed(Member member, Map<String, Duration> uptimeByPeer) {
        Duration uptime = uptimeByPeer.get(member.peer());
        return uptime != null && member.live().sinceLastContact().compareTo(uptime) > 0;
    }
}
