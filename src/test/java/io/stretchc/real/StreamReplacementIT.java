package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Dispatcher;
import io.nats.client.Message;
import io.stretchc.cli.Main;
import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.nats.MessageIdRegistration;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream is replaced while applications use it, and they find what they have left. */
final class StreamReplacementIT {
    private static final int PORTS = 25_800;
    private static final String ACCOUNTS = "accounts:";
    private static final String REPLICATED = "\"num_replicas\":3";
    private static final String TEMPORARY = "STRETCHC_REPLACING_ORDERS";
    private static final int HISTORY = 20;

    @Test
    @Tag("slow")
    void streamsGetAnotherNameStorageAndRetention(@TempDir Path home) throws Exception {
        replaceThreeStreams("2.15.4", home, PORTS);
    }

    /** This version cannot reset a consumer. */
    @Test
    @Tag("long")
    void streamsAreReplacedOnTheFirstVersionThatPromotesMirrors(@TempDir Path home) throws Exception {
        replaceThreeStreams("2.12.15", home, PORTS + 20);
    }

    private static void replaceThreeStreams(String version, Path home, int ports) throws Exception {
        try (var cluster = new EditedCluster(home, version, ports);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            create(cluster, client, "BILLS", REPLICATED);
            create(cluster, client, "ORDERS", REPLICATED + ",\"storage\":\"memory\"");
            create(cluster, client, "JOBS", REPLICATED);
            List<JsonNode> bills = client.messages("BILLS");
            List<JsonNode> orders = client.messages("ORDERS");
            declare(cluster, """
                    { name: INVOICES, account: APP, replicas: 3, renamed_from: BILLS, max_msgs: 1000000 },
                    { name: ORDERS, account: APP, replicas: 3, storage: file },
                    { name: JOBS, account: APP, replicas: 3, retention: workqueue }""");
            try (var billing = start(client, "BILLS", "INVOICES");
                    var ordering = start(client, "ORDERS");
                    var working = start(client, "JOBS")) {
                CommandRun plan = cluster.tryPlan();
                assertThat(plan.out()).as("%s", plan).contains("-/+ APP/BILLS", "-/+ APP/ORDERS", "-/+ APP/JOBS");
                assertThat(cluster.run("apply", Operator.PLAN, "--yes").code()).isEqualTo(4);

                cluster.apply();

                assertKept(client, "INVOICES", bills, billing);
                assertKept(client, "ORDERS", orders, ordering);
                working.awaitTraffic();
                working.assertWorkedOffOnce();
            }
            await().untilAsserted(() -> assertThat(client.messages("JOBS"))
                    .as("what no consumer has acknowledged")
                    .extracting(message -> message.path("seq").asInt())
                    .containsExactly(8, 9, 11, 12, 13, 14, 15, 16, 17, 18, 19));
            assertThat(takeNext(client, "JOBS")).isEqualTo(8);
            assertThat(configOf(client, "ORDERS").path("storage").asText()).isEqualTo("file");
            assertThat(configOf(client, "INVOICES").path("max_msgs").asInt()).isEqualTo(1_000_000);
            assertSettled(cluster, client, "INVOICES", "ORDERS", "JOBS");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void settingsThatCannotBeDisabledAreAndTheOthersStay(String version, @TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, version, PORTS + 60);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            create(cluster, client, "AUDIT", "\"persist_mode\":\"async\",\"allow_msg_ttl\":true,\"allow_direct\":true");
            client.succeed(
                    "STREAM.UPDATE.AUDIT",
                    JsonText.toLine(((ObjectNode) configOf(client, "AUDIT"))
                            .put("deny_delete", true)
                            .put("deny_purge", true)));
            client.createConsumer("AUDIT", "held", """
                    {"durable_name":"held","ack_policy":"all","deliver_policy":"new","deliver_subject":"out",
                     "inactive_threshold":3600000000000,"pause_until":"2100-01-01T00:00:00Z"}""", "create");
            create(cluster, client, "RING", REPLICATED + ",\"max_msgs\":2000");
            IntStream.range(0, 2000).forEach(number -> client.connection().publish("RING.filler", new byte[0]));
            List<JsonNode> audit = client.messages("AUDIT");
            declare(cluster, """
                    { name: AUDIT, account: APP, persist_mode: default, allow_msg_ttl: false, deny_delete: false, deny_purge: false },
                    { name: FULL, account: APP, replicas: 3, max_msgs: 2000, renamed_from: RING }""");
            try (var auditing = start(client, "AUDIT");
                    var cycling = start(client, "RING", "FULL")) {
                await().until(() -> client.state("RING").path("first_seq").asLong() > HISTORY);
                assertThat(cluster.tryPlan().code()).isZero();

                cluster.apply();

                assertKept(client, "AUDIT", audit, auditing);
                cycling.awaitTraffic();
                cycling.assertWorkedOffOnce();
            }
            assertThat(client.state("FULL").path("messages").asInt()).isEqualTo(2000);
            client.succeed("STREAM.MSG.DELETE.AUDIT", "{\"seq\":2}");
            assertThat(configOf(client, "AUDIT").path("allow_direct").asBoolean())
                    .isTrue();
            JsonNode held = client.consumer("AUDIT", "held");
            assertThat(held.at("/config/pause_until").asText()).startsWith("2100");
            assertThat(held.at("/config/inactive_threshold").asLong())
                    .isEqualTo(Duration.ofHours(1).toNanos());
            assertThat(held.at("/delivered/stream_seq").asInt()).isEqualTo(HISTORY);
            assertSettled(cluster, client, "AUDIT", "FULL");
        }
    }

    @Test
    @Tag("long")
    void aCopyThatLacksAMessageIsDiscardedAndADeletionIsCopied(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", PORTS + 80);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            create(cluster, client, "BILLS", REPLICATED + ",\"allow_direct\":true");
            JsonNode config = configOf(client, "BILLS");
            declare(cluster, "{ name: INVOICES, account: APP, replicas: 3, renamed_from: BILLS }");
            try (var billing = start(client, "BILLS", "INVOICES")) {
                assertThat(cluster.tryPlan().code()).isZero();

                var damaged = SuspendedApply.whileCopying(cluster, client, "$JS.API", "INVOICES", HISTORY + 1);
                assertThat(configOf(client, "INVOICES").path("mirror_direct").asBoolean())
                        .isFalse();
                client.succeed("STREAM.MSG.DELETE.INVOICES", "{\"seq\":12}");
                assertThat(damaged.resume()).isEqualTo(5);
                assertThat(cluster.file("apply.log")).content().contains("lacks message 12");
                assertThat(configOf(client, "BILLS")).isEqualTo(config);
                assertThat(client.request("STREAM.INFO.INVOICES", "").has("error"))
                        .isTrue();
                billing.awaitTraffic();

                var repeated = SuspendedApply.whileCopying(cluster, client, "$JS.API", "INVOICES", HISTORY + 1);
                client.succeed("STREAM.MSG.DELETE.BILLS", "{\"seq\":13}");
                List<JsonNode> bills = client.messages("BILLS").stream()
                        .filter(message -> message.path("seq").asInt() <= HISTORY)
                        .toList();
                assertThat(repeated.resume())
                        .as(Files.readString(cluster.file("apply.log")))
                        .isZero();
                assertKept(client, "INVOICES", bills, billing);
            }
            assertSettled(cluster, client, "INVOICES");
        }
    }

    @Test
    @Tag("long")
    void noClientReachesTheCopyOnTheWayBack(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", PORTS + 80);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            create(cluster, client, "ORDERS", REPLICATED + ",\"storage\":\"memory\"");
            List<JsonNode> orders = client.messages("ORDERS");
            declare(cluster, "{ name: ORDERS, account: APP, replicas: 3, storage: file }");
            try (var ordering = start(client, "ORDERS")) {
                assertThat(cluster.tryPlan().code()).isZero();
                var first = SuspendedApply.whileCopying(cluster, client, HiddenStream.API_ALIAS, "ORDERS", HISTORY + 1);
                for (String endpoint : List.of("MSG.GET", "MSG.DELETE", "PURGE", "DELETE")) {
                    assertThat(cluster.api("STREAM." + endpoint + ".ORDERS", "{\"seq\":12}"))
                            .as(endpoint)
                            .isEmpty();
                }
                assertThat(cluster.createConsumer("ORDERS", "late")).isEmpty();
                first.process().destroyForcibly().waitFor();
                Files.delete(cluster.file(Operator.PLAN + ".journal.jsonl"));
                cluster.compile();

                assertThat(cluster.tryPlan().code()).isZero();
                cluster.apply();

                assertKept(client, "ORDERS", orders, ordering);
            }
            assertSettled(cluster, client, "ORDERS");
        }
    }

    @Test
    @Tag("long")
    void tooManyMessageIdsOnTheWayBackStopTheReplacement(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", PORTS + 80);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            create(cluster, client, "ORDERS", REPLICATED + ",\"storage\":\"memory\"");
            client.store("ORDERS.old", "last");
            declare(cluster, "{ name: ORDERS, account: APP, replicas: 3, storage: file }");
            assertThat(cluster.tryPlan().code()).isZero();
            var first = SuspendedApply.whileCopying(cluster, client, HiddenStream.API_ALIAS, "ORDERS", HISTORY + 1);
            for (int number = 0; number < MessageIdRegistration.MAX_MESSAGES; number++) {
                client.connection().publish("ORDERS.burst", new byte[0]);
                if (number % 1000 == 999) {
                    client.store("ORDERS.burst", "", "Nats-Msg-Id", "burst" + number);
                }
            }
            long messages = client.state(TEMPORARY).path("messages").asLong();

            assertThat(first.resume()).isEqualTo(5);
            assertThat(cluster.file("apply.log")).content().contains("would not recognize all duplicates", TEMPORARY);
            assertThat(client.send("ORDERS.old", "again", "Nats-Msg-Id", "old5")
                            .path("duplicate")
                            .asBoolean())
                    .isTrue();

            client.succeed(
                    "STREAM.UPDATE." + TEMPORARY,
                    JsonText.toLine(((ObjectNode) configOf(client, TEMPORARY))
                            .put("duplicate_window", Duration.ofSeconds(1).toNanos())));
            cluster.apply();

            assertThat(client.state("ORDERS").path("messages").asLong()).isEqualTo(messages);
            assertThat(takeNext(client, "ORDERS")).isEqualTo(8);
            assertSettled(cluster, client, "ORDERS");
        }
    }

    @Test
    @Tag("long")
    void aReplacementFinishesAlthoughApplyIsKilledAtEveryChange(@TempDir Path home) throws Exception {
        replaceWithKills("2.15.4", home);
    }

    @Test
    @Tag("long")
    void positionsSurviveTheKillsWithoutAReset(@TempDir Path home) throws Exception {
        replaceWithKills("2.12.15", home);
    }

    private static void replaceWithKills(String version, Path home) throws Exception {
        try (var cluster = new EditedCluster(home, version, PORTS + 40);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            create(cluster, client, "ORDERS", REPLICATED + ",\"storage\":\"memory\"");
            List<JsonNode> orders = client.messages("ORDERS");
            declare(cluster, "{ name: ORDERS, account: APP, replicas: 3, storage: file }");
            try (var ordering = start(client, "ORDERS")) {
                assertThat(cluster.tryPlan().code()).isZero();
                var running = new AtomicReference<Process>();
                Set<String> reached = ConcurrentHashMap.newKeySet();
                Dispatcher killer = client.connection().createDispatcher(request -> {
                    if (reached.add(describeChange(request))) {
                        Objects.requireNonNull(running.get()).destroyForcibly();
                    }
                });
                Stream.of(
                                "STREAM.CREATE.*",
                                "STREAM.UPDATE.*",
                                "STREAM.DELETE.*",
                                "STREAM.PURGE.*",
                                "CONSUMER.PAUSE.*.reader")
                        .forEach(endpoint -> killer.subscribe("$JS.API." + endpoint));
                int kills = -1;
                int code;
                do {
                    kills++;
                    running.set(cluster.start(Main.class, cluster.applyArguments(), "apply.log"));
                    code = Objects.requireNonNull(running.get()).waitFor();
                } while (code == 137);

                assertThat(code).as(Files.readString(cluster.file("apply.log"))).isZero();
                assertThat(kills).isGreaterThan(12);
                assertKept(client, "ORDERS", orders, ordering);
            }
            assertSettled(cluster, client, "ORDERS");
        }
    }

    private static String describeChange(Message request) {
        JsonNode config = JsonText.parseOrMissing(new String(request.getData(), UTF_8));
        List<String> marks = config.path("metadata")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(key -> key.startsWith("stretchc."))
                .sorted()
                .toList();
        return request.getSubject()
                + config.path("subjects")
                + config.path("sealed").asBoolean()
                + marks;
    }

    /** The stream has a history with deletions at both ends and within, of which the consumer {@code reader} has read some. */
    private static void create(EditedCluster cluster, ApiClient client, String stream, String settings) {
        await().until(() -> cluster.api(
                        "STREAM.CREATE." + stream,
                        "{\"name\":\"%s\",\"subjects\":[\"%s.*\"],\"duplicate_window\":%s,%s}"
                                .formatted(stream, stream, Duration.ofHours(1).toNanos(), settings))
                .has("created"));
        Map.of("reader", "old", "worker", "new")
                .forEach((consumer, subject) -> await().until(() -> client.createConsumer(
                                stream,
                                consumer,
                                "{\"durable_name\":\"%s\",\"ack_policy\":\"explicit\",\"filter_subject\":\"%s.%s\"}"
                                        .formatted(consumer, stream, subject),
                                "create")
                        .has("created")));
        for (int number = 1; number <= HISTORY; number++) {
            client.store(stream + ".old", "old" + number, "Nats-Msg-Id", "old" + number, "Colour", "red");
        }
        Stream.of(1, 10, HISTORY)
                .forEach(sequence -> client.succeed("STREAM.MSG.DELETE." + stream, "{\"seq\":" + sequence + "}"));
        IntStream.rangeClosed(2, 7)
                .forEach(sequence -> assertThat(takeNext(client, stream)).isEqualTo(sequence));
    }

    private static long takeNext(ApiClient client, String stream) {
        try {
            Message message = ApiClient.next(client.pull(stream, "reader", "{\"batch\":1}"));
            client.connection().request(message.getReplyTo(), "+ACK".getBytes(UTF_8), ApiClient.TIMEOUT);
            return message.metaData().streamSequence();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static void declare(EditedCluster cluster, String streams) throws IOException {
        cluster.change(Map.of(ACCOUNTS, "streams: [" + streams.replace("\n", " ") + "]\n" + ACCOUNTS));
    }

    private static LedgerApplication start(ApiClient client, String... names) {
        var application = new LedgerApplication(client.connection(), names[0] + ".new", List.of(names));
        application.awaitTraffic();
        return application;
    }

    private static void assertKept(
            ApiClient client, String stream, List<JsonNode> history, LedgerApplication application) {
        application.awaitTraffic();
        application.assertWorkedOffOnce();
        List<JsonNode> messages = client.messages(stream);
        assertThat(messages.subList(0, history.size())).isEqualTo(history);
        Map<String, Long> later = messages.stream()
                .skip(history.size())
                .collect(Collectors.toMap(
                        message -> new String(
                                Base64.getDecoder().decode(message.path("data").asText()), UTF_8),
                        message -> message.path("seq").asLong()));
        assertThat(later).isEqualTo(application.acknowledged());
        assertThat(takeNext(client, stream)).isEqualTo(8);
        String subject = history.get(0).path("subject").asText();
        assertThat(client.send(subject, "again", "Nats-Msg-Id", "old5")
                        .path("duplicate")
                        .asBoolean())
                .isTrue();
    }

    static JsonNode configOf(ApiClient client, String stream) {
        return client.succeed("STREAM.INFO." + stream, "").path("config");
    }

    static void assertSettled(EditedCluster cluster, ApiClient client, String... streams) throws IOException {
        assertThat(JsonText.texts(client.succeed("STREAM.NAMES", "").path("streams")))
                .containsExactlyInAnyOrderElementsOf(Lists.concat(EditedCluster.STREAMS, List.of(streams)));
        for (String stream : streams) {
            assertThat(configOf(client, stream).toString()).doesNotContain("stretchc");
        }
        cluster.assertNoChanges();
        CommandRun verify = cluster.run("verify", Operator.TOPOLOGY);
        assertThat(verify.code()).as("%s", verify).isZero();
    }
}
