package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code status}, {@code verify} and {@code ok-to-stop} on a real cluster, before and after the loss of a site.
 */
@Tag("long")
@Tag("settings")
final class StatusIT {
    private static final int PORTS = 170;

    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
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
                assertThat(healthy.json().path("state").asText())
                        .as(healthy.out())
                        .isEqualTo("healthy");
                assertThat(Reports.reachableServers(healthy.json())).hasSize(6);
                assertThat(healthy.code()).isZero();
            });

            CommandRun stop = okToStop(topology, "us_1");
            assertThat(stop.json().path("ok_to_stop").asBoolean())
                    .as(stop.out())
                    .isTrue();
            assertThat(stop.code()).isZero();
            CommandRun two = okToStop(topology, "us_1", "us_2");
            assertThat(Reports.find(two.json().path("obstacles"), "subject", "stream acc1/foo")
                            .path("kind")
                            .asText())
                    .isEqualTo("no_quorum");
            assertThat(two.code()).isEqualTo(3);
            assertThat(okToStop(topology, "us_1", "--then").code()).isZero();
            JsonNode simulated = run("simulate", topology, "--live", "--lose", "us_1,us_2", "--format", "json")
                    .json();
            JsonNode foo = Reports.find(simulated.at("/losses/0/harmed"), "name", "foo");
            assertThat(foo.path("fate").asText()).isEqualTo("no_quorum");
            assertThat(foo.path("left").asInt()).isEqualTo(1);

            String declared = declareVersion(version, observed.topology());
            Path before = home.resolve("before.json");
            awaitVerified(declared, view, user);
            assertThat(run("observe", topology, "-o", before.toString()).code()).isZero();
            assertThat(verify(declared, "--since", before.toString()).holding()).contains("IV302", "IV303");

            for (String name : List.of("us_1", "us_2", "us_3")) {
                observed.cluster().kill(name);
            }
            CommandRun lost = status(topology);
            assertThat(lost.code()).isZero();
            assertSiteLossReported(lost.json(), topology);
            assertThat(status(topology, "--exit-code").code()).isEqualTo(3);
            assertThat(Reports.texts(okToStop(topology, "emea_1").json().path("obstacles"), "kind"))
                    .contains("no_meta_leader");
            VerifyReport report = verify(declared, "--since", before.toString());
            assertThat(report.run().code()).isEqualTo(3);
            assertThat(report.evidence("IV106")).contains("`us_1`", "`us_2`", "`us_3`");
            assertThat(report.evidence("IV204")).contains("`emea_1`");
            assertThat(report.broken()).doesNotContain("IV302");
            // Without a meta leader, no account can be listed, so the result is unknown.
            assertThat(report.holding()).doesNotContain("IV302");

            assertStateAfterForcedQuorum(version, observed, view);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27"})
    void statusFollowsAClusterThroughASiteLossAndAnArbiterStart(String version, @TempDir Path home) throws Exception {
        statusFollowsAClusterThroughASiteLossAndARescue(version, home);
    }

    private static void assertSiteLossReported(JsonNode status, String topology) {
        assertThat(status.path("state").asText()).isEqualTo("no meta quorum");
        assertThat(status.at("/meta/live").asInt()).isEqualTo(3);
        assertThat(status.at("/meta/size").asInt()).isEqualTo(6);
        assertThat(status.at("/meta/needed").asInt()).isEqualTo(4);
        JsonNode us = Reports.find(status.path("sites"), "name", "us");
        assertThat(us.required("answering").asInt()).isZero();
        assertThat(us.path("preferred").asBoolean()).isTrue();
        assertThat(Reports.find(status.path("next"), "kind", "plan_lost")
                        .path("command")
                        .asText())
                .startsWith("stretchc plan --lost us " + topology);
    }

    /** Regains the quorum with a rescue or an arbiter, depending on the version, and checks the reported state. */
    private static void assertStateAfterForcedQuorum(String version, ObservedCluster observed, SystemView view)
            throws Exception {
        String topology = observed.topology().toString();
        boolean rescue = version.equals("2.15.4");
        if (!rescue) {
            observed.cluster().start("arbiters/emea_4.conf");
        }
        await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            if (rescue) {
                view.requestAll("$JS.API.META.RESCUE", "{\"quorum_needed\":3}");
            }
            assertThat(status(topology).json().path("state").asText()).isEqualTo(rescue ? "rescued" : "restoring");
        });
        assertThat(verify(topology).broken()).contains(rescue ? "IV104" : "IV102");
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
                await().untilAsserted(() -> {
                    JsonNode status = status(observed.topology().toString()).json();
                    assertThat(Reports.reachableServers(status)).hasSize(6);
                    assertThat(status.path("warnings").toString()).contains("`us_3 2.12.15`");
                });
                assertThat(newer.isAlive()).isTrue();
                assertThat(verify(observed.topology().toString()).evidence("IV107"))
                        .contains("`us_3 2.12.15`");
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
            VerifyReport report = verify(topology);
            List<String> misplaced = report.subjects("IV208");
            if (misplaced.contains("meta group")) {
                view.requestAll("$JS.API.META.LEADER.STEPDOWN", "");
            }
            if (misplaced.contains("stream acc1/foo")) {
                user.connection().request("$JS.API.STREAM.LEADER.STEPDOWN.foo", new byte[0], Duration.ofSeconds(5));
            }
            assertThat(report.run().code()).as("%s", report).isZero();
            assertThat(report.broken()).isEmpty();
            assertThat(report.holding()).contains("IV108", "IV201", "IV209");
        });
    }

    private static CommandRun status(String topology, String... more) {
        return run("status", topology, withJsonFormat(more));
    }

    private static VerifyReport verify(String topology, String... more) {
        return new VerifyReport(run("verify", topology, withJsonFormat(more)));
    }

    private static String[] withJsonFormat(String... options) {
        return Stream.concat(Stream.of(options), Stream.of("--format", "json")).toArray(String[]::new);
    }

    private static CommandRun okToStop(String topology, String... servers) {
        var arguments = new ArrayList<>(List.of("ok-to-stop"));
        arguments.addAll(List.of(servers));
        arguments.addAll(List.of(topology, "--format", "json"));
        return CommandRun.run(ObservedCluster.ENVIRONMENT, arguments.toArray(String[]::new));
    }

    private static CommandRun run(String command, String topology, String... more) {
        var arguments = new ArrayList<>(List.of(command, topology));
        arguments.addAll(List.of(more));
        return CommandRun.run(ObservedCluster.ENVIRONMENT, arguments.toArray(String[]::new));
    }
}
