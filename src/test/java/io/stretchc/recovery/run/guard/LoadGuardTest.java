package io.stretchc.recovery.run.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.SimulatedRun;
import org.junit.jupiter.api.Test;

class LoadGuardTest {
    @Test
    void noServerRestartsOnceItWouldNotLoadAStream() {
        PlannedScenario planned = PlannedScenario.of("upgrade", "2.12.15");
        String limited = UnreachableServerFixtures.text("[us, emea]")
                .replace("  - name: APP\n", "  - name: APP\n    extra: { jetstream: { max_bytes_required: true } }\n");
        var run = new SimulatedRun(
                new PlannedScenario("upgrade", planned.start(), Topologies.resolve(limited), planned.plan()));
        var engine = new Engine(run.setup(), Progress.of(run.cluster().journal), Runnable::run);

        assertThatThrownBy(() -> engine.run(null)).isInstanceOfSatisfying(ApplyFailure.class, failure -> {
            assertThat(failure.failureReason()).contains(ApplyFailure.Reason.RESTART_WOULD_NOT_LOAD);
            assertThat(failure.getMessage()).contains("`APP/foo`", "max_bytes");
        });
        // The servers without a replica may have been upgraded before.
        assertThat(run.doneSteps()).noneMatch(step -> step.matches(".*upgrade-(us_1|us_2|emea_1)-.*"));
    }
}
