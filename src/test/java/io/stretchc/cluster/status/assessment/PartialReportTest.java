package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The status of a stream that the meta leader lists, and of which no server has reported a replica. */
class PartialReportTest {
    private final ClusterFixture world = ClusterFixture.healthy();

    PartialReportTest() {
        ClusterFixture.Stream stream = world.stream("foo");
        stream.leader = null;
        stream.members.clear();
        stream.messages.clear();
        stream.consumer = false;
    }

    @Test
    void itMayBeOnAServerThatHasNotReportedItsStreams() {
        List<Problem> problems = world.withoutJszReply("us_3").status().streamProblems();

        assertThat(problems).extracting(Problem::kind).containsExactly(ProblemKind.PARTIALLY_OBSERVED);
        assertThat(problems.get(0).servers()).containsExactly(new ServerName("us_3"));
    }

    @Test
    void itHasNoReplicaIfAllServersHaveReported() {
        assertThat(world.status().streamProblems())
                .extracting(Problem::kind)
                .containsExactly(ProblemKind.NO_REACHABLE_REPLICA);
    }
}
