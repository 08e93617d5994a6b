package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.real.FaultyCluster.Shape;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Shell runbooks compare replicas with the real {@code nats} CLI while clients write. Skipped without the CLI. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class RunbookReplicasIT {
    private static final int FIRST_PORT = 20_960;
    private static final int OLD_MESSAGES = 180;

    @TempDir
    Path home;

    private Path natsCli = Path.of("");

    @BeforeEach
    void findCli() {
        assumeTrue(NatsCli.find().isPresent(), "no nats CLI on PATH, and STRETCHC_NATS_CLI names none");
        natsCli = NatsCli.find().orElseThrow();
    }

    @Test
    void aRunbookStopsBeforeItDiscardsTheCompleteReplicas() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.12.15", 3, FIRST_PORT), home)) {
            cluster.createStream("LEDGER", "subjects: [LEDGER.*], num_replicas: 3");
            IntStream.range(0, OLD_MESSAGES).forEach(i -> cluster.store("LEDGER.old", 100_000));
            cluster.awaitCurrent("LEDGER");
            cluster.declare(withOneReplica("LEDGER", ""));
            assertSucceeds(cluster.plan());
            cluster.deleteBlock("n2", "LEDGER", 2);
            cluster.makeLeader("LEDGER", "n2");
            cluster.keepDoing(Duration.ofMillis(20), () -> cluster.publish("LEDGER.live", 10));

            CommandRun stopped = cluster.runLastPlanAsRunbook(natsCli);

            assertThat(stopped.code()).as("%s", stopped).isEqualTo(5);
            assertThat(stopped.out())
                    .contains(
                            "APP/LEDGER: n1 starts at sequence 1 and has removed 0; its leader n2",
                            "this step could lose messages");
            assertThat(cluster.peersOf("LEDGER")).containsExactly("n1", "n2", "n3");
        }
    }

    @Test
    @Tag("long")
    void busyStreamsThatRemoveMessagesDoNotStopARunbook() throws Exception {
        var streams = new TreeMap<>(Map.of(
                "BUCKET", "max_msgs_per_subject: 1", "SIZED", "max_bytes: 20000", "QUEUE", "retention: workqueue"));
        try (var cluster = new FaultyCluster(new Shape("2.15.4", 3, FIRST_PORT), home)) {
            var random = new Random(1);
            streams.forEach((name, settings) ->
                    cluster.createStream(name, "subjects: [%s.*], num_replicas: 3, %s".formatted(name, settings)));
            cluster.createConsumer("QUEUE", "worker", "");
            cluster.declare(streams.entrySet().stream()
                    .map(stream -> withOneReplica(stream.getKey(), stream.getValue()))
                    .collect(Collectors.joining(", ")));
            cluster.keepDoing(
                    Duration.ofMillis(1), () -> cluster.next("QUEUE", "worker").ifPresent(cluster::acknowledge));
            streams.keySet()
                    .forEach(name -> cluster.keepDoing(
                            Duration.ofMillis(2),
                            () -> cluster.publish(name + "." + random.nextInt(200), random.nextInt(400))));
            assertSucceeds(cluster.plan());

            CommandRun completed = cluster.runLastPlanAsRunbook(natsCli);

            assertSucceeds(completed);
            await().untilAsserted(() -> assertThat(streams.keySet())
                    .allMatch(name -> cluster.peersOf(name).size() == 1));
        }
    }

    private static String withOneReplica(String name, String settings) {
        return "{ name: %1$s, account: APP, subjects: [\"%1$s.*\"], replicas: 1, %2$s }".formatted(name, settings);
    }
}
