package io.stretchc.change.stop;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Decides whether servers can be stopped now. An obstacle in any of the snapshots counts.
 *
 * @param snapshots the snapshots, oldest first
 */
public record StopQuestion(ResolvedTopology topology, List<ClusterSnapshot> snapshots, Set<StopTolerance> tolerances) {

    /**
     * Answers for the servers, or for a subset of them if they cannot all stop at once.
     *
     * @param sufficientCount the number of servers that the operator wants to stop at least
     */
    public StopAnswer answer(List<ServerName> servers, int sufficientCount) {
        List<Obstacle> obstacles = findObstacles(servers);
        List<ServerName> stoppable = obstacles.isEmpty() ? servers : findStoppableSubset(servers, sufficientCount);
        String cluster = topology.backbone().name();
        if (stoppable.size() < Math.min(sufficientCount, servers.size())) {
            return new StopAnswer(cluster, servers, snapshots.size(), obstacles, stoppable, 0, 0);
        }
        ClusterSnapshot latest = snapshots.get(snapshots.size() - 1);
        long streamsWithoutTolerance = latest.streams().stream()
                .map(StreamState::members)
                .filter(peers -> peers.size() > 1 && peers.stream().anyMatch(peer -> peer.isAnyOf(stoppable)))
                .filter(peers -> faultTolerance(peers, peers.size(), stoppable) == 0)
                .count();
        int metaTolerance =
                faultTolerance(latest.meta().members(), latest.meta().size(), stoppable);
        return new StopAnswer(cluster, stoppable, snapshots.size(), List.of(), stoppable, metaTolerance, (int)
                streamsWithoutTolerance);
    }

    /** Returns the obstacles to stopping all the servers at once. */
    public List<Obstacle> findObstacles(List<ServerName> servers) {
        return StopCheck.merge(snapshots.stream()
                .map(snapshot -> StopCheck.findObstacles(topology, snapshot, servers, tolerances))
                .toList());
    }

    /** Returns how many more peers a group can lose once the servers are stopped. */
    private static int faultTolerance(List<Member> peers, int size, List<ServerName> stopped) {
        long remaining = peers.stream()
                .filter(peer -> peer.keepsUp() && !peer.isAnyOf(stopped))
                .count();
        return Math.max(0, Quorum.margin(remaining, size));
    }

    /** Adds the servers one by one, in the given order, and skips each that causes an obstacle. */
    private List<ServerName> findStoppableSubset(List<ServerName> servers, int maxCount) {
        var subset = new ArrayList<ServerName>();
        for (ServerName server : servers) {
            subset.add(server);
            if (subset.size() > maxCount || !findObstacles(subset).isEmpty()) {
                subset.remove(server);
            }
        }
        return subset;
    }
}
