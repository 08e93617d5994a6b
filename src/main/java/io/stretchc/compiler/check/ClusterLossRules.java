package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reports the clusters of a super-cluster without which its meta group has no quorum. */
final class ClusterLossRules {
    private ClusterLossRules() {}

    /**
     * Reports a site with a whole cluster, whose loss the declared standbys do not cover.
     *
     * @param declared the technique that the topology demands; null for any
     */
    static void reportSiteLoss(
            ClusterModel backbone,
            StandbyCoverage coverage,
            @Nullable Technique declared,
            Path path,
            Diagnostics diagnostics) {
        List<String> clusters = backbone.voters().stream()
                .filter(server -> coverage.keptPeers().contains(server.name()))
                .map(ServerModel::cluster)
                .distinct()
                .toList();
        Technique technique = Objects.requireNonNullElse(declared, Technique.bestOn(coverage.version()));
        String obstacle = describeObstacle(coverage, technique, declared);
        String moreVoters = describeMoreVoters(backbone, coverage.lost().size());
        diagnostics.add(
                Code.QM109,
                path,
                """
                If site `%s` is lost, and with it %s, the meta group loses quorum (%s/%s peers left, quorum is %s).%s

                %s""",
                coverage.site(),
                Messages.quoteAfterNoun("cluster", clusters),
                coverage.survivors(),
                coverage.members(),
                Quorum.of(coverage.members()),
                obstacle.isEmpty() ? "" : " " + obstacle,
                coverage.needsUnsafeRescue(technique)
                        ? moreVoters
                        : moreVoters + " " + describeFailover(coverage, technique));
    }

    /** Says why no standby makes a failover possible; empty if some do. */
    private static String describeObstacle(
            StandbyCoverage coverage, Technique technique, @Nullable Technique declared) {
        if (technique == Technique.STAND_INS) {
            return Messages.format(
                    "There is no failover %s: only stand-ins would work, and they would bring its streams back empty.",
                    declared == null ? "on nats-server " + coverage.version() : "with `recovery: stand_ins`");
        }
        return coverage.needsUnsafeRescue(technique)
                ? "There is no failover: a rescue would need so many arbiters that two leaders could be elected."
                : "";
    }

    private static String describeFailover(StandbyCoverage coverage, Technique technique) {
        if (technique == Technique.STAND_INS) {
            return Technique.bestOn(coverage.version()) == Technique.STAND_INS
                    ? "Or upgrade to nats-server 2.15, and declare arbiters in each site."
                    : "Or set `recovery: auto`, and declare arbiters in each site.";
        }
        String purpose = technique == Technique.RESCUE
                ? "needs after the rescue, so that it need not remove the lost peers"
                : "starts to restore the quorum";
        return Messages.format(
                "Or declare %s in a surviving site and cluster, which a failover %s.",
                Messages.formatCount(coverage.serversNeeded(technique), "arbiter"), purpose);
    }

    /** Reports the clusters in several sites; {@link QuorumRules} finds the others through their sites. */
    static void checkStretchedClusters(ClusterModel backbone, Diagnostics diagnostics) {
        int members = backbone.voters().size();
        for (List<ServerModel> voters : Grouping.byKey(backbone.voters(), ServerModel::cluster)) {
            ServerModel first = voters.get(0);
            int survivors = members - voters.size();
            if (survivors > 0
                    && !Quorum.isReached(survivors, members)
                    && !StandbyCoverage.isLostWithItsCluster(first, backbone)) {
                diagnostics.add(
                        Code.QM109,
                        SuperClusterRules.pathOfCluster(first, diagnostics),
                        """
                        If cluster `%s` is lost or partitioned, the meta group loses quorum (%s/%s peers left, quorum
                        is %s).

                        %s""",
                        first.cluster(),
                        survivors,
                        members,
                        Quorum.of(members),
                        describeMoreVoters(backbone, voters.size()));
            }
        }
    }

    /** The survivors are a majority once they are one more than the lost peers. */
    private static String describeMoreVoters(ClusterModel backbone, int lost) {
        int missing = lost + 1 - (backbone.voters().size() - lost);
        String servers = missing == 1 ? "one small server" : missing + " small servers";
        return backbone.clusterNames().size() == 2
                ? "Add a third cluster in a third site, which may be " + servers + "."
                : "Add " + servers + " to the other sites and clusters.";
    }
}
