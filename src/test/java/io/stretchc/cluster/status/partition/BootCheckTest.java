package io.stretchc.cluster.status.partition;

import static io.stretchc.cluster.status.partition.BootCheck.Outcome.FENCED;
import static io.stretchc.cluster.status.partition.BootCheck.Outcome.START;
import static io.stretchc.cluster.status.partition.BootCheck.Outcome.WAIT;
import static io.stretchc.cluster.status.partition.TwoSites.running;
import static io.stretchc.cluster.status.partition.TwoSites.survey;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.partition.BootCheck.Outcome;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import org.junit.jupiter.api.Test;

class BootCheckTest {
    @Test
    void aServerRejoinsWhileItsSiteRunsEvenWithoutAMetaLeader() {
        assertThat(boot("b1", running("b2"))).isEqualTo(START);
    }

    @Test
    void aSiteRejoinsACompleteClusterThatKeptItsQuorum() {
        assertThat(boot("b1", running("a1", "a2", "a3", "a4", "a5").ledBy("a1")))
                .isEqualTo(START);
    }

    @Test
    void theServersOfALostSiteDoNotVouchForEachOtherEvenWithAQuorum() {
        assertThat(boot("a1", running().restarted("a2", "a3", "a4", "a5").ledBy("a2")))
                .isEqualTo(WAIT);
    }

    @Test
    void aServerWaitsWhileItsStandInMayYetBeStarted() {
        assertThat(boot("a1", running("b1", "b2"))).isEqualTo(WAIT);
    }

    @Test
    void aServerWaitsIfTheMetaLeaderHasNoQuorum() {
        assertThat(boot("a1", running("b1", "b2").ledBy("b1"))).isEqualTo(WAIT);
    }

    @Test
    void aServerWhoseStandInRunsIsFenced() {
        assertThat(boot("a1", running("b1", "b2").standbys("a1"))).isEqualTo(FENCED);
    }

    @Test
    void aServerIsFencedByAStandInForAnotherServerOfItsSite() {
        assertThat(boot("a1", running("b1", "b2").standbys("a2", "a3").ledBy("b1")))
                .isEqualTo(FENCED);
    }

    @Test
    void aRemovedPeerIsFencedAlthoughItsSiteRuns() {
        assertThat(boot(
                        "a1",
                        running("a2", "b1", "b2").members("a2", "b1", "b2").ledBy("b1")))
                .isEqualTo(FENCED);
    }

    @Test
    void aServerWaitsWhileThePeersOfItsSiteAreBeingRemoved() {
        assertThat(boot("a1", running("b1", "b2").members("a1", "b1", "b2").ledBy("b1")))
                .isEqualTo(WAIT);
    }

    @Test
    void aServerWaitsDuringARescue() {
        assertThat(boot("a1", running("b1", "b2").rescued(2).ledBy("b1"))).isEqualTo(WAIT);
    }

    @Test
    void aServerOfTheAbsentSiteWaitsIfArbitersRestoredTheQuorum() {
        TwoSites survivors = running("b1", "b2")
                .standbys("b3", "b4", "b5", "b6")
                .members("a1", "a2", "a3", "a4", "a5", "b1", "b2", "b3", "b4", "b5", "b6");
        assertThat(boot("a1", survivors.ledBy("b1"))).isEqualTo(WAIT);
    }

    @Test
    void aSurvivorRejoinsAfterAFailoverWithStandIns() {
        assertThat(boot(
                        "b1",
                        running().restarted("b2").standbys("a1", "a2", "a3").ledBy("b2")))
                .isEqualTo(START);
    }

    @Test
    void aSurvivorRejoinsAfterTheOtherSiteWasRemoved() {
        TwoSites rest = running().restarted("a2", "a3", "a4", "a5").members("a1", "a2", "a3", "a4", "a5");
        assertThat(boot("a1", rest.ledBy("a2"))).isEqualTo(START);
    }

    @Test
    void aStandInRejoinsTheSurvivorsButNotItsOriginal() {
        assertThat(decide("a1", TwoSites.standbyTags("a1"), survey(running("b2").standbys("a2"))))
                .isEqualTo(START);
        assertThat(decide("a1", TwoSites.standbyTags("a1"), survey(running("b2"), running("a1"))))
                .isEqualTo(FENCED);
    }

    @Test
    void aReplacementRejoinsAndTheGenerationBeforeItIsFenced() {
        TwoSites rebuilt = running("b1", "b2")
                .restarted("a2.1", "a3.1", "a4.1", "a5.1")
                .members("a1.1", "a2.1", "a3.1", "a4.1", "a5.1", "b1", "b2")
                .ledBy("b1");
        assertThat(boot("a1.1", rebuilt)).isEqualTo(START);
        assertThat(boot("a1", rebuilt)).isEqualTo(FENCED);
    }

    @Test
    void anObjectionInOnePartitionOutweighsEvidenceInAnother() {
        assertThat(boot(
                        "a1",
                        running("a2"),
                        running("b1", "b2").members("b1", "b2").ledBy("b1")))
                .isEqualTo(FENCED);
    }

    @Test
    void aServerWaitsIfARunningServerCannotBeQueried() {
        var unqueried = List.of(new Survey.Unqueried(new ServerName("b1"), "TLS fails."));
        var survey = new Survey(TwoSites.TOPOLOGY, survey(running("a2")).partitions(), unqueried);
        assertThat(decide("a1", TwoSites.declaredTags("a1"), survey)).isEqualTo(WAIT);
    }

    @Test
    void aServerThatTheTopologyLacksWaits() {
        assertThat(boot("c1", running("b1", "b2").members("b1", "b2", "c1").ledBy("b1")))
                .isEqualTo(WAIT);
    }

    private static Outcome boot(String name, TwoSites... partitions) {
        return decide(name, TwoSites.declaredTags(name), survey(partitions));
    }

    private static Outcome decide(String name, List<String> tags, Survey survey) {
        return BootCheck.decide(survey, new BootCheck.Candidate(new ServerName(name), tags, TwoSites.OUTAGE))
                .outcome();
    }
}
