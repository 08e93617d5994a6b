package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ChangeEffects;
import io.stretchc.release.ReloadTable;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MeasuredEffectsTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: 2.15.4, routes: { mode: full_mesh } }
            defaults: { listen: 0.0.0.0, store_dir: /a, extra: { jetstream: { key: { env: A } } } }
            sites:
              - name: a
                servers:
                  - { name: n1, host: h1, ports: { cluster: 6001 } }
                  - { name: n2, host: h2, ports: { cluster: 6002 } }
                  - { name: n3, host: h3, ports: { cluster: 6003 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: P } }] }
              - { name: APP, users: [{ user: app, password: { env: P } }] }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ping_max: 5                                             | ''
            max_subs: 5                                             | ''
            mqtt: { port: 1883, ack_wait: 5s }                      | ''
            syslog: true                                            | syslog
            mqtt: { port: 1883, ack_wait: 5s, consumer_replicas: 1} | mqtt.consumer_replicas
            """)
    void onlyASettingWithoutAMeasurementHasAnUnknownEffect(String setting, String unknown) {
        List<ServerChange> changes =
                changes(Diffs.comparison(), TOPOLOGY.replace("extra: {", "extra: { " + setting + ","));

        assertThat(String.join(" ", Diffs.EFFECTS.findUnknown(changes))).isEqualTo(unknown);
    }

    @Test
    void anotherSpellingOfTheKeyHasNoEffect() {
        assertThat(Diffs.of(TOPOLOGY, TOPOLOGY.replace("key:", "encryption_key:"), null)
                        .warnings())
                .isEmpty();
    }

    @Test
    void newRouteAddressesNeedOneListedServerThatKeepsItsOwn() {
        String all = TOPOLOGY.replace("cluster: 600", "cluster: 700");
        String seeds = "mode: seeds, seeds_per_site: 1";

        assertThat(obstacles(TOPOLOGY, all))
                .containsExactly(new RouteWarning.RouteAddressesChanged(
                        Stream.of("n1", "n2", "n3").map(ServerName::new).toList()));
        assertThat(obstacles(TOPOLOGY, all.replace("7003", "6003"))).isEmpty();
        assertThat(obstacles(
                        TOPOLOGY.replace("mode: full_mesh", seeds),
                        TOPOLOGY.replace("mode: full_mesh", seeds).replace("6001", "7001")))
                .containsExactly(new RouteWarning.RouteAddressesChanged(List.of(new ServerName("n1"))));
    }

    @Test
    void anotherInterfaceIsANewRouteAddressOnlyIfTheRoutesChangeToo() {
        String bound = TOPOLOGY.replace("listen: 0.0.0.0", "listen: 10.0.0.1");

        assertThat(obstacles(TOPOLOGY, bound)).isEmpty();
        assertThat(obstacles(TOPOLOGY, bound.replace("host: h", "host: other"))).hasSize(1);
    }

    @Test
    void aStagedChangeWithoutStagesOfItsOwnNeedsAnOutage() {
        String owner = TOPOLOGY.replace("name: APP,", "name: APP, extra: { jetstream: { cluster_traffic: owner } },");

        assertThat(obstacles(owner.replace("owner", "system"), owner))
                .containsExactly(new RouteWarning.OutageNeeded(List.of("accounts.*.jetstream.cluster_traffic")));
    }

    @ParameterizedTest
    @CsvSource({"2.9.25, STAGED", "2.10.27, STAGED", "2.11.1, STAGED", "2.11.17, SAFE", "2.12.15, SAFE"})
    void aVersionGetsTheWorseResultOfItsMeasuredNeighbours(String version, ChangeEffects.Effect expected) {
        ServerVersion running = ServerVersion.parse(version).orElseThrow();

        assertThat(Diffs.EFFECTS.table().of("cluster.pool_size", "raised", running))
                .isEqualTo(expected);
    }

    @Test
    void theTableAgreesWithTheRefusalToRenameACluster() {
        assertThat(Diffs.EFFECTS.is(ChangeEffects.Effect.DESTRUCTIVE, "cluster.name", How.CHANGED))
                .isTrue();
    }

    @Test
    void aSettingInAnItemOfAListHasAResultOfItsOwn() {
        String remote = "extra: { leafnodes: { remotes: [{ urls: [\"tls://hub\"], account: APP, tls: { %s } }] },";
        List<ServerChange> changes = Diffs.comparison()
                .servers(
                        Topologies.resolve(TOPOLOGY.replace("extra: {", remote.formatted("timeout: 2"))),
                        Topologies.resolve(
                                TOPOLOGY.replace("extra: {", remote.formatted("timeout: 3, cert_match: a"))));

        assertThat(Diffs.EFFECTS.findUnknown(changes)).containsExactly("leafnodes.remotes.APP.tls.cert_match");
    }

    @Test
    void aSecondAccountTakesJetStreamFromADeclaredGlobalAccount() {
        String global = TOPOLOGY.replace("name: APP", "name: $G");

        assertThat(Diffs.causes(
                        Diffs.of(global, global + "  - { name: SHOP, jetstream: { enabled: false } }\n", null),
                        Warning.Kind.STREAMS))
                .containsExactly(new StreamsAtRisk(DestructiveChange.GLOBAL_ACCOUNT, List.of("$G")).toWarning());
    }

    @Test
    void theFirstLimitsOfAnAccountAreListedByName() {
        String limited = TOPOLOGY.replace("name: APP,", "name: APP, jetstream: { max_streams: 5 },");

        assertThat(changes(Diffs.comparison(), limited).get(0).accountSettings())
                .extracting(setting -> setting.change().name())
                .containsExactly("accounts.APP.jetstream.max_streams");
    }

    @ParameterizedTest
    @CsvSource({"false, RELOAD", "true, RESTART"})
    void aNewBlockIsReloadedOnlyIfEverySettingInItIs(boolean mapsUsers, ServerChange.Effect expected) {
        String tls = "tls: { client: { cert_file: a, key_file: b, ca_file: c, verify_and_map: %s } }\n";

        assertThat(changes(Diffs.comparison(), TOPOLOGY + tls.formatted(mapsUsers)))
                .extracting(ServerChange::effect)
                .containsOnly(expected);
    }

    static List<String> harmfulChanges() {
        return List.of(
                TOPOLOGY.replace("env: A", "env: B"),
                TOPOLOGY.replace("store_dir: /a", "store_dir: /b"),
                TOPOLOGY.replace("cluster: 600", "cluster: 700"),
                TOPOLOGY.replace("name: APP", "name: OTHER"),
                TOPOLOGY.replace("name: SYS", "name: OTHER"));
    }

    @ParameterizedTest
    @MethodSource("harmfulChanges")
    void onlyTheTableMakesAChangeHarmful(String after) {
        TopologyComparison measured = Diffs.comparison();
        var empty = new TopologyComparison(
                measured.compiler(), ReloadTable.parse(""), measured.survival(), measured.environment());
        TopologyDiff unmeasured = empty.of(Topologies.resolve(TOPOLOGY), Topologies.resolve(after), null);

        assertThat(Diffs.of(TOPOLOGY, after, null).warnings()).anyMatch(MeasuredEffectsTest::preventsAPlan);
        assertThat(unmeasured.warnings())
                .noneMatch(MeasuredEffectsTest::preventsAPlan)
                .anyMatch(SettingWarning.EffectUnknown.class::isInstance);
        assertThat(unmeasured.servers()).allMatch(server -> server.effect() == ServerChange.Effect.RESTART);
    }

    private static boolean preventsAPlan(Warning warning) {
        return warning.kind() == Warning.Kind.STREAMS || warning.kind() == Warning.Kind.ROUTES;
    }

    private static List<ServerChange> changes(TopologyComparison comparison, String after) {
        return comparison.servers(Topologies.resolve(TOPOLOGY), Topologies.resolve(after));
    }

    private static List<Warning> obstacles(String before, String after) {
        ResolvedTopology target = Topologies.resolve(after);
        return Diffs.obstacles(Diffs.comparison().servers(Topologies.resolve(before), target), target);
    }
}
