package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.change.baseline.ChangePlanner;
import io.stretchc.change.baseline.ChangeScope;
import io.stretchc.change.baseline.PreviousConfiguration;
import io.stretchc.change.baseline.TopologyRevisions;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.ComparableSettings;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which servers of a super-cluster reload or restart, and which changes are refused. */
final class SuperClusterChangeTest {
    private static final String EAST = site("east", 3);
    private static final String WEST = site("west", 3);
    private static final String SOUTH = site("south", 3);
    private static final String THREE = topology(EAST + WEST + SOUTH);
    private static final String CREDENTIALS = "gateway: { authorization: { user: gw, password: { env: GW } } }\n";
    private static final String NEW_ACCOUNT = "accounts:\n  - { name: NEW, users: [] }";

    private static final TopologyRevisions NO_REVISIONS = new TopologyRevisions() {
        @Override
        public Optional<String> findSupersededRevisionAt(Instant time) {
            return Optional.empty();
        }

        @Override
        public Optional<ResolvedTopology> read(String revision) {
            return Optional.empty();
        }
    };

    private static String site(String name, int servers) {
        String list = IntStream.rangeClosed(1, servers)
                .mapToObj(i -> "{ name: %s%d, host: %s%d.example }".formatted(name, i, name, i))
                .collect(Collectors.joining(", "));
        return "  - { name: %s, cluster: %s, servers: [%s] }\n".formatted(name, name.toUpperCase(Locale.ROOT), list);
    }

    private static String topology(String sites) {
        return """
                format: 1
                cluster: { name: WORLD, server_version: 2.10.27 }
                sites:
                %saccounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: S } }] }
                  - { name: APP, users: [{ user: app, password: { env: A } }] }
                streams:
                  - { name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: home }
                placements:
                  - { name: home, cluster: EAST }
                """.formatted(sites);
    }

    /** Returns the cluster that runs a topology. Like real servers, each also reports a discovered gateway address. */
    private static ClusterFixture running(String text) {
        ResolvedTopology topology = Topologies.resolve(text);
        Map<String, String> files = Topologies.compile(text);
        ClusterFixture world = ClusterFixture.of(topology);
        for (ServerModel server : topology.backbone().servers()) {
            ConfBlock settings = ConfNormalizer.normalize(SettingChanges.read(
                    Objects.requireNonNull(files.get("WORLD/" + server.configPath())),
                    Objects.requireNonNull(files.get("WORLD/accounts.conf"))));
            ObjectNode report = new ObjectMapper().valueToTree(ComparableSettings.of(settings, settings));
            if (report.get("gateway") instanceof ObjectNode gateway) {
                ArrayNode remotes = gateway.putArray("gateways");
                for (GatewaySpec.Remote remote : topology.backbone().gatewaysOf(server)) {
                    ArrayNode urls =
                            remotes.addObject().put("name", remote.name()).putArray("urls");
                    RouteLists.urlsOf(remote.hosts()).forEach(urls::add);
                    urls.add("nats://192.0.2.1:7222");
                }
            }
            world.server(server.name().text()).settings = report.toString();
            world.server(server.name().text()).cluster = server.cluster();
        }
        return world;
    }

    private static ClusterSnapshot observe(ClusterFixture world) {
        return world.snapshot().withMemberClusters(List.of("EAST", "WEST", "SOUTH"));
    }

    private static List<String> with(Effect effect, List<ServerChange> changes) {
        return changes.stream()
                .filter(change -> change.effect() == effect)
                .map(change -> change.name().text())
                .toList();
    }

    private static List<ServerChange> fromReports(String before, String after) {
        return Diffs.comparison().servers(observe(running(before)), Topologies.resolve(after));
    }

    private static PlanResult plan(ClusterFixture world, PreviousConfiguration previous, String after) {
        ResolvedTopology target = Topologies.resolve(after);
        var input = new PlanInput(target, Topologies.source(after), observe(world), "sha256:s", null);
        return new ChangePlanner(Diffs.comparison(), input, target, ChangePlanner.Hosting.EXTERNAL)
                .planChange(
                        previous,
                        new ChangeScope(List.of(), input.snapshot(), target),
                        ChangePlanner.Restarts.AS_NEEDED,
                        List.of())
                .plan();
    }

    private static Scenario.Converge scenario(PlanResult result) {
        return (Scenario.Converge) LostSite.planned(result).scenario();
    }

    @Test
    void discoveredGatewayAddressesAreNoDifference() {
        assertThat(with(Effect.NONE, fromReports(THREE, THREE))).hasSize(9);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void anotherSizeReloadsThatClusterAndRestartsTheOthers(int size) {
        String after = topology(EAST + site("west", size) + SOUTH);

        assertThat(with(Effect.RESTART, fromReports(THREE, after)))
                .containsExactly("east1", "east2", "east3", "south1", "south2", "south3");
        List<ServerChange> declared = Diffs.of(THREE, after, null).servers();
        assertThat(with(Effect.RESTART, declared)).hasSize(6);
        assertThat(with(Effect.RELOAD, declared)).contains("west1", "west2");
    }

    @Test
    void addressesInAnIncludedFileRestartTheOtherClusters() {
        String included = CREDENTIALS + "defaults: { extra: { include: secrets/links.conf } }\n";

        TopologyDiff diff = Diffs.of(THREE + included, topology(EAST + site("west", 4) + SOUTH) + included, null);

        assertThat(with(Effect.RESTART, diff.servers())).hasSize(6);
        assertThat(diff.warnings()).contains(new FileWarning.GatewayVariablesOutdated(List.of("GW_WEST")));
    }

    @Test
    void theRoutesVariableOfOneClusterSaysNothingAboutTheOthers() {
        String text = THREE.replace(
                "name: WORLD,", "name: WORLD, routes: { authorization: { user: r, password: { env: R } } },");
        Map<String, String> environment = Map.of(
                "R_ROUTES",
                "[nats://r:p@east1.example:6222, nats://r:p@east2.example:6222, nats://r:p@east3.example:6222]");
        TopologyComparison plain = Diffs.comparison();
        var comparison = new TopologyComparison(plain.compiler(), plain.reloads(), plain.survival(), environment::get);

        assertThat(with(Effect.NONE, comparison.servers(observe(running(THREE)), Topologies.resolve(text))))
                .hasSize(9);
    }

    @Test
    void aNewClusterOfTheTopologyEndangersNoStream() {
        for (String before : List.of(topology(EAST), topology(EAST + WEST))) {
            TopologyDiff diff = Diffs.of(before, THREE, null);

            assertThat(diff.warnings()).hasAtLeastOneElementOfType(MembershipWarning.ClustersAdded.class);
            assertThat(diff.warnings()).noneMatch(DataLoss.class::isInstance);
            assertThat(with(Effect.RESTART, diff.servers())).contains("east1", "east2", "east3");
        }
        assertThat(Diffs.of(THREE, topology(EAST + WEST), null).warnings())
                .contains(new MembershipWarning.ClustersRetired(List.of("SOUTH")));
    }

    @Test
    void aNewClusterThatAlreadyRunsAloneIsARisk() {
        ClusterFixture world = running(topology(EAST + WEST)).started("south1");
        world.server("south1").cluster = "SOUTH";
        ResolvedTopology after = Topologies.resolve(THREE);
        ClusterSnapshot snapshot = observe(world);

        assertThat(StreamsAtRisk.of(
                        Diffs.EFFECTS, snapshot, after, Diffs.comparison().servers(snapshot, after)))
                .containsExactly(new StreamsAtRisk(DestructiveChange.RUNNING_CLUSTER, List.of("south1")));
    }

    @Test
    void aServerCannotChangeItsCluster() {
        String after = THREE.replace("name: west3,", "name: west3, cluster: EAST,");
        var warning = new DataLoss.ServersChangeCluster(List.of(new ServerName("west3")), "WEST", "EAST");

        assertThat(Diffs.of(THREE, after, null).warnings()).contains(warning);
        assertThat(Diffs.of(observe(running(THREE)), after).warnings()).contains(warning);
        assertThat(plan(running(THREE), new PreviousConfiguration.Unknown(), after))
                .isEqualTo(new PlanResult.Refused(
                        List.of(new Refusal(Refusal.Reason.UNSUPPORTED_CHANGE, warning.text(), ""))));
    }

    @Test
    void mergingTopologiesRenamesNothingAndRestartsNoServer() {
        String east = topology(EAST.replace(" cluster: EAST,", "")).replace("name: WORLD", "name: EAST") + """
                defaults: { ports: { gateway: 7222 } }
                gateway:
                  clusters:
                    - { name: WEST, hosts: ["west1.example:7222", "west2.example:7222", "west3.example:7222"] }
                    - { name: SOUTH, hosts: ["south1.example:7222", "south2.example:7222", "south3.example:7222"] }
                """;

        TopologyDiff diff = Diffs.of(east, THREE, null);

        assertThat(diff.servers()).hasSize(3).allMatch(change -> change.effect() == Effect.NONE);
        assertThat(diff.warnings())
                .contains(new IncompleteComparison.ManagedElsewhere(List.of("WEST", "SOUTH")))
                .noneMatch(warning -> warning instanceof DataLoss || warning instanceof MembershipWarning);
        var from = new PreviousConfiguration.ClaimedTopology("east.yaml", Topologies.resolve(east), NO_REVISIONS);
        assertThat(scenario(plan(running(THREE), from, THREE)).restart()).isEmpty();
    }

    @Test
    void anEntryForTheOwnClusterRestartsOnlyWhenAServerMustReload() {
        String withEntry = topology(EAST + SOUTH + WEST) + """
                gateway:
                  clusters: [{ name: EAST, hosts: ["east1.example:7222", "east2.example:7222", "east3.example:7222"] }]
                """;
        assertThat(with(Effect.NONE, fromReports(THREE, withEntry))).hasSize(9);

        Scenario.Converge scenario = scenario(
                plan(running(THREE), new PreviousConfiguration.Unknown(), withEntry.replace("accounts:", NEW_ACCOUNT)));

        assertThat(scenario.restart()).map(ServerName::text).containsExactly("east1", "east2", "east3");
        assertThat(scenario.reload()).hasSize(6);
    }

    @Test
    void gatewayCredentialsCannotChangeOneServerAtATime() {
        ResolvedTopology after = Topologies.resolve(THREE + CREDENTIALS);
        List<ServerChange> changes = Diffs.comparison().servers(Topologies.resolve(THREE), after);

        assertThat(Diffs.obstacles(changes, after))
                .containsExactly(new RouteWarning.GatewaySecurityChanged(List.of("gateway.authorization")));
        assertThat(Diffs.obstacles(changes.subList(0, 1), after)).isEmpty();
    }

    @Test
    void anotherClusterInThePlacementIsAMoveThatLosesNoFaultTolerance() {
        String moved = THREE.replace("home, cluster: EAST", "home, cluster: WEST");
        ResolvedTopology topology = Topologies.resolve(THREE);
        ClusterSnapshot snapshot = SimulatedLoss.ofDeclaredCluster(topology, new ServerVersion(2, 10, 27), Set.of());

        for (TopologyDiff diff :
                List.of(Diffs.of(THREE, moved, null), Diffs.of(THREE, moved, snapshot), Diffs.of(snapshot, moved))) {
            assertThat(diff.streams()).singleElement().satisfies(change -> {
                assertThat(change.settings())
                        .containsExactly(SettingChange.changed("placement.cluster", "EAST", "WEST"));
                assertThat(change.move())
                        .isEqualTo(new StreamChange.Move(List.of(new SiteName("east")), List.of(new SiteName("west"))));
                assertThat(change.copies()).isEqualTo(3);
            });
            assertThat(diff.warnings(Severity.ERROR)).isEmpty();
        }
    }

    @Test
    void aStreamThatNamesItsClusterItselfMovesToo() {
        String before = THREE.replace("placement: home", "placement_cluster: EAST");

        TopologyDiff diff =
                Diffs.of(before, before.replace("placement_cluster: EAST", "placement_cluster: WEST"), null);

        assertThat(diff.streams())
                .singleElement()
                .extracting(StreamChange::copies)
                .isEqualTo(3);
        assertThat(diff.warnings()).isEmpty();
    }

    @Test
    void aStreamWithoutAClusterStaysWhereItIs() {
        String anywhere = topology(WEST + EAST + SOUTH).replace(", placement: home", "");
        ClusterSnapshot inEast =
                SimulatedLoss.ofDeclaredCluster(Topologies.resolve(THREE), new ServerVersion(2, 10, 27), Set.of());

        assertThat(Diffs.of(inEast, anywhere).streams()).isEmpty();
        assertThat(Diffs.of(THREE, anywhere, null).streams()).isEmpty();
    }
}
