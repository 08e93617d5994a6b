package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A topology without arbiters fails over on a version that needs one. */
@Tag("slow")
final class UndeclaredStandbysIT {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: 2.10.27 }
            defaults: { listen: 127.0.0.1, store_dir: "%s/{server}" }
            sites:
              - name: a
                servers:
                  - { name: a1, ports: { client: 27751, cluster: 27761 } }
                  - { name: a2, ports: { client: 27752, cluster: 27762 } }
              - name: b
                servers:
                  - { name: b1, ports: { client: 27753, cluster: 27763 } }
                  - { name: b2, ports: { client: 27754, cluster: 27764 } }
            accounts:
              - name: SYS
                system: true
                users:
                  - user: sys
                    # of "stretch"; servers that apply starts do not have the variables of this test
                    password: { bcrypt: "$2a$04$YKk85I5oo/jsVK6ieacyEumh39Afq0Cs5wx6J3YFkg0WHb52kUUVW" }
                    context: { name: sys, password_env: PW }
            lifecycle: { kind: process }
            """;

    @Test
    void applyWritesAndStartsTheArbiterThatPlanDerived(@TempDir Path home) throws Exception {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("PW", "stretch");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        Path out = CompiledTopologies.compileText("t.yaml", TOPOLOGY.formatted(home), home);
        String topology = home.resolve("t.yaml").toString();
        Path plan = home.resolve("plan.yaml");
        var options = RealCluster.clientOptions("nats://127.0.0.1:27753")
                .userInfo("sys", "stretch")
                .build();
        try (var cluster = RealCluster.boot(Binaries.of("2.10.27"), out.resolve("C"), home, environment);
                var view = SystemView.connect(options)) {
            cluster.awaitMetaGroup(view, List.of("a1", "a2", "b1", "b2"));
            cluster.kill("a1");
            cluster.kill("a2");
            await().untilAsserted(() -> {
                CommandRun planned =
                        CommandRun.run(environment, "plan", "--lost", "a", topology, "-o", plan.toString());
                assertThat(planned.code()).as(planned.toString()).isZero();
                assertThat(plan).content().contains("start-b3");
            });
            String id = PlanFiles.readId(plan);

            CommandRun applied = CommandRun.run(
                    environment,
                    "apply",
                    plan.toString(),
                    "--approve",
                    id,
                    "--attest-lost",
                    "a",
                    "--reason",
                    "a test",
                    "--out",
                    out.toString());

            assertThat(applied.code()).as(applied.toString()).isZero();
            assertThat(Files.getPosixFilePermissions(out.resolve("C/arbiters/b3.conf")))
                    .isEqualTo(Files.getPosixFilePermissions(out.resolve("C/servers/b1.conf")));
            cluster.awaitMetaGroup(view, List.of("b1", "b2"));
        } finally {
            ProcessHandle.allProcesses()
                    .filter(process -> process.info().commandLine().orElse("").contains(out.toString()))
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }
}
