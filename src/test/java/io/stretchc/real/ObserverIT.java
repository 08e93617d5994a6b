package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.Placement;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.probe.Observer;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.JnatsQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code observe} on a real cluster while it is healthy, loses a server, and loses its quorum. */
@Tag("long")
final class ObserverIT {
    private static final int PORTS = 161;

    @ParameterizedTest
    @ValueSource(strings = "2.12.15")
    void snapshotsFollowAClusterFromHealthyToLostQuorum(String version, @TempDir Path home) throws Exception {
        try (var observed = ObservedCluster.boot(version, home, PORTS);
                var view = SystemView.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("admin", "stretch")
                        .build());
                var user = TestClient.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("acc1", "stretch")
                        .build())) {
            observed.cluster().awaitMetaGroup(view, ObservedCluster.SERVERS);
            List<String> placed = fill(user);

            await().untilAsserted(() -> assertHealthy(observed.observe(), version, placed));

            assertObservesUnexpectedServers();

            observed.cluster().kill("us_1");
            await().untilAsserted(() -> assertOneServerLost(observed.observe()));

            observed.cluster().kill("us_2");
            observed.cluster().kill("us_3");
            await().untilAsserted(() -> assertNoQuorum(observed.observe(), version));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.15.4"})
    void snapshotsFollowAClusterFromHealthyToLostQuorumOnOtherVersions(String version, @TempDir Path home)
            throws Exception {
        snapshotsFollowAClusterFromHealthyToLostQuorum(version, home);
    }

    /**
     * The expected server is asked directly and responds first. The observer must still wait for others, such as
     * arbiters.
     */
    private static void assertObservesUnexpectedServers() throws Exception {
        var expectedServers = new TreeMap<ServerName, SiteName>();
        expectedServers.put(new ServerName("emea_1"), new SiteName("emea"));
        var settings = new ConnectionSettings(List.of("nats://127.0.0.1:" + PORTS + "20"), "admin", "stretch");
        try (var query = JnatsQuery.connect(settings)) {
            var observer = new Observer(query, new TreeMap<>(), Timeouts.DEFAULT, InstantSource.system());
            assertThat(observer.observe(new ExpectedCluster("STRETCH", expectedServers))
                            .servers())
                    .extracting(server -> server.name().text())
                    .containsExactlyElementsOf(ObservedCluster.SERVERS);
        }
    }

    /**
     * Creates an R3 stream with five messages, of which a durable consumer acknowledges two, a bucket, and an R1 stream
     * on {@code us_1}. Returns the servers of the R3 stream.
     */
    private static List<String> fill(TestClient user) throws Exception {
        List<String> placed = TestStreams.createReplicated(user, "foo", "ha:1");
        var management = user.connection().jetStreamManagement();
        await().ignoreExceptionsInstanceOf(IOException.class)
                .ignoreExceptionsInstanceOf(JetStreamApiException.class)
                .untilAsserted(() -> {
                    user.connection()
                            .keyValueManagement()
                            .create(KeyValueConfiguration.builder()
                                    .name("config")
                                    .replicas(3)
                                    .build());
                    management.addStream(StreamConfiguration.builder()
                            .name("lone")
                            .subjects("lone.*")
                            .placement(Placement.builder().tags("unique:us_1").build())
                            .build());
                });
        var stream = user.connection().jetStream();
        for (int i = 0; i < 5; i++) {
            stream.publish("foo." + i, new byte[] {1});
        }
        var pull = stream.subscribe(
                "foo.*", PullSubscribeOptions.builder().durable("dur").build());
        // A pull request is lost while the new consumer has no leader.
        var messages = new ArrayList<Message>();
        await().until(() -> {
            messages.addAll(pull.fetch(2 - messages.size(), Duration.ofSeconds(5)));
            return messages.size() == 2;
        });
        for (Message message : messages) {
            message.ackSync(Duration.ofSeconds(60));
        }
        return placed;
    }

    private static void assertHealthy(ClusterSnapshot snapshot, String version, List<String> placed) {
        ServerVersion expectedVersion = ServerVersion.parse(version).orElseThrow();
        assertThat(snapshot.cluster()).isEqualTo("STRETCH");
        assertThat(snapshot.domain()).isEqualTo("hub");
        assertThat(snapshot.gaps()).isEmpty();
        assertThat(snapshot.servers())
                .hasSize(6)
                .allMatch(server -> server.jetstream() == JetStream.ENABLED
                        && server.version().equals(expectedVersion)
                        && server.site() != null)
                .allMatch(server -> (server.live().configDigest() == null)
                        == (version.startsWith("2.9.") || version.startsWith("2.10.")))
                .extracting(server -> server.name().text())
                .containsExactlyElementsOf(ObservedCluster.SERVERS);
        assertThat(snapshot.meta().size()).isEqualTo(6);
        assertThat(snapshot.meta().members())
                .extracting(Member::label)
                .containsExactlyInAnyOrderElementsOf(ObservedCluster.SERVERS);
        assertThat(snapshot.meta().live().leader()).isNotNull();
        assertThat(snapshot.meta().members())
                .allMatch(Member::keepsUp)
                .allMatch(m -> m.name() != null && m.peer().equals(m.name().peerId()))
                .extracting(Member::label)
                .containsExactlyInAnyOrderElementsOf(ObservedCluster.SERVERS);
        StreamState foo = ObservedCluster.findStream(snapshot, "foo");
        assertThat(foo.members())
                .allMatch(Member::keepsUp)
                .extracting(Member::label)
                .containsExactlyInAnyOrderElementsOf(placed);
        assertThat(foo.live().listed()).isTrue();
        assertThat(foo.config().placementTags()).containsExactly("ha:1");
        assertThat(foo.live().replicas())
                .hasSize(3)
                .allMatch(c -> c.messages() == 5 && c.firstSequence() == 1 && c.lastSequence() == 5 && c.bytes() > 0);
        var consumer = foo.consumers().get(0);
        assertThat(consumer.durable()).isTrue();
        assertThat(consumer.members()).hasSize(3);
        assertThat(consumer.live()).isNotNull().satisfies(n -> {
            assertThat(n.ackFloor()).isEqualTo(2);
            assertThat(n.delivered()).isBetween(2L, 5L);
        });
        assertThat(ObservedCluster.findStream(snapshot, "KV_config").live().replicas())
                .hasSize(3);
        assertThat(ObservedCluster.findStream(snapshot, "lone").members())
                .extracting(Member::label)
                .containsExactly("us_1");
    }

    /** The meta group keeps its leader. The R1 stream of {@code us_1} is listed, but has no reachable replica. */
    private static void assertOneServerLost(ClusterSnapshot snapshot) {
        assertThat(snapshot.servers())
                .extracting(server -> server.name().text())
                .doesNotContain("us_1");
        assertThat(snapshot.gaps()).anyMatch(gap -> gap.isAboutServer(new ServerName("us_1")));
        assertThat(snapshot.meta().live().leader()).isNotNull();
        StreamState lone = ObservedCluster.findStream(snapshot, "lone");
        assertThat(lone.members()).isEmpty();
        assertThat(lone.live().listed()).isTrue();
        assertThat(lone.config().replicas()).isZero();
        assertThat(ObservedCluster.findStream(snapshot, "foo").live().leader()).isNotNull();
    }

    /**
     * The meta group has no leader, although followers may still name one, and {@code foo} has one replica left. On
     * 2.9, only a former leader knows the meta peers.
     */
    private static void assertNoQuorum(ClusterSnapshot snapshot, String version) {
        assertThat(snapshot.servers())
                .extracting(server -> server.name().text())
                .containsExactly("emea_1", "emea_2", "emea_3");
        assertThat(snapshot.servers()).noneMatch(ServerState::claimsMetaLeadership);
        assertThat(snapshot.meta().live().leader()).isNull();
        assertThat(snapshot.meta().size()).isEqualTo(6);
        List<String> members =
                snapshot.meta().members().stream().map(Member::label).sorted().toList();
        assertThat(members)
                .isIn(
                        version.startsWith("2.9.")
                                ? List.of(ObservedCluster.SERVERS, List.of())
                                : List.of(ObservedCluster.SERVERS));
        StreamState foo = ObservedCluster.findStream(snapshot, "foo");
        assertThat(foo.live().leader()).isNull();
        assertThat(foo.live().replicas()).hasSize(1).allMatch(c -> c.messages() == 5);
        assertThat(foo.members()).hasSize(3).noneMatch(Member::keepsUp);
        assertThat(foo.live().listed())
                .as("without a meta leader there is no list")
                .isNull();
        assertThat(snapshot.gaps()).extracting(Gap::subject).contains("account acc1", "server us_2");
    }
}
