package io.stretchc.change.baseline;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.diff.Warning;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.DroppedSettings;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.diagnosis.ClusterDiagnosis;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds how a running cluster differs from its topology, starting from the {@link PreviousConfiguration}.
 *
 * @param target the topology, with the running stand-ins as its servers
 * @param notices receives sentences for the operator
 */
record ClusterDifferences(
        TopologyComparison comparison,
        PlanInput input,
        ClusterSnapshot snapshot,
        ResolvedTopology target,
        ChangePlanner.Hosting hosting,
        InstalledState installed,
        List<ServerName> standIns,
        List<String> notices) {
    /**
     * What differs between the running cluster and the topology.
     *
     * @param retagged servers that run with other tags than the topology gives them
     * @param leaving running servers that only the previous topology declares
     * @param dropped stream settings that only the previous topology declares
     */
    record Differences(
            List<ServerChange> servers,
            List<ServerName> retagged,
            List<Scenario.Former> leaving,
            List<DroppedSettings> dropped) {}

    static @Nullable ResolvedTopology topologyOf(PreviousConfiguration previous) {
        if (previous instanceof PreviousConfiguration.ClaimedTopology claimed) {
            return claimed.topology();
        }
        return previous instanceof PreviousConfiguration.AppliedTopology applied ? applied.topology() : null;
    }

    ResolvedTopology asItRuns(ResolvedTopology topology) {
        return asItRuns(topology, snapshot);
    }

    /** Returns a topology with the replacements and the stand-ins that run in place of its servers. */
    static ResolvedTopology asItRuns(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return RunningStandbys.withStandInsAsServers(
                ReplacementResolver.of(topology, snapshot).topology(), snapshot);
    }

    /** Names the parts of the change that no plan makes: servers of leaf clusters, and new files with secrets. */
    void noteManualChanges(ResolvedTopology previous) {
        List<ServerName> leafServers = comparison.changedLeafServers(previous, target);
        if (!leafServers.isEmpty()) {
            notices.add(Messages.format("""
                Leaf cluster servers are not in this plan: %s. Deploy their new configurations manually, one at
                a time. `stretchc diff` shows which of them need a restart.""", leafServers));
        }
        Warning.ofNewSecretFiles(previous.backbone(), target.backbone())
                .map(Warning::text)
                .ifPresent(notices::add);
    }

    /**
     * Returns the servers that the cluster has failed over from. With the previous topology, those are known; without
     * it, the routes of the running servers are the evidence.
     */
    List<ServerName> findLostServers(PreviousConfiguration previous) {
        var lost = new TreeSet<>(standIns);
        lost.addAll(
                topologyOf(previous) == null
                        ? ClusterDiagnosis.findServersEvidentlyRemoved(input)
                        : findRemovedServers(previous));
        return List.copyOf(lost);
    }

    /** An absent server that both topologies declare is not new. Starting it as a new server would empty its store. */
    List<ServerName> findRemovedServers(PreviousConfiguration previous) {
        ResolvedTopology topology = topologyOf(previous);
        List<ServerName> absentBefore = topology == null ? List.of() : absentServers(asItRuns(topology));
        return absentServers(target).stream().filter(absentBefore::contains).toList();
    }

    static Refusal refuseRemovedServers(List<ServerName> removed) {
        String site = DisplayedArgument.quote(FailureScope.encode(removed).text());

        return Refusal.of(Refusal.Reason.UNFINISHED, """
                %s [was|were] removed from the meta group, probably by a failover. The old stores may have
                messages that no other server has, so do not start these servers manually.

                To rebuild them, run `stretchc plan --rebuild %s TOPOLOGY`. If they are no longer needed,
                remove them from the topology.""", removed, site);
    }

    Differences findDifferences(
            PreviousConfiguration previous, ChangeScope scope, ServerBaseline baseline, List<ServerName> removed) {
        if (previous instanceof PreviousConfiguration.ConfigurationFiles files) {
            TopologyDiff diff = comparison.of(files.files(), target);
            notices.addAll(diff.configurationProblems());
            return new Differences(
                    baseline.changesFromFiles(files, withReportsOfStandIns(diff.servers())),
                    retaggedServers(),
                    List.of(),
                    List.of());
        }
        if (previous instanceof PreviousConfiguration.ClaimedTopology claimed) {
            ResolvedTopology running = asItRuns(claimed.topology());
            return differencesFrom(
                    claimed.topology(), baseline.changesFromTopology(claimed.name(), running, claimed.revisions()));
        }
        if (previous instanceof PreviousConfiguration.AppliedTopology applied) {
            return differencesFrom(applied.topology(), changesFromApplied(applied));
        }
        List<ServerName> absent = Lists.without(absentServers(target), removed);
        if (!absent.isEmpty()) {
            notices.add(Messages.format("""
                %s will be added as [a new server with an empty store|new servers with empty stores]. If a
                failover removed [it|them], do not apply this plan: use `stretchc plan --rebuild SITE` instead.""", absent));
        }
        noteManualStops(scope.filter(undeclaredServers()));
        List<ServerChange> reported = comparison.servers(snapshot, target);
        if (installed.files().isEmpty()) {
            return new Differences(reported, List.of(), List.of(), List.of());
        }
        return new Differences(
                baseline.changesFromHosts(installed.files(), installed.compareFiles(comparison, target), reported),
                retaggedServers(),
                installed.undeclared(),
                List.of());
    }

    /** Each server gets the largest change that any of the topologies it may run needs. */
    private List<ServerChange> changesFromApplied(PreviousConfiguration.AppliedTopology applied) {
        var changes = new LinkedHashMap<ServerName, ServerChange>();
        comparison.servers(asItRuns(applied.topology()), target).forEach(change -> changes.put(change.name(), change));
        applied.begun().stream()
                .flatMap(begun -> comparison.servers(asItRuns(begun), target).stream())
                .filter(change -> change.effect() == Effect.RELOAD || change.effect() == Effect.RESTART)
                .forEach(change -> changes.computeIfPresent(
                        change.name(),
                        (name, known) -> known.effect().compareTo(change.effect()) < 0 ? change : known));
        return List.copyOf(changes.values());
    }

    /** The files of a cluster have no configuration of a stand-in, so its own report counts. */
    private List<ServerChange> withReportsOfStandIns(List<ServerChange> changes) {
        if (standIns.isEmpty()) {
            return changes;
        }
        return Stream.concat(
                        changes.stream().filter(change -> !standIns.contains(change.name())),
                        comparison.servers(snapshot, target).stream()
                                .filter(change -> standIns.contains(change.name())))
                .toList();
    }

    private Differences differencesFrom(ResolvedTopology previous, List<ServerChange> changes) {
        return new Differences(
                changes,
                retaggedServers(),
                findLeavingServers(asItRuns(previous).backbone()),
                DroppedSettings.between(previous, target));
    }

    /** Returns the declared servers that neither run nor are peers of the meta group. */
    List<ServerName> absentServers(ResolvedTopology topology) {
        return ServerModel.names(topology.backbone().voters()).stream()
                .filter(name ->
                        snapshot.server(name).isEmpty() && !snapshot.meta().mayHaveMember(name))
                .toList();
    }

    List<ServerName> undeclaredServers() {
        return snapshot.ownClusterServers().stream()
                .map(ServerState::name)
                .filter(name ->
                        target.backbone().all().noneMatch(model -> model.name().equals(name)))
                .toList();
    }

    /** Returns the servers that run with other tags than the topology gives them, such as drained ones. */
    List<ServerName> retaggedServers() {
        return target.backbone().servers().stream()
                .filter(model -> input.snapshot()
                        .server(model.name())
                        .filter(server -> !server.isGreetingOnly() && !Tag.areEquivalent(server.tags(), model.tags()))
                        .isPresent())
                .map(ServerModel::name)
                .toList();
    }

    /** Lifecycle commands cannot stop a server whose host no topology names. */
    void noteManualStops(List<ServerName> leaving) {
        if (!leaving.isEmpty() && target.source().lifecycle().kind() == Lifecycle.Kind.COMMAND) {
            notices.add(Messages.format("""
                Stopping %s will be a manual step, because the topology no longer has [its host|their hosts]. To
                automate it, pass the previous topology with `--from OLD`.""", leaving));
        }
    }

    /** Describes the running servers that only the previous topology declares, so that a driver can stop them. */
    List<Scenario.Former> findLeavingServers(ClusterModel previous) {
        if (hosting == ChangePlanner.Hosting.LOCAL) {
            return List.of();
        }
        var membership = new MembershipView(previous, snapshot);
        return membership.responding().stream()
                .filter(server ->
                        target.backbone().all().noneMatch(model -> model.name().equals(server.name())))
                .flatMap(server -> membership.declarationOf(server).stream())
                .filter(model -> model.site() != null)
                .map(model -> new Scenario.Former(
                        model.name(),
                        model.role(),
                        Objects.requireNonNull(model.site()),
                        model.host(),
                        model.storeDir(),
                        comparison
                                .compiler()
                                .servers(previous, model::equals)
                                .get(0)
                                .text()))
                .toList();
    }
}
