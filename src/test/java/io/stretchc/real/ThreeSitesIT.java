package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.PublishOptions;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The failover and failback of {@code topologies/three-site.yaml}, as the clients of declared streams and of a tenant
 * see them. {@code -Dserver.version} selects the version for the shutdown of one site.
 */
@Tag("failover")
final class ThreeSitesIT {
    private static final List<String> EAST = List.of("east_1", "east_2");
    private static final List<String> WEST = List.of("west_1", "west_2");

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    @Tag("long")
    void everyStreamKeepsItsMessagesAndAcceptsWritesWhenASiteShutsDown() throws Exception {
        failOverAndBack(System.getProperty("server.version", "2.12.15"), cluster -> cluster.shutDown(EAST));
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void everyStreamKeepsItsMessagesAndAcceptsWritesWhenASiteCrashes(String version) throws Exception {
        failOverAndBack(version, cluster -> cluster.kill(EAST));
    }

    private void failOverAndBack(String version, Consumer<SharedCluster> loseSite) throws Exception {
        try (var cluster = SharedCluster.ofThreeSites(version, home);
                TestClient app = cluster.connectAs("app");
                TestClient shop = cluster.connectAs("shop")) {
            cluster.planAndApply();
            // Both have a replica in each site. No surviving server can take the lost replica of the first.
            cluster.createStream("tagged", 3, "spread:1");
            cluster.createStream("free", 3, "spread:2");
            cluster.removePlacement("free");
            List<StreamClient> placed = List.of(
                    new StreamClient(app, "ORDERS", "orders.new"),
                    new StreamClient(app, "EVENTS", "events.new"),
                    new StreamClient(shop, "tagged", "tagged"));
            var free = new StreamClient(shop, "free", "free");
            List<StreamClient> clients = Lists.concat(placed, List.of(free));
            writeAndReadAll(clients, "before the loss");

            loseSite.accept(cluster);
            Plan failover = cluster.planAndApply("--lost", "east");
            assertThat(failover.accountsWithoutCredentials()).containsExactly("SHOP");
            writeAndReadAll(clients, "after the failover");
            cluster.runOwnerTasks(failover);
            assertThat(cluster.peers("free")).hasSize(3).doesNotContainAnyElementsOf(EAST);

            await("plans spread an undeclared stream once it is a minute old")
                    .until(() -> free.age().toSeconds() > 60);
            cluster.runOwnerTasks(cluster.planAndApply());
            writeAndReadAll(clients, "after the failback");
            for (StreamClient client : clients) {
                await().untilAsserted(() -> assertThat(client.sitesOfCurrentReplicas())
                        .as(client.stream)
                        .containsExactlyInAnyOrder("east", "west", "witness"));
            }
            assertThat(cluster.ackFloor("tagged")).isOne();
            assertThat(cluster.ackFloor("free")).isOne();
        }
    }

    @Test
    @Tag("long")
    void aPlanLeavesNoStreamWithItsQuorumInOneSite() throws Exception {
        try (var cluster = SharedCluster.ofThreeSites("2.12.15", home);
                TestClient app = cluster.connectAs("app");
                TestClient shop = cluster.connectAs("shop")) {
            cluster.createStream("crowded", 3, "!dc:witness");
            cluster.removePlacement("crowded");
            await().untilAsserted(() -> assertThat(cluster.stretchc("verify").toString())
                    .containsIgnoringWhitespaces(
                            "PASS IV213", "stream SHOP/crowded, which has its quorum in one site"));
            String withoutPlacement = """
                    - { name: FREE, account: APP, subjects: [free], replicas: 3 }
                    - { name: crowded, account: SHOP, subjects: [crowded], replicas: 3 }
                    """.indent(2);
            cluster.edit(text -> text.replace("\nstreams:\n", "\nstreams:\n" + withoutPlacement));
            assertThat(cluster.stretchc("verify").toString()).containsIgnoringWhitespaces("FAIL IV213");

            cluster.planAndApply();

            for (StreamClient client :
                    List.of(new StreamClient(shop, "crowded", "crowded"), new StreamClient(app, "FREE", "free"))) {
                await().untilAsserted(() -> assertThat(client.sitesOfCurrentReplicas())
                        .as(client.stream)
                        .containsExactlyInAnyOrder("east", "west", "witness"));
            }
            assertThat(cluster.ackFloor("crowded")).isOne();
            assertThat(cluster.stretchc("verify").toString()).containsIgnoringWhitespaces("PASS IV213");
            assertThat(cluster.stretchc("plan").toString()).contains("No changes");
        }
    }

    @Test
    @Tag("long")
    void aFailoverSucceedsWhileAnotherServerIsDown() throws Exception {
        try (var cluster = SharedCluster.ofThreeSites("2.12.15", home)) {
            cluster.planAndApply();
            cluster.createStream("tagged", 3, "spread:2");
            cluster.shutDown(List.of("east_1", "west_2"));

            Plan failover = cluster.planAndApply("--lost", "east_1");

            assertThat(failover.steps().stream()
                            .flatMap(step -> step.action().unreachableMembers().stream())
                            .map(ServerName::text))
                    .containsExactly("west_2");
            assertThat(cluster.publish("tagged")).isGreaterThan(1);
        }
    }

    @Test
    @Tag("long")
    void aFailbackSucceedsWhileALostStreamIsListed() throws Exception {
        try (var cluster = SharedCluster.ofThreeSites("2.12.15", home)) {
            cluster.shareCredentials();
            cluster.planAndApply();
            cluster.createStream("lost", 1, "dc:east");
            cluster.shutDown(EAST);
            cluster.planAndApply("--lost", "east");

            Plan failback = cluster.planAndApply();

            assertThat(failback.warnings()).anyMatch(warning -> warning.contains("`nats stream rm -f STREAM`"));
            cluster.runAsOwner("nats stream rm -f lost");
            await().untilAsserted(() ->
                    assertThat(cluster.stretchc("verify").toString()).containsIgnoringWhitespaces("PASS IV201"));
        }
    }

    @Test
    @Tag("long")
    void theLastServerRunsAloneAfterARescue() throws Exception {
        loseTwoSites("2.15.4", cluster -> {});
    }

    /** On this version, a stream without a leader that is scaled to one replica needs a restart of its server. */
    @Test
    @Tag("long")
    void theLastServerRunsWithAnArbiterAndRestartsForItsLastReplicas() throws Exception {
        loseTwoSites("2.10.27", cluster -> {
            await().untilAsserted(() -> assertThat(cluster.stretchc("verify").toString())
                    .containsIgnoringWhitespaces("FAIL IV204 Every stream has one leader stream SHOP/tagged"));

            Plan rest = cluster.planAndApply("--lost", "east,west");

            assertThat(rest.steps()).anyMatch(step -> step.action().restartedServer() != null);
            assertThat(cluster.stretchc("verify").toString()).containsIgnoringWhitespaces("PASS IV204");
        });
    }

    private void loseTwoSites(String version, ThrowingConsumer<SharedCluster> afterOwnerTasks) throws Exception {
        try (var cluster = SharedCluster.ofThreeSites(version, home);
                TestClient app = cluster.connectAs("app");
                TestClient shop = cluster.connectAs("shop")) {
            cluster.planAndApply();
            cluster.createStream("tagged", 3, "spread:1");
            List<StreamClient> clients =
                    List.of(new StreamClient(app, "ORDERS", "orders.new"), new StreamClient(shop, "tagged", "tagged"));
            writeAndReadAll(clients, "before the losses");

            cluster.shutDown(EAST);
            cluster.planAndApply("--lost", "east");
            writeAndReadAll(clients, "after the first failover");
            cluster.shutDown(WEST);
            Plan secondFailover = cluster.planAndApply("--lost", "east,west");
            clients.get(0).write("before the owner acts");
            cluster.runOwnerTasks(secondFailover);
            afterOwnerTasks.accept(cluster);

            writeAndReadAll(clients, "after the second failover");
            cluster.createStream("new", 1, "dc:witness");
            assertThat(cluster.publish("new")).isGreaterThan(1);
        }
    }

    private static void writeAndReadAll(List<StreamClient> clients, String text) {
        clients.forEach(client -> client.write(text));
        clients.forEach(StreamClient::assertWritesAreStored);
    }

    /** An application that remembers which of its messages a stream has acknowledged. */
    private static final class StreamClient {
        private record Write(long sequence, String text) {}

        private final TestClient client;
        private final String stream;
        private final String subject;
        private final List<Write> writes = new ArrayList<>();

        StreamClient(TestClient client, String stream, String subject) {
            this.client = client;
            this.stream = stream;
            this.subject = subject;
        }

        void write(String text) {
            PublishOptions once = PublishOptions.builder().messageId(text).build();
            long sequence = repeatUntilAnswered(() -> client.connection()
                    .jetStream()
                    .publish(subject, text.getBytes(UTF_8), once)
                    .getSeqno());
            writes.add(new Write(sequence, text));
        }

        void assertWritesAreStored() {
            for (Write write : writes) {
                byte[] stored = repeatUntilAnswered(
                        () -> management().getMessage(stream, write.sequence()).getData());
                assertThat(stored).as("%s %s", stream, write).asString(UTF_8).isEqualTo(write.text());
            }
        }

        Duration age() {
            return Duration.between(
                    repeatUntilAnswered(() -> management().getStreamInfo(stream).getCreateTime())
                            .toInstant(),
                    Instant.now());
        }

        List<String> sitesOfCurrentReplicas() {
            ClusterInfo group =
                    repeatUntilAnswered(() -> management().getStreamInfo(stream).getClusterInfo());
            Stream<String> followers = Stream.ofNullable(group.getReplicas())
                    .flatMap(List::stream)
                    .filter(Replica::isCurrent)
                    .map(Replica::getName);
            return Stream.concat(Stream.ofNullable(group.getLeader()), followers)
                    .map(server -> server.substring(0, server.indexOf('_')))
                    .toList();
        }

        private JetStreamManagement management() throws IOException {
            return client.connection().jetStreamManagement();
        }

        /** Requests fail during an election, so applications repeat them. */
        private static <T> T repeatUntilAnswered(Callable<T> request) {
            return await().ignoreExceptionsMatching(e -> e instanceof IOException || e instanceof JetStreamApiException)
                    .until(request, answer -> true);
        }
    }
}
