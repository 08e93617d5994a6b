package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;

import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Staleness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a plan that no longer fits the cluster, before {@code apply} changes anything. */
record StalePlanCheck(
        TopologyComparison comparison,
        Plan plan,

        LiveTopology topology,
        ApplyBackups backups,
        ClusterSnapshot snapshot,
        StalePlanRefusal refusal) {

    /**
     * Refuses to replace a server configuration that somebody changed after the plan was created.
     *
     * @param journal the progress that the journal records
     * @param observed the progress of a run whose journal is missing
     */
    void checkConfigurations(Progress journal, Progress observed) throws ApplyFailure {
        Set<ServerName> configured = configuredServers(journal);
        List<ObservedConfiguration> pending = plan.scenario().observed().stream()
                .filter(configuration -> !configured.contains(configuration.server()))
                .toList();
        if (!pending.isEmpty()) {
            Map<ServerName, LiveMatch> matches = LiveMatch.of(
                    comparison, snapshot, topology.withCurrentNames(snapshot).topology());
            refuseIfChanged(
                    new ConfigurationDrift(snapshot, matches, configuredServers(observed)).findChanges(pending));
        }
    }

    /** The servers that were given their new configuration, or were about to get it. */
    private Set<ServerName> configuredServers(Progress progress) {
        return plan.steps().stream()
                .filter(step -> step.action().is(CONFIGURES_SERVER)
                        && (progress.wasCalled(step.id()) || progress.isDone(step.id())))
                .flatMap(step -> Stream.ofNullable(step.action().server()))
                .collect(Collectors.toSet());
    }

    /**
     * Checks a plan that has not begun: planning again must give the same steps.
     *
     * @return the reason why nothing is left to do; empty if the plan is to be applied
     */
    Optional<String> checkNewRun() throws ApplyFailure {
        PlanResult replanned = planAgain();
        if (replanned instanceof PlanResult.NothingToDo nothing) {
            return Optional.of(nothing.why());
        }
        if (replanned instanceof PlanResult.Refused refused) {
            throw refusal.ofRefusals(refused.reasons());
        }
        List<String> differences =
                describe(Staleness.findDifferences(plan, ((PlanResult.Planned) replanned).plan(), snapshot));
        if (!differences.isEmpty()) {
            throw refusal.ofDifferences(differences);
        }
        return Optional.empty();
    }

    /**
     * Checks a plan that resumes without its journal. The planner gives other steps for a half-changed cluster, or
     * none, so only greater risks count.
     */
    void checkResumedRun() throws ApplyFailure {
        if (planAgain() instanceof PlanResult.Planned replanned) {
            refuseIfChanged(describe(Staleness.findGreaterRisks(plan, replanned.plan())));
        }
    }

    private PlanResult planAgain() {
        var input = new PlanInput(
                topology.topology(),
                plan.topology(),
                snapshot,
                new SnapshotCodec().fingerprint(snapshot),
                plan.strategy().technique(),
                backups.plannedBackups(),
                List.of());
        return Planner.plan(input.withoutCredentialsFor(plan.accountsWithoutCredentials()), plan.scenario());
    }

    private static List<String> describe(List<Staleness.Difference> differences) {
        return differences.stream().map(Staleness.Difference::text).toList();
    }

    private static void refuseIfChanged(List<String> changes) throws ApplyFailure {
        if (!changes.isEmpty()) {
            throw ApplyFailure.stale(Reason.PLAN_STALE, changes);
        }
    }
}
