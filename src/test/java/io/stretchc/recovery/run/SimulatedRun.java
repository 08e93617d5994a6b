package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Finding;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.resume.ObservedProgress;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies a plan with the engine to the simulated cluster that it was created for, in one run or several. */
public final class SimulatedRun {
    private final PlannedScenario scenario;
    private final SimulatedCluster cluster;
    Consent.Copies copies = Consent.Copies.MADE;
    public int moves = 32;
    public int recoveringGroups;
    public long movingBytes = Long.MAX_VALUE;

    /** Whether servers report digests that prove their configurations. */
    public boolean confirmsConfigurations = true;

    /** The violations that the final verification reports; null to verify the cluster as {@code apply} does. */
    public @Nullable List<String> reportedViolations;

    public final List<String> printedLines = new ArrayList<>();

    final List<String> waitMessages = new ArrayList<>();

    Recorder recorder;

    List<Defect> defects = Defects.ALL;

    public SimulatedRun(PlannedScenario scenario) {
        this.scenario = scenario;
        this.cluster = new SimulatedCluster(scenario.start());
        this.recorder = cluster::record;
    }

    public static SimulatedRun of(String word, String version) {
        return new SimulatedRun(PlannedScenario.of(word, version));
    }

    public PlannedScenario scenario() {
        return scenario;
    }

    public SimulatedCluster cluster() {
        return cluster;
    }

    /** Applies the plan, and kills the run at the given kill point unless it ends first. */
    void killAt(int point) throws ApplyFailure, RecorderFault {
        cluster.killAt(point);
        try {
            apply();
        } catch (SimulatedCluster.KilledException e) {
            return; // the expected end of a killed run
        }
    }

    /** Replaces the journal by what a fresh runner reconstructs from the cluster. */
    public void loseJournal() throws QueryFault {
        cluster.killAt(Integer.MAX_VALUE);
        cluster.journal.clear();
        cluster.journal.addAll(ObservedProgress.reconstruct(
                scenario.plan(),
                scenario.topology().backbone(),
                cluster.look(),
                endCheck(scenario.plan()),
                cluster.now()));
    }

    /** Returns whether the journal shows a backup that is being restored. */
    boolean isSendingBackup() {
        Progress progress = Progress.of(cluster.journal);
        return scenario.plan().steps().stream()
                .anyMatch(step -> progress.hasBegunSending(step.id()) && !progress.isDone(step.id()));
    }

    /** Returns whether {@code apply} would start the engine: the plan has begun, or planning again finds work. */
    boolean hasWorkLeft() throws QueryFault {
        var input = new PlanInput(scenario.topology(), scenario.plan().topology(), cluster.look(), "", null)
                .withoutCredentialsFor(scenario.plan().accountsWithoutCredentials());
        return !cluster.journal.isEmpty()
                || !(Planner.plan(input, scenario.plan().scenario()) instanceof PlanResult.NothingToDo);
    }

    /** Resumes the plan from the journal, runs it to its end, and lets the cluster settle. */
    public void runToEnd() throws ApplyFailure, RecorderFault {
        cluster.killAt(Integer.MAX_VALUE);
        apply();
        cluster.passTime(Duration.ofMinutes(10));
    }

    private void apply() throws ApplyFailure, RecorderFault {
        if (Progress.of(cluster.journal).finished().isEmpty()) {
            assertThat(apply(null)).isInstanceOf(Engine.End.Finished.class);
        }
    }

    /** Resumes the plan from the journal, and pauses after the given step. */
    public void runUntil(String step) throws ApplyFailure, RecorderFault {
        var last = new StepId(step);
        assertThat(apply(last)).isEqualTo(new Engine.End.Paused(last));
    }

    private Engine.End apply(@Nullable StepId last) throws ApplyFailure, RecorderFault {
        return new Engine(setup(), Progress.of(cluster.journal), Runnable::run, defects).run(last);
    }

    public Engine.Setup setup() {
        return setup(scenario.plan());
    }

    /** Returns the setup for any plan of the scenario. */
    public Engine.Setup setup(Plan plan) {
        return new Engine.Setup(
                plan,
                scenario.topology(),
                cluster,
                cluster.driver,
                recorder,
                cluster,
                new ProgressListener() {
                    @Override
                    public void say(String line) {
                        printedLines.add(line);
                    }

                    @Override
                    public void waits(String what) {
                        waitMessages.add(what);
                    }
                },
                endCheck(plan),
                new Consent("id", "somebody", new TreeMap<>(), copies),
                moves,
                movingBytes,
                recoveringGroups,
                SafetyCopies.NONE);
    }

    EndCheck endCheck(Plan plan) {
        return new EndCheck() {
            @Override
            public List<String> broken(
                    ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier, @Nullable SiteName without) {
                return findViolations(plan, snapshot, earlier, without);
            }

            @Override
            public List<Finding> findUnconfirmed(ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier) {
                return new PlannedEnd(scenario.topology(), plan).findUnconfirmed(snapshot, earlier);
            }

            @Override
            public boolean confirms(ServerName server, ClusterSnapshot snapshot) {
                return confirmsConfigurations;
            }
        };
    }

    private List<String> findViolations(
            Plan plan, ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier, @Nullable SiteName without) {
        if (reportedViolations != null) {
            return reportedViolations;
        }
        return new PlannedEnd(scenario.topology(), plan)
                .broken(snapshot, earlier, without).stream()
                        .filter(b -> !b.startsWith("IV107")) // the topology of these tests declares one version
                        .toList();
    }

    /** The steps that are done, in the order in which they ended. */
    public List<String> doneSteps() {
        return cluster.journal.stream()
                .filter(e -> e instanceof Entry.Done)
                .map(e -> ((Entry.Done) e).step().text())
                .toList();
    }

    /** The violations that the finished run reported. */
    public List<String> violations() {
        return Progress.of(cluster.journal).finished().orElseThrow().broken();
    }

    /** Describes the cluster without its leaders, which differ between equally correct runs. */
    String finalState() {
        return WorldText.of(cluster.world()).replace("*", "").replaceAll("led by \\w+", "led");
    }
}
