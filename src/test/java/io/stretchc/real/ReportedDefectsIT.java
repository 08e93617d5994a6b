package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code status} and {@code verify} name defects that have a repair, and the printed commands repair them. */
@Tag("long")
final class ReportedDefectsIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 3, 21_830);
    private static final int ACKNOWLEDGED = 100;

    @Test
    void aStuckConsumerReplicaAndAnUndercountingReplicaAreReportedUntilTheirCommandsHaveRun(@TempDir Path home)
            throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "needs the nats CLI");
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            for (int count = 0; count < ACKNOWLEDGED; count++) {
                cluster.store("orders", 10);
                cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
            }
            StaleConsumerLogIT.leaveStaleLogOnThirdServer(cluster);
            cluster.createStream("PAIR", "subjects: [pair], num_replicas: 2");
            cluster.store("pair", 1);
            cluster.api("STREAM.UPDATE.PAIR", "name: PAIR, subjects: [pair], num_replicas: 3");
            await().untilAsserted(() -> assertThat(cluster.peersOf("PAIR")).hasSize(3));
            cluster.awaitCurrent("PAIR");

            CommandRun broken = cluster.query("verify", "--format", "json");
            assertThat(broken.code()).as("%s", broken).isNotZero();
            assertThat(broken.out())
                    .contains("stays behind its leader", "counts only the peers from before a scale-up");
            List<String> commands = cluster.query("status", "--format", "json")
                    .json()
                    .path("next")
                    .valueStream()
                    .map(step -> step.path("command").asText())
                    .filter(command -> command.startsWith("nats "))
                    .map(command -> command.replace(" --context=APP", ""))
                    .toList();
            assertThat(commands).hasSize(2);
            CommandRun repaired = cluster.runAsOwner(NatsCli.find().orElseThrow(), commands);

            assertThat(repaired.code()).as("%s", repaired).isZero();
            await().untilAsserted(() -> {
                CommandRun verified = cluster.query("verify");
                assertThat(verified.code()).as("%s%n%s", repaired, verified).isZero();
            });
            assertThat(cluster.peersOf("ORDERS", "billing")).hasSize(3);
            cluster.store("orders", 10);
            assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                    .isEqualTo(ACKNOWLEDGED + 1);
        }
    }
}
