package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The standby servers that survive the loss of one site, and whether they can restore the meta quorum.
 *
 * @param site the lost site
 * @param version the nats-server version that the cluster runs
 * @param members the number of voters before the loss
 * @param arbiters the number of arbiters in other sites
 * @param standIns the servers of the lost site that have a stand-in in another site
 * @param lost the voters of the lost site
 * @param keptPeers those of them whose whole cluster is lost, in a super-cluster. A failover neither removes them nor
 *     starts stand-ins for them, so that their streams can return
 */
public record StandbyCoverage(
        SiteName site,
        ServerVersion version,
        int members,
        int arbiters,
        List<ServerName> standIns,
        List<ServerName> lost,
        List<ServerName> keptPeers) {
    public static StandbyCoverage forLossOf(ClusterModel cluster, SiteName site, ServerVersion version) {
        List<ServerModel> voters =
                cluster.voters().stream().filter(v -> site.equals(v.site())).toList();
        List<ServerName> lost = ServerModel.names(voters);
        List<ServerModel> kept =
                voters.stream().filter(v -> isLostWithItsCluster(v, cluster)).toList();
        List<ServerModel> elsewhere = cluster.standbys().stream()
                .filter(r -> r.votes() && !site.equals(r.site()))
                .filter(r -> kept.stream().noneMatch(v -> v.cluster().equals(r.cluster())))
                .toList();
        long arbiters = elsewhere.stream().filter(r -> r.role() == Role.ARBITER).count();
        List<ServerName> standIns = lost.stream()
                .filter(n -> elsewhere.stream()
                        .anyMatch(r -> r.role() == Role.STAND_IN && r.name().equals(n)))
                .toList();
        return new StandbyCoverage(
                site, version, cluster.voters().size(), (int) arbiters, standIns, lost, ServerModel.names(kept));
    }

    /** Returns whether a server is in a cluster of a super-cluster whose voters are all in the server's site. */
    public static boolean isLostWithItsCluster(ServerModel server, ClusterModel backbone) {
        return backbone.isSuperCluster()
                && backbone.serversOfCluster(server.cluster()).stream()
                        .filter(ServerModel::votes)
                        .allMatch(other -> Objects.equals(other.site(), server.site()));
    }

    /** Returns the number of voters after the loss. */
    int survivors() {
        return members - lost.size();
    }

    /** Returns whether the quorum is lost, while voters survive from which it can be restored. */
    public boolean needsQuorumRecovery() {
        return survivors() > 0 && !Quorum.isReached(survivors(), members);
    }

    /** Returns how many standby servers a technique needs to restore the quorum. */
    public int serversNeeded(Technique technique) {
        if (technique == Technique.RESCUE && !keptPeers.isEmpty()) {
            // A rescue lasts for minutes. Arbiters then supply the votes that the kept peers lack.
            return Technique.ARBITER.serversNeeded(version, survivors() + keptPeers.size(), survivors());
        }
        return technique.serversNeeded(version, members, survivors());
    }

    /** Returns whether the loss needs a rescue with so many arbiters that the planner refuses it. */
    public boolean needsUnsafeRescue(Technique technique) {
        return technique == Technique.RESCUE && Quorum.canSplitDuringRescue(survivors(), serversNeeded(technique));
    }

    boolean isSufficient() {
        return Arrays.stream(Technique.values()).anyMatch(this::isSufficient);
    }

    boolean isSufficient(Technique technique) {
        if (!technique.worksOn(version)) {
            return false;
        }
        int needed = serversNeeded(technique);
        return switch (technique) {
            case ARBITER, NEW_SERVERS -> arbiters >= needed;
            case STAND_INS -> keptPeers.isEmpty() && standIns.size() >= needed;
            case RESCUE -> survivors() > 0 && arbiters >= needed && !needsUnsafeRescue(technique);
        };
    }

    String summary() {
        return "arbiters in other sites: " + arbiters + ", stand-ins: " + standIns.size();
    }

    /** Describes the standbys to declare, before the site is lost, for a technique to work on this version. */
    String describeMissing(Technique technique) {
        int needed = technique.serversNeeded(version, members, survivors());
        List<ServerName> missing =
                lost.stream().filter(n -> !standIns.contains(n)).toList();
        String elsewhere = " in a site other than " + Messages.quote(site);
        return switch (technique) {
            case RESCUE -> "`recovery: rescue`, which needs nats-server 2.15 and no standby servers";
            case ARBITER -> Messages.formatCount(needed, "arbiter") + elsewhere;
            case NEW_SERVERS ->
                needed + " arbiters" + elsewhere + ", or stand-ins there for " + Messages.quoteAll(lost);
            case STAND_INS ->
                needed == lost.size()
                        ? "stand-ins" + elsewhere + " for " + Messages.quoteAll(missing)
                        : Messages.formatCount(needed, "stand-in") + elsewhere + " for any of "
                                + Messages.quoteAll(lost);
        };
    }
}
