package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartedPeersTest {
    private static final ServerName RESTARTED = new ServerName("us_3");

    @ParameterizedTest
    @CsvSource({
        "PT1.6S, PT1.9S, false",
        "PT1.6S, PT0.2S, true",
        "PT1H, PT3S, true",
        "PT-5S, PT0.2S, true",
    })
    void aPeerIsCurrentOnlyIfTheLeaderHasHeardFromItsPresentProcess(
            Duration uptime, Duration sinceLastContact, boolean isCurrent) {
        ClusterSnapshot reported = withRestartedServer(uptime, sinceLastContact);
        var restartedIsCurrent = new MetaCurrent(List.of(RESTARTED));
        assertThat(restartedIsCurrent.holds(reported)).isTrue();

        ClusterSnapshot corrected = RestartedPeers.markUnconfirmed(reported);

        assertThat(restartedIsCurrent.holds(corrected)).isEqualTo(isCurrent);
        assertThat(corrected.meta().members())
                .filteredOn(member -> !member.is(RESTARTED))
                .isNotEmpty()
                .allMatch(Member::keepsUp);
    }

    private static ClusterSnapshot withRestartedServer(Duration uptime, Duration sinceLastContact) {
        var reportedAsCurrent = new Member.Live(/* current= */ true, /* offline= */ false, 0, sinceLastContact);
        ClusterSnapshot snapshot = ClusterFixture.healthy()
                .snapshot()
                .withMappedMembers((group, member) ->
                        member.is(RESTARTED) ? new Member(member.name(), member.peer(), reportedAsCurrent) : member);
        List<ServerState> servers = snapshot.servers().stream()
                .map(server -> server.name().equals(RESTARTED) ? withUptime(server, uptime) : server)
                .toList();
        return snapshot.with(servers, snapshot.meta(), snapshot.streams());
    }

    private static ServerState withUptime(ServerState server, Duration uptime) {
        Instant started = Instant.parse("2026-01-01T00:00:00Z");
        var links =
                new ServerState.Links(started.plus(uptime).toString(), List.of(), List.of(), null, null, 0, List.of());
        ServerState.Live live = server.live();
        return new ServerState(
                server.name(),
                server.peer(),
                server.version(),
                server.cluster(),
                server.domain(),
                server.site(),
                server.tags(),
                server.jetstream(),
                new ServerState.Live(
                        live.id(), started.toString(), null, null, live.meta(), live.usage(), null, links));
    }
}
