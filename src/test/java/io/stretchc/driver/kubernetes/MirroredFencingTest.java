package io.stretchc.driver.kubernetes;

import static io.stretchc.driver.kubernetes.MirroredExample.EAST;
import static io.stretchc.driver.kubernetes.MirroredExample.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.recovery.run.Driver.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The loss and the return of the mirrored site east. */
class MirroredFencingTest {
    private static final List<String> EAST_PODS = List.of("east-0", "east-1", "east-2");

    private final MirroredExample sites = new MirroredExample();

    @Test
    void theOtherSiteRecordsTheLossWithoutTheApiOfTheLostOne() {
        sites.kubernetes.cutOff("east");

        assertThat(sites.fenceEast())
                .isInstanceOf(Outcome.Acted.class)
                .asString()
                .contains("not fenced yet");

        assertThat(recordOfWest()).contains(EAST_PODS);
    }

    @Test
    void theApiOfTheLostSiteSufficesToFenceIt() {
        sites.kubernetes.cutOff("west");

        assertThat(sites.fenceEast()).isInstanceOf(Outcome.Acted.class);

        assertThat(EAST_PODS).allMatch(pod -> sites.file(EAST, pod + ".conf").isEmpty());
    }

    @Test
    void aFailoverStopsIfNeitherApiIsReachable() {
        sites.kubernetes.cutOff("east");
        sites.kubernetes.cutOff("west");

        assertThat(sites.fenceEast()).isInstanceOf(Outcome.Failed.class);
    }

    @Test
    void aFailoverAwaitsTheRecordInEveryPodOfTheOtherSite() {
        sites.kubernetes.freezeFiles("west-1");

        assertThat(sites.fenceEast())
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("delete pod west-1");
    }

    @Test
    void onlyServersThatStillRunAreStoppedWithoutLameDuckMode() {
        sites.kubernetes.crash("east-1");

        assertThat(sites.fenceEast()).isInstanceOf(Outcome.Acted.class);

        assertThat(sites.kubernetes.podsStoppedAtOnce()).containsExactlyInAnyOrder("east-0", "east-2");
    }

    @Test
    void aFencedSiteIsUnreachableWhileItsPodsAreGone() {
        var unused = sites.fenceEast();
        sites.kubernetes.removePod("east-2");

        try (KubernetesHosts hosts = sites.inspect(SiteView.ofServers(EAST))) {
            assertThat(hosts.inventory().unreachable()).containsOnlyKeys("east-2.east-headless.nats-east.svc");
        }
    }

    @Test
    void aFencedSiteReturnsWithWritesDenied() {
        var unused = sites.fenceEast();

        assertReturnsWithWritesDenied();
    }

    @Test
    void aSiteThatCouldNotBeFencedReturnsWithWritesDenied() {
        loseEastWithItsApi();

        assertReturnsWithWritesDenied();
    }

    @Test
    void theLossStaysRecordedUntilEveryPodSeesItsNewFile() {
        loseEastWithItsApi();
        sites.kubernetes.freezeFiles("east-2");

        assertThat(sites.prepareFailback()).isInstanceOf(Outcome.Failed.class);

        assertThat(recordOfWest()).contains(EAST_PODS);
    }

    @Test
    void aSiteCanStartWithoutTheApiOfTheOther() {
        loseEastWithItsApi();
        sites.kubernetes.cutOff("west");

        assertThat(sites.prepareFailback())
                .isInstanceOf(Outcome.Acted.class)
                .asString()
                .contains("site `west`");
    }

    private void loseEastWithItsApi() {
        sites.kubernetes.crash("east");
        sites.kubernetes.cutOff("east");
        assertThat(sites.fenceEast()).isInstanceOf(Outcome.Acted.class);
        sites.kubernetes.reconnect("east");
    }

    private void assertReturnsWithWritesDenied() {
        assertThat(sites.prepareFailback()).isInstanceOf(Outcome.Acted.class);

        assertThat(EAST_PODS).allMatch(pod -> sites.file(EAST, pod + ".conf").contains(SiteView.DENIAL_MARKER));
        assertThat(recordOfWest()).doesNotContain("east-");
    }

    private String recordOfWest() {
        return sites.file(WEST, PodLayout.LOSS_RECORD);
    }
}
