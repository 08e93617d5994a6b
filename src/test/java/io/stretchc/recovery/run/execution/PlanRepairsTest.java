package io.stretchc.recovery.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.SimulatedRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanRepairsTest {
    @ParameterizedTest
    @CsvSource({"purge, 2.12.15, lead-meta-away, emea_4", "refill, 2.15.3, lead-meta, us_1"})
    void theMetaLeadershipLeavesAServerAgainThatIsAboutToLeaveOrStop(
            String scenario, String version, String move, String winner) throws Exception {
        var run = SimulatedRun.of(scenario, version);
        run.runUntil(move);
        run.cluster().elects(winner);

        assertEndsAfterRepeatingTheMove(run);
    }

    /** Only a restarted meta leader admits removed names. */
    @Test
    void theMetaLeadershipReturnsWhileAStartedServerWaitsForItsAdmission() throws Exception {
        var run = SimulatedRun.of("readmit", "2.10.27");
        run.runUntil("lead-meta-emea_2");
        run.cluster().beforeCall = () -> {
            run.cluster().elects("emea_3");
            run.cluster().beforeCall = () -> {};
        };

        assertEndsAfterRepeatingTheMove(run);
    }

    private static void assertEndsAfterRepeatingTheMove(SimulatedRun run) throws Exception {
        run.runToEnd();

        assertThat(run.violations()).isEmpty();
        assertThat(run.cluster().journal)
                .anyMatch(entry -> entry instanceof Entry.RepairCall call
                        && call.repair().equals(new RepairKind("repeat_leader_move")));
    }
}
