package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the scenarios of {@code stretchc drill} in which no site is lost, each under load and on at least one version. */
@Tag("long")
final class MaintenanceDrillIT {
    private static final int FIRST_PORT = 25_500;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @ParameterizedTest
    @CsvSource({
        "fallback, 2.10.27, 2",
        "replace, 2.15.4, 1",
        "readmit, 2.10.27, 1",
        "purge, 2.12.15, 1",
        "upgrade, 2.12.15, 1",
        "evacuate, 2.10.27, 2",
        "evacuate, 2.15.4, 2",
        "shrink, 2.12.15, 2",
        "retag, 2.12.15, 1",
        "move-site, 2.10.27, 1",
        "third-site, 2.12.15, 1",
        "rename, 2.12.15, 1",
        "scaled-down, 2.15.4, 2",
        "rollback, 2.12.15, 1",
        "rotate-ca, 2.12.15, 3"
    })
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aMaintenanceDrillLosesNoAcknowledgedMessage(String scenario, String version, int plans) throws Exception {
        assertDrillLosesNothing(scenario, version, plans);
    }

    private void assertDrillLosesNothing(String scenario, String version, int plans) throws Exception {
        JsonNode report = new DrillRunner(home, FIRST_PORT).run(scenario, version);

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("technique").asText()).isEqualTo("none needed");
        assertThat(report.path("rpo").path("lost").asLong(-1)).isZero();
        List<String> applied = report.path("applied")
                .valueStream()
                .map(plan -> plan.path("scenario").asText())
                .toList();
        assertThat(applied).hasSizeBetween(plans, plans + 1);
        // Elections decide whether a last plan has to move leaders back to their preferred site.
        assertThat(applied.subList(plans, applied.size())).isSubsetOf("home");
    }

    @Test
    @EnabledIf("io.stretchc.lab.process.Lab#canFill")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aServerWithAFullDiskKeepsItsStore() throws Exception {
        assertDrillLosesNothing("disk-full", "2.10.27", 0);
    }
}
