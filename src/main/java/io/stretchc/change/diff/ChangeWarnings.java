package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.converge.ForeseenRefusals;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.planning.ReplacementPlanner;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.Rollbacks;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the warnings that a reviewer must read before a change is applied. */
final class ChangeWarnings {
    private static final Pattern ADDRESS_SETTINGS =
            Pattern.compile("((cluster|leafnodes|gateway|websocket)\\.)?(listen|advertise)|client_advertise");

    private final List<Warning> warnings = new ArrayList<>();

    /** What the replacements of streams need of the servers. */
    record Replacements(List<HiddenStream> hidden, FormerAccounts formerAccounts) {}

    private ChangeWarnings() {}

    static List<Warning> of(
            TopologyComparison comparison,
            ResolvedTopology before,
            ResolvedTopology after,
            List<ServerChange> servers,
            List<TopologyDiff.Accounts> accounts,
            List<StreamChange> streams,
            Replacements replacements) {
        MeasuredEffects effects = comparison.effectsOn(after);
        var collector = new ChangeWarnings();
        after.clusters()
                .forEach(cluster ->
                        collector.warnings.addAll(EncryptionChanges.findObstacles(effects, after, cluster, servers)));
        List<ServerName> refilled = comparison.findRefilledServers(servers, after);
        if (!refilled.isEmpty() && collector.warnings.isEmpty()) {
            collector.add(new SettingWarning.StoresReplaced(refilled));
        }
        StreamsAtRisk.of(
                        effects,
                        before,
                        after,
                        servers,
                        replacements.formerAccounts().findRetired())
                .forEach(s -> collector.warnings.add(s.toWarning()));
        collector.warnings.addAll(ClusterChanges.warnings(before, after));
        collector.checkClusterSettings(before, after);
        collector.checkMembership(servers);
        List<IntermediateStages.Stage> stages = collector.checkStages(
                new IntermediateStages(comparison, after, before, server -> Optional.empty()).derive(servers),
                after,
                replacements);
        new RetiredAccountChanges(comparison, before, after)
                .findRefusal(replacements.formerAccounts(), stages, servers)
                .ifPresent(refusal -> collector.add(RefusedChange.of(new ForeseenRefusals.Foreseen(null, refusal))));
        after.leafClusters()
                .forEach(cluster -> collector.warnings.addAll(new StagedChanges(effects, cluster, servers).warnings()));
        collector.checkSharedAddresses(servers, after.backbone());
        collector.checkUnknownEffects(effects.findUnknown(servers));
        Warning.ofNewSecretFiles(before.backbone(), after.backbone()).ifPresent(collector.warnings::add);
        collector.checkAddressVariables(before.backbone(), after);
        collector.checkAddresses(servers);
        collector.checkLimits(servers, accounts);
        collector.checkPermissions(accounts);
        collector.checkStreams(streams);
        collector.checkInterest(streams, after);
        return collector.warnings;
    }

    /** Returns the warnings for a change of an observed cluster. */
    static List<Warning> of(
            MeasuredEffects effects,
            ClusterSnapshot snapshot,
            ResolvedTopology after,
            List<ServerChange> servers,
            List<StreamChange> streams) {
        var collector = new ChangeWarnings();
        StreamsAtRisk.of(
                        effects,
                        snapshot,
                        after,
                        servers,
                        new ReplacementPlanner(after, snapshot)
                                .findFormerAccounts()
                                .findRetired())
                .forEach(s -> collector.warnings.add(s.toWarning()));
        collector.warnings.addAll(ClusterChanges.warnings(snapshot, after));
        collector.checkMembership(servers);
        collector.checkImmutableSettings(streams, snapshot.oldestVersion().orElse(null));
        collector.checkStreams(streams);
        collector.checkInterest(streams, after);
        return collector.warnings;
    }

    /** Returns the stages before the one with the declared configurations. */
    private List<IntermediateStages.Stage> checkStages(
            IntermediateStages.Result way, ResolvedTopology after, Replacements replacements) {
        way.obstacles().forEach(obstacle -> add(RefusedChange.of(obstacle)));
        List<String> kept = replacements.formerAccounts().findKept();
        var stages = new ArrayList<>(
                way.stages().stream().map(stage -> stage.keeping(kept)).toList());
        if (!replacements.hidden().isEmpty() || !kept.isEmpty()) {
            stages.add(new IntermediateStages.Stage(
                    IntermediateConfiguration.hiding(replacements.hidden()).keeping(kept),
                    ServerModel.names(after.backbone().servers())));
        }
        if (!stages.isEmpty()) {
            add(new RouteWarning.StagesNeeded(stages));
        }
        return stages;
    }

    /** A replacement in the next generation has the address of a server that is gone. */
    private void checkSharedAddresses(List<ServerChange> servers, ClusterModel backbone) {
        servers.stream()
                .filter(server -> server.cluster().equals(backbone.name()) && !server.isNextGeneration())
                .flatMap(server -> server.describeAddressConflict().stream())
                .forEach(conflict -> add(RefusedChange.ofServers(Warning.Kind.ADDRESSES, conflict)));
    }

    private void checkImmutableSettings(List<StreamChange> streams, @Nullable ServerVersion declared) {
        ServerVersion version = declared == null ? KnownVersions.newest() : declared;
        var streamsByImmutableSetting = new TreeMap<String, List<String>>();
        streams.forEach(s -> s.settings().stream()
                .filter(c -> !PendingReplacement.isPossibleInPlan(c, version))
                .forEach(c -> streamsByImmutableSetting
                        .computeIfAbsent(c.name(), k -> new ArrayList<>())
                        .add(s.path())));
        streamsByImmutableSetting.forEach(
                (setting, names) -> add(new LimitWarning.ImmutableStreamSetting(version, setting, names)));
    }

    private void checkStreams(List<StreamChange> streams) {
        Map<List<SettingChange>, List<String>> streamsByDeletingChanges = new LinkedHashMap<>();
        for (StreamChange stream : streams) {
            List<SettingChange> deleting = stream.settings().stream()
                    .filter(c -> StreamUpdateRules.mayDeleteMessages(c, Long.MAX_VALUE, Long.MAX_VALUE))
                    .toList();
            if (!deleting.isEmpty()) {
                streamsByDeletingChanges
                        .computeIfAbsent(deleting, k -> new ArrayList<>())
                        .add(stream.path());
            }
        }
        streamsByDeletingChanges.forEach((changes, names) -> add(new DataLoss.StreamLimitsLowered(names, changes)));
        checkDeletions(streams);
    }

    private void checkInterest(List<StreamChange> streams, ResolvedTopology after) {
        Set<String> interestStreams = after.source().streams().stream()
                .filter(stream -> stream.config().retention().equals("interest"))
                .map(StreamSpec::qualifiedName)
                .collect(Collectors.toSet());
        for (StreamChange stream : streams) {
            List<ConsumerChange> narrowed = stream.consumers().stream()
                    .filter(ConsumerChange::narrowsFilter)
                    .toList();
            if (!narrowed.isEmpty() && interestStreams.contains(stream.path())) {
                add(new DataLoss.InterestNarrowed(stream.path(), narrowed));
            }
        }
    }

    private void checkDeletions(List<StreamChange> streams) {
        List<String> deleted = streams.stream()
                .filter(stream -> stream.kind() == StreamChange.Kind.DELETED)
                .map(StreamChange::path)
                .toList();
        if (!deleted.isEmpty()) {
            add(new DataLoss.StreamsDeleted(deleted));
        }
        for (StreamChange stream : streams) {
            List<ConsumerChange> reset = stream.consumers().stream()
                    .filter(consumer -> consumer.kind().losesPosition())
                    .toList();
            if (!reset.isEmpty()) {
                add(new DataLoss.ConsumerPositionsLost(stream.path(), reset));
            }
        }
    }

    private void checkAddressVariables(ClusterModel before, ResolvedTopology target) {
        ClusterModel after = target.backbone();
        var gatewayVariables = new TreeSet<String>();
        boolean changesRoutes = false;
        for (ServerModel server : after.servers()) {
            ServerModel old = before.server(server.name()).orElse(null);
            if (old == null) {
                continue;
            }
            changesRoutes |= !before.routesOf(old).equals(after.routesOf(server));
            List<GatewaySpec.Remote> oldGateways = before.gatewaysOf(old);
            after.gatewaysOf(server).stream()
                    .filter(remote -> oldGateways.stream().noneMatch(remote::hasSameHostsAs))
                    .filter(remote -> !remote.name().equals(server.cluster()))
                    .flatMap(remote -> Stream.ofNullable(RouteAuthorization.urlsVariable(server, remote)))
                    .forEach(gatewayVariables::add);
        }
        if (changesRoutes) {
            RouteAuthorization.findRoutesVariableToUpdate(target)
                    .map(FileWarning.RoutesVariableOutdated::new)
                    .ifPresent(this::add);
        }
        if (!gatewayVariables.isEmpty()) {
            add(new FileWarning.GatewayVariablesOutdated(List.copyOf(gatewayVariables)));
        }
    }

    private void checkClusterSettings(ResolvedTopology before, ResolvedTopology after) {
        String domain = Objects.requireNonNullElse(before.backbone().domain(), "");
        String newDomain = Objects.requireNonNullElse(after.backbone().domain(), "");
        if (!domain.equals(newDomain)) {
            add(new SettingWarning.DomainChanged(domain, newDomain));
        }
        String tag = before.backbone().uniqueTag().prefix();
        String newTag = after.backbone().uniqueTag().prefix();
        if (!tag.equals(newTag)) {
            add(new SettingWarning.UniqueTagChanged(tag, newTag));
        }
        ServerVersion version = before.backbone().version();
        ServerVersion newVersion = after.backbone().version();
        if (version != null && newVersion != null && !version.equals(newVersion)) {
            var change = new SettingWarning.VersionChanged(version, newVersion);
            boolean isPossible = Upgrades.isUpgrade(version, newVersion) || Rollbacks.isPossible(version, newVersion);
            add(isPossible ? change : RefusedChange.of(change));
        }
    }

    private void checkMembership(List<ServerChange> servers) {
        long renamed = count(servers, Effect.RENAMED);
        long joining = count(servers, Effect.NEW) + renamed;
        long leaving = count(servers, Effect.GONE) + renamed;
        if (renamed > 0
                && servers.stream()
                        .filter(s -> s.effect() == Effect.RENAMED)
                        .allMatch(ServerChange::isNextGeneration)) {
            add(new MembershipWarning.NextGeneration());
        } else if (renamed > 0) {
            boolean shared =
                    servers.stream().anyMatch(s -> s.sharesAddressWith().isPresent());
            add(new MembershipWarning.ServersRenamed(renamed, shared));
        } else if (joining + leaving > 1) {
            add(new MembershipWarning.SeveralMembersChange(joining, leaving));
        }
        List<ServerChange> rerouted = servers.stream()
                .filter(s -> s.effect() == Effect.RELOAD && s.changesSetting("cluster.routes"))
                .toList();
        if (leaving > 0 && !rerouted.stream().allMatch(ServerChange::changesOnlyRoutes)) {
            add(new MembershipWarning.RoutesDroppedWithOtherSettings());
        } else if (leaving > 0 && !rerouted.isEmpty()) {
            add(new MembershipWarning.RoutesDropped());
        }
    }

    private static long count(List<ServerChange> servers, Effect effect) {
        return servers.stream().filter(s -> s.effect() == effect).count();
    }

    private void checkUnknownEffects(List<String> settings) {
        if (!settings.isEmpty()) {
            add(new SettingWarning.EffectUnknown(settings));
        }
    }

    private void checkAddresses(List<ServerChange> servers) {
        List<ServerName> readdressed = servers.stream()
                .filter(s -> s.settings().stream()
                        .anyMatch(
                                j -> ADDRESS_SETTINGS.matcher(j.change().kind()).matches()))
                .map(ServerChange::name)
                .toList();
        if (!readdressed.isEmpty()) {
            add(new SettingWarning.AddressesChanged(readdressed));
        }
    }

    private void checkPermissions(List<TopologyDiff.Accounts> accounts) {
        List<String> changed = accounts.stream()
                .flatMap(cluster -> cluster.permissions().stream())
                .map(PermissionChange::account)
                .distinct()
                .toList();
        if (!changed.isEmpty()) {
            add(new SettingWarning.PermissionsChanged(changed));
        }
    }

    private void checkLimits(List<ServerChange> servers, List<TopologyDiff.Accounts> accounts) {
        Map<SettingChange, List<ServerName>> lowered = new LinkedHashMap<>();
        for (ServerChange server : servers) {
            server.settings().stream()
                    .map(ClassifiedChange::change)
                    .filter(ChangeWarnings::isLoweredLimit)
                    .forEach(c ->
                            lowered.computeIfAbsent(c, k -> new ArrayList<>()).add(server.name()));
        }
        lowered.forEach((c, names) -> add(new LimitWarning.ServerLimitLowered(c, names)));
        accounts.forEach(a -> a.settings().stream()
                .map(ClassifiedChange::change)
                .filter(ChangeWarnings::isLoweredLimit)
                .forEach(c -> add(new LimitWarning.AccountLimitLowered(c, a.cluster()))));
    }

    private static boolean isLoweredLimit(SettingChange change) {
        return change.how() == SettingChange.How.LOWERED && change.name().contains("max_");
    }

    private void add(Warning warning) {
        warnings.add(warning);
    }
}
