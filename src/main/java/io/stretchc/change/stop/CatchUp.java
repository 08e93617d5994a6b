package io.stretchc.change.stop;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.MembershipView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * How far servers have caught up after a restart.
 *
 * @param silent servers that do not answer, or whose JetStream is off
 * @param outside servers that do not keep up with the meta leader
 * @param replicas number of replicas of streams and durable consumers on these servers
 * @param current those of them that answer and keep up
 * @param missing entries that the others lack, all together
 */
public record CatchUp(
        @JsonProperty("silent") List<ServerName> silent,
        @JsonProperty("not_current_in_the_meta_group") List<ServerName> outside,
        @JsonProperty("replicas") int replicas,
        @JsonProperty("current") int current,
        @JsonProperty("missing_entries") long missing) {
    /** How far the servers are in this look. */
    public static CatchUp of(ResolvedTopology topology, ClusterSnapshot seen, Collection<ServerName> servers) {
        var who = new MembershipView(topology.backbone(), seen);
        List<Member> voters = seen.meta().members();
        List<ServerName> silent =
                servers.stream().filter(s -> who.server(s).isEmpty()).toList();
        List<ServerName> outside = servers.stream()
                .filter(s -> !silent.contains(s) && votes(topology, s))
                .filter(s -> voters.stream().noneMatch(m -> m.is(s) && who.works(m)))
                .toList();
        var replicas = new ArrayList<Boolean>();
        long missing = 0;
        for (StreamState stream : seen.streams()) {
            for (Member m : mine(stream.members(), servers)) {
                boolean there = stream.now().leader() != null && who.works(m);
                replicas.add(there);
                missing += there ? 0 : m.now().lag();
            }
            for (ConsumerState consumer : stream.consumers()) {
                for (Member m : mine(consumer.members(), servers)) {
                    if (consumer.durable()) {
                        replicas.add(consumer.now() != null && who.works(m));
                    }
                }
            }
        }
        int current = (int) replicas.stream().filter(r -> r).count();
        return new CatchUp(silent, outside, replicas.size(), current, missing);
    }

    private static boolean votes(ResolvedTopology topology, ServerName server) {
        return topology.backbone().voters().stream().anyMatch(v -> v.name().equals(server));
    }

    private static List<Member> mine(List<Member> members, Collection<ServerName> servers) {
        return members.stream().filter(m -> m.on(servers)).toList();
    }

    /** Returns whether everything is there again. */
    public boolean complete() {
        return silent.isEmpty() && outside.isEmpty() && current == replicas;
    }
}
