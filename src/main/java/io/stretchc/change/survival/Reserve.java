package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.MembershipView;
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
 * The further losses that a live cluster survives now. Streams and consumers with one replica do not count: no placement
 * makes them survive.
 *
 * @param streams the smallest number of further replicas that a stream can lose without stopping; below zero if a stream
 * lacks replicas that it needs; empty without streams of several replicas
 * @param sites for each site, whether every group keeps its majority if the site is lost now
 */
public record Reserve(OptionalInt streams, SortedMap<SiteName, Boolean> sites) {
    /** A group with several members, and those that work. */
    private record Living(int size, List<ServerName> working) {
        static Living of(MembershipView who, int size, List<Member> members, boolean led) {
            return new Living(
                    members.isEmpty() ? 0 : size,
                    members.stream()
                            .filter(m -> !who.silent(m) && (!led || m.keepsUp()))
                            .flatMap(m -> who.name(m).stream())
                            .toList());
        }

        static Living of(MembershipView who, StreamState stream) {
            return of(
                    who, stream.members().size(), stream.members(), stream.now().leader() != null);
        }

        long margin(Set<ServerName> lost) {
            return working.stream().filter(s -> !lost.contains(s)).count() - Quorum.of(size);
        }
    }

    /** Without a leader, snapshots of earlier releases do not have the members of the meta group: then they are those of the topology. */
    private static Living meta(ResolvedTopology topology, MembershipView who, MetaGroup meta) {
        List<ServerName> voters = ServerModel.names(topology.backbone().voters());
        return meta.members().isEmpty()
                ? new Living(
                        voters.size(),
                        voters.stream().filter(n -> who.server(n).isPresent()).toList())
                : Living.of(who, meta.size(), meta.members(), meta.now().leader() != null);
    }

    /** The reserve of an observed cluster. As for {@code ok-to-stop}, only members count that answer and keep up. */
    public static Reserve of(ResolvedTopology topology, ClusterSnapshot seen) {
        var who = new MembershipView(topology.backbone(), seen);
        List<Living> streams = seen.streams().stream()
                .map(s -> Living.of(who, s))
                .filter(g -> g.size() > 1)
                .toList();
        var all = new ArrayList<>(streams);
        all.add(meta(topology, who, seen.meta()));
        seen.streams().stream()
                .flatMap(s -> s.consumers().stream())
                .filter(ConsumerState::durable)
                .forEach(c -> all.add(Living.of(who, c.members().size(), c.members(), c.now() != null)));
        all.removeIf(g -> g.size() < 2);
        var sites = new TreeMap<SiteName, Boolean>();
        for (LossCase site : LossCase.ofSites(topology)) {
            var lost = new TreeSet<>(site.servers());
            sites.put(site.sites().get(0), all.stream().allMatch(g -> g.margin(lost) >= 0));
        }
        return new Reserve(
                streams.stream().mapToInt(g -> (int) g.margin(Set.of())).min(), sites);
    }
}
