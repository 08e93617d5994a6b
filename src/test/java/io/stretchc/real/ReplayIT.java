package io.stretchc.real;

import static io.stretchc.recovery.mirroring.tail.ReplayOutcome.ABANDONED;
import static io.stretchc.recovery.mirroring.tail.ReplayOutcome.EXPIRED;
import static io.stretchc.recovery.mirroring.tail.ReplayOutcome.INCOMPLETE;
import static io.stretchc.recovery.mirroring.tail.ReplayOutcome.PRESENT;
import static io.stretchc.recovery.mirroring.tail.ReplayOutcome.REPLAYED;
import static io.stretchc.recovery.mirroring.tail.ReplayOutcome.SUPERSEDED;
import static io.stretchc.recovery.mirroring.tail.ReplayOutcome.UNACCEPTABLE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.KeyValue;
import io.nats.client.ObjectStore;
import io.nats.client.Options;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.ObjectInfo;
import io.nats.client.api.ObjectMeta;
import io.nats.client.api.ObjectStoreConfiguration;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.JnatsRawStream;
import io.stretchc.nats.StreamComparer;
import io.stretchc.recovery.mirroring.state.ReplayProgress;
import io.stretchc.recovery.mirroring.tail.ReplayReport;
import io.stretchc.recovery.replay.Replay;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays saved messages on a real server. Two accounts stand for the sites: what a test writes in the former primary is
 * saved as a failback does it.
 */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"2.14.11", "2.15.4"})
final class ReplayIT {
    private static final int PORT = 27_386;
    private static final int MAX_PAYLOAD = 1 << 20;
    private static final Replay.Choices DEFAULTS = new Replay.Choices(false, false);
    private static final String LOG = "\"subjects\": [\"s.>\"]";

    private final String version;
    private final TestClock clock = new TestClock();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();
    private String stream = "S";

    ReplayIT(String version) {
        this.version = version;
    }

    @BeforeEach
    void startServer(@TempDir Path home) throws Exception {
        Files.writeString(home.resolve("server.conf"), """
                listen: 127.0.0.1:%d
                jetstream { store_dir: store }
                accounts {
                  FORMER { jetstream: enabled, users: [{ user: former, password: test }] }
                  PRIMARY { jetstream: enabled, users: [{ user: primary, password: test }] }
                }
                """.formatted(PORT));
        resources.add(RealServer.start(Binaries.of(version), home, "server.conf", home, Map.of()));
        for (String user : List.of("former", "primary")) {
            var client = TestClient.connect(Options.builder()
                    .server("nats://127.0.0.1:" + PORT)
                    .userInfo(user, "test")
                    .reportNoResponders()
                    .build());
            resources.add(0, client);
            connections.add(client.connection());
        }
    }

    @AfterEach
    void stopServer() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void messagesArriveInOrderAndByteForByteWithoutTheirConditions() throws Exception {
        createInBoth(LOG + ", \"allow_atomic\": true");
        String name = new String("Müller".getBytes(UTF_8), ISO_8859_1) + "\u00ff";
        publish(former(), "s.a", "first", "Name: " + name, "Name: second value", "Nats-Expected-Last-Sequence: 0");
        publish(former(), "s.b", "batch", "Nats-Batch-Id: b", "Nats-Batch-Sequence: 1", "Nats-Batch-Commit: 1");
        publish(former(), "s.a", "x".repeat(MAX_PAYLOAD));
        publish(former(), "s.a", "");
        publish(primary(), "s.a", "newer");
        save(1);

        assertThat(new StreamComparer(client(former())).countIfCopied(stream, 1, 4, tail(), 4))
                .hasValue(4);
        assertThat(replay(DEFAULTS).count(REPLAYED)).isEqualTo(4);

        assertThat(payloads()).containsExactly("newer", "first", "batch", "x".repeat(MAX_PAYLOAD), "");
        assertThat(stored().get(1).headers().values("Name")).containsExactly(name, "second value");
        assertThat(progress().leftOutCount()).isZero();
    }

    @Test
    void aMessageThatItsPublisherHasRepeatedIsNotStoredAgain() throws Exception {
        createInBoth(LOG + ", \"duplicate_window\": 100000000");
        publish(former(), "s.a", "repeated", "Nats-Msg-Id: 1");
        publish(former(), "s.a", "lost", "Nats-Msg-Id: 2");
        publishWhenIdIsForgotten(former(), "lost", "2");
        publish(primary(), "s.a", "repeated", "Nats-Msg-Id: 1");
        publish(primary(), "s.a", "other", "Nats-Msg-Id: 3");
        publishWhenIdIsForgotten(primary(), "other", "3");
        publish(primary(), "s.a", "same ID, other message", "Nats-Msg-Id: 2");
        save(1);

        ReplayReport report = replay(DEFAULTS);

        assertThat(report.count(PRESENT)).isEqualTo(1);
        assertThat(payloads()).containsExactly("repeated", "other", "other", "same ID, other message", "lost", "lost");
    }

    @Test
    void aRemovedMessageMayHaveBeenTheCopyOfASavedOne() throws Exception {
        createInBoth(LOG);
        publish(former(), "s.a", "possibly mirrored");
        publish(former(), "s.a", "possibly repeated", "Nats-Msg-Id: 1");
        publish(former(), "s.a", "neither");
        publish(primary(), "s.removed", "unknown");
        save(1);
        assertThat(prepare(DEFAULTS).countPossiblyRemoved(SequenceSet.EMPTY)).isZero();

        raw(primary(), stream).purge("s.removed", 1);

        assertThat(prepare(DEFAULTS).countPossiblyRemoved(SequenceSet.EMPTY)).isEqualTo(2);
        assertThat(prepare(DEFAULTS).countPossiblyRemoved(SequenceSet.between(1, 1)))
                .isZero();
    }

    private void publishWhenIdIsForgotten(Connection site, String payload, String id) {
        await().until(() -> !publish(site, "s.a", payload, "Nats-Msg-Id: " + id)
                .path("duplicate")
                .asBoolean());
    }

    /** The run is killed before each of its changes, and after each. */
    @ParameterizedTest
    @ValueSource(strings = {"", ", \"max_msg_size\": 20", ", \"no_ack\": true"})
    void aKilledReplayStoresNothingTwice(String setting) throws Exception {
        createInBoth(LOG + ", \"duplicate_window\": 100000000");
        for (String payload : List.of("same", "same", "other", "same")) {
            publish(former(), "s.a", payload);
        }
        boolean isKilled = true;
        for (int point = 0; isKilled; point++) {
            request(primary(), "STREAM.DELETE.S", "");
            request(primary(), "STREAM.CREATE.S", "{\"name\": \"S\", " + LOG + setting + "}");
            raw(primary(), stream).publishWithoutReply("s.a", RawHeaders.NONE, "same".getBytes(UTF_8));
            await().until(() -> payloads().size() == 1);
            save(1);

            isKilled = replayUntilKilled(point);
            replay(DEFAULTS);

            assertThat(payloads()).as("killed at %s", point).containsExactly("same", "same", "same", "other", "same");
            request(former(), "STREAM.DELETE." + tail(), "");
        }
    }

    @Test
    void whatApplicationsHaveRemovedSinceIsNotReplayedAgain() throws Exception {
        createInBoth(LOG);
        for (String payload : List.of("a", "b", "c")) {
            publish(former(), "s." + payload, payload, "Nats-Msg-Id: " + payload);
        }
        update(
                primary(),
                config -> config.put("duplicate_window", Duration.ofMillis(100).toNanos()));
        save(1);
        assertThat(replayUntilKilled(5)).isTrue();
        assertThat(payloads()).containsExactly("a", "b");
        raw(primary(), stream).purge("s.a", 1);

        assertThat(prepare(DEFAULTS).preview().count(REPLAYED)).isEqualTo(1);
        assertThat(prepare(DEFAULTS).countUntraceable()).isZero();
        replay(DEFAULTS);
        request(primary(), "STREAM.PURGE.S", "");

        assertThat(prepare(DEFAULTS).preview().count(REPLAYED)).isZero();
    }

    @Test
    void theLastMessageOfAKilledReplayIsUntraceableOnceItIsRemoved() throws Exception {
        createInBoth(LOG);
        for (String payload : List.of("a", "b", "c")) {
            publish(former(), "s." + payload, payload);
        }
        save(1);
        assertThat(replayUntilKilled(5)).isTrue();
        publish(primary(), "s.new", "new");
        assertThat(prepare(DEFAULTS).countUntraceable()).isZero();

        raw(primary(), stream).purge("s.b", 2);

        assertThat(prepare(DEFAULTS).countUntraceable()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatTheReplayOfAnotherStreamHasRepublishedIsNotStoredAgain(boolean headersOnly) throws Exception {
        createInBoth(LOG
                + ", \"republish\": {\"src\": \"s.>\", \"dest\": \"copy.>\", \"headers_only\": %s}"
                        .formatted(headersOnly));
        for (Connection site : connections) {
            request(site, "STREAM.CREATE.COPY", "{\"name\": \"COPY\", \"subjects\": [\"copy.>\"]}");
        }
        publish(former(), "copy.direct", "direct");
        publish(former(), "s.a", "same");
        publish(former(), "s.a", "same");
        await().until(() -> read(raw(former(), "COPY")).size() == 3);
        save(1);
        replay(DEFAULTS);
        await().until(() -> read(raw(primary(), "COPY")).size() == 2);
        request(former(), "STREAM.DELETE." + tail(), "");
        stream = "COPY";
        save(1);

        replay(DEFAULTS);

        assertThat(stored()).extracting(RawMessage::subject).containsExactly("copy.a", "copy.a", "copy.direct");
    }

    @Test
    void whatASourceHasCopiedCountsAsReplayed() throws Exception {
        request(former(), "STREAM.CREATE.OLD", "{\"name\": \"OLD\", " + LOG + "}");
        publish(former(), "s.a", "sourced");
        stream = "OLD";
        save(1);
        request(former(), "STREAM.DELETE.OLD", "");
        request(
                former(),
                "STREAM.CREATE.S",
                "{\"name\": \"S\", " + LOG + ", \"sources\": [{\"name\": \"OLD_TAIL_1\"}]}");
        await().until(() -> raw(former(), "S").find(1).isPresent());

        var replay = new Replay(raw(former(), tail()), raw(former(), "S"), DEFAULTS, clock);

        assertThat(replay.preview().count(PRESENT)).isEqualTo(1);
    }

    @Test
    void aTailWithTheWholeHistoryRepeatsNoMirroredMessage() throws Exception {
        request(former(), "STREAM.CREATE.OLD", "{\"name\": \"OLD\", " + LOG + "}");
        publish(former(), "s.erased", "mirrored and erased");
        publish(former(), "s.a", "mirrored");
        request(former(), "STREAM.CREATE.S", "{\"name\": \"S\", \"mirror\": {\"name\": \"OLD\"}}");
        await().until(() -> raw(former(), "S").find(2).isPresent());
        request(former(), "STREAM.UPDATE.S", "{\"name\": \"S\", \"subjects\": [\"parked\"]}");
        publish(former(), "s.a", "unmirrored");
        stream = "OLD";
        save(1);
        request(former(), "STREAM.DELETE.OLD", "");
        request(former(), "STREAM.UPDATE.S", "{\"name\": \"S\", " + LOG + "}");
        raw(former(), "S").purge("s.erased", 1);

        new Replay(raw(former(), tail()), raw(former(), "S"), DEFAULTS, clock).run(pending -> {});

        assertThat(read(raw(former(), "S"))).extracting(ReplayIT::text).containsExactly("mirrored", "unmirrored");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "s.> | stored.>",
                "> | s.again.>",
                "s.*.* | t.{{partition(3,1,2)}}.$2.{{Wildcard(1)}}",
                "s.*.* | t.$2",
                "s.*.* | t.{{split(1,-)}}.x.{{sliceFromLeft(2,2)}}",
                "s.*.* | t.{{splitFromRight(1,2)}}.{{left(2,1)}}"
            })
    void aTransformedSubjectIsNotTransformedAgain(String source, String destination) throws Exception {
        createInBoth(
                LOG + ", \"subject_transform\": {\"src\": \"%s\", \"dest\": \"%s\"}".formatted(source, destination));
        publish(former(), "s.one-two.three", "payload");
        save(1);

        assertThat(replay(DEFAULTS).count(REPLAYED)).isEqualTo(1);

        assertThat(stored())
                .extracting(RawMessage::subject)
                .containsExactly(raw(former(), tail()).find(1).orElseThrow().subject());
    }

    @Test
    void aFullStreamStopsTheReplayUntilItHasRoom() throws Exception {
        createInBoth(LOG + ", \"max_msgs\": 3, \"discard\": \"new\"");
        for (String payload : List.of("a", "b", "c")) {
            publish(former(), "s.a", payload);
        }
        publish(primary(), "s.a", "newer");
        save(1);

        assertThat(prepare(DEFAULTS).preview().warnings())
                .singleElement()
                .asString()
                .contains("max_msgs");
        assertThatThrownBy(() -> replay(DEFAULTS)).isInstanceOf(ApplyFailure.class);
        assertThat(progress().through()).isEqualTo(2);
        update(primary(), config -> config.put("max_msgs", 4));
        replay(DEFAULTS);

        assertThat(payloads()).containsExactly("newer", "a", "b", "c");
    }

    @Test
    void aMessageThatTheStreamNoLongerAcceptsIsKeptForALaterRun() throws Exception {
        createInBoth(LOG);
        publish(former(), "s.gone", "a");
        publish(former(), "s.kept", "b");
        update(primary(), config -> config.putArray("subjects").add("s.kept"));
        save(1);

        assertThat(replay(DEFAULTS).names(UNACCEPTABLE)).containsExactly("s.gone");
        assertThat(progress().leftOutCount()).isEqualTo(1);
        update(primary(), config -> config.putArray("subjects").add("s.>"));
        replay(DEFAULTS);

        assertThat(payloads()).containsExactly("b", "a");
        assertThat(progress().leftOutCount()).isZero();
    }

    @Test
    void aRollupRemovesOlderMessagesButNoNewerOnes() throws Exception {
        createInBoth(LOG + ", \"allow_rollup_hdrs\": true");
        publish(primary(), "s.a", "older");
        publish(former(), "s.all", "snapshot", "Nats-Rollup: all");
        publish(former(), "s.a", "state of a", "Nats-Rollup: sub");
        publish(former(), "s.b", "state of b", "Nats-Rollup: sub");
        publish(former(), "s.c", "rolled up since");
        publish(primary(), "s.b", "newer");
        publish(primary(), "s.c", "state of c", "Nats-Rollup: sub");
        save(1);

        assertThat(replay(DEFAULTS).names(SUPERSEDED)).containsExactly("s.b", "s.c");

        assertThat(payloads()).containsExactly("newer", "state of c", "snapshot", "state of a");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void keysGetTheirSavedStateUnlessThePrimaryHasANewerOne(int history) throws Exception {
        createBuckets(KeyValueConfiguration.builder().name("B").maxHistoryPerKey(history));
        KeyValue saved = former().keyValue("B");
        KeyValue live = primary().keyValue("B");
        for (String key : List.of("changed", "deleted", "purged")) {
            live.put(key, "mirrored");
        }
        saved.update("changed", "second".getBytes(UTF_8), saved.create("changed", "first".getBytes(UTF_8)));
        saved.delete("deleted");
        saved.purge("purged");
        saved.put("newer", "saved");
        saved.purge("written.again");
        saved.put("deleted.since", "saved");
        live.put("newer", "live");
        live.put("written.again", "live");
        live.delete("deleted.since");
        save(1);

        assertThat(replay(DEFAULTS).names(SUPERSEDED)).containsExactly("deleted.since", "newer", "written.again");
        assertThat(values()).containsExactly("changed=second", "newer=live", "written.again=live");
        assertThat(progress().leftOutCount()).isEqualTo(3);

        live.put("changed", "after the replay");
        assertThat(replay(new Replay.Choices(true, false)).overwritten()).hasSize(3);
        assertThat(values()).containsExactly("changed=after the replay", "deleted.since=saved", "newer=saved");
        assertThat(progress().leftOutCount()).isZero();
    }

    @Test
    void aKeyThatIsWrittenDuringTheReplayKeepsThatValue() throws Exception {
        createBuckets(KeyValueConfiguration.builder().name("B"));
        former().keyValue("B").put("key", "saved");
        save(1);

        ReplayReport report = prepare(DEFAULTS).run(pending -> publish(primary(), "$KV.B.key", "live"));

        assertThat(report.names(SUPERSEDED)).containsExactly("key");
        assertThat(values()).containsExactly("key=live");
    }

    @Test
    void expiredValuesStayExpiredAndOthersKeepTheRestOfTheirTtl() throws Exception {
        createBuckets(KeyValueConfiguration.builder().name("B").limitMarker(Duration.ofHours(1)));
        for (String key : List.of("replaced", "marked")) {
            primary().keyValue("B").put(key, "mirrored");
        }
        publish(former(), "$KV.B.marked", "short", "Nats-TTL: 1s");
        publish(former(), "$KV.B.newer", "short", "Nats-TTL: 1s");
        await().until(() -> raw(former(), stream).find(4).isPresent());
        publish(former(), "$KV.B.expired", "saved", "Nats-TTL: 10m");
        publish(former(), "$KV.B.replaced", "saved", "Nats-TTL: 600");
        publish(former(), "$KV.B.valid", "saved", "Nats-TTL: 1h");
        primary().keyValue("B").put("newer", "live");
        save(1);
        Replay replay = prepare(DEFAULTS);
        clock.skipped = Duration.ofMinutes(20);

        assertThat(replay.run(pending -> {}).names(EXPIRED)).containsExactly("expired");

        assertThat(values()).containsExactly("newer=live", "valid=saved");
        String ttl = raw(primary(), stream)
                .findLast("$KV.B.valid")
                .flatMap(message -> message.headers().find("Nats-TTL"))
                .orElseThrow();
        assertThat(Integer.parseInt(ttl.replace("s", ""))).isBetween(2200, 2400);
        replay = prepare(new Replay.Choices(false, true));
        clock.skipped = Duration.ofMinutes(40);
        replay.run(pending -> {});
        assertThat(values()).contains("expired=saved");
    }

    @Test
    void objectsArriveWholeAndReplaceTheirOldChunks() throws Exception {
        createObjectStores();
        for (String name : List.of("replaced", "deleted", "old name", "spanning", "broken")) {
            put(former(), name, "mirrored " + name);
        }
        List<RawMessage> history = read(raw(former(), stream));
        String spanning = chunkSubject("spanning");
        String broken = chunkSubject("broken");
        long forkInSpanning = history.stream()
                .filter(message -> message.subject().equals(spanning))
                .findFirst()
                .orElseThrow()
                .sequence();
        for (RawMessage message : history.subList(0, (int) forkInSpanning)) {
            raw(primary(), stream).publish(message.subject(), message.headers(), message.payloadBytes());
        }
        // The first chunk of this object is in neither site.
        raw(former(), stream)
                .purge(broken, raw(former(), stream).readNext(broken, 1).get(0).sequence());
        ObjectStore saved = former().objectStore("B");
        put(former(), "replaced", "saved content");
        saved.delete("deleted");
        saved.updateMeta("old name", ObjectMeta.objectName("new name"));
        put(former(), "newer", "saved content");
        publish(former(), "$O.B.C.unfinished", "chunk");
        put(primary(), "newer", "live content");
        save(forkInSpanning + 1);

        for (int point = 0; replayUntilKilled(point); point++) {
            assertThat(objects()).doesNotContain("newer=saved content");
        }
        ReplayReport report = prepare(DEFAULTS).preview();

        assertThat(objects())
                .containsExactly(
                        "new name=mirrored old name",
                        "newer=live content",
                        "replaced=saved content",
                        "spanning=mirrored spanning");
        assertThat(report.names(SUPERSEDED)).containsExactly("newer");
        assertThat(report.names(INCOMPLETE)).containsExactly("broken");
        assertThat(report.count(ABANDONED)).isEqualTo(1);
        assertThat(stored().stream().filter(message -> message.subject().startsWith("$O.B.C.")))
                .hasSize((int) primary().objectStore("B").getList().stream()
                        .mapToLong(ObjectInfo::getChunks)
                        .sum());
    }

    private void createObjectStores() throws Exception {
        stream = "OBJ_B";
        for (Connection site : connections) {
            site.objectStoreManagement()
                    .create(ObjectStoreConfiguration.builder("B").build());
        }
    }

    private static void put(Connection site, String name, String content) throws Exception {
        site.objectStore("B")
                .put(ObjectMeta.builder(name).chunkSize(8).build(), new ByteArrayInputStream(content.getBytes(UTF_8)));
    }

    private String chunkSubject(String name) throws Exception {
        return "$O.B.C." + former().objectStore("B").getInfo(name).getNuid();
    }

    /** The client checks the digest of each. */
    private List<String> objects() throws Exception {
        var objects = new TreeSet<String>();
        ObjectStore store = primary().objectStore("B");
        for (ObjectInfo object : store.getList()) {
            var content = new ByteArrayOutputStream();
            store.get(object.getObjectName(), content);
            objects.add(object.getObjectName() + "=" + content.toString(UTF_8));
        }
        return List.copyOf(objects);
    }

    private void createBuckets(KeyValueConfiguration.Builder bucket) throws Exception {
        stream = "KV_B";
        for (Connection site : connections) {
            site.keyValueManagement().create(bucket.build());
        }
    }

    private List<String> values() throws Exception {
        var values = new TreeSet<String>();
        KeyValue bucket = primary().keyValue("B");
        for (String key : bucket.keys()) {
            KeyValueEntry entry = bucket.get(key);
            values.add(key + "=" + entry.getValueAsString());
        }
        return List.copyOf(values);
    }

    private Connection former() {
        return connections.get(0);
    }

    private Connection primary() {
        return connections.get(1);
    }

    private String tail() {
        return stream + "_TAIL_1";
    }

    private void createInBoth(String settings) throws Exception {
        for (Connection site : connections) {
            request(site, "STREAM.CREATE.S", "{\"name\": \"S\", " + settings + "}");
        }
    }

    private void update(Connection site, Consumer<ObjectNode> edit) throws Exception {
        ObjectNode config = raw(site, stream).readInfo().path("config").deepCopy();
        edit.accept(config);
        request(site, "STREAM.UPDATE." + stream, config.toString());
    }

    private void save(long firstSequence) throws Exception {
        request(
                former(),
                "STREAM.CREATE." + tail(),
                "{\"name\": \"%s\", \"mirror\": {\"name\": \"%s\", \"opt_start_seq\": %d}}"
                        .formatted(tail(), stream, firstSequence));
        long last = raw(former(), stream).readInfo().at("/state/last_seq").asLong();
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> raw(former(), tail()).find(last).isPresent());
        request(former(), "STREAM.UPDATE." + tail(), "{\"name\": \"%s\", \"subjects\": [\"saved\"]}".formatted(tail()));
    }

    private static void request(Connection site, String endpoint, String body) throws Exception {
        byte[] reply =
                site.request("$JS.API." + endpoint, body.getBytes(UTF_8)).get().getData();
        assertThat(JetStreamApiError.parse(new String(reply, UTF_8))).isEmpty();
    }

    @CanIgnoreReturnValue
    private JsonNode publish(Connection site, String subject, String payload, String... headers) throws QueryFault {
        JsonNode ack = raw(site, stream)
                .publish(subject, new RawHeaders(List.of(headers)), payload.getBytes(UTF_8))
                .tree();
        assertThat(ack.path("seq").asLong()).as("%s", ack).isPositive();
        return ack;
    }

    private static JetStreamClient client(Connection site) {
        return new JetStreamClient(site, "$JS.API");
    }

    private static RawStream raw(Connection site, String name) {
        return new JnatsRawStream(client(site), name);
    }

    private static List<RawMessage> read(RawStream stream) throws QueryFault {
        var messages = new ArrayList<RawMessage>();
        stream.read(">", 1, stream.readInfo().at("/state/last_seq").asLong()).forEachRemaining(messages::add);
        return messages;
    }

    private List<RawMessage> stored() throws QueryFault {
        return read(raw(primary(), stream));
    }

    private List<String> payloads() throws QueryFault {
        return stored().stream().map(ReplayIT::text).toList();
    }

    private static String text(RawMessage message) {
        return new String(message.payloadBytes(), UTF_8);
    }

    private ReplayProgress progress() throws QueryFault {
        JsonNode config = raw(former(), tail()).readInfo().path("config");
        return ReplayProgress.fromMetadata(ParsedStreamConfig.from(config).metadata())
                .orElseThrow();
    }

    private Replay prepare(Replay.Choices choices) throws QueryFault {
        return new Replay(raw(former(), tail()), raw(primary(), stream), choices, clock);
    }

    @CanIgnoreReturnValue
    private ReplayReport replay(Replay.Choices choices) throws ApplyFailure, QueryFault {
        return prepare(choices).run(pending -> {});
    }

    /** Returns whether the run got as far as that point. Each change has one point before it, and one after it. */
    private boolean replayUntilKilled(int point) throws ApplyFailure, QueryFault {
        var pointsLeft = new AtomicInteger(point);
        try {
            new Replay(
                            new KilledStream(raw(former(), tail()), pointsLeft),
                            new KilledStream(raw(primary(), stream), pointsLeft),
                            DEFAULTS,
                            clock)
                    .run(pending -> {});
            return false;
        } catch (Killed e) {
            return true;
        }
    }

    private static final class Killed extends RuntimeException {}

    private record KilledStream(RawStream live, AtomicInteger pointsLeft) implements RawStream {
        private void passPoint() {
            if (pointsLeft.getAndDecrement() == 0) {
                throw new Killed();
            }
        }

        @Override
        public ClusterQuery.Reply publish(String subject, RawHeaders headers, byte[] payload) throws QueryFault {
            passPoint();
            ClusterQuery.Reply reply = live.publish(subject, headers, payload);
            passPoint();
            return reply;
        }

        @Override
        public void publishWithoutReply(String subject, RawHeaders headers, byte[] payload) throws QueryFault {
            passPoint();
            long before = live.count(subject);
            live.publishWithoutReply(subject, headers, payload);
            await().pollInterval(Duration.ofMillis(1)).until(() -> live.count(subject) > before);
            passPoint();
        }

        @Override
        public void purge(String subject, long lastSequence) throws QueryFault {
            passPoint();
            live.purge(subject, lastSequence);
            passPoint();
        }

        @Override
        public void updateMetadata(Map<String, String> entries) throws QueryFault {
            passPoint();
            live.updateMetadata(entries);
            passPoint();
        }

        @Override
        public JsonNode readInfo() throws QueryFault {
            return live.readInfo();
        }

        @Override
        public long maxPayload() {
            return live.maxPayload();
        }

        @Override
        public Optional<RawMessage> find(long sequence) throws QueryFault {
            return live.find(sequence);
        }

        @Override
        public Optional<RawMessage> findLast(String subject) throws QueryFault {
            return live.findLast(subject);
        }

        @Override
        public Optional<RawMessage> findSince(Instant time) throws QueryFault {
            return live.findSince(time);
        }

        @Override
        public long count(String subject) throws QueryFault {
            return live.count(subject);
        }

        @Override
        public List<RawMessage> readNext(String filter, long sequence) throws QueryFault {
            return live.readNext(filter, sequence);
        }
    }

    /** Its time of day can skip ahead. Its durations are only its pauses, so no run records its progress by chance. */
    private static final class TestClock implements Clock {
        Duration skipped = Duration.ZERO;
        private long nanos;

        @Override
        public Instant now() {
            return Instant.now().plus(skipped);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration duration) throws InterruptedException {
            nanos += duration.toNanos();
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        }
    }
}
