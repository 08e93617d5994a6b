package io.stretchc.recovery.run;

import io.stretchc.application.apply.StartChecks;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One operation from {@code plan} to its goal, on a cluster with applications and faults that a seed decides. A
 * {@link SimulatedOperator} applies the plan. The run fails with a {@link PropertyViolated} unless:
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
    final SimulatedApplications applications;
    final Disturbances disturbances;
    private final GoalOracle goal;
    private final SimulatedReplanner replanner;
    private int killsLeft;
    private int stopsForCrash;
    private int stopsForNewRisks;
    /** The servers that were down in the engine's last snapshot, or while it has looked for a successor since. */
    private final Set<ServerName> lastSeenDown = new HashSet<>();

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
        if (!replanner.isObserving()) {
            lastSeenDown.clear();
        }
        servers.world().nodes().keySet().stream()
                .filter(server -> !servers.runs(server))
                .forEach(lastSeenDown::add);
    }

    void letTimePass(int seconds) {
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
        var operator = new SimulatedOperator(this, replanner, random);
        Optional<Plan> first = operator.plan();
        int killPoints = first.orElse(operation.plan()).steps().size() * KILL_POINTS_PER_STEP;
        disturbances.schedule(noneOrUpTo(4), random.nextInt(3) == 0 ? 1 : 0, killPoints);
        Plan last = first.isPresent() ? operator.pursue(first.get()) : operation.plan();
        // A server may crash after the last snapshot, or where the operation does not need it.
        operator.startCrashedServers(server -> true);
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

    /** Runs {@code apply} once, and returns its message unless it reports success. */
    Optional<StopMessage> apply(Plan plan) throws RecorderFault, QueryFault {
        cluster.log("$ apply");
        run.printedLines.clear();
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
            if (hasBegun) {
                StartChecks.checkResumedRun(engine.currentPlan(), progress, replanner.observe());
            } else if (!StartChecks.checkNewRun(engine, progress, replanner.observe())) {
                return Optional.empty();
            }
            return describeFailedChecks(((Engine.End.Finished) engine.run(null)).broken());
        } catch (ApplyFailure e) {
            List<String> untruths =
                    StopMessage.findUntruths(e, lastSeenDown::contains, servers.effects.size() > earlierEffects);
            check(untruths.isEmpty(), Property.TELLS_THE_TRUTH, untruths + " in: " + e.getMessage());
            return Optional.of(new StopMessage(e.getMessage()));
        } finally {
            network.abortCalls();
            cluster.killAt(Integer.MAX_VALUE);
            checkSafety(plan, servers.effects.subList(earlierEffects, servers.effects.size()));
            checkAbandonedStreamsWereLost();
        }
    }

    private void checkAbandonedStreamsWereLost() {
        for (Entry.StreamAbandoned abandoned : Progress.of(cluster.journal).abandonedStreams()) {
            check(
                    goal.hadNoSurvivor(abandoned.stream()),
                    Property.TELLS_THE_TRUTH,
                    abandoned.stream() + " is called lost, but a replica has survived");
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
                : Optional.of(new StopMessage(
                        run.printedLines.get(run.printedLines.size() - 1) + " Health checks failed: " + failed
                                + " See `stretchc status`, then run this command again, or create a new plan."));
    }

    private boolean isAboutEarlierLoss(String check, StreamId stream) {
        return check.contains(stream.path())
                && (goal.isLost(stream)
                        || servers.consumers.of(stream).stream()
                                .anyMatch(consumer -> goal.waitsForEarlierLoss(consumer)
                                        && check.contains("`" + consumer.name() + "`")));
    }

    /** Checks that a stop has a cause, and that the same cause does not stop the operation again and again. */
    void checkStop(StopMessage message) {
        cluster.log("! " + message.text());
        String repetition = "it still stops: " + message.text();
        if (applications.unreviewedSingleReplicas().stream().anyMatch(message::namesRiskTo)) {
            check(++stopsForNewRisks <= MAX_STOPS_FOR_NEW_RISKS, Property.LEADS_ON, repetition);
        } else {
            check(!disturbances.crashedServers().isEmpty(), Property.STOPS_ONLY_FOR_CAUSE, message.text());
            check(++stopsForCrash <= MAX_STOPS_FOR_CRASH, Property.LEADS_ON, repetition);
        }
    }

    private void checkSafety(Plan approved, List<Effect> effects) {
        List<Effect> unapproved = new ApprovalOracle(alterShownPlan.apply(approved)).findUnapproved(effects);
        check(unapproved.isEmpty(), Property.STAYS_INSIDE_APPROVAL, unapproved.toString());
        check(
                servers.harm().isEmpty(),
                Property.LOSES_NO_MESSAGES,
                servers.harm().toString());
    }

    private void checkGoal(Plan last) {
        disturbances.settleServers();
        checkSafety(last, List.of());
        List<String> unmet = goal.findUnmet(last);
        check(unmet.isEmpty(), Property.REACHES_GOAL, "apply reported success, but " + unmet);
    }

    static void check(boolean holds, Property property, String details) {
        if (!holds) {
            throw new PropertyViolated(property, details);
        }
    }
}
