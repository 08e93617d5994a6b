package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.driver.CallFaults.Fault;
import io.stretchc.driver.FailingCallsContract;
import io.stretchc.driver.SimulatedServers;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.RebootHost;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
}
