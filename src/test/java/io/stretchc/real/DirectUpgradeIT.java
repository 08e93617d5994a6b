package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One plan sets the feature flag of a direct upgrade, and removes it again. */
@Tag("long")
final class DirectUpgradeIT {
    private static final int FIRST_PORT = 30_860;

    @Test
    void plainPlanUpgradesRemovesTheFlagAndMakesTheOtherEdits(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.12.15", FIRST_PORT)) {
            cluster.environment.remove("STRETCHC_NATS_SERVER");
            cluster.change(Map.of("2.12.15", "2.15.4", "pid_file:", "max_subscriptions: 5000\n    pid_file:"));
            String compiled = Files.readString(cluster.file("out/C/servers/n1.conf"));

            assertThat(cluster.tryPlan("--direct").toString())
                    .containsSubsequence("Rolling upgrade", "Remove the feature flag")
                    .doesNotContain("2.14");
            cluster.apply();

            assertFlagIsRemoved(cluster);
            assertThat(cluster.file("out/C/servers/n1.conf")).hasContent(compiled);
            cluster.assertNoChanges();
        }
    }

    @Test
    void anUpgradeAloneRemovesTheFlagToo(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.12.15", FIRST_PORT)) {
            cluster.environment.remove("STRETCHC_NATS_SERVER");
            CommandRun planned = cluster.tryPlan("--upgrade-to", "2.15.4", "--direct");
            assertThat(planned.code()).as("%s", planned).isZero();
            cluster.apply();

            assertFlagIsRemoved(cluster);
        }
    }

    private static void assertFlagIsRemoved(EditedCluster cluster) throws Exception {
        cluster.assertIntact();
        try (TestClient system = cluster.connect("sys", Operator.ADMIN_PASSWORD)) {
            for (String server : EditedCluster.SERVERS) {
                byte[] filter = ("{\"server_name\":\"" + server + "\"}").getBytes(StandardCharsets.UTF_8);
                assertThat(system.connection()
                                .request("$SYS.REQ.SERVER.PING.VARZ", filter, Duration.ofSeconds(10))
                                .getData())
                        .asString()
                        .contains("\"version\":\"2.15.4\"", "\"js_raft_delete_range\":true");
            }
        }
    }
}
