package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.steps.StepId;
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
