package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.StalePeerFixtures;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConsumerCondition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.ServerCondition;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StreamAbsent;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.StreamParked;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SnapshotProjectionTest {
    private static final List<String> VERSIONS = List.of("2.9.10", "2.10.27", "2.11.17", "2.12.15", "2.14.0", "2.15.1");

    static Stream<Arguments> snapshots() {
        return VERSIONS.stream().flatMap(version -> {
            var behind = StalePeerFixtures.removed(version, "us_3");
            behind.stream("foo").messages.put("us_2", 2L);
            behind.stream("foo").behind.add("us_2");
            var off = StalePeerFixtures.removed(version, "us_1").started("us_1");
            off.server("us_1").jetstream = ServerState.JetStream.DISABLED;
            return Stream.of(
                    Arguments.of("lost, " + version, LostSite.of(version).snapshot()),
                    Arguments.of(
                            "removed, " + version,
                            StalePeerFixtures.removed(version, "us_1", "us_2").snapshot()),
                    Arguments.of(
                            "traces, " + version,
                            StalePeerFixtures.traces(version).snapshot()),
                    Arguments.of("behind, " + version, behind.snapshot()),
                    Arguments.of("switched off, " + version, off.snapshot()),
                    Arguments.of(
                            "silent, " + version,
                            AfterRecovery.observe(UnreachableServerFixtures.world(version, "us_2"))),
                    Arguments.of("recovered, " + version, AfterRecovery.observe(AfterRecovery.recovered(version))));
        });
    }

    /** A world that was read from a snapshot shows the same as that snapshot, as far as conditions can tell. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("snapshots")
    void everyConditionHasTheSameValueInASnapshotAndItsProjection(String name, ClusterSnapshot snapshot) {
        ClusterSnapshot projected = SnapshotProjection.of(World.of(snapshot, LostSite.RICH), snapshot.cluster());

        assertThat(conditions(snapshot).stream().filter(c -> c.holds(projected) != c.holds(snapshot)))
                .as(name)
                .isEmpty();
    }

    @Test
    void everyKindOfConditionIsCompared() {
        assertThat(conditions(LostSite.of("2.10.27").snapshot()))
                .<Class<?>>extracting(Condition::getClass)
                .containsAll(Stream.of(ServerCondition.class, MetaCondition.class, StreamCondition.class)
                        .flatMap(c -> Arrays.stream(c.getPermittedSubclasses()))
                        // A world has no consumers, and no subjects of offline streams.
                        .filter(kind ->
                                kind != StreamCondition.ConsumerLeadersAmong.class && kind != ConsumerCondition.class)
                        .filter(kind -> kind != StreamParked.class)
                        .toList());
    }

    @Test
    void aStartedServerHasANewProcessId() {
        var emea2 = new ServerName("emea_2");
        var us1 = new ServerName("us_1");
        World world = World.of(StalePeerFixtures.removed("2.10.27", "us_3").snapshot(), LostSite.RICH);
        World lost = LostSite.world("2.15.1");

        assertThat(new ServerCondition.Restarted(emea2, "Nemea_2").holds(project(world)))
                .isFalse();
        assertThat(new ServerCondition.Restarted(emea2, "Nemea_2")
                        .holds(project(AfterRecovery.after(world, new RestartServer(emea2, Role.SERVER)))))
                .isTrue();
        assertThat(new ServerCondition.Restarted(us1, "Nus_1")
                        .holds(project(AfterRecovery.after(
                                lost, new StartServer(us1, Role.SERVER, new SiteName("us"), false)))))
                .isTrue();
    }

    /** The meta leader knows only the name of such a stream; without a leader, no server reports it. */
    @Test
    void aStreamWithoutAReachableReplicaIsListedByNameOnly() {
        World bridged = AfterRecovery.bridged("2.10.27");
        var usr3 = new StreamId("APP", "usr3");

        assertThat(usr3.in(project(LostSite.world("2.10.27")))).isEmpty();
        assertThat(usr3.in(project(bridged))).hasValueSatisfying(s -> {
            assertThat(s.config().replicas()).isZero();
            assertThat(s.members()).isEmpty();
            assertThat(s.live().listed()).isTrue();
        });
    }

    private static ClusterSnapshot project(World world) {
        return SnapshotProjection.of(world, "STRETCH");
    }

    /** Returns conditions of every kind about a snapshot, most of them in a form that holds and one that fails. */
    private static List<Condition> conditions(ClusterSnapshot snapshot) {
        var all = new ArrayList<Condition>(List.of(
                new MetaCondition.MetaLeaderElected(),
                new MetaCondition.NoMetaLeaderClaim(),
                new MetaCondition.NoMetaLeaderKnown(),
                new MetaCondition.NaturalQuorum()));
        List<ServerName> names = Worlds.names("emea_1 emea_2 emea_3 emea_4 us_1 us_2 us_3 us_9");
        for (ServerName name : names) {
            all.add(new ServerCondition.Unreachable(List.of(name)));
            all.add(new ServerCondition.JetStreamEnabled(List.of(name)));
            all.add(new ServerCondition.Running(List.of(name)));
            all.add(new ServerCondition.JetStreamDisabled(name));
            all.add(new ServerCondition.Restarted(name, "N" + name));
            all.add(new ServerCondition.Restarted(name, "another"));
            all.add(new ServerCondition.Reconfigured(name, ""));
            all.add(new MetaCondition.MetaSnapshotSaved(List.of(name)));
            all.add(new MetaCondition.MetaMember(name));
            all.add(new MetaCondition.NotMetaMember(name));
            all.add(new MetaCondition.NotMetaPeer(name.peerId()));
            all.add(new MetaCondition.MetaLeaderAmong(List.of(name)));
            all.add(new MetaCondition.QuorumWithout(name));
        }
        all.add(new MetaCondition.NotMetaPeer("AbCdEfGh"));
        for (ServerState server : snapshot.servers()) {
            // the leader counts a dead server as current for minutes, and a world does not
            all.add(new MetaCondition.MetaCurrent(List.of(server.name())));
            all.add(new MetaCondition.ReportedOffline(List.of(server.name())));
            all.add(new ServerCondition.ServerTagged(server.name(), server.tags()));
            all.add(new ServerCondition.ServerTagged(server.name(), List.of("other")));
            all.add(new ServerCondition.RunsVersion(server.name(), server.version()));
        }
        for (StreamState stream : snapshot.streams()) {
            if (stream.live().replicas().isEmpty()) {
                continue; // a world does not show a configuration that no server has
            }
            var id = new StreamId(stream.account(), stream.name());
            all.add(new StreamCondition.StreamNeverWritten(id));
            all.add(new StreamAbsent(id));
            all.add(new StreamCondition.StreamScaled(id, stream.config().replicas()));
            all.add(new StreamCondition.StreamScaled(id, 5));
            all.add(new StreamCondition.StreamTagged(id, stream.config().placementTags()));
            all.add(new StreamCondition.StreamTagged(id, List.of("other")));
            for (int members = 1; members <= 3; members++) {
                for (long last = 2; last <= 8; last++) {
                    all.add(new StreamCondition.StreamFullyReplicated(id, members, last));
                    all.add(new StreamCondition.StreamCurrent(id, members, last));
                }
            }
            for (ServerName name : names) {
                all.add(new StreamCondition.ReplicaHasSequence(id, name, 2));
                all.add(new StreamCondition.ReplicaHasSequence(id, name, 5));
                all.add(new StreamCondition.StreamNotOnServers(id, List.of(name)));
                all.add(new StreamCondition.StreamWithoutPeer(id, name.peerId()));
                all.add(new StreamCondition.StreamLeaderAmong(id, List.of(name)));
                all.add(new StreamCondition.ReplicasLeaving(id, List.of(name), 0, /* unless= */ null));

                all.add(new StreamCondition.NewPeersFilled(id, 5));
            }
        }
        return all;
    }
}
