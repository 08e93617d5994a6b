package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A plan counts the messages that it would skip, and the remedy that it offers keeps them. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // startCluster sets the fields
@Tag("settings")
final class MessageEffectsIT {
    private StreamCluster cluster;
    private FlowClient client;

    @BeforeAll
    void startCluster(@TempDir Path directory) throws IOException {
        cluster = StreamCluster.start(System.getProperty("server.version", "2.12.15"), directory);
        client = new FlowClient(cluster);
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @Test
    void aStartSequenceKeepsTheBacklogThatAStartTimeSkips() throws Exception {
        String streams = "{ name: SOUTH, account: APP }, { name: SUM, account: APP, subjects: [SUM], sources: [%s] }";
        applyHarmless(streams.formatted(""));
        client.publish("SOUTH", 7);
        client.publish("SUM");

        String plan = plan(streams.formatted(
                "{ name: SOUTH, opt_start_time: '" + client.read("SOUTH").get(2).time() + "' }"));

        assertShows(plan, "`opt_start_seq: 3`", "5 messages skipped");
        assertRefused(cluster.stretchc("apply", plan, "--yes"), "APP/SUM", "5 messages skipped", "--approve");
        applyHarmless(streams.formatted("{ name: SOUTH, opt_start_seq: 3 }"));
        await().until(() -> client.count("SUM") == 6);
    }

    @Test
    void aSecondSourceAvoidsTheDuplicatesOfAWiderFilter() throws Exception {
        String streams = "{ name: LOG, account: APP, subjects: ['log.*'] }, { name: ALL, account: APP, sources: [%s] }";
        String errors = "{ name: LOG, filter_subject: log.error }";
        applyHarmless(streams.formatted(errors));
        client.publish("log.info", 2);
        client.publish("log.error", 3);
        await().until(() -> client.count("ALL") == 3);

        assertShows(plan(streams.formatted("{ name: LOG }")), "`opt_start_seq: 6`", "up to 3 messages copied again");

        applyHarmless(streams.formatted(errors + ", { name: LOG, filter_subject: log.info }"));
        await().until(() -> client.count("ALL") == 5);
    }

    @Test
    void removingASourceThatIsBehindCountsItsBacklog() throws Exception {
        String streams =
                "{ name: FEED, account: APP }, { name: FULL, account: APP, subjects: [FULL], max_msgs: 2, discard: new, sources: [%s] }";
        applyHarmless(streams.formatted("{ name: FEED }"));
        client.publish("FEED", 9);
        await().until(() -> client.count("FULL") == 2);

        String plan = plan(streams.formatted(""));

        assertShows(plan, "catch up", "7 messages skipped");
        assertSucceeds(cluster.apply(plan));
    }

    @Test
    void anInterestStreamKeepsItsCopiesIfItsConsumerComesFirst() throws Exception {
        String origin = "{ name: NEWS, account: APP }";
        String streams = origin
                + ", { name: INBOX, account: APP, retention: interest, consumers: [{ name: reader }], sources: [%s] }";
        applyHarmless(origin);
        client.publish("NEWS", 4);

        applyHarmless(streams.formatted("{ name: NEWS }"));
        await().until(() -> client.count("INBOX") == 4);

        String others = ", { name: COPY, account: APP, retention: interest, %s }";
        applyHarmless(
                streams.formatted("{ name: NEWS }") + others.formatted("consumer_limits: { max_ack_pending: 50 }"));
        applyHarmless(
                streams.formatted("{ name: NEWS }")
                        + others.formatted(
                                "consumer_limits: { max_ack_pending: 50 }, sources: [{ name: NEWS }], consumers: [{ name: reader, max_ack_pending: 50 }]"));
        await().until(() -> client.count("COPY") == 4);

        // The consumer gets its lower value before the limit, and the origin its setting before the mirror.
        applyHarmless(
                streams.formatted("{ name: NEWS }").replace(origin, "{ name: NEWS, account: APP, allow_direct: true }")
                        + others.formatted(
                                "consumer_limits: { max_ack_pending: 5 }, sources: [{ name: NEWS }], consumers: [{ name: reader, max_ack_pending: 5 }]")
                        + ", { name: NEAR, account: APP, retention: interest, mirror: { name: NEWS }, mirror_direct: true, consumers: [{ name: reader }] }");
        await().until(() -> client.count("NEAR") == 4);

        assertSucceeds(cluster.apply(plan(streams.formatted("{ name: NEWS }")
                .replace("{ name: reader }", "{ name: reader, state: absent }, { name: successor }"))));
        assertThat(client.count("INBOX")).isEqualTo(4);
    }

    @Test
    void aNewConsumerReceivesWhatAWiderFilterStrands() throws Exception {
        String stream =
                "{ name: TASKS, account: APP, subjects: ['task.*'], retention: workqueue, replicas: 3, consumers: [%s] }";
        applyHarmless(stream.formatted("{ name: crew, filter_subject: task.print }"));
        String early = plan(stream.formatted("{ name: crew }"));
        client.publish("task.scan", 4);
        client.publish("task.print");
        await().until(() -> !client.consume("TASKS", "crew", 1).isEmpty());

        assertThat(FlowClient.effectsOf(early)).isEmpty();
        assertRefused(cluster.apply(early), "4 messages stranded, which the plan does not show");
        assertShows(plan(stream.formatted("{ name: crew }")), "under a new name", "4 messages stranded");

        applyHarmless(stream.formatted("{ name: crew, state: absent }, { name: team }"));
        assertThat(client.consume("TASKS", "team", 9)).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aFilterIsWidenedBeforeItsStreamTakesTheNewSubject() throws Exception {
        String stream =
                "{ name: MAIL, account: APP, subjects: %1$s, consumers: [{ name: sorter, filter_subjects: %1$s }] }";
        applyHarmless(stream.formatted("[mail.in]"));
        String plan = plan(stream.formatted("[mail.in, mail.out]"));
        Step edit = PlanFiles.read(Path.of(plan)).steps().stream()
                .filter(step -> !step.action().settingChanges().isEmpty())
                .findFirst()
                .orElseThrow();
        cluster.stretchc("apply", plan, "--yes", "--pause-after", edit.id().text());
        client.publish("mail.out");
        client.publish("mail.in");

        assertThat(client.consume("MAIL", "sorter", 9)).containsExactly(1L, 2L);
        assertSucceeds(cluster.apply(plan));
    }

    @Test
    void aRecreatedConsumerCanContinueAtItsPosition() throws Exception {
        String stream = "{ name: BILLS, account: APP, consumers: [{ name: clerk, %s }] }";
        applyHarmless(stream.formatted("max_waiting: 5"));
        client.publish("BILLS", 5);
        client.consume("BILLS", "clerk", 2);

        assertShows(plan(stream.formatted("max_waiting: 6")), "`opt_start_seq: 3`", "up to 2 messages delivered again");
        assertShows(plan(stream.formatted("deliver_policy: new")), "`opt_start_seq: 3`", "3 messages skipped");

        applyHarmless(stream.formatted("max_waiting: 6, deliver_policy: by_start_sequence, opt_start_seq: 3"));
        assertThat(client.consume("BILLS", "clerk", 9)).containsExactly(3L, 4L, 5L);
    }

    /** The stream has more messages on either side of the consumer than a plan reads. */
    @Test
    void aLargeStreamIsCountedWithoutReadingIt() throws Exception {
        String stream =
                "{ name: BIG, account: APP, subjects: ['big.*'], consumers: [{ name: reader, filter_subjects: [%s] }] }";
        applyHarmless(stream.formatted("big.own"));
        for (int half = 0; half < 2; half++) {
            client.publish("big.rare", 3);
            client.publish("big.common", 2100);
            client.publish("big.own", 2);
        }
        client.consume("BIG", "reader", 1);
        String remedy = "add a consumer";

        assertShows(plan(stream.formatted("big.own, big.rare")), remedy, "3 messages skipped");
        assertShows(plan(stream.formatted("big.own, big.common")), remedy, "up to 2104 messages skipped");
        assertThat(FlowClient.effectsOf(plan(stream.formatted("big.own, big.unused"))))
                .isEmpty();
        client.consume("BIG", "reader", 2);
        assertShows(plan(stream.formatted("big.own, big.common")), remedy, "4200 messages skipped");
    }

    @Test
    void aSnapshotGivesAnUpperBound() throws Exception {
        String stream =
                "{ name: SAVED, account: APP, subjects: ['saved.*'], consumers: [{ name: reader, filter_subject: '%s' }] }";
        applyHarmless(stream.formatted("saved.b"));
        client.publish("saved.a", 2);
        client.publish("saved.b");
        client.consume("SAVED", "reader", 1);
        String topology = cluster.writeTopology(stream.formatted("saved.*"));
        String snapshot = cluster.newFile();
        String plan = cluster.newFile();

        assertSucceeds(cluster.stretchc("observe", topology, "-o", snapshot));
        assertSucceeds(cluster.stretchc("plan", topology, "--snapshot", snapshot, "-o", plan));

        assertShows(plan, "add a consumer", "up to 3 messages skipped");
        assertSucceeds(cluster.apply(plan));
    }

    @Test
    void anOriginThatCannotBeReadHasAnUnknownCount() throws Exception {
        String stream = "{ name: HUB, account: APP, subjects: [HUB], sources: [%s] }";
        applyHarmless(stream.formatted(""));
        client.publish("HUB", 2);
        String source = "{ name: EDGE, domain: edge }";
        assertThat(FlowClient.effectsOf(plan(stream.formatted(source)))).isEmpty();

        cluster.request("STREAM.PURGE.HUB", "{\"keep\":1}");

        assertShows(plan(stream.formatted(source)), "`opt_start_seq: 1`", "an unknown number of messages skipped");
    }

    private String plan(String streams) throws IOException {
        String plan = cluster.newFile();
        assertSucceeds(cluster.stretchc("plan", cluster.writeTopology(streams), "-o", plan));
        return plan;
    }

    private void applyHarmless(String streams) throws IOException {
        String plan = plan(streams);
        assertThat(FlowClient.effectsOf(plan)).isEmpty();
        assertSucceeds(cluster.apply(plan));
    }

    private void assertShows(String plan, String remedy, String summary) throws IOException {
        assertThat(FlowClient.effectsOf(plan))
                .extracting(MessageEffect::summarize)
                .containsExactly(summary);
        assertThat(cluster.stretchc("show", plan).out().replaceAll("\\s+", " ")).contains(remedy, "--approve");
        assertThat(cluster.stretchc("show", plan, "--format", "markdown").out()).contains(summary);
    }
}
