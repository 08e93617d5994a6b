package io.stretchc.change.survival;

import io.stretchc.change.survival.RaftGroup.Kind;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Lists the Raft groups of a cluster. The meta group always comes first. */
public final class RaftGroups {
    private RaftGroups() {}

    /** Returns the declared groups. A stream can be on every server that has the tags of its placement. */
    public static List<RaftGroup> declared(ResolvedTopology topology) {
        var groups = new ArrayList<RaftGroup>();
        ClusterModel cluster = topology.backbone();
        var placementSlots = new PlacementSlots(cluster);
        groups.add(metaGroup(cluster.hasMetaGroup() ? ServerModel.names(cluster.voters()) : List.of()));
        for (StreamSpec stream : topology.source().streams()) {
            StreamSpec.Config config = stream.config();
            boolean directReads = config.settings().isSet("allow_direct")
                    || (config.mirror() != null && config.settings().isSet("mirror_direct"));
            List<Set<ServerName>> slots = placementSlots.of(topology.source().placementTags(stream));
            String account = stream.account().text();
            groups.add(
                    new RaftGroup(Kind.STREAM, account, stream.name().text(), stream.replicas(), slots, directReads));
        }
        return groups;
    }

    /** Returns the observed groups on their actual peers. Of consumers, only durable ones count. */
    public static List<RaftGroup> observed(ClusterSnapshot snapshot, ResolvedTopology topology) {
        var groups = new ArrayList<RaftGroup>();
        List<ServerName> voters = namesOf(snapshot.meta().members(), topology);
        boolean areVotersUnknown = voters.isEmpty() && topology.backbone().hasMetaGroup();
        groups.add(metaGroup(
                areVotersUnknown ? ServerModel.names(topology.backbone().voters()) : voters));
        for (StreamState stream : snapshot.streams()) {
            ParsedStreamConfig config = stream.config().parsed();
            boolean directReads = config.allowsDirect() || (config.mirror().isPresent() && config.isMirrorDirect());
            List<ServerName> members = namesOf(stream.members(), topology);
            if (!members.isEmpty()) {
                groups.add(RaftGroup.onServers(Kind.STREAM, stream.account(), stream.name(), members, directReads));
            }
            for (ConsumerState consumer : stream.consumers()) {
                List<ServerName> consumerPeers = namesOf(consumer.members(), topology);
                if (consumer.durable() && !consumerPeers.isEmpty()) {
                    String name = stream.name() + RaftGroup.CONSUMER_SEPARATOR + consumer.name();
                    groups.add(RaftGroup.onServers(
                            Kind.CONSUMER, stream.account(), name, consumerPeers, /* directReads= */ false));
                }
            }
        }
        return groups;
    }

    private static RaftGroup metaGroup(List<ServerName> voters) {
        return RaftGroup.onServers(Kind.META, "", "", voters, /* directReads= */ false);
    }

    /**
     * Returns the names of peers. One that is known only by its id gets its name from the topology, or else that id.
     */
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
