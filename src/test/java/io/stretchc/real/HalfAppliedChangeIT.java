package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a half-applied change or upgrade, the commands that stretchc prints lead back. */
final class HalfAppliedChangeIT {
    private static final int FIRST_PORT = 30_000;

    @Test
    void aChangeIsUndoneWhileAChangedServerIsDown(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", FIRST_PORT)) {
            cluster.change(Map.of("pid_file:", "jetstream: { max_outstanding_catchup: 32MB }\n    pid_file:"));
            String second = pauseAfterSecondRestart(cluster, "--from", EditedCluster.PREVIOUS);
            kill(cluster, second);

            String status = cluster.run("status", Operator.TOPOLOGY).out();
            assertThat(status).contains("half applied", "stretchc apply " + cluster.file(Operator.PLAN));

            cluster.revert();
            followRollbackAdvice(cluster, status);
            cluster.assertNoChanges();
        }
    }

    @Test
    @Tag("long")
    void aChangeIsUndoneWhileAChangedServerIsCutOff(@TempDir Path home) throws Exception {
        int port = FIRST_PORT + 30;
        try (var cluster = new EditedCluster(home, "2.10.27", port)) {
            EmptyChangeTable.giveTo(cluster);
            cluster.change(HarmfulChangeIT.otherRoutePorts(port));
            Files.move(cluster.file("out/C.previous"), cluster.file("unavailable"));
            String cutOff = cluster.plan("--from", EditedCluster.PREVIOUS).steps().stream()
                    .flatMap(step -> step.action().restartedServers().stream())
                    .findFirst()
                    .orElseThrow()
                    .text();

            CommandRun apply = cluster.tryApply();

            assertThat(apply.code()).as("%s", apply).isEqualTo(ExitCode.STOPPED.number());
            assertThat(apply.err()).contains("was not rolled back", "Down or cut off");
            cluster.environment.remove(EmptyChangeTable.VARIABLE);
            cluster.revert();
            cluster.environment.put("NATS_URL", urlsStartingWith(cutOff, port));
            followRollbackAdvice(cluster, apply.err());

            // Servers of 2.10 report no digest, and the files that two of them run are gone.
            assertThat(cluster.tryPlan().code()).isEqualTo(ExitCode.UNREACHABLE.number());
            cluster.planAndApply("--restart");
            cluster.assertNoChanges();
        }
    }

    @Test
    @Tag("long")
    void anUpgradeIsUndoneWhileAnUpgradedServerIsDown(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.14.11", FIRST_PORT + 60)) {
            Binaries.of("2.15.4");
            cluster.environment.remove("STRETCHC_NATS_SERVER");
            kill(cluster, pauseAfterSecondRestart(cluster, "--upgrade-to", "2.15.4"));

            followRollbackAdvice(
                    cluster, cluster.run("status", Operator.TOPOLOGY).out());

            assertThat(cluster.observe().servers())
                    .hasSize(3)
                    .allMatch(server -> server.version().toString().equals("2.14.11"));
            cluster.assertNoChanges();
        }
    }

    private static String urlsStartingWith(String first, int port) {
        return EditedCluster.SERVERS.stream()
                .sorted(Comparator.comparing(server -> !server.equals(first)))
                .map(server -> "nats://127.0.0.1:" + (port + 1 + EditedCluster.SERVERS.indexOf(server)))
                .collect(Collectors.joining(","));
    }

    /** Returns the second server. */
    private static String pauseAfterSecondRestart(EditedCluster cluster, String... options) throws IOException {
        Plan plan = cluster.plan(options);
        Step second = plan.steps().stream()
                .filter(step -> step.action().restartedServer() != null)
                .toList()
                .get(1);
        assertThat(cluster.tryApply("--pause-after", second.id().toString()).code())
                .isEqualTo(ExitCode.STOPPED.number());
        return Objects.requireNonNull(second.action().restartedServer()).text();
    }

    private static void kill(EditedCluster cluster, String server) {
        cluster.processesOf(server).forEach(ProcessHandle::destroy);
        await().until(() -> cluster.processesOf(server).isEmpty());
    }

    private static void followRollbackAdvice(EditedCluster cluster, String advice) throws IOException {
        List<String> command = advice.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("stretchc plan ") && line.endsWith("-o back.yaml"))
                .map(line -> List.of(line.split(" ", -1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(advice));
        CommandRun plan = cluster.run(command.subList(1, command.size()).toArray(String[]::new));
        assertThat(plan.code()).as("%s", plan).isZero();
        CommandRun apply = cluster.run("apply", "back.yaml", "--approve", PlanFiles.readId(cluster.file("back.yaml")));
        assertThat(apply.code()).as("%s", apply).isZero();
        assertThat(apply.err()).doesNotContain("lost all replicas", "partly applied");
        cluster.assertIntact();
        assertThat(cluster.run("status", Operator.TOPOLOGY).out()).doesNotContain("half applied");
        Files.delete(cluster.file(Operator.PLAN + ".journal.jsonl"));
    }
}
