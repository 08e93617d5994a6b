package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.driver.FailingCallsContract;
import io.stretchc.driver.SimulatedServers;
import io.stretchc.recovery.run.Driver.Outcome;
import org.junit.jupiter.api.Test;

class FailingKubectlTest extends FailingCallsContract {
    @Override
    protected SimulatedServers deploy() {
        return new ExampleCluster();
    }

    @Test
    void aFailoverNamesTheServersOfAnUnreachableSiteAsNotFenced() {
        var cluster = new ExampleCluster();
        cluster.kubernetes.cutOff("east");

        Outcome outcome = cluster.apply(
                "plan", SimulatedServers.FIRST_LIMIT, driver -> driver.fence(ExampleCluster.failoverFromEast()));

        assertThat(outcome)
                .isInstanceOf(Outcome.Acted.class)
                .asString()
                .contains("`east-0`", "`east-2` are not fenced yet");
    }
}
