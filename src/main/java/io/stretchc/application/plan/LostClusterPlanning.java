package io.stretchc.application.plan;

import io.stretchc.application.plan.ClusterPlanning.LostServersRunException;
import io.stretchc.application.plan.ClusterPlanning.Result;
import io.stretchc.application.plan.RecommendationPresenter.Answers;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.hosts.HostSteps;
import io.stretchc.recovery.plan.hosts.HostWording;
import io.stretchc.recovery.plan.hosts.LostClusterHosts;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.List;

/**
 * Adds to the choice of a plan what only the hosts know of a lost cluster of a super-cluster: whether its loss is
 * recorded, and whether it can return. It returns once all its hosts are reachable, and reach the other sites. Until
 * then, plans are those of {@code --lost}.
 */
record LostClusterPlanning(Console console, ClusterPlanning cluster, LiveHosts hosts, PlanInput input) {
    Result plan(PlanCreator.Goal goal) throws BackupException, LostServersRunException {
        if (!(goal instanceof RecommendationPresenter recommendation)
                || !recommendation.answers().away().isEmpty()) {
            return cluster.plan(goal, input);
        }
        if (!recommendation.answers().lost().isEmpty()) {
            return planWithout(FailureScope.encode(recommendation.answers().lost()), recommendation);
        }
        List<ServerLocation> absent = lostClusters().findAbsentMembers(input.snapshot());
        if (absent.isEmpty()) {
            return cluster.plan(goal, input);
        }
        if (canReturn(absent)) {
            return planReturn(absent);
        }
        console.say(Messages.format(
                "%s [stays|stay] lost until all [its|their] %s are reachable, also from the other sites.",
                ServerLocation.names(absent),
                HostWording.of(hosts.topology().source()).places()));
        return planWithout(lostClusters().findLostScope(), recommendation);
    }

    private LostClusterHosts lostClusters() {
        return new LostClusterHosts(hosts.topology(), hosts.inventory());
    }

    private boolean canReturn(List<ServerLocation> servers) {
        if (!servers.stream().map(ServerLocation::host).allMatch(hosts.inventory()::isInspected)) {
            return false;
        }
        try {
            for (ServerLocation server : servers) {
                if (hosts.hosts().isPartitioned(server)) {
                    return false;
                }
            }
            return true;
        } catch (HostException e) {
            throw new CommandExitException(ExitCode.UNREACHABLE, e.getMessage());
        }
    }

    /** A server of a stretched cluster in the same site was failed over from, and must not start with its store. */
    private Result planReturn(List<ServerLocation> servers) throws BackupException, LostServersRunException {
        console.say(Messages.format(
                "%s can return with [its store|their stores]. Until then, the streams there are offline.",
                ServerLocation.names(servers)));
        Result ofSites = plan(new Scenario.Return(lostClusters().findLostScope()));
        return ofSites.result() instanceof PlanResult.Planned planned
                        && !lostClusters().revivesOthersThan(servers, planned.plan())
                ? ofSites
                : plan(new Scenario.Return(FailureScope.encode(ServerLocation.names(servers))));
    }

    private Result planWithout(SiteName scope, RecommendationPresenter recommendation)
            throws BackupException, LostServersRunException {
        Result result = cluster.plan(
                new RecommendationPresenter(
                        console,
                        recommendation.verifier(),
                        recommendation.change(),
                        new Answers(FailureScope.decode(scope), List.of()),
                        recommendation.commandArguments()),
                input);
        List<ServerLocation> lost = lostClusters().findServersIfWholeCluster(scope);
        if (lost.isEmpty() || !(result.result() instanceof PlanResult.Planned planned)) {
            return result;
        }
        if (lostClusters().isLossUnrecorded(scope)) {
            if (HostSteps.isAttested(planned.plan())) {
                return result;
            }
            Result failover = plan(new Scenario.Recover(scope));
            if (!(failover.result() instanceof PlanResult.Planned)) {
                return result;
            }
            console.say("The loss must be recorded first. After this plan, run the same `plan` command again.");
            return failover;
        }
        if (!onlyDeclaresLoss(planned.plan())) {
            return result;
        }
        return cluster.plan(
                (topology, observed) -> recommendation
                        .change()
                        .planWithout(ServerLocation.names(lost), topology, Forecast.of(observed)),
                input);
    }

    private static boolean onlyDeclaresLoss(Plan plan) {
        return plan.scenario().recovers()
                && plan.steps().stream()
                        .map(Step::action)
                        .allMatch(action -> action.is(Trait.WAITS)
                                || action.is(Trait.ONLY_INFORMS)
                                || action.completionEvidence() == Action.CompletionEvidence.OPERATOR_CONFIRMATION
                                || action.completionEvidence() == Action.CompletionEvidence.INVARIANTS);
    }

    private Result plan(Scenario scenario) throws BackupException, LostServersRunException {
        return cluster.plan(PlanCreator.scenarioGoal(scenario), input);
    }
}
