package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Main;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process driver starts a server again as it was, or does not stop it. */
final class ProcessRestartIT {
    private static final int FIRST_PORT = 30_150;

    @Test
    void serversKeepTheirStoresAndVariablesOrAreNotStopped(@TempDir Path home) throws Exception {
        Map<String, String> onlyOfServers = Map.of("STORE_KEY", "only-the-servers-have-this-0123456789");
        try (var cluster = new EditedCluster(
                home, "2.15.4", FIRST_PORT, "jetstream: { key: { env: STORE_KEY } }", onlyOfServers)) {
            restartFromAnotherDirectory(cluster);
            refuseAMissingVariable(cluster);
            cluster.environment.putAll(onlyOfServers);
            refuseAReturnWithoutTheStore(cluster);
        }
    }

    private static void restartFromAnotherDirectory(EditedCluster cluster) throws IOException {
        Map<String, List<ProcessHandle>> before = cluster.processes();
        cluster.plan("--restart");
        Path elsewhere = Files.createDirectory(cluster.file("elsewhere"));
        CommandRun apply = cluster.runProgram(Lists.concat(
                List.of("env", "-C", elsewhere.toString()),
                Operator.java(
                        Main.class,
                        List.of(
                                "apply",
                                "../" + Operator.PLAN,
                                "--yes",
                                "--topology",
                                "../" + Operator.TOPOLOGY,
                                "--out",
                                "../out"))));
        assertThat(apply.code()).as("%s", apply).isZero();
        assertThat(cluster.findRestarted(before)).isEqualTo(EditedCluster.SERVERS);
        assertThat(elsewhere).isEmptyDirectory();
        cluster.assertIntact();
    }

    private static void refuseAMissingVariable(EditedCluster cluster) throws IOException {
        Map<String, List<ProcessHandle>> before = cluster.processes();
        cluster.change(Map.of("[{ user: app,", "[{ user: new, password: { env: FORGOTTEN } }, { user: app,"));
        cluster.plan("--from", EditedCluster.PREVIOUS);
        assertRefused(cluster, "FORGOTTEN");
        assertThat(cluster.findRestarted(before)).isEmpty();
        cluster.revert();
    }

    private static void refuseAReturnWithoutTheStore(EditedCluster cluster) throws IOException {
        cluster.processesOf("n1").forEach(ProcessHandle::destroy);
        await().until(() -> cluster.processesOf("n1").isEmpty());
        Files.move(cluster.file("data/n1"), cluster.file("data/aside"));
        cluster.plan("--unavailable", "n1");
        assertRefused(cluster, "must start with its data");
        assertThat(cluster.processesOf("n1")).isEmpty();

        Files.move(cluster.file("data/aside"), cluster.file("data/n1"));
        cluster.apply();
        cluster.assertIntact();
    }

    private static void assertRefused(EditedCluster cluster, String cause) throws IOException {
        for (CommandRun apply : List.of(cluster.tryApply("--dry-run"), cluster.tryApply())) {
            assertThat(apply.code()).as("%s", apply).isEqualTo(ExitCode.REFUSED.number());
            assertThat(apply.err()).contains(cause);
        }
    }
}
