package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.api.Replica;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A replica is removed before the meta leader knows of another server with the stream's tags. If the meta leader has a
 * replica itself, the removal reports an error but takes effect, and the replica is never replaced (2.12.15).
 */
@Tag("long")
@Tag("failover")
final class MissingReplicaIT {
    private static final int PORTS = 19_400;

    @Test
    void applyGivesTheStreamAnotherReplica(@TempDir Path home) throws Exception {
        try (SiteLossLab lab = SiteLossLab.up(home, PORTS, "2.12.15")) {
            String changed = home.resolve("changed.yaml").toString();
            Files.writeString(
                    Path.of(changed),
                    Files.readString(Path.of(lab.topology()))
                            .replace("name: us_1, tags: [\"ha:1\"]", "name: us_1, tags: [\"ha:2\"]")
                            .replace("name: us_3, tags: [\"ha:2\"]", "name: us_3, tags: [\"ha:1\"]"));
            String plan = home.resolve("converge.yaml").toString();
            lab.runOk("plan", "converge", changed, "-o", plan);
            moveMetaLeaderTo(lab, "emea_1");
            assertThat(lab.run("apply", plan, "--topology", changed, "--yes", "--pause-after", "configure-us_1")
                            .code())
                    .isEqualTo(5);

            LabEnv acc1 =
                    LabEnv.parse(lab.runOk("lab", "env", "--account", "acc1").out());
            try (var client = TestClient.connect(acc1.options())) {
                byte[] peer = "{\"peer\":\"us_1\"}".getBytes(StandardCharsets.UTF_8);
                var answer = client.connection().request("$JS.API.STREAM.PEER.REMOVE.foo", peer, Duration.ofSeconds(9));
                assertThat(new String(answer.getData(), StandardCharsets.UTF_8)).contains("10075");

                lab.runOk("apply", plan, "--topology", changed, "--yes");

                assertThat(Journal.ofPlan(Path.of(plan)).repairs()).contains("rescale_stream");
                var group = Objects.requireNonNull(client.connection()
                        .jetStreamManagement()
                        .getStreamInfo("foo")
                        .getClusterInfo());
                assertThat(group.getReplicas()).hasSize(2).allMatch(Replica::isCurrent);
            }
        }
    }

    private static void moveMetaLeaderTo(SiteLossLab lab, String server) {
        LabEnv system = LabEnv.parse(lab.runOk("lab", "env").out());
        try (var view = SystemView.connect(system.options())) {
            view.moveMetaLeaderTo(server);
        }
    }
}
