package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.Mirror;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.recovery.plan.context.Lists;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a stream with three replicas whose consumers have one replica each, and so are spread over the servers. */
final class BackupConsumersIT {
    private static final List<String> CONSUMERS =
            IntStream.rangeClosed(1, 15).mapToObj(i -> "c" + i).toList();
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: "%s" }
            defaults: { listen: 127.0.0.1 }
            sites:
              - name: main
                servers:
                  - { name: n1, ports: { client: 23611, cluster: 23621 } }
                  - { name: n2, ports: { client: 23612, cluster: 23622 } }
                  - { name: n3, ports: { client: 23613, cluster: 23623 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - { name: APP, users: [{ user: app, password: { env: PW }, context: { name: app } }] }
              - { name: SHOP, users: [{ user: shop, password: { env: PW }, context: { name: shop } }] }
            """;

    @TempDir
    private Path home = Path.of("");

    @Test
    @Tag("long")
    void consumersMissingFromTheArchiveAreRestoredWithTheirPositions() throws Exception {
        try (RealCluster cluster = boot("2.12.15");
                TestClient client = connect("app")) {
            assertThat(cluster.names()).hasSize(3);
            JetStreamManagement streams = createStreamWithConsumers(client);

            runExpecting(0, "backup", topology(), "--out", backups());
            streams.deleteStream("S");
            runExpecting(0, "restore-stream", backups(), "--topology", topology());

            assertThat(streams.getConsumerNames("S")).containsExactlyInAnyOrderElementsOf(CONSUMERS);
            for (String consumer : CONSUMERS) {
                assertThat(pullNext(client, consumer).getData()).as(consumer).containsExactly(2);
            }
        }
    }

    @Test
    void aBackupIsRestoredIntoAnotherAccountUnlessItsStreamsAreInTheWay() throws Exception {
        assertRestoredIntoAnotherAccount("2.12.15");
    }

    /** From 2.15 on, an archive has another format. */
    @Test
    @Tag("long")
    void anArchiveOfMessagesIsRestoredIntoAnotherAccount() throws Exception {
        assertRestoredIntoAnotherAccount("2.15.4");
    }

    private void assertRestoredIntoAnotherAccount(String version) throws Exception {
        try (RealCluster cluster = boot(version);
                TestClient app = connect("app");
                TestClient shop = connect("shop")) {
            assertThat(cluster.names()).hasSize(3);
            JetStreamManagement old = createStreamWithConsumers(app);
            JetStreamManagement target = shop.connection().jetStreamManagement();
            old.addStream(mirror("M", "S"));
            target.addStream(
                    StreamConfiguration.builder().name("OTHER").subjects("s.c1").build());
            runExpecting(0, "backup", topology(), "--out", backups());

            assertThat(restoreIntoShop(1).err()).contains("several accounts", "`--account`");
            assertThat(restoreIntoShop(4, "--account", "APP").err()).contains("`SHOP/S`", "overlap", "`OTHER`");
            assertThat(target.getStreamNames()).containsExactly("OTHER");
            target.deleteStream("OTHER");
            target.addStream(StreamConfiguration.builder()
                    .name("S")
                    .subjects("unrelated")
                    .build());
            assertThat(restoreIntoShop(4, "--account", "APP", "--stream", "M").err())
                    .contains("`SHOP/M` would copy from `SHOP/S`");
            target.deleteStream("S");
            restoreIntoShop(0, "--account", "APP");

            assertThat(target.getConsumerNames("S")).containsExactlyInAnyOrderElementsOf(CONSUMERS);
            for (String consumer : CONSUMERS) {
                assertThat(pullNext(shop, consumer).getData()).as(consumer).containsExactly(2);
            }
            assertThat(shop.connection()
                            .jetStream()
                            .publish("s.new", new byte[] {3})
                            .getSeqno())
                    .isEqualTo(31);
            await().ignoreExceptions()
                    .untilAsserted(() ->
                            assertThat(target.getMessage("M", 31).getData()).containsExactly(3));
            assertThat(old.getStreamInfo("S").getStreamState().getMsgCount()).isEqualTo(30);
            assertThat(pullNext(app, "c1").getData()).containsExactly(2);
        }
    }

    private static StreamConfiguration mirror(String name, String origin) {
        return StreamConfiguration.builder()
                .name(name)
                .mirror(Mirror.builder().sourceName(origin).build())
                .build();
    }

    private CommandRun restoreIntoShop(int code, String... options) {
        List<String> command = List.of("restore-stream", backups(), "--topology", topology(), "--to-account", "SHOP");
        return runExpecting(code, Lists.concat(command, List.of(options)).toArray(String[]::new));
    }

    @Test
    @Tag("long")
    void aConsumerWithoutALeaderIsNamedAndDoesNotBlockTheBackup() throws Exception {
        try (RealCluster cluster = boot("2.15.4");
                TestClient client = connect("app")) {
            JetStreamManagement streams = createStreamWithConsumers(client);
            var leaders = new TreeMap<String, String>();
            streams.getConsumers("S")
                    .forEach(c -> leaders.put(c.getName(), c.getClusterInfo().getLeader()));
            String streamLeader = TestStreams.awaitLeader(client, "S");
            String follower = leaders.values().stream()
                    .filter(server -> !server.equals(streamLeader))
                    .findFirst()
                    .orElseThrow();
            List<String> lost = leaders.keySet().stream()
                    .filter(c -> follower.equals(leaders.get(c)))
                    .toList();
            cluster.kill(follower);
            await().ignoreExceptions().until(() -> streams.getConsumerNames("S").size() == CONSUMERS.size());

            JsonNode backup = runExpecting(3, "backup", topology(), "--out", backups(), "--format", "json")
                    .json();

            JsonNode saved = Reports.find(backup.path("streams"), "stream", "S");
            assertThat(saved.path("messages").asInt()).isEqualTo(30);
            assertThat(saved.path("unreachable_consumers"))
                    .extracting(JsonNode::asText)
                    .containsExactlyInAnyOrderElementsOf(lost);
            cluster.start("servers/" + follower + ".conf");
            await().ignoreExceptions().until(() -> streams.getConsumers("S").size() == CONSUMERS.size());
            streams.deleteStream("S");
            assertThat(runExpecting(0, "restore-stream", backups(), "--topology", topology())
                            .err())
                    .contains(lost.get(0));
            assertThat(streams.getConsumerNames("S")).doesNotContainAnyElementsOf(lost);
            for (String consumer :
                    CONSUMERS.stream().filter(c -> !lost.contains(c)).toList()) {
                assertThat(pullNext(client, consumer).getData()).as(consumer).containsExactly(2);
            }
        }
    }

    /** Creates the stream and its consumers. Each consumer has two messages, and has acknowledged the first. */
    private static JetStreamManagement createStreamWithConsumers(TestClient client) throws Exception {
        JetStreamManagement streams = client.connection().jetStreamManagement();
        var stream = StreamConfiguration.builder()
                .name("S")
                .subjects("s.*")
                .replicas(3)
                .build();
        await().ignoreExceptions().until(() -> streams.addStream(stream) != null);
        for (String name : CONSUMERS) {
            var consumer = ConsumerConfiguration.builder()
                    .durable(name)
                    .filterSubject("s." + name)
                    .ackPolicy(AckPolicy.Explicit)
                    .numReplicas(1)
                    .build();
            await().ignoreExceptions().until(() -> streams.addOrUpdateConsumer("S", consumer) != null);
            awaitPullRequestsServed(client, name);
            client.connection().jetStream().publish("s." + name, new byte[] {1});
            client.connection().jetStream().publish("s." + name, new byte[] {2});
            pullNext(client, name).ackSync(Duration.ofSeconds(10));
        }
        return streams;
    }

    /**
     * Waits until pull requests reach a new consumer. The reply to its creation can arrive before the client's server
     * knows of its subscription, and a request sent in between is dropped. The consumer must have no messages yet, so
     * that the probe takes none.
     */
    private static void awaitPullRequestsServed(TestClient client, String consumer) {
        String subject = "$JS.API.CONSUMER.MSG.NEXT.S." + consumer;
        byte[] probe = "{\"batch\":1,\"no_wait\":true}".getBytes(StandardCharsets.UTF_8);
        await().pollDelay(Duration.ZERO)
                .until(() -> client.connection().request(subject, probe, Duration.ofSeconds(1)) != null);
    }

    private static Message pullNext(TestClient client, String consumer) throws Exception {
        Message message = client.connection().getConsumerContext("S", consumer).next(Duration.ofSeconds(10));
        assertThat(message).as("the next message of %s", consumer).isNotNull();
        return message;
    }

    private RealCluster boot(String version) throws Exception {
        Path out = CompiledTopologies.compileText("t.yaml", TOPOLOGY.formatted(version), home);
        return RealCluster.boot(Binaries.of(version), out.resolve("C"), home, Map.of("PW", "a-password"));
    }

    private static TestClient connect(String user) {
        return TestClient.connect(RealCluster.clientOptions("127.0.0.1:23611", "127.0.0.1:23612", "127.0.0.1:23613")
                .userInfo(user, "a-password")
                .build());
    }

    private CommandRun runExpecting(int code, String... arguments) {
        CommandRun result = CommandRun.run(
                Map.of(
                        "PW",
                        "a-password",
                        "STRETCHC_STATE",
                        home.resolve("state").toString()),
                arguments);
        assertThat(result.code()).as(result.toString()).isEqualTo(code);
        return result;
    }

    private String topology() {
        return home.resolve("t.yaml").toString();
    }

    private String backups() {
        return home.resolve("backups").toString();
    }
}
