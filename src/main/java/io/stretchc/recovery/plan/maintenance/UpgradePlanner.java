package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.KnownReleases;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import io.stretchc.release.Upgrades;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans how all servers are restarted with another release: one at a time, site by site, and the meta leader last. A leader of 2.15 blocks changes of streams that are led by a server of 2.14, and the other way round nothing is blocked (2.14.10 and 2.15.3). Where two releases may not run side by side, all servers run one between them first.
 */
public final class UpgradePlanner extends AbstractScenarioPlanner {
    private static final int MOST_CONSUMERS = 1000;

    private final ServerVersion target;
    private final boolean guarded;
    private final SortedMap<ServerName, ServerVersion> versions = new TreeMap<>();
    private final RollingRestart restarts;

    public UpgradePlanner(PlanningContext facts, Scenario.Upgrade scenario) {
        super(facts, scenario, ReturningServers.NONE, ReturningServers.NONE.natives(facts));
        target = scenario.to();
        guarded = scenario.direct() && !Upgrades.runTogether(facts.version, target);
        facts.reachableServers.forEach((name, state) -> versions.put(name, state.version()));
        facts.serversWithoutJetStream.forEach((name, state) -> versions.put(name, state.version()));
        restarts = new RollingRestart(facts, steps, facts.reachableServers.keySet());
    }

    @Override
    public PlanResult way() {
        if (versions.values().stream().allMatch(target::equals)) {
            return new PlanResult.NothingToDo("All servers run nats-server " + target + ".");
        }
        steps.census(facts.reachableServers.keySet());
        List<ServerVersion> path = guarded ? List.of(target) : Upgrades.path(facts.version, target);
        restart(() -> path.forEach(this::all));
        warnings();
        return end(
                true,
                "All servers answer, and every stream keeps its quorum while one of them restarts. So they are"
                        + " restarted one at a time."
                        + (path.size() == 1
                                ? ""
                                : " nats-server " + target + " must not run beside " + facts.version + ": "
                                        + Upgrades.harm(facts.version, target).orElseThrow()
                                        + ". So all servers run " + path.get(0) + " first."),
                "All servers run nats-server " + target + ".");
    }

    /** Restarts all servers that run an older release. */
    private void all(ServerVersion version) {
        restarts.each(
                versions.keySet().stream()
                        .filter(n -> Upgrades.isUpgrade(versions.getOrDefault(n, version), version))
                        .toList(),
                "-" + version,
                "The meta leader gets its new release last: one of 2.15 blocks changes of streams that a server of"
                        + " 2.14 leads.",
                (server, others) -> restart(server, others, version));
    }

    private void restart(ServerName server, List<ServerName> others, ServerVersion version) {
        ServerModel model = Objects.requireNonNull(facts.model(server).orElse(null));
        var action = new UpgradeServer(server, model.role(), versions.getOrDefault(server, version), version, guarded);
        steps.upgrade(model, action, others)
                .because("It is away for some seconds. The next server follows when this one is "
                        + (facts.serversWithoutJetStream.containsKey(server)
                                ? "back."
                                : "current again, with all its streams."));
        versions.put(server, version);
    }

    @Override
    public void decide() {
        if (KnownReleases.skips(target)) {
            refuse(Reason.VERSIONS, """
                    There is no nats-server %s.

                    The releases next to it are %s.""", target, KnownReleases.nextTo(target));
            return;
        }
        versions.values().stream()
                .filter(v -> Upgrades.isUpgrade(target, v))
                .max(Comparator.naturalOrder())
                .ifPresent(newer -> refuse(Reason.VERSIONS, """
                        A server runs nats-server %s, which is newer than %s, and an older release may not be able to
                        read what a newer one has stored.

                        Name a release that is not older, such as %s.""", newer, target, newer));
    }

    private void warnings() {
        warnOf("""
                %s [has|have] one replica each, and cannot be used for some seconds while its server
                restarts.""", facts.streamNames(f -> f.replicas() == 1));
        warn(begins(ServerFact.UNKNOWN_FIELDS_REFUSED), """
                From nats-server %s on, a request to JetStream with an unknown field is refused. Servers of 2.11 log such
                requests: look for `Invalid JetStream request`, and update these clients
                first.""", ServerFact.UNKNOWN_FIELDS_REFUSED.since());
        warn(begins(ServerFact.WILDCARD_SUBSCRIPTIONS_COVERED), """
                Clients can lose subscriptions: nats-server %s refuses a wildcard subscription that the user's allow list
                does not cover completely, such as `foo.>` where `foo.*` is allowed. Widen such permissions
                first.""", target);
        List<String> crowded = facts.streamNames(f -> f.stream().consumers().size() >= MOST_CONSUMERS
                && f.stream().config().limit("max_consumers") == 0);
        if (begins(ServerFact.CONSUMERS_LIMITED) && !crowded.isEmpty()) {
            ServerVersion between = Upgrades.path(facts.version, target).get(0);
            String next = ServerFact.CONSUMER_LIMIT_CHANGES.isTrueFor(facts.version)
                    ? "Set a higher `max_consumers` first."
                    : Messages.text("""
                            nats-server %s does not change `max_consumers`, but %s does: upgrade to that release, set a higher
                            `max_consumers`, and only then upgrade to
                            %s.""", facts.version, between, target);
            warn("""
                    %s [has|have] %s consumers or more, and nats-server %s refuses further ones.
                    %s""", crowded, MOST_CONSUMERS, target, next);
        }
        warn("""
                Move, scale and create no stream before the last server runs %s: between releases such a change may be blocked,
                or be lost without an error.""", target);
        String file = ShownWord.of(facts.input.source().file());
        Technique before = Technique.bestOn(facts.version);
        Technique after = Technique.bestOn(target);
        warn(before != after, """
                After the upgrade, the loss of a site needs another technique: %s instead of %s. `stretchc validate
                --server-version %s %s` says what the topology must keep ready for
                it.""", after.title(), before.title(), target, file);
        String flag = !guarded
                ? ""
                : " Then remove the feature flag: `stretchc plan converge --restart " + file
                        + "` restarts the servers once more, one at a time.";
        warn("""
                When all is done, set `server_version: %s` in the topology, and compile it again: the configurations stay as they
                are until then.%s""", target, flag);
    }

    /** Returns whether the upgrade makes it true. */
    private boolean begins(ServerFact fact) {
        return !fact.isTrueFor(facts.version) && fact.isTrueFor(target);
    }
}
