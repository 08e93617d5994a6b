package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares replicas that replay one log of publishes and acknowledgements, and that are read at different positions. */
final class ReplicaReadingsTest {

    private static final List<ServerName> SERVERS =
            Stream.of("emea_1", "us_1", "us_2").map(ServerName::new).toList();
    private static final int OLD_MESSAGES = 300;
    private static final int MESSAGE_LIMIT = 2000;

    private enum Workload {
        LOG("limits", ""),
        BUCKET("limits", ",\"max_msgs_per_subject\":1"),
        GROWING_BUCKET("limits", ",\"max_msgs_per_subject\":1"),
        AT_LIMIT("limits", ",\"max_msgs\":" + MESSAGE_LIMIT),
        WORK_QUEUE("workqueue", "");

        final String retention;
        final String settings;

        Workload(String retention, String settings) {
            this.retention = retention;
            this.settings = settings;
        }
    }

    /** One replica, which applies the same seeded events as the others. */
    private static final class Store {
        private final Workload workload;
        private final Random events;
        private final TreeSet<Long> sequences = new TreeSet<>();
        private final Map<Integer, Long> lastByKey = new HashMap<>();
        private long last;
        private int applied;

        Store(Workload workload, long seed) {
            this.workload = workload;
            events = new Random(seed);
            while (last < OLD_MESSAGES) {
                sequences.add(++last);
            }
            if (workload == Workload.AT_LIMIT) {
                applyUpTo(MESSAGE_LIMIT - OLD_MESSAGES);
                applied = 0;
            }
        }

        void applyUpTo(int position) {
            for (; applied < position; applied++) {
                int draw = events.nextInt(100);
                if (workload == Workload.WORK_QUEUE && draw < 50) {
                    // Workers take recent messages out of order, and leave the old ones.
                    Optional.ofNullable(sequences.ceiling(Math.max(OLD_MESSAGES + 1, last - draw)))
                            .ifPresent(sequences::remove);
                    continue;
                }
                sequences.add(++last);
                boolean overwrites = workload == Workload.BUCKET || (workload == Workload.GROWING_BUCKET && draw < 50);
                if (overwrites) {
                    Optional.ofNullable(lastByKey.put(draw % 20, last)).ifPresent(sequences::remove);
                }
                if (workload == Workload.AT_LIMIT && sequences.size() > MESSAGE_LIMIT) {
                    sequences.pollFirst();
                }
            }
        }

        void loseBlock() {
            long from = workload == Workload.AT_LIMIT ? last - 200 : 100;
            sequences.subSet(from, from + 83).clear();
        }

        Replica read(ServerName server) {
            return new Replica(server, sequences.size(), sequences.size() * 10L, sequences.first(), last);
        }
    }

    @ParameterizedTest
    @EnumSource
    void healthyReplicasMatchAtAnyRate(Workload workload) {
        for (int seed = 0; seed < 60; seed++) {
            assertThat(compare(workload, seed, 1 + seed * 10, List.of()))
                    .as("seed %s", seed)
                    .isEqualTo(ComparedReplicas.MATCHING);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLostBlockIsFoundOnExactlyThatServerWhileClientsWrite(Workload workload) {
        // Where acknowledgements remove messages, the block must be larger than what the readings span.
        int maxEventsPerReading = workload == Workload.WORK_QUEUE ? 10 : 100;
        for (int seed = 0; seed < 60; seed++) {
            List<ServerName> damaged = List.of(SERVERS.get(seed % SERVERS.size()));
            assertThat(lackingIn(compare(workload, seed, 1 + seed * 7 % maxEventsPerReading, damaged)))
                    .as("seed %s", seed)
                    .isEqualTo(damaged);
        }
    }

    private static ComparedReplicas compare(
            Workload workload, int seed, int eventsPerReading, List<ServerName> damaged) {
        var lags = new Random(seed);
        var stores = new LinkedHashMap<ServerName, Store>();
        SERVERS.forEach(server -> stores.put(server, new Store(workload, seed)));
        stores.values().forEach(store -> store.applyUpTo(200));
        damaged.forEach(server -> Objects.requireNonNull(stores.get(server)).loseBlock());
        ReplicaReadings readings = null;
        for (int round = 1; round <= ReplicaReadings.CONCLUSIVE_COUNT; round++) {
            var reading = new ArrayList<Replica>();
            for (Map.Entry<ServerName, Store> entry : stores.entrySet()) {
                Store store = entry.getValue();
                store.applyUpTo(200 + round * eventsPerReading - lags.nextInt(1 + eventsPerReading / 2));
                reading.add(store.read(entry.getKey()));
            }
            readings = readings == null
                    ? firstReading(workload.retention, workload.settings, reading)
                    : readings.followedBy(reading);
            if (readings.conclude().isPresent()) {
                return readings.conclude().get();
            }
        }
        throw new AssertionError("no result for seed " + seed);
    }

    @Test
    void aStreamThatOnlyAppendsNeedsOneReading() {
        assertThat(firstReading(
                                "limits",
                                "",
                                List.of(replica(0, 900, 1, 900), replica(1, 880, 1, 880), replica(2, 870, 1, 870)))
                        .conclude())
                .contains(ComparedReplicas.MATCHING);
    }

    @Test
    void oneReadingOfADifferenceIsUnknown() {
        assertThat(firstReading(
                                "limits",
                                "",
                                List.of(replica(0, 97, 1, 180), replica(1, 180, 1, 180), replica(2, 180, 1, 180)))
                        .conclude())
                .isEmpty();
    }

    @Test
    void replicasThatLackDifferentBlocksAreAllIncomplete() {
        ComparedReplicas comparison =
                compareIdle("limits", "", replica(0, 97, 84, 180), replica(1, 97, 1, 180), replica(2, 97, 1, 180));

        assertThat(lackingIn(comparison)).isEqualTo(SERVERS);
    }

    @Test
    void replicasThatMissedDifferentDeletionsAreNoMajority() {
        var larger = new Replica(SERVERS.get(2), 179, 1800, 1, 180);

        ComparedReplicas comparison =
                compareIdle("limits", "", replica(0, 178, 1, 180), replica(1, 179, 1, 180), larger);

        assertThat(lackingIn(comparison)).isEqualTo(SERVERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"limits", "workqueue", "interest"})
    void equalCountsWithAnotherSizeAreOtherGaps(String retention) {
        ClusterSnapshot snapshot = snapshotOf(retention, "", withOneLarger(179, 180));
        StreamState stream = snapshot.streams().get(0);

        ReplicaDamage damage = ReplicaDamage.from(
                        snapshot,
                        stream,
                        ReplicaReadings.compareIdle(snapshot, stream).orElseThrow())
                .orElseThrow();

        assertThat(damage.completeServers()).containsExactly(SERVERS.get(0), SERVERS.get(1));
        assertThat(damage.lackingServers()).containsExactly(SERVERS.get(2));
        assertThat(damage.staleServers()).containsExactly(SERVERS.get(2));
        assertThat(damage.serversToSave()).containsExactly(SERVERS.get(2));
        assertThat(damage.describe()).contains("different sizes");
    }

    @Test
    void anotherSizeWithoutGapsIsNoDifference() {
        assertThat(firstReading("limits", "", withOneLarger(180, 180)).conclude())
                .contains(ComparedReplicas.MATCHING);
    }

    @ParameterizedTest
    @ValueSource(strings = {",\"subject_transform\":{\"dest\":\"a.>\"}", ",\"subject_delete_marker_ttl\":1000000000"})
    void anotherSizeIsNoDifferenceIfEachReplicaRewritesMessages(String settings) {
        assertThat(firstReading("limits", settings, withOneLarger(179, 180)).conclude())
                .contains(ComparedReplicas.MATCHING);
    }

    @Test
    void otherGapsAreFoundWhileClientsWrite() {
        ReplicaReadings readings = firstReading("limits", "", withOneLarger(179, 180));
        for (int round = 1; round < ReplicaReadings.CONCLUSIVE_COUNT; round++) {
            assertThat(readings.conclude()).isEmpty();
            long last = 180 + round * 10L;
            readings = readings.followedBy(List.of(
                    replica(0, last - 1, 1, last),
                    replica(1, last - 2, 1, last - 1),
                    replica(2, last - 3, 1, last - 2)));
        }

        assertThat(lackingIn(readings.conclude().orElseThrow())).contains(SERVERS.get(2));
    }

    @Test
    void acknowledgementsThatAreAppliedInAnotherOrderAreNoDifference() {
        ReplicaReadings readings = firstReading("workqueue", "", withOneLarger(179, 180));

        assertThat(readings.followedBy(withOneLarger(178, 180)).conclude()).contains(ComparedReplicas.MATCHING);
    }

    @Test
    void aFollowerThatPausesItsRemovalsMakesNoOtherIncomplete() {
        assertThat(compareWhileConsuming(40, round -> replica(2, 40 + 2L * round, 573, 781 + 2L * round)))
                .isEqualTo(ComparedReplicas.MATCHING);
    }

    /** Each server looks for messages without interest by its own timer. */
    @Test
    void aFollowerThatIsTheFirstToRemoveOldMessagesMakesNoOtherIncomplete() {
        assertThat(lackingIn(compareWhileConsuming(40, round -> {
                    long last = 781 + 2L * round;
                    return round == 0 ? replica(2, 40, 573, last) : replica(2, 1, last, last);
                })))
                .doesNotContain(SERVERS.get(0), SERVERS.get(1));
    }

    @Test
    void aLossIsFoundWhileConsumersAcknowledge() {
        assertThat(lackingIn(compareWhileConsuming(20, round -> replica(2, 40, 573, 781 + 2L * round))))
                .containsExactly(SERVERS.get(0), SERVERS.get(1));
    }

    /** Two replicas of an interest stream keep old messages, remove each new one, and are slightly ahead of the third. */
    private static ComparedReplicas compareWhileConsuming(long messages, IntFunction<Replica> third) {
        IntFunction<List<Replica>> reading = round -> List.of(
                replica(0, messages, 573, 784 + 2L * round),
                replica(1, messages, 573, 782 + 2L * round),
                third.apply(round));
        ReplicaReadings readings = firstReading("interest", "", reading.apply(0));
        for (int round = 1; round < ReplicaReadings.CONCLUSIVE_COUNT; round++) {
            readings = readings.followedBy(reading.apply(round));
        }
        return readings.conclude().orElseThrow();
    }

    private static List<Replica> withOneLarger(long messages, long last) {
        return List.of(
                replica(0, messages, 1, last),
                replica(1, messages, 1, last),
                new Replica(SERVERS.get(2), messages, messages * 10 + 1, 1, last));
    }

    @Test
    void aReplicaThatKeepsAcknowledgedMessagesMakesNoOtherIncomplete() {
        ComparedReplicas comparison =
                compareIdle("workqueue", "", replica(0, 180, 1, 180), replica(1, 177, 4, 180), replica(2, 177, 4, 180));

        assertThat(lackingIn(comparison)).isEmpty();
        assertThat(comparison.serversWithAcknowledgedMessages()).containsExactly(SERVERS.get(0));
    }

    @Test
    void messagesAboveTheAckFloorAreNotAcknowledged() {
        ComparedReplicas comparison =
                compareIdle("workqueue", "", replica(0, 97, 84, 180), replica(1, 178, 3, 180), replica(2, 178, 3, 180));

        assertThat(lackingIn(comparison)).containsExactly(SERVERS.get(0));
    }

    @Test
    void theAckFloorOfAFilteredConsumerSaysNothingOfOtherSubjectsInAWorkQueue() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").retention = "workqueue";
        world.stream("foo").consumerConfig = "{\"filter_subject\":\"other\"}";
        ClusterSnapshot snapshot =
                snapshotOf(world, List.of(replica(0, 177, 4, 180), replica(1, 180, 1, 180), replica(2, 180, 1, 180)));

        assertThat(lackingIn(
                        ReplicaReadings.compareIdle(snapshot, snapshot.streams().get(0))
                                .orElseThrow()))
                .containsExactly(SERVERS.get(0));
    }

    @Test
    void messagesThatAreAboutToExpireAreNoDifference() {
        Replica[] replicas = {replica(0, 97, 84, 180), replica(1, 180, 1, 180), replica(2, 180, 1, 180)};

        assertThat(compareIdle("limits", ",\"max_age\":1000000000", replicas)).isEqualTo(ComparedReplicas.MATCHING);
        assertThat(lackingIn(compareIdle("limits", "", replicas))).containsExactly(SERVERS.get(0));
    }

    /** These are the counts of a bucket whose three servers were killed, and restored different expired keys (2.15.4). */
    @Test
    void aReplicaWhoseSurplusMayExpireDoesNotLeaveADisputeUndecided() {
        ClusterSnapshot snapshot = snapshotOf(
                "limits",
                ",\"allow_msg_ttl\":true",
                List.of(replica(0, 11, 388, 577), replica(1, 25, 388, 577), replica(2, 38, 226, 577)));
        StreamState stream = snapshot.streams().get(0);

        ReplicaDamage damage = ReplicaDamage.from(
                        snapshot,
                        stream,
                        ReplicaReadings.compareIdle(snapshot, stream).orElseThrow())
                .orElseThrow();

        assertThat(damage.completeServers()).containsExactly(SERVERS.get(0));
        assertThat(damage.staleServers()).containsExactly(SERVERS.get(1), SERVERS.get(2));
    }

    private static List<ServerName> lackingIn(ComparedReplicas comparison) {
        return comparison.differences().stream()
                .filter(difference -> !difference.acknowledged())
                .map(ComparedReplicas.Difference::lacking)
                .distinct()
                .sorted()
                .toList();
    }

    private static Replica replica(int server, long messages, long first, long last) {
        return new Replica(SERVERS.get(server), messages, messages * 10, first, last);
    }

    private static ComparedReplicas compareIdle(String retention, String settings, Replica... replicas) {
        ClusterSnapshot snapshot = snapshotOf(retention, settings, List.of(replicas));
        return ReplicaReadings.compareIdle(snapshot, snapshot.streams().get(0)).orElseThrow();
    }

    private static ReplicaReadings firstReading(String retention, String settings, List<Replica> replicas) {
        ClusterSnapshot snapshot = snapshotOf(retention, settings, replicas);
        return ReplicaReadings.of(snapshot, snapshot.streams().get(0));
    }

    /** The consumer of the stream has acknowledged up to sequence 3. */
    private static ClusterSnapshot snapshotOf(String retention, String settings, List<Replica> replicas) {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").retention = retention;
        world.stream("foo").more = settings;
        return snapshotOf(world, replicas);
    }

    private static ClusterSnapshot snapshotOf(ClusterFixture world, List<Replica> replicas) {
        world.stream("foo").following.addAll(List.of("us_1", "us_2"));
        ClusterSnapshot snapshot = world.snapshot();
        StreamState stream = snapshot.streams().get(0);
        var live = new StreamState.Live(stream.live().leader(), replicas);
        return snapshot.with(
                snapshot.servers(), snapshot.meta(), List.of(stream.with(stream.members(), stream.consumers(), live)));
    }
}
