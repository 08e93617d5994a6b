package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.util.Arrays;
import java.util.List;

/**
 * The servers that a topology keeps ready for the loss of a site.
 *
 * @param version the release that the cluster runs
 * @param members number of voters before the loss
 * @param arbiters number of arbiters in other sites
 * @param standIns stand-ins in other sites for servers of the lost site
 * @param lost servers of the lost site that vote
 */
public record RecoveryReserves(
        SiteName site,
        ServerVersion version,
        int members,
        int arbiters,
        List<ServerName> standIns,
        List<ServerName> lost) {
    /** Those for the loss of a site, on this release. */
    public static RecoveryReserves against(ClusterModel cluster, SiteName site, ServerVersion version) {
        List<ServerName> lost = ServerModel.names(
                cluster.voters().stream().filter(v -> site.equals(v.site())).toList());
        List<ServerModel> elsewhere = cluster.reserves().stream()
                .filter(r -> r.votes() && !site.equals(r.site()))
                .toList();
        long arbiters = elsewhere.stream().filter(r -> r.role() == Role.ARBITER).count();
        List<ServerName> standIns = lost.stream()
                .filter(n -> elsewhere.stream()
                        .anyMatch(r -> r.role() == Role.STAND_IN && r.name().equals(n)))
                .toList();
        return new RecoveryReserves(site, version, cluster.voters().size(), (int) arbiters, standIns, lost);
    }

    /** The number of voters after the loss. */
    int alive() {
        return members - lost.size();
    }

    /** Returns whether the loss takes the quorum, and leaves voters that can get it back. */
    public boolean stopped() {
        return alive() > 0 && alive() < Quorum.of(members);
    }

    /** How many further servers the technique takes after the loss. */
    public int further(Technique technique) {
        return technique.serversNeeded(version, members, alive());
    }

    boolean enough() {
        return Arrays.stream(Technique.values()).anyMatch(this::enough);
    }

    boolean enough(Technique technique) {
        if (!technique.worksOn(version)) {
            return false;
        }
        int needed = further(technique);
        return switch (technique) {
            case ARBITER, NEW_SERVERS -> arbiters >= needed;
            case STAND_INS -> standIns.size() >= needed;
            case RESCUE -> alive() > 0;
        };
    }

    String summary() {
        return "arbiters in other sites: " + arbiters + ", stand-ins: " + standIns.size();
    }

    /** The reserves that a technique needs on this version, to be declared before the site is lost. */
    String needed(Technique technique) {
        int needed = technique.serversNeeded(version, members, alive());
        List<ServerName> missing =
                lost.stream().filter(n -> !standIns.contains(n)).toList();
        String elsewhere = " in a site other than " + Messages.of(site);
        return switch (technique) {
            case RESCUE -> "META.RESCUE, which nats-server 2.15 brings and which needs no further server";
            case ARBITER -> Messages.count(needed, "arbiter") + elsewhere;
            case NEW_SERVERS ->
                needed + " arbiters" + elsewhere + ", to be started together, or stand-ins there for "
                        + Messages.all(lost);
            case STAND_INS ->
                needed == lost.size()
                        ? "stand-ins" + elsewhere + " for " + Messages.all(missing)
                        : Messages.count(needed, "stand-in") + elsewhere + " for any of " + Messages.all(lost);
        };
    }
}
