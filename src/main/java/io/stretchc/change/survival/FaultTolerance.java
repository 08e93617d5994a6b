package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The further losses that a live cluster tolerates now. Streams and consumers with one replica do not count, because no
 * placement makes them survive.
 *
 * @param streams the smallest number of replicas that any stream can still lose; negative if a stream has lost its
 *     quorum; empty without replicated streams
 * @param sites for each site, whether every group keeps its quorum if the site is lost now. In a super-cluster, those of a
 *     cluster that is entirely in the site do not count either
 */
public record FaultTolerance(OptionalInt streams, SortedMap<SiteName, Boolean> sites) {
    /** A Raft group, with those of its peers that are reachable and current. */
    private record LiveGroup(int size, List<ServerName> healthyPeers) {
        static LiveGroup of(MembershipView membership, int size, List<Member> members, boolean hasLeader) {
            return new LiveGroup(
                    members.isEmpty() ? 0 : size,
                    members.stream()
                            .filter(m -> !membership.isDownOrJetStreamDisabled(m) && (!hasLeader || m.keepsUp()))
                            .flatMap(m -> membership.nameOf(m).stream())
                            .toList());
        }

        static LiveGroup of(MembershipView membership, StreamState stream) {
            return of(
                    membership,
                    stream.members().size(),
                    stream.members(),
                    stream.live().leader() != null);
        }

        boolean isOnlyOn(Set<ServerName> servers) {
            return !healthyPeers.isEmpty() && servers.containsAll(healthyPeers);
        }

        int margin(Set<ServerName> lost) {
            return Quorum.margin(
                    healthyPeers.stream().filter(s -> !lost.contains(s)).count(), size);
        }
    }

    /** Without a leader, versions before 2.15 do not list the peers of the meta group; the declared ones are used. */
    private static LiveGroup metaGroup(ResolvedTopology topology, MembershipView membership, MetaGroup meta) {
        List<ServerName> voters = ServerModel.names(topology.backbone().voters());
        return meta.members().isEmpty()
                ? new LiveGroup(
                        voters.size(),
                        voters.stream()
                                .filter(n -> membership.server(n).isPresent())
                                .toList())
                : LiveGroup.of(
                        membership, meta.size(), meta.members(), meta.live().leader() != null);
    }

    /** Computes the fault tolerance of an observed cluster. As in {@code ok-to-stop}, only current peers count. */
    public static FaultTolerance of(ResolvedTopology topology, ClusterSnapshot snapshot) {
        var membership = new MembershipView(topology.backbone(), snapshot);
        List<LiveGroup> streams = snapshot.streams().stream()
                .map(s -> LiveGroup.of(membership, s))
                .filter(g -> g.size() > 1)
                .toList();
        var groups = new ArrayList<>(streams);
        LiveGroup meta = metaGroup(topology, membership, snapshot.meta());
        groups.add(meta);
        snapshot.streams().stream()
                .flatMap(s -> s.consumers().stream())
                .filter(ConsumerState::durable)
                .forEach(c -> groups.add(LiveGroup.of(membership, c.members().size(), c.members(), c.live() != null)));
        groups.removeIf(g -> g.size() < 2);
        var sites = new TreeMap<SiteName, Boolean>();
        for (LossCase site : LossCase.ofSites(topology)) {
            var lost = new TreeSet<>(site.servers());
            Set<ServerName> confined =
                    LostClusters.of(topology.backbone(), site).servers();
            sites.put(
                    site.sites().get(0),
                    groups.stream().allMatch(g -> g.margin(lost) >= 0 || (!g.equals(meta) && g.isOnlyOn(confined))));
        }
        return new FaultTolerance(
                streams.stream().mapToInt(g -> g.margin(Set.of())).min(), sites);
    }
}
