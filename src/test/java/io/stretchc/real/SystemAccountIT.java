package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failover, failback, drain and rebalance on servers from compiled files, with only the system account. */
@Tag("failover")
final class SystemAccountIT {
    private static final List<String> STREAMS = List.of("free", "tagged", "local");

    @TempDir
    private Path home = Path.of("");

    @Test
    @Tag("slow")
    void aSiteIsLostAndRestored() throws Exception {
        loseAndRestoreSite("2.10.27");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.25", "2.12.15", "2.15.4"})
    @Tag("long")
    void aSiteIsLostAndRestoredOnOtherVersions(String version) throws Exception {
        loseAndRestoreSite(version);
    }

    private void loseAndRestoreSite(String version) throws Exception {
        try (var cluster = new SharedCluster(version, home)) {
            createStreams(cluster);
            cluster.kill(SharedCluster.EAST);

            Plan failover = cluster.planAndApply("--lost", "east");

            assertThat(failover.accountsWithoutCredentials()).containsExactly("SHOP");
            assertThat(failover.streamsLeftToOwners().keySet()).isSubsetOf(new StreamId("SHOP", "tagged"));
            assertThat(cluster.publish("free")).isEqualTo(2);
            assertThat(cluster.publish("local")).isEqualTo(2);
            cluster.runOwnerTasks(failover);
            assertThat(cluster.publish("tagged")).isEqualTo(2);
            await().untilAsserted(() -> assertThat(cluster.peers("tagged")).hasSize(3));

            cluster.runOwnerTasks(cluster.planAndApply());

            await().untilAsserted(() -> {
                assertThat(sitesOf(cluster, "free")).containsExactlyInAnyOrder('e', 'w');
                assertThat(sitesOf(cluster, "local")).containsExactly('w');
            });
            for (String stream : STREAMS) {
                assertThat(cluster.publish(stream)).as(stream).isEqualTo(3);
                assertThat(cluster.ackFloor(stream)).as(stream).isOne();
            }
        }
    }

    /** The stream {@code free} has no placement, and two of its three replicas in the site that is lost. */
    private static void createStreams(SharedCluster cluster) {
        cluster.createStream("free", 3, "ha:1");
        cluster.removePlacement("free");
        cluster.createStream("tagged", 3, "ha:1");
        cluster.createStream("local", 3, "dc:west");
    }

    @Test
    @Tag("long")
    void replicasAreRebalancedAndDrainedWhileAClientWrites() throws Exception {
        rebalanceAndDrain("2.15.4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15"})
    @Tag("long")
    void replicasAreRebalancedAndDrainedOnOtherVersions(String version) throws Exception {
        rebalanceAndDrain(version);
    }

    private void rebalanceAndDrain(String version) throws Exception {
        try (var cluster = new SharedCluster(version, home)) {
            List<String> streams = List.of("s1", "s2", "s3", "s4");
            for (String stream : streams) {
                cluster.createStream(stream, 3, "dc:west");
                cluster.removePlacement(stream);
            }
            cluster.createStream("tagged", 3, "ha:1");
            var isDone = new AtomicBoolean();
            CompletableFuture<List<Long>> acknowledged =
                    CompletableFuture.supplyAsync(() -> writeUntil(isDone, cluster));

            try {
                cluster.planAndApply("--rebalance");

                streams.forEach(stream ->
                        assertThat(sitesOf(cluster, stream)).as(stream).hasSize(2));
                Map<String, Long> load = Stream.concat(streams.stream(), Stream.of("tagged"))
                        .flatMap(stream -> cluster.peers(stream).stream())
                        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
                assertThat(load)
                        .hasSize(6)
                        .allSatisfy((server, replicas) -> assertThat(replicas).isBetween(2L, 3L));

                cluster.planAndApply("--drain", "w2,w3");

                streams.forEach(stream -> assertThat(cluster.peers(stream))
                        .as(stream)
                        .hasSize(3)
                        .filteredOn(List.of("w2", "w3")::contains)
                        .hasSizeLessThan(2));
                CommandRun stoppable = cluster.okToStop("w2", "w3");
                assertThat(stoppable.code()).as("%s", stoppable).isZero();
            } finally {
                isDone.set(true);
            }
            List<Long> sequences = acknowledged.get();
            assertThat(sequences).hasSizeGreaterThan(1).isSorted().doesNotHaveDuplicates();
            assertThat(cluster.streamInfo("s1").at("/state/messages").asLong())
                    .isGreaterThanOrEqualTo(sequences.get(sequences.size() - 1));
            streams.forEach(
                    stream -> assertThat(cluster.ackFloor(stream)).as(stream).isOne());
        }
    }

    private static List<Long> writeUntil(AtomicBoolean isDone, SharedCluster cluster) {
        var sequences = new ArrayList<Long>();
        await().forever()
                .pollInterval(Duration.ofMillis(20))
                .until(() -> sequences.add(cluster.publish("s1")) && isDone.get());
        return sequences;
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Tag("long")
    void withCredentialsLeadersFollowThePreferredSite(String version) throws Exception {
        try (var cluster = new SharedCluster(version, home)) {
            List<String> streams = List.of("s1", "s2", "s3", "s4");
            streams.forEach(stream -> cluster.createStream(stream, 3, "ha:1"));
            await().until(() -> {
                cluster.runAsOwner("nats consumer cluster step-down -f s1 reader");
                return cluster.consumerInfo("s1").at("/cluster/leader").asText().startsWith("e");
            });
            cluster.shareCredentials();

            cluster.planAndApply("--rebalance");

            for (String stream : streams) {
                assertThat(cluster.streamInfo(stream).at("/cluster/leader").asText())
                        .isEqualTo("w1");
                assertThat(cluster.consumerInfo(stream).at("/cluster/leader").asText())
                        .isEqualTo("w1");
            }
        }
    }

    private static Set<Character> sitesOf(SharedCluster cluster, String stream) {
        return cluster.peers(stream).stream().map(peer -> peer.charAt(0)).collect(Collectors.toSet());
    }
}
