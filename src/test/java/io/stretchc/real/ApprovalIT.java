package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an approval covers while applications create streams and consumers again. */
final class ApprovalIT {

    private static final String OLD = """
            {"name": "OLD", "subjects": ["old"]}""";
    private static final String WORKER = """
            {"durable_name": "worker", "ack_policy": "explicit"}""";

    @Test
    void onlyWhatThePlanSawIsDeleted(@TempDir Path home) throws Exception {
        checkApprovals("2.10.27", home);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
    void onlyWhatThePlanSawIsDeletedOnLaterVersions(String version, @TempDir Path home) throws Exception {
        checkApprovals(version, home);
    }

    private static void checkApprovals(String version, Path home) throws Exception {
        try (StreamCluster cluster = StreamCluster.start(version, home)) {
            cluster.createStream(OLD);
            cluster.createStream("""
                    {"name": "CACHE", "subjects": ["cache"], "storage": "memory"}""");
            cluster.putConsumer("CACHE", WORKER);
            cluster.connection().jetStream().publish("cache", new byte[0]);
            String unchanged = cluster.writeTopology("");

            String restart = cluster.newFile();
            await().untilAsserted(
                            () -> assertSucceeds(cluster.stretchc("plan", unchanged, "--restart", "-o", restart)));
            assertThat(cluster.showAsJson(restart)
                            .at("/losses/0/deleted/messages")
                            .asInt())
                    .isOne();
            assertThat(cluster.showAsJson(restart).at("/losses/0/fate").asText())
                    .isEqualTo("memory_emptied");
            assertThat(cluster.showAsJson(restart)
                            .at("/consumers/0/consumers/0")
                            .asText())
                    .isEqualTo("worker");

            String topology = cluster.writeTopology("""
                    { name: OLD, account: APP, state: absent },
                      { name: CACHE, account: APP, subjects: [cache], storage: memory, replicas: 1,
                        consumers: [{ name: worker, state: absent }] }""");
            String stale = cluster.plan(topology);
            cluster.request("STREAM.DELETE.OLD", "");
            cluster.createStream(OLD);
            cluster.request("CONSUMER.DELETE.CACHE.worker", "");
            cluster.putConsumer("CACHE", WORKER);

            assertRefused(cluster.apply(stale), "delete-APP-OLD", "delete-consumer-APP-CACHE-worker", "created again");

            // An application that only sends its configuration again replaces nothing.
            String plan = cluster.plan(topology);
            cluster.createStream(OLD);
            cluster.putConsumer("CACHE", WORKER);
            assertThat(findTargetGroups(cluster, plan))
                    .hasSize(2)
                    .isEqualTo(findTargetGroups(cluster, cluster.plan(topology)))
                    .doesNotContainAnyElementsOf(findTargetGroups(cluster, stale));
            assertSucceeds(cluster.apply(plan));
            assertThat(cluster.consumerNames("CACHE")).isEmpty();

            cluster.createStream(OLD);
            Files.delete(Path.of(plan + ".journal.jsonl"));
            assertRefused(cluster.apply(plan), "delete-APP-OLD", "created again");
            assertThat(cluster.streamNames()).contains("OLD");
        }
    }

    private static List<String> findTargetGroups(StreamCluster cluster, String plan) {
        return cluster.showAsJson(plan).findValuesAsText("target_group");
    }
}
