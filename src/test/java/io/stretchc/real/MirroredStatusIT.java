package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static io.stretchc.real.Operator.TOPOLOGY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.api.StreamInfo;
import io.stretchc.JsonOutput;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.StreamState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The status of mirrored clusters on real servers, with TLS and 80 ms between the sites. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("mirrored")
final class MirroredStatusIT {
    private static final int FIRST_PORT = 27_340;
    private static final String STREAM = "ORDERS";

    @TempDir
    private Path home = Path.of("");

    @Test
    void lagIsTrueWhileTheLinkIsCutAndUnknownWithoutThePrimary() throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), "2.15.4", FIRST_PORT, Duration.ofMillis(80));
                var sequence = new MirroredSequence(sites)) {
            sequence.deploy();
            try (TestClient east = sites.connect(EAST);
                    TestClient west = sites.connect(WEST)) {
                publish(east, 5);
                await().until(() -> readInfo(west).getStreamState().getLastSequence() == 5);
                JsonNode healthy = runForJson(sites, "status", ExitCode.OK);
                assertThat(ordersIn(healthy).path("lag_messages").asLong(-1)).isZero();
                assertThat(healthy.at("/mirroring/problems")).isEmpty();
                assertThat(healthy.findValues("mirrors_and_sources")).hasSize(2).allMatch(JsonNode::isEmpty);
                assertThat(runForJson(sites, "verify", ExitCode.OK)
                                .path("broken")
                                .asInt(-1))
                        .isZero();
                assertThat(runForJson(sites, "drift", ExitCode.OK).path("sites"))
                        .hasSize(2);

                cutLinkWhileWriting(sites, east, west);
            }

            sites.loseEast();
            JsonNode status = runForJson(sites, "status", ExitCode.OK);
            assertThat(ordersIn(status).path("lag_messages").isNull()).isTrue();
            assertThat(status.path("next").findValuesAsText("command"))
                    .contains("stretchc plan --lost east prod.yaml -o failover.yaml");

            String config = "out/SHOP/east/servers/east_1.conf";
            assertThat(sites.tryPlan("--lost", EAST).code()).isZero();
            sites.apply("--attest-lost", EAST, "--reason", "the test has stopped it");
            CommandRun start = sites.run("ok-to-start", config, TOPOLOGY);
            assertThat(start.code()).as("%s", start).isEqualTo(ExitCode.REFUSED.number());
            assertThat(start.out()).contains("declared lost");
        }
    }

    private static void cutLinkWhileWriting(MirroredOnLoopback sites, TestClient east, TestClient west)
            throws Exception {
        publish(east, 5);
        sites.cutLink();
        await().until(() -> {
            publish(east, 1);
            return readInfo(west).getMirrorInfo().getActive().compareTo(StreamState.Origin.HEARTBEAT_TIMEOUT) > 0;
        });
        StreamInfo mirror = readInfo(west);
        long copied = mirror.getStreamState().getLastSequence();
        long missing = readInfo(east).getStreamState().getLastSequence() - copied;
        Instant oldest = east.connection()
                .jetStreamManagement()
                .getMessage(STREAM, copied + 1)
                .getTime()
                .toInstant();
        long minAge = Duration.between(oldest, Instant.now()).toMillis();

        JsonNode orders = ordersIn(runForJson(sites, "status", ExitCode.OK));

        assertThat(mirror.getMirrorInfo().getLag())
                .as("the lag that nats-server reports")
                .isLessThan(missing);
        assertThat(orders.path("state").asText()).isEqualTo("disconnected");
        assertThat(orders.path("lag_messages").asLong()).isEqualTo(missing);
        assertThat(orders.path("lag_ms").asLong())
                .isBetween(minAge, Duration.between(oldest, Instant.now()).toMillis());
    }

    private static JsonNode runForJson(Operator operator, String command, ExitCode expected) {
        String[] words = {command, TOPOLOGY, "--format", "json"};
        CommandRun run = operator.run(words);
        assertThat(run.code()).as("%s", run).isEqualTo(expected.number());
        JsonOutput.check(run.out(), words);
        return run.json();
    }

    private static JsonNode ordersIn(JsonNode status) {
        return status.at("/mirroring/streams")
                .valueStream()
                .filter(stream -> stream.path("stream").asText().equals(STREAM))
                .findFirst()
                .orElseThrow();
    }

    private static void publish(TestClient client, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            client.connection().jetStream().publish("orders.new", new byte[] {1});
        }
    }

    private static StreamInfo readInfo(TestClient client) throws Exception {
        return client.connection().jetStreamManagement().getStreamInfo(STREAM);
    }
}
