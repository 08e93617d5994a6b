package io.stretchc.application.apply;

import static io.stretchc.recovery.run.ApplyFailures.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.platform.system.Directories;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.render.backup.BackupView;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupBeforeApplyTest {
    private static final BackupView FAILED =
            new BackupView(List.of(new BackupView.StreamResult("APP", "foo", new Outcome.Failed("it failed"))));

    private final ClusterFixture world = LostSite.of("2.10.27");

    @Test
    void aStreamWithALeaderThatWasNotSavedStopsApply() {
        world.stream("foo").leader = "emea_1";

        assertRefused(
                        () -> BackupBeforeApply.requireStreamsWithLeader(FAILED, world.snapshot(), "backups"),
                        Reason.BACKUP_INCOMPLETE)
                .hasMessageContaining("APP/foo");
    }

    @Test
    void aResumedPlanKeepsTheBackupFromBeforeItBegan(@TempDir Path backups) throws Exception {
        Path earlier = Files.writeString(backups.resolve("stream.tar.s2"), "messages that the plan has deleted");
        var messages = new StringWriter();
        var out = new PrintWriter(messages, true);
        var console = new Console(
                out,
                out,
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));

        new BackupBeforeApply(console, Connection.NONE, ClusterFixture.TOPOLOGY)
                .takeUnlessPresent(backups.toString(), world.snapshot());

        assertThat(Directories.list(backups)).containsExactly(earlier);
        assertThat(messages.toString()).contains("stretchc restore-stream", backups.toString(), "--check");
    }

    @Test
    void aStreamWithoutALeaderThatWasNotSavedDoesNotStopApply() {
        world.stream("foo").leader = null;

        assertThatCode(() -> BackupBeforeApply.requireStreamsWithLeader(FAILED, world.snapshot(), "backups"))
                .doesNotThrowAnyException();
    }
}
