package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.Overview;
import io.stretchc.cluster.status.report.SiteOverview;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.cluster.status.report.StreamStatus.Condition;
import io.stretchc.cluster.status.report.StreamStatus.Writable;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The health and the rows that {@code status} shows, and their separation from the intended state. */
final class OverviewTest {
    private static final String[] US = {"us_1", "us_2", "us_3"};
    private static final List<ServerName> US_NAMES =
            Stream.of(US).map(ServerName::new).toList();

    private static ClusterFixture failedOver() {
        ClusterFixture world = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"))
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        world.stream("foo").placement = List.of("dc:2");
        return world;
    }

    private static ClusterStatus statusWith(ClusterFixture world, Guidance guidance) {
        return StatusReader.read(
                ClusterFixture.TOPOLOGY,
                Survey.of(ClusterFixture.TOPOLOGY, world.snapshot()),
                null,
                "t.yaml",
                guidance);
    }

    private static ClusterStatus withUsRemoved(ClusterFixture world) {
        return statusWith(world, new Guidance(List.of(), US_NAMES, List.of()));
    }

    @Test
    void streamWithoutQuorumRejectsWritesEvenIfItStillHasALeader() {
        Overview overview =
                ClusterFixture.healthy().killed("us_1", "us_2").status().overview();

        assertThat(overview.health()).isEqualTo(Health.CRITICAL);
        assertThat(overview.streams())
                .extracting(
                        StreamStatus::path, StreamStatus::condition, StreamStatus::upReplicas, StreamStatus::writable)
                .containsExactly(tuple("APP/foo", Condition.NO_QUORUM, 1, Writable.NO));
    }

    @Test
    void streamWithAQuorumIsDegradedAndWritable() {
        Overview overview = ClusterFixture.healthy().killed("us_1").status().overview();

        assertThat(overview.health()).isEqualTo(Health.DEGRADED);
        assertThat(overview.streams())
                .extracting(StreamStatus::condition, StreamStatus::upReplicas, StreamStatus::writable)
                .containsExactly(tuple(Condition.DEGRADED, 2, Writable.YES));
    }

    @Test
    void streamWhoseLeaderHasNoStorageLeftRejectsWrites() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("emea_1").storage = 100;

        assertThat(world.status().overview().streams())
                .extracting(StreamStatus::writable)
                .containsExactly(Writable.NO);
    }

    @Test
    void unobservedStreamIsNotReportedAsRejectingWrites() {
        Overview overview = ClusterFixture.healthy()
                .withoutJszReply("emea_1")
                .claimedBy("emea_2")
                .status()
                .overview();

        assertThat(overview.health()).isEqualTo(Health.UNKNOWN);
        assertThat(overview.streams()).extracting(StreamStatus::writable).containsExactly(Writable.UNKNOWN);
    }

    @Test
    void resultOfAFailoverIsIntendedAndKeepsItsStateForScripts() {
        ClusterStatus status = withUsRemoved(failedOver());

        assertThat(status.overview().health()).isEqualTo(Health.FAILED_OVER);
        assertThat(status.overview().streams()).isEmpty();
        assertThat(status.overview().intended()).anyMatch(sentence -> sentence.contains("APP/foo"));
        assertThat(status.overview().sites().get(0).notable())
                .isEqualTo(Map.of(SiteOverview.Condition.DECLARED_LOST, US_NAMES));
        assertThat(status.warnings()).isEmpty();
        assertThat(status.state()).isEqualTo(ClusterState.DEGRADED);
        assertThat(status.streamProblems()).extracting(Problem::kind).contains(ProblemKind.CONFIG_DIFFERS);
    }

    @Test
    void furtherFailureAfterAFailoverIsAProblem() {
        Overview overview = withUsRemoved(failedOver().killed("emea_3")).overview();

        assertThat(overview.health()).isEqualTo(Health.DEGRADED);
        assertThat(overview.streams()).extracting(StreamStatus::condition).containsExactly(Condition.DEGRADED);
    }

    @Test
    void changedSubjectsAreNotExplainedByAFailover() {
        ClusterFixture world = failedOver();
        world.stream("foo").subjects = List.of("other");

        assertThat(withUsRemoved(world).overview().streams())
                .extracting(StreamStatus::condition)
                .containsExactly(Condition.DRIFTED);
    }

    @Test
    void serversThatNeverJoinedAreNotDeclaredLost() {
        Overview overview = failedOver().status().overview();

        assertThat(overview.health()).isEqualTo(Health.DEGRADED);
        assertThat(overview.intended()).isEmpty();
        assertThat(overview.sites().get(0).notable()).containsOnlyKeys(SiteOverview.Condition.UNREACHABLE);
    }

    @Test
    void drainedServerMeansMaintenance() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_3").tags = List.of("unique:us_3", "dc:1", "ha:2", Tag.NO_STREAMS);

        assertThat(world.status().overview().health()).isEqualTo(Health.MAINTENANCE);
    }

    @Test
    void topologyEditIsTheNextStepOfAHealthyCluster() {
        ClusterStatus status =
                statusWith(ClusterFixture.healthy(), Guidance.of(List.of()).withTopologyEdits(List.of("Edit.")));

        assertThat(status.overview().health()).isEqualTo(Health.HEALTHY);
        assertThat(status.nextSteps()).containsExactly(NextStep.manual("Edit."));
    }
}
