package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.Topologies;
import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.diag.Code;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.render.Screen;
import io.stretchc.render.diff.DiffBaseline;
import io.stretchc.render.diff.TextDiff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyComparisonTest {
    @Test
    void changedTagsNeedAReloadAndAChangedUniqueTagARestart() {
        assertThat(effects("[\"ha:2\"] }\n    arbiters", "[\"ha:3\"] }\n    arbiters"))
                .containsEntry("us_3", ServerChange.Effect.RELOAD)
                .containsEntry("us_1", ServerChange.Effect.NONE);
        assertThat(effects("  domain: hub", "  domain: hub\n  unique_tag: \"rack:\"")
                        .values())
                .containsOnly(ServerChange.Effect.RESTART);
    }

    @Test
    void renamingTheClusterIsImpossibleForEveryServer() {
        TopologyDiff diff = diff("name: STRETCH", "name: OTHER", null);

        assertThat(diff.servers()).extracting(ServerChange::effect).containsOnly(ServerChange.Effect.IMPOSSIBLE);
        assertThat(Diffs.causes(diff, Warning.Kind.CLUSTER_NAME))
                .containsExactly(new DataLoss.ClusterRenamed("STRETCH", "OTHER"));
    }

    @Test
    void changingRouteCredentialsOrTlsNeedsStages() {
        String credentials = "defaults:\n  extra: { cluster: { authorization: { user: a, password: { env: P } } } }";
        String tls = "tls: { cluster: { cert_file: a.crt, key_file: a.key, ca_file: ca.crt } }\nsites:";

        assertThat(routeWarnings("defaults:", credentials, "user: a", "user: b"))
                .singleElement()
                .isInstanceOf(RouteWarning.StagesNeeded.class);
        assertThat(routeWarnings(
                        "sites:", tls, "a.crt, key_file: a.key, ca_file: ca.crt", "b.crt, key_file: b.key, ca_file: b"))
                .singleElement()
                .asString()
                .contains("RefusedChange", "set `tls.cluster.ca_bundle_file`");
        assertThat(routeWarnings(
                        "sites:",
                        "sites:",
                        "defaults:",
                        "  unique_tag: \"rack:\"\n" + tls.replace("sites", "defaults")))
                .singleElement()
                .isInstanceOf(RouteWarning.StagesNeeded.class);

        assertThat(routeWarnings("defaults:", "defaults:", "defaults:", credentials))
                .isEmpty();
        assertThat(routeWarnings("sites:", tls, "ca_file: ca.crt", "ca_file: both.crt"))
                .isEmpty();
        assertThat(routeWarnings("sites:", tls, "a.crt, key_file: a.key", "b.crt, key_file: b.key"))
                .isEmpty();
        assertThat(routeWarnings("sites:", "sites:", "sites:", tls)).isEmpty();
    }

    /** Returns the route warnings when a text is added to the topology, and a part of the result is then replaced. */
    private static List<Warning> routeWarnings(String where, String addition, String from, String to) {
        String before = Topologies.STRETCH.replaceFirst("(?m)^" + where, Matcher.quoteReplacement(addition));
        return Diffs.causes(Diffs.of(before, before.replace(from, to), null), Warning.Kind.ROUTES);
    }

    /** A server closes the routes that its new list no longer has, even to servers that run. */
    @Test
    void theWarningOfAShorterRouteListDependsOnOtherChanges() {
        String fewer = Topologies.STRETCH.replaceFirst(" *- \\{ name: us_3,.*\n", "");
        String also = fewer.replaceFirst("(?m)^defaults:", "defaults:\n  extra: { debug: true }");

        assertThat(membershipWarnings(fewer)).containsExactly(new MembershipWarning.RoutesDropped());
        assertThat(membershipWarnings(also)).containsExactly(new MembershipWarning.RoutesDroppedWithOtherSettings());
    }

    /** Routes with credentials are in a variable. A server can reload one from a file, but not from the environment. */
    @Test
    void routesWithCredentialsAreComparedByTheirAddresses() {
        String credentials =
                "extra: { cluster: { authorization: { user: a, password: { env: P } } }, include: a.conf }";
        String included = Topologies.STRETCH.replaceFirst("(?m)^defaults:", "defaults:\n  " + credentials);

        for (String before : List.of(included, included.replace(", include: a.conf", ""))) {
            TopologyDiff diff = Diffs.of(before, before.replace("us_3", "us_9").replace("4242", "4292"), null);

            assertThat(diff.servers().get(0).decidingSettings())
                    .extracting(j -> j.change().name() + " " + j.change().after())
                    .isEqualTo(before.equals(included) ? List.of("cluster.routes nats://127.0.0.1:4292") : List.of());
            assertThat(diff.configurationProblems()).singleElement().asString().contains("`P_ROUTES`");
            assertThat(Diffs.causes(diff, Warning.Kind.FILES))
                    .containsExactly(new FileWarning.RoutesVariableOutdated("P_ROUTES"));
        }
    }

    @Test
    void filesThatOnlyTheNewConfigurationsIncludeAreNamed() {
        String before = Topologies.STRETCH.replace("password: { env: NATS_APP }", "password: { file: secrets/a.conf }");
        String after = before.replace(
                "file: secrets/a.conf } }",
                "file: secrets/a.conf } }\n      - { user: b, password: { file: secrets/b.conf } }");

        assertThat(Diffs.of(before, after, null).configurationProblems())
                .singleElement()
                .asString()
                .contains("`secrets/b.conf`")
                .doesNotContain("a.conf");
        assertThat(Diffs.of(after, before, null).configurationProblems()).isEmpty();
    }

    private static List<Warning> membershipWarnings(String after) {
        return Diffs.causes(Diffs.of(Topologies.STRETCH, after, null), Warning.Kind.MEMBERSHIP);
    }

    @Test
    void serversOfLeafClustersThatChangeAreNamed() throws IOException {
        String before = Files.readString(Path.of("topologies/leaf.yaml"));
        String after = before.replace("{ name: shop_1,", "{ name: shop_1, tags: [fast],");

        assertThat(Diffs.comparison().changedLeafServers(Topologies.resolve(before), Topologies.resolve(after)))
                .containsExactly(new ServerName("shop_1"));
        assertThat(Diffs.comparison().changedLeafServers(Topologies.resolve(before), Topologies.resolve(before)))
                .isEmpty();
    }

    @Test
    void onlyNewFindingsAreWarnedOf() {
        var before = Topologies.check(Topologies.STRETCH);
        String text = Topologies.STRETCH.replace("  sync_interval: always\n", "");
        var after = Topologies.check(text);

        assertThat(Diffs.of(Topologies.STRETCH, text, null).with(after, before).warnings())
                .filteredOn(w -> w.kind() == Warning.Kind.FINDING)
                .singleElement()
                .isInstanceOfSatisfying(
                        SettingWarning.NewFinding.class,
                        c -> assertThat(c.finding().code()).isEqualTo(Code.DU101));
    }

    @Test
    void aNewNameAtTheSameAddressIsARenamedServer() {
        TopologyDiff diff = diff("name: us_3,", "name: us_9,", null);

        assertThat(diff.servers())
                .filteredOn(s -> s.effect() == ServerChange.Effect.RENAMED)
                .singleElement()
                .satisfies(s -> {
                    assertThat(s.name()).isEqualTo(new ServerName("us_9"));
                    assertThat(s.sharesAddressWith()).contains(new ServerName("us_3"));
                });
        assertThat(diff.servers()).noneMatch(s -> s.effect() == ServerChange.Effect.GONE);
    }

    @Test
    void aLowerLimitOfAStreamIsAWarning() {
        String from = "subjects: [\"foo.>\"]";

        assertThat(Diffs.causes(diff(from, from + ", max_msgs: 5", null), Warning.Kind.LIMITS))
                .containsExactly(new DataLoss.StreamLimitsLowered(
                        List.of("APP/foo"),
                        List.of(new SettingChange("max_msgs", "max_msgs", SettingChange.How.ADDED, "", "5"))));
    }

    @Test
    void driftOfAnImmutableStreamSettingIsAWarning() {
        String from = "subjects: [\"foo.>\"]";

        assertThat(Diffs.causes(
                        Diffs.of(
                                ClusterFixture.healthy().snapshot(),
                                Topologies.STRETCH.replace(from, from + ", storage: memory")),
                        Warning.Kind.LIMITS))
                .containsExactly(new LimitWarning.ImmutableStreamSetting(
                        new ServerVersion(2, 10, 27), "storage", List.of("APP/foo")));
    }

    @Test
    void warningsOfClusterSettingsHaveTheOldAndTheNewValue() {
        assertThat(Diffs.causes(diff("domain: hub", "domain: core", null), Warning.Kind.DOMAIN))
                .containsExactly(new SettingWarning.DomainChanged("hub", "core"));
        assertThat(Diffs.causes(
                        diff("  domain: hub", "  domain: hub\n  unique_tag: \"rack:\"", null), Warning.Kind.UNIQUE_TAG))
                .containsExactly(new SettingWarning.UniqueTagChanged("unique:", "rack:"));
        assertThat(Diffs.causes(diff("2.10.27", "2.12.15", null), Warning.Kind.RELEASE))
                .containsExactly(
                        new SettingWarning.VersionChanged(new ServerVersion(2, 10, 27), new ServerVersion(2, 12, 15)));
    }

    @Test
    void aVersionChangeRestartsEveryServer() {
        assertThat(effects("2.10.27", "2.12.15").values()).containsOnly(ServerChange.Effect.RESTART);
    }

    @Test
    void withASnapshotOnlyTheServersThatHoldAStreamCount() {
        String from = "emea_1, ports: { client: 4223, cluster: 4243, monitor: 8223 }, tags: [\"ha:1\"]";
        ClusterSnapshot snapshot = snapshotWithFooOn("us_1", "us_2", "emea_1");

        assertThat(diff(from, from.replace("ha:1", "ha:2"), snapshot).streams())
                .singleElement()
                .satisfies(s -> {
                    assertThat(s.leaving()).containsExactly(new ServerName("emea_1"));
                    assertThat(s.copies()).isEqualTo(1);
                    assertThat(s.bytes()).isEqualTo(5000);
                });
        assertThat(diff(from, from.replace("ha:1", "ha:2"), snapshotWithFooOn("us_1", "us_2", "emea_2"))
                        .streams())
                .isEmpty();
    }

    /** nats-server refuses a reload with a variable that its process does not have (2.12.15). */
    @Test
    void aPasswordFromANewVariableNeedsARestart() {
        TopologyDiff diff = diff("env: NATS_APP", "env: NATS_OTHER", null);

        assertThat(diff.servers()).extracting(ServerChange::effect).containsOnly(ServerChange.Effect.RESTART);
    }

    @Test
    void anySettingFromANewVariableNeedsARestart() {
        TopologyDiff diff =
                diff("  host: 127.0.0.1", "  host: 127.0.0.1\n  extra: { max_payload: { env: MOST } }", null);

        assertThat(diff.servers())
                .allSatisfy(s -> assertThat(s.decidingSettings())
                        .singleElement()
                        .satisfies(j -> assertThat(j.change().after()).isEqualTo("MOST")));
    }

    /** Most streams of a cluster are in no topology, and yet they move when their server leaves. */
    @Test
    void undeclaredStreamsLeaveARenamedServer() {
        ClusterSnapshot snapshot = ClusterFixture.healthy()
                .with("a", new ClusterFixture.Stream("emea_1", "us_1", "us_3"))
                .with("b", new ClusterFixture.Stream("emea_1", "us_1", "us_2"))
                .snapshot();

        assertThat(diff("name: us_3,", "name: us_9,", snapshot).streams())
                .singleElement()
                .satisfies(s -> {
                    assertThat(s.name()).isEqualTo("a");
                    assertThat(s.leaving()).containsExactly(new ServerName("us_3"));
                    assertThat(s.copies()).isEqualTo(1);
                });
    }

    @Test
    void aSnapshotIsComparedByItsServersTagsAndReplicas() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH);
        ClusterSnapshot snapshot = SimulatedLoss.ofDeclaredCluster(
                topology, ServerVersion.parse("2.10.27").orElseThrow(), Set.of());

        TopologyDiff same = Diffs.of(snapshot, Topologies.STRETCH);
        TopologyDiff other = Diffs.of(
                snapshot,
                Topologies.STRETCH
                        .replace("name: us_3,", "name: us_9,")
                        .replace("tags: [\"ha:1\"] }\n      - { name: us_2", "tags: [\"ha:3\"] }\n      - { name: us_2")
                        .replace("replicas: 3", "replicas: 1"));

        assertThat(same.servers()).extracting(ServerChange::effect).containsOnly(ServerChange.Effect.NONE);
        assertThat(same.streams()).isEmpty();
        assertThat(other.servers())
                .filteredOn(s -> s.effect() != ServerChange.Effect.NONE)
                .extracting(s -> s.name() + " " + s.effect())
                .containsExactly("us_1 RELOAD", "us_9 NEW", "us_3 GONE");
        assertThat(other.streams())
                .singleElement()
                .satisfies(s -> assertThat(s.replicas()).isEqualTo(new StreamChange.Replicas(3, 1)));
    }

    /** The value of the variable is an unterminated list. */
    @Test
    void anUnparsableVariableIsReportedAndTheOtherSettingsAreCompared() throws ConfException {
        var comparison = new TopologyComparison(
                new ConfigCompiler(Topologies.templates()),
                Diffs.RELOADS,
                SiteLossTables::ofDeclared,
                variable -> "[hunter2");
        ClusterSnapshot snapshot = ClusterFixture.healthy().snapshot();
        ServerConf running = ServerConf.of("us_1.conf", ConfReader.standalone().read("us_1.conf", "server_name: us_1"));

        TopologyDiff ofFile = comparison.of(List.of(running), ClusterFixture.TOPOLOGY);
        TopologyDiff ofSnapshot = comparison.of(
                snapshot,
                null,
                ClusterFixture.TOPOLOGY,
                ClusterFixture.TOPOLOGY.backbone().version(),
                SiteLossTables.ofObserved(ClusterFixture.TOPOLOGY, snapshot));

        assertThat(List.of(ofFile, ofSnapshot)).allSatisfy(diff -> {
            assertThat(diff.servers()).isNotEmpty();
            assertThat(TextDiff.render(diff, ChangeReview.NONE, DiffBaseline.OTHER_TOPOLOGY, Screen.FILE))
                    .contains("`NATS_ADMIN`");
            assertThat(Diffs.causes(diff, Warning.Kind.VARIABLE))
                    .map(c -> ((IncompleteComparison.VariableUnreadable) c).variable())
                    .filteredOn(v -> v.name().equals("NATS_ADMIN"))
                    .anyMatch(v -> v.firstUse().toString().startsWith("STRETCH/accounts.conf:"));
            assertThat(diff.warnings()).noneMatch(w -> w.text().contains("hunter2"));
        });
    }

    /** The digest proves that nothing else differs; without that proof, the server would restart. */
    @Test
    void aServerOfWhichOnlyTheRoutesDifferReloadsThem() {
        String last = Topologies.STRETCH
                .lines()
                .filter(l -> l.contains("name: us_3,"))
                .findFirst()
                .orElseThrow();
        String one = last.replace("us_3", "us_7").replaceAll("(\\d)2(\\d\\d)", "$13$2");
        var comparison = new TopologyComparison(
                new ConfigCompiler(Topologies.templates()), Diffs.RELOADS, SiteLossTables::ofDeclared, v -> "secret");

        assertThat(comparison.servers(
                        reporting(Topologies.STRETCH),
                        Topologies.resolve(Topologies.STRETCH.replace(last, last + "\n" + one))))
                .extracting(s -> s.name() + " " + s.effect() + " " + s.changesOnlyRoutes())
                .contains("us_7 NEW false", "us_3 RELOAD true", "emea_1 RELOAD true")
                .noneMatch(s -> s.contains("RESTART"));
        assertThat(comparison.servers(
                        reporting(Topologies.STRETCH.replace("defaults:\n", "defaults:\n  extra: { debug: true }\n")),
                        Topologies.resolve(Topologies.STRETCH.replace(last, last + "\n" + one))))
                .extracting(s -> s.name() + " " + s.effect())
                .contains("us_3 RESTART");
    }

    /** A healthy cluster whose servers report the digests and the routes of a topology. */
    private static ClusterSnapshot reporting(String topology) {
        Map<String, String> files = Topologies.compile(topology);
        String accounts = Objects.requireNonNull(files.get("STRETCH/accounts.conf"));
        ClusterSnapshot snapshot = ClusterFixture.healthy().snapshot();
        List<ServerState> servers = snapshot.servers().stream()
                .map(s -> {
                    String text = Objects.requireNonNull(files.get("STRETCH/servers/" + s.name() + ".conf"));
                    String digest =
                            ConfigDigest.of(text, accounts, v -> "secret").orElseThrow();
                    return new ServerState(
                            s.name(),
                            s.peer(),
                            s.version(),
                            s.cluster(),
                            s.domain(),
                            s.site(),
                            s.tags(),
                            s.jetstream(),
                            new ServerState.Live(
                                            s.live().id(),
                                            s.live().started(),
                                            digest,
                                            null,
                                            s.live().meta(),
                                            ServerState.Usage.NONE,
                                            reportedSettings(text, accounts),
                                            null)
                                    .with(Fingerprints.inTexts(text, accounts)));
                })
                .toList();
        return new ClusterSnapshot(
                snapshot.cluster(), snapshot.domain(), servers, snapshot.meta(), snapshot.streams(), snapshot.gaps());
    }

    private static String reportedSettings(String text, String accounts) {
        try {
            return new ObjectMapper().writeValueAsString(new ConfReader(n -> accounts, v -> "secret").read("", text));
        } catch (ConfException | JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    /** A lab keeps the topology that its servers run; an evacuation changes their tags, and starts arbiters. */
    @Test
    void aDrainIsADifferenceEvenIfTheRunningTopologyIsKnown() {
        ClusterFixture world = ClusterFixture.healthy().joined("emea_4");
        world.server("us_1").tags = Stream.concat(world.server("us_1").tags.stream(), Stream.of("!jetstream"))
                .toList();
        ClusterSnapshot snapshot = world.snapshot();

        TopologyDiff diff = Diffs.comparison()
                .of(
                        snapshot,
                        ClusterFixture.TOPOLOGY,
                        ClusterFixture.TOPOLOGY,
                        ClusterFixture.TOPOLOGY.backbone().version(),
                        SiteLossTables.ofObserved(ClusterFixture.TOPOLOGY, snapshot));

        assertThat(diff.servers())
                .filteredOn(s -> s.effect() != ServerChange.Effect.NONE)
                .extracting(s -> s.name() + " " + s.effect())
                .containsExactly("us_1 RELOAD", "emea_4 GONE");
    }

    /** A topology is read for the release that a lab runs, so its file can declare another one. */
    @Test
    void anotherVersionIsADifferenceEvenIfTheRunningTopologyIsKnown() {
        ClusterFixture world = ClusterFixture.healthy();
        ServerVersion declared =
                Objects.requireNonNull(ClusterFixture.TOPOLOGY.backbone().version());
        world.server("us_1").version = "2.15.3";
        ClusterSnapshot snapshot = world.snapshot();

        TopologyDiff diff = Diffs.comparison()
                .of(
                        snapshot,
                        ClusterFixture.TOPOLOGY,
                        ClusterFixture.TOPOLOGY,
                        declared,
                        SiteLossTables.ofObserved(ClusterFixture.TOPOLOGY, snapshot));

        assertThat(diff.servers())
                .filteredOn(s -> s.effect() != ServerChange.Effect.NONE)
                .extracting(s -> s.name() + " " + s.effect())
                .containsExactly("us_1 RESTART");
    }

    @Test
    void everySettingThatTheCompilerWritesWasMeasured() throws IOException {
        Map<String, String> all = Topologies.compile(Topologies.resource("reload/all.yaml"));
        var unknown = new TreeSet<String>();
        // The cluster name cannot change, and the move from accounts to an operator was not measured.
        List<String> known = List.of("gateway.name changed", "accounts removed", "include added");
        try (Stream<Path> files = Files.list(Path.of("topologies"))) {
            for (Path file : files.toList()) {
                Map<String, String> other = Topologies.compile(Files.readString(file));
                other.forEach((path, text) -> {
                    if (path.contains("/servers/")) {
                        String accounts =
                                Objects.requireNonNull(other.get(path.replaceAll("servers/.*", "accounts.conf")));
                        SettingChanges.between(
                                        SettingChanges.read(
                                                all.getOrDefault("ALL/servers/a_1.conf", ""),
                                                all.getOrDefault("ALL/accounts.conf", "")),
                                        SettingChanges.read(text, accounts))
                                .stream()
                                .filter(c -> isUnmeasured(c))
                                .forEach(c ->
                                        unknown.add(c.kind() + " " + c.how().word()));
                    }
                });
            }
        }

        assertThat(unknown).containsExactlyInAnyOrderElementsOf(known);
    }

    private static boolean isUnmeasured(SettingChange change) {
        return !Diffs.RELOADS.isMeasured(change.kind(), change.how().word());
    }

    private static Map<String, ServerChange.Effect> effects(String from, String to) {
        return diff(from, to, null).servers().stream()
                .collect(Collectors.toMap(s -> s.name().text(), ServerChange::effect));
    }

    private static TopologyDiff diff(String from, String to, @Nullable ClusterSnapshot snapshot) {
        assertThat(Topologies.STRETCH).contains(from);
        return Diffs.of(Topologies.STRETCH, Topologies.STRETCH.replace(from, to), snapshot);
    }

    /** The stream {@code foo} of 5,000 bytes on these servers. */
    private static ClusterSnapshot snapshotWithFooOn(String... servers) {
        List<ServerName> names = Stream.of(servers).map(ServerName::new).toList();
        List<Member> members = names.stream()
                .map(n -> new Member(n, n.peerId(), new Member.Live(true, false, 0, Duration.ZERO)))
                .toList();
        var foo = new StreamState(
                "APP",
                "foo",
                new StreamConfig(3, null, List.of("ha:1"), List.of("foo.>"), "file", "limits", "{}"),
                members,
                List.of(),
                new StreamState.Live(
                        names.get(0),
                        names.stream()
                                .map(n -> new StreamState.Replica(n, 10, 5000, 1, 10))
                                .toList()));
        return new ClusterSnapshot(
                "STRETCH",
                "hub",
                List.of(),
                new MetaGroup(0, List.of(), new MetaGroup.Live(null, List.of())),
                List.of(foo),
                List.of());
    }

    @ParameterizedTest
    @CsvSource({"full_mesh, 0", "seeds, 1"})
    void routeAuthorizationCanBeSwitchedOnlyWithAFullMesh(String mode, int obstacles) {
        String yaml =
                Topologies.STRETCH.replace("  domain: hub\n", "  domain: hub\n  routes: { mode: " + mode + " }\n");
        ResolvedTopology open = Topologies.resolve(yaml);
        ResolvedTopology closed = Topologies.resolve(
                yaml.replace("routes: {", "routes: { authorization: { user: r, password: { env: P } },"));

        assertThat(Diffs.obstacles(Diffs.comparison().servers(open, closed), closed))
                .hasSize(obstacles);
        assertThat(Diffs.obstacles(Diffs.comparison().servers(closed, open), open))
                .hasSize(obstacles);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "6, 1"})
    void newValueOfTheRoutePasswordCannotBeRolledOutToAllServers(int servers, int obstacles) {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH.replace(
                "  domain: hub\n", "  domain: hub\n  routes: { authorization: { user: r, password: { env: P } } }\n"));
        ClusterModel cluster = topology.backbone();
        var secret = ServerChange.ClassifiedChange.ofInstalled(
                SettingChange.changed(SettingChange.nameOfVariable("P"), "old", "new"), /* needsRestart= */ true);
        List<ServerChange> changes = cluster.servers().stream()
                .limit(servers)
                .map(server -> ServerChange.ofSettings(server.name(), cluster.name(), List.of(secret), List.of()))
                .toList();

        assertThat(Diffs.obstacles(changes, topology)).hasSize(obstacles);
    }
}
