package io.stretchc.change.survival;

import io.stretchc.change.survival.RaftGroup.Kind;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.context.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists the Raft groups of a cluster. The meta group always comes first. */
public final class RaftGroups {
    private RaftGroups() {}

    /** Returns the declared groups. A stream can be on every server that has the tags of its placement. */
    public static List<RaftGroup> declared(ResolvedTopology topology) {
        return declared(topology, topology::findClusterFor);
    }

    /** Returns the declared groups of a super-cluster in which each stream is in the given cluster. */
    public static List<RaftGroup> declared(ResolvedTopology topology, Function<StreamSpec, String> clusterOf) {
        var groups = new ArrayList<RaftGroup>();
        ClusterModel cluster = topology.backbone();
        var placementSlots = new PlacementSlots(cluster);
        groups.add(metaGroup(cluster.hasMetaGroup() ? ServerModel.names(cluster.voters()) : List.of()));
        for (StreamSpec stream : topology.source().streams()) {
            StreamSpec.Config config = stream.config();
            boolean directReads = config.settings().isSet("allow_direct")
                    || (config.mirror() != null && config.settings().isSet("mirror_direct"));
            List<Set<ServerName>> slots =
                    placementSlots.of(clusterOf.apply(stream), topology.source().placementTags(stream));
            String account = stream.account().text();
            groups.add(
                    new RaftGroup(Kind.STREAM, account, stream.name().text(), stream.replicas(), slots, directReads));
        }
        return groups;
    }

    /** Returns the observed groups on their actual peers, whether those are up or not. Only durable consumers count. */
    public static List<RaftGroup> observed(ClusterSnapshot observed, ResolvedTopology topology) {
        ClusterSnapshot snapshot = observed.withMemberNames(
                topology.backbone().all().map(ServerModel::name).toList());
        Set<ServerName> reachable = findReachable(snapshot);
        var groups = new ArrayList<RaftGroup>();
        groups.add(metaGroup(findVoters(snapshot, topology))
                .withPeersUp(snapshot.meta().size(), reachable));
        for (StreamState stream : snapshot.streams()) {
            ParsedStreamConfig config = stream.config().parsed();
            boolean directReads = config.allowsDirect() || (config.mirror().isPresent() && config.isMirrorDirect());
            List<ServerName> members = namesOf(stream.members());
            if (!members.isEmpty()) {
                groups.add(RaftGroup.onServers(Kind.STREAM, stream.account(), stream.name(), members, directReads)
                        .withPeersUp(members.size(), reachable));
            }
            for (ConsumerState consumer : stream.consumers()) {
                List<ServerName> consumerPeers = namesOf(consumer.members());
                if (consumer.durable() && !consumerPeers.isEmpty()) {
                    String name = stream.name() + RaftGroup.CONSUMER_SEPARATOR + consumer.name();
                    groups.add(RaftGroup.onServers(
                                    Kind.CONSUMER, stream.account(), name, consumerPeers, /* directReads= */ false)
                            .withPeersUp(consumerPeers.size(), reachable));
                }
            }
        }
        return groups;
    }

    /** Returns the servers, of any cluster, that respond and can vote. */
    static Set<ServerName> findReachable(ClusterSnapshot snapshot) {
        return snapshot.voters().stream()
                .filter(server -> !server.isGreetingOnly() && server.jetstream() != ServerState.JetStream.DISABLED)
                .map(ServerState::name)
                .collect(Collectors.toSet());
    }

    /** Without a leader, the servers may not list the peers of the meta group. */
    private static List<ServerName> findVoters(ClusterSnapshot snapshot, ResolvedTopology topology) {
        List<ServerName> listed = namesOf(snapshot.meta().members());
        if (!listed.isEmpty() || !topology.backbone().hasMetaGroup()) {
            return listed;
        }
        return Lists.concat(
                ServerModel.names(topology.backbone().voters()),
                snapshot.connectedClusterVoters().stream()
                        .map(ServerState::name)
                        .toList());
    }

    private static RaftGroup metaGroup(List<ServerName> voters) {
        return RaftGroup.onServers(Kind.META, "", "", voters, /* directReads= */ false);
    }

    /** Returns the names of peers, or the id of one whose name is unknown. */
    private static List<ServerName> namesOf(List<Member> members) {
        return members.stream()
                .map(member -> member.name() != null ? member.name() : new ServerName(member.label()))
                .distinct()
                .toList();
    }
}
