package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.context.DerivedStandIns;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.KnownVersions;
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

/**
 * Plans a rolling upgrade of nats-server.
 *
 * <ol>
 *   <li>Check that all servers are reachable.
 *   <li>Give streams with two replicas a third, so that they accept writes during the restarts.
 *   <li>Restart the servers with the new version in the order of {@link RollingRestart}. The meta leader comes last: a
 *       2.15 leader blocks changes of streams that a 2.14 server leads, but not vice versa (2.14.10 and 2.15.3). If the
 *       two versions must not run side by side, there is first a round with a version between them.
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

    public UpgradePlanner(PlanningContext context, Scenario.Upgrade scenario) {
        super(context, scenario, context.reachableMemberTags());
        target = scenario.to();
        usesFeatureFlag = scenario.direct() && !Upgrades.areCompatible(context.version(), target);
        context.reachableServers().forEach((name, state) -> versions.put(name, state.version()));
        context.serversWithoutJetStream().forEach((name, state) -> versions.put(name, state.version()));
    }

    @Override
    protected void decide() {
        if (KnownVersions.wasSkipped(target)) {
            findings.refuse(Reason.NO_SUCH_VERSION, """
                nats-server %s does not exist.

                The nearest versions are %s.""", target, KnownVersions.neighboursOf(target));
            return;
        }
        Optional<ServerVersion> newer = versions.values().stream()
                .filter(running -> Upgrades.isUpgrade(target, running))
                .max(Comparator.naturalOrder());
        if (newer.isPresent()) {
            findings.refuse(Reason.DOWNGRADE, """
                Downgrades are not supported. A server runs nats-server %s, and %s may not be able to read its
                store.

                Pass version %s or later.""", newer.get(), target, newer.get());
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

                Set `max_connections: 2147483647`, and apply that change first.""", ServerModel.names(closed), target);
        }
    }

    @Override
    protected PlanResult buildSteps() {
        String nothingToDoReason = "All servers run nats-server " + target + ".";
        if (versions.values().stream().allMatch(target::equals)) {
            return new PlanResult.NothingToDo(nothingToDoReason);
        }
        steps.cluster().addPreflightCheck(context.reachableServers().keySet());
        awaitMovesUnderWay();
        List<ServerVersion> rounds = usesFeatureFlag ? List.of(target) : Upgrades.path(context.version(), target);
        var rollingRestart =
                new RollingRestart(context, steps, context.reachableServers().keySet());
        withThirdReplicas(() -> rounds.forEach(version -> upgradeOlderServers(rollingRestart, version)));
        leaveUnrecoveredStreamsToOwners();
        warnAboutClients();
        warnAboutConsumerLimit();
        warnAboutOperations();
        return finishWithLeadersAndVerification(LeaderScope.ALL, describeStrategy(rounds), nothingToDoReason);
    }

    private void upgradeOlderServers(RollingRestart rollingRestart, ServerVersion version) {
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
                .addWithReason("The server restarts. The next one is upgraded when this one is " + ready);
        versions.put(server, version);
    }

    private String describeStrategy(List<ServerVersion> rounds) {
        String approach = "Rolling restart: servers are upgraded one at a time, so that every quorum is kept.";
        if (rounds.size() == 1) {
            return approach;
        }
        return approach + " nats-server " + target + " cannot run alongside " + context.version() + ": "
                + Upgrades.describeIncompatibility(context.version(), target).orElseThrow()
                + ". All servers are therefore upgraded to "
                + rounds.get(0)
                + " first.";
    }

    private void warnAboutClients() {
        List<String> singleReplicaStreams = context.streamPaths(stream -> stream.replicas() == 1);
        if (!singleReplicaStreams.isEmpty()) {
            findings.warn(WarningKind.STREAM_INTERRUPTED, """
                %s [has|have] only one replica, and will be unavailable for a few seconds while its server
                restarts.""", singleReplicaStreams);
        }
        if (isIntroducedByUpgrade(ServerFact.UNKNOWN_FIELDS_REFUSED)) {
            findings.warn(WarningKind.UNKNOWN_FIELDS_REFUSED, """
                From nats-server %s, JetStream requests with unknown fields are rejected. Search the logs of
                your 2.11 servers for `Invalid JetStream request`, and update those clients first.""", ServerFact.UNKNOWN_FIELDS_REFUSED.since());
        }
        if (isIntroducedByUpgrade(ServerFact.WILDCARD_SUBSCRIPTIONS_COVERED)) {
            findings.warn(WarningKind.WILDCARD_SUBSCRIPTIONS_REFUSED, """
                Clients can lose subscriptions: nats-server %s rejects a wildcard subscription that the user's
                allow list only partly covers, such as `foo.>` where `foo.*` is allowed. Widen such permissions
                first.""", target);
        }
    }

    private void warnAboutConsumerLimit() {
        List<String> atLimit =
                context.streamPaths(stream -> stream.state().consumers().size() >= DEFAULT_MAX_CONSUMERS
                        && stream.state().config().parsed().maxConsumers() == 0);
        if (atLimit.isEmpty() || !isIntroducedByUpgrade(ServerFact.CONSUMERS_LIMITED)) {
            return;
        }
        String remedy = "Set a higher `max_consumers` first.";
        if (!ServerFact.CONSUMER_LIMIT_CHANGES.isTrueFor(context.version())) {
            ServerVersion intermediate =
                    Upgrades.path(context.version(), target).get(0);
            remedy = Messages.format("""
                nats-server %s cannot change `max_consumers`. Upgrade to %s first, raise `max_consumers`, then
                upgrade to %s.""", context.version(), intermediate, target);
        }
        findings.warn(WarningKind.CONSUMER_LIMIT_REACHED, """
                %s [has|have] %s or more consumers, and nats-server %s rejects new ones beyond that limit. %s""", atLimit, DEFAULT_MAX_CONSUMERS, target, remedy);
    }

    private void warnAboutOperations() {
        findings.warn(WarningKind.NO_CHANGES_DURING_PLAN, """
                Do not create, move or scale streams until all servers run %s. With mixed versions, such a
                change can block or be silently lost.""", target);
        String topologyFile = DisplayedArgument.quote(context.input().source().file());
        Technique oldTechnique = Technique.bestOn(context.version());
        Technique newTechnique = Technique.bestOn(target);
        if (oldTechnique != newTechnique) {
            findings.warn(
                    WarningKind.RECOVERY_TECHNIQUE_CHANGES,
                    """
                After the upgrade, a site failover uses another technique: %s instead of %s. Check that the
                topology is ready for it: `stretchc validate --server-version %s %s`.""",
                    newTechnique.title(),
                    oldTechnique.title(),
                    target,
                    topologyFile);
        }
        String flagAdvice = usesFeatureFlag
                ? " Then remove the feature flag with another rolling restart: `stretchc plan --restart " + topologyFile
                        + "`."
                : "";
        findings.warn(WarningKind.TOPOLOGY_UPDATE_NEEDED, """
                After this plan, set `server_version: %s` in the topology and compile it.%s""", target, flagAdvice);
    }

    private boolean isIntroducedByUpgrade(ServerFact fact) {
        return !fact.isTrueFor(context.version()) && fact.isTrueFor(target);
    }
}
