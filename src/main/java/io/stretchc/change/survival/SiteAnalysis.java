package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Analyses what losses do to the cluster of one mirrored site.
 *
 * @param snapshot the observed cluster; null to take it as declared
 * @param afterTotalLoss how the pair continues without this site
 */
record SiteAnalysis(
        SiteName site,
        ResolvedTopology topology,
        @Nullable ClusterSnapshot snapshot,
        SurvivalTable.Recovery afterTotalLoss) {

    static SiteAnalysis of(MirroredTopology mirrored, SiteName site, SiteName primary, SiteSnapshots snapshots) {
        ClusterSnapshot snapshot = snapshots.find(site).orElse(null);
        ResolvedTopology declared = mirrored.resolveDeclared(site, primary);
        ResolvedTopology topology = snapshot == null
                ? declared
                : ReplacementResolver.of(declared, snapshot).topology();
        String recovery = site.equals(primary) ? "failover to the standby" : "not needed in the primary";
        return new SiteAnalysis(site, topology, snapshot, SurvivalTable.Recovery.withoutPlan(recovery));
    }

    LossCase totalLoss() {
        return LossCase.of(topology, List.of(site), List.of());
    }

    /** Returns what each loss takes from this site, without the losses that spare it. */
    List<LossCase> partsOf(List<LossCase> losses) {
        return losses.stream()
                .map(this::partOf)
                .filter(part -> !part.servers().isEmpty())
                .distinct()
                .toList();
    }

    private LossCase partOf(LossCase loss) {
        return loss.sites().contains(site)
                ? totalLoss()
                : LossCase.of(servers().stream()
                        .filter(loss.singleServers()::contains)
                        .toList());
    }

    boolean isLostIn(LossCase loss) {
        return partOf(loss).servers().containsAll(servers());
    }

    /** A single server has no meta group, and works as long as it runs. */
    boolean keepsQuorumIn(LossCase loss) {
        return !isLostIn(loss)
                && new SurvivalAnalysis(groups()).effectOf(partOf(loss)).meta() == GroupOutcome.SURVIVES;
    }

    SurvivalTable tabulate(List<LossCase> losses, int maxFailures) {
        var forecast = new RecoveryForecast(topology, SiteLossTables.SOURCE, snapshot);
        return SurvivalTable.of(
                topology,
                groups(),
                snapshot != null,
                losses,
                maxFailures,
                loss -> isLostIn(loss) ? afterTotalLoss : forecast.summarizeRecoveryFrom(loss));
    }

    private List<RaftGroup> groups() {
        return snapshot == null ? RaftGroups.declared(topology) : RaftGroups.observed(snapshot, topology);
    }

    private List<ServerName> servers() {
        return ServerModel.names(topology.backbone().servers());
    }
}
