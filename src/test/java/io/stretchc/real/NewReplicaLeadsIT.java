package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.recovery.plan.context.Lists;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replica that a scale-up adds to two others must know that the group has three, before it gets to lead. */
@Tag("long")
final class NewReplicaLeadsIT {
    private static final List<String> SERVERS = List.of("n1", "n2", "n3");
    private static final int FIRST_PORT = 23_800;

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15"})
    void theStreamKeepsItsThreeReplicas(String version, @TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape(version, 3, FIRST_PORT), home)) {
            cluster.createStream("PAIR", "subjects: [pair], num_replicas: 2");
            cluster.createConsumer("PAIR", "worker", "max_deliver: 5");
            cluster.store("pair", 10);
            String added = Lists.without(SERVERS, cluster.peersOf("PAIR")).get(0);
            cluster.declare("{ name: PAIR, account: APP, subjects: [pair], replicas: 3 }");
            assertSucceeds(cluster.plan());

            CommandRun applied = cluster.applyLastPlan();

            assertSucceeds(applied);
            assertThat(applied.err()).doesNotContain("Warning");
            assertThat(cluster.askServer(added, "RAFTZ", "{\"account\":\"APP\"}")
                            .findValues("size"))
                    .extracting(JsonNode::asInt)
                    .containsExactly(3, 3);
            cluster.makeLeader("PAIR", added);
            cluster.makeLeader("PAIR", Lists.without(SERVERS, List.of(added)).get(0));
            assertThat(cluster.peersOf("PAIR")).containsExactlyInAnyOrderElementsOf(SERVERS);
        }
    }
}
