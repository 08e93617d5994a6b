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
    void aFailoverAwaitsTheLossRecordInEverySurvivingPod() {
        var cluster = new ExampleCluster();
        cluster.kubernetes.freezeFiles("east-1");
        assertThat(fenceEast(cluster)).isInstanceOf(Outcome.Acted.class);

        cluster.kubernetes.freezeFiles("west-1");
        assertThat(fenceEast(cluster))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("pod `west-1`");
    }

    private static Outcome fenceEast(ExampleCluster cluster) {
        return cluster.apply(
                "plan", SimulatedServers.FIRST_LIMIT, driver -> driver.fence(ExampleCluster.failoverFromEast()));
    }

    @Test
    void aFailoverNamesTheServersOfAnUnreachableSiteAsNotFenced() {
        var cluster = new ExampleCluster();
        cluster.kubernetes.cutOff("east");

        assertThat(fenceEast(cluster))
                .isInstanceOf(Outcome.Acted.class)
                .asString()
                .contains("`east-0`", "`east-2` are not fenced yet");
    }
}
