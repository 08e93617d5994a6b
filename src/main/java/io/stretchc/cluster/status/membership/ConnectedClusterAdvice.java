package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Collectors;

/** Words the ways out when an entire cluster of a super-cluster is down, or was removed from the meta group. */
public final class ConnectedClusterAdvice {

    private ConnectedClusterAdvice() {}

    /** Says what to do about the unreachable peers of other clusters, as the template of a {@link Remedy}. */
    public static String describeUnreachablePeers(ConnectedClusters clusters) {
        List<String> peers =
                clusters.unobservedPeers().stream().map(Member::label).toList();
        return Messages.format("""
                Start %s, or repair the gateways; do not delete [its|their] streams. To recover from a permanent
                loss, use that cluster's topology while one of its servers is up. If none is, fence them, and run
                `stretchc plan --lost %s TOPOLOGY`.""", peers, DisplayedArgument.quote(clusters.unobservedPeersAsScope()));
    }

    /** Says what to do about the topology's own cluster, if {@link Census#isClusterDown}. */
    public static String describeOwnClusterDown(Census census) {
        if (census.presence() == Census.Presence.NOT_IN_META_GROUP) {
            return "If the cluster is new, start its servers. If it was declared lost, do not start them with their"
                    + " stores. " + describeRejoin(census.oldestConnectedVersion());
        }
        String servers = census.missing().stream().map(Object::toString).collect(Collectors.joining(","));
        return Messages.format(
                """
                Start its servers: the streams return with their stores. If the cluster is permanently lost, fence
                it, and run `stretchc plan --lost %s` with the topology of cluster `%s`.""", DisplayedArgument.quote(servers), census.foreignClusters().get(0));
    }

    /** Says how the stopped servers of a cluster that was removed as a whole become peers again. */
    public static String describeRejoin(ServerVersion version) {
        String wait = ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(version)
                ? ", or wait until five minutes have passed since the removal"
                : "";
        return Messages.format("""
                Rename each store directory and keep it: it may have messages that exist nowhere else. The other
                servers reject removed names until they restart, so run `stretchc plan --restart` with the topology of
                each other cluster and apply those plans%s. Then start the servers with empty stores, and create a plan
                with this topology. Streams that were not deleted come back EMPTY, and their mirrors skip new messages
                up to the old sequence.""", wait);
    }
}
