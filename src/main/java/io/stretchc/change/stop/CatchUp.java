package io.stretchc.change.stop;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * How far servers have caught up after a restart.
 *
 * @param unreachable the servers that are unreachable
 * @param notCurrentInMetaGroup the voting servers that do not keep up with the meta leader
 * @param replicas the number of stream and durable consumer replicas on these servers
 * @param current how many of these replicas are reachable and keep up with their leaders
 * @param missingEntries the total lag of the other stream replicas, in Raft entries
 * @param unknown which reports are missing, so that replicas may not have been counted
 */
public record CatchUp(
        @JsonProperty("silent") List<ServerName> unreachable,
        @JsonProperty("not_current_in_the_meta_group") List<ServerName> notCurrentInMetaGroup,
        @JsonProperty("replicas") int replicas,
        @JsonProperty("current") int current,
        @JsonProperty("missing_entries") long missingEntries,
        @JsonProperty("unknown") Optional<String> unknown) {
    /** Measures the servers in one snapshot. */
    public static CatchUp of(ResolvedTopology topology, ClusterSnapshot snapshot, Collection<ServerName> servers) {
        var membership = new MembershipView(topology.backbone(), snapshot);
        // Without exactly one meta leader, nobody knows which peers are current.
        List<Member> voters = snapshot.meta().live().leader() == null
                ? List.of()
                : snapshot.meta().members();
        List<ServerName> unreachable = servers.stream()
                .filter(server -> membership.server(server).isEmpty())
                .toList();
        List<ServerName> notCurrent = servers.stream()
                .filter(server -> !unreachable.contains(server) && isVoter(topology, server))
                .filter(server -> voters.stream().noneMatch(peer -> peer.is(server) && membership.isCurrent(peer)))
                .toList();
        var replicas = new ArrayList<Boolean>();
        long missingEntries = 0;
        for (StreamState stream : snapshot.streams()) {
            for (Member peer : peersOn(stream.members(), servers)) {
                boolean isCurrent = stream.live().leader() != null && membership.isCurrent(peer);
                replicas.add(isCurrent);
                missingEntries += isCurrent ? 0 : peer.live().lag();
            }
            for (ConsumerState consumer : stream.consumers()) {
                for (Member peer : peersOn(consumer.members(), servers)) {
                    if (consumer.durable()) {
                        replicas.add(consumer.live() != null && membership.isCurrent(peer));
                    }
                }
            }
        }
        int current = (int) replicas.stream().filter(r -> r).count();
        Optional<String> unknown =
                new RestartSafety(snapshot, servers).evidence().unknownReason();
        return new CatchUp(unreachable, notCurrent, replicas.size(), current, missingEntries, unknown);
    }

    private static boolean isVoter(ResolvedTopology topology, ServerName server) {
        return topology.backbone().voters().stream().anyMatch(v -> v.name().equals(server));
    }

    private static List<Member> peersOn(List<Member> members, Collection<ServerName> servers) {
        return members.stream().filter(peer -> peer.isAnyOf(servers)).toList();
    }

    /** Returns whether all servers are reachable and all their replicas are current. */
    public boolean isComplete() {
        return unreachable.isEmpty() && notCurrentInMetaGroup.isEmpty() && current == replicas && unknown.isEmpty();
    }
}
