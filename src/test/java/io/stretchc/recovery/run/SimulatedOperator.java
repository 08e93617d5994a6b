package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Recommendation.Proposal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.SeededRun.Property;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.WorldChanges;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs {@code plan} and {@code apply}, approves every plan, and does what the messages say, but no more. */
final class SimulatedOperator {
    private static final int MAX_REVIEW_SECONDS = 20;

    private final SeededRun run;
    private final SimulatedCluster cluster;
    private final SimulatedServers servers;
    private final SimulatedReplanner replanner;
    private final Random random;

    SimulatedOperator(SeededRun run, SimulatedReplanner replanner, Random random) {
        this.run = run;
        this.cluster = run.cluster;
        this.servers = cluster.servers;
        this.replanner = replanner;
        this.random = random;
    }

    /** Reviews and applies a plan, and as many new ones as the messages ask for. Returns the last one. */
    Plan pursue(Plan first) throws RecorderFault, QueryFault {
        Plan last = first;
        Optional<Plan> next = Optional.of(first);
        while (next.isPresent()) {
            last = next.get();
            run.letTimePass(random.nextInt(MAX_REVIEW_SECONDS));
            next = applyUntilDoneOrAdvisedToPlan(last) ? Optional.empty() : plan();
        }
        return last;
    }

    /** Plans the operation; empty if there is nothing to do. */
    Optional<Plan> plan() throws QueryFault {
        return plan(input -> planAndSimulate(input, replanner.scenario()));
    }

    private static PlanResult planAndSimulate(PlanInput input, Scenario scenario) {
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }

    /** Does what {@code plan} does without a scenario. */
    private static PlanResult recommend(PlanInput input) {
        Recommendation recommendation = new ScenarioSelector(
                        input,
                        SimulatedOperator::planAndSimulate,
                        lost -> new PlanResult.NothingToDo("The topology is unchanged."),
                        Set.of())
                .decide()
                .recommendation();
        if (recommendation instanceof Proposal proposal) {
            return proposal.result();
        }
        SeededRun.check(
                recommendation instanceof PlanResult, Property.LEADS_ON, "plan has no answer: " + recommendation);
        return (PlanResult) recommendation;
    }

    /** Runs {@code plan}, and follows its refusals until it gives a plan; empty if there is nothing to do. */
    private Optional<Plan> plan(Function<PlanInput, PlanResult> planner) throws QueryFault {
        while (true) {
            Set<String> reviewed = Set.copyOf(run.applications.unreviewedSingleReplicas());
            PlanResult result = planner.apply(replanner.observe());
            if (result instanceof PlanResult.Planned planned) {
                cluster.log("$ plan: " + LostSite.ids(planned.plan()));
                cluster.journal.clear();
                servers.beginPlan();
                run.applications.unreviewedSingleReplicas().removeAll(reviewed);
                return Optional.of(planned.plan());
            }
            if (result instanceof PlanResult.NothingToDo nothing) {
                cluster.log("$ plan: " + nothing.why());
                return Optional.empty();
            }
            StopMessage refusal = StopMessage.of((PlanResult.Refused) result);
            follow(refusal);
            if (refusal.advisesSalvage()) {
                return Optional.empty();
            }
        }
    }

    /** Runs {@code apply} as often as its crashes and messages require. Returns false if it needs a new plan. */
    private boolean applyUntilDoneOrAdvisedToPlan(Plan plan) throws RecorderFault, QueryFault {
        boolean hasResumedAfterStop = false;
        while (true) {
            Optional<StopMessage> stop;
            try {
                stop = run.apply(plan);
            } catch (SimulatedCluster.KilledException e) {
                cluster.log("* apply crashes");
                cluster.timeline.advance(Duration.ofMinutes(random.nextBoolean() ? 0 : 10));
                run.letTimePass(random.nextInt(MAX_REVIEW_SECONDS));
                continue;
            }
            if (stop.isEmpty()) {
                return true;
            }
            StopMessage message = stop.get();
            follow(message);
            if (message.advisesRepairPlan()) {
                applyRecommendedPlan();
            } else if (message.advisesPlanning() && (hasResumedAfterStop || !message.advisesResuming())) {
                abandon(message);
                return false;
            }
            SeededRun.check(
                    message.advisesResuming(), Property.LEADS_ON, "the message has no command: " + message.text());
            hasResumedAfterStop = true;
        }
    }

    /** Applies the plan that {@code plan} finds by itself, with a journal of its own. */
    private void applyRecommendedPlan() throws RecorderFault, QueryFault {
        List<Entry> journal = List.copyOf(cluster.journal);
        Optional<Plan> repair = plan(SimulatedOperator::recommend);
        while (repair.isPresent() && !applyUntilDoneOrAdvisedToPlan(repair.get())) {
            repair = plan(SimulatedOperator::recommend);
        }
        cluster.journal.clear();
        cluster.journal.addAll(journal);
    }

    /** The status shows the servers as down that a plan has stopped in order to start them again. */
    private void abandon(StopMessage message) {
        servers.stoppedMembers().stream().filter(message::pointsTo).forEach(this::start);
    }

    /** Repairs what the message names. */
    private void follow(StopMessage message) {
        run.checkStop(message);
        if (message.advisesBackupAndDeletion()) {
            servers.world().streams().values().stream()
                    .filter(stream -> message.names(stream.id().path()))
                    .forEach(run.applications::delete);
        }
        if (message.advisesSalvage()) {
            servers.world().streams().values().stream()
                    .filter(stream -> message.names(stream.id().path()))
                    .forEach(this::restoreFromFullestStore);
        }
        startCrashedServers(message::pointsTo);
        run.letTimePass(MAX_REVIEW_SECONDS);
    }

    private void restoreFromFullestStore(StreamGroup stream) {
        cluster.log("$ salvage and restore " + stream.id());
        var fullest = new StreamGroup.Replica(
                SimulatedServers.highestSequence(stream, stream.peers().keySet()));
        var replicas = new TreeMap<>(stream.peers());
        replicas.replaceAll((server, replica) -> fullest);
        servers.set(WorldChanges.withReplicas(servers.world(), stream, replicas));
    }

    void startCrashedServers(Predicate<ServerName> selection) {
        run.disturbances.crashedServers().stream()
                .filter(selection)
                .filter(servers::canStartAgain)
                .forEach(this::start);
    }

    private void start(ServerName server) {
        cluster.log("$ start " + server);
        servers.startAgain(server, servers.node(server).version());
    }
}
