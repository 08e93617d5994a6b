package io.stretchc.cluster.status.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.partition.BootCheck.Outcome;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.context.Lists;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Site east has the cluster EAST, and a server of the stretched cluster GLOBAL. All servers are still peers. */
class SuperClusterBootCheckTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve("""
            format: 1
            cluster: { name: WORLD, server_version: "2.12.15" }
            sites:
              - name: east
                cluster: EAST
                servers: [{ name: e1, host: e1 }, { name: e2, host: e2 }, { name: x1, host: x1, cluster: GLOBAL }]
              - name: west
                cluster: WEST
                servers:
                  - { name: w1, host: w1 }
                  - { name: w2, host: w2 }
                  - { name: w3, host: w3 }
                  - { name: x2, host: x2, cluster: GLOBAL }
            """);

    private static final List<String> WEST = List.of("w1", "w2", "w3", "x2");
    private static final Instant OUTAGE = Instant.parse("2026-01-01T12:00:00Z");

    @Test
    void aClusterThatWasDownWaitsAlthoughTheMetaLeaderListsIt() {
        assertThat(boot("e1", WEST, List.of())).isEqualTo(Outcome.WAIT);
    }

    @Test
    void aServerOfAnotherClusterInItsSiteIsNoWitness() {
        assertThat(boot("e1", Lists.concat(WEST, List.of("x1")), List.of())).isEqualTo(Outcome.WAIT);
    }

    @Test
    void theServersOfALostClusterDoNotStartEachOtherBehindAPartition() {
        assertThat(boot("e1", List.of(), List.of("e2"))).isEqualTo(Outcome.WAIT);
    }

    @Test
    void aServerFollowsItsClusterOnceThatHasRejoined() {
        assertThat(boot("e1", WEST, List.of("e2"))).isEqualTo(Outcome.START);
    }

    @Test
    void survivorsRestartWithoutAMetaLeader() {
        assertThat(boot("w1", List.of("w2"), List.of())).isEqualTo(Outcome.START);
        assertThat(boot("x2", List.of("w2"), List.of())).isEqualTo(Outcome.START);
    }

    private static Outcome boot(String name, List<String> keptRunning, List<String> restarted) {
        List<Member> members = TOPOLOGY.backbone().servers().stream()
                .map(ServerModel::name)
                .map(peer -> new Member(peer, peer.peerId(), Member.Live.withoutLag(/* current= */ true)))
                .toList();
        ServerName leader = keptRunning.containsAll(WEST) ? new ServerName("w1") : null;
        var view = new ServerState.MetaView(leader, members.size(), 0, false);
        List<ServerState> servers = Stream.concat(
                        keptRunning.stream().map(server -> state(server, OUTAGE.minusSeconds(60), view)),
                        restarted.stream().map(server -> state(server, OUTAGE.plusSeconds(60), view)))
                .toList();
        var meta = new MetaGroup(
                members.size(),
                members,
                new MetaGroup.Live(leader, Stream.ofNullable(leader).toList()));
        ClusterSnapshot snapshot = new ClusterSnapshot("WORLD", null, servers, meta, List.of(), List.of())
                .withMemberClusters(TOPOLOGY.backbone().clusterNames());
        var candidate =
                new BootCheck.Candidate(new ServerName(name), model(name).tags(), OUTAGE);
        return BootCheck.decide(Survey.of(TOPOLOGY, snapshot), candidate).outcome();
    }

    private static ServerState state(String name, Instant started, ServerState.MetaView view) {
        ServerModel model = model(name);
        return new ServerState(
                model.name(),
                model.name().peerId(),
                new ServerVersion(2, 12, 15),
                model.cluster(),
                null,
                null,
                model.tags(),
                ServerState.JetStream.ENABLED,
                new ServerState.Live("N" + name, started.toString(), null, view, 0, 0));
    }

    private static ServerModel model(String name) {
        return TOPOLOGY.backbone().server(new ServerName(name)).orElseThrow();
    }
}
