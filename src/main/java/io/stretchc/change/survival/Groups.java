package io.stretchc.change.survival;

import io.stretchc.change.survival.Group.Kind;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The raft groups of a cluster. */
public final class Groups {
    private Groups() {}

    /** The groups as declared: a stream can be on every server that has the tags of its placement. */
    public static List<Group> declared(ResolvedTopology topology) {
        var groups = new ArrayList<Group>();
        ClusterModel cluster = topology.backbone();
        var placementSlots = new PlacementSlots(cluster);
        groups.add(metaGroup(cluster.hasMetaGroup() ? ServerModel.names(cluster.voters()) : List.of()));
        for (StreamSpec stream : topology.source().streams()) {
            StreamSpec.Config config = stream.config();
            boolean directReads = config.allowDirect() || (config.mirror() != null && config.mirrorDirect());
            List<Set<ServerName>> slots = placementSlots.of(topology.source().tags(stream));
            String account = stream.account().text();
            groups.add(new Group(Kind.STREAM, account, stream.name().text(), stream.replicas(), slots, directReads));
        }
        return groups;
    }

    /** The groups as observed. */
    public static List<Group> observed(ClusterSnapshot snapshot, ResolvedTopology topology) {
        var groups = new ArrayList<Group>();
        List<ServerName> voters = namesOf(snapshot.meta().members(), topology);
        boolean areVotersUnknown = voters.isEmpty() && topology.backbone().hasMetaGroup();
        groups.add(metaGroup(
                areVotersUnknown ? ServerModel.names(topology.backbone().voters()) : voters));
        for (StreamState stream : snapshot.streams()) {
            StreamConfig config = stream.config();
            boolean directReads = config.json().contains("\"allow_direct\":true")
                    || (config.mirror().isPresent() && config.json().contains("\"mirror_direct\":true"));
            List<ServerName> members = namesOf(stream.members(), topology);
            if (!members.isEmpty()) {
                groups.add(Group.onServers(Kind.STREAM, stream.account(), stream.name(), members, directReads));
            }
            for (ConsumerState consumer : stream.consumers()) {
                List<ServerName> consumerPeers = namesOf(consumer.members(), topology);
                if (consumer.durable() && !consumerPeers.isEmpty()) {
                    String name = stream.name() + " > " + consumer.name();
                    groups.add(Group.onServers(Kind.CONSUMER, stream.account(), name, consumerPeers, false));
                }
            }
        }
        return groups;
    }

    private static Group metaGroup(List<ServerName> voters) {
        return Group.onServers(Kind.META, "", "", voters, false);
    }

    /** Names of members; one that is known by its peer id only is named by the topology, or by that id. */
    private static List<ServerName> namesOf(List<Member> members, ResolvedTopology topology) {
        return members.stream()
                .map(m -> m.name() != null ? m.name() : resolveName(m, topology))
                .distinct()
                .toList();
    }

    private static ServerName resolveName(Member member, ResolvedTopology topology) {
        return topology.backbone()
                .all()
                .map(ServerModel::name)
                .filter(member::is)
                .findFirst()
                .orElseGet(() -> new ServerName(member.label()));
    }
}
