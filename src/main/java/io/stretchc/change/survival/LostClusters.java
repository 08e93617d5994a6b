package io.stretchc.change.survival;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Grouping;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The clusters of a super-cluster that a loss takes as a whole. No failover gives up their streams: these are offline,
 * and keep their messages until the cluster returns.
 *
 * @param servers the voters of these clusters
 */
public record LostClusters(List<String> names, Set<ServerName> servers) {
    static LostClusters of(ClusterModel backbone, LossCase loss) {
        List<List<ServerModel>> lost = Grouping.byKey(backbone.voters(), ServerModel::cluster).stream()
                .filter(voters -> backbone.isSuperCluster() && loss.servers().containsAll(ServerModel.names(voters)))
                .toList();
        return new LostClusters(
                lost.stream().map(voters -> voters.get(0).cluster()).toList(),
                lost.stream().flatMap(List::stream).map(ServerModel::name).collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns whether all peers of a stream or consumer are in these clusters. */
    public boolean takesOffline(RaftGroup group) {
        return group.kind() != RaftGroup.Kind.META
                && !group.servers().isEmpty()
                && servers.containsAll(group.servers());
    }
}
