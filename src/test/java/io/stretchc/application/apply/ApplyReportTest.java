package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.simulate.SnapshotProjection;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApplyReportTest {
    private static final String ID = "sha256:" + "a".repeat(64);

    private final Plan plan = LostSite.recover("2.10.27");
    private final Progress progress = new Progress();
    private final StringWriter shown = new StringWriter();
    private final ApplyReport report = new ApplyReport(console(), OptionsFixture.defaults(), plan);

    @Test
    void theStartAndTheEndOfARunMatchTheGoldenFile() {
        report.printDryRun(LostSite.of("2.10.27").snapshot(), progress);
        report.printStart(ID, progress, "plan.yaml.journal.jsonl");
        report.printFinished(progress, List.of());
        progress.add(new Entry.Done(Instant.EPOCH, new StepId("copy-stores"), 0, Entry.How.DECLINED));
        report.printStart(ID, progress, "plan.yaml.journal.jsonl");
        report.printFinished(progress, List.of("IV203 a replica is behind"));

        new GoldenFile(Path.of("src/test/golden/executor/report.txt")).assertMatches(shown.toString());
    }

    /** The postconditions of an edit are about the health of its stream, so they hold before it too. */
    @Test
    void aDryRunReportsAStreamEditAsReady() {
        PlannedScenario converge = PlannedScenario.of("converge", "2.12.15");
        Step edit = converge.plan().steps().stream()
                .filter(step -> step.action() instanceof EditStream)
                .findFirst()
                .orElseThrow();
        ClusterSnapshot snapshot =
                SnapshotProjection.of(converge.start(), converge.plan().cluster());
        assertThat(edit.after()).isNotEmpty().allMatch(condition -> condition.holds(snapshot));

        new ApplyReport(console(), OptionsFixture.defaults(), converge.plan()).printDryRun(snapshot, progress);

        assertThat(shown.toString()).contains("[" + edit.id() + "]: ready");
    }

    @Test
    void theDurationIsOnlyLogged() {
        progress.add(new Entry.Finished(Instant.EPOCH, 5000, 100, List.of()));

        report.logDuration(progress, Duration.ZERO);

        assertThat(shown.toString()).isEmpty();
    }

    private Console console() {
        var screen = new PrintWriter(shown);
        return new Console(
                screen,
                screen,
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
    }
}
