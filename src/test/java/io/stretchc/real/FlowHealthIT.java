package io.stretchc.real;

import static io.stretchc.real.FlowCluster.Access.ALL_ACCOUNTS;
import static io.stretchc.real.FlowCluster.EXTERNAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.impl.Headers;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.real.FlowCluster.Access;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that {@code status}, {@code verify} and {@code apply} see whether messages flow. The system properties {@code
 * versions} and {@code servers} select other versions of nats-server, and the size of the cluster.
 */
@ParameterizedClass
@MethodSource("versions")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // JUnit sets the fields
@Tag("long")
@Tag("settings")
final class FlowHealthIT {
    private static final int SERVERS = Integer.getInteger("servers", 3);

    @Parameter
    private String version;

    private FlowCluster cluster;

    static List<String> versions() {
        return List.of(System.getProperty("versions", "2.10.27,2.15.4").split(",", -1));
    }

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start(@TempDir Path home) throws IOException {
        cluster = new FlowCluster(version, SERVERS, home);
    }

    @AfterEach
    void removeStreams() throws IOException {
        cluster.removeStreams();
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        cluster.close();
    }

    @Test
    void stuckMessagesAreReported() throws Exception {
        cluster.create("APP", "BIG", "");
        cluster.publish("BIG", 200, 20_000);
        for (String account : List.of("FULL", "NOFC")) {
            cluster.create(account, "BIG", "mirror: { name: BIG, " + EXTERNAL + " }");
            cluster.create(account, "SUM", "sources: [{ name: BIG, " + EXTERNAL + " }]");
        }
        // Flow control stops the delivery after 2 MB, and the last delivered message reports a lag of 0.
        cluster.create("APP", "FOUR", "");
        cluster.publish("FOUR", 4, 900_000);
        cluster.create("NOFC", "ONE_SHORT", "mirror: { name: FOUR, " + EXTERNAL + " }");
        strandMessages();
        await().until(() -> cluster.lastSequence("FULL", "SUM") == 200 && cluster.lastSequence("FULL", "BIG") == 200);

        for (Access access : Access.values()) {
            JsonNode status = status(access);

            assertThat(troubles(status))
                    .as("%s: %s", access, status.path("mirrors_and_sources"))
                    .containsExactlyInAnyOrder(
                            "NOFC/BIG copying_stalled",
                            "NOFC/SUM copying_stalled",
                            "NOFC/ONE_SHORT copying_stalled",
                            "APP/WIDENED messages_stranded",
                            "APP/UNMATCHED messages_stranded",
                            "APP/UNUSED no_consumer");
            assertThat(states(status)).contains("FULL/BIG current", "FULL/SUM current");
        }
        var report = new VerifyReport(cluster.stretchc(ALL_ACCOUNTS, "verify", "--format", "json"));
        assertThat(report.broken()).contains("IV211", "IV410");
        assertThat(report.evidence("IV410")).contains("4 messages");
    }

    private void strandMessages() {
        for (String queue : List.of("WIDENED", "UNMATCHED", "UNUSED")) {
            // A replicated queue soon deletes the messages that a wider filter has stranded (2.10.27).
            cluster.create(
                    "APP",
                    queue,
                    queue.equals("WIDENED") ? 1 : SERVERS,
                    "retention: workqueue, subjects: [" + queue + ".*]");
            cluster.publish(queue + ".scan", 4, 1);
            cluster.publish(queue + ".print", 1, 1);
        }
        cluster.putConsumer("UNMATCHED", "crew", "filter_subject: UNMATCHED.print");
        cluster.putConsumer("WIDENED", "crew", "filter_subject: WIDENED.print");
        cluster.consume("WIDENED", "crew");
        cluster.putConsumer("WIDENED", "crew", "filter_subject: WIDENED.*");
    }

    @Test
    void busyClusterGivesNoAlarm() throws Exception {
        createHealthyStreams();
        var isBusy = new AtomicBoolean(true);
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
            while (isBusy.get()) {
                Stream.of("a.hot", "KEYS.one", "QUEUE", "INTEREST", "JOBS")
                        .forEach(subject -> cluster.publish(subject, 1, 10));
                cluster.consume("JOBS", "crew");
            }
        });
        try {
            for (int i = 0; i < 3; i++) {
                assertNoAlarm();
            }
        } finally {
            isBusy.set(false);
        }
        load.join();
        assertNoAlarm();
        assertThat(states(status(ALL_ACCOUNTS)))
                .filteredOn(state -> !state.endsWith(" current"))
                .isSubsetOf("APP/DEDUPLICATED unknown");

        if (SERVERS > 1) {
            cluster.request("APP", "$JS.API.STREAM.LEADER.STEPDOWN.A", "");
            await().untilAsserted(() -> cluster.publish("a.hot", 1, 1));
            await().until(() -> {
                assertNoAlarm();
                return cluster.lastSequence("APP", "MIRROR") == cluster.lastSequence("APP", "A");
            });
        }
    }

    private void createHealthyStreams() throws Exception {
        cluster.create("APP", "A", "subjects: [a.*]");
        cluster.create("APP", "KEYS", "subjects: [KEYS.*], max_msgs_per_subject: 1");
        cluster.create("APP", "QUEUE", removesCopiedWorkEverywhere() ? SERVERS : 1, "retention: workqueue");
        cluster.create("APP", "INTEREST", "retention: interest");
        cluster.create("APP", "JOBS", "retention: workqueue");
        cluster.putConsumer("JOBS", "crew", "");
        for (String origin : List.of("LEFT", "RIGHT", "CUT")) {
            cluster.create("APP", origin, "");
            cluster.connection("APP")
                    .jetStream()
                    .publish(origin, new Headers().put("Nats-Msg-Id", "same"), new byte[1]);
        }
        Stream.of("a.rare", "KEYS.two", "JOBS", "CUT").forEach(subject -> cluster.publish(subject, 3, 1));
        cluster.request("APP", "$JS.API.STREAM.MSG.DELETE.CUT", "seq: 4");
        cluster.create("FULL", "A", "mirror: { name: A, " + EXTERNAL + " }");
        """
        MIRROR mirror: { name: A }
        RARE mirror: { name: A, filter_subject: a.rare }
        NEVER sources: [{ name: A, filter_subject: a.none }]
        LATE sources: [{ name: LEFT, opt_start_seq: 1000000 }]
        LATE_MIRROR mirror: { name: LEFT, opt_start_seq: 1000000 }
        FUTURE mirror: { name: LEFT, opt_start_time: "2100-01-01T00:00:00Z" }
        WITHOUT_TAIL mirror: { name: CUT }
        LATEST sources: [{ name: KEYS }], max_msgs_per_subject: 1
        SUM sources: [{ name: A, filter_subject: a.rare }, { name: A, filter_subject: a.hot }, { name: CUT }]
        RENAMED sources: [{ name: A, subject_transforms: [{ src: a.*, dest: "b.{{wildcard(1)}}" }] }, { name: LEFT }]
        DRAIN sources: [{ name: QUEUE }, { name: INTEREST }]
        DEDUPLICATED sources: [{ name: LEFT }, { name: RIGHT }], duplicate_window: 120000000000
        """.lines().map(line -> line.split(" ", 2)).forEach(words -> cluster.create("APP", words[0], words[1]));
    }

    private void assertNoAlarm() {
        for (Access access : Access.values()) {
            JsonNode status = status(access);

            assertThat(troubles(status))
                    .as("%s: %s", access, status.path("troubles"))
                    .isEmpty();
        }
    }

    /** Up to 2.10, the followers really keep the messages, which is why the busy cluster's queue has one replica there. */
    @Test
    void sourcedWorkQueueIsReportedOnlyWhereItsFollowersKeepMessages() throws Exception {
        cluster.create("APP", "QUEUE", "retention: workqueue");
        cluster.create("APP", "DRAIN", "sources: [{ name: QUEUE }]");
        cluster.publish("QUEUE", 5, 1);
        await().until(() -> cluster.request("APP", "$JS.API.STREAM.INFO.QUEUE", "")
                        .at("/state/messages")
                        .asInt()
                == 0);

        JsonNode status = status(ALL_ACCOUNTS);

        if (SERVERS == 1 || removesCopiedWorkEverywhere()) {
            assertThat(troubles(status)).isEmpty();
        } else {
            assertThat(troubles(status)).containsExactly("APP/QUEUE copies_differ");
            assertThat(status.toString())
                    .contains("Upgrade nats-server to 2.11.0")
                    .doesNotContain("Rebuild the");
        }
    }

    private boolean removesCopiedWorkEverywhere() {
        return ServerFact.COPIED_WORK_LEAVES_ALL_REPLICAS.isTrueFor(
                ServerVersion.parse(version).orElseThrow());
    }

    @Test
    void replacedOriginIsReportedAlsoAfterItHasPassedItsCopies() throws Exception {
        Map<String, Integer> newLengths = Map.of("SHORT", 2, "SAME", 5, "LONG", 8);
        newLengths.forEach((origin, length) -> {
            cluster.create("APP", origin, "");
            cluster.publish(origin, 5, 1);
            cluster.create("APP", origin + "_M", "mirror: { name: " + origin + " }");
            cluster.create("APP", origin + "_S", "sources: [{ name: " + origin + " }]");
            await().until(() ->
                    cluster.lastSequence("APP", origin + "_M") + cluster.lastSequence("APP", origin + "_S") == 10);
            cluster.request("APP", "$JS.API.STREAM.DELETE." + origin, "");
            cluster.create("APP", origin, "");
            cluster.publish(origin, length, 1);
        });
        await().until(() -> cluster.lastSequence("APP", "LONG_M") == 8 && cluster.lastSequence("APP", "LONG_S") >= 8);
        boolean sourcesRestart = ServerFact.RESTORED_SOURCES_TAKEN_AGAIN.isTrueFor(
                ServerVersion.parse(version).orElseThrow());
        if (sourcesRestart) {
            newLengths.forEach(
                    (origin, length) -> await().until(() -> cluster.lastSequence("APP", origin + "_S") == 5 + length));
        }

        for (Access access : Access.values()) {
            List<String> states = states(status(access));

            // On 2.10.27, a mirror with one replica moves its last sequence back.
            assertThat(states)
                    .containsAnyOf("APP/SHORT_M ahead", "APP/SHORT_M origin_replaced")
                    .contains("APP/SAME_M origin_replaced", "APP/LONG_M origin_replaced");
            if (sourcesRestart) {
                assertThat(states).contains("APP/SHORT_S current", "APP/SAME_S current", "APP/LONG_S current");
            } else {
                assertThat(states)
                        .contains("APP/SAME_S origin_replaced", "APP/LONG_S origin_replaced")
                        .contains(access == ALL_ACCOUNTS ? "APP/SHORT_S ahead" : "APP/SHORT_S origin_replaced");
            }
        }
    }

    @Test
    void originInAnotherDomainIsComparedWhileItCanBeReached() throws Exception {
        RealServer edge = cluster.startEdge();
        await().untilAsserted(() -> cluster.request("APP", "$JS.edge.API.STREAM.CREATE.FAR", "name: FAR"));
        await().untilAsserted(() -> cluster.publish("FAR", 2, 1));
        cluster.create("APP", "FAR", "mirror: { name: FAR, external: { api: $JS.edge.API } }");
        await().until(() -> cluster.lastSequence("APP", "FAR") == 2);

        assertThat(states(status(ALL_ACCOUNTS))).containsExactly("APP/FAR current");
        assertThat(states(status(Access.SYSTEM_ACCOUNT))).containsExactly("APP/FAR unknown");

        cluster.request("APP", "$JS.edge.API.STREAM.DELETE.FAR", "");
        cluster.request("APP", "$JS.edge.API.STREAM.CREATE.FAR", "name: FAR");
        assertThat(states(status(ALL_ACCOUNTS))).containsExactly("APP/FAR ahead");

        edge.kill();
        assertThat(status(ALL_ACCOUNTS).at("/mirrors_and_sources/0/lag").isNull())
                .isTrue();
        await().untilAsserted(
                        () -> assertThat(troubles(status(ALL_ACCOUNTS))).containsExactly("APP/FAR origin_silent"));
    }

    @Test
    void applyAnswersOnlyForTheCopiesThatItChanges() throws Exception {
        cluster.create("APP", "BIG", "");
        cluster.create("APP", "EMPTY", "");
        // Without flow control, each reconnection copies another 2 MB, every 20 s (2.10.27). That must not suffice.
        cluster.publish("BIG", 1000, 20_000);
        cluster.create("APP", "ORPHAN", "mirror: { name: GONE }");
        cluster.create("NOFC", "SUM", "");
        strandMessages();
        String mirror =
                "{ name: COPY, account: %s, replicas: " + SERVERS + ", mirror: { name: %s, " + EXTERNAL + " } },";
        String working = mirror.formatted("FULL", "BIG");

        cluster.declare(working);
        CommandRun unrelated = cluster.planAndApply();
        StreamCluster.assertSucceeds(unrelated);
        assertThat(unrelated.err()).contains("APP/ORPHAN");

        cluster.declare(working + mirror.formatted("NOFC", "BIG") + mirror.formatted("DEAF", "EMPTY")
                + "{ name: SUM, account: NOFC, subjects: [SUM], replicas: " + SERVERS + ", sources: [{ name: BIG, "
                + EXTERNAL + " }] }");
        CommandRun broken = cluster.planAndApply();

        assertThat(broken.code()).as(broken.err()).isEqualTo(3);
        assertThat((broken.out() + broken.err())
                        .lines()
                        .filter(line -> line.contains("FAIL"))
                        .collect(Collectors.joining()))
                .contains("stream NOFC/COPY:", "stream NOFC/SUM:", "stream DEAF/COPY:")
                .doesNotContain("stream APP/ORPHAN:", "IV410");
    }

    @Test
    void restoredOriginIsReportedOnlyIfItHasLostMessages() throws Exception {
        for (String origin : List.of("INTACT", "FORKED")) {
            int lost = origin.equals("FORKED") ? 2 : 0;
            cluster.create("APP", origin, "");
            cluster.publish(origin, 5 - lost, 1);
            FlowCluster.Backup backup = cluster.backUp(origin);
            cluster.publish(origin, lost, 1);
            cluster.create("APP", origin + "_M", "mirror: { name: " + origin + " }");
            cluster.create("APP", origin + "_S", "sources: [{ name: " + origin + " }]");
            await().until(() ->
                    cluster.lastSequence("APP", origin + "_M") + cluster.lastSequence("APP", origin + "_S") == 10);
            cluster.request("APP", "$JS.API.STREAM.DELETE." + origin, "");
            cluster.restore(backup);
            cluster.publish(origin, 1 + lost, 1);
        }
        await().until(() ->
                Stream.of("INTACT_M", "INTACT_S", "FORKED_M").allMatch(copy -> cluster.lastSequence("APP", copy) >= 6));

        assertThat(states(status(Access.SYSTEM_ACCOUNT))).contains("APP/INTACT_M current", "APP/INTACT_S current");
        assertThat(states(status(ALL_ACCOUNTS)))
                .contains("APP/INTACT_M current", "APP/INTACT_S current", "APP/FORKED_M origin_replaced");
    }

    private JsonNode status(Access access) {
        return cluster.stretchc(access, "status", "--format", "json").json();
    }

    /** Leaves out the lag of replicas. */
    private static List<String> troubles(JsonNode status) {
        return describe(status.path("troubles"), "reason").stream()
                .filter(trouble -> !trouble.endsWith(" catching_up"))
                .toList();
    }

    private static List<String> states(JsonNode status) {
        return describe(status.path("mirrors_and_sources"), "state");
    }

    private static List<String> describe(JsonNode items, String field) {
        return items.valueStream()
                .map(item -> item.path("account").asText() + "/"
                        + item.path("stream").asText() + " " + item.path(field).asText())
                .toList();
    }
}
