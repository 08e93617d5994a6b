package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiSetting.Effect;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes every setting of sources and consumers on real servers, and compares the result with the table of settings. */
@Tag("long")
@SuppressWarnings("NullAway.Init") // the test sets the fields before the steps that use them
@Tag("settings")
final class SettingEffectsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** For each setting, the fields before and after its change. {@code @} stands for the name of the stream. */
    private static final String CONSUMER_CHANGES = """
        description        | | 'description':'new'
        filter_subject     | | 'filter_subject':'@.*'
        filter_subjects    | | 'filter_subject':'','filter_subjects':['@.a','@.b']
        ack_wait           | | 'ack_wait':500000000
        max_deliver        | | 'max_deliver':1
        backoff            | 'max_deliver':9 | 'backoff':[500000000]
        max_ack_pending    | | 'max_ack_pending':2
        sample_freq        | | 'sample_freq':'50'
        headers_only       | | 'headers_only':true
        max_batch          | | 'max_batch':9
        max_expires        | | 'max_expires':90000000000
        max_bytes          | | 'max_bytes':4096
        deliver_subject    | 'deliver_subject':'old.@' | 'deliver_subject':'new.@'
        deliver_group      | 'deliver_subject':'to.@' | 'deliver_group':'workers'
        rate_limit_bps     | 'deliver_subject':'to.@' | 'rate_limit_bps':100000
        inactive_threshold | | 'inactive_threshold':1000000000
        num_replicas       | | 'num_replicas':1
        metadata           | | 'metadata':{'team':'shop'}
        pause_until        | |
        priority_groups    | 'priority_groups':['a'],'priority_policy':'overflow' | 'priority_groups':['b']
        priority_policy    | 'priority_groups':['a'],'priority_policy':'overflow' | 'priority_policy':'pinned_client'
        priority_timeout   | 'priority_groups':['a'],'priority_policy':'overflow' | 'priority_timeout':9000000000
        """;

    /** A {@code domain} is an {@code external} prefix in the API, and another {@code name} is another source. */
    private static final String SOURCE_CHANGES = """
        opt_start_seq      | 'opt_start_seq':2 | 'opt_start_seq':1
        opt_start_time     | 'opt_start_seq':2 | 'opt_start_seq':0,'opt_start_time':'2020-01-01T00:00:00Z'
        filter_subject     | | 'filter_subject':'@.*'
        subject_transforms | | 'subject_transforms':[{'src':'@.a','dest':'other'}]
        external           | | 'external':{'api':'elsewhere'}
        consumer           | | 'consumer':{'name':'feed','deliver_subject':'feed.@'}
        """;

    private StreamCluster cluster;
    private FlowClient client;

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void theTableSaysWhatAChangeDoes(String version, @TempDir Path directory) throws IOException {
        var softly = new SoftAssertions();
        try (var started = StreamCluster.start(version, directory)) {
            cluster = started;
            client = new FlowClient(cluster);
            forwardApi("elsewhere");
            findChangeable(SettingTable.CONSUMER, version)
                    .forEach(setting -> softly.assertThatCode(() -> changeConsumer(setting))
                            .as("consumer %s", setting.name())
                            .doesNotThrowAnyException());
            findChangeable(SettingTable.ORIGIN, version)
                    .filter(setting -> !List.of("name", "domain").contains(setting.name()))
                    .forEach(setting -> softly.assertThatCode(() -> changeSource(setting))
                            .as("source %s", setting.name())
                            .doesNotThrowAnyException());
        }
        softly.assertAll();
    }

    private static Stream<ApiSetting> findChangeable(SettingTable table, String version) {
        ServerVersion running = ServerVersion.parse(version).orElseThrow();
        return table.settings().stream()
                .filter(setting -> setting.update() != ApiSetting.Update.NEVER)
                .filter(setting -> ServerVersion.parse(setting.since() + ".0")
                                .orElseThrow()
                                .compareTo(running)
                        <= 0);
    }

    /** Relays the responses too: a cluster of 2.10.27 does not deliver them to the reply subject of another client. */
    private void forwardApi(String prefix) {
        Connection connection = cluster.connection();
        connection
                .createDispatcher(request -> {
                    JsonNode response = cluster.request(
                            request.getSubject().substring(prefix.length() + 1),
                            new String(request.getData(), StandardCharsets.UTF_8));
                    connection.publish(request.getReplyTo(), response.toString().getBytes(StandardCharsets.UTF_8));
                })
                .subscribe(prefix + ".CONSUMER.CREATE.>");
    }

    /** At the change, message 1 is acknowledged, 2 is outside the filter, 3 is unacknowledged, and 4 undelivered. */
    private void changeConsumer(ApiSetting setting) throws Exception {
        String stream = createStream("C_" + setting.name());
        List<ObjectNode> change = findChange(CONSUMER_CHANGES, setting, stream);
        ObjectNode config = parse(
                        "'durable_name':'c','ack_policy':'explicit','ack_wait':3600000000000,'filter_subject':'@.a'",
                        stream)
                .setAll(change.get(0));
        cluster.putConsumer(stream, config.toString());
        List<Message> first = receive(stream, config, 2);
        first.get(0).ackSync(TIMEOUT);
        await().until(() ->
                !cluster.consumerInfo(stream, "c").path("push_bound").asBoolean());
        client.publish(stream + ".a");

        cluster.putConsumer(stream, config.setAll(change.get(1)).toString());
        if (setting.name().equals("pause_until")) {
            cluster.request(
                    "CONSUMER.PAUSE." + stream + ".c",
                    "{\"pause_until\":\"" + Instant.now().plusSeconds(1) + "\"}");
        }

        if (setting.effect() == Effect.STALLS) {
            assertStallsUntilStepDown(stream, config);
            return;
        }
        if (setting.effect() == Effect.EXPIRES) {
            first.get(1).ack(); // On 2.15, a consumer that waits for an ack is not idle.
            await().until(() -> cluster.consumerNames(stream).isEmpty());
            return;
        }
        if (setting.effect() == Effect.ABANDONS) {
            cluster.connection()
                    .request(first.get(1).getReplyTo(), "-NAK".getBytes(StandardCharsets.UTF_8))
                    .get();
        }
        List<Long> expected = setting.effect() == Effect.REDELIVERS ? List.of(3L, 4L) : List.of(4L);
        assertThat(receive(stream, config, expected.size()))
                .allMatch(message -> (message.getData().length == 0) == (setting.effect() == Effect.STRIPS))
                .extracting(message -> message.metaData().streamSequence())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private void assertStallsUntilStepDown(String stream, JsonNode config) throws Exception {
        Subscription group = cluster.connection()
                .subscribe(
                        config.path("deliver_subject").asText(),
                        config.path("deliver_group").asText());
        assertThat(group.nextMessage(Duration.ofSeconds(3))).isNull();

        cluster.request("CONSUMER.LEADER.STEPDOWN." + stream + ".c", "");

        assertThat(group.nextMessage(TIMEOUT))
                .isNotNull()
                .matches(message -> message.metaData().streamSequence() == 4);
    }

    private List<Message> receive(String stream, JsonNode config, int count) throws InterruptedException {
        Connection connection = cluster.connection();
        String subject = config.path("deliver_subject").asText(connection.createInbox());
        Subscription inbox = connection.subscribe(subject);
        if (!config.has("deliver_subject")) {
            client.awaitLeader(stream, "c");
            ObjectNode pull =
                    JsonNodeFactory.instance.objectNode().put("batch", count).put("expires", TIMEOUT.toNanos());
            config.path("priority_groups").forEach(group -> pull.set("group", group));
            connection.publish(
                    "$JS.API.CONSUMER.MSG.NEXT." + stream + ".c",
                    subject,
                    pull.toString().getBytes(StandardCharsets.UTF_8));
        }
        var messages = new ArrayList<Message>();
        while (messages.size() < count) {
            Message message = inbox.nextMessage(TIMEOUT);
            assertThat(message).as("after %s", messages).isNotNull().matches(Message::isJetStream);
            messages.add(message);
        }
        inbox.unsubscribe();
        return messages;
    }

    private void changeSource(ApiSetting setting) throws Exception {
        String origin = createStream("O_" + setting.name());
        String copy = "S_" + setting.name();
        List<ObjectNode> change = findChange(SOURCE_CHANGES, setting, origin);
        ObjectNode source = parse("'name':'@'", origin).setAll(change.get(0));
        ObjectNode config = parse("'name':'@','num_replicas':3", copy);
        config.putArray("sources").add(source);
        cluster.createStream(config.toString());
        int before = awaitCopies(origin, copy).size();
        if (setting.name().equals("consumer")) {
            cluster.putConsumer(
                    origin,
                    parse("'durable_name':'feed','deliver_subject':'feed.@','ack_policy':'flow_control'", origin)
                            .toString());
        }

        source.setAll(change.get(1));
        cluster.request("STREAM.UPDATE." + copy, config.toString());
        client.publish(origin + ".a");

        int firstCopied = awaitCopies(origin, copy).get(before);
        assertThat(firstCopied)
                .isEqualTo(Map.of(Effect.RESTARTS, 1, Effect.IGNORED, 4).get(setting.effect()));
    }

    /** Waits for the last message of the origin, and returns the original sequence of each copy. */
    private List<Integer> awaitCopies(String origin, String copy) throws IOException, JetStreamApiException {
        List<String> payloads =
                client.read(origin).stream().map(FlowClient.Stored::payload).toList();
        return await().until(
                        () -> client.read(copy).stream()
                                .map(message -> payloads.indexOf(message.payload()) + 1)
                                .toList(),
                        sequences -> sequences.contains(payloads.size()));
    }

    private String createStream(String name) throws IOException, JetStreamApiException {
        cluster.createStream(
                parse("'name':'@','subjects':['@.*'],'num_replicas':3", name).toString());
        for (String token : List.of("a", "b", "a")) {
            client.publish(name + "." + token);
        }
        return name;
    }

    private static List<ObjectNode> findChange(String changes, ApiSetting setting, String stream) {
        String row = changes.lines()
                .filter(line -> line.startsWith(setting.name() + " "))
                .findFirst()
                .orElseThrow();
        return Stream.of(row.split("\\|", -1))
                .skip(1)
                .map(fields -> parse(fields, stream))
                .toList();
    }

    private static ObjectNode parse(String fields, String stream) {
        return (ObjectNode)
                JsonText.parseOrMissing("{" + fields.replace('\'', '"').replace("@", stream) + "}");
    }
}
