package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.real.FaultyCluster.Shape;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only servers to which a failover could move a stream have reached {@code max_ha_assets}. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class FailoverAtLimitIT {
    private static final int FIRST_PORT = 21_020;

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.12.15 | n1    | n2,n3
            2.15.4  | n1,n2 | n3
            """)
    void theStreamRecoversWithTheReplicasThatItHas(String version, String lost, String left) throws Exception {
        var shape = new Shape(version, 6, FIRST_PORT, "extra: { jetstream: { limits: { max_ha_assets: 1 } } }", "");
        try (var cluster = new FaultyCluster(shape, home)) {
            cluster.declare("");
            cluster.createStream("LEFT", "subjects: [left], num_replicas: 3, placement: { tags: [left] }");
            cluster.createStream("RIGHT", "subjects: [right], num_replicas: 3, placement: { tags: [right] }");
            cluster.store("left", 1);
            await().until(() ->
                    cluster.replicaState("n3", "LEFT").path("messages").asLong() == 1);
            Stream.of(lost.split(",", -1)).forEach(cluster::kill);
            await().untilAsserted(() -> cluster.api("STREAM.NAMES", ""));

            assertSucceeds(cluster.plan("--lost", lost));
            assertThat(cluster.lastPlan().warnings())
                    .anyMatch(warning -> warning.contains("APP/LEFT") && warning.contains("`max_ha_assets` is 1"));
            assertSucceeds(cluster.applyLastPlan("--attest-lost", lost, "--reason", "killed by the test"));

            assertThat(cluster.peersOf("LEFT")).containsExactly(left.split(",", -1));
            assertThat(cluster.findUnreadable("LEFT", 1)).isEmpty();
            await().until(() -> cluster.publish("left", 1));
        }
    }
}
