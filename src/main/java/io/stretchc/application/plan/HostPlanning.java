package io.stretchc.application.plan;

import io.stretchc.application.plan.ClusterPlanning.LostServersRunException;
import io.stretchc.application.plan.ClusterPlanning.Result;
import io.stretchc.application.plan.RecommendationPresenter.Answers;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.hosts.Generations;
import io.stretchc.recovery.plan.hosts.HostDiagnosis;
import io.stretchc.recovery.plan.hosts.HostDiagnosis.StartDecision;
import io.stretchc.recovery.plan.hosts.HostSteps;
import io.stretchc.recovery.plan.hosts.LostClusterHosts;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import io.stretchc.recovery.steps.ShellWord;
import java.util.List;
import java.util.Optional;

/**
 * Creates a plan from a cluster and its hosts. Unless the operator has chosen a scenario, the first of these applies:
 *
 * <ol>
 *   <li>Servers that were declared lost are running: fence them.
 *   <li>No server runs, or the first deployment is unfinished: deploy or start the cluster.
 *   <li>Servers are stopped although they are still members: start them.
 *   <li>The hosts of members were wiped: rebuild those under their names.
 *   <li>A cluster of a super-cluster is declared lost: see {@link LostClusterPlanning}.
 *   <li>The plan for the cluster, with the steps that its hosts need.
 * </ol>
 *
 * <p>If servers that the operator declares lost still run behind a partition, the plan only fences them.
 */
record HostPlanning(Console console, PlanVerifier verifier, ClusterPlanning cluster, LiveHosts hosts) {
    Result plan(PlanCreator.Goal goal)
            throws QueryFault, CredentialsException, BackupException, LostServersRunException {
        Answers answers = goal.findAnswers().orElse(null);
        if (answers == null) {
            return withHostSteps(cluster.plan(goal, cluster.observe()));
        }
        try {
            return planNext(goal, answers);
        } catch (QueryFault | CredentialsException e) {
            Optional<Result> fromHosts = planWithoutCluster(answers);
            if (fromHosts.isEmpty()) {
                throw e;
            }
            return fromHosts.get();
        } catch (LostServersRunException e) {
            return fencePartitioned(answers).orElseThrow(() -> e);
        } catch (CommandExitException e) {
            Optional<Result> fencing = e.exit() == ExitCode.REFUSED // The cluster is split.
                    ? fenceRunningLostServers().or(() -> fencePartitioned(answers))
                    : Optional.empty();
            return fencing.orElseThrow(() -> e);
        }
    }

    private Result planNext(PlanCreator.Goal goal, Answers answers)
            throws QueryFault, CredentialsException, BackupException, LostServersRunException {
        PlanInput input = cluster.observe();
        Optional<Result> urgent = fenceRunningLostServers();
        if (urgent.isEmpty() && answers.equals(Answers.NONE)) {
            urgent = resumeDeployment()
                    .or(this::fenceIfStillPartitioned)
                    .or(() -> startStoppedServers(input))
                    .or(() -> rebuildWipedServers(input));
        }
        if (urgent.isPresent()) {
            return urgent.get();
        }
        if (answers.lost().isEmpty()) {
            mentionEmptyStores();
        }
        Result result = new LostClusterPlanning(console, cluster, hosts, input).plan(goal);
        if (!(result.result() instanceof PlanResult.Refused refused)) {
            return fenceUnrecordedCluster(answers, result.result()).orElseGet(() -> orHostUpdate(result));
        }
        boolean isPartitioned =
                refused.reasons().stream().anyMatch(refusal -> refusal.reason() == Refusal.Reason.PARTITIONED);
        Optional<Result> fencing = isPartitioned ? fencePartitioned(answers) : Optional.empty();
        return fencing.or(() -> fence(hosts.inventory().findUnfencedLostServers(), Cause.RETURNED))
                .orElse(result);
    }

    /** Plans for a cluster that does not respond; empty if the hosts show that it runs, so that the error stands. */
    private Optional<Result> planWithoutCluster(Answers answers) {
        HostDiagnosis diagnosis = hosts.diagnose();
        return fenceRunningLostServers()
                .or(() -> diagnosis.isNothingRunning() || diagnosis.isDeploymentUnfinished()
                        ? Optional.of(start(decideStart(diagnosis, answers)))
                        : Optional.empty());
    }

    private Optional<Result> resumeDeployment() {
        HostDiagnosis diagnosis = hosts.diagnose();
        return diagnosis.isDeploymentUnfinished() ? Optional.of(start(diagnosis.decideStart(null))) : Optional.empty();
    }

    private static StartDecision decideStart(HostDiagnosis diagnosis, Answers answers) {
        if (!answers.lost().isEmpty()) {
            return diagnosis.decideStart(FailureScope.encode(answers.lost()));
        }
        return answers.away().isEmpty()
                ? diagnosis.decideStart(null)
                : diagnosis.decideStartUntilReturn(FailureScope.encode(answers.away()));
    }

    private Result start(StartDecision decision) {
        PlanInput input = inputWithoutCluster();
        if (decision instanceof StartDecision.Impossible impossible) {
            return new Result(input, new PlanResult.Refused(List.of(impossible.refusal())));
        }
        Scenario.Start scenario = ((StartDecision.Possible) decision).scenario();
        if (scenario.deniesWrites() && scenario.site() == null) {
            return new Result(
                    input, new PlanResult.Refused(List.of(Refusal.ofLiteral(Refusal.Reason.UNFINISHED, """
                    Cannot start this site by itself: the other site may have become the primary.

                    Run `plan` without `--in-site`. It starts the servers with writes denied, and then gives each site its role."""))));
        }
        if (scenario.deniesWrites()) {
            console.say("The servers start with writes denied. Afterwards, run `plan` without `--in-site`.");
        }
        return withHostSteps(new Result(input, Planner.plan(input.withFailureScope(scenario.site()), scenario)));
    }

    /**
     * With a meta leader, its list of peers says who may start, and the plan is that of returning servers. Otherwise,
     * the hosts must agree that nobody was declared lost.
     */
    private Optional<Result> startStoppedServers(PlanInput input) {
        HostDiagnosis diagnosis = hosts.diagnose();
        List<ServerName> stopped = ServerLocation.names(diagnosis.findStoppedServers());
        ClusterSnapshot snapshot = input.snapshot().withMemberNames(stopped);
        if (stopped.isEmpty() || stopped.stream().anyMatch(server -> !diagnosis.mayRejoin(server, snapshot))) {
            return Optional.empty();
        }
        console.say(Messages.format("%s [is|are] stopped.", stopped));
        SiteName scope = FailureScope.encode(stopped);
        PlanResult rejoin =
                verifier.verify(input, Planner.plan(input.withFailureScope(scope), new Scenario.Return(scope)));
        if (rejoin instanceof PlanResult.Planned) {
            return Optional.of(withHostSteps(new Result(input, rejoin)));
        }
        StartDecision decision = diagnosis.decideStart(null);
        boolean isQuorumLowered = snapshot.quorum() < snapshot.meta().majority();
        return decision instanceof StartDecision.Possible && !isQuorumLowered
                ? Optional.of(start(decision))
                : Optional.empty();
    }

    private Optional<Result> rebuildWipedServers(PlanInput input) {
        List<ServerName> declared =
                ServerModel.names(hosts.topology().backbone().voters());
        List<ServerName> wiped =
                hosts.diagnose().findWipedServers(input.snapshot().withMemberNames(declared));
        if (wiped.isEmpty()) {
            return Optional.empty();
        }
        SiteName scope = FailureScope.encode(wiped);
        PlanResult rebuild = verifier.verify(
                input, Planner.plan(input.withFailureScope(scope), new Scenario.Restore(scope, /* sameNames= */ true)));
        if (!(rebuild instanceof PlanResult.Planned)) {
            return Optional.empty();
        }
        console.say(Messages.format("""
                %s [has|have] neither an installation nor a store. If a disk is only unmounted, mount it instead
                of applying this plan.""", wiped));
        return Optional.of(withHostSteps(new Result(input, rebuild)));
    }

    private void mentionEmptyStores() {
        List<ServerName> servers = hosts.diagnose().findServersWithEmptyStores();
        if (!servers.isEmpty()) {
            console.say(Messages.format(
                    """
                    %s cannot start: [its store is|their stores are] empty or not mounted. If the data is gone, add
                    `--rebuild %s --same-names` to this command.""", servers, ShellWord.quote(FailureScope.encode(servers).text())));
        }
    }

    private Optional<Result> fenceRunningLostServers() {
        HostInventory inventory = hosts.inventory();
        List<ServerLocation> lost = inventory.findUnfencedLostServers();
        return lost.stream().anyMatch(server -> inventory.isInState(server, InstalledServer.State.RUNNING))
                ? fence(lost, Cause.RETURNED)
                : Optional.empty();
    }

    /** A failback would wait in vain for servers that cannot reach the cluster. */
    private Optional<Result> fenceIfStillPartitioned() {
        List<ServerLocation> lost = hosts.inventory().findUnfencedLostServers();
        try {
            return !lost.isEmpty() && hosts.hosts().isPartitioned(lost.get(0))
                    ? fence(lost, Cause.RETURNED)
                    : Optional.empty();
        } catch (HostException e) {
            throw new CommandExitException(ExitCode.UNREACHABLE, e.getMessage());
        }
    }

    /**
     * A cluster that still runs behind a partition is stopped before a plan attests its loss. After a temporary
     * failover, no plan attests it, but the hosts need the record.
     */
    private Optional<Result> fenceUnrecordedCluster(Answers answers, PlanResult result) {
        Optional<Plan> attested = result instanceof PlanResult.Planned planned && HostSteps.isAttested(planned.plan())
                ? Optional.of(planned.plan())
                : Optional.empty();
        Scenario scenario = attested.map(Plan::scenario).orElse(null);
        SiteName scope = FailureScope.encode(
                scenario instanceof Scenario.Converge change ? change.lostServers() : answers.lost());
        if (!lostClusters().isLossUnrecorded(scope)) {
            return Optional.empty();
        }
        Optional<Result> stop = fence(hosts.diagnose().findRunningServers(scope), Cause.PARTITIONED);
        return stop.isPresent() || attested.isPresent()
                ? stop
                : fence(lostClusters().findServersIfWholeCluster(scope), Cause.FAILOVER);
    }

    private Optional<Result> fencePartitioned(Answers answers) {
        return answers.lost().isEmpty()
                ? Optional.empty()
                : fence(hosts.diagnose().findRunningServers(FailureScope.encode(answers.lost())), Cause.PARTITIONED);
    }

    private Optional<Result> fence(List<ServerLocation> servers, Cause cause) {
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        console.say(Messages.format(
                "%s must be fenced first. After this plan, run the same `plan` command again.",
                ServerLocation.names(servers)));
        PlanInput input = inputWithoutCluster();
        return Optional.of(
                new Result(input, new PlanResult.Planned(hostSteps(input).planFencing(servers, cause))));
    }

    private Result withHostSteps(Result planning) {
        PlanInput input = planning.input();
        if (planning.result() instanceof PlanResult.Planned planned) {
            Optional<Refusal> missingStores = lostClusters().findMissingStores(planned.plan());
            if (missingStores.isPresent()) {
                return new Result(input, new PlanResult.Refused(List.of(missingStores.get())));
            }
            if (planned.plan().scenario().changesTopology()) {
                warnOfUnreachableHosts(planning.input());
            }
            List<ServerName> newNames = Generations.findNewNames(planned.plan(), input);
            var steps = new HostSteps(input, hosts.inventory(), version -> hosts.findOutdatedAfter(newNames, version));
            return new Result(input, verifier.verify(input, steps.addTo(planned)));
        }
        return planning;
    }

    /** A cluster that matches its topology may still have hosts that do not. */
    private Result orHostUpdate(Result planning) {
        if (!(planning.result() instanceof PlanResult.NothingToDo)) {
            return withHostSteps(planning);
        }
        warnOfUnreachableHosts(planning.input());
        Plan update = hostSteps(planning.input()).planUpdate();
        return update.isEmpty() ? planning : new Result(planning.input(), new PlanResult.Planned(update));
    }

    private void warnOfUnreachableHosts(PlanInput input) {
        List<ServerName> standIns =
                ServerModel.names(RunningStandbys.findStandIns(input.topology().backbone(), input.snapshot()));
        List<ServerName> down = ServerModel.names(hosts.topology().backbone().servers()).stream()
                .filter(server -> standIns.contains(server)
                        || input.snapshot().server(server).isEmpty())
                .toList();
        hosts.warnOfUnreachableHosts("only what their servers report was compared", down);
    }

    private LostClusterHosts lostClusters() {
        return new LostClusterHosts(hosts.topology(), hosts.inventory());
    }

    private HostSteps hostSteps(PlanInput input) {
        return new HostSteps(input, hosts.inventory(), hosts::findOutdated);
    }

    private PlanInput inputWithoutCluster() {
        return cluster.inputFor(
                hosts.topology(),
                ClusterSnapshot.ofStoppedCluster(hosts.topology().backbone()));
    }
}
