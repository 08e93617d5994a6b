package io.stretchc.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.template.PackagedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each invariant holds in a healthy cluster, and is violated by the defect that it describes. */
final class HealthChecksTest {
    private static final String NEEDS_4 = ",\"metadata\":{\"_nats.req.level\":\"4\"}";

    private static List<Finding> evaluate(World world) {
        return evaluate(world, null, null);
    }

    private static List<Finding> evaluate(
            World world, @Nullable ClusterSnapshot previous, @Nullable ClusterSnapshot baseline) {
        return HealthChecks.evaluateInvariants(
                new CheckContext(World.TOPOLOGY, world.snapshot(), previous, baseline, ConfigComparison.UNKNOWN));
    }

    private static List<String> describe(List<Finding> findings, Verdict verdict) {
        return findings.stream()
                .filter(f -> f.verdict() == verdict)
                .map(f -> f.invariant() + " " + f.subject() + ": " + f.evidence())
                .toList();
    }

    private static List<Invariant> invariants(List<Finding> findings, Verdict verdict) {
        return findings.stream()
                .filter(f -> f.verdict() == verdict)
                .map(Finding::invariant)
                .toList();
    }

    private static List<String> violations(World world) {
        return describe(evaluate(world), Verdict.BROKEN);
    }

    @Test
    void healthyClusterSatisfiesAllInvariantsExceptTheUnknownConfiguration() {
        List<Finding> findings = evaluate(World.healthy(), null, World.healthy().snapshot());

        assertThat(describe(findings, Verdict.BROKEN)).isEmpty();
        assertThat(findings.stream().filter(f -> f.verdict() == Verdict.UNKNOWN))
                .extracting(Finding::invariant)
                .containsExactly(Invariant.IV108);
        assertThat(findings).extracting(Finding::invariant).containsExactlyInAnyOrder(Invariant.values());
        assertThat(findings).allSatisfy(f -> assertThat(f.evidence()).endsWith("."));
    }

    @Test
    void historyInvariantsAreOmittedWithoutABaseline() {
        assertThat(evaluate(World.healthy())).noneMatch(f -> f.invariant().needsBaseline());
    }

    @Test
    void aClusterWithoutJetStreamNeedsNoMetaLeader() {
        ResolvedTopology core =
                Topologies.resolve(Topologies.STRETCH.replace("defaults:\n", "defaults:\n  jetstream: false\n"));
        World world = World.healthy().leaderless();

        List<Finding> findings = HealthChecks.evaluateInvariants(
                new CheckContext(core, world.snapshot(), null, null, ConfigComparison.UNKNOWN));

        assertThat(findings)
                .filteredOn(f -> List.of(Invariant.IV101, Invariant.IV102, Invariant.IV103)
                        .contains(f.invariant()))
                .hasSize(3)
                .extracting(Finding::verdict)
                .containsOnly(Verdict.HOLDS);
    }

    @Test
    void clusterAndStreamInvariantsAreViolatedByTheirDefects() {
        var broken = new ArrayList<Invariant>();
        for (World world : List.of(
                World.healthy().leaderless(),
                World.healthy().joined("emea_4"),
                World.healthy().killed("us_1"),
                World.healthy().rescued(3),
                healthyExcept(w -> w.stream("foo").members = List.of("us_1", "emea_1", "(abcdefgh)")),
                healthyExcept(w -> w.server("us_1").version = "2.11.4"),
                healthyExcept(w -> w.server("us_1").tags = List.of("unique:us_2")),
                healthyExcept(w -> w.stream("foo").account = "OTHER"),
                healthyExcept(w -> w.stream("foo").members = List.of("us_1", "us_2")),
                healthyExcept(w -> w.stream("foo").behind.add("us_1")),
                healthyExcept(w -> w.stream("foo").leader = null),
                healthyExcept(w -> w.stream("foo").placement = List.of("dc:2")),
                healthyExcept(w -> w.stream("foo").leader = "us_1"),
                healthyExcept(w -> w.stream("foo").ackFloor = 9),
                healthyExcept(w -> w.stream("foo").origins.add(new StreamState.Origin("orders", 0, null, null))),
                healthyExcept(w -> w.stream("foo").more = NEEDS_4))) {
            broken.addAll(invariants(evaluate(world), Verdict.BROKEN));
        }

        assertThat(broken)
                .contains(
                        Invariant.IV101,
                        Invariant.IV102,
                        Invariant.IV103,
                        Invariant.IV104,
                        Invariant.IV105,
                        Invariant.IV106,
                        Invariant.IV107,
                        Invariant.IV109,
                        Invariant.IV201,
                        Invariant.IV202,
                        Invariant.IV203,
                        Invariant.IV204,
                        Invariant.IV205,
                        Invariant.IV206,
                        Invariant.IV207,
                        Invariant.IV208,
                        Invariant.IV210,
                        Invariant.IV211,
                        Invariant.IV212);
    }

    @Test
    void offlineStreamIsReportedAsNotServed() {
        World world = healthyExcept(w -> {
            w.stream("foo").members.clear();
            w.stream("foo").messages.clear();
            w.stream("foo").leader = null;
            w.stream("foo").refused = "stream is offline: unsupported";
        });

        assertThat(violations(world))
                .contains("IV212 stream APP/foo: Servers have the stream but do not serve it: `stream is offline:"
                        + " unsupported`. Its copies are in their stores.");
    }

    @Test
    void streamThatNeedsANewerApiLevelIsReportedWithItsOldServers() {
        assertThat(violations(healthyExcept(w -> {
                    w.stream("foo").more = NEEDS_4;
                    w.server("us_1").version = "2.14.0";
                })))
                .contains("IV212 stream APP/foo: The stream needs nats-server 2.14.0 or later (API level 4), which"
                        + " `emea_1`, `us_2` do not run: the copy there is kept, but not served.");
    }

    @Test
    void disconnectedOrLaggingOriginIsAViolation() {
        assertThat(violations(healthyExcept(w -> w.stream("foo")
                        .origins
                        .addAll(List.of(
                                new StreamState.Origin("a", 4, Duration.ofSeconds(40), "no such stream"),
                                new StreamState.Origin("b", 2000, Duration.ofSeconds(1), null),
                                new StreamState.Origin("c", 20, Duration.ofSeconds(1), null))))))
                .containsExactly(
                        "IV211 stream APP/foo: The stream `b` has 2000 messages that were not copied yet.",
                        "IV211 stream APP/foo: The stream copies from `a`, but its leader has not heard of it for 40"
                                + " s. Its answer was: `no such stream`.");
    }

    @Test
    void serverInAFailureScopeKeepsItsSiteForLeaderPlacement() {
        World world = World.healthy();
        ResolvedTopology scattered = FailureScope.regroupIfKnown(World.TOPOLOGY, new SiteName("emea_1,us_1"));

        assertThat(HealthChecks.evaluateInvariants(
                        new CheckContext(scattered, world.snapshot(), null, null, ConfigComparison.UNKNOWN)))
                .filteredOn(f -> f.invariant() == Invariant.IV208)
                .extracting(Finding::verdict)
                .containsOnly(Verdict.HOLDS);
    }

    private static Stream<Arguments> impendingFailures() {
        return Stream.of(
                Arguments.of(ProblemKind.STORAGE_LOW, "IV401", "`us_1` 86 %", defect(w -> {
                    w.server("us_1").storage = 86;
                    w.server("us_1").limit = 100;
                })),
                Arguments.of(ProblemKind.STORAGE_FULL, "IV401", "100 %", defect(w -> w.server("us_1").storage = 100)),
                Arguments.of(
                        ProblemKind.STORAGE_FULL,
                        "IV401",
                        "`max_memory_store`: `us_1` 100 %",
                        defect(w -> w.server("us_1").memory = 100)),
                Arguments.of(ProblemKind.ROUTE_MISSING, "IV402", "`emea_1 - us_1` (sites `us`, `emea`)", defect(w -> {
                    w.server("emea_1").links = links(null, "us_2");
                    w.server("us_1").links = links(null, "us_2");
                    w.server("us_2").links = links(null);
                })),
                Arguments.of(
                        ProblemKind.CERTIFICATE_EXPIRY_CRITICAL,
                        "IV403",
                        "within 7 days",
                        defect(w -> w.server("us_1").links = links("2026-01-03T00:00:00Z"))),
                Arguments.of(
                        ProblemKind.LIMIT_NEAR,
                        "IV405",
                        "5 of `max_msgs` 5",
                        defect(w -> w.stream("foo").more = ",\"discard\":\"new\",\"max_msgs\":5")),
                Arguments.of(
                        ProblemKind.BEYOND_THRESHOLD,
                        "IV407",
                        "There are 5 messages, and `io.nats.monitor.msgs-critical` is 7",
                        defect(w -> w.stream("foo").more = ",\"metadata\":{\"io.nats.monitor.msgs-critical\":\"7\"}")),
                Arguments.of(
                        ProblemKind.CONSUMER_OVERTAKEN, "IV406", "removed messages 3 to 8 before `dur`", defect(w -> {
                            w.stream("foo").delivered = 2;
                            w.stream("foo").ackFloor = 2;
                            w.stream("foo").first = 9;
                            w.stream("foo").messages.replaceAll((s, n) -> 12L);
                        })));
    }

    private static Consumer<World> defect(Consumer<World> defect) {
        return defect;
    }

    private static ServerState.Links links(@Nullable String certificate, String... routes) {
        return new ServerState.Links(
                "2026-01-01T00:00:00Z", List.of(routes), List.of(), null, certificate, 0, List.of());
    }

    @ParameterizedTest
    @MethodSource("impendingFailures")
    void impendingFailureIsReportedByVerifyAndStatusWithARemedy(
            ProblemKind reason, String code, String text, Consumer<World> defect) {
        World world = World.healthy();
        defect.accept(world);
        ClusterStatus status = world.status();

        assertThat(violations(world)).singleElement(STRING).startsWith(code).contains(text);
        assertThat(Stream.concat(status.streamProblems().stream(), status.clusterProblems().stream())
                        .map(Problem::kind))
                .containsExactly(reason);
        // Both commands give the remedy; neither just refers to the other.
        assertThat(status.nextSteps()).extracting(NextStep::command).containsOnlyNulls();
        assertThat(HealthChecks.needsPlan(World.TOPOLOGY, world.snapshot())).isFalse();
    }

    @Test
    void missingTagsNeedAPlan() {
        World tagless = healthyExcept(w -> w.server("us_1").tags = List.of("unique:us_1"));

        assertThat(HealthChecks.needsPlan(World.TOPOLOGY, tagless.snapshot())).isTrue();
    }

    /** Automatic renewal happens about then, so a scheduled {@code verify} must not fail. */
    @Test
    void certificateExpiringWithinAMonthIsOnlyAWarning() {
        World world = World.healthy();
        world.server("us_1").links = links("2026-01-20T00:00:00Z");

        assertThat(violations(world)).isEmpty();
        assertThat(world.status().clusterProblems())
                .extracting(Problem::kind, Problem::text)
                .containsExactly(tuple(
                        ProblemKind.CERTIFICATE_EXPIRY_WARNING,
                        "Certificates end within 30 days, the first on 2026-01-20, on `us_1`."));
    }

    @Test
    void disconnectedLeafClusterIsAViolation() throws IOException {
        ResolvedTopology linked = Topologies.resolve(Files.readString(Path.of("topologies/leaf.yaml")));
        World world = World.of(linked);
        linked.backbone()
                .servers()
                .forEach(s -> world.server(s.name().text()).links = new ServerState.Links(
                        "2026-01-01T00:00:00Z", names(linked.backbone()), List.of(), List.of("x"), null, 0, List.of()));
        ClusterSnapshot snapshot = world.snapshot();

        assertThat(describe(
                        HealthChecks.evaluateInvariants(
                                new CheckContext(linked, snapshot, null, null, ConfigComparison.UNKNOWN)),
                        Verdict.BROKEN))
                .filteredOn(t -> t.startsWith("IV404"))
                .hasSize(linked.leafClusters().size())
                .allMatch(t -> t.contains("These servers of the leaf cluster"));
    }

    private static List<String> names(ClusterModel cluster) {
        return cluster.servers().stream().map(s -> s.name().text()).toList();
    }

    /** The origin was restored from an older copy. */
    @Test
    void mirrorAheadOfAnIdleOriginIsAViolation() {
        World world = World.healthy().with("copy", new World.Stream("us_1", "us_2", "emea_1"));
        world.stream("copy").more = ",\"mirror\":{\"name\":\"foo\"}";
        world.stream("foo").messages.replaceAll((s, n) -> 2L);
        world.stream("foo").delivered = 2;
        world.stream("foo").ackFloor = 2;

        assertThat(describe(evaluate(world, null, null), Verdict.BROKEN)).isEmpty();
        assertThat(describe(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .singleElement(STRING)
                .startsWith("IV211 stream APP/copy: The stream ends at 5, but `foo`, which it mirrors, ends at 2.");
    }

    @Test
    void replicaWithoutProgressSinceTheBaselineIsReportedAsStuck() {
        World world = healthyExcept(w -> {
            w.stream("foo").behind.add("us_1");
            w.stream("foo").messages.put("us_1", 3L);
        });
        ClusterSnapshot before = world.snapshot();
        world.stream("foo").messages.putAll(Map.of("emea_1", 9L, "us_2", 9L));

        assertThat(describe(evaluate(world, null, before), Verdict.BROKEN))
                .singleElement(STRING)
                .contains("It was behind in the earlier snapshot, too");
        world.stream("foo").messages.put("us_1", 4L);
        assertThat(describe(evaluate(world, null, before), Verdict.BROKEN))
                .containsExactly("IV203 stream APP/foo: `us_1` is 4000 behind.");
    }

    private static World healthyExcept(Consumer<World> defect) {
        World world = World.healthy();
        defect.accept(world);
        return world;
    }

    @Test
    void aReplicaThatKeepsUpMayLackTheLastMessages() {
        assertThat(violations(healthyExcept(w -> {
                    w.stream("foo").behind.add("us_1");
                    w.stream("foo").lag = 3;
                })))
                .containsExactly("IV203 stream APP/foo: `us_1` is 3 behind.");
        assertThat(violations(healthyExcept(w -> w.stream("foo").following.add("us_1"))))
                .isEmpty();
    }

    @Test
    void findingMessagesContainServerNamesAndNumbers() {
        assertThat(violations(World.healthy().killed("us_1")))
                .containsExactly(
                        "IV103 meta group: 5 of 6 members answer, 4 are needed; these do not answer: `us_1`.",
                        "IV106 servers: These servers did not answer: `us_1`.",
                        "IV203 stream APP/foo: `us_1` does not answer; 2 of 3 replicas are left, 0 more may fail.");
        assertThat(violations(healthyExcept(w -> w.stream("foo").leader = "us_1")))
                .containsExactly("IV208 stream APP/foo: `us_1` leads the stream, but its leader belongs in `emea`.");
        assertThat(violations(healthyExcept(w -> w.server("us_3").tags = List.of("dc:1", "unique:us_3"))))
                .containsExactly("IV109 server us_3: The server `us_3` runs without the tags `ha:2`.");
        assertThat(violations(healthyExcept(w -> w.server("us_3").jetstream = JetStream.DISABLED)))
                .contains(
                        "IV106 servers: These servers switched their JetStream off themselves, as with a full disk, and"
                                + " their stores have their data: `us_3`.");
        assertThat(violations(healthyExcept(w -> {
                    w.withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
                    w.server("us_3").jetstream = JetStream.DISABLED;
                })))
                .contains("IV106 servers: JetStream is off, as after a removal from the meta group, on `us_3`.");
    }

    @Test
    void consumerWithoutReachableReplicaIsAViolation() {
        World world = healthyExcept(w -> w.stream("foo").unseen.add("c1")).killed("us_1");

        assertThat(violations(world))
                .contains("IV210 stream APP/foo: The consumer `c1` delivers nothing, and keeps its position: too few"
                        + " copies answer; others can be on `us_1`.");
    }

    @Test
    void declaredServerRemovedFromTheMetaGroupIsAStaleStreamMember() {
        World world = World.healthy().withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_2", "us_3");

        assertThat(violations(world))
                .contains(
                        "IV102 meta group: The meta group does not count `us_1`, so no stream is placed there. `stretchc plan`"
                                + " takes back what a recovery removed.",
                        "IV105 stream APP/foo: The stream counts former members: `us_1`.");
    }

    @Test
    void sharedUniqueTagIsAViolationUnlessThePlacementNamesIt() {
        World world = healthyExcept(w -> w.server("us_1").tags = List.of("ha:1", "unique:us_2"));
        assertThat(violations(world))
                .contains("IV206 stream APP/foo: The tag `unique:us_2` is shared by `us_1`, `us_2`.");

        world.stream("foo").placement = List.of("unique:us_2");
        assertThat(invariants(evaluate(world), Verdict.BROKEN)).doesNotContain(Invariant.IV206);
    }

    @Test
    void differingReplicasAreAViolationOnlyIfTheStreamIsIdle() {
        World world = healthyExcept(w -> w.stream("foo").messages.put("us_1", 3L));

        assertThat(describe(evaluate(world), Verdict.BROKEN)).isEmpty();
        assertThat(describe(evaluate(world), Verdict.UNKNOWN)).anyMatch(u -> u.startsWith("IV209 stream APP/foo"));
        assertThat(describe(evaluate(world, World.healthy().snapshot(), null), Verdict.BROKEN))
                .as("they moved")
                .isEmpty();
        assertThat(describe(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .containsExactly(
                        "IV209 stream APP/foo: The current replicas differ although none of them changes: `emea_1` has"
                                + " 5 messages, 1 to 5; `us_1` has 3 messages, 1 to 3; `us_2` has 5 messages, 1 to 5.");
    }

    @Test
    void emptyReplicasMatchWhateverTheirFirstSequence() {
        World world = healthyExcept(w -> w.stream("foo").messages.replaceAll((s, n) -> 0L));
        world.stream("foo").members = new ArrayList<>(List.of("emea_3", "us_1", "us_3"));
        world.stream("foo").leader = "us_3";
        world.stream("foo").messages.putAll(Map.of("emea_3", 0L, "us_3", 0L));

        assertThat(invariants(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .doesNotContain(Invariant.IV209);
    }

    @Test
    void laggingFollowerIsNotComparedWithOtherReplicas() {
        World world = healthyExcept(w -> {
            w.stream("foo").messages.put("us_1", 3L);
            w.stream("foo").behind.add("us_1");
        });

        assertThat(invariants(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .doesNotContain(Invariant.IV209);
    }

    @Test
    void leaderBehindAFollowerIsAViolation() {
        World world = healthyExcept(w -> {
            w.stream("foo").leader = "us_1";
            w.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
            w.stream("foo").behind.add("emea_1");
        });

        assertThat(describe(evaluate(world, null, null), Verdict.BROKEN))
                .contains("IV209 stream APP/foo: `us_1` leads the stream with 0 messages up to sequence 0, but `emea_1`"
                        + " has 5 messages up to sequence 5. This does not pass by itself: the leader never takes"
                        + " messages from a follower.");
    }

    @Test
    void lostStreamsMessagesAndAcksSinceTheBaselineAreViolations() {
        ClusterSnapshot baseline =
                healthyExcept(w -> w.with("bar", new World.Stream("us_1"))).snapshot();
        World world = healthyExcept(w -> {
            w.stream("foo").messages.replaceAll((s, n) -> 2L);
            w.stream("foo").ackFloor = 1;
        });

        assertThat(describe(evaluate(world, null, baseline), Verdict.BROKEN))
                .containsExactly(
                        "IV301 stream APP/bar: The stream existed before, and no server reports it now.",
                        "IV302 stream APP/foo: The stream ends at 2, but ended at 5 before: acknowledged messages may"
                                + " be lost.",
                        "IV303 consumer APP/foo/dur: The ack floor of `dur` is 1, but was 3 before.");
    }

    @Test
    void messagesAreNotLostWhileOneReplicaRemains() {
        ClusterSnapshot baseline = World.healthy().snapshot();

        assertThat(invariants(evaluate(World.healthy().killed("us_1", "us_2", "us_3"), null, baseline), Verdict.BROKEN))
                .noneMatch(Invariant::needsBaseline);
        World gone = healthyExcept(w -> w.stream("foo").messages.clear());
        assertThat(describe(evaluate(gone, null, baseline), Verdict.BROKEN))
                .contains("IV302 stream APP/foo: The stream held messages up to 5, but no copy is left.");
    }

    @Test
    void runningDigestsAreComparedWithTheCompiledOnes() {
        World world = World.healthy();
        World.TOPOLOGY.backbone().servers().forEach(s -> {
            world.server(s.name().text()).version = "2.11.4";
            world.server(s.name().text()).digest = "sha256:1111111111111111";
        });
        var digests = new TreeMap<String, String>();
        World.TOPOLOGY.backbone().servers().forEach(s -> digests.put(s.configPath(), "sha256:1111111111111111"));
        digests.put("servers/us_1.conf", "sha256:2222222222222222");
        digests.remove("servers/us_2.conf");

        List<Finding> findings = HealthChecks.evaluateInvariants(new CheckContext(
                World.TOPOLOGY,
                world.snapshot(),
                null,
                null,
                new ConfigComparison(digests, Map.of(), /* coversAllSettings= */ false)));

        assertThat(describe(findings, Verdict.BROKEN))
                .contains("IV108 server us_1: The server runs the configuration sha256:111111111111, but the compiled"
                        + " one is sha256:222222222222 (`servers/us_1.conf`).");
        assertThat(describe(findings, Verdict.UNKNOWN))
                .containsExactly("IV108 servers: `us_2` has not told its settings.");
    }

    /** Without digests, the settings are compared: those that servers report, or all of their files. */
    @Test
    void settingsThatDifferAreNamed() {
        World world = World.healthy();
        var differences = new HashMap<ServerName, List<String>>();
        World.TOPOLOGY.backbone().servers().forEach(s -> differences.put(s.name(), List.of()));
        var same = new ConfigComparison(new TreeMap<>(), Map.copyOf(differences), /* coversAllSettings= */ false);
        differences.put(new ServerName("us_1"), List.of("max_payload", "cluster.pool_size"));
        var other = new ConfigComparison(new TreeMap<>(), differences, /* coversAllSettings= */ true);

        assertThat(evaluate(world, same)).noneMatch(f -> f.verdict() != Verdict.HOLDS);
        assertThat(describe(evaluate(world, other), Verdict.BROKEN))
                .containsExactly("IV108 server us_1: These settings differ from the compiled configuration"
                        + " `servers/us_1.conf`: `max_payload`, `cluster.pool_size`.");
    }

    private static List<Finding> evaluate(World world, ConfigComparison running) {
        return HealthChecks.evaluateInvariants(new CheckContext(World.TOPOLOGY, world.snapshot(), null, null, running));
    }

    @Test
    void partiallyObservedServersMakeVerdictsUnknown() {
        World world = World.healthy().leaderless();
        World.TOPOLOGY.backbone().servers().forEach(s -> world.server(s.name().text()).jetstream = JetStream.UNKNOWN);
        world.stream("foo").account = "OTHER";

        assertThat(describe(evaluate(world), Verdict.UNKNOWN))
                .anyMatch(u -> u.startsWith("IV102"))
                .anyMatch(u -> u.startsWith("IV106 servers: "))
                .anyMatch(u -> u.startsWith("IV201 stream APP/foo"));
    }

    @Test
    void everyInvariantHasAPageWithARemedy() {
        assertThat(Invariant.values()).allSatisfy(i -> {
            assertThat(i.title()).doesNotEndWith(".");
            assertThat(i.remedy()).endsWith(".").hasSizeGreaterThan(40).doesNotContain("\n");
            assertThat(PackagedText.read("codes/" + i + ".md"))
                    .startsWith("# " + i + ": " + i.title() + "\nverify\n\n")
                    .containsOnlyOnce("\n\nWhat to do\n")
                    .doesNotContainPattern("[^\\n]{91}");
        });
    }

    @Test
    void comparisonsWithTheBaselineAreUnknownWhileAReplicaIsOnlyPartiallyObserved() {
        ClusterSnapshot baseline = World.healthy().snapshot();
        World world = World.healthy().withoutJszReply("emea_1").claimedBy("emea_2");

        List<Finding> findings = evaluate(world, null, baseline);

        assertThat(invariants(findings, Verdict.UNKNOWN)).contains(Invariant.IV302, Invariant.IV303);
        assertThat(invariants(findings, Verdict.HOLDS)).doesNotContain(Invariant.IV303);
    }
}
