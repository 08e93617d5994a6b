package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@code stretchc drill} under load and with its applications: the loss and failback of a site with each technique for regaining the quorum,
 * and other losses of servers. {@link MaintenanceDrillIT} has the remaining scenarios.
 */
@Tag("failover")
final class DrillIT {
    private static final int FIRST_PORT = 17_500;

    /** Identifies the chart of what clients waited for, which only the report of a recovery has. */
    private static final String WAIT_CHART = "viewBox=\"0 0 680 54\"";

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @ParameterizedTest
    @CsvSource("2.15.4, rescue")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aLostSiteIsRecoveredAndFailsBack(String version, String technique) throws Exception {
        assertRecoveryDrillPasses(version, technique);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.12.8, new servers", "2.12.15, stand-ins"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aLostSiteIsRecoveredAndFailsBackOnOlderVersions(String version, String technique) throws Exception {
        assertRecoveryDrillPasses(version, technique);
    }

    /** The storage type of a stream cannot change on this version, so {@code plan} refuses while the servers run. */
    @Tag("long")
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void aDrillThatFailsKeepsTheServerLogs() throws Exception {
        String topology = Files.readString(Path.of("topologies/stretch.yaml"));
        Path changed = Files.writeString(
                home.resolve("changed.yaml"), topology.replace("name: foo,", "name: foo, storage: memory,"));

        CommandRun drill = new DrillRunner(home, FIRST_PORT)
                .runUnchecked(
                        List.of("--to", changed.toString(), "--ports", Integer.toString(FIRST_PORT), "--rate", "50"));

        assertThat(drill.code()).as(drill.err()).isEqualTo(5);
        assertThat(home.resolve("out/server-STRETCH-servers-us_1.log"))
                .content()
                .contains("Server is ready");
    }

    private void assertRecoveryDrillPasses(String version, String technique) throws Exception {
        JsonNode report = new DrillRunner(home, FIRST_PORT).run("recover", version);

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("technique").asText()).isEqualTo(technique);
        assertThat(report.path("rto").path("every_stream_back").asBoolean()).isTrue();
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
        assertThat(report.path("streams"))
                .hasSize(5)
                .allSatisfy(s -> assertThat(s.path("acked").asLong()).isGreaterThan(50));
        assertThat(report.path("stages").findValuesAsText("name")).contains("check contents");
        assertThat(report.path("applications"))
                .hasSize(4)
                .allSatisfy(a -> assertThat(a.path("succeeded").asLong()).isGreaterThan(2));
        assertThat(Files.readString(home.resolve("out/report.html"), StandardCharsets.UTF_8))
                .contains("passed", WAIT_CHART, "<h2>Applications</h2>");
    }

    /**
     * The round trip is 80 ms, and writers in both sites publish to each stream twenty times a second. Each plan must
     * finish in its first attempt.
     */
    @ParameterizedTest
    @CsvSource({"recover, 2.12.15, 2", "retag, 2.15.4, 1"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Tag("long")
    void plansFinishInOneAttemptBetweenDistantSites(String scenario, String version, int plans) throws Exception {
        NetworkAssumptions.assumeDistance();

        JsonNode report = new DrillRunner(home, FIRST_PORT)
                .runWithOptions(
                        scenario, version, List.of("--netns", "--delay", "40ms", "--jitter", "5ms", "--rate", "200"));

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(plans);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.9.10", "2.15.4"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aLostSiteIsRebuiltUnderItsOldNames(String version) throws Exception {
        JsonNode report = new DrillRunner(home, FIRST_PORT).run("same-names", version);

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
    }

    @Tag("long")
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aStreamWithFiveReplicasRegainsThemAfterASiteLoss() throws Exception {
        JsonNode report = new DrillRunner(home, FIRST_PORT).run("five-replicas", "2.15.4");

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
    }

    /** The meta group keeps its quorum, and a stream is left with one of three replicas. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.12.15", "2.15.4"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void lostServersOfBothSitesAreRecovered(String version) throws Exception {
        JsonNode report = new DrillRunner(home, FIRST_PORT).run("recover", version, "--lost", "emea_1,us_1");

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("technique").asText()).isEqualTo("none needed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
    }
}
