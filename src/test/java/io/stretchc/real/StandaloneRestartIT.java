package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A standalone server has no meta group that remembers its streams, and no peer that sees what clients delete. */
final class StandaloneRestartIT {
    private static final int PORT = 30_480;
    static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: "%s" }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: data }
            lifecycle: { kind: process }
            sites: [{ name: a, servers: [{ name: n1, ports: { client: %s } }] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: NATS_ADMIN_PASSWORD } }] }
              - { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD } }] }
            """;
    private static final byte[] NOTES = "{\"name\":\"NOTES\"}".getBytes(StandardCharsets.UTF_8);

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Tag("long")
    void anApplicationThatCreatesItsStreamAgainDoesNotHideTheLoss(String version, @TempDir Path directory)
            throws Exception {
        Operator operator = createOperator(directory.resolve("operator"), version);
        Path home = operator.file("");
        Path compiled = CompiledTopologies.compileText(Operator.TOPOLOGY, TOPOLOGY.formatted(version, PORT), home);
        ScheduledExecutorService application = Executors.newSingleThreadScheduledExecutor();
        try (var servers = RealCluster.boot(Binaries.of(version), compiled.resolve("C"), home, operator.environment);
                var client = TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:" + PORT)
                        .userInfo("app", Operator.APP_PASSWORD)
                        .build())) {
            var unused = application.scheduleWithFixedDelay(
                    () -> client.connection().publish("$JS.API.STREAM.CREATE.NOTES", "ignored", NOTES),
                    0,
                    20,
                    TimeUnit.MILLISECONDS);
            await().ignoreExceptions()
                    .until(() -> client.connection()
                                    .jetStream()
                                    .publish("NOTES", NOTES)
                                    .getSeqno()
                            > 0);
            operator.planAndApply("--restart");

            Files.move(operator.file("data/jetstream/APP/streams"), operator.file("elsewhere"));
            Files.delete(operator.file(Operator.PLAN + ".journal.jsonl"));
            operator.plan("--restart");
            CommandRun apply = operator.tryApply();

            assertThat(apply.code()).as("%s%n%s", apply, servers.log("n1")).isEqualTo(ExitCode.STOPPED.number());
            assertThat(apply.err()).contains("APP/NOTES", "has lost");
        } finally {
            application.shutdownNow();
            TestProcesses.killAllUnder(home);
        }
    }

    static Operator createOperator(Path home, String version) throws IOException {
        var operator = new Operator(home) {
            @Override
            List<String> onOperatorMachine(List<String> command) {
                return command;
            }
        };
        operator.environment.put("STRETCHC_NATS_SERVER", Binaries.of(version).toString());
        return operator;
    }
}
