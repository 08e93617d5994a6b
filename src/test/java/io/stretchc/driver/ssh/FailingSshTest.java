package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.driver.CallFaults.Fault;
import io.stretchc.driver.FailingCallsContract;
import io.stretchc.driver.SimulatedServers;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import io.stretchc.recovery.steps.RebootHost;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class FailingSshTest extends FailingCallsContract {
    @Override
    protected SimulatedServers deploy() {
        return new SimulatedHosts();
    }

    @ParameterizedTest
    @EnumSource
    void aHostRebootsExactlyOnceAndItsServerRuns(Fault fault) {
        var reboot = new RebootHost(cluster().serversOfEast().subList(0, 1));

        failEachCall(fault, OLD_LIMIT, driver -> driver.reboot(reboot), outcome -> {
            int boots = ((SimulatedHosts) cluster()).host(reboot.host()).boots;
            if (outcome instanceof Outcome.Acted) {
                assertThat(List.of(boots, runningLimit())).containsExactly(1, OLD_LIMIT);
            } else if (outcome.toString().contains("was not rebooted")) {
                assertThat(List.of(boots, runningLimit())).containsExactly(0, OLD_LIMIT);
            }
        });
    }

    @Test
    void aLostHostWithAReadOnlyDiskDoesNotStopAFailover() {
        host("east-1").isReadOnly = true;

        assertThat(fenceEast(Cause.FAILOVER))
                .isInstanceOf(Outcome.Acted.class)
                .asString()
                .contains("`east-1` is not fenced yet");
        assertThat(host("west-0").losses).containsOnlyKeys("east-0", "east-1", "east-2", "site@east");
        assertThat(fenceEast(Cause.RETURNED)).isInstanceOf(Outcome.Failed.class);
    }

    @Test
    void aLostServerThatCannotBeStoppedStopsAFailover() {
        host("east-1").isStuck = true;

        assertThat(fenceEast(Cause.FAILOVER)).isInstanceOf(Outcome.Failed.class);
    }

    @Test
    void aSurvivorThatCannotRecordTheLossStopsAFailover() {
        host("west-0").isReadOnly = true;

        assertThat(fenceEast(Cause.FAILOVER)).isInstanceOf(Outcome.Failed.class);
    }

    private SimulatedHost host(String name) {
        return ((SimulatedHosts) cluster()).host(name);
    }

    private Outcome fenceEast(Cause cause) {
        var action = new FenceServers(cluster().serversOfEast(), cause);
        return cluster().apply("plan", OLD_LIMIT, driver -> driver.fence(action));
    }
}
