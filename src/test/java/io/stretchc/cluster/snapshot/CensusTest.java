package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CensusTest {
    private static final Census.ExpectedServers EXPECTED = new Census.ExpectedServers(
            "C", List.of(name("a"), name("b")), List.of(name("arbiter")), /* gateways= */ List.of());

    private static ServerName name(String text) {
        return new ServerName(text);
    }

    private static ServerState responding(String name, String id, String cluster, String version) {
        return server(
                name,
                cluster,
                version,
                JetStream.ENABLED,
                new ServerState.Live(id, "2026-01-01T00:00:00Z", null, null, 0, 0));
    }

    private static ServerState greetingOnly(String name, String id, String cluster, String version) {
        return server(name, cluster, version, JetStream.UNKNOWN, new ServerState.Live(id, null, null, null, 0, 0));
    }

    private static ServerState server(
            String name, String cluster, String version, JetStream jetStream, ServerState.Live live) {
        return new ServerState(
                name(name),
                "p",
                ServerVersion.parse(version).orElseThrow(),
                cluster,
                null,
                null,
                List.of(),
                jetStream,
                live);
    }

    private static ClusterSnapshot snapshot(ServerState... servers) {
        var meta = new MetaGroup(2, List.of(), new MetaGroup.Live(null, List.of(name("a"), name("b"))));
        return new ClusterSnapshot("C", null, List.of(servers), meta, List.of(), List.of());
    }

    @Test
    void censusListsMissingUndeclaredAndDuplicateServers() {
        Census census = Census.of(
                snapshot(
                        responding("a", "1", "C", "2.10.0"),
                        responding("a", "2", "C", "2.8.4"),
                        responding("arbiter", "3", "C", "2.10.0"),
                        responding("x", "4", "C", "2.10.0"),
                        responding("leaf", "5", "LEAF", "2.10.0")),
                EXPECTED);

        assertThat(census.missing()).containsExactly(name("b"));
        assertThat(census.undeclared()).containsExactly(name("x"));
        assertThat(census.duplicates()).containsExactly(name("a"));
        assertThat(census.foreignClusters()).isEmpty();
        assertThat(census.hasSeveralMetaLeaders()).isTrue();
        assertThat(census.hasMixedVersions()).isTrue();
        assertThat(census.unsupportedVersion()).isEqualTo(new ServerVersion(2, 8, 4));
    }

    @Test
    void otherClusterIsConnectedOnlyIfBothRespondToThePing() {
        ServerState own = responding("a", "1", "C", "2.10.0");
        ServerState other = responding("o", "9", "OTHER", "2.10.0");
        ServerState greeted = greetingOnly("o", "9", "OTHER", "2.10.0");

        assertThat(Census.of(snapshot(own, other), EXPECTED).connectedClusters())
                .containsExactly("OTHER");
        assertThat(Census.of(snapshot(own, other), EXPECTED).hasForeignClusters())
                .isFalse();
        assertThat(Census.of(snapshot(other), EXPECTED).foreignClusters())
                .as("instead of it")
                .containsExactly("OTHER");
        assertThat(Census.of(snapshot(own, greeted), null).hasForeignClusters())
                .as("apart")
                .isTrue();
    }

    @Test
    void serverThatOnlyGreetsIsPartitioned() {
        Census census = Census.of(snapshot(greetingOnly("b", "9", "C", "2.10.0")), EXPECTED);

        assertThat(census.partitioned()).containsExactly(name("b"));
        assertThat(census.hasForeignClusters()).isFalse();
    }
}
