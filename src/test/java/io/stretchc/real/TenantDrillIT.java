package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drills in operator mode, with credentials for the system account and one tenant. */
@Tag("long")
@Tag("heavy")
final class TenantDrillIT {
    private static final int FIRST_PORT = 26_300;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void tenantsWithHundredsOfStreamsLoseOnlyWhatThePlansName(String version) throws Exception {
        int tenants = 10;
        int streams = 500;
        String size = String.valueOf(streams);
        JsonNode report = new DrillRunner(home, FIRST_PORT)
                .run("tenants", version, "--tenants", String.valueOf(tenants), "--streams", size, "--consumers", size)
                .path("tenants");

        assertThat(report.path("tenants").asInt()).isEqualTo(tenants);
        assertThat(report.path("tenants_with_credentials").asInt()).isOne();
        JsonNode steps = report.path("steps");
        assertThat(steps.findValuesAsText("event"))
                .containsExactly("created", "lost", "failed_over", "restored", "lost", "failed_over");
        assertThat(steps.path(0).path("writable").asInt()).isEqualTo(streams);
        assertThat(steps.path(1).findValuesAsText("cause")).contains("no_replica", "no_quorum_without_credentials");
        assertThat(steps.path(2).path("writable").asInt())
                .isGreaterThan(steps.path(1).path("writable").asInt());
        assertThat(steps.path(2).path("messages").path("lost").asInt()).isPositive();
        assertThat(steps.path(2).path("positions").path("lost").asInt()).isPositive();
        assertThat(steps.path(3).path("spread").path("again").asInt()).isPositive();
    }
}
