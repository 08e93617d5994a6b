package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code status}, {@code verify} and {@code ok-to-stop} on a real cluster, before and after the loss of a site.
 */
final class StatusIT {
    private static final int PORTS = 170;

    @ParameterizedTest
    @ValueSource(strings = "2.15.1")
    @Tag("long")
    void statusFollowsAClusterThroughASiteLossAndARescue(String version, @TempDir Path home) throws Exception {
        try (var observed = ObservedCluster.boot(version, home, PORTS);
                var view = SystemView.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("admin", "stretch")
                        .build());
                var user = TestClient.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("acc1", "stretch")
                        .build())) {
            observed.cluster().awaitMetaGroup(view, ObservedCluster.SERVERS);
            TestStreams.createReplicated(user, "foo", "ha:1");
            String topology = observed.topology().toString();

            await().untilAsserted(() -> {
                CommandRun healthy = status(topology, "--exit-code");
                assertThat(healthy.out()).contains("healthy: 6 of 6 servers answer");
                assertThat(healthy.code()).isZero();
            });

            CommandRun stop = okToStop(topology, "us_1");
            assertThat(stop.out()).startsWith("yes: `us_1` can be stopped now");
            assertThat(stop.code()).isZero();
            CommandRun two = okToStop(topology, "us_1", "us_2");
            assertThat(two.out()).contains("The stream `foo` of `acc1` would keep 1 of 3 members");
            assertThat(two.code()).isEqualTo(3);
            assertThat(okToStop(topology, "us_1", "--then").code()).isZero();
            assertThat(run("simulate", topology, "--live", "--lose", "us_1,us_2")
                            .out())
                    .contains("foo of acc1  no quorum, 1 of 3 left");

            String declared = declareVersion(version, observed.topology());
            Path before = home.resolve("before.json");
            awaitVerified(declared, view, user);
            assertThat(run("observe", topology, "-o", before.toString()).code()).isZero();
            assertThat(run("verify", declared, "--since", before.toString()).out())
                    .contains("holds   IV302", "holds   IV303");

            for (String name : List.of("us_1", "us_2", "us_3")) {
                observed.cluster().kill(name);
            }
            CommandRun lost = status(topology);
            assertThat(lost.code()).isZero();
            assertThat(lost.out())
                    .contains("no meta quorum: 3 of 6 members answer, 4 are needed")
                    .contains("us    0 of 3  preferred for the meta leader, no server answers")
                    .contains("stretchc plan --lost us " + topology);
            assertThat(status(topology, "--exit-code").code()).isEqualTo(3);
            assertThat(okToStop(topology, "emea_1").out()).contains("The meta group has no leader.");
            CommandRun broken = run("verify", declared, "--since", before.toString());
            assertThat(broken.code()).isEqualTo(3);
            assertThat(broken.out())
                    .contains("broken  IV106", "These servers did not answer: `us_1`, `us_2`, `us_3`.")
                    .contains("broken  IV204", "1 of 3 replicas answers (`emea_1` with 0 messages), 2 are needed")
                    .contains("holds   IV302");

            assertStateAfterForcedQuorum(version, observed, view);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27"})
    void statusFollowsAClusterThroughASiteLossAndAnArbiterStart(String version, @TempDir Path home) throws Exception {
        statusFollowsAClusterThroughASiteLossAndARescue(version, home);
    }

    /** Regains the quorum with a rescue or an arbiter, depending on the version, and checks the reported state. */
    private static void assertStateAfterForcedQuorum(String version, ObservedCluster observed, SystemView view)
            throws Exception {
        String topology = observed.topology().toString();
        boolean rescue = version.equals("2.15.1");
        if (!rescue) {
            observed.cluster().start("arbiters/emea_4.conf");
        }
        await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            if (rescue) {
                view.requestAll("$JS.API.META.RESCUE", "{\"quorum_needed\":3}");
            }
            assertThat(status(topology).out())
                    .contains(
                            rescue
                                    ? "rescued: streams can be managed for at most 5 more minutes"
                                    : "restoring: 3 of 6 servers answer, ");
        });
        assertThat(run("verify", topology).out()).contains(rescue ? "broken  IV104" : "broken  IV102");
    }

    @Test
    void statusWarnsOfMixedVersions(@TempDir Path home) throws Exception {
        try (var observed = ObservedCluster.boot("2.10.27", home, PORTS);
                var view = SystemView.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("admin", "stretch")
                        .build())) {
            observed.cluster().awaitMetaGroup(view, ObservedCluster.SERVERS);
            observed.cluster().kill("us_3");
            Path compiled = home.resolve("out/STRETCH");
            try (var newer = RealServer.start(Binaries.of("2.12.15"), compiled, "servers/us_3.conf", home, Map.of())) {
                await().untilAsserted(() -> assertThat(
                                status(observed.topology().toString()).out())
                        .contains("6 of 6 servers answer")
                        .contains("these servers run others: `us_3 2.12.15`."));
                assertThat(newer.isAlive()).isTrue();
                assertThat(run("verify", observed.topology().toString()).out())
                        .contains("broken  IV107", "`us_3 2.12.15`");
            }
        }
    }

    /** Writes a copy of the topology that declares the running version. */
    private static String declareVersion(String version, Path topology) throws IOException {
        Path other = topology.resolveSibling("declared.yaml");
        Files.writeString(
                other, Files.readString(topology).replace("server_version: 2.10.27", "server_version: " + version));
        return other.toString();
    }

    /**
     * Waits until {@code verify} passes. Leaders that were elected outside their preferred site are asked to step down.
     */
    private static void awaitVerified(String topology, SystemView view, TestClient user) {
        await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            CommandRun run = run("verify", topology);
            if (run.out().contains("meta group: `emea_")) {
                view.requestAll("$JS.API.META.LEADER.STEPDOWN", "");
            }
            if (run.out().contains("stream acc1/foo: `emea_")) {
                user.connection().request("$JS.API.STREAM.LEADER.STEPDOWN.foo", new byte[0], Duration.ofSeconds(5));
            }
            assertThat(run.code()).as(run.out() + run.err()).isZero();
            assertThat(run.out()).contains("0 broken", "holds   IV108", "holds   IV201", "holds   IV209");
        });
    }

    private static CommandRun status(String topology, String... more) {
        return run("status", topology, more);
    }

    private static CommandRun okToStop(String topology, String... servers) {
        var arguments = new ArrayList<>(List.of("ok-to-stop"));
        arguments.addAll(List.of(servers));
        arguments.add(topology);
        return CommandRun.run(ObservedCluster.ENVIRONMENT, arguments.toArray(String[]::new));
    }

    private static CommandRun run(String command, String topology, String... more) {
        var arguments = new ArrayList<>(List.of(command, topology));
        arguments.addAll(List.of(more));
        return CommandRun.run(ObservedCluster.ENVIRONMENT, arguments.toArray(String[]::new));
    }
}
