package io.stretchc.recovery.plan.maintenance;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.context.DerivedStandIns;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StrandedServer;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.VersionWarning;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.Rollbacks;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import io.stretchc.release.Upgrades;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans a rolling upgrade of nats-server, or its rollback.
 *
 * <ol>
 *   <li>Check that all servers are reachable.
 *   <li>Give streams with two replicas a third, so that they accept writes during the restarts.
 *   <li>Restart the servers with the new version in the order of {@link RollingRestart}. The meta leader comes last: a
 *       2.15 leader blocks changes of streams that a 2.14 server leads, but not vice versa (2.14.10 and 2.15.3). If the
 *       two versions must not run side by side, there is first a round with a version between them. For
 *       the same reason, a rollback makes its first server the meta leader.
 *   <li>Scale those streams back, move leaders to their preferred sites, and verify the cluster.
 * </ol>
 */
public final class UpgradePlanner extends AbstractScenarioPlanner {
    /** The limit that versions with {@link ServerFact#CONSUMERS_LIMITED} apply to streams without their own. */
    private static final int DEFAULT_MAX_CONSUMERS = 1000;

    private final ServerVersion target;

    /** Whether the intermediate version is skipped, which needs a feature flag while the versions are mixed. */
    private final boolean usesFeatureFlag;

    /** The version of each server after the steps so far. */
    private final SortedMap<ServerName, ServerVersion> versions = new TreeMap<>();

    /** Present if a server runs a newer version than the target. */
    private final Optional<RollbackChecks> rollback;

    private final Optional<ServerModel> stranded;

    public UpgradePlanner(PlanningContext context, Scenario.Upgrade scenario) {
        super(context, scenario, context.reachableMemberTags());
        target = scenario.to();
        stranded = findStrandedServer(context, target);
        context.reachableServers().forEach((name, state) -> versions.put(name, state.version()));
        context.serversWithoutJetStream().forEach((name, state) -> versions.put(name, state.version()));
        rollback = versions.values().stream()
                .filter(running -> Upgrades.isUpgrade(target, running))
                .max(Comparator.naturalOrder())
                .map(newest -> new RollbackChecks(context, newest, target));
        usesFeatureFlag = scenario.direct() && rollback.isEmpty() && !Upgrades.areCompatible(context.version(), target);
    }

    /**
     * Returns the server that an interrupted upgrade may have left down. A plan that undoes or completes the upgrade
     * restarts it first. One that would begin an upgrade has no such server, and is refused.
     */
    public static Optional<ServerModel> findStrandedServer(PlanningContext context, ServerVersion target) {
        boolean wouldBegin =
                context.runningVersions().stream().allMatch(running -> Upgrades.isUpgrade(running, target));
        return wouldBegin ? Optional.empty() : StrandedServer.find(context);
    }

    @Override
    protected List<ServerName> serversExpectedToBeDown() {
        return ServerModel.names(stranded.stream().toList());
    }

    @Override
    protected void decide() {
        if (KnownVersions.wasSkipped(target)) {
            findings.refuse(Reason.NO_SUCH_VERSION, """
                nats-server %s does not exist.

                The nearest versions are %s.""", target, KnownVersions.neighboursOf(target));
            return;
        }
        rollback.ifPresent(checks -> checks.findRefusals().forEach(findings::addRefusal));
        if (context.unloaded().servers().stream().anyMatch(server -> target.equals(versions.get(server)))) {
            findings.addRefusal(context.refuseForUnloadedReplicas());
        }
        if (usesFeatureFlag && !Upgrades.allowsDirectUpgradeTo(target)) {
            findings.refuse(Reason.VERSIONS, """
                A direct upgrade could crash the servers that still run %s. It needs a feature flag that nats-server
                has announced to remove by %s.

                Plan the upgrade without `--direct`.""", context.version(), target);
        }
        if (Technique.bestOn(target) != Technique.STAND_INS) {
            DerivedStandIns.refuseUnlessDeclared(
                            context, "For nats-server " + target + ", stretchc derives no stand-ins")
                    .ifPresent(findings::addRefusal);
        }
        List<ServerModel> closed = context.cluster().servers().stream()
                .filter(server -> server.rejectsAllClientsOn(target))
                .toList();
        if (!closed.isEmpty()) {
            findings.refuse(Reason.VERSIONS, """
                %s would reject every client after the upgrade. On nats-server %s, that is the meaning of a
                `max_connections` below 1.

                Set `max_connections: 2147483647` in the topology. The plan then changes it before the upgrade.""", ServerModel.names(closed), target);
        }
    }

    @Override
    protected PlanResult buildSteps() {
        String nothingToDoReason = "All servers run nats-server " + target + ".";
        if (stranded.isEmpty() && versions.values().stream().allMatch(target::equals)) {
            return new PlanResult.NothingToDo(nothingToDoReason);
        }
        steps.cluster()
                .addPreflightCheck(Lists.without(context.reachableServers().keySet(), serversExpectedToBeDown()));
        List<ServerVersion> rounds =
                versions.values().stream().allMatch(target::equals) ? List.of(target) : findRounds();
        stranded.ifPresent(server -> restartStranded(server, rollback.isPresent() ? rounds.get(0) : target));
        awaitMovesUnderWay();
        var members = new TreeSet<>(context.reachableServers().keySet());
        members.addAll(serversExpectedToBeDown());
        var rollingRestart = new RollingRestart(context, steps, members);
        withThirdReplicas(() -> rounds.forEach(version -> {
            rollBackNewerServers(rollingRestart, version);
            upgradeOlderServers(rollingRestart, version);
        }));
        leaveUnrecoveredStreamsToOwners();
        warnAboutClients();
        warnAboutConsumerLimit();
        warnAboutOperations();
        rollback.ifPresent(checks -> checks.findWarnings().forEach(findings::warn));
        return finishWithLeadersAndVerification(LeaderScope.ALL, describeStrategy(rounds), nothingToDoReason);
    }

    /** The version that the server has is unknown. One that others run is the best guess of what to go back to. */
    private void restartStranded(ServerModel server, ServerVersion version) {
        ServerVersion other = context.runningVersions().stream()
                .filter(running -> !running.equals(version))
                .findFirst()
                .orElse(version);
        steps.servers()
                .upgradeUnreachable(
                        server, new UpgradeServer(server.name(), server.role(), other, version, usesFeatureFlag))
                .addWithReason(StrandedServer.explainRestart(server.name(), context));
        awaitStreamsAfterAbsence();
        versions.put(server.name(), version);
    }

    private List<ServerVersion> findRounds() {
        if (rollback.isPresent()) {
            return Rollbacks.path(rollback.get().newest(), target);
        }
        return usesFeatureFlag ? List.of(target) : Upgrades.path(context.version(), target);
    }

    private void rollBackNewerServers(RollingRestart rollingRestart, ServerVersion version) {
        List<ServerName> newerServers = versions.keySet().stream()
                .filter(server -> Upgrades.isUpgrade(version, Objects.requireNonNull(versions.get(server))))
                .toList();
        String leaderReason = "A server with the older version leads the meta group, so that all servers understand"
                + " its changes to streams.";
        rollingRestart.restartWithLeaderFirst(
                newerServers, "-" + version, leaderReason, (server, others) -> upgradeServer(server, others, version));
    }

    /** A server that already runs the target of a rollback stays on it during a round with a newer version. */
    private void upgradeOlderServers(RollingRestart rollingRestart, ServerVersion version) {
        if (Upgrades.isUpgrade(target, version)) {
            return;
        }
        List<ServerName> olderServers = versions.entrySet().stream()
                .filter(entry -> Upgrades.isUpgrade(entry.getValue(), version))
                .map(Map.Entry::getKey)
                .toList();
        String leaderReason = "The meta leader is upgraded last, because a 2.15 meta leader blocks changes to streams"
                + " that a 2.14 server leads.";
        rollingRestart.restartWithLeaderLast(
                olderServers, "-" + version, leaderReason, (server, others) -> upgradeServer(server, others, version));
    }

    private void upgradeServer(ServerName server, List<ServerName> serversThatMustBeUp, ServerVersion version) {
        ServerModel model = context.runningModel(server).orElseThrow();
        var action = new UpgradeServer(
                server, model.role(), Objects.requireNonNull(versions.get(server)), version, usesFeatureFlag);
        String ready = context.serversWithoutJetStream().containsKey(server)
                ? "up again."
                : "current again on all its streams.";
        steps.servers()
                .upgrade(model, action, serversThatMustBeUp)
                .addWithReason(
                        "The server restarts. The next one is " + describeChange() + " when this one is " + ready);
        versions.put(server, version);
    }

    private String describeChange() {
        return rollback.isPresent() ? "rolled back" : "upgraded";
    }

    private String describeStrategy(List<ServerVersion> rounds) {
        String approach =
                "Rolling restart: servers are " + describeChange() + " one at a time, so that every quorum is kept.";
        if (rounds.size() == 1) {
            return approach;
        }
        if (rollback.isPresent()) {
            return approach + " nats-server " + target + " is not known to take over from "
                    + rollback.get().newest() + ". The servers are therefore rolled back to " + rounds.get(0)
                    + " first.";
        }
        return approach + " nats-server " + target + " cannot run alongside " + context.version() + ": "
                + Upgrades.describeIncompatibility(context.version(), target).orElseThrow()
                + ". All servers are therefore upgraded to "
                + rounds.get(0)
                + " first.";
    }

    private void warnAboutClients() {
        List<StreamId> singleReplicaStreams = context.streamIds(stream -> stream.replicas() == 1);
        if (!singleReplicaStreams.isEmpty()) {
            findings.warn(new AvailabilityWarning.RestartInterruptsSingleReplica(singleReplicaStreams));
        }
        if (isIntroducedByUpgrade(ServerFact.UNKNOWN_FIELDS_REFUSED)) {
            findings.warn(new VersionWarning.UnknownFieldsRefused());
        }
        if (isIntroducedByUpgrade(ServerFact.WILDCARD_SUBSCRIPTIONS_COVERED)) {
            findings.warn(new VersionWarning.WildcardSubscriptionsRefused(target));
        }
    }

    private void warnAboutConsumerLimit() {
        List<StreamId> atLimit =
                context.streamIds(stream -> stream.state().consumers().size() >= DEFAULT_MAX_CONSUMERS
                        && stream.state().config().parsed().maxConsumers() == 0);
        if (atLimit.isEmpty() || !isIntroducedByUpgrade(ServerFact.CONSUMERS_LIMITED)) {
            return;
        }
        findings.warn(
                new VersionWarning.ConsumerLimitReached(atLimit, DEFAULT_MAX_CONSUMERS, context.version(), target));
    }

    private void warnAboutOperations() {
        findings.warn(new VersionWarning.NoChangesDuringUpgrade(target));
        String topologyFile = context.input().source().file();
        Technique oldTechnique = Technique.bestOn(context.version());
        Technique newTechnique = Technique.bestOn(target);
        if (oldTechnique != newTechnique) {
            findings.warn(
                    new VersionWarning.RecoveryTechniqueChanges(oldTechnique, newTechnique, target, topologyFile));
        }
        if (!target.equals(context.cluster().version())) {
            findings.warn(new FollowUpWarning.SetVersionAfterUpgrade(target));
        }
    }

    private boolean isIntroducedByUpgrade(ServerFact fact) {
        return !fact.isTrueFor(context.version()) && fact.isTrueFor(target);
    }
}
