package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every change that makes nats-server delete or hide streams is named, and no other one. */
final class StreamsAtRiskTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: A, server_version: 2.12.15, unique_value: none }
            defaults: { store_dir: /data, limits: { max_file_store: 10GB } }
            sites:
              - name: main
                servers:
                  - { name: n1, host: 10.0.0.1, ports: { gateway: 7222 } }
                  - { name: n2, host: 10.0.0.2, ports: { gateway: 7222 } }
                  - { name: n3, host: 10.0.0.3, ports: { gateway: 7222 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: S } }] }
              - { name: APP, users: [{ user: app, password: { env: A } }] }
            streams:
              - { name: ONE, account: APP, subjects: [one], replicas: 1 }
              - { name: THREE, account: APP, subjects: [three], replicas: 3 }
            """;

    private static final String ALONE = TOPOLOGY.replaceAll("(?m)^ *- \\{ name: n[23].*\n", "")
            .replace(", ports: { gateway: 7222 }", "")
            .replace("replicas: 3", "replicas: 1");

    private static final String GATEWAY =
            TOPOLOGY + "gateway: { clusters: [{ name: B, hosts: [\"10.1.0.1:7222\"] }] }\n";

    private static List<Warning> streamWarnings(String before, String after) {
        return Diffs.causes(Diffs.of(before, after, null), Warning.Kind.STREAMS);
    }

    private static Warning risk(DestructiveChange change, String... affected) {
        return new DataLoss.StreamsEndangered(new StreamsAtRisk(change, List.of(affected)));
    }

    @Test
    void everyDestructiveChangeGetsAWarning() {
        assertThat(streamWarnings(TOPOLOGY, GATEWAY))
                .containsExactly(risk(DestructiveChange.GATEWAY, "n1", "n2", "n3"));
        assertThat(streamWarnings(GATEWAY, TOPOLOGY))
                .containsExactly(risk(DestructiveChange.LEAVES_SUPER_CLUSTER, "n1", "n2", "n3"));
        assertThat(streamWarnings(ALONE, TOPOLOGY)).containsExactly(risk(DestructiveChange.INTO_A_CLUSTER, "n1"));
        assertThat(streamWarnings(
                        TOPOLOGY, TOPOLOGY.replace("name: APP", "name: SHOP").replace("account: APP", "account: SHOP")))
                .containsExactly(risk(DestructiveChange.ACCOUNT, "APP"));
        assertThat(streamWarnings(TOPOLOGY, ALONE)).containsExactly(risk(DestructiveChange.OUT_OF_A_CLUSTER, "n1"));
        assertThat(streamWarnings(ALONE, ALONE.replace("store_dir: /data", "store_dir: /disk")))
                .containsExactly(risk(DestructiveChange.STORE_DIR, "n1"));
        assertThat(streamWarnings(TOPOLOGY, TOPOLOGY.replace("host: 10.0.0.3", "host: 10.0.0.3, jetstream: false")))
                .containsExactly(risk(DestructiveChange.JETSTREAM, "n3"));
    }

    @Test
    void addingTheFirstAccountWarnsOfTheStreamsOfTheGlobalAccount() {
        String before = TOPOLOGY.replaceAll("(?m)^ *- \\{ name: APP.*\n", "").replace("account: APP", "account: $G");

        assertThat(streamWarnings(before, TOPOLOGY)).containsExactly(risk(DestructiveChange.GLOBAL_ACCOUNT, "$G"));
    }

    @Test
    void aHarmlessChangeGetsNoWarning() {
        assertThat(streamWarnings(GATEWAY, GATEWAY.replace("10GB", "20GB"))).isEmpty();
        assertThat(streamWarnings(TOPOLOGY, TOPOLOGY.replace("name: A,", "name: A, domain: hub,")))
                .isEmpty();
        assertThat(streamWarnings(TOPOLOGY, TOPOLOGY.replace("accounts:", "accounts:\n  - { name: NEW, users: [] }")))
                .isEmpty();
    }

    @Test
    void aNewStoreDirectoryIsRefilledInAClusterOfThree() {
        assertThat(streamWarnings(TOPOLOGY, TOPOLOGY.replace("store_dir: /data", "store_dir: /disk")))
                .containsExactly(new SettingWarning.StoresReplaced(
                        Stream.of("n1", "n2", "n3").map(ServerName::new).toList()));
    }

    /** Streams in memory have a limit of their own. */
    @Test
    void aLimitLoweredBelowTheUsageIsARisk() {
        String before = TOPOLOGY.replace("max_file_store: 10GB", "max_file_store: 10GB, max_memory_store: 2GB");
        ResolvedTopology topology = Topologies.resolve(before);
        ResolvedTopology lower =
                Topologies.resolve(before.replace("10GB", "9GB").replace("2GB", "1MB"));
        List<ServerChange> changes = Diffs.comparison().servers(topology, lower);
        ClusterFixture world = ClusterFixture.of(topology).with("THREE", new ClusterFixture.Stream("n1", "n2", "n3"));
        assertThat(StreamsAtRisk.of(Diffs.EFFECTS, world.snapshot(), lower, changes))
                .isEmpty();

        world.server("n2").memory = 2_000_000;

        assertThat(StreamsAtRisk.of(Diffs.EFFECTS, world.snapshot(), lower, changes))
                .containsExactly(new StreamsAtRisk(DestructiveChange.LIMIT, List.of("n2")));
    }

    @Test
    void aNewLimitBelowTheUsageIsARisk() {
        ResolvedTopology topology = Topologies.resolve(TOPOLOGY);
        ResolvedTopology limited = Topologies.resolve(TOPOLOGY.replace("10GB", "10GB, max_memory_store: 1MB"));
        ClusterFixture world = ClusterFixture.of(topology).with("THREE", new ClusterFixture.Stream("n1", "n2", "n3"));
        world.server("n2").memory = 2_000_000;

        assertThat(StreamsAtRisk.of(
                        Diffs.EFFECTS,
                        world.snapshot(),
                        limited,
                        Diffs.comparison().servers(topology, limited)))
                .hasSize(1);
    }
}
