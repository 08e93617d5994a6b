package io.stretchc.application.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.GoldenSections;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.SafetyRule;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.World;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan that violates a safety rule never leaves the program, and is never replaced by another plan. */
class PlanVerificationTest {
    private static final GoldenSections GOLDEN = new GoldenSections("bug-report");
    private static final Scenario RECOVER = new Scenario.Recover(new SiteName("us"));

    @TempDir
    Path work;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private String file = "";
    private String snapshot = "";
    private @Nullable String output;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(work.resolve("stretch.yaml"), Topologies.STRETCH)
                .toString();
        snapshot = work.resolve("lost.json").toString();
        try (OutputStream file = Files.newOutputStream(work.resolve("lost.json"))) {
            new SnapshotCodec().write(LostSite.of("2.10.27").snapshot(), file);
        }
    }

    @Test
    void aSafePlanIsPrinted() {
        assertThat(make(Simulator::prove)).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("steps:");
    }

    @Test
    void anUnsafePlanIsNotPrintedAndItsRuleIsNamedWithTheStep() {
        PlanVerifier.Prover planted = (start, plan) -> new Proof(
                List.of(new Violation(3, SafetyRule.SPLIT, "two parts of it could each elect")),
                plan.steps().size());

        assertThat(make(planted)).isEqualTo(ExitCode.BUG);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains("SPLIT", "`start-emea_4`", "two parts of it could each elect");
        GOLDEN.assertMatches("violation at a step", err.toString().strip());
    }

    @Test
    void aViolationThatTheStateOfTheClusterExplainsIsARefusal() {
        output = work.resolve("plan.yaml").toString();
        PlanVerifier.Prover planted = (start, plan) -> new Proof(
                List.of(new Violation(0, SafetyRule.HOLDER, "empty peers can elect")),
                plan.steps().size());

        assertThat(make(planted)).isEqualTo(ExitCode.REFUSED);

        assertThat(work.resolve("plan.yaml")).doesNotExist();
        assertThat(err.toString()).contains("empty peers can elect");
    }

    @Test
    void aPlanThatMissesItsEndStateWithoutACauseIsABug() {
        output = work.resolve("plan.yaml").toString();

        assertThat(make(PlanVerificationTest::missEndState)).isEqualTo(ExitCode.BUG);

        assertThat(work.resolve("plan.yaml")).doesNotExist();
        GOLDEN.assertMatches("violation at the end", err.toString().strip());
    }

    @Test
    void anUnsafePlanEndsTheSearchForARecommendationAsABug() {
        var simulated = new ArrayList<Plan>();
        PlanVerifier.Prover planted = (start, plan) -> {
            simulated.add(plan);
            return missEndState(start, plan);
        };
        var change = ConfigChangeGoal.withDefaults(console());

        ExitCode code =
                newPlanCreator(planted).createRecommendedPlan(change, RecommendationPresenter.Answers.NONE, null, null);

        assertThat(code).isEqualTo(ExitCode.BUG);
        assertThat(simulated).hasSize(1);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains("END", "nobody leads");
    }

    private static Proof missEndState(World start, Plan plan) {
        int steps = plan.steps().size();
        return new Proof(List.of(new Violation(steps, SafetyRule.END, "nobody leads")), steps);
    }

    private ExitCode make(PlanVerifier.Prover prover) {
        return newPlanCreator(prover).createPlan(PlanCreator.scenarioGoal(RECOVER));
    }

    private PlanCreator newPlanCreator(PlanVerifier.Prover prover) {
        var request = new PlanRequest(
                file,
                snapshot,
                /* since= */ null,
                /* compared= */ List.of(),
                output,
                /* detailedExitCode= */ false,
                /* isAppliedNext= */ false,
                Connection.NONE);
        return new PlanCreator(console(), request, new PlanVerifier(prover));
    }

    private Console console() {
        return new Console(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                new ByteArrayInputStream(new byte[0]),
                new TreeMap<>(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
    }
}
