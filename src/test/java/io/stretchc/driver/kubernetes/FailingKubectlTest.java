package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.driver.FailingCallsContract;
import io.stretchc.driver.SimulatedServers;
import io.stretchc.recovery.run.Driver.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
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

    @Test
    void aLostSiteThatRejectsChangesStopsAFailoverOnlyWhileItsServersRun() {
        var cluster = new ExampleCluster();
        cluster.kubernetes.makeReadOnly("east");
        assertThat(fenceEast(cluster)).isInstanceOf(Outcome.Failed.class);

        cluster.kubernetes.crash("east");
        assertThat(fenceEast(cluster))
                .isInstanceOf(Outcome.Acted.class)
                .asString()
                .contains("`east-2` are not fenced yet", "database space exceeded");
        assertThat(cluster.kubernetes.secretOf("west").get(PodLayout.LOSS_RECORD))
                .contains("east-0 ");
    }

    @Test
    void aLostSiteStartsOnlyWhenEverySurvivingPodKnowsOfItsReturn() {
        var cluster = new ExampleCluster();
        assertThat(fenceEast(cluster)).isInstanceOf(Outcome.Acted.class);
        cluster.kubernetes.freezeFiles("west-1");

        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(cluster.rebuild("east-0"))
                    .isInstanceOf(Outcome.Failed.class)
                    .asString()
                    .contains("pod `west-1`");
            assertThat(cluster.installedLimit("east-0")).isZero();
        }
    }

    @Test
    void aLostSiteDoesNotStartWhileTheSurvivorsCannotBeTold() {
        var cluster = new ExampleCluster();
        assertThat(fenceEast(cluster)).isInstanceOf(Outcome.Acted.class);
        cluster.kubernetes.cutOff("west");

        assertThat(cluster.rebuild("east-0"))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("`west-0`");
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
