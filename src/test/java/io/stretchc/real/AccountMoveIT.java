package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Dispatcher;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.api.KeyValueConfiguration;
import io.stretchc.cli.Main;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream moves to another account, where its clients find what they have left. */
final class AccountMoveIT {
    private static final int PORTS = 26_500;
    private static final String ACCOUNTS = "accounts:\n";
    private static final String OPS =
            "  - { name: OPS, users: [{ user: ops, password: { env: NATS_APP_PASSWORD } }] }\n";
    private static final String APP =
            "  - { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD } }] }\n";
    private static final String GLOBAL = APP.replace("APP,", "$G,");
    private static final String REPLICATED = "\"num_replicas\":3";
    private static final int HISTORY = 20;

    /** A cluster with the accounts {@code APP} and {@code OPS}, and a client in each. */
    private record Tenants(EditedCluster cluster, ApiClient app, ApiClient ops) implements AutoCloseable {
        static Tenants start(Path home, String version) throws IOException {
            var cluster = new EditedCluster(home, version, PORTS, text -> text + OPS, Map.of());
            return new Tenants(
                    cluster,
                    new ApiClient(cluster.connect("app", Operator.APP_PASSWORD)),
                    new ApiClient(cluster.connect("ops", Operator.APP_PASSWORD)));
        }

        void declare(String streams) throws IOException {
            cluster.change(Map.of(ACCOUNTS, "streams: [" + streams.replace("\n", " ") + "]\n" + ACCOUNTS));
        }

        void assertSettled(String... streams) throws IOException {
            assertThat(namesOf(app)).containsExactlyInAnyOrderElementsOf(EditedCluster.STREAMS);
            AccountMoveIT.assertSettled(cluster, ops, List.of(streams));
        }

        @Override
        public void close() {
            app.close();
            ops.close();
            cluster.close();
        }
    }

    @Test
    @Tag("slow")
    void aStreamLeavesTheGlobalAccountWithItsUser(@TempDir Path home) throws Exception {
        try (var cluster = startWithGlobalAccount(home, "2.15.4")) {
            List<JsonNode> audit = createAsApp(cluster, "AUDIT");
            moveTo(cluster, GLOBAL, "$G/AUDIT", APP.replace("APP,", "OPS,"));

            CommandRun plan = cluster.tryPlan();
            assertThat(plan.out()).as("%s", plan).contains("-/+ $G/AUDIT");
            cluster.apply();

            assertMoved(cluster, "app", audit);
        }
    }

    @Test
    @Tag("long")
    void theGlobalAccountKeepsItsUsersButNoStream(@TempDir Path home) throws Exception {
        try (var cluster = startWithGlobalAccount(home, "2.12.15")) {
            List<JsonNode> audit = createAsApp(cluster, "AUDIT");
            moveTo(cluster, GLOBAL, "$G/AUDIT", GLOBAL + OPS);
            assertThat(cluster.tryPlan().code()).isZero();
            cluster.createStream("LATE", REPLICATED);

            for (CommandRun refused : List.of(cluster.tryApply(), cluster.run("plan", Operator.TOPOLOGY))) {
                assertThat(refused.code()).as("%s", refused).isEqualTo(4);
                assertThat(refused.err()).contains("`LATE`");
            }
            cluster.api("STREAM.DELETE.LATE", "");
            cluster.edit("pid_file:", "lame_duck_duration: 3m\n    pid_file:");
            CommandRun restarting = cluster.run("plan", Operator.TOPOLOGY, "--from", EditedCluster.PREVIOUS);
            assertThat(restarting.err()).as("%s", restarting).contains("restarts servers");
            cluster.edit("lame_duck_duration: 3m\n    ", "");
            cluster.apply();

            assertMoved(cluster, "ops", audit);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void anAccountIsRenamedAlthoughApplyIsKilled(String version, @TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, version, PORTS)) {
            EditedCluster.STREAMS.forEach(stream -> cluster.api("STREAM.DELETE." + stream, ""));
            List<JsonNode> audit = createAsApp(cluster, "TRAIL");
            moveTo(cluster, APP, "APP/TRAIL", APP.replace("APP,", "OPS,"));
            assertThat(cluster.tryPlan("--from", EditedCluster.PREVIOUS).code()).isZero();
            Process first = cluster.start(Main.class, cluster.applyArguments(), "apply.log");
            await().until(() -> !first.isAlive()
                    || Files.readString(cluster.file("apply.log")).contains("to account `OPS`"));
            assertThat(first.destroyForcibly().waitFor())
                    .as(Files.readString(cluster.file("apply.log")))
                    .isEqualTo(137);

            forgetPlan(cluster);
            cluster.apply();

            assertMoved(cluster, "app", audit);
        }
    }

    @Test
    @Tag("long")
    void aStreamFollowsItsUserToANewAccountWithImports(@TempDir Path home) throws Exception {
        String exporting = "  - { name: APP, exports: [{ stream: news }] }\n";
        try (var cluster = new EditedCluster(home, "2.15.4", PORTS)) {
            List<JsonNode> audit = createAsApp(cluster, "AUDIT");
            moveTo(
                    cluster,
                    APP,
                    "APP/AUDIT",
                    exporting + APP.replace("APP,", "OPS, imports: [{ stream: news, account: APP }],"));

            assertThat(cluster.tryPlan("--from", EditedCluster.PREVIOUS).code()).isZero();
            cluster.apply();

            assertMoved(cluster, "app", audit);
            assertThat(cluster.observe().streams())
                    .filteredOn(stream -> stream.account().equals("APP"))
                    .extracting(StreamState::name)
                    .containsExactlyInAnyOrderElementsOf(EditedCluster.STREAMS);
        }
    }

    private static EditedCluster startWithGlobalAccount(Path home, String version) throws IOException {
        var cluster = new EditedCluster(home, version, PORTS, text -> text.replace(APP, GLOBAL), Map.of());
        EditedCluster.STREAMS.forEach(stream -> cluster.api("STREAM.DELETE." + stream, ""));
        return cluster;
    }

    private static List<JsonNode> createAsApp(EditedCluster cluster, String stream) {
        try (var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            create(client, stream, REPLICATED);
            return client.messages(stream);
        }
    }

    /** Replaces the declaration of an account, and declares one of its streams as {@code OPS/AUDIT}. */
    private static void moveTo(EditedCluster cluster, String account, String origin, String accounts)
            throws IOException {
        cluster.change(Map.of(
                account,
                accounts + "streams: [{ name: AUDIT, account: OPS, replicas: 3, renamed_from: " + origin + " }]\n"));
    }

    private static void assertMoved(EditedCluster cluster, String user, List<JsonNode> history) throws IOException {
        try (var client = new ApiClient(cluster.connect(user, Operator.APP_PASSWORD))) {
            assertKept(client, "AUDIT", history);
            assertSettled(cluster, client, List.of("AUDIT"));
        }
        assertThat(cluster.file("out/C/accounts.conf")).content().doesNotContain("stretchc-move");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void streamsOfEveryRetentionAndABucketMove(String version, @TempDir Path home) throws Exception {
        try (var tenants = Tenants.start(home, version)) {
            ApiClient app = tenants.app();
            ApiClient ops = tenants.ops();
            create(app, "AUDIT", REPLICATED + ",\"allow_direct\":true");
            app.succeed(
                    "STREAM.UPDATE.AUDIT",
                    JsonText.toLine(((ObjectNode) configOf(app, "AUDIT"))
                            .put("deny_delete", true)
                            .put("deny_purge", true)));
            createConsumer(app, "AUDIT", "held", """
                    "deliver_policy":"new","inactive_threshold":3600000000000,"pause_until":"2100-01-01T00:00:00Z\"""");
            createConsumer(app, "AUDIT", "single", "\"num_replicas\":1,\"mem_storage\":true");
            assertThat(takeNext(app, "AUDIT", "single")).isEqualTo(2);
            app.store("AUDIT.old", "late");
            create(app, "JOBS", REPLICATED + ",\"retention\":\"workqueue\"", Duration.ofSeconds(20));
            create(app, "NEWS", REPLICATED + ",\"retention\":\"interest\"", Duration.ofSeconds(20));
            app.connection()
                    .keyValueManagement()
                    .create(KeyValueConfiguration.builder("flags").replicas(3).build());
            KeyValue flags = app.connection().keyValue("flags");
            flags.put("colour", "red");
            flags.put("gone", "soon");
            flags.delete("gone");
            long revision = flags.put("colour", "blue");
            JsonNode config = configOf(app, "AUDIT");
            JsonNode reader = app.consumer("AUDIT", "reader").path("config");
            Map<String, List<JsonNode>> history =
                    Stream.of("AUDIT", "JOBS", "NEWS").collect(Collectors.toMap(name -> name, app::messages));
            tenants.declare("""
                    { name: AUDIT, account: OPS, replicas: 3, renamed_from: APP/AUDIT },
                    { name: JOBS, account: OPS, replicas: 3, retention: workqueue, renamed_from: APP/JOBS },
                    { name: NEWS, account: OPS, replicas: 3, retention: interest, renamed_from: APP/NEWS },
                    { kv: flags, account: OPS, replicas: 3, renamed_from: APP/flags }""");
            CommandRun plan = tenants.cluster().tryPlan();
            assertThat(plan.out()).as("%s", plan).contains("-/+ APP/AUDIT (`account`", "-/+ APP/KV_flags");

            tenants.cluster().apply();

            assertThat(configOf(ops, "AUDIT")).isEqualTo(config);
            assertThat(ops.consumer("AUDIT", "reader").path("config")).isEqualTo(reader);
            JsonNode held = ops.consumer("AUDIT", "held");
            assertThat(held.at("/config/pause_until").asText()).startsWith("2100");
            assertThat(held.at("/config/inactive_threshold").asLong())
                    .isEqualTo(Duration.ofHours(1).toNanos());
            assertThat(held.path("num_pending").asInt()).isEqualTo(1);
            assertThat(takeNext(ops, "AUDIT", "single")).isEqualTo(3);
            assertKeptOnEachReplica(ops, "AUDIT", Objects.requireNonNull(history.get("AUDIT")));
            for (String stream : List.of("JOBS", "NEWS")) {
                assertThat(ops.messages(stream)).isEqualTo(history.get(stream));
                onEachReplica(
                        ops,
                        "STREAM",
                        stream,
                        () -> assertThat(ops.messages(stream)).isEqualTo(history.get(stream)));
                assertThat(takeNext(ops, stream, "reader")).isEqualTo(8);
                await().until(() -> ops.state(stream).path("first_seq").asInt() == 9);
            }
            KeyValue moved = ops.connection().keyValue("flags");
            assertThat(moved.keys()).containsExactly("colour");
            assertThat(moved.get("colour").getValueAsString()).isEqualTo("blue");
            assertThat(moved.update("colour", "green", revision)).isEqualTo(revision + 1);
            tenants.assertSettled("AUDIT", "JOBS", "NEWS", "KV_flags");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void aStreamMovesWithAnotherNameOrFromMemory(String version, @TempDir Path home) throws Exception {
        try (var tenants = Tenants.start(home, version)) {
            create(tenants.app(), "BILLS", REPLICATED);
            create(tenants.app(), "CACHE", REPLICATED + ",\"storage\":\"memory\"");
            create(tenants.app(), "TASKS", REPLICATED + ",\"retention\":\"workqueue\"", Duration.ofSeconds(5));
            List<JsonNode> tasks = tenants.app().messages("TASKS");
            tenants.app()
                    .connection()
                    .keyValueManagement()
                    .create(KeyValueConfiguration.builder("old").replicas(3).build());
            tenants.app().connection().keyValue("old").put("colour", "red");
            tenants.ops().succeed("STREAM.CREATE.BILLS", "{\"name\":\"BILLS\",\"subjects\":[\"other\"]}");
            List<JsonNode> bills = tenants.app().messages("BILLS");
            List<JsonNode> cache = tenants.app().messages("CACHE");
            tenants.declare("""
                    { name: INVOICES, account: OPS, replicas: 3, storage: memory, renamed_from: APP/BILLS },
                    { name: JOBS, account: OPS, replicas: 3, retention: workqueue, renamed_from: APP/TASKS },
                    { kv: flags, account: OPS, replicas: 3, renamed_from: APP/old },
                    { name: CACHE, account: OPS, replicas: 3, storage: memory, renamed_from: APP/CACHE }""");
            assertThat(tenants.cluster().tryPlan().code()).isZero();

            tenants.cluster().apply();

            assertKept(tenants.ops(), "INVOICES", bills);
            assertKeptOnEachReplica(tenants.ops(), "CACHE", cache);
            assertThat(Stream.of("INVOICES", "CACHE"))
                    .allMatch(stream -> configOf(tenants.ops(), stream)
                            .path("storage")
                            .asText()
                            .equals("memory"));
            assertThat(tenants.ops().messages("JOBS")).isEqualTo(tasks);
            assertThat(takeNext(tenants.ops(), "JOBS", "reader")).isEqualTo(8);
            assertThat(tenants.ops()
                            .connection()
                            .keyValue("flags")
                            .get("colour")
                            .getValueAsString())
                    .isEqualTo("red");
            tenants.assertSettled("BILLS", "INVOICES", "CACHE", "JOBS", "KV_flags");
        }
    }

    @Test
    @Tag("long")
    void aFailureOpensTheOriginAndALateDeletionIsCopied(@TempDir Path home) throws Exception {
        try (var tenants = Tenants.start(home, "2.15.4")) {
            ApiClient app = tenants.app();
            ApiClient ops = tenants.ops();
            create(app, "AUDIT", REPLICATED);
            JsonNode config = configOf(app, "AUDIT");
            tenants.declare("{ name: AUDIT, account: OPS, replicas: 3, renamed_from: APP/AUDIT }");
            assertThat(tenants.cluster().tryPlan().code()).isZero();

            Process overtaken = freezeAt(tenants.cluster(), app, "CONSUMER.PAUSE.AUDIT.reader");
            ops.succeed("STREAM.CREATE.AUDIT", "{\"name\":\"AUDIT\"}");
            assertThat(thaw(overtaken)).isEqualTo(5);
            assertThat(tenants.cluster().file("apply.log")).content().contains("both accept writes");
            ops.succeed("STREAM.DELETE.AUDIT", "");

            Process damaged = freezeAt(tenants.cluster(), ops, "STREAM.MSG.GET.AUDIT");
            ops.succeed("STREAM.MSG.DELETE.AUDIT", "{\"seq\":12}");
            assertThat(thaw(damaged)).isEqualTo(5);
            assertThat(tenants.cluster().file("apply.log")).content().contains("lacks message 12");
            assertThat(configOf(app, "AUDIT")).isEqualTo(config);
            assertThat(app.consumer("AUDIT", "reader").path("paused").asBoolean())
                    .isFalse();
            assertThat(namesOf(ops)).isEmpty();

            Process repeated = freezeAt(tenants.cluster(), ops, "STREAM.MSG.GET.AUDIT");
            app.succeed("STREAM.MSG.DELETE.AUDIT", "{\"seq\":13}");
            List<JsonNode> audit = app.messages("AUDIT");
            assertThat(thaw(repeated))
                    .as(Files.readString(tenants.cluster().file("apply.log")))
                    .isZero();
            assertKept(ops, "AUDIT", audit);
            tenants.assertSettled("AUDIT");
        }
    }

    @ParameterizedTest
    @CsvSource({"2.12.15, AUDIT", "2.15.4, AUDIT", "2.15.4, TRAIL"})
    @Tag("long")
    void aMoveFinishesAlthoughApplyIsKilledAtEveryChange(String version, String name, @TempDir Path home)
            throws Exception {
        try (var tenants = Tenants.start(home, version)) {
            EditedCluster cluster = tenants.cluster();
            create(tenants.app(), "AUDIT", REPLICATED);
            List<JsonNode> audit = tenants.app().messages("AUDIT");
            tenants.declare("{ name: %s, account: OPS, replicas: 3, renamed_from: APP/AUDIT }".formatted(name));
            Path temporary = Files.createDirectory(home.resolve("tmp"));
            cluster.environment.put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary);
            assertThat(cluster.tryPlan().code()).isZero();
            var running = new AtomicReference<Process>();
            Set<String> reached = ConcurrentHashMap.newKeySet();
            Map.of("APP", tenants.app(), "OPS", tenants.ops()).forEach((account, client) -> {
                Dispatcher killer = client.connection().createDispatcher(request -> {
                    if (reached.add(account + describeChange(request))) {
                        Objects.requireNonNull(running.get()).destroyForcibly();
                    }
                });
                Stream.of("UPDATE", "SNAPSHOT", "RESTORE", "DELETE")
                        .forEach(operation -> killer.subscribe("$JS.API.STREAM." + operation + ".*"));
                killer.subscribe("$JS.API.CONSUMER.PAUSE.*.reader");
            });
            int kills = -1;
            int code;
            do {
                if (++kills % 3 == 2) {
                    forgetPlan(cluster);
                }
                running.set(cluster.start(Main.class, cluster.applyArguments(), "apply.log"));
                code = Objects.requireNonNull(running.get()).waitFor();
            } while (code == 137);

            assertThat(code).as(Files.readString(cluster.file("apply.log"))).isZero();
            assertThat(kills).isGreaterThan(7);
            assertThat(temporary).isEmptyDirectory();
            assertKept(tenants.ops(), name, audit);
            tenants.assertSettled(name);
        }
    }

    /** Continues as on another machine, with a new plan. */
    private static void forgetPlan(EditedCluster cluster) throws IOException {
        try (Stream<Path> files = Files.list(cluster.file(""))) {
            for (Path file : files.filter(path -> path.getFileName().toString().startsWith(Operator.PLAN))
                    .toList()) {
                Files.delete(file);
            }
        }
        cluster.compile();
        await("the server gives up an interrupted restore")
                .until(() -> cluster.observe().streams().stream()
                        .allMatch(stream -> stream.live().leader() != null));
        CommandRun plan = cluster.tryPlan();
        assertThat(plan.code()).as("%s", plan).isZero();
    }

    private static String describeChange(Message request) {
        JsonNode config = JsonText.parseOrMissing(new String(request.getData(), UTF_8));
        return request.getSubject()
                + config.path("subjects")
                + config.path("sealed").asBoolean()
                + config.path("metadata")
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
    }

    private static Process freezeAt(EditedCluster cluster, ApiClient client, String endpoint) throws Exception {
        Subscription requests = client.connection().subscribe("$JS.API." + endpoint);
        Process apply = cluster.start(Main.class, cluster.applyArguments(), "apply.log");
        await().until(() -> requests.nextMessage(ApiClient.TIMEOUT) != null && signal(apply, "-STOP"));
        requests.unsubscribe();
        return apply;
    }

    private static int thaw(Process apply) throws Exception {
        assertThat(signal(apply, "-CONT")).isTrue();
        return apply.waitFor();
    }

    private static boolean signal(Process process, String signal) throws Exception {
        return new ProcessBuilder("sh", "-c", "kill " + signal + " " + process.pid())
                        .start()
                        .waitFor()
                == 0;
    }

    private static void create(ApiClient client, String stream, String settings) {
        create(client, stream, settings, Duration.ofHours(1));
    }

    /** The stream has a history with deletions at both ends and within, of which the consumer {@code reader} has read some. */
    private static void create(ApiClient client, String stream, String settings, Duration window) {
        await().until(() -> client.request(
                        "STREAM.CREATE." + stream,
                        "{\"name\":\"%s\",\"subjects\":[\"%s.*\"],\"duplicate_window\":%s,%s}"
                                .formatted(stream, stream, window.toNanos(), settings))
                .has("created"));
        createConsumer(client, stream, "reader", "\"filter_subject\":\"" + stream + ".old\"");
        for (int number = 1; number <= HISTORY; number++) {
            client.store(stream + ".old", "old" + number, "Nats-Msg-Id", "old" + number, "Colour", "red");
        }
        Stream.of(1, 10, HISTORY)
                .forEach(sequence -> client.succeed("STREAM.MSG.DELETE." + stream, "{\"seq\":" + sequence + "}"));
        IntStream.rangeClosed(2, 7)
                .forEach(sequence ->
                        assertThat(takeNext(client, stream, "reader")).isEqualTo(sequence));
        int first = configOf(client, stream).path("retention").asText().equals("limits") ? 2 : 8;
        await().until(() -> client.state(stream).path("first_seq").asInt() == first);
    }

    private static void createConsumer(ApiClient client, String stream, String name, String settings) {
        String config = "{\"durable_name\":\"%s\",\"ack_policy\":\"explicit\",%s}".formatted(name, settings);
        await().until(() ->
                client.createConsumer(stream, name, config, "create").has("created"));
    }

    private static long takeNext(ApiClient client, String stream, String consumer) {
        try {
            Message message = ApiClient.next(client.pull(stream, consumer, "{\"batch\":1}"));
            client.connection().request(message.getReplyTo(), "+ACK".getBytes(UTF_8), ApiClient.TIMEOUT);
            return message.metaData().streamSequence();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertKept(ApiClient client, String stream, List<JsonNode> history) {
        assertHasMessagesAndIds(client, stream, history);
        assertThat(takeNext(client, stream, "reader")).isEqualTo(8);
        assertThat(client.store(history.get(0).path("subject").asText(), "new")).isGreaterThan(HISTORY);
    }

    private static void assertKeptOnEachReplica(ApiClient client, String stream, List<JsonNode> history) {
        onEachReplica(client, "STREAM", stream, () -> assertHasMessagesAndIds(client, stream, history));
        onEachReplica(
                client,
                "CONSUMER",
                stream + ".reader",
                () -> assertThat(client.consumer(stream, "reader")
                                .at("/delivered/stream_seq")
                                .asInt())
                        .isEqualTo(7));
        assertKept(client, stream, history);
    }

    private static void assertHasMessagesAndIds(ApiClient client, String stream, List<JsonNode> history) {
        assertThat(client.messages(stream)).isEqualTo(history);
        JsonNode ack = client.send(history.get(0).path("subject").asText(), "again", "Nats-Msg-Id", "old5");
        assertThat(ack.path("duplicate").asBoolean()).as("%s", ack).isTrue();
    }

    /** Makes each server the leader in turn, and at last the one that was. */
    private static void onEachReplica(ApiClient client, String kind, String name, Runnable check) {
        String first = leaderOf(client, kind, name);
        for (String server : Lists.concat(Lists.without(EditedCluster.SERVERS, List.of(first)), List.of(first))) {
            await().until(() -> client.request(
                            kind + ".LEADER.STEPDOWN." + name, "{\"placement\":{\"preferred\":\"" + server + "\"}}")
                    .has("success"));
            await().until(() -> leaderOf(client, kind, name).equals(server));
            check.run();
        }
    }

    private static String leaderOf(ApiClient client, String kind, String name) {
        return client.request(kind + ".INFO." + name, "").at("/cluster/leader").asText();
    }

    private static JsonNode configOf(ApiClient client, String stream) {
        return client.succeed("STREAM.INFO." + stream, "").path("config");
    }

    private static List<String> namesOf(ApiClient client) {
        return JsonText.texts(client.succeed("STREAM.NAMES", "").path("streams"));
    }

    private static void assertSettled(EditedCluster cluster, ApiClient client, List<String> streams)
            throws IOException {
        assertThat(namesOf(client)).containsExactlyInAnyOrderElementsOf(streams);
        for (String stream : streams) {
            assertThat(configOf(client, stream).toString()).doesNotContain("stretchc");
        }
        cluster.assertNoChanges();
        CommandRun verify = cluster.run("verify", Operator.TOPOLOGY);
        assertThat(verify.code()).as("%s", verify).isZero();
    }
}
