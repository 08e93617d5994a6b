package io.stretchc.application.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.application.apply.JournalFile;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.Terminal;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.steps.StepId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code apply TOPOLOGY} resumes its unfinished plan when it is run again, and never another plan. */
class UnfinishedPlanTest {
    private static final Instant AT = Instant.parse("2026-01-31T12:00:00Z");

    /** With this topology, an attempt to create a plan ends before it connects to a server. */
    private static final String INVALID_TOPOLOGY = "format: 1\n";

    private final StringWriter err = new StringWriter();
    private final Path topology;
    private final Path planFile;
    private final PlanCodec.Encoded plan = new PlanCodec().encode(LostSite.recover("2.12.15"));

    UnfinishedPlanTest(@TempDir Path work) {
        topology = work.resolve("prod.yaml");
        planFile = work.resolve("plan.yaml");
    }

    @BeforeEach
    void interruptAnApply() throws IOException {
        Files.writeString(topology, INVALID_TOPOLOGY);
        Files.copy(topology, JournalFile.topologyCopyPath(planFile.toString()));
        Files.writeString(planFile, plan.yaml());
        var codec = new JournalCodec();
        String opened = codec.line(1, "", new Entry.Opened(AT, plan.id(), "STRETCH", "recover", "us", 3));
        String call = codec.line(2, opened, new Entry.Call(AT, new StepId("census"), "a request"));
        Files.writeString(Path.of(PlanFile.journalPath(planFile.toString())), opened + call);
    }

    @Test
    void applyContinuesWithTheUnfinishedPlan() {
        assertThat(create(requestOfApply())).isEqualTo(ExitCode.DIFFERENT);
        assertThat(planFile).hasContent(plan.yaml());
    }

    @Test
    void planRefusesAndNamesTheCommandThatResumes() {
        var request = new PlanRequest(
                topology.toString(),
                /* snapshot= */ null,
                /* since= */ null,
                /* compared= */ List.of(),
                planFile.toString(),
                /* detailedExitCode= */ false,
                /* isAppliedNext= */ false,
                Connection.NONE);

        assertThat(create(request)).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("stretchc apply " + planFile);
        assertThat(planFile).hasContent(plan.yaml());
    }

    @Test
    void anEditedTopologyGetsANewPlan() throws IOException {
        Files.writeString(topology, INVALID_TOPOLOGY + "sites: []\n");

        assertThatPlanningBegins();
    }

    @Test
    void aPlanThatHasReplacedTheUnfinishedOneIsNotAppliedInItsPlace() throws IOException {
        Files.writeString(
                planFile, new PlanCodec().encode(LostSite.recover("2.10.27")).yaml());

        assertThatPlanningBegins();
    }

    @Test
    void aDeletedPlanIsNotResumed() throws IOException {
        Files.delete(planFile);

        assertThatPlanningBegins();
    }

    private void assertThatPlanningBegins() {
        assertThatThrownBy(() -> create(requestOfApply()))
                .isInstanceOfSatisfying(
                        CommandExitException.class, e -> assertThat(e.exit()).isEqualTo(ExitCode.INVALID));
    }

    private PlanRequest requestOfApply() {
        return new PlanRequest(
                topology.toString(),
                /* snapshot= */ null,
                /* since= */ null,
                /* compared= */ List.of(),
                planFile.toString(),
                /* detailedExitCode= */ true,
                /* isAppliedNext= */ true,
                Connection.NONE);
    }

    private ExitCode create(PlanRequest request) {
        var console = new Console(
                new PrintWriter(new StringWriter(), true),
                new PrintWriter(err, true),
                new ByteArrayInputStream(new byte[0]),
                new TreeMap<>(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
        return new PlanCreator(console, request)
                .createRecommendedPlan(
                        ConfigChangeGoal.withDefaults(console), RecommendationPresenter.Answers.NONE, null, null);
    }
}
