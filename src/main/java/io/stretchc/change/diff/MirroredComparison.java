package io.stretchc.change.diff;

import io.stretchc.change.survival.MirroredSurvival;
import io.stretchc.change.survival.SiteSnapshots;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.context.Lists;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two topologies of which at least one has mirrored clusters. Each site is compared as an ordinary cluster, in
 * the role that it has before the change, because a plan switches over last.
 */
public record MirroredComparison(TopologyComparison comparison) {
    /** Compares two topologies, with the snapshots of the sites before the change. */
    public TopologyDiff of(ResolvedTopology before, ResolvedTopology after, SiteSnapshots snapshots) {
        MirroredTopology old = MirroredTopology.of(before.source()).orElse(null);
        MirroredTopology wanted = MirroredTopology.of(after.source()).orElse(null);
        if (old == null) {
            return replaceClusters(before, after, new MirroringChange.TurnedOn(before.name(), clusterNames(after)));
        }
        if (wanted == null) {
            return replaceClusters(before, after, new MirroringChange.TurnedOff(clusterNames(before), after.name()));
        }
        if (!old.sites().equals(wanted.sites())) {
            return replaceClusters(
                    before,
                    after,
                    new MirroringChange.SitesReplaced(sitesOnlyIn(old, wanted), sitesOnlyIn(wanted, old)));
        }
        return compareSites(old, wanted, snapshots);
    }

    /** Compares the snapshot of one site with what the topology declares for that site in its recorded role. */
    public TopologyDiff of(SiteSnapshots snapshots, MirroredTopology after) {
        SiteName site = snapshots.bySite().firstKey();
        ClusterSnapshot snapshot = snapshots.find(site).orElseThrow();
        SiteRoles roles = snapshots.rolesOf(after);
        ResolvedTopology wanted = after.resolve(SiteView.of(site, roles));
        SurvivalTable survival = MirroredSurvival.ofSiteLoss(after, site, roles.primary());
        TopologyDiff diff = withSurvival(topology -> survival)
                .of(snapshot, null, wanted, wanted.backbone().version(), survival);
        return diff.withWarnings(findSwitchover(roles.primary(), after));
    }

    private TopologyDiff compareSites(MirroredTopology before, MirroredTopology after, SiteSnapshots snapshots) {
        SiteName primary = snapshots.rolesOf(before).primary();
        SiteName standby = before.otherSite(primary);
        TopologyDiff ofPrimary = compareSite(before, after, primary, snapshots);
        TopologyDiff ofStandby = compareSite(before, after, standby, snapshots);
        List<StreamChange> streams = Stream.concat(
                        ofPrimary.streams().stream()
                                .map(stream -> stream.in(new StreamChange.InSite(primary, /* isMirror= */ false))),
                        ofStandby.streams().stream()
                                .map(stream -> stream.in(new StreamChange.InSite(standby, /* isMirror= */ true))))
                .toList();
        var warnings = new LinkedHashSet<>(findSwitchover(primary, after));
        warnings.addAll(compareMirroredStreams(before, after, standby));
        warnings.addAll(attribute(primary, ofPrimary.warnings(), ofStandby.warnings()));
        warnings.addAll(attribute(standby, ofStandby.warnings(), ofPrimary.warnings()));
        List<LifecycleChange> lifecycle = new ArrayList<>(LifecycleChange.between(
                before.source().lifecycle(), after.source().lifecycle()));
        LifecycleChange.ofMoveClients(before.mirroring(), after.mirroring()).ifPresent(change -> {
            lifecycle.add(change);
            warnings.add(new SettingWarning.MoveClientsChanged());
        });
        return new TopologyDiff(
                after.name(),
                ofPrimary.runningVersion(),
                Lists.concat(ofPrimary.servers(), ofStandby.servers()),
                ofPrimary.changedStandbys() + ofStandby.changedStandbys(),
                Lists.concat(ofPrimary.accounts(), ofStandby.accounts()),
                streams,
                List.of(),
                lifecycle,
                ofPrimary.before(),
                ofPrimary.after(),
                List.copyOf(warnings),
                new TopologyDiff.StandbySurvival(ofStandby.before(), ofStandby.after()));
    }

    private TopologyDiff compareSite(
            MirroredTopology before, MirroredTopology after, SiteName site, SiteSnapshots snapshots) {
        SiteName primary = snapshots.rolesOf(before).primary();
        ResolvedTopology old = before.resolveDeclared(site, primary);
        return withSurvival(
                        topology -> MirroredSurvival.ofSiteLoss(topology.equals(old) ? before : after, site, primary))
                .of(
                        old,
                        after.resolveDeclared(site, primary),
                        snapshots.find(site).orElse(null));
    }

    private TopologyComparison withSurvival(Function<ResolvedTopology, SurvivalTable> survival) {
        return new TopologyComparison(comparison.compiler(), comparison.reloads(), survival, comparison.environment());
    }

    /** Adds the site to each loss of fault tolerance that the other site does not share. */
    private static List<Warning> attribute(SiteName site, List<Warning> own, List<Warning> ofOtherSite) {
        return own.stream()
                .map(warning -> warning instanceof ReducedTolerance loss && !ofOtherSite.contains(warning)
                        ? new ReducedTolerance.InSite(site, loss)
                        : warning)
                .toList();
    }

    private static List<Warning> findSwitchover(SiteName primary, MirroredTopology after) {
        SiteName wanted = after.mirroring().primary();
        if (wanted.equals(primary)) {
            return List.of();
        }
        var switchover = new SettingWarning.PrimaryChanged(primary, wanted);
        List<String> unmirrored = streamsThat(stream -> !stream.isMirrored(), after);
        return unmirrored.isEmpty()
                ? List.of(switchover)
                : List.of(switchover, new MirroringChange.StreamsLeftBehind(unmirrored, primary));
    }

    private static List<Warning> compareMirroredStreams(
            MirroredTopology before, MirroredTopology after, SiteName standby) {
        Predicate<StreamSpec> isMirrored = StreamSpec::isMirrored;
        var turnedOff = new ArrayList<>(streamsThat(isMirrored.negate(), after));
        turnedOff.retainAll(Set.copyOf(streamsThat(isMirrored, before)));
        var turnedOn = new ArrayList<>(streamsThat(isMirrored, after));
        turnedOn.retainAll(Set.copyOf(streamsThat(isMirrored.negate(), before)));
        var warnings = new ArrayList<Warning>();
        if (!turnedOff.isEmpty()) {
            warnings.add(new MirroringChange.StreamsUnmirrored(turnedOff, standby));
        }
        if (!turnedOn.isEmpty()) {
            warnings.add(new MirroringChange.StreamsMirrored(turnedOn, standby));
        }
        return warnings;
    }

    private static List<String> streamsThat(Predicate<StreamSpec> condition, MirroredTopology topology) {
        return topology.source().streams().stream()
                .filter(condition)
                .map(StreamSpec::qualifiedName)
                .toList();
    }

    /** No plan makes such a change, so only the clusters that appear and disappear are shown. */
    private TopologyDiff replaceClusters(ResolvedTopology before, ResolvedTopology after, MirroringChange change) {
        List<ServerChange> servers = Lists.concat(
                serversOfClustersOnlyIn(before, after, ServerChange.Effect.GONE),
                serversOfClustersOnlyIn(after, before, ServerChange.Effect.NEW));
        return new TopologyDiff(
                after.name(),
                before.backbone().version(),
                servers,
                0,
                List.of(),
                List.of(),
                List.of(),
                LifecycleChange.between(
                        before.source().lifecycle(), after.source().lifecycle()),
                survivalOfPrimary(before),
                survivalOfPrimary(after),
                List.of(change),
                new TopologyDiff.StandbySurvival(findSurvivalOfStandby(before), findSurvivalOfStandby(after)));
    }

    private static List<ServerChange> serversOfClustersOnlyIn(
            ResolvedTopology topology, ResolvedTopology other, ServerChange.Effect effect) {
        return topology.clusters().stream()
                .filter(cluster -> !clusterNames(other).contains(cluster.name()))
                .flatMap(cluster -> cluster.servers().stream()
                        .map(server -> ServerChange.membershipChange(server.name(), cluster.name(), effect)))
                .toList();
    }

    private SurvivalTable survivalOfPrimary(ResolvedTopology topology) {
        return MirroredTopology.of(topology.source())
                .map(mirrored -> MirroredSurvival.ofSiteLoss(
                        mirrored,
                        mirrored.mirroring().primary(),
                        mirrored.mirroring().primary()))
                .orElseGet(() -> comparison.survival().apply(topology));
    }

    private static @Nullable SurvivalTable findSurvivalOfStandby(ResolvedTopology topology) {
        return MirroredTopology.of(topology.source())
                .map(mirrored -> MirroredSurvival.ofSiteLoss(
                        mirrored,
                        mirrored.otherSite(mirrored.mirroring().primary()),
                        mirrored.mirroring().primary()))
                .orElse(null);
    }

    private static List<String> clusterNames(ResolvedTopology topology) {
        return topology.clusters().stream().map(ClusterModel::name).toList();
    }

    private static List<SiteName> sitesOnlyIn(MirroredTopology topology, MirroredTopology other) {
        return topology.sites().stream()
                .filter(site -> !other.sites().contains(site))
                .toList();
    }
}
