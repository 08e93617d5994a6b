package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outdated proposal of a consumer gives it a lost server again, after its stream has left that server. */
@Tag("slow")
final class StrayConsumerReplicaIT {
    private static final int ACKNOWLEDGED = 5;

    @Test
    void theVerificationTakesTheConsumerOffARemovedServer(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.10.27", 4, 23_780), home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, placement: { tags: [left] }");
            cluster.createStream("OTHER", "subjects: [other], num_replicas: 3, placement: { tags: [right] }");
            cluster.api("STREAM.UPDATE.OTHER", "name: OTHER, subjects: [other], num_replicas: 3");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            for (int count = 0; count < ACKNOWLEDGED; count++) {
                assertThat(cluster.publish("orders", 10)).isTrue();
                cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
            }
            String leader = cluster.api("CONSUMER.INFO.ORDERS.billing", "")
                    .at("/cluster/leader")
                    .asText();
            List<String> outdated = List.of(leader, leader.equals("n1") ? "n2" : "n1", "n4");
            Runnable proposal = cluster.prepareConsumerProposal("ORDERS", "billing", outdated);
            cluster.kill("n4"); // A running server would reject the assignment, which deletes a new consumer.
            await().untilAsserted(() -> cluster.api("STREAM.NAMES", ""));
            await().until(() -> cluster.publish("other", 10));
            proposal.run();
            await().untilAsserted(() ->
                    assertThat(cluster.peersOf("ORDERS", "billing")).hasSameElementsAs(outdated));
            CommandRun planned = cluster.plan("--lost", "n4");
            assertThat(planned.code()).as("%s", planned).isZero();

            CommandRun applied = cluster.applyLastPlan("--attest-lost", "n4", "--reason", "killed");

            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(applied.err()).contains("a consumer has a peer that the stream has left");
            assertThat(cluster.peersOf("ORDERS", "billing")).containsExactly("n1", "n2", "n3");
            assertThat(cluster.publish("orders", 10)).isTrue();
            assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                    .isEqualTo(ACKNOWLEDGED + 1);
        }
    }
}
