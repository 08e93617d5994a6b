package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Subscription;
import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Proves the column {@code mirroring} of the table of settings, by what clients read. {@link MirroredSettingCasesTest}
 * checks that each row has a case here.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("mirrored")
@Tag("long")
final class MirroredSettingsIT {
    private static final int FIRST_PORT = 27_640;
    private static final String APP = "APP";
    private static final String LIMITED = "LIMITED";
    private static final String PLAIN = "{ name: PLAIN, account: APP, allow_direct: true }";

    /** Besides the cases: a consumer with a gap, streams that copy mirrored ones, and one in an account with limits. */
    private static final String OTHER_STREAMS = """
            { name: GAP, account: APP, replicas: %1$d, consumers: [{ name: worker, ack_wait: 1h }] }
            { name: FEED, account: APP, replicas: %1$d }
            { name: JOBS, account: APP, retention: workqueue, sources: [{ name: FEED }], mirroring: false }
            { name: COPY, account: APP, mirror: { name: FEED }, mirroring: false }
            { name: FILTERED, account: APP, sources: [{ name: DUPLICATE_WINDOW, filter_subject: "DUPLICATE_WINDOW.>" }], mirroring: false }
            { name: SMALL, account: LIMITED, subjects: ["SMALL.>"], replicas: %1$d, max_bytes: 4096, discard: new, duplicate_window: 1h, consumers: [{ name: worker }] }
            """;

    @TempDir
    private Path home = Path.of("");

    /** The configurations that the first primary had, by stream, and by stream and consumer. */
    private Map<String, JsonNode> configurations = Map.of();

    private Map<String, List<JsonNode>> messages = Map.of();
    private List<ConsumerCase.Event> unprocessed = List.of();
    private int round;

    @Test
    void supportedSettingsSurviveEveryPromotion() throws Exception {
        runSupportedCases("2.15.4", 3);
    }

    @Test
    void soTheyDoOnTheOldestVersion() throws Exception {
        runSupportedCases("2.14.11", 3);
    }

    @Test
    void soTheyDoInSitesOfOneServer() throws Exception {
        runSupportedCases("2.15.4", 1);
    }

    private void runSupportedCases(String version, int servers) throws Exception {
        var streams = new ArrayList<>(OTHER_STREAMS.formatted(servers).lines().toList());
        StreamCase.ALL.forEach(stream -> streams.add(stream.declare(servers)));
        streams.add(ConsumerCase.declareStream(servers));
        try (var sites = new PlainMirroredSites(home, version, FIRST_PORT, servers, streams)) {
            sites.deploy();
            try (ApiClient east = sites.connect(EAST, APP)) {
                configurations = readConfigurations(east);
                unprocessed = publishEvents(east);
                acknowledgeAllButTheFirst(east);
            }
            useAsPrimary(sites, EAST);

            assertThat(switchOver(sites, WEST))
                    .filteredOn(warning -> warning.contains("acknowledged messages again"))
                    .containsExactly(new MirroringWarning.AcknowledgedMessagesRepeat("APP/GAP/worker", 4).text());
            assertThat(switchOver(sites, EAST))
                    .anyMatch(warning -> warning.contains("`APP/FEED`") && warning.contains("not registered"));

            saveCheckpoint(sites);
            List<String> warnings = sites.failOverFrom(EAST);
            assertNamesDerivedStreams(warnings);
            assertThat(warnings)
                    .contains(new MirroringWarning.BatchesMayBeCut(List.of(new StreamId(APP, "ALLOW_ATOMIC"))).text());
            useAsPrimary(sites, WEST);
        }
    }

    private List<String> switchOver(PlainMirroredSites sites, String to) throws Exception {
        sites.setPrimary(to);
        List<String> warnings = sites.planWarnings();
        assertNamesDerivedStreams(warnings);
        sites.apply();
        useAsPrimary(sites, to);
        return warnings;
    }

    private static void assertNamesDerivedStreams(List<String> warnings) {
        assertThat(List.of("JOBS", "COPY", "FILTERED"))
                .allSatisfy(stream -> assertThat(warnings)
                        .anyMatch(warning ->
                                warning.startsWith("Stream `APP/" + stream + "`") && warning.contains("again")));
    }

    private void saveCheckpoint(PlainMirroredSites sites) {
        try (ApiClient standby = sites.connect(WEST, APP);
                ApiClient limited = sites.connect(WEST, LIMITED)) {
            messages.forEach((stream, stored) -> await().alias(stream)
                    .untilAsserted(() -> assertThat(withoutBatchHeaders(standby.messages(stream)))
                            .containsAll(stored)));
            await().until(() -> limited.messages("SMALL").size() == 8 * round);
            sites.succeed("checkpoint", sites.topology());
            readConfigurations(standby)
                    .forEach((name, config) -> assertThat(config.findValue("inactive_threshold"))
                            .as("nothing expires in the standby: %s", name)
                            .isNull());
        }
    }

    /** Does what applications do after they have connected: check, send their configurations, and work. */
    private void useAsPrimary(PlainMirroredSites sites, String site) {
        var failures = new ArrayList<String>();
        try (ApiClient client = sites.connect(site, APP);
                ApiClient limited = sites.connect(site, LIMITED)) {
            Map<String, JsonNode> found = readConfigurations(client);
            configurations.forEach((name, config) -> check(failures, name, () -> {
                assertThat(found.get(name)).isEqualTo(config);
                createAgain(client, name, config);
            }));
            messages.forEach((stream, stored) -> check(
                    failures,
                    stream,
                    () -> assertThat(withoutBatchHeaders(client.messages(stream)))
                            .isEqualTo(stored)));
            StreamCase.ALL.forEach(stream -> check(
                    failures,
                    stream.row(),
                    () -> stream.behaviour().check(new StreamCase.Use(client, stream.stream(), round))));
            ConsumerCase.ALL.forEach(consumer ->
                    check(failures, "consumer " + consumer.row(), () -> consumer.check(client, unprocessed)));
            check(failures, LIMITED, () -> StreamCase.recognizesIds(new StreamCase.Use(limited, "SMALL", round)));
            check(failures, "derived streams", () -> checkDerivedStreams(client));
            check(
                    failures,
                    "GAP",
                    () -> assertThat(client.consumer("GAP", "worker")
                                    .path("num_pending")
                                    .asInt())
                            .isEqualTo(round == 0 ? 0 : 5));
            assertThat(failures)
                    .as("in site %s, after %d promotions", site, round)
                    .isEmpty();

            unprocessed = publishEvents(client);
            messages = mirroredStreams()
                    .collect(
                            Collectors.toMap(stream -> stream, stream -> withoutBatchHeaders(client.messages(stream))));
        }
        round++;
    }

    private interface Check {
        void run() throws InterruptedException;
    }

    /** One run takes long, so it reports every case that fails. */
    private static void check(List<String> failures, String name, Check check) {
        Throwable failure = catchThrowable(check::run);
        if (failure != null) {
            failures.add(name + ": " + failure);
        }
    }

    private static Stream<String> mirroredStreams() {
        return Stream.concat(StreamCase.ALL.stream().map(StreamCase::stream), Stream.of(ConsumerCase.STREAM, "FEED"));
    }

    /** A mirror drops the headers of an atomic batch, which are the only ones of its messages. */
    private static List<JsonNode> withoutBatchHeaders(List<JsonNode> stored) {
        return stored.stream()
                .map(message -> message.path("subject").asText().startsWith("ALLOW_ATOMIC.")
                        ? ((ObjectNode) message).<JsonNode>without("hdrs")
                        : message)
                .toList();
    }

    private static Map<String, JsonNode> readConfigurations(ApiClient client) {
        var configs = new TreeMap<String, JsonNode>();
        mirroredStreams().forEach(stream -> {
            configs.put(stream, configOf(client.succeed("STREAM.INFO." + stream, "")));
            client.succeed("CONSUMER.LIST." + stream, "")
                    .path("consumers")
                    .valueStream()
                    .filter(consumer -> consumer.path("config").has("durable_name"))
                    .filter(consumer -> !MirrorFeed.isName(consumer.path("name").asText()))
                    .forEach(consumer ->
                            configs.put(stream + "." + consumer.path("name").asText(), configOf(consumer)));
        });
        return configs;
    }

    private static JsonNode configOf(JsonNode info) {
        var config = (ObjectNode) info.path("config");
        config.withObjectProperty("metadata")
                .properties()
                .removeIf(entry -> entry.getKey().startsWith("_nats."));
        return config;
    }

    /** A creation succeeds only if the stream or consumer has exactly this configuration. */
    private static void createAgain(ApiClient client, String name, JsonNode config) {
        String[] names = name.split("\\.", -1);
        if (names.length == 1) {
            client.succeed("STREAM.CREATE." + name, config.toString());
            client.succeed("STREAM.UPDATE." + name, config.toString());
            return;
        }
        for (String action : List.of("create", "")) {
            JsonNode response = client.createConsumer(names[0], names[1], config.toString(), action);
            assertThat(response.has("error")).as("%s", response).isFalse();
        }
    }

    private static List<ConsumerCase.Event> publishEvents(ApiClient client) {
        return Stream.of("events.a", "events.b", "events.c")
                .map(subject -> new ConsumerCase.Event(client.store(subject, "payload"), subject))
                .toList();
    }

    private static void acknowledgeAllButTheFirst(ApiClient client) throws InterruptedException {
        IntStream.range(0, 5).forEach(i -> client.store("GAP", "x"));
        Subscription deliveries = client.pull("GAP", "worker", "{\"batch\":5}");
        assertThat(ApiClient.next(deliveries).metaData().streamSequence()).isOne();
        for (int i = 0; i < 4; i++) {
            client.send(ApiClient.next(deliveries).getReplyTo(), "+ACK");
        }
    }

    /** The newest message shows that each has caught up, so it would have the placeholders by then. */
    private void checkDerivedStreams(ApiClient client) {
        long sequence = client.store("FEED", "job" + round, "Nats-Msg-Id", "job" + round);
        String payload = client.succeed("STREAM.MSG.GET.FEED", "{\"seq\":" + sequence + "}")
                .at("/message/data")
                .asText();
        for (String stream : List.of("JOBS", "COPY")) {
            await().alias(stream)
                    .untilAsserted(() -> assertThat(client.messages(stream))
                            .anyMatch(message -> message.path("data").asText().equals(payload)));
            assertThat(client.subjects(stream)).containsOnly("FEED");
        }
        await().untilAsserted(() -> assertThat(client.subjects("FILTERED")).contains("DUPLICATE_WINDOW." + round));
        assertThat(client.subjects("FILTERED")).allMatch(subject -> subject.startsWith("DUPLICATE_WINDOW."));
    }

    @Test
    void unsupportedSettingsAreNamedAndRefuseASwitchover() throws Exception {
        List<UnsupportedCase> cases = Lists.concat(UnsupportedCase.OF_STREAMS, UnsupportedCase.OF_CONSUMERS);
        List<String> streams = Lists.concat(
                List.of(PLAIN),
                cases.stream().map(UnsupportedCase::declarePlain).toList());
        try (var sites = new PlainMirroredSites(home, "2.15.4", FIRST_PORT + 15, 1, streams)) {
            for (UnsupportedCase unsupported : cases) {
                assertValidateNames(unsupported, sites);
            }
            sites.deploy();
            sites.setPrimary(WEST);
            sites.planWarnings();
            try (ApiClient east = sites.connect(EAST, APP);
                    ApiClient west = sites.connect(WEST, APP)) {
                UnsupportedCase.OF_CONSUMERS.forEach(unsupported -> createConsumer(east, unsupported));
                CommandRun earlierPlan = sites.tryApply();
                assertThat(earlierPlan.code()).as("%s", earlierPlan).isEqualTo(ExitCode.REFUSED.number());
                assertThat(earlierPlan.err()).contains("No stream was parked");

                String withNewMessages = UnsupportedCase.OF_CONSUMERS.get(0).stream();
                east.store(withNewMessages, "unprocessed");
                await().until(() -> west.messages(withNewMessages).size() == 2);
                sites.succeed("checkpoint", sites.topology());
                UnsupportedCase.OF_STREAMS.forEach(unsupported -> recreateStream(east, unsupported));
                assertStatusAndPlanName(cases, sites);

                assertThat(sites.failOverFrom(EAST)).anyMatch(warning -> warning.contains(withNewMessages + "/worker"));
                assertThat(west.consumer(withNewMessages, "worker")
                                .path("num_pending")
                                .asInt())
                        .as("a failover keeps the position even of such a consumer")
                        .isOne();
            }
        }
    }

    private void assertValidateNames(UnsupportedCase unsupported, PlainMirroredSites sites) throws IOException {
        Path file = home.resolve("declared.yaml");
        Files.writeString(
                file,
                PlainMirroredSites.topologyOf(
                        "2.15.4", FIRST_PORT, 1, List.of(PLAIN, unsupported.declareWithSetting())));
        CommandRun run = sites.run("validate", file.toString());
        String key = unsupported.row().substring(unsupported.row().indexOf('.') + 1);
        assertThat(run.out() + run.err()).containsPattern("MR10[123]|ST113").contains(key);
    }

    private static void createConsumer(ApiClient client, UnsupportedCase unsupported) {
        client.store(unsupported.stream(), "before the consumer");
        JsonNode response = client.createConsumer(
                unsupported.stream(), "worker", "{\"durable_name\":\"worker\"," + unsupported.live() + "}", "create");
        assertThat(response.has("error")).as("%s", response).isFalse();
    }

    /** Only an update can seal a stream. */
    private static void recreateStream(ApiClient client, UnsupportedCase unsupported) {
        String stream = unsupported.stream();
        String config = "{\"name\":\"" + stream + "\"," + unsupported.live() + "}";
        if (unsupported.row().equals("sealed")) {
            client.succeed("STREAM.UPDATE." + stream, config);
        } else {
            client.succeed("STREAM.DELETE." + stream, "");
            client.succeed("STREAM.CREATE." + stream, config);
        }
    }

    private static void assertStatusAndPlanName(List<UnsupportedCase> cases, PlainMirroredSites sites) {
        JsonNode status =
                sites.run("status", sites.topology(), "--format", "json").json().path("mirroring");
        CommandRun plan = sites.tryPlan();
        assertThat(plan.code()).as("%s", plan).isEqualTo(ExitCode.REFUSED.number());
        for (UnsupportedCase unsupported : cases) {
            String stream = unsupported.stream();
            assertThat(status.findParents("stream"))
                    .filteredOn(entry -> entry.path("stream").asText().equals(stream))
                    .as("%s in %s", unsupported, status)
                    .anyMatch(entry -> entry.path("kind").asText().equals("unsupported")
                            && entry.toString().contains(unsupported.row()))
                    .noneMatch(entry -> entry.path("state").asText().equals("current"));
            assertThat(plan.err().replaceAll("\\s+", " "))
                    .contains(
                            "stream `APP/%s`: the standby cannot take over `%s`".formatted(stream, unsupported.row()));
        }
    }
}
