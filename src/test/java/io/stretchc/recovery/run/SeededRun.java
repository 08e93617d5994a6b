package io.stretchc.recovery.run;

import io.stretchc.application.apply.StartChecks;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Recommendation.Proposal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One operation from {@code plan} to its goal, on a cluster with applications and faults that a seed decides. An
 * operator applies the plan, and does what the messages say. The run fails with an {@link AssertionError} unless:
 *
 * <ul>
 *   <li>everything that {@code apply} does was approved ({@link ApprovalOracle}), and no message is lost;
 *   <li>{@code apply} stops only after a server has crashed, or to have a new risk approved: that of a stream or durable
 *       consumer with one replica, which an application has created since the plan;
 *   <li>its messages are true ({@link StopMessage});
 *   <li>following the messages leads to the goal ({@link GoalOracle}).
 * </ul>
 */
final class SeededRun {
    /** A crash can cost a timeout, a second one after which the message advises a new plan, and that plan's refusal. */
    private static final int MAX_STOPS_FOR_CRASH = 3;

    private static final int MAX_STOPS_FOR_NEW_RISKS = 6;
    /** About as many kill points as an undisturbed run passes for each step. */
    private static final int KILL_POINTS_PER_STEP = 9;

    private static final int MAX_REVIEW_SECONDS = 20;
    private static final Duration MAX_MESSAGE_AGE = Duration.ofSeconds(10);
    private static final Duration MAX_DURATION = Duration.ofHours(6);

    /** The properties that a run can violate. */
    enum Property {
        STAYS_INSIDE_APPROVAL,
        LOSES_NO_MESSAGES,
        STOPS_ONLY_FOR_CAUSE,
        TELLS_THE_TRUTH,
        LEADS_ON,
        REACHES_GOAL
    }

    /** The failure of a run. */
    static final class PropertyViolated extends AssertionError {
        private static final long serialVersionUID = 1L;

        final Property property;

        PropertyViolated(Property property, String details) {
            super(property + " is violated: " + details);
            this.property = property;
        }
    }

    final SimulatedCluster cluster;

    /** Changes the plan after its approval, to plant a fault. */
    UnaryOperator<Plan> alterPlan = plan -> plan;

    /** Changes the plan that the operator approves, to plant a fault. */
    UnaryOperator<Plan> alterShownPlan = plan -> plan;

    /** Changes the journal's writer, to plant a fault. */
    UnaryOperator<Recorder> alterRecorder = journal -> journal;

    private final PlannedScenario operation;
    private final SimulatedRun run;
    private final SimulatedServers servers;
    private final Random random;
    private final SeededNetwork network;
    private final SimulatedApplications applications;
    private final Disturbances disturbances;
    private final GoalOracle goal;
    private final SimulatedReplanner replanner;
    private int killsLeft;
    private int stopsForCrash;
    private int stopsForNewRisks;
    private final Map<ServerName, Long> lastDownNanos = new HashMap<>();

    /** Each kind of trouble is absent from some runs, because one kind can hide the faults that another would find. */
    SeededRun(PlannedScenario operation, long seed) {
        this.operation = operation;
        this.run = new SimulatedRun(operation);
        this.cluster = run.cluster();
        this.servers = cluster.servers;
        this.random = new Random(new SplittableRandom(seed).nextLong()); // Random begins alike for adjacent seeds
        this.network = new SeededNetwork(cluster.timeline, fork(), noneOrUpTo(3) / 10.0, noneOrUpTo(4));
        Set<StreamId> declared = operation.topology().source().streams().stream()
                .map(StreamId::of)
                .collect(Collectors.toSet());
        this.applications = new SimulatedApplications(cluster, fork(), declared, random.nextInt(3) > 0, noneOrUpTo(4));
        this.disturbances = new Disturbances(cluster, fork());
        this.goal = new GoalOracle(operation, servers, applications);
        this.replanner = new SimulatedReplanner(run);
        this.killsLeft = noneOrUpTo(2);
        run.moves = random.nextBoolean() ? 1 : run.moves;
        cluster.network = network;
        cluster.atKillPoint = disturbances::passKillPoint;
        cluster.backgroundActivity = this::workForASecond;
    }

    private Random fork() {
        return new Random(random.nextLong());
    }

    private int noneOrUpTo(int max) {
        return random.nextBoolean() ? 0 : 1 + random.nextInt(max);
    }

    private void workForASecond() {
        check(cluster.timeline.nanos() < MAX_DURATION.toNanos(), Property.REACHES_GOAL, "apply never ends");
        applications.act();
        disturbances.advanceServers();
        servers.world().nodes().keySet().stream()
                .filter(server -> !servers.runs(server))
                .forEach(server -> lastDownNanos.put(server, cluster.timeline.nanos()));
    }

    /** After a step has failed, {@code apply} looks for a successor before it prints the message. */
    private boolean wasJustDown(ServerName server) {
        Long nanos = lastDownNanos.get(server);
        return nanos != null && cluster.timeline.nanos() - nanos <= MAX_MESSAGE_AGE.toNanos();
    }

    private void letTimePass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.timeline.advance(Duration.ofSeconds(1));
            workForASecond();
        }
    }

    /** Plans the operation, and pursues it until it is at its goal. */
    void run() throws RecorderFault, QueryFault {
        run.recorder = alterRecorder.apply(run.recorder);
        declareSources();
        applications.createEarlierConsumers();
        Optional<Plan> next = plan();
        Plan last = operation.plan();
        int killPoints = next.orElse(last).steps().size() * KILL_POINTS_PER_STEP;
        disturbances.schedule(noneOrUpTo(4), random.nextInt(3) == 0 ? 1 : 0, killPoints);
        while (next.isPresent()) {
            last = next.get();
            letTimePass(random.nextInt(MAX_REVIEW_SECONDS));
            next = applyUntilDoneOrAdvisedToPlan(last) ? Optional.empty() : plan();
        }
        checkGoal(last);
    }

    /** A world has no sources, but the plan of the fixture shows them. */
    private void declareSources() {
        for (Step step : operation.plan().steps()) {
            for (StreamId sourcing : step.action().sourcingStreams()) {
                servers.stream(sourcing).map(servers.configs::tree).ifPresent(config -> {
                    String origin =
                            Objects.requireNonNull(step.action().stream()).name();
                    config.withArrayProperty("sources").addObject().put("name", origin);
                    servers.configs.put(sourcing, config);
                });
            }
        }
    }

    private Optional<Plan> plan() throws QueryFault {
        return plan(input -> planAndSimulate(input, operation.plan().scenario()));
    }

    private static PlanResult planAndSimulate(PlanInput input, Scenario scenario) {
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }

    /** Does what {@code plan} does without a scenario. */
    private static PlanResult recommend(PlanInput input) {
        Recommendation recommendation = new ScenarioSelector(
                        input,
                        SeededRun::planAndSimulate,
                        lost -> new PlanResult.NothingToDo("The topology is unchanged."),
                        Set.of())
                .decide()
                .recommendation();
        if (recommendation instanceof Proposal proposal) {
            return proposal.result();
        }
        check(recommendation instanceof PlanResult, Property.LEADS_ON, "plan has no answer: " + recommendation);
        return (PlanResult) recommendation;
    }

    /** Runs {@code plan}, and follows its refusals until it gives a plan; empty if there is nothing to do. */
    private Optional<Plan> plan(Function<PlanInput, PlanResult> planner) throws QueryFault {
        while (true) {
            Set<String> reviewed = Set.copyOf(applications.unreviewedSingleReplicas());
            PlanResult result = planner.apply(replanner.observe());
            if (result instanceof PlanResult.Planned planned) {
                cluster.log("$ plan: " + LostSite.ids(planned.plan()));
                cluster.journal.clear();
                servers.beginPlan();
                applications.unreviewedSingleReplicas().removeAll(reviewed);
                return Optional.of(planned.plan());
            }
            if (result instanceof PlanResult.NothingToDo nothing) {
                cluster.log("$ plan: " + nothing.why());
                return Optional.empty();
            }
            follow(StopMessage.of((PlanResult.Refused) result));
        }
    }

    /** Runs {@code apply} as often as its crashes and messages require. Returns false if it needs a new plan. */
    private boolean applyUntilDoneOrAdvisedToPlan(Plan plan) throws RecorderFault, QueryFault {
        boolean hasResumedAfterStop = false;
        while (true) {
            Optional<StopMessage> stop;
            try {
                stop = apply(plan);
            } catch (SimulatedCluster.KilledException e) {
                cluster.log("* apply crashes");
                cluster.timeline.advance(Duration.ofMinutes(random.nextBoolean() ? 0 : 10));
                letTimePass(random.nextInt(MAX_REVIEW_SECONDS));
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
            check(message.advisesResuming(), Property.LEADS_ON, "the message has no command: " + message.text());
            hasResumedAfterStop = true;
        }
    }

    /** Applies the plan that {@code plan} finds by itself, with a journal of its own. */
    private void applyRecommendedPlan() throws RecorderFault, QueryFault {
        List<Entry> journal = List.copyOf(cluster.journal);
        Optional<Plan> repair = plan(SeededRun::recommend);
        while (repair.isPresent() && !applyUntilDoneOrAdvisedToPlan(repair.get())) {
            repair = plan(SeededRun::recommend);
        }
        cluster.journal.clear();
        cluster.journal.addAll(journal);
    }

    /** The status shows the servers as down that a plan has stopped in order to start them again. */
    private void abandon(StopMessage message) {
        servers.stoppedMembers().stream().filter(message::pointsTo).forEach(this::start);
    }

    /** Runs {@code apply} once, and returns its message unless it reports success. */
    private Optional<StopMessage> apply(Plan plan) throws RecorderFault, QueryFault {
        cluster.log("$ apply");
        int earlierEffects = servers.effects.size();
        cluster.killAt(
                killsLeft-- > 0 ? random.nextInt(plan.steps().size() * KILL_POINTS_PER_STEP) : Integer.MAX_VALUE);
        try {
            Progress progress = Progress.of(cluster.journal);
            var engine = new ReplanningEngine(run.setup(alterPlan.apply(plan)), progress, network, replanner);
            boolean hasBegun = progress.hasAnyRepair()
                    || engine.currentPlan().steps().stream()
                            .anyMatch(step -> !step.action().changesOnlyHosts() && progress.wasCalled(step.id()))
                    || (progress.successors() > 0 && progress.hasAnyCall());
            if (!hasBegun && !StartChecks.checkNewRun(engine, progress, replanner.observe())) {
                return Optional.empty();
            }
            return describeFailedChecks(((Engine.End.Finished) engine.run(null)).broken());
        } catch (ApplyFailure e) {
            List<String> untruths =
                    StopMessage.findUntruths(e, this::wasJustDown, servers.effects.size() > earlierEffects);
            check(untruths.isEmpty(), Property.TELLS_THE_TRUTH, untruths + " in: " + e.getMessage());
            return Optional.of(new StopMessage(e.getMessage()));
        } finally {
            network.abortCalls();
            cluster.killAt(Integer.MAX_VALUE);
            checkSafety(plan, servers.effects.subList(earlierEffects, servers.effects.size()));
        }
    }

    /**
     * What was lost before the operation stays unhealthy. After any other failed check, {@code apply} points to the
     * status, and the operator may verify again or plan again.
     */
    private Optional<StopMessage> describeFailedChecks(List<String> broken) {
        List<String> failed = broken.stream()
                .filter(check -> operation.start().streams().keySet().stream()
                        .noneMatch(stream -> isAboutEarlierLoss(check, stream)))
                .toList();
        return failed.isEmpty()
                ? Optional.empty()
                : Optional.of(new StopMessage("health checks failed: " + failed
                        + " See `stretchc status`, then run this command again, or create a new plan."));
    }

    private boolean isAboutEarlierLoss(String check, StreamId stream) {
        return check.contains(stream.path())
                && (goal.isLost(stream)
                        || servers.consumers.of(stream).stream()
                                .anyMatch(consumer -> goal.waitsForEarlierLoss(consumer)
                                        && check.contains("`" + consumer.name() + "`")));
    }

    /** Starts the crashed servers that the message points to. */
    private void follow(StopMessage message) {
        cluster.log("! " + message.text());
        if (applications.unreviewedSingleReplicas().stream().anyMatch(message::names)) {
            check(
                    ++stopsForNewRisks <= MAX_STOPS_FOR_NEW_RISKS,
                    Property.LEADS_ON,
                    "it still stops: " + message.text());
        } else {
            check(!disturbances.crashedServers().isEmpty(), Property.STOPS_ONLY_FOR_CAUSE, message.text());
            check(++stopsForCrash <= MAX_STOPS_FOR_CRASH, Property.LEADS_ON, "it still stops: " + message.text());
        }
        if (message.advisesBackupAndDeletion()) {
            servers.world().streams().values().stream()
                    .filter(stream -> message.names(stream.id().path()))
                    .forEach(applications::delete);
        }
        for (ServerName server : disturbances.crashedServers()) {
            if (message.pointsTo(server)) {
                startAgain(server);
            }
        }
        letTimePass(MAX_REVIEW_SECONDS);
    }

    private void startAgain(ServerName server) {
        if (servers.canStartAgain(server)) {
            start(server);
        }
    }

    private void start(ServerName server) {
        cluster.log("$ start " + server);
        servers.startAgain(server, servers.node(server).version());
    }

    private void checkSafety(Plan approved, List<Effect> effects) {
        List<Effect> unapproved = new ApprovalOracle(alterShownPlan.apply(approved)).findUnapproved(effects);
        check(unapproved.isEmpty(), Property.STAYS_INSIDE_APPROVAL, unapproved.toString());
        check(
                servers.harm().isEmpty(),
                Property.LOSES_NO_MESSAGES,
                servers.harm().toString());
    }

    /** A server may crash after the last snapshot, or where the operation does not need it. Its own repair is a start. */
    private void checkGoal(Plan last) {
        disturbances.crashedServers().forEach(this::startAgain);
        disturbances.settleServers();
        checkSafety(last, List.of());
        List<String> unmet = goal.findUnmet(last);
        check(unmet.isEmpty(), Property.REACHES_GOAL, "apply reported success, but " + unmet);
    }

    private static void check(boolean holds, Property property, String details) {
        if (!holds) {
            throw new PropertyViolated(property, details);
        }
    }
}
