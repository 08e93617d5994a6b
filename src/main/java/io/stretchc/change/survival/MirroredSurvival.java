package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The losses that mirrored clusters survive: those of servers for each cluster, and those of whole sites for the pair.
 *
 * @param name the declared name of the clusters
 * @param clusters the primary, then the standby; without a site that none of the requested losses affects
 * @param unmirroredStreams the streams that a new primary starts without, each as {@code ACCOUNT/STREAM}
 */
public record MirroredSurvival(
        String name,
        SiteName primary,
        SiteName standby,
        List<Cluster> clusters,
        List<SiteLoss> siteLosses,
        List<String> unmirroredStreams) {

    /** The survival table of the cluster in one site. */
    public record Cluster(SiteName site, SurvivalTable table) {}

    /** A loss that includes all servers of a site. */
    public record SiteLoss(LossCase loss, Consequence consequence) {}

    /** What the loss of a site means for the pair. */
    public enum Consequence {
        /** The primary is lost, and the standby can be promoted. */
        @JsonProperty("failover")
        FAILOVER,
        /** The standby is lost, and the primary keeps its meta quorum. */
        @JsonProperty("no_standby")
        NO_STANDBY,
        /** The other site is lost too, or has no meta quorum. */
        @JsonProperty("no_quorum_left")
        NO_QUORUM_LEFT
    }

    /**
     * Analyses both clusters.
     *
     * @param losses the losses to show, which may span both sites; empty for each site and each server
     * @param maxFailures the largest number of simultaneous server failures to enumerate in a site
     */
    public static MirroredSurvival of(
            MirroredTopology topology, SiteSnapshots snapshots, List<LossCase> losses, int maxFailures) {
        SiteName primary = snapshots.rolesOf(topology).primary();
        SiteName standby = topology.otherSite(primary);
        var ofPrimary = SiteAnalysis.of(topology, primary, primary, snapshots);
        var ofStandby = SiteAnalysis.of(topology, standby, primary, snapshots);
        List<Cluster> clusters = Stream.of(ofPrimary, ofStandby)
                .filter(site -> losses.isEmpty() || !site.partsOf(losses).isEmpty())
                .map(site -> new Cluster(site.site(), site.tabulate(site.partsOf(losses), maxFailures)))
                .toList();
        List<LossCase> candidates = losses.isEmpty() ? List.of(ofPrimary.totalLoss(), ofStandby.totalLoss()) : losses;
        List<SiteLoss> siteLosses = candidates.stream()
                .flatMap(loss ->
                        findConsequence(loss, ofPrimary, ofStandby)
                                .map(consequence -> new SiteLoss(loss, consequence))
                                .stream())
                .toList();
        List<String> unmirrored = topology.source().streams().stream()
                .filter(stream -> !stream.isMirrored())
                .map(StreamSpec::qualifiedName)
                .toList();
        return new MirroredSurvival(topology.name(), primary, standby, clusters, siteLosses, unmirrored);
    }

    /** Analyses the declared clusters, as {@link SiteLossTables#ofDeclared} does for one. */
    public static MirroredSurvival ofDeclared(MirroredTopology topology) {
        return of(topology, SiteSnapshots.NONE, List.of(), SiteLossTables.MAX_SIMULTANEOUS_FAILURES);
    }

    /** Returns the table of a declared site that has only the row for the loss of that site. */
    public static SurvivalTable ofSiteLoss(MirroredTopology topology, SiteName site, SiteName primary) {
        var analysis = SiteAnalysis.of(topology, site, primary, SiteSnapshots.NONE);
        return analysis.tabulate(List.of(analysis.totalLoss()), SiteLossTables.MAX_SIMULTANEOUS_FAILURES);
    }

    private static Optional<Consequence> findConsequence(LossCase loss, SiteAnalysis primary, SiteAnalysis standby) {
        if (primary.isLostIn(loss)) {
            return Optional.of(standby.keepsQuorumIn(loss) ? Consequence.FAILOVER : Consequence.NO_QUORUM_LEFT);
        }
        if (standby.isLostIn(loss)) {
            return Optional.of(primary.keepsQuorumIn(loss) ? Consequence.NO_STANDBY : Consequence.NO_QUORUM_LEFT);
        }
        return Optional.empty();
    }
}
