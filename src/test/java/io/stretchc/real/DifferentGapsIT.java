package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.language.topology.ServerName;
import io.stretchc.real.FaultyCluster.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Replicas lose blocks of messages of one size, so that several report the same counts and sizes. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
final class DifferentGapsIT {
    private static final int FIRST_PORT = 21_330;
    private static final int MESSAGES = 6;
    private static final int MESSAGE_BYTES = 16_500;
    private static final List<String> SERVERS = List.of("n1", "n2", "n3");

    /** Under this limit a block has 32,000 bytes, and so room for only one of the messages. */
    private static final String SMALL_BLOCKS = "max_bytes: 127000";

    /**
     * @param lostBlocks the block that each peer loses, beginning with the leader; 0 for none
     * @param unreadable the sequences that clients cannot read after the repair
     */
    private record Damage(String stream, String settings, List<Integer> lostBlocks, List<Long> unreadable) {}

    private static final List<Damage> REPAIRED = List.of(
            new Damage("LEADER", "num_replicas: 3", List.of(2, 4, 0), List.of()),
            new Damage("APPEND", "num_replicas: 2, deny_delete: true, deny_purge: true", List.of(3, 0), List.of()),
            new Damage("ALL", "num_replicas: 3", List.of(2, 3, 4), List.of(2L)),
            new Damage("PAIR", "num_replicas: 2", List.of(2, 4), List.of(2L)));

    /** Has no room for a temporary consumer until the test deletes its own. */
    private static final Damage HIDDEN =
            new Damage("HIDDEN", "num_replicas: 3, max_consumers: 2", List.of(2, 3, 4), List.of(2L));

    @TempDir
    Path home;

    @Test
    void theyAreFoundAndRepairedAndNoStepDiscardsThemUnlisted() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.12.15", 3, FIRST_PORT), home)) {
            damage(cluster, Stream.concat(REPAIRED.stream(), Stream.of(HIDDEN)).toList());
            cluster.createConsumer(HIDDEN.stream(), "reader", "");
            keepOverwritingKeys(cluster);

            CommandRun verified = cluster.query("verify");
            assertThat(verified.out())
                    .as("%s", verified)
                    .contains(REPAIRED.stream().map(Damage::stream).toList())
                    .doesNotContain("BUCKET");
            assertThat(verified.code()).isNotZero();
            assertThat(cluster.query("status").out()).contains("ALL", "PAIR");

            assertSucceeds(cluster.plan());
            assertThat(cluster.lastPlan().losses())
                    .filteredOn(loss -> loss.countDeleted() > 0)
                    .extracting(loss -> loss.id().name())
                    .containsExactlyInAnyOrder("ALL", "PAIR");
            assertThat(cluster.lastPlan().steps().stream().flatMap(step -> step.action().serversToCopy().stream()))
                    .contains(new ServerName("n2"), new ServerName("n3"));
            assertSucceeds(cluster.applyLastPlan());
            for (Damage damage : REPAIRED) {
                assertThat(cluster.findUnreadable(damage.stream(), MESSAGES))
                        .as(damage.stream())
                        .containsExactlyElementsOf(damage.unreadable());
            }
            CommandRun repaired = cluster.query("verify");
            assertSucceeds(repaired);
            assertThat(repaired.out()).contains("`APP/HIDDEN` have").doesNotContain("BUCKET");

            cluster.declare("{ name: HIDDEN, account: APP, subjects: [HIDDEN], replicas: 1, max_consumers: 2, %s }"
                    .formatted(SMALL_BLOCKS));
            assertSucceeds(cluster.plan());
            assertThat(cluster.lastPlan().warnings())
                    .anyMatch(warning -> warning.contains("APP/HIDDEN") && warning.contains("gaps"));
            cluster.api("CONSUMER.DELETE.HIDDEN.reader", "");
            CommandRun stopped = cluster.applyLastPlan();
            assertThat(stopped.err()).as("%s", stopped).contains("--compare APP/HIDDEN");
            assertThat(cluster.peersOf(HIDDEN.stream())).isEqualTo(SERVERS);
            assertSucceeds(cluster.plan("--compare", "APP/HIDDEN"));
            assertThat(cluster.lastPlans())
                    .extracting(stage -> stage.scenario().word())
                    .containsExactly("refill", "converge");
            assertThat(cluster.lastPlans().get(0).losses()).anyMatch(loss -> loss.countDeleted() == 1);
        }
    }

    /** Every server restarts, so that restarts do not show which replica is right. */
    private static void damage(FaultyCluster cluster, List<Damage> damages) throws IOException {
        var peers = new HashMap<Damage, List<String>>();
        for (Damage damage : damages) {
            String stream = damage.stream();
            cluster.createStream(stream, "subjects: [%s], %s, %s".formatted(stream, SMALL_BLOCKS, damage.settings()));
            for (int sequence = 1; sequence <= MESSAGES; sequence++) {
                cluster.store(stream, MESSAGE_BYTES);
            }
            peers.put(damage, cluster.peersOf(stream));
        }
        peers.forEach((damage, servers) -> servers.forEach(server -> await().pollDelay(Duration.ZERO)
                .until(() -> cluster.replicaState(server, damage.stream())
                                .path("messages")
                                .asInt()
                        == MESSAGES)));
        for (String server : SERVERS) {
            peers.forEach((damage, servers) -> moveLeaderOff(cluster, damage.stream(), server));
            cluster.restartAfter(server, () -> {
                for (Damage damage : damages) {
                    int index = peers.getOrDefault(damage, List.of()).indexOf(server);
                    if (index >= 0 && damage.lostBlocks().get(index) > 0) {
                        Files.delete(cluster.storeOf(server)
                                .resolve("jetstream/APP/streams/%s/msgs/%s.blk"
                                        .formatted(
                                                damage.stream(),
                                                damage.lostBlocks().get(index))));
                    }
                }
            });
        }
        peers.forEach((damage, servers) -> cluster.makeLeader(damage.stream(), servers.get(0)));
    }

    /** A former leader, or a peer that is behind, can catch up from a snapshot, and then takes over the gaps of its leader. */
    private static void moveLeaderOff(FaultyCluster cluster, String stream, String server) {
        cluster.awaitCurrent(stream);
        if (cluster.groupOf(stream).path("leader").asText().equals(server)) {
            cluster.makeLeader(
                    stream,
                    cluster.peersOf(stream).stream()
                            .filter(peer -> !peer.equals(server))
                            .findFirst()
                            .orElseThrow());
            cluster.awaitCurrent(stream);
        }
    }

    private static void keepOverwritingKeys(FaultyCluster cluster) {
        cluster.createStream("BUCKET", "subjects: ['key.*'], num_replicas: 3, max_msgs_per_subject: 1");
        cluster.store("key.constant", 10);
        var writes = new AtomicInteger();
        cluster.keepDoing(Duration.ofMillis(5), () -> cluster.publish("key." + writes.incrementAndGet() % 20, 10));
    }
}
