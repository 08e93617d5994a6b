package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.Options;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import io.nats.client.impl.Headers;
import io.stretchc.Topologies;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.diag.Code;
import io.stretchc.language.topology.StreamSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a cluster, exactly those mirrors fail about which {@code validate} warns. */
@Tag("slow")
final class CopyRequirementsIT {
    private static final String URL = "nats://127.0.0.1:21531";
    private static final int MESSAGES = 200;
    private static final int MESSAGE_BYTES = 20_000;
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: %s }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1 }
            sites:
              - name: a
                servers:
                  - { name: n1, ports: { client: 21531, cluster: 21541 } }
                  - { name: n2, ports: { client: 21532, cluster: 21542 } }
                  - { name: n3, ports: { client: 21533, cluster: 21543 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - name: $APP
                users: [{ user: app, password: { env: PW }, context: { name: app } }]
                exports: [{ service: $JS.API.CONSUMER.> }, { stream: feed.> }, { service: $JS.FC.> }]
              - name: LAKE
                users: [{ user: lake, password: { env: PW }, context: { name: lake } }]
                imports:
                  - { service: $JS.API.CONSUMER.>, account: $APP, to: app.CONSUMER.> }
                  - { stream: feed.M.*, account: $APP }
                  - { service: $JS.FC.A.>, account: $APP }
            streams:
              - { name: A, account: $APP, description: "see ssh://git@git.example/a" }
              - { name: B, account: $APP }
              - { name: COMPLETE, account: LAKE, mirror: { name: A, external: { api: app, deliver: feed } } }
              - { name: NO_FLOW, account: LAKE, mirror: { name: B, external: { api: app, deliver: feed } } }
              - { name: NO_DELIVERY, account: LAKE, mirror: { name: A, external: { api: app, deliver: other } } }
              - { name: NO_API, account: LAKE, mirror: { name: A, external: { api: other, deliver: feed } } }
              - { kv: K, account: $APP, allow_msg_ttl: true }
              - { kv: PLAIN, account: $APP, mirror: { name: KV_K } }
              - { kv: SAME, account: $APP, allow_msg_ttl: true, mirror: { name: KV_K, subject_transforms: [{ src: $KV.K.>, dest: $KV.SAME.> }] } }
              - { name: JOBS, account: $APP, subjects: [jobs.*], retention: workqueue, consumers: [{ name: w, filter_subject: jobs.awaited }] }
              - { name: JOBS_COPY, account: $APP, mirror: { name: JOBS }, duplicate_window: 1m }
            """;

    @TempDir
    private Path home = Path.of("");

    @Test
    void warningsMatchTheNewestVersion() throws Exception {
        compareWithCluster("2.15.4");
    }

    @Tag("long")
    @Test
    void warningsMatchTheFirstVersionWithDurableSourcing() throws Exception {
        compareWithCluster("2.14.11");
    }

    private void compareWithCluster(String version) throws Exception {
        String topology = TOPOLOGY.formatted(version);
        assertThat(streamsWith(Code.ST114, topology)).containsExactly("NO_FLOW", "NO_DELIVERY", "NO_API");
        assertThat(streamsWith(Code.ST115, topology)).containsExactly("PLAIN");
        assertThat(streamsWith(Code.ST106, topology)).containsExactly("PLAIN");
        assertThat(streamsWith(Code.ST109, topology)).containsExactly("JOBS_COPY");
        Path compiled = CompiledTopologies.compileText("t.yaml", topology, home).resolve("C");
        try (var servers = RealCluster.boot(Binaries.of(version), compiled, home, Map.of("PW", "pw"));
                var view = SystemView.connect(optionsOf("sys"));
                var app = TestClient.connect(optionsOf("app"));
                var lake = TestClient.connect(optionsOf("lake"))) {
            servers.awaitMetaGroup(view, servers.names());
            assertPlanRefusesRejectedStream(topology);
            for (StreamSpec stream : Topologies.read(topology).streams()) {
                create(stream, stream.account().text().equals("LAKE") ? lake : app);
            }
            for (int i = 0; i < MESSAGES; i++) {
                app.connection().jetStream().publish("B", new byte[MESSAGE_BYTES]);
                app.connection().jetStream().publish("A", new byte[MESSAGE_BYTES]);
            }
            await().until(() -> count(lake, "COMPLETE") == MESSAGES && count(lake, "NO_FLOW") > 0);

            assertOnlyTheCompleteBucketMirrorWorks(app);
            assertQueueKeepsOnlyAwaitedJobs(app);
            assertThat(info(app, "JOBS_COPY").getConfiguration().getDuplicateWindow())
                    .isZero();
            assertThat(count(lake, "NO_FLOW")).isLessThan(MESSAGES);
            assertThat(count(lake, "NO_DELIVERY")).isZero();
            assertThat(count(lake, "NO_API")).isZero();
        }
    }

    private void assertPlanRefusesRejectedStream(String topology) throws IOException {
        Path file = Files.writeString(
                home.resolve("short.yaml"), topology + "  - { name: SHORT, account: LAKE, max_age: 10ms }\n");
        Map<String, String> environment =
                Map.of("PW", "pw", "STRETCHC_STATE", home.resolve("state").toString());
        StreamCluster.assertRefused(CommandRun.run(environment, "plan", file.toString()), "LAKE/SHORT", "max_age");
    }

    private static void assertOnlyTheCompleteBucketMirrorWorks(TestClient app) throws Exception {
        Connection connection = app.connection();
        connection.keyValue("K").put("lasting", "value");
        await().until(() -> count(app, "KV_SAME") == 1 && count(app, "KV_PLAIN") == 1);
        assertThat(connection.keyValue("SAME").get("lasting")).isNotNull();
        assertThat(connection.keyValue("PLAIN").get("lasting")).isNull();

        connection.jetStream().publish("$KV.K.brief", new Headers().put("Nats-TTL", "3s"), new byte[1]);
        await().until(() -> info(app, "KV_SAME").getStreamState().getLastSequence() == 2
                && count(app, "KV_SAME") == 1
                && count(app, "KV_K") == 1);
        assertThat(count(app, "KV_PLAIN")).isEqualTo(2);
    }

    private static void assertQueueKeepsOnlyAwaitedJobs(TestClient app) throws Exception {
        app.connection()
                .jetStreamManagement()
                .addOrUpdateConsumer(
                        "JOBS",
                        ConsumerConfiguration.builder()
                                .durable("w")
                                .filterSubject("jobs.awaited")
                                .build());
        JetStream jetStream = app.connection().jetStream();
        jetStream.publish("jobs.awaited", new byte[1]);
        jetStream.publish("jobs.other", new byte[1]);
        await().until(() -> count(app, "JOBS_COPY") == 2 && count(app, "JOBS") == 1);
        assertThat(info(app, "JOBS").getStreamState().getFirstSequence()).isEqualTo(1);
    }

    private static List<String> streamsWith(Code code, String topology) {
        List<String> lines = topology.lines().toList();
        return Topologies.check(topology, code).stream()
                .map(finding -> lines.get(finding.span().line() - 1)
                        .split("[:,]", -1)[1]
                        .strip())
                .toList();
    }

    private static void create(StreamSpec stream, TestClient client) {
        await().ignoreExceptions()
                .untilAsserted(() -> client.connection()
                        .jetStreamManagement()
                        .addStream(StreamConfiguration.instance(StreamRequest.of(stream, List.of()))));
    }

    private static Options optionsOf(String user) {
        return RealCluster.clientOptions(URL).userInfo(user, "pw").build();
    }

    private static StreamInfo info(TestClient client, String stream) throws Exception {
        return client.connection().jetStreamManagement().getStreamInfo(stream);
    }

    private static long count(TestClient client, String stream) throws Exception {
        return info(client, stream).getStreamState().getMsgCount();
    }
}
