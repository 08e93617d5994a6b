package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Message;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Plan and apply change exactly the stream settings that the plan lists, on servers started from compiled files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StreamEditIT {
    private static final String VERSION = "2.15.3";
    private static final String URL = "nats://127.0.0.1:20711";
    private static final Map<String, String> PASSWORDS = Map.of("SYS_PASSWORD", "sys-pw", "APP_PASSWORD", "app-pw");
    private static final long SEED = Long.getLong("seed", 1);
    private static final int RANDOM_STREAMS = 12;
    private static final int REFUSED = 4;

    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: EDITS, server_version: "%s" }
            sites:
              - name: a
                servers:
                  - { name: n1, host: 127.0.0.1, listen: 127.0.0.1, ports: { client: 20711, cluster: 20721 }, tags: [left] }
                  - { name: n2, host: 127.0.0.1, listen: 127.0.0.1, ports: { client: 20712, cluster: 20722 }, tags: [left, right] }
                  - { name: n3, host: 127.0.0.1, listen: 127.0.0.1, ports: { client: 20713, cluster: 20723 }, tags: [left, right] }
                  - { name: n4, host: 127.0.0.1, listen: 127.0.0.1, ports: { client: 20714, cluster: 20724 }, tags: [right] }
            placements:
              - { name: left, tags: [left] }
              - { name: right, tags: [right] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD }, context: { name: SYS } }] }
              - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD }, context: { name: APP } }] }
            streams: [%s]
            """;

    private Path home;
    private RealCluster cluster;
    private TestClient client;
    private int fileCount;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        home = directory;
        Path compiled = CompiledTopologies.compileText("edits.yaml", TOPOLOGY.formatted(VERSION, ""), home)
                .resolve("EDITS");
        cluster = RealCluster.boot(Binaries.of(VERSION), compiled, home, PASSWORDS);
        try (var view = SystemView.connect(
                RealCluster.clientOptions(URL).userInfo("sys", "sys-pw").build())) {
            cluster.awaitMetaGroup(view, cluster.names());
        }
        client = TestClient.connect(
                RealCluster.clientOptions(URL).userInfo("app", "app-pw").build());
        for (String origin : List.of("ORIGIN", "SECOND", "THIRD")) {
            create("{\"name\":\"%s\",\"subjects\":[\"%s.>\"]}".formatted(origin, origin));
        }
    }

    @AfterAll
    void stop() {
        try {
            client.close();
        } finally {
            cluster.close();
        }
    }

    @Test
    void movingScalingAndEditingChangeOnlyWhatThePlanLists() throws IOException {
        var random = new Random(SEED);
        List<RandomStream> streams = IntStream.range(0, RANDOM_STREAMS)
                .mapToObj(i -> new RandomStream("R" + i, random))
                .toList();
        var expected = new TreeMap<String, ObjectNode>();
        for (RandomStream stream : streams) {
            create(stream.createRequest());
            expected.put(stream.name, readConfig(stream.name));
        }
        streams.forEach(RandomStream::changeDeclaration);
        String topology =
                writeTopology(streams.stream().map(RandomStream::declaration).collect(Collectors.joining(",\n  ")));

        String plan = plan(topology);
        JsonNode steps = showAsJson(plan).path("steps");
        steps.forEach(step -> applyListedChanges(step.path("action"), expected));
        assertSucceeds(apply(plan));

        assertThat(steps.findValuesAsText("kind")).contains("move_stream", "scale_stream", "edit_stream");
        expected.forEach((name, config) -> assertThat(withoutDefaults(readConfig(name)))
                .as("stream %s with -Dseed=%s", name, SEED)
                .isEqualTo(withoutDefaults(config)));
        assertThat(expected.values())
                .allSatisfy(config -> assertThat(config.path("metadata").toString())
                        .contains("billing", "io.nats.monitor.enabled", RandomStream.SECRETS.get(1)));
        assertThat(Files.readString(Path.of(plan(topology)))).doesNotContain("edit-APP", "move-APP", "scale-APP");
        assertSucceeds(stretchc("drift", topology));
        String output = Files.readString(Path.of(plan))
                + Files.readString(Path.of(plan + ".journal.jsonl"))
                + stretchc("observe", topology).out();
        assertThat(output).contains("R0").doesNotContain(RandomStream.SECRETS);
    }

    @Test
    void aValueChangedAfterThePlanIsRefusedAndOneAtItsTargetIsNot() throws IOException {
        create("{\"name\":\"STALE\",\"max_bytes\":1000,\"max_msgs\":10}");
        String plan = plan(writeTopology("{ name: STALE, account: APP, max_bytes: 2000, max_msgs: 20, replicas: 3 }"));

        update(readConfig("STALE").put("max_bytes", 5000));
        assertRefused(apply(plan), "`max_bytes`", "`5000`");
        assertThat(readConfig("STALE").path("max_msgs").asInt()).isEqualTo(10);

        update(readConfig("STALE").put("max_bytes", 2000).put("num_replicas", 2));
        await().untilAsserted(() -> assertRefused(apply(plan), "`replicas`", "`2`"));

        await().untilAsserted(() -> update(readConfig("STALE").put("num_replicas", 3)));
        await().untilAsserted(() -> assertSucceeds(apply(plan)));
        assertThat(readConfig("STALE").path("max_msgs").asInt()).isEqualTo(20);
    }

    @Test
    void aResumedPlanChecksTheValuesThatItHasNotChangedYet() throws IOException {
        create("{\"name\":\"RESUMED\",\"max_msgs\":10}");
        String plan =
                plan(writeTopology("{ name: FRESH, account: APP }, { name: RESUMED, account: APP, max_msgs: 20 }"));
        assertThat(apply(plan, "--pause-after", "create-APP-FRESH").code()).isEqualTo(5);

        update(readConfig("RESUMED").put("max_msgs", 99));

        assertRefused(apply(plan), "`max_msgs`", "`99`");
        assertThat(readConfig("RESUMED").path("max_msgs").asInt()).isEqualTo(99);
    }

    @Test
    void thePlanSaysHowManyMessagesItDeletes() throws Exception {
        create("{\"name\":\"FULL\"}");
        for (int i = 0; i < 30; i++) {
            client.connection().jetStream().publish("FULL", new byte[0]);
        }

        JsonNode byAge = showAsJson(plan(writeTopology("{ name: FULL, account: APP, max_age: 30s }")));
        String byCount = plan(writeTopology("{ name: FULL, account: APP, max_msgs: 10 }"));
        assertSucceeds(apply(byCount));

        assertThat(byAge.at("/losses/0/deleted")).hasToString("{\"messages\":30,\"upper_bound\":true}");
        assertThat(showAsJson(byCount).at("/losses/0/deleted")).hasToString("{\"messages\":20,\"upper_bound\":false}");
        assertThat(request("INFO.FULL", "").at("/state/messages").asInt()).isEqualTo(10);
    }

    @Test
    void settingsRemovedFromTheTopologyAreResetAndUndeclaredOnesKept() throws IOException {
        create("""
                {"name":"DROPPED","compression":"s2","allow_direct":true,"metadata":{"owner":"shop","foreign":"kept"},
                 "sources":[{"name":"ORIGIN","filter_subject":"ORIGIN.eu"},{"name":"SECOND"}]}""");
        String before = writeTopology("""
                { name: DROPPED, account: APP, compression: s2, metadata: { owner: shop },
                    sources: [{ name: ORIGIN, filter_subject: ORIGIN.eu }, { name: SECOND }] }""");
        String after = writeTopology("{ name: DROPPED, account: APP, sources: [{ name: ORIGIN }] }");
        String plan = newFile();

        await().untilAsserted(() -> assertSucceeds(stretchc("plan", "--from", before, after, "-o", plan)));
        assertSucceeds(apply(plan));

        assertThat(readConfig("DROPPED").toString())
                .contains("\"compression\":\"none\"", "\"sources\":[{\"name\":\"ORIGIN\"}]")
                .contains("\"allow_direct\":true", "\"foreign\":\"kept\"")
                .doesNotContain("owner");
    }

    @Test
    void anImpossibleChangeIsRefusedAndDriftDoesNotRecommendIt() throws IOException {
        create("{\"name\":\"QUEUE\",\"retention\":\"workqueue\"}");
        String topology = writeTopology("{ name: QUEUE, account: APP, retention: limits }");

        assertRefused(stretchc("plan", topology, "-o", newFile()), "`retention`", "`workqueue`", "`limits`");
        CommandRun drift = stretchc("drift", topology);
        assertThat(drift.code()).isEqualTo(3);
        assertThat(drift.err()).doesNotContain("stretchc plan");
    }

    @Test
    void theManualCommandsKeepWhatWasChangedAfterThePlan() throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "the nats CLI is installed");
        var cli = new NatsCli(NatsCli.find().orElseThrow(), home);
        create("""
                {"name":"MANUAL","no_ack":true,"allow_direct":true,"compression":"s2","max_consumers":5,"max_bytes":9000,
                 "max_msg_size":100,"max_msgs":7,"max_age":3600000000000,"metadata":{"key":"customer-4711"}}""");
        String topology = writeTopology("""
                { name: MANUAL, account: APP, replicas: 3, subjects: [m.a, m.b], allow_direct: false, compression: none,
                    description: "order {{ID}}", max_msgs_per_subject: 4, duplicate_window: 1.5s, discard: new },
                  { name: TEMPLATE, account: APP, description: "order {{ID}}" }""");
        JsonNode steps = showAsJson(plan(topology)).path("steps");
        ObjectNode changed = readConfig("MANUAL").put("allow_msg_ttl", true);
        changed.withObjectProperty("metadata").put("added", "later");
        update(changed);

        for (JsonNode step : steps) {
            if (step.path("id").asText().matches("(create|edit|scale)-.*")) {
                List<String> words = ShellWord.splitLine(
                                step.at("/by_hand/commands/0").asText())
                        .orElseThrow();
                cli.run(Stream.concat(
                                Stream.of("--server=" + URL, "--user=app", "--password=app-pw"),
                                words.stream().skip(1).filter(word -> !word.startsWith("--context=")))
                        .toArray(String[]::new));
            }
        }

        await().untilAsserted(() -> assertSucceeds(stretchc("drift", topology)));
        assertThat(readConfig("MANUAL").toString())
                .contains("\"no_ack\":true", "\"allow_msg_ttl\":true", "\"added\":\"later\"", "customer-4711");
    }

    /** Makes the changes that a step lists in the expected configurations, without the code under test. */
    private static void applyListedChanges(JsonNode action, Map<String, ObjectNode> configs) {
        ObjectNode config = configs.get(
                action.path("stream").path("name").asText(action.path("stream").asText()));
        if (config == null) {
            return;
        }
        switch (action.path("kind").asText()) {
            case "move_stream" -> config.withObjectProperty("placement").set("tags", action.path("tags"));
            case "scale_stream" -> config.set("num_replicas", action.path("replicas"));
            case "edit_stream" -> action.path("changes").forEach(change -> applyListedChange(change, config));
            default -> {}
        }
    }

    private static void applyListedChange(JsonNode change, ObjectNode config) {
        String[] path = change.path("setting").asText().split("\\.", 2);
        JsonNode value = JsonText.parseOrMissing(change.path("after").asText());
        switch (path[0]) {
            case "metadata" -> config.withObjectProperty("metadata").set(path[1], value);
            case "sources" -> config.withArrayProperty("sources").add(value);
            default -> config.set(path[0], value);
        }
    }

    /** Leaves out what the server reports in more than one way: no limit is absent, 0 or -1. */
    private static Map<String, JsonNode> withoutDefaults(ObjectNode config) {
        var fields = new TreeMap<String, JsonNode>();
        config.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        fields.values().removeIf(value -> value.isMissingNode() || (value.isNumber() && value.asLong() <= 0));
        return fields;
    }

    private String writeTopology(String streams) throws IOException {
        return Files.writeString(Path.of(newFile()), TOPOLOGY.formatted(VERSION, streams))
                .toString();
    }

    private String newFile() {
        fileCount++;
        return home.resolve(fileCount + ".yaml").toString();
    }

    /** Plans as soon as the streams that were just created have their leaders and replicas. */
    private String plan(String topology) {
        String file = newFile();
        await().untilAsserted(() -> assertSucceeds(stretchc("plan", "converge", topology, "-o", file)));
        return file;
    }

    private JsonNode showAsJson(String plan) {
        return JsonText.parseOrMissing(
                CommandRun.run(Map.of(), "show", plan, "--format", "json").out());
    }

    private CommandRun apply(String plan, String... options) {
        String id = Plan.shortId(showAsJson(plan).path("id").asText());
        return stretchc(Stream.concat(Stream.of("apply", plan, "--approve", id), Stream.of(options))
                .toArray(String[]::new));
    }

    private CommandRun stretchc(String... arguments) {
        var environment = new HashMap<>(PASSWORDS);
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        return CommandRun.run(environment, arguments);
    }

    private static void assertSucceeds(CommandRun result) {
        assertThat(result.code()).as("%s%n%s", result.out(), result.err()).isZero();
    }

    private static void assertRefused(CommandRun result, String... named) {
        assertThat((result.out() + result.err()).replaceAll("\\s+", " ")).contains(named);
        assertThat(result.code()).isEqualTo(REFUSED);
    }

    private void create(String config) {
        String name = JsonText.parseOrMissing(config).path("name").asText();
        await().untilAsserted(() -> request("CREATE." + name, config));
    }

    private void update(ObjectNode config) {
        request("UPDATE." + config.path("name").asText(), config.toString());
    }

    private ObjectNode readConfig(String stream) {
        return (ObjectNode) request("INFO." + stream, "").path("config");
    }

    private JsonNode request(String operation, String body) {
        Message response = client.connection()
                .requestWithTimeout(
                        "$JS.API.STREAM." + operation, body.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(10))
                .exceptionally(timeout -> null)
                .join();
        assertThat(response).as(operation).isNotNull();
        JsonNode tree = JsonText.parseOrMissing(new String(response.getData(), StandardCharsets.UTF_8));
        assertThat(tree.has("error")).as("%s %s: %s", operation, body, tree).isFalse();
        return tree;
    }
}
