package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Declared consumers and deletions, on servers started from compiled files. */
@ParameterizedClass
@ValueSource(strings = {"2.10.27", "2.15.4"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // JUnit sets the fields
@Tag("long")
@Tag("settings")
final class ConsumersIT {
    @Parameter
    private String version;

    private StreamCluster cluster;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start(@TempDir Path directory) throws IOException {
        cluster = StreamCluster.start(version, directory);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        cluster.close();
    }

    @Test
    void anUpdateKeepsThePositionAndWhatTheTopologyDoesNotDeclare() throws Exception {
        applyAndExpectNoDrift(stream("KEPT", "{ name: billing, ack_wait: 45s, max_deliver: 7 }"));
        ObjectNode config = (ObjectNode) cluster.consumerInfo("KEPT", "billing").path("config");
        config.put("max_ack_pending", 77).withObjectProperty("metadata").put("token", "not-for-plans");
        cluster.putConsumer("KEPT", config.toString());
        cluster.putConsumer("KEPT", "{\"durable_name\":\"foreign\",\"ack_policy\":\"all\"}");
        publishAndAcknowledge("KEPT", 10, 4);

        String plan = applyAndExpectNoDrift(
                stream("KEPT", "{ name: billing, filter_subject: KEPT, backoff: [1m, 1s], replicas: 3 }"));

        JsonNode info = cluster.consumerInfo("KEPT", "billing");
        assertThat(info.at("/ack_floor/stream_seq").asInt()).isEqualTo(4);
        assertThat(info.path("config").toString())
                .contains(
                        "\"backoff\":[60000000000,1000000000]",
                        "\"max_deliver\":-1",
                        "\"max_ack_pending\":77",
                        "not-for-plans");
        assertThat(cluster.consumerNames("KEPT")).containsExactlyInAnyOrder("billing", "foreign");
        assertThat(Files.readString(Path.of(plan))).doesNotContain("not-for-plans", "irreversible");
    }

    @Test
    void aRecreationStatesThePositionNeedsApprovalAndIsMadeOnce() throws Exception {
        applyAndExpectNoDrift(stream("RESET", "{ name: billing }"));
        publishAndAcknowledge("RESET", 10, 4);
        String plan = cluster.plan(cluster.writeTopology(stream("RESET", "{ name: billing, ack_policy: all }")));

        assertThat(cluster.showAsJson(plan).at("/consumers/0/why").asText())
                .contains("up to sequence 4", "6 messages", "all stored");
        assertRefused(cluster.stretchc("apply", plan, "--yes"), "--approve");
        assertSucceeds(cluster.apply(plan));
        assertThat(cluster.consumerInfo("RESET", "billing").path("num_pending").asInt())
                .isEqualTo(10);

        publishAndAcknowledge("RESET", 0, 2);
        Files.delete(Path.of(plan + ".journal.jsonl"));
        assertSucceeds(cluster.apply(plan));
        assertThat(cluster.consumerInfo("RESET", "billing")
                        .at("/ack_floor/stream_seq")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void aRecreationResumesAfterTheConsumerWasDeleted() throws IOException {
        applyAndExpectNoDrift(stream("HALF", "{ name: billing, max_ack_pending: 77 }"));
        String plan = cluster.plan(cluster.writeTopology(
                "{ name: FIRST, account: APP }, " + stream("HALF", "{ name: billing, deliver_subject: out.half }")));
        assertThat(cluster.apply(plan, "--pause-after", "create-APP-FIRST").code())
                .isEqualTo(5);
        cluster.request("CONSUMER.DELETE.HALF.billing", "");

        assertSucceeds(cluster.apply(plan));

        assertThat(cluster.consumerInfo("HALF", "billing").path("config").toString())
                .contains("out.half", "\"max_ack_pending\":77");
    }

    @Test
    void aValueThatChangedAfterThePlanIsRefused() throws IOException {
        applyAndExpectNoDrift(stream("RACE", "{ name: billing, max_deliver: 5 }"));
        String topology = cluster.writeTopology(stream("RACE", "{ name: billing, max_deliver: 7 }"));
        String plan = cluster.plan(topology);
        cluster.putConsumer("RACE", "{\"durable_name\":\"billing\",\"ack_policy\":\"explicit\",\"max_deliver\":9}");

        assertRefused(cluster.apply(plan), "`max_deliver` is `9`");
        CommandRun drift = cluster.stretchc("drift", topology);
        assertThat(drift.code()).isEqualTo(3);
        assertThat(drift.out()).contains("billing", "max_deliver");
    }

    @Test
    void aPauseIsDeclaredAndEndedWhereTheVersionHasIt() throws IOException {
        applyAndExpectNoDrift(stream("PAUSED", "{ name: billing }"));
        String paused = stream("PAUSED", "{ name: billing, pause_until: \"2099-01-01T01:00:00+01:00\" }");
        if (!ServerFact.API_LEVEL_1.isTrueFor(ServerVersion.parse(version).orElseThrow())) {
            assertThat(cluster.stretchc("validate", cluster.writeTopology(paused))
                            .code())
                    .isEqualTo(1);
            return;
        }
        applyAndExpectNoDrift(paused);
        assertThat(cluster.consumerInfo("PAUSED", "billing").path("paused").asBoolean())
                .isTrue();

        String plan = cluster.newFile();
        String resumed = cluster.writeTopology(stream("PAUSED", "{ name: billing }"));
        assertSucceeds(cluster.stretchc("plan", "--from", cluster.writeTopology(paused), resumed, "-o", plan));
        assertSucceeds(cluster.apply(plan));
        assertThat(cluster.consumerInfo("PAUSED", "billing").path("paused").asBoolean())
                .isFalse();
    }

    @Test
    void onlyWhatIsDeclaredAbsentIsDeleted() throws Exception {
        applyAndExpectNoDrift(stream("OLD", "{ name: billing }") + ", " + stream("STAYS", "{ name: a }, { name: b }"));
        publishAndAcknowledge("OLD", 12, 0);

        String withoutOld = cluster.writeTopology(stream("STAYS", ""));
        assertThat(cluster.showAsJson(cluster.plan(withoutOld)).path("steps")).isEmpty();
        CommandRun drift = cluster.stretchc("drift", withoutOld, "--format", "json");
        assertSucceeds(drift);
        assertThat(JsonText.texts(JsonText.parseOrMissing(drift.out()).path("undeclared_streams")))
                .contains("APP/OLD")
                .doesNotContain("APP/STAYS");

        String streams = "{ name: OLD, account: APP, state: absent }, { name: NEW, account: APP, subjects: [OLD] }, "
                + stream("STAYS", "{ name: a, state: absent }");
        String plan = cluster.plan(cluster.writeTopology(streams));
        assertThat(cluster.showAsJson(plan).at("/losses/0/deleted/messages").asInt())
                .isEqualTo(12);
        assertRefused(cluster.stretchc("apply", plan, "--yes"), "--approve");
        applyAndExpectNoDrift(streams);

        assertThat(cluster.streamNames()).contains("NEW", "STAYS").doesNotContain("OLD");
        assertThat(cluster.consumerNames("STAYS")).containsExactly("b");
    }

    @Test
    void aNarrowerFilterOnAnInterestStreamNeedsApprovalAndCountsTheMessages() throws Exception {
        String stream =
                "{ name: WANTED, account: APP, retention: interest, subjects: [wanted.*], consumers: [{ name: c, filter_subjects: %s }] }";
        applyAndExpectNoDrift(stream.formatted("[wanted.a, wanted.b]"));
        cluster.connection().jetStream().publish("wanted.b", new byte[0]);

        String plan = cluster.plan(cluster.writeTopology(stream.formatted("[wanted.a]")));

        assertThat(cluster.showAsJson(plan).at("/losses/0/deleted/messages").asInt())
                .isEqualTo(1);
        assertRefused(cluster.stretchc("apply", plan, "--yes"), "--approve");
    }

    @Test
    void subjectsAndWorkQueueFiltersAreReleasedBeforeOthersTakeThem() throws IOException {
        String queue =
                "{ name: JOBS, account: APP, retention: workqueue, subjects: [%s], consumers: [{ name: w1, filter_subject: %s }, { name: w2, filter_subject: %s }] }";
        applyAndExpectNoDrift(queue.formatted("jobs.*, spare", "jobs.a", "jobs.b"));
        String exchanged = cluster.writeTopology(queue.formatted("jobs.*, spare", "jobs.b", "jobs.a"));
        assertRefused(cluster.stretchc("plan", exchanged, "-o", cluster.newFile()), "`w1`, `w2`");

        String shifted = cluster.writeTopology(
                queue.formatted("jobs.*", "jobs.b", "jobs.c") + ", { name: HEIR, account: APP, subjects: [spare] }");
        assertSucceeds(cluster.apply(cluster.plan(shifted), "--moves", "1"));
        assertSucceeds(cluster.stretchc("drift", shifted));
    }

    @Test
    void aDeletionIsRefusedIfTheStreamWasReplaced() throws IOException {
        applyAndExpectNoDrift("{ name: REPLACED, account: APP, subjects: [before] }");
        String plan = cluster.plan(cluster.writeTopology("{ name: REPLACED, account: APP, state: absent }"));
        cluster.request("STREAM.DELETE.REPLACED", "");
        cluster.createStream("{\"name\":\"REPLACED\",\"subjects\":[\"after\"]}");

        assertRefused(cluster.apply(plan), "`before`", "`after`");
        assertThat(cluster.streamNames()).contains("REPLACED");
    }

    private static String stream(String name, String consumers) {
        return "{ name: %s, account: APP, replicas: 3, consumers: [%s] }".formatted(name, consumers);
    }

    /** Returns the file of the plan. */
    @CanIgnoreReturnValue
    private String applyAndExpectNoDrift(String streams) throws IOException {
        String topology = cluster.writeTopology(streams);
        String plan = cluster.plan(topology);
        assertSucceeds(cluster.apply(plan));
        assertThat(cluster.showAsJson(cluster.plan(topology)).path("steps")).isEmpty();
        assertSucceeds(cluster.stretchc("drift", topology));
        return plan;
    }

    private void publishAndAcknowledge(String stream, int published, int acknowledged) throws Exception {
        for (int i = 0; i < published; i++) {
            cluster.connection().jetStream().publish(stream, new byte[0]);
        }
        for (int i = 0; i < acknowledged; i++) {
            cluster.connection().getConsumerContext(stream, "billing").next().ackSync(Duration.ofSeconds(10));
        }
        await().until(() -> cluster.consumerInfo(stream, "billing")
                        .at("/ack_floor/stream_seq")
                        .asInt()
                == acknowledged);
    }
}
