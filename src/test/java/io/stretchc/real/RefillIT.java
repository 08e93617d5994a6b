package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.status.ProblemKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two replicas restart with empty disks and elect a leader, while the third, which has all messages, is down. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Tag("failover")
final class RefillIT {
    private static final int PORTS = 28_300;

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27"})
    void refillMakesTheMostCompleteReplicaLeadAndFillTheOthers(String version, @TempDir Path home) throws Exception {
        try (var lab = SiteLossLab.up(home, PORTS, version)) {
            lab.runOk("lab", "kill", "emea_1", "us_1", "us_2");
            for (String name : List.of("us_1", "us_2")) {
                wipe(home.resolve("state/lab/STRETCH/stores/STRETCH/servers").resolve(name));
            }
            lab.run("lab", "start", "us_1", "us_2");
            await().pollInterval(Duration.ofSeconds(1)).until(() -> lab.isLeader("us_1") || lab.isLeader("us_2"));
            lab.runOk("lab", "start", "emea_1");

            await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                var metrics = new StatusMetrics(lab.runOk("status", lab.topology(), "--format", "openmetrics"));
                assertThat(metrics.count(ProblemKind.LEADER_BEHIND)).isEqualTo(1);
                assertThat(lab.runOk("plan", lab.topology()).out()).contains("scenario:\n  kind: refill\n");
            });
            lab.runOk("plan", "refill", lab.topology(), "-o", lab.plan().toString());
            CommandRun applied = lab.run(
                    "apply", lab.plan().toString(), "--approve", lab.planId().substring(0, 12));

            assertThat(applied.code()).as(applied.toString()).isZero();
            long all = lab.messages();
            assertThat(lab.lastSequences()).containsExactly(all, all, all);
            // The exit code is not checked, because consumers may have lost their positions with the disks.
            Reports.assertNoMessageLost(lab.audit());
        }
    }

    private static void wipe(Path store) throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
