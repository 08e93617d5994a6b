package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.converge.ForeseenRefusals;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares topologies, snapshots and configuration files by their results: compiled configurations, placement of
 * streams, and the losses that the cluster survives.
 *
 * @param survival returns what a topology survives
 * @param environment returns the value of an environment variable; null if it is not set
 */
public record TopologyComparison(
        ConfigCompiler compiler,
        ReloadTable reloads,
        Function<ResolvedTopology, SurvivalTable> survival,
        UnaryOperator<@Nullable String> environment) {
    /**
     * Compares two topologies.
     *
     * @param snapshot the cluster before the change; null if it was not observed
     */
    public TopologyDiff of(ResolvedTopology before, ResolvedTopology after, @Nullable ClusterSnapshot snapshot) {
        var servers = new ArrayList<ServerChange>();
        var accounts = new ArrayList<TopologyDiff.Accounts>();
        int changedStandbys = 0;
        for (ClusterModel cluster : after.clusters()) {
            ClusterModel old =
                    cluster.equals(after.backbone()) ? before.backbone() : findLeafCluster(before, cluster.name());
            if (old == null) {
                cluster.servers()
                        .forEach(s -> servers.add(ServerChange.membershipChange(s.name(), cluster.name(), Effect.NEW)));
                continue;
            }
            var comparison = ServerComparison.byMeaning(compiler, reloads, old, cluster);
            comparison.servers().stream()
                    .filter(change -> !ClusterChanges.isManagedElsewhere(change, old, cluster))
                    .forEach(servers::add);
            changedStandbys += comparison.countChangedStandbys();
            List<ServerChange.ClassifiedChange> settings = comparison.accountChanges;
            if (!settings.isEmpty()) {
                accounts.add(new TopologyDiff.Accounts(cluster.name(), settings, comparison.permissionChanges));
            }
        }
        for (ClusterModel cluster : before.leafClusters()) {
            if (findLeafCluster(after, cluster.name()) == null) {
                cluster.servers()
                        .forEach(
                                s -> servers.add(ServerChange.membershipChange(s.name(), cluster.name(), Effect.GONE)));
            }
        }
        List<StreamChange> streams = new StreamComparison(before, after, snapshot).streams();
        var foreseen = new ForeseenRefusals(before, after, snapshot);
        List<ForeseenRefusals.Foreseen> refusals = foreseen.find();
        List<HiddenStream> hidden = refusals.isEmpty() ? foreseen.hiddenStreams() : List.of();
        var warnings = new ArrayList<>(ChangeWarnings.of(
                this,
                before,
                after,
                servers,
                accounts,
                streams,
                new ChangeWarnings.Replacements(hidden, foreseen.formerAccounts())));
        refusals.forEach(refusal -> warnings.add(RefusedChange.of(refusal)));
        IntermediateStages.Result way =
                new IntermediateStages(this, after, before, server -> Optional.empty()).derive(servers);
        String backbone = after.backbone().name();
        servers.replaceAll(change -> change.cluster().equals(backbone) ? way.asPlanned(change) : change);
        accounts.replaceAll(change -> change.cluster().equals(backbone)
                ? new TopologyDiff.Accounts(backbone, way.asPlanned(change.settings()), change.permissions())
                : change);
        SurvivalTable survivalBefore = survival.apply(before);
        SurvivalTable survivalAfter = survival.apply(after);
        warnings.addAll(ToleranceComparison.warnings(survivalBefore, survivalAfter));
        List<LifecycleChange> lifecycle = LifecycleChange.between(
                before.source().lifecycle(), after.source().lifecycle());
        if (!lifecycle.isEmpty()) {
            List<String> keys = lifecycle.stream().map(LifecycleChange::key).toList();
            warnings.add(new SettingWarning.LifecycleChanged(keys));
        }
        ServerVersion runningVersion = before.backbone().version();
        return new TopologyDiff(
                after.backbone().name(),
                runningVersion,
                servers,
                changedStandbys,
                accounts,
                streams,
                List.of(),
                lifecycle,
                survivalBefore,
                survivalAfter,
                warnings);
    }

    /** Compares the servers of the backbone only. */
    public List<ServerChange> servers(ResolvedTopology before, ResolvedTopology after) {
        return ServerComparison.forRollout(compiler, reloads, before.backbone(), after.backbone())
                .servers();
    }

    /** Compares the configurations that regular servers run with a topology. */
    public List<ServerChange> servers(List<ServerConf> running, ResolvedTopology after) {
        return new ConfComparison(compiler, reloads, environment).installedServers(running, after);
    }

    /** Adds to the change of a server how the route credentials and TLS in the file that it has loaded differ. */
    public ServerChange addRouteSecurity(ServerChange change, ConfBlock loaded, ResolvedTopology after) {
        String text = compiler.texts(after.backbone(), server -> server.name().equals(change.name()))
                .get(change.name());
        return text == null ? change : StagedChanges.addRouteSecurity(change, loaded, SettingChanges.read(text, ""));
    }

    /** Compares the accounts of the backbone only. */
    public TopologyDiff.Accounts accounts(ResolvedTopology before, ResolvedTopology after) {
        var comparison = ServerComparison.forRollout(compiler, reloads, before.backbone(), after.backbone());
        return new TopologyDiff.Accounts(
                after.backbone().name(), comparison.accountChanges, comparison.permissionChanges);
    }

    /** Returns the servers that must change in the leaf clusters of both topologies. No plan changes those. */
    public List<ServerName> changedLeafServers(ResolvedTopology before, ResolvedTopology after) {
        var changed = new ArrayList<ServerName>();
        for (ClusterModel cluster : after.leafClusters()) {
            ClusterModel old = findLeafCluster(before, cluster.name());
            if (old != null) {
                ServerComparison.byMeaning(compiler, reloads, old, cluster).servers().stream()
                        .filter(s -> s.effect() != Effect.NONE)
                        .forEach(s -> changed.add(s.name()));
            }
        }
        return changed;
    }

    /** Returns what changes do to servers of the version that a topology declares. */
    public MeasuredEffects effectsOn(ResolvedTopology topology) {
        return new MeasuredEffects(reloads.effects(), topology.backbone().version());
    }

    /** Returns why servers of the backbone could not read their stores after these changes; empty if they can. */
    public List<Warning> findEncryptionObstacles(List<ServerChange> servers, ResolvedTopology after) {
        return EncryptionChanges.findObstacles(effectsOn(after), after, after.backbone(), servers);
    }

    /** Returns the servers of the backbone that must restart empty, because they lose their encryption key or their directory. */
    public List<ServerName> findRefilledServers(List<ServerChange> servers, ResolvedTopology after) {
        return LostStores.findRefilled(effectsOn(after), after.backbone(), servers);
    }

    /** Compares the observed servers of the backbone with a topology. */
    public List<ServerChange> servers(ClusterSnapshot snapshot, ResolvedTopology after) {
        return new SnapshotComparison(this, snapshot, after, after.backbone().version()).servers();
    }

    /** Compares the observed streams and their consumers with a topology. */
    public static List<StreamChange> streams(ClusterSnapshot snapshot, ResolvedTopology after) {
        return new StreamComparison(null, after, snapshot).streams();
    }

    /**
     * Compares an observed cluster with a topology.
     *
     * @param before the topology that the servers run; null if only their reports are known
     * @param declared the version in the topology file, which a lab need not run; null if there is none
     * @param survivalBefore what the observed cluster survives
     */
    public TopologyDiff of(
            ClusterSnapshot snapshot,
            @Nullable ResolvedTopology before,
            ResolvedTopology after,
            @Nullable ServerVersion declared,
            SurvivalTable survivalBefore) {
        var comparison = new SnapshotComparison(this, snapshot, after, declared);
        List<ServerChange> servers =
                before == null ? comparison.servers() : comparison.addObservedDifferences(servers(before, after));
        List<StreamChange> streams = streams(snapshot, after);
        var warnings = new ArrayList<>(ChangeWarnings.of(effectsOn(after), snapshot, after, servers, streams));
        warnings.addAll(comparison.warnings());
        ServerVersion runningVersion = snapshot.oldestVersion().orElse(null);
        SurvivalTable survivalAfter = survival.apply(after);
        return new TopologyDiff(
                after.backbone().name(),
                runningVersion,
                servers,
                0,
                List.of(),
                streams,
                StreamComparison.findUndeclared(snapshot, after),
                List.of(),
                survivalBefore,
                survivalAfter,
                warnings);
    }

    /**
     * Compares the configurations that servers run with a topology.
     *
     * @param running the configurations of all servers, or of one, which is then compared alone
     */
    public TopologyDiff of(List<ServerConf> running, ResolvedTopology after) {
        var comparison = new ConfComparison(compiler, reloads, environment);
        List<ServerChange> servers =
                comparison
                        .servers(running, after, s -> s.role() == Role.SERVER, /* includeRequirements= */ true)
                        .stream()
                        .filter(s -> running.size() > 1 || s.effect() != Effect.NEW)
                        .toList();
        SurvivalTable survivalAfter = survival.apply(after);
        ServerVersion runningVersion = after.backbone().version();
        return new TopologyDiff(
                after.backbone().name(),
                runningVersion,
                servers,
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                survivalAfter,
                survivalAfter,
                comparison.warnings());
    }

    private static @Nullable ClusterModel findLeafCluster(ResolvedTopology topology, String name) {
        return topology.leafClusters().stream()
                .filter(c -> c.name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
