package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ConsumerState.ReplicaPosition;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.run.guard.RescaleGuard;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.RepairAction.RestoreConsumer;
import io.stretchc.recovery.steps.RepairAction.ScaleConsumers;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RescaleGuardTest {
    private static final List<String> SERVERS = List.of("emea_1", "emea_2", "us_1", "emea_3", "us_2");
    private static final List<String> DOWN = List.of("us_1", "us_2");
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final List<String> DUR = List.of("dur");
    private static final String WITHOUT_R2 = "{\"limits\":{},\"tiers\":{\"R1\":{},\"R3\":{}}}";

    /** The repairs that take a consumer from one replica to all those of its stream, at once or later. */
    enum Growth {
        RESCALE,
        SCALE_DOWN,
        SCALE_UP,
        RESTORE;

        Action action(int replicas) {
            return switch (this) {
                case RESCALE -> new RescaleConsumers(FOO, DUR);
                case SCALE_DOWN -> new ScaleConsumers(FOO, DUR, 1);
                case SCALE_UP -> new ScaleConsumers(FOO, DUR, replicas);
                case RESTORE -> new RestoreConsumer(FOO, "dur");
            };
        }

        int originalReplicas() {
            return this == SCALE_UP ? 1 : 0;
        }

        ClusterFixture cluster(String version, int replicas) {
            ClusterFixture cluster = withReplicas(version, replicas);
            if (this == SCALE_UP || this == RESTORE) {
                cluster.stream("foo").consumerReplicas = 1;
                cluster.stream("foo").consumerMembers = List.of("emea_1");
            }
            return cluster;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2.10.27, 3, 0, 0, false",
        "2.10.27, 3, 1, 0, true",
        "2.10.27, 3, 1, 1, false",
        "2.10.27, 5, 1, 1, true",
        "2.10.27, 5, 2, 1, true",
        "2.10.27, 5, 2, 2, false",
        "2.15.4, 5, 1, 0, false"
    })
    void withUnreachablePeersItObjectsIfTheEmptyReplicasThatAreNotLostAreAQuorum(
            String version, int replicas, int down, int lost, boolean objects) throws QueryFault {
        Set<ServerName> lostServers =
                DOWN.stream().limit(lost).map(ServerName::new).collect(Collectors.toSet());
        for (Growth growth : Growth.values()) {
            var guard = new RescaleGuard(
                    new ScriptedAccount(),
                    /* mayHaveTiers= */ false,
                    lostServers,
                    List.of(),
                    (stream, consumer) -> growth.originalReplicas());
            ClusterSnapshot snapshot = growth.cluster(version, replicas)
                    .killed(DOWN.subList(0, down).toArray(String[]::new))
                    .snapshot();

            assertThat(guard.findObjection(growth.action(replicas), snapshot).isPresent())
                    .as("%s", growth)
                    .isEqualTo(objects);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, KEPT, false", "1, KEPT, true", "1, LOST, false"})
    void aMoveFromLostPeersOffersAConsumerThoseFirst(int lost, ConsumerLoss.Outcome listed, boolean objects)
            throws QueryFault {
        ClusterFixture cluster = Growth.SCALE_UP.cluster("2.12.15", 3);
        cluster.stream("foo").members = new ArrayList<>(SERVERS);
        cluster.killed(DOWN.subList(0, lost).toArray(String[]::new));
        var guard = new RescaleGuard(
                new ScriptedAccount(),
                /* mayHaveTiers= */ false,
                DOWN.stream().map(ServerName::new).collect(Collectors.toSet()),
                List.of(new ConsumerLoss("APP", "foo", List.of("dur"), listed, "")),
                (stream, consumer) -> 1);

        assertThat(guard.findObjection(Growth.SCALE_UP.action(3), cluster.snapshot())
                        .isPresent())
                .isEqualTo(objects);
    }

    @ParameterizedTest
    @EnumSource
    void itObjectsUnlessTheAccountIsKnownToAllowTwoReplicas(Growth growth) throws QueryFault {
        assertThat(ask(growth, "2.10.27", WITHOUT_R2).orElseThrow()).contains("no tier R2", "Add that tier");
        assertThat(ask(growth, "2.10.27", ScriptedAccount.ERROR)).isPresent();
        assertThat(ask(growth, "2.10.27", "{\"limits\":{},\"tiers\":{\"R2\":{},\"R3\":{}}}"))
                .isEmpty();
        assertThat(ask(growth, "2.10.27", "{\"limits\":{}}")).isEmpty();
        assertThat(ask(growth, "2.15.4", WITHOUT_R2)).isEmpty();
    }

    @Test
    void aConsumerWithoutALeaderIsScaledDownOnlyIfEveryReplicaHasItsPosition() throws QueryFault {
        for (Action action : List.of(
                new RescaleConsumers(FOO, DUR), new ScaleConsumers(FOO, DUR, 1), new RestoreConsumer(FOO, "dur"))) {
            assertThat(askWithoutLeader(action, 1200, 1200, 1200)).isEmpty();
            assertThat(askWithoutLeader(action, 0, 1200, 1200).orElseThrow())
                    .contains("its replicas differ", "`nats consumer rm -f foo dur`", "`--deliver=1201`");
            assertThat(askWithoutLeader(action, 1200, 1200).orElseThrow()).contains("`us_1` has not reported");
            assertThat(askWithoutLeader(action)).isPresent();
        }
    }

    private static Optional<String> askWithoutLeader(Action action, long... ackFloors) throws QueryFault {
        ClusterSnapshot healthy = withReplicas("2.14.11", 3).snapshot();
        StreamState foo = FOO.in(healthy).orElseThrow();
        ConsumerState led = foo.consumer("dur").orElseThrow();
        ConsumerState leaderless = led.with(led.members(), null)
                .withReplicaPositions(IntStream.range(0, ackFloors.length)
                        .mapToObj(
                                i -> new ReplicaPosition(new ServerName(SERVERS.get(i)), ackFloors[i], ackFloors[i], 0))
                        .toList());
        ClusterSnapshot snapshot = healthy.with(
                healthy.servers(), healthy.meta(), List.of(foo.with(foo.members(), List.of(leaderless), foo.live())));
        return new RescaleGuard(
                        new ScriptedAccount(), /* mayHaveTiers= */ false, Set.of(), List.of(), (stream, consumer) -> 1)
                .findObjection(action, snapshot);
    }

    private static Optional<String> ask(Growth growth, String version, String accountInfo) throws QueryFault {
        var guard = new RescaleGuard(
                new ScriptedAccount(accountInfo),
                /* mayHaveTiers= */ true,
                Set.of(),
                List.of(),
                (stream, consumer) -> growth.originalReplicas());
        return guard.findObjection(growth.action(3), growth.cluster(version, 3).snapshot());
    }

    private static ClusterFixture withReplicas(String version, int replicas) {
        ClusterFixture cluster = Tenants.healthy(version);
        ClusterFixture.Stream foo = cluster.stream("foo");
        foo.replicas = replicas;
        foo.leader = "emea_1";
        foo.members = new ArrayList<>(SERVERS.subList(0, replicas));
        foo.consumerMembers = new ArrayList<>(foo.members);
        return cluster;
    }
}
