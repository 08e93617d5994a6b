package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server without a cluster reports no leaders, and stores what a mirror receives without Raft. */
@Tag("long")
final class StandaloneReplacementIT {
    private static final int PORT = 30_490;

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    void streamsAreReplaced(String version, @TempDir Path directory) throws Exception {
        Operator operator = StandaloneRestartIT.createOperator(directory.resolve("operator"), version);
        Path home = operator.file("");
        Path compiled = CompiledTopologies.compileText(
                Operator.TOPOLOGY, StandaloneRestartIT.TOPOLOGY.formatted(version, PORT), home);
        try (var servers = RealCluster.boot(Binaries.of(version), compiled.resolve("C"), home, operator.environment);
                var client = new ApiClient(TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:" + PORT)
                        .userInfo("app", Operator.APP_PASSWORD)
                        .build()))) {
            create(client, "ORDERS", "\"storage\":\"memory\"");
            create(client, "JOBS", "\"retention\":\"workqueue\",\"duplicate_window\":3000000000");
            List<JsonNode> orders = client.messages("ORDERS");
            operator.edit("accounts:", """
                    streams:
                      - { name: ORDERS, account: APP, replicas: 1, storage: file }
                      - { name: TASKS, account: APP, replicas: 1, retention: workqueue, renamed_from: JOBS }
                    accounts:""");
            assertThat(operator.run("compile", Operator.TOPOLOGY).code()).isZero();
            try (var ordering = new LedgerApplication(client.connection(), "ORDERS.new", List.of("ORDERS"));
                    var working = new LedgerApplication(client.connection(), "JOBS.new", List.of("JOBS", "TASKS"))) {
                CommandRun plan = operator.tryPlan();
                assertThat(plan.code()).as("%s%n%s", plan, servers.log("n1")).isZero();

                operator.apply();

                for (LedgerApplication application : List.of(ordering, working)) {
                    application.awaitTraffic();
                    application.assertWorkedOffOnce();
                }
            }
            assertThat(client.messages("ORDERS")).startsWith(orders.toArray(JsonNode[]::new));
            assertThat(client.send("ORDERS.old", "again", "Nats-Msg-Id", "first")
                            .path("duplicate")
                            .asBoolean())
                    .isTrue();
            assertThat(client.subjects("TASKS")).containsOnlyOnce("JOBS.old");
            operator.assertNoChanges();
        } finally {
            TestProcesses.killAllUnder(home);
        }
    }

    private static void create(ApiClient client, String stream, String settings) {
        client.succeed(
                "STREAM.CREATE." + stream,
                "{\"name\":\"%s\",\"subjects\":[\"%s.*\"],%s}".formatted(stream, stream, settings));
        client.createConsumer(stream, "worker", """
                {"durable_name":"worker","ack_policy":"explicit","filter_subject":"%s.new"}""".formatted(stream), "create");
        client.store(stream + ".old", "old", "Nats-Msg-Id", "first");
    }
}
