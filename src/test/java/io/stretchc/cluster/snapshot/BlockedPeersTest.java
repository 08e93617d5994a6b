package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A peer that cannot send Raft messages is told apart from one that is only behind. */
final class BlockedPeersTest {
    private static final ServerName PEER = new ServerName("us_2");

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "last heard from before its start, 2.10.27, 20, 25, true",
        "never heard from,                 2.10.27, 20,  0, true",
        "responds while it catches up,     2.10.27, 20,  1, false",
        "has responded since its start,    2.10.27, 90, 60, false",
        "has only just started,            2.10.27,  3, 25, false",
        "runs a version without the race,  2.12.15, 20, 25, false"
    })
    void aLaggingPeerIsBlockedOnlyIfItNeverResponded(
            String state, String version, int uptimeSeconds, int secondsSinceContact, boolean isBlocked) {
        ClusterSnapshot snapshot = withLaggingPeer(version, uptimeSeconds, secondsSinceContact);

        assertThat(BlockedPeers.in(snapshot)).as(state).isEqualTo(isBlocked ? List.of(PEER) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, true", "2.12.15, false"})
    void aRunningServerThatIsNoPeerMayBeBlockedOnAnAffectedVersion(String version, boolean mayBeBlocked) {
        ClusterFixture cluster =
                ClusterFixture.healthy().withMetaMembers(6, "emea_1", "emea_2", "emea_3", "us_1", "us_3");
        cluster.server(PEER.text()).version = version;

        assertThat(BlockedPeers.mayInclude(PEER, cluster.snapshot())).isEqualTo(mayBeBlocked);
        assertThat(BlockedPeers.mayInclude(new ServerName("us_1"), cluster.snapshot()))
                .isFalse();
    }

    @Test
    void withoutAMetaLeaderTheServersOfAnAffectedVersionAreSuspectedFromTheYoungestOn() {
        ClusterFixture cluster = ClusterFixture.healthy().killed("us_1", "us_2");
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        cluster.withClock("emea_1", start.plusSeconds(900))
                .withClock("emea_2", start.plusSeconds(40))
                .withClock("us_3", start.plusSeconds(30));
        cluster.server("emea_3").version = "2.11.17";

        assertThat(BlockedPeers.mayPreventElection(cluster.leaderless().snapshot()))
                .extracting(ServerName::text)
                .containsExactly("us_3", "emea_2", "emea_1");
        assertThat(BlockedPeers.mayPreventElection(ClusterFixture.healthy().snapshot()))
                .isEmpty();
    }

    @Test
    void statusAdvisesTheRestartOfABlockedPeer() {
        ClusterSnapshot snapshot = withLaggingPeer("2.10.27", 20, 25);

        List<NextStep> steps = StatusReader.read(ClusterFixture.TOPOLOGY, snapshot, null, "stretch.yaml", List.of())
                .nextSteps();

        assertThat(steps.get(0).text()).startsWith("Restart `us_2`.");
    }

    private static ClusterSnapshot withLaggingPeer(String version, int uptimeSeconds, int secondsSinceContact) {
        ClusterFixture cluster = ClusterFixture.healthy();
        ClusterFixture.Server server = cluster.server(PEER.text());
        String now =
                Instant.parse("2026-01-01T00:00:00Z").plusSeconds(uptimeSeconds).toString();
        server.version = version;
        server.links = new ServerState.Links(now, List.of(), List.of(), null, null, 0, List.of());
        var lagging =
                new Member.Live(/* current= */ false, /* offline= */ false, 0, Duration.ofSeconds(secondsSinceContact));
        return cluster.snapshot()
                .withMappedMembers(
                        (group, member) -> member.is(PEER) ? new Member(PEER, member.peer(), lagging) : member);
    }
}
