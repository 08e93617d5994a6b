package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamManagement;
import io.nats.client.api.ConsumerConfiguration;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A rebuild is planned while the whole meta log is in Raft snapshots, and applied while an application adds to it. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Tag("failover")
final class GrowingMetaLogIT {
    private static final int PORTS = 28_500;
    private static final String TOPOLOGY = "topologies/stretch.yaml";
    private static final String LAB = "growing";
    private static final String LOST = "us_1";
    private static final int MIN_CONSUMERS = 20;

    @Test
    void theRebuildDoesNotWaitForEntriesThatAreAddedLater(@TempDir Path home) throws Exception {
        try (var lab = BackupLab.up(home, TOPOLOGY, LAB, "2.15.4", PORTS)) {
            lab.runOk("lab", "kill", LOST, "--lab", LAB);
            String failover = home.resolve("failover.yaml").toString();
            lab.runOk("plan", "recover", "--lost", LOST, TOPOLOGY, "--lab", LAB, "-o", failover);
            String id = PlanFiles.readId(Path.of(failover));
            lab.runOk("apply", failover, "--lab", LAB, "--approve", id, "--attest-lost", LOST, "--reason", "a test");

            Path rebuild = home.resolve("rebuild.yaml");
            await().pollInterval(Duration.ofSeconds(5)).untilAsserted(() -> {
                lab.runOk("plan", "--same-names", "--rebuild", LOST, TOPOLOGY, "--lab", LAB, "-o", rebuild.toString());
                assertThat(readRequiredIndexes(rebuild)).containsExactly(0L);
            });

            CommandRun applied = applyWhileConsumersComeAndGo(lab, rebuild);

            assertThat(applied.code()).as(applied.toString()).isZero();
            assertThat(applied.out() + applied.err()).contains("persisted the Raft log of the meta group");
            assertThat(lab.streamPeers("foo", LAB)).hasSize(3).contains(LOST);
        }
    }

    private static List<Long> readRequiredIndexes(Path plan) throws IOException {
        return PlanFiles.read(plan).steps().stream()
                .flatMap(step -> step.before().stream())
                .filter(MetaSnapshotSaved.class::isInstance)
                .map(condition -> ((MetaSnapshotSaved) condition).throughIndex())
                .toList();
    }

    private static CommandRun applyWhileConsumersComeAndGo(BackupLab lab, Path plan) throws Exception {
        String id = PlanFiles.readId(plan);
        try (TestClient client = lab.client()) {
            JetStreamManagement streams = client.connection().jetStreamManagement();
            var applying = CompletableFuture.supplyAsync(
                    () -> lab.run("apply", plan.toString(), "--lab", LAB, "--approve", id));
            var created = new AtomicInteger();
            // Requests fail while the plan restarts a server or moves a leader.
            await().atMost(Duration.ofMinutes(12))
                    .pollInterval(Duration.ofMillis(200))
                    .ignoreExceptions()
                    .until(() -> {
                        if (applying.isDone()) {
                            return true;
                        }
                        var ephemeral = ConsumerConfiguration.builder().inactiveThreshold(Duration.ofSeconds(1));
                        streams.createConsumer("foo", ephemeral.build());
                        created.incrementAndGet();
                        return false;
                    });
            CommandRun applied = applying.get();
            assertThat(created.get())
                    .as("consumers that were created during %s", applied)
                    .isGreaterThanOrEqualTo(MIN_CONSUMERS);
            return applied;
        }
    }
}
