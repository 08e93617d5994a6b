package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kills {@code apply} with SIGKILL during each call and after each completed step of one recovery. */
@DisabledOnOs(OS.WINDOWS)
@Tag("failover")
final class KilledApplyIT {
    private static final int PORTS = 17_600;

    @ParameterizedTest
    @CsvSource("2.10.27, 'emea_1,emea_2,emea_3'")
    @Tag("slow")
    void aRecoveryFinishesAlthoughApplyIsKilledAtEveryStep(String version, String members, @TempDir Path home)
            throws Exception {
        recoverWithKills(version, members, home);
    }

    @ParameterizedTest
    @CsvSource({"2.12.15, 'emea_1,emea_2,emea_3,us_1,us_2,us_3'", "2.15.4, 'emea_1,emea_2,emea_3'"})
    @Tag("long")
    void aRecoveryFinishesAlthoughApplyIsKilledAtEveryStepOnNewerVersions(
            String version, String members, @TempDir Path home) throws Exception {
        recoverWithKills(version, members, home);
    }

    private static void recoverWithKills(String version, String members, Path home) throws Exception {
        try (var lab = SiteLossLab.up(home, PORTS, version)) {
            lab.loseSiteAndPlan();
            var reached = new HashSet<String>();
            int kills = 0;
            while (true) {
                Process apply = lab.startApply();
                if (!tryKillAtNextMilestone(apply, lab, reached)) {
                    assertThat(apply.exitValue())
                            .as(Files.readString(lab.applyOutput()))
                            .isZero();
                    break;
                }
                kills++;
            }
            int steps = lab.journalEntries().get(0).path("steps").asInt();
            assertThat(new HashSet<>(lab.journalEvents("done"))).hasSize(steps);
            assertThat(kills).as("kills").isGreaterThanOrEqualTo(steps);
            assertThat(lab.journalEvents("run").size())
                    .as("runs")
                    .isBetween(kills, kills + 1); // After a kill at the very end, no further run is journaled.
            lab.assertRecovered(List.of(members.split(",", -1)));
        }
    }

    /**
     * Kills {@code apply} as soon as it journals a call or a completed step that no earlier run reached.
     *
     * @return false if it exited first
     */
    private static boolean tryKillAtNextMilestone(Process apply, SiteLossLab lab, Set<String> reached)
            throws Exception {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> !apply.isAlive() || readMilestones(lab).stream().anyMatch(m -> !reached.contains(m)));
        boolean killed = apply.isAlive();
        apply.destroyForcibly();
        assertThat(apply.waitFor(3, TimeUnit.MINUTES)).isTrue();
        reached.addAll(readMilestones(lab));
        return killed;
    }

    private static Set<String> readMilestones(SiteLossLab lab) throws IOException {
        var milestones = new HashSet<String>();
        for (JsonNode entry : lab.journalEntries()) {
            String event = entry.path("event").asText();
            if (event.equals("done") || event.equals("call")) {
                milestones.add(event + " " + entry.path("step").asText());
            }
        }
        return milestones;
    }
}
