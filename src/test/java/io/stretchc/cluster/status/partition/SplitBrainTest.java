package io.stretchc.cluster.status.partition;

import static io.stretchc.cluster.status.partition.TwoSites.running;
import static io.stretchc.cluster.status.partition.TwoSites.survey;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.assessment.Guidance;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SplitBrainTest {
    private static final NextStep REPAIR = NextStep.manual("Repair the link.");

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    @Test
    void aPartitionWithStaleLeadersIsNoSplitBrain() {
        Survey survey = survey(
                running("b1", "b2").ledBy("b1").orders("b1", "a1", "a2"),
                running("a1", "a2", "a3", "a4", "a5").ledBy("a1").orders("a1", "a2", "b1"));

        assertThat(survey.splitBrain()).isEmpty();
        assertThat(status(survey).servers())
                .filteredOn(ServerStatus::isPartitioned)
                .hasSize(5);
        assertThat(status(survey).nextSteps()).contains(REPAIR);
    }

    @Test
    void theLostSiteIsNamedWhicheverSideIsObservedFirst() {
        TwoSites lost = running().restarted("a1", "a2", "a3", "a4").ledBy("a1").orders("a1", "a2", "b1");
        TwoSites survivors =
                running("b1", "b2").standbys("a1", "a2", "a3").ledBy("b1").orders("b1", "b2");

        for (Survey survey : List.of(survey(lost, survivors), survey(survivors, lost))) {
            ClusterStatus status = status(survey);

            assertThat(status.state()).isEqualTo(ClusterState.SPLIT);
            assertThat(survey.splitBrain().orElseThrow().streams()).containsExactly("APP/ORDERS");
            assertThat(status.overview().health()).isEqualTo(Health.CRITICAL);
            assertThat(status.overview().impact()).contains("APP/ORDERS");
            wording.expect(status.overview().impact());
            wording.expect(status.headline());
            wording.expect(status.nextSteps().get(0).text());
            assertThat(status.meta().leader()).isEqualTo(new ServerName("b1"));
            assertThat(status.nextSteps())
                    .singleElement()
                    .satisfies(step -> assertThat(step.text())
                            .contains("`a1`", "`ha1`", "`/data/a1`")
                            .doesNotContain("b1"));
        }
    }

    @Test
    void aRemovedPeerThatRunsWithItsReplicasIsASplitBrainEvenWithoutAQuorum() {
        Survey survey = survey(
                running().restarted("a1").orders("a1", "a2", "b1"),
                running("b1", "b2").members("b1", "b2").ledBy("b1"));

        assertThat(survey.splitBrain().orElseThrow().sides())
                .extracting(SplitBrain.Side::lost)
                .containsExactly(true, false);
    }

    @Test
    void aNewServerWithoutRoutesIsNoSplitBrain() {
        TwoSites cluster = running("b1", "b2").members("b1", "b2").ledBy("b1");

        assertThat(survey(cluster, running().restarted("a1")).splitBrain()).isEmpty();
    }

    @Test
    void aForgottenStandInDoesNotMakeTheClusterTheLostSide() {
        TwoSites cluster = running("a1", "a2", "a3", "b1", "b2").ledBy("a1");

        assertThat(survey(cluster, running().standbys("a1")).splitBrain()).isEmpty();
    }

    @Test
    void theSideThatForcedItsQuorumIsTheSurvivor() {
        Survey survey = survey(
                running("a1", "a2", "a3", "a4").ledBy("a1"),
                running("b1", "b2").rescued(2).ledBy("b1"));

        assertThat(survey.splitBrain().orElseThrow().sides())
                .extracting(SplitBrain.Side::lost)
                .containsExactly(true, false);
    }

    @Test
    void theOperatorChoosesIfBothSidesFailedOver() {
        Survey survey = survey(
                running("a1", "a2").rescued(2).ledBy("a1"),
                running("b1", "b2").rescued(2).ledBy("b1"));

        SplitBrain split = survey.splitBrain().orElseThrow();
        assertThat(split.sides()).extracting(SplitBrain.Side::lost).containsExactly(false, false);
        wording.expect(split.advice());
    }

    @Test
    void aServerThatCouldNotBeQueriedIsMentionedBeforeAnyRepair() {
        var unqueried = List.of(new Survey.Unqueried(new ServerName("a1"), "TLS fails."));
        var survey = new Survey(TwoSites.TOPOLOGY, survey(running("b1", "b2")).partitions(), unqueried);

        String caveat = survey.describeUnqueried().orElseThrow();
        assertThat(caveat).contains("`a1`", "TLS fails.");
        assertThat(status(survey).nextSteps()).startsWith(NextStep.manual(caveat), REPAIR);
        assertThat(survey.findRefusal()).contains(caveat);
        wording.expect(caveat);
    }

    private static ClusterStatus status(Survey survey) {
        return StatusReader.read(TwoSites.TOPOLOGY, survey, null, "topology.yaml", Guidance.of(List.of(REPAIR)));
    }
}
