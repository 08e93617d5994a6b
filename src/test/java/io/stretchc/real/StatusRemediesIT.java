package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Damages a cluster in operator mode, checks that {@code status} names the damage, and applies the remedy that it
 * prints. The system property {@code versions} selects other versions of nats-server.
 */
@Tag("long")
@Tag("settings")
final class StatusRemediesIT {
    private static final String PUSH = "CLAIMS.UPDATE";

    @TempDir
    private Path home = Path.of("");

    static List<String> versions() {
        return List.of(System.getProperty("versions", "2.10.27,2.15.4").split(",", -1));
    }

    @BeforeEach
    void assumeNatsCli() {
        assumeTrue(NatsCli.find().isPresent(), "the nats CLI is missing");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void expiredAccountIsNamedUntilItIsRenewed(String version) throws Exception {
        try (var cluster = new TenantCluster(version, home)) {
            Map<String, Object> onlyTierR3 = TenantCluster.withLimits(
                    Map.of("tiered_limits", Map.of("R3", Map.of("disk_storage", -1, "streams", 1, "consumer", -1))));
            cluster.push("SHOP", onlyTierR3);
            cluster.push(
                    "BILLING",
                    Map.of("exp", Instant.now().plus(Duration.ofDays(9)).getEpochSecond()));
            cluster.createStream("SHOP", "ORDERS", 1);
            cluster.createStream("BILLING", "INVOICES", 1);

            assertThat(awaitHealthy(cluster).path("warnings"))
                    .map(JsonNode::asText)
                    .satisfiesExactly(
                            warning -> assertThat(warning).contains("expires within 30 days", "BILLING"),
                            warning -> assertThat(warning).contains("Tier R3 of account `SHOP`", "`max_streams` is 1"),
                            warning -> assertThat(warning).contains("2 accounts (BILLING, SHOP)"));
            CommandRun observed = cluster.stretchc("observe");
            ClusterSnapshot snapshot = observed.snapshot();
            AccountState shop = snapshot.account(cluster.id("SHOP")).orElseThrow();
            assertThat(shop.allowsReplicas(1)).isFalse();
            assertThat(shop.explainExcessOfNewStreams(1, 3, "file", 0)).isPresent();
            assertThat(snapshot.accountsWithoutCredentials())
                    .containsExactlyInAnyOrder(shop.id(), cluster.id("BILLING"));
            assertThat(observed.out()).as("no JWT").doesNotContain("eyJ");

            cluster.push("BILLING", Map.of("exp", Instant.now().plusSeconds(3).getEpochSecond()));
            JsonNode status = awaitHeadline(cluster, "account expired (BILLING)");
            assertThat(cluster.stretchc("status", "--exit-code").code()).isEqualTo(3);
            assertThat(cluster.stretchc("verify").out()).contains("account BILLING: ");

            renew(cluster, "BILLING", status);
            if (status.path("next").toString().contains("restart all servers")) {
                cluster.restartAll();
            }
            awaitHealthy(cluster);
            assertThat(cluster.request("BILLING", "INVOICES", "").path("seq").asInt())
                    .isEqualTo(2);
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void deletedAccountIsNamedUntilItIsRestoredOrPurged(String version) throws Exception {
        try (var cluster = new TenantCluster(version, home)) {
            for (String account : List.of("KEPT", "OLD")) {
                cluster.push(account, Map.of());
                cluster.createStream(account, "ORDERS", 1);
            }
            awaitHealthy(cluster);

            cluster.delete("OLD");
            cluster.runAs("SYS", commandWith(awaitHeadline(cluster, "account deleted (OLD)"), "PURGE"));
            awaitHealthy(cluster);

            cluster.delete("KEPT");
            renew(cluster, "KEPT", awaitHeadline(cluster, "account deleted (KEPT)"));
            cluster.request("KEPT", "$JS.API.INFO", "");
            assertThat(awaitTrouble(cluster, "no_raft_group").path("next"))
                    .singleElement()
                    .satisfies(step -> assertThat(step.path("text").asText()).startsWith("Restart `n1`"));
            cluster.restartAll();
            awaitHealthy(cluster);
            assertThat(cluster.request("KEPT", "ORDERS", "").path("seq").asInt())
                    .isEqualTo(2);
        }
    }

    /** Servers that share the directory of their resolver lose a JWT without noticing it. */
    @ParameterizedTest
    @MethodSource("versions")
    void accountThatSomeServersStillRunIsReportedAsDeleted(String version) throws Exception {
        try (var cluster = new TenantCluster(version, home)) {
            cluster.push("OLD", Map.of());
            cluster.createStream("OLD", "ORDERS", 1);
            awaitHealthy(cluster);
            cluster.stop("n3");
            for (String server : TenantCluster.SERVERS) {
                Files.delete(home.resolve(server).resolve("accounts").resolve(cluster.id("OLD") + ".jwt"));
            }
            cluster.start("n3");

            JsonNode status = awaitHeadline(cluster, "account deleted");

            assertThat(status.path("troubles")).isEmpty();
            cluster.runAs("SYS", commandWith(status, "PURGE"));
            awaitHealthy(cluster);
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void replicaThatLacksAMessageIsNamed(String version) throws Exception {
        try (var cluster = new TenantCluster(version, home)) {
            cluster.push("SHOP", Map.of());
            cluster.createStream("SHOP", "ORDERS", 5);
            awaitHealthy(cluster);
            Path replica = cluster.streamDirectory("n3", "SHOP", "ORDERS");
            cluster.stop("n3");
            removeMessage(replica.resolve("msgs"), "value-3");
            cluster.start("n3");

            JsonNode status = awaitTrouble(cluster, "copies_differ");
            assertThat(cluster.stretchc("status", "--exit-code").code()).isEqualTo(3);
            assertThat(status.path("troubles").findValuesAsText("text"))
                    .anySatisfy(text -> assertThat(text).startsWith("`n3` lacks messages"));
        }
    }

    /** From 2.15 on, a stream with two replicas moves its consumers only after the new replica has caught up. */
    @Test
    void interestReplicaThatDiscardedItsMessagesIsNamed() throws Exception {
        try (var cluster = new TenantCluster("2.15.4", home)) {
            cluster.push("SHOP", Map.of());
            cluster.request(
                    "SHOP",
                    "$JS.API.STREAM.CREATE.JOBS",
                    "{\"name\":\"JOBS\",\"retention\":\"interest\",\"num_replicas\":2}");
            cluster.runAs("SHOP", "nats consumer add JOBS worker --pull --defaults");
            for (int i = 1; i <= 3; i++) {
                cluster.request("SHOP", "JOBS", "value-" + i);
            }
            String follower = cluster.request("SHOP", "$JS.API.STREAM.INFO.JOBS", "")
                    .at("/cluster/replicas/0/name")
                    .asText();
            cluster.request(
                    "SYS",
                    "$JS.API.ACCOUNT.STREAM.MOVE." + cluster.id("SHOP") + ".JOBS",
                    "{\"server\":\"" + follower + "\"}");
            await().until(() -> !observeOnlyStream(cluster).hasMember(new ServerName(follower)));

            assertThat(awaitTrouble(cluster, "copies_differ").path("troubles").findValuesAsText("text"))
                    .anySatisfy(text -> assertThat(text).contains("lacks messages", "has no messages"));
        }
    }

    private static StreamState observeOnlyStream(TenantCluster cluster) throws IOException {
        return cluster.stretchc("observe").snapshot().streams().get(0);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void damagedConsumersAndMirrorsAreNamedUntilTheyAreReplaced(String version) throws Exception {
        try (var cluster = new TenantCluster(version, home)) {
            cluster.createStream("OWN", "JOBS", 1);
            cluster.runAs("OWN", "nats consumer add JOBS single --pull --replicas 1 --defaults");
            String server = cluster.request("OWN", "$JS.API.CONSUMER.INFO.JOBS.single", "")
                    .at("/cluster/leader")
                    .asText();
            moveMetaLeaderOff(server, cluster);
            Path consumer = cluster.streamDirectory(server, "OWN", "JOBS").resolve("obs/single");
            cluster.stop(server);
            Files.move(consumer, home.resolve("single"));
            Files.createFile(consumer); // the server fails to load the consumer
            cluster.start(server);
            assertThat(awaitTrouble(cluster, "consumer_away").path("next").toString())
                    .contains("restart")
                    .doesNotContain("consumer rm");
            cluster.stop(server);
            Files.deleteIfExists(consumer);
            Files.move(home.resolve("single"), consumer);
            cluster.start(server);
            awaitHealthy(cluster);

            cluster.push("SHOP", Map.of());
            cluster.createStream("SHOP", "ORDERS", 5);
            cluster.runAs("SHOP", "nats stream add COPY --mirror ORDERS --replicas 3 --defaults");
            await().until(() -> cluster.request("SHOP", "$JS.API.STREAM.INFO.COPY", "")
                            .at("/state/last_seq")
                            .asInt()
                    == 5);
            cluster.request("SHOP", "$JS.API.STREAM.DELETE.ORDERS", "");
            cluster.createStream("SHOP", "ORDERS", 2);
            assertThat(awaitTrouble(cluster, "origin_behind").path("next").toString())
                    .contains("Ask the owner of account `SHOP`");
            cluster.runAs("SHOP", awaitCommand(cluster, "--mirror"));
            cluster.runAs("SHOP", "nats stream rm --force COPY");
            awaitHealthy(cluster);
        }
    }

    /**
     * A former meta leader can be sent all assignments again when it returns, and then makes a second attempt to create
     * its consumers (2.12.15).
     */
    private static void moveMetaLeaderOff(String server, TenantCluster cluster) throws Exception {
        while (awaitHealthy(cluster).at("/meta/leader").asText().equals(server)) {
            cluster.request("SYS", "$JS.API.META.LEADER.STEPDOWN", "");
        }
    }

    /** Removes a record from the only block of a stream's store, as a power cut can. */
    private static void removeMessage(Path directory, String text) throws IOException {
        ByteBuffer block =
                ByteBuffer.wrap(Files.readAllBytes(directory.resolve("1.blk"))).order(ByteOrder.LITTLE_ENDIAN);
        var kept = new ByteArrayOutputStream();
        while (block.hasRemaining()) {
            byte[] record = new byte[block.getInt(block.position())];
            block.get(record);
            if (!new String(record, StandardCharsets.ISO_8859_1).contains(text)) {
                kept.write(record);
            }
        }
        Files.write(directory.resolve("1.blk"), kept.toByteArray());
        Files.deleteIfExists(directory.resolve("index.db"));
    }

    private void renew(TenantCluster cluster, String account, JsonNode status) throws Exception {
        Files.writeString(home.resolve("account.jwt"), cluster.accountJwt(account, Map.of()));
        cluster.runAs("SYS", commandWith(status, PUSH));
    }

    private static String commandWith(JsonNode status, String part) {
        List<String> commands = status.path("next").findValuesAsText("command").stream()
                .filter(command -> command.contains(part))
                .toList();
        assertThat(commands).as("%s", status).hasSize(1);
        return commands.get(0);
    }

    private static String awaitCommand(TenantCluster cluster, String part) {
        return commandWith(awaitStatus(cluster, status -> commandWith(status, part)), part);
    }

    private static JsonNode awaitHealthy(TenantCluster cluster) {
        return awaitHeadline(cluster, "healthy: ");
    }

    private static JsonNode awaitHeadline(TenantCluster cluster, String part) {
        return awaitStatus(
                cluster,
                status -> assertThat(status.path("headline").asText())
                        .as("%s", status)
                        .contains(part));
    }

    private static JsonNode awaitTrouble(TenantCluster cluster, String reason) {
        return awaitStatus(
                cluster,
                status -> assertThat(status.path("troubles").findValuesAsText("reason"))
                        .as("%s", status)
                        .contains(reason));
    }

    private static JsonNode awaitStatus(TenantCluster cluster, Consumer<JsonNode> assertion) {
        var latest = new AtomicReference<JsonNode>();
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            JsonNode status = cluster.stretchc("status", "--format", "json").json();
            assertion.accept(status);
            latest.set(status);
        });
        return Objects.requireNonNull(latest.get());
    }
}
