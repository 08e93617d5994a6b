package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.ClusterLock;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.steps.StreamId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SafetyBackupsTest {
    private static final StreamId ONE = new StreamId("APP", "one");

    private final StringWriter messages = new StringWriter();

    @TempDir
    Path home;

    @Test
    void aRequestedBackupIsUsedOnlyIfItHasTheLastMessage() throws IOException {
        ClusterSnapshot snapshot = observe("file");
        StreamState stream = ONE.in(snapshot).orElseThrow();
        long last = stream.maxOverReplicas(StreamState.Replica::lastSequence);
        SafetyBackups backups = backupsOf(drain(snapshot));
        Path requested = Files.createDirectories(home.resolve("requested/APP/one"));
        String json = "{\"config\": {\"name\": \"one\"}, \"state\": {\"last_seq\": %s}}";

        Files.writeString(requested.resolve("backup.json"), json.formatted(last - 1));
        assertThat(backups.describe(stream).orElseThrow()).contains(state().toString());
        Files.writeString(requested.resolve("backup.json"), json.formatted(last));
        assertThat(backups.describe(stream).orElseThrow()).contains(requested.toString());
    }

    @Test
    void aStreamGetsItsOwnBackupIfTheStoreBackupIsSkipped() {
        var other = new ClusterFixture.Stream("us_3");
        other.account = "OTHER";
        ClusterSnapshot snapshot = withSingle(
                        withSingle(ClusterFixture.healthy(), "other", other),
                        ONE.name(),
                        new ClusterFixture.Stream("us_3"))
                .snapshot();
        Plan plan = drain(snapshot, "OTHER");

        assertThat(LostSite.ids(plan)).contains("copy-stores");
        assertThat(backupsOf(plan).describe(ONE.in(snapshot).orElseThrow()).orElseThrow())
                .contains(state().toString());
    }

    @Test
    void anUnwritableStateDirectoryIsFoundBeforeTheFirstStep() throws IOException {
        ClusterSnapshot snapshot = observe("file");
        Plan plan = drain(snapshot);
        assertThat(backupsOf(plan).findRefusal(plan.steps(), snapshot, 1)).isEmpty();

        Files.createFile(state());

        assertThat(backupsOf(plan).findRefusal(plan.steps(), snapshot, 1).orElseThrow())
                .contains("cannot write to", "STRETCHC_STATE");
    }

    @Test
    void aRecordThatCannotBeWrittenIsOnlyAWarning() throws Exception {
        ClusterSnapshot snapshot = observe("memory");
        Plan plan = drain(snapshot);
        Files.createFile(state());
        SafetyBackups backups = backupsOf(plan);

        assertThat(backups.findRefusal(plan.steps(), snapshot, 1)).isEmpty();
        assertThat(backups.save(ONE.in(snapshot).orElseThrow())).isEmpty();
        assertThat(messages.toString()).contains("Warning", "STRETCHC_STATE");
    }

    private Path state() {
        return home.resolve("state");
    }

    private static ClusterSnapshot observe(String storage) {
        var stream = new ClusterFixture.Stream("us_3");
        stream.storage = storage;
        return withSingle(ClusterFixture.healthy(), ONE.name(), stream).snapshot();
    }

    private static ClusterFixture withSingle(ClusterFixture cluster, String name, ClusterFixture.Stream stream) {
        stream.replicas = 1;
        stream.placement = List.of();
        stream.subjects = List.of(name);
        stream.consumer = false;
        return cluster.with(name, stream);
    }

    private static Plan drain(ClusterSnapshot snapshot, String... withoutCredentials) {
        PlanInput input = new PlanInput(ClusterFixture.TOPOLOGY, LostSite.SOURCE, snapshot, "sha256:s", null)
                .withoutCredentialsFor(new TreeSet<>(List.of(withoutCredentials)));
        return LostSite.planned(Planner.plan(input, new Scenario.Evacuate(List.of(new ServerName("us_3")))));
    }

    /** Returns those of a run with {@code --no-copy-stores} and {@code --backup-to}. */
    private SafetyBackups backupsOf(Plan plan) {
        var writer = new PrintWriter(messages, true);
        var console = new Console(
                writer,
                writer,
                new ByteArrayInputStream(new byte[0]),
                new TreeMap<>(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
        var cluster =
                new ApplyCluster(Connection.NONE, console, ClusterFixture.TOPOLOGY, new ClusterLock.Holder("test", 0));
        ApplyOptions options =
                OptionsFixture.withoutStoreBackups(home.resolve("requested").toString());
        return new SafetyBackups(console, options, plan, cluster, new SafetyCopyDirectory(state(), ""), Duration.ZERO);
    }
}
