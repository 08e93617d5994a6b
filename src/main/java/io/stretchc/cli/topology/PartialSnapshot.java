package io.stretchc.cli.topology;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** Guards against a snapshot that has the streams of only some clusters of a super-cluster. */
final class PartialSnapshot {
    private PartialSnapshot() {}

    /** Ends the command if declared servers responded, but the observation left their cluster to another topology. */
    static void refuse(ClusterSnapshot snapshot, ResolvedTopology topology) {
        ClusterModel backbone = topology.backbone();
        List<String> missing = snapshot.servers().stream()
                .map(ServerState::cluster)
                .filter(cluster -> backbone.clusterNames().contains(cluster) && !snapshot.covers(cluster))
                .distinct()
                .toList();
        if (backbone.isSuperCluster() && !missing.isEmpty()) {
            throw new CommandExitException(
                    ExitCode.INVALID, Messages.format("""
                    the snapshot lacks the streams of %s

                    It was taken without the topology of the whole super-cluster. Take one with
                    `stretchc observe TOPOLOGY -o FILE`.""", Messages.quoteAfterNoun("cluster", missing)));
        }
    }
}
