package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.run.watch.HaltWatch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HaltWatchTest {
    @Test
    void aStreamThatOnlyASuccessorGivesUpIsAViolationWithoutAnyHealthReport() {
        var run = SimulatedRun.of("recover", "2.10.27");
        Plan plan = run.scenario().plan();
        var task = new OwnerTask("foo", OwnerTask.State.UNAVAILABLE, "It has halted.", List.of());
        var successor = new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                plan.consumers(),
                plan.messageEffects(),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps(),
                List.of(new PlanAccount("APP", "", /* lacksCredentials= */ false, List.of(task))),
                plan.limits());
        ClusterFixture cluster = ClusterFixture.healthy();
        var watch = new HaltWatch(run.setup());
        assertThat(watch.findViolations(successor, cluster.snapshot())).isEmpty();

        cluster.stream("foo").leader = null;

        assertThat(watch.findViolations(successor, cluster.snapshot()))
                .singleElement()
                .asString()
                .contains("IV204", "no leader");
        assertThat(new HaltWatch(run.setup(successor)).findViolations(successor, cluster.snapshot()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2.12.15, 0", "2.14.11, 1"})
    void onlyServersThatCanHaltAreAsked(String version, int violations) {
        var run = SimulatedRun.of("recover", "2.10.27");
        ClusterFixture cluster = Tenants.healthy(version);
        List.copyOf(cluster.stream("foo").members).forEach(server -> cluster.rejecting("foo", server));
        cluster.stream("foo").leader = null;

        assertThat(new HaltWatch(run.setup()).findViolations(run.scenario().plan(), cluster.snapshot()))
                .hasSize(violations);
    }
}
