package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.RepairCheck;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Passes the remedy of every registered defect through the simulator. A new defect needs a case in {@link DefectCases}. */
class DefectSimulationTest {

    static List<Defect> repairedInARun() {
        return Defects.ALL.stream()
                .filter(defect -> !defect.treatment().isEmpty())
                .toList();
    }

    static List<Defect> repairedByAPlan() {
        return Defects.ALL.stream()
                .filter(defect -> defect.treatment().isEmpty()
                        || DefectCases.findCluster(nameOf(defect)).isPresent())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("repairedInARun")
    void everyRepairOfARunIsAnnouncedAndSimulatedToItsEnd(Defect defect) throws Exception {
        SimulatedRun run = DefectCases.findRun(nameOf(defect)).orElseThrow(() -> lacksCase(defect));
        var observed = new ObservedDefect(defect);
        run.defects = Defects.ALL.stream()
                .map(other -> other.equals(defect) ? observed : other)
                .toList();

        run.runToEnd();

        assertThat(observed.simulations)
                .as("%s in %s", nameOf(defect), run.printedLines)
                .isNotEmpty()
                .allSatisfy(simulation -> {
                    assertThat(simulation.violation()).isEmpty();
                    assertThat(simulation.refusal()).isEmpty();
                });
        assertThat(run.cluster().harm()).isEmpty();
        assertThat(Defects.summarize(run.scenario().plan())).containsAll(defect.summary());
    }

    @ParameterizedTest
    @MethodSource("repairedByAPlan")
    void everyRepairPlanPassesTheSimulator(Defect defect) {
        ClusterFixture world = DefectCases.findCluster(nameOf(defect)).orElseThrow(() -> lacksCase(defect));
        var input = new PlanInput(ClusterFixture.TOPOLOGY, new Plan.Source("", ""), world.snapshot(), "", null);

        PlanResult result = defect.findPlannedRepair(new PlanningContext(input, null))
                .orElseThrow()
                .planner()
                .get()
                .plan();

        assertThat(new PlanVerifier().verify(input, result)).isInstanceOf(PlanResult.Planned.class);
    }

    /** A remedy for a deleted consumer has no call, so the next probe must not depend on an attempt. */
    @Test
    void aRunEndsIfTheTargetOfAProbedRepairIsDeleted() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        var seen = new ArrayList<Instant>();
        run.cluster().enlargedGroups = snapshot -> {
            seen.add(run.cluster().now());
            List<EnlargedGroup> groups = seen.size() == 1 ? List.of(new EnlargedGroup("deleted", 4)) : List.of();
            return StuckClusters.withFoo(
                    snapshot,
                    foo -> foo.with(foo.members(), foo.consumers(), foo.live().withEnlargedGroups(groups)));
        };
        run.cluster().snapshotFilter = snapshot -> {
            seen.stream()
                    .findFirst()
                    .ifPresent(first -> assertThat(run.cluster().now())
                            .as("the simulated time at which the run still waits")
                            .isBefore(first.plus(Duration.ofMinutes(1))));
            return snapshot;
        };

        run.runToEnd();

        assertThat(seen).hasSize(2);
        assertThat(run.cluster().journal).noneMatch(Entry.RepairCall.class::isInstance);
    }

    private static String nameOf(Defect defect) {
        return defect.getClass().getSimpleName();
    }

    private static AssertionError lacksCase(Defect defect) {
        return new AssertionError("DefectCases has no case for " + nameOf(defect));
    }

    /** Acts as another defect, and simulates each of its remedies that is made. */
    private static final class ObservedDefect extends Defect {
        final List<RepairCheck> simulations = new ArrayList<>();
        private final Defect defect;

        ObservedDefect(Defect defect) {
            super(defect.kind().wireName(), defect.treatment(), defect.delay());
            this.defect = defect;
        }

        @Override
        public Predicate<Step> scopeIn(Plan plan) {
            return defect.scopeIn(plan);
        }

        @Override
        public Occasion occasion() {
            return defect.occasion();
        }

        @Override
        public boolean isBestEffort() {
            return defect.isBestEffort();
        }

        @Override
        public Detector watch(RepairSite site) {
            Detector detector = defect.watch(site);
            return new Detector() {
                private @Nullable ClusterSnapshot latest;

                @Override
                public List<Repair> detect(ClusterSnapshot snapshot) {
                    latest = snapshot;
                    return detector.detect(snapshot);
                }

                @Override
                public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
                    latest = snapshot;
                    return detector.findCompletion(snapshot);
                }

                @Override
                public boolean isSettling(ClusterSnapshot snapshot) {
                    return detector.isSettling(snapshot);
                }

                @Override
                public boolean isReshaping(StreamId stream, ClusterSnapshot snapshot) {
                    return detector.isReshaping(stream, snapshot);
                }

                @Override
                public void beforeRemedy(Repair remedy) {
                    simulations.add(RepairCheck.simulate(
                            site.plan(),
                            site.topology(),
                            Objects.requireNonNull(latest),
                            remedy.simulatedSteps(site.step())));
                    detector.beforeRemedy(remedy);
                }

                @Override
                public boolean delaysCall() {
                    return detector.delaysCall();
                }

                @Override
                public boolean outlastsWithholding() {
                    return detector.outlastsWithholding();
                }

                @Override
                public Optional<String> explainDeadEnd() {
                    return detector.explainDeadEnd();
                }

                @Override
                public void duringRemedy() {
                    detector.duringRemedy();
                }

                @Override
                public void afterSuccess() {
                    detector.afterSuccess();
                }
            };
        }
    }
}
