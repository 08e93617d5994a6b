package io.stretchc.application.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.Engines;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.SafetyRule;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.Violation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan that breaks a law never leaves the program. */
class PlanProofTest {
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
            new SnapshotCodec().write(LostSite.of("2.10.27").look(), file);
        }
    }

    @Test
    void aPlanThatHoldsIsPrinted() {
        assertThat(make(Simulator::prove)).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("steps:");
    }

    @Test
    void aPlanThatBreaksALawIsNotPrintedAndTheLawIsNamedWithItsStep() {
        PlanProof.Prover planted = (start, plan) -> new Proof(
                List.of(new Violation(3, SafetyRule.SPLIT, "two parts of it could each elect")),
                plan.steps().size());

        assertThat(make(planted)).isEqualTo(ExitCode.BUG);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString())
                .contains("bug in stretchc")
                .contains("SPLIT, step `start-emea_4`: two parts of it could each elect");
    }

    @Test
    void aPlanThatCouldNotBeCarriedOutIsRefusedWithTheReason() {
        output = work.resolve("plan.yaml").toString();
        PlanProof.Prover planted = (start, plan) -> new Proof(
                List.of(new Violation(plan.steps().size(), SafetyRule.END, "nobody leads")),
                plan.steps().size());

        assertThat(make(planted)).isEqualTo(ExitCode.REFUSED);
        assertThat(work.resolve("plan.yaml")).doesNotExist();
        assertThat(err.toString()).contains("refused: In the present state", "the end: nobody leads");
    }

    private ExitCode make(PlanProof.Prover prover) {
        var console = new Console(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                new ByteArrayInputStream(new byte[0]),
                new TreeMap<>(),
                Terminal.NONE,
                Terminal.NONE,
                Engines.lazy(),
                new SimulatedCluster(LostSite.world("2.10.27")));
        return new PlanMaking(console, new PlanRequest(file, snapshot, output, false, false, Connection.NONE), prover)
                .make(PlanMaking.of(RECOVER));
    }
}
