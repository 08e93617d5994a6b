package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;
import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;

import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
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
        PlanTopology source,
        LiveTopology topology,
        ApplyBackups backups,
        ClusterSnapshot snapshot) {
    private static final int MAX_LISTED_CHANGES = 8;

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
            var text = new StringBuilder(
                    "The plan does not fit the present state of the cluster." + describeUnreachableServers());
            for (Refusal reason : refused.reasons()) {
                text.append("\n  ").append(reason.problem()).append(' ').append(reason.remedy());
            }
            throw ApplyFailure.refused(Reason.PLAN_NO_LONGER_POSSIBLE, "%s", text);
        }
        refuseIfDifferent(Staleness.findDifferences(plan, ((PlanResult.Planned) replanned).plan(), snapshot));
        return Optional.empty();
    }

    /**
     * Checks a plan that resumes without its journal. The planner gives other steps for a half-changed cluster, or
     * none, so only greater risks count.
     */
    void checkResumedRun() throws ApplyFailure {
        if (planAgain() instanceof PlanResult.Planned replanned) {
            refuseIfDifferent(Staleness.findGreaterRisks(plan, replanned.plan()));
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
        return Planner.plan(input, plan.scenario());
    }

    private void refuseIfDifferent(List<Staleness.Difference> differences) throws ApplyFailure {
        refuseIfChanged(differences.stream().map(Staleness.Difference::text).toList());
    }

    private void refuseIfChanged(List<String> changes) throws ApplyFailure {
        if (changes.isEmpty()) {
            return;
        }
        int unlisted = changes.size() - MAX_LISTED_CHANGES;
        throw ApplyFailure.refused(
                Reason.PLAN_STALE,
                "The plan is stale.%s What changed since it was made: %s%s. Make it again%s",
                describeUnreachableServers(),
                String.join("; ", changes.stream().limit(MAX_LISTED_CHANGES).toList()),
                unlisted > 0 ? "; and " + unlisted + " more" : "",
                source.replanAdvice(source.file()));
    }

    /** Names the unreachable servers that the plan relies on, which are the most frequent cause of a stale plan. */
    private String describeUnreachableServers() {
        List<ServerName> servers = plan.steps().stream()
                .filter(step -> step.action().is(CHECKS_REACHABILITY))
                .flatMap(step -> step.after().stream())
                .flatMap(condition -> condition.reachableServers().stream())
                .filter(server -> snapshot.server(server).isEmpty())
                .distinct()
                .toList();
        return servers.isEmpty() ? "" : " " + Messages.format("""
                It relies on %s, but there is no answer from [it: apply again when it answers|them: apply again when
                they answer].""", servers);
    }
}
