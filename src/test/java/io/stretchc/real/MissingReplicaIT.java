package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
 * A replica is removed before the meta leader knows of another server with the tags of the stream. If the meta leader has
 * a replica itself, the removal fails and still takes effect, and no server ever takes the place (2.12.15).
 */
@Tag("long")
final class MissingReplicaIT {
    private static final int PORTS = 19_400;

    @Test
    void applyGivesTheStreamAnotherReplica(@TempDir Path home) throws Exception {
        try (LostSites lab = LostSites.up(home, PORTS, "2.12.15")) {
            String changed = home.resolve("changed.yaml").toString();
            Files.writeString(
                    Path.of(changed),
                    Files.readString(Path.of(lab.topology()))
                            .replace("name: us_1, tags: [\"ha:1\"]", "name: us_1, tags: [\"ha:2\"]")
                            .replace("name: us_3, tags: [\"ha:2\"]", "name: us_3, tags: [\"ha:1\"]"));
            String plan = home.resolve("converge.yaml").toString();
            lab.good("plan", "converge", changed, "-o", plan);
            lead(lab, "emea_1");
            assertThat(lab.run("apply", plan, "--topology", changed, "--yes", "--pause-after", "configure-us_1")
                            .code())
                    .isEqualTo(5);

            LabEnv acc1 =
                    LabEnv.parse(lab.good("lab", "env", "--account", "acc1").out());
            try (var client = Client.connect(acc1.options())) {
                byte[] peer = "{\"peer\":\"us_1\"}".getBytes(StandardCharsets.UTF_8);
                var answer = client.connection().request("$JS.API.STREAM.PEER.REMOVE.foo", peer, Duration.ofSeconds(9));
                assertThat(new String(answer.getData(), StandardCharsets.UTF_8)).contains("10075");

                Stretchc done = lab.good("apply", plan, "--topology", changed, "--yes");

                assertThat(done.err()).contains("a stream lacks replicas, and no server takes the free place");
                var group = Objects.requireNonNull(client.connection()
                        .jetStreamManagement()
                        .getStreamInfo("foo")
                        .getClusterInfo());
                assertThat(group.getReplicas()).hasSize(2).allMatch(Replica::isCurrent);
            }
        }
    }

    private static void lead(LostSites lab, String server) {
        LabEnv system = LabEnv.parse(lab.good("lab", "env").out());
        try (var view = SystemView.connect(system.options())) {
            await().until(() -> {
                view.ask("$JS.API.META.LEADER.STEPDOWN", "{\"placement\":{\"tags\":[\"unique:" + server + "\"]}}");
                return view.metaLeaders().stream()
                        .anyMatch(l -> l.path("server").path("name").asText().equals(server));
            });
        }
    }
}
