package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Plan and apply change exactly the stream settings that the plan lists, on servers started from compiled files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class StreamEditIT {
    private static final String VERSION = "2.15.4";
    private static final long SEED = Long.getLong("seed", 1);
    private static final int RANDOM_STREAMS = 12;

    private StreamCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        cluster = StreamCluster.start(VERSION, directory);
        for (String origin : List.of("ORIGIN", "SECOND", "THIRD")) {
            cluster.createStream("{\"name\":\"%s\",\"subjects\":[\"%s.>\"]}".formatted(origin, origin));
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void movingScalingAndEditingChangeOnlyWhatThePlanLists() throws IOException {
        var random = new Random(SEED);
        List<RandomStream> streams = IntStream.range(0, RANDOM_STREAMS)
                .mapToObj(i -> new RandomStream("R" + i, random))
                .toList();
        var expected = new TreeMap<String, ObjectNode>();
        for (RandomStream stream : streams) {
            cluster.createStream(stream.createRequest());
            expected.put(stream.name, cluster.streamConfig(stream.name));
        }
        streams.forEach(RandomStream::changeDeclaration);
        String topology = cluster.writeTopology(
                streams.stream().map(RandomStream::declaration).collect(Collectors.joining(",\n  ")));

        String plan = cluster.plan(topology);
        JsonNode steps = cluster.showAsJson(plan).path("steps");
        steps.forEach(step -> applyListedChanges(step.path("action"), expected));
        assertSucceeds(cluster.apply(plan));

        assertThat(steps.findValuesAsText("kind")).contains("move_stream", "scale_stream", "edit_stream");
        expected.forEach((name, config) -> assertThat(withoutDefaults(cluster.streamConfig(name)))
                .as("stream %s with -Dseed=%s", name, SEED)
                .isEqualTo(withoutDefaults(config)));
        assertThat(expected.values())
                .allSatisfy(config -> assertThat(config.path("metadata").toString())
                        .contains("billing", "io.nats.monitor.enabled", RandomStream.SECRETS.get(1)));
        assertThat(Files.readString(Path.of(cluster.plan(topology))))
                .doesNotContain("edit-APP", "move-APP", "scale-APP");
        assertSucceeds(cluster.stretchc("drift", topology));
        String output = Files.readString(Path.of(plan))
                + Files.readString(Path.of(plan + ".journal.jsonl"))
                + cluster.stretchc("observe", topology).out();
        assertThat(output).contains("R0").doesNotContain(RandomStream.SECRETS);
    }

    @Test
    void aValueChangedAfterThePlanIsRefusedAndOneAtItsTargetIsNot() throws IOException {
        cluster.createStream("{\"name\":\"STALE\",\"max_bytes\":1000,\"max_msgs\":10}");
        String plan = cluster.plan(
                cluster.writeTopology("{ name: STALE, account: APP, max_bytes: 2000, max_msgs: 20, replicas: 3 }"));

        update(cluster.streamConfig("STALE").put("max_bytes", 5000));
        assertRefused(cluster.apply(plan), "`max_bytes`", "`5000`");
        assertThat(cluster.streamConfig("STALE").path("max_msgs").asInt()).isEqualTo(10);

        update(cluster.streamConfig("STALE").put("max_bytes", 2000).put("num_replicas", 2));
        await().untilAsserted(() -> assertRefused(cluster.apply(plan), "`replicas`", "`2`"));

        await().untilAsserted(() -> update(cluster.streamConfig("STALE").put("num_replicas", 3)));
        await().untilAsserted(() -> assertSucceeds(cluster.apply(plan)));
        assertThat(cluster.streamConfig("STALE").path("max_msgs").asInt()).isEqualTo(20);
    }

    @Test
    void aResumedPlanChecksTheValuesThatItHasNotChangedYet() throws IOException {
        cluster.createStream("{\"name\":\"RESUMED\",\"max_msgs\":10}");
        String plan = cluster.plan(
                cluster.writeTopology("{ name: FRESH, account: APP }, { name: RESUMED, account: APP, max_msgs: 20 }"));
        assertThat(cluster.apply(plan, "--pause-after", "create-APP-FRESH").code())
                .isEqualTo(5);

        update(cluster.streamConfig("RESUMED").put("max_msgs", 99));

        assertRefused(cluster.apply(plan), "`max_msgs`", "`99`");
        assertThat(cluster.streamConfig("RESUMED").path("max_msgs").asInt()).isEqualTo(99);
    }

    @Test
    void thePlanSaysHowManyMessagesItDeletes() throws Exception {
        cluster.createStream("{\"name\":\"FULL\"}");
        for (int i = 0; i < 30; i++) {
            cluster.connection().jetStream().publish("FULL", new byte[0]);
        }

        JsonNode byAge =
                cluster.showAsJson(cluster.plan(cluster.writeTopology("{ name: FULL, account: APP, max_age: 30s }")));
        JsonNode young =
                cluster.showAsJson(cluster.plan(cluster.writeTopology("{ name: FULL, account: APP, max_age: 30d }")));
        String byCount = cluster.plan(cluster.writeTopology("{ name: FULL, account: APP, max_msgs: 10 }"));
        assertSucceeds(cluster.apply(byCount));

        assertThat(young.at("/losses/0").isMissingNode()).isTrue();
        assertThat(byAge.at("/losses/0/deleted")).hasToString("{\"messages\":30,\"upper_bound\":true}");
        assertThat(cluster.showAsJson(byCount).at("/losses/0/deleted"))
                .hasToString("{\"messages\":20,\"upper_bound\":false}");
        assertThat(cluster.request("STREAM.INFO.FULL", "").at("/state/messages").asInt())
                .isEqualTo(10);
    }

    @Test
    void settingsRemovedFromTheTopologyAreResetAndUndeclaredOnesKept() throws IOException {
        cluster.createStream("""
                {"name":"DROPPED","compression":"s2","allow_direct":true,"metadata":{"owner":"shop","foreign":"kept"},
                 "sources":[{"name":"ORIGIN","filter_subject":"ORIGIN.eu"},{"name":"SECOND"}]}""");
        String before = cluster.writeTopology("""
                { name: DROPPED, account: APP, compression: s2, metadata: { owner: shop },
                    sources: [{ name: ORIGIN, filter_subject: ORIGIN.eu }, { name: SECOND }] }""");
        String after = cluster.writeTopology("{ name: DROPPED, account: APP, sources: [{ name: ORIGIN }] }");
        String plan = cluster.newFile();

        await().untilAsserted(() -> assertSucceeds(cluster.stretchc("plan", "--from", before, after, "-o", plan)));
        assertSucceeds(cluster.apply(plan));

        assertThat(cluster.streamConfig("DROPPED").toString())
                .contains("\"compression\":\"none\"", "\"sources\":[{\"name\":\"ORIGIN\"}]")
                .contains("\"allow_direct\":true", "\"foreign\":\"kept\"")
                .doesNotContain("owner");
    }

    @Test
    void anImpossibleChangeIsRefusedAndDriftDoesNotRecommendIt() throws IOException {
        cluster.createStream("{\"name\":\"LATE\",\"first_seq\":10,\"retention\":\"workqueue\"}");
        String topology = cluster.writeTopology("{ name: LATE, account: APP, first_seq: 10, retention: limits }");

        assertRefused(cluster.stretchc("plan", topology, "-o", cluster.newFile()), "retention", "`first_seq`");
        CommandRun drift = cluster.stretchc("drift", topology);
        assertThat(drift.code()).isEqualTo(3);
        assertThat(drift.err()).doesNotContain("stretchc plan");
    }

    @Test
    void anUpdateThatTheServerRejectsFailsTheRun() throws IOException {
        cluster.createStream("{\"name\":\"SMALL\"}");
        String plan = cluster.plan(
                cluster.writeTopology("{ name: SMALL, account: APP, max_msg_size: 100, sources: [{ name: LARGE }] }"));
        cluster.createStream("{\"name\":\"LARGE\",\"max_msg_size\":1000}");

        CommandRun apply = cluster.apply(plan);

        assertThat(apply.code()).as("%s", apply).isEqualTo(5);
        assertThat(apply.err()).contains("edit-APP-SMALL", "400/10046");
    }

    @Test
    void aDeclaredNumberOfReplicasStaysWhenTheStreamIsNoLongerDeclared() throws IOException {
        cluster.createStream("{\"name\":\"HANDED\",\"num_replicas\":3}");
        assertSucceeds(
                cluster.apply(cluster.plan(cluster.writeTopology("{ name: HANDED, account: APP, replicas: 1 }"))));

        assertThat(cluster.streamConfig("HANDED").toString()).doesNotContain("stretchc.");
    }

    @Test
    void theManualCommandsKeepWhatWasChangedAfterThePlan() throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "the nats CLI is installed");
        var cli = new NatsCli(NatsCli.find().orElseThrow(), cluster.home());
        cluster.createStream("""
                {"name":"MANUAL","no_ack":true,"allow_direct":true,"compression":"s2","max_consumers":5,"max_bytes":9000,
                 "max_msg_size":100,"max_msgs":7,"max_age":3600000000000,"metadata":{"key":"customer-4711"}}""");
        String topology = cluster.writeTopology("""
                { name: MANUAL, account: APP, replicas: 3, subjects: [m.a, m.b], allow_direct: false, compression: none,
                    description: "order {{ID}}", max_msgs_per_subject: 4, duplicate_window: 1.5s, discard: new },
                  { name: TEMPLATE, account: APP, description: "order {{ID}}" }""");
        JsonNode steps = cluster.showAsJson(cluster.plan(topology)).path("steps");
        ObjectNode changed = cluster.streamConfig("MANUAL").put("allow_msg_ttl", true);
        changed.withObjectProperty("metadata").put("added", "later");
        update(changed);

        for (JsonNode step : steps) {
            if (step.path("id").asText().matches("(create|edit|scale)-.*")) {
                List<String> words = ShellWord.splitLine(
                                step.at("/by_hand/commands/0").asText())
                        .orElseThrow();
                cli.run(Stream.concat(
                                Stream.of("--server=" + StreamCluster.URL, "--user=app", "--password=app-pw"),
                                words.stream().skip(1).filter(word -> !word.startsWith("--context=")))
                        .toArray(String[]::new));
            }
        }

        await().untilAsserted(() -> assertSucceeds(cluster.stretchc("drift", topology)));
        assertThat(cluster.streamConfig("MANUAL").toString())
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

    private void update(ObjectNode config) {
        cluster.request("STREAM.UPDATE." + config.path("name").asText(), config.toString());
    }
}
