package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.report.ClusterStatus;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each invariant holds in a healthy cluster, and is violated by the defect that it describes. */
final class HealthChecksTest {
    private static final String FOO = "stream APP/foo";
    private static final String NEEDS_4 = ",\"metadata\":{\"_nats.req.level\":\"4\"}";

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    private static List<Finding> evaluate(ClusterFixture world) {
        return evaluate(world, null, null);
    }

    private static List<Finding> evaluate(
            ClusterFixture world, @Nullable ClusterSnapshot previous, @Nullable ClusterSnapshot baseline) {
        return HealthChecks.evaluateInvariants(new CheckContext(
                ClusterFixture.TOPOLOGY, world.snapshot(), previous, baseline, ConfigComparison.UNKNOWN));
    }

    /** Returns the invariant and the subject of each finding with the verdict. */
    private static List<String> subjects(List<Finding> findings, Verdict verdict) {
        return findings.stream()
                .filter(f -> f.verdict() == verdict)
                .map(f -> f.invariant() + " " + f.about().text())
                .toList();
    }

    /** Asserts that the subject violates the invariant, and that the evidence names the values in this order. */
    private void assertViolated(List<Finding> findings, Invariant invariant, String subject, String... values) {
        List<String> evidence = findings.stream()
                .filter(f -> f.verdict() == Verdict.BROKEN
                        && f.invariant() == invariant
                        && f.about().text().equals(subject))
                .map(Finding::evidence)
                .toList();
        assertThat(evidence)
                .as("%s of %s in %s", invariant, subject, findings)
                .anySatisfy(text -> assertThat(text).containsSubsequence(values));
        evidence.forEach(text -> wording.expect(invariant + " " + subject + ": " + text));
    }

    private static List<Invariant> invariants(List<Finding> findings, Verdict verdict) {
        return findings.stream()
                .filter(f -> f.verdict() == verdict)
                .map(Finding::invariant)
                .toList();
    }

    private static List<String> violations(ClusterFixture world) {
        return subjects(evaluate(world), Verdict.BROKEN);
    }

    @Test
    void healthyClusterSatisfiesAllInvariantsExceptThoseAboutUnreportedSettingsAndLinks() {
        List<Finding> findings = evaluate(
                ClusterFixture.healthy(), null, ClusterFixture.healthy().snapshot());

        assertThat(subjects(findings, Verdict.BROKEN)).isEmpty();
        assertThat(findings.stream().filter(f -> f.verdict() == Verdict.UNKNOWN))
                .extracting(Finding::invariant)
                .containsExactly(Invariant.IV108, Invariant.IV402, Invariant.IV403);
        assertThat(findings)
                .extracting(Finding::invariant)
                .containsExactlyInAnyOrderElementsOf(Stream.of(Invariant.values())
                        .filter(invariant -> !invariant.needsHosts() && !invariant.needsBothSites())
                        .toList());
        assertThat(findings).allSatisfy(f -> assertThat(f.evidence()).endsWith("."));
    }

    @Test
    void historyInvariantsAreOmittedWithoutABaseline() {
        assertThat(evaluate(ClusterFixture.healthy()))
                .noneMatch(f -> f.invariant().needsBaseline());
    }

    @Test
    void aClusterWithoutJetStreamNeedsNoMetaLeader() {
        ResolvedTopology core =
                Topologies.resolve(Topologies.STRETCH.replace("defaults:\n", "defaults:\n  jetstream: false\n"));
        ClusterFixture world = ClusterFixture.healthy().leaderless();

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
        for (ClusterFixture world : List.of(
                ClusterFixture.healthy().leaderless(),
                ClusterFixture.healthy().joined("emea_4"),
                ClusterFixture.healthy().killed("us_1"),
                ClusterFixture.healthy().rescued(3),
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
        ClusterFixture world = healthyExcept(w -> {
            w.stream("foo").members.clear();
            w.stream("foo").messages.clear();
            w.stream("foo").leader = null;
            w.stream("foo").refused = "stream is offline: unsupported";
        });

        assertViolated(evaluate(world), Invariant.IV212, FOO, "stream is offline: unsupported");
    }

    @Test
    void streamThatNeedsANewerApiLevelIsReportedWithItsOldServers() {
        ClusterFixture world = healthyExcept(w -> {
            w.stream("foo").more = NEEDS_4;
            w.server("us_1").version = "2.14.0";
        });

        assertViolated(evaluate(world), Invariant.IV212, FOO, "2.14.0", "`emea_1`, `us_2`");
    }

    @Test
    void disconnectedOrLaggingOriginIsAViolation() {
        List<Finding> findings = evaluate(healthyExcept(w -> w.stream("foo")
                .origins
                .addAll(List.of(
                        new StreamState.Origin("a", 4, Duration.ofSeconds(40), "no such stream"),
                        new StreamState.Origin("b", 2000, Duration.ofSeconds(1), null),
                        new StreamState.Origin("c", 20, Duration.ofSeconds(1), null)))));

        assertThat(invariants(findings, Verdict.BROKEN)).containsExactly(Invariant.IV211, Invariant.IV211);
        assertViolated(findings, Invariant.IV211, FOO, "2000", "`b`");
        assertThat(findings).anySatisfy(f -> assertThat(f.evidence()).contains("`a`", "40", "no such stream"));
    }

    @Test
    void serverInAFailureScopeKeepsItsSiteForLeaderPlacement() {
        ClusterFixture world = ClusterFixture.healthy();
        ResolvedTopology scattered = FailureScope.regroupIfKnown(ClusterFixture.TOPOLOGY, new SiteName("emea_1,us_1"));

        assertThat(HealthChecks.evaluateInvariants(
                        new CheckContext(scattered, world.snapshot(), null, null, ConfigComparison.UNKNOWN)))
                .filteredOn(f -> f.invariant() == Invariant.IV208)
                .extracting(Finding::verdict)
                .containsOnly(Verdict.HOLDS);
    }

    private static Stream<Arguments> impendingFailures() {
        return Stream.of(
                Arguments.of(ProblemKind.STORAGE_LOW, Invariant.IV401, List.of("`us_1`", "86"), defect(w -> {
                    w.server("us_1").storage = 86;
                    w.server("us_1").limit = 100;
                })),
                Arguments.of(
                        ProblemKind.STORAGE_FULL,
                        Invariant.IV401,
                        List.of("`us_1`", "100"),
                        defect(w -> w.server("us_1").storage = 100)),
                Arguments.of(
                        ProblemKind.STORAGE_FULL,
                        Invariant.IV401,
                        List.of("`max_memory_store`", "`us_1`", "100"),
                        defect(w -> w.server("us_1").memory = 100)),
                Arguments.of(
                        ProblemKind.ROUTE_MISSING,
                        Invariant.IV402,
                        List.of("`emea_1 - us_1`", "`us`, `emea`"),
                        defect(w -> {
                            w.server("emea_1").links = links(null, "us_2");
                            w.server("us_1").links = links(null, "us_2");
                            w.server("us_2").links = links(null);
                        })),
                Arguments.of(
                        ProblemKind.CERTIFICATE_EXPIRY_CRITICAL,
                        Invariant.IV403,
                        List.of("2026-01-03", "`us_1`"),
                        defect(w -> w.server("us_1").links = links("2026-01-03T00:00:00Z"))),
                Arguments.of(
                        ProblemKind.LIMIT_NEAR,
                        Invariant.IV405,
                        List.of("`max_msgs`", "5"),
                        defect(w -> w.stream("foo").more = ",\"discard\":\"new\",\"max_msgs\":5")),
                Arguments.of(
                        ProblemKind.BEYOND_THRESHOLD,
                        Invariant.IV407,
                        List.of("5", "`io.nats.monitor.msgs-critical`", "7"),
                        defect(w -> w.stream("foo").more = ",\"metadata\":{\"io.nats.monitor.msgs-critical\":\"7\"}")),
                Arguments.of(ProblemKind.CONSUMER_OVERTAKEN, Invariant.IV406, List.of("3", "8", "`dur`"), defect(w -> {
                    w.stream("foo").delivered = 2;
                    w.stream("foo").ackFloor = 2;
                    w.stream("foo").first = 9;
                    w.stream("foo").messages.replaceAll((s, n) -> 12L);
                })));
    }

    private static Consumer<ClusterFixture> defect(Consumer<ClusterFixture> defect) {
        return defect;
    }

    private static ServerState.Links links(@Nullable String certificate, String... routes) {
        return new ServerState.Links(
                "2026-01-01T00:00:00Z", List.of(routes), List.of(), null, certificate, 0, List.of());
    }

    @ParameterizedTest(name = "impending failure {index}: {0}")
    @MethodSource("impendingFailures")
    void impendingFailureIsReportedByVerifyAndStatusWithARemedy(
            ProblemKind kind, Invariant invariant, List<String> values, Consumer<ClusterFixture> defect) {
        ClusterFixture world = ClusterFixture.healthy();
        defect.accept(world);
        ClusterStatus status = world.status();

        assertThat(evaluate(world))
                .filteredOn(f -> f.verdict() == Verdict.BROKEN)
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.invariant()).isEqualTo(invariant);
                    assertThat(finding.evidence()).contains(values);
                    wording.expect(finding.evidence());
                });
        assertThat(Stream.concat(status.streamProblems().stream(), status.clusterProblems().stream())
                        .map(Problem::kind))
                .containsExactly(kind);
        // Both commands give the remedy; neither just refers to the other.
        assertThat(status.nextSteps()).extracting(NextStep::command).containsOnlyNulls();
        assertThat(HealthChecks.needsPlan(ClusterFixture.TOPOLOGY, world.snapshot()))
                .isFalse();
    }

    @Test
    void missingTagsNeedAPlan() {
        ClusterFixture tagless = healthyExcept(w -> w.server("us_1").tags = List.of("unique:us_1"));

        assertThat(HealthChecks.needsPlan(ClusterFixture.TOPOLOGY, tagless.snapshot()))
                .isTrue();
    }

    /** Automatic renewal happens about then, so a scheduled {@code verify} must not fail. */
    @Test
    void certificateExpiringWithinAMonthIsOnlyAWarning() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_1").links = links("2026-01-20T00:00:00Z");

        assertThat(violations(world)).isEmpty();
        assertThat(world.status().clusterProblems())
                .singleElement()
                .returns(ProblemKind.CERTIFICATE_EXPIRY_WARNING, Problem::kind)
                .returns(List.of(new ServerName("us_1")), Problem::servers)
                .satisfies(problem -> assertThat(problem.text()).contains("2026-01-20"));
        wording.expect(world.status().clusterProblems().get(0).text());
    }

    @Test
    void disconnectedLeafClusterIsAViolation() throws IOException {
        ResolvedTopology linked = Topologies.resolve(Files.readString(Path.of("topologies/leaf.yaml")));
        ClusterFixture world = ClusterFixture.of(linked);
        linked.backbone()
                .servers()
                .forEach(s -> world.server(s.name().text()).links = new ServerState.Links(
                        "2026-01-01T00:00:00Z", names(linked.backbone()), List.of(), List.of("x"), null, 0, List.of()));
        ClusterSnapshot snapshot = world.snapshot();

        List<Finding> findings = HealthChecks.evaluateInvariants(
                new CheckContext(linked, snapshot, null, null, ConfigComparison.UNKNOWN));

        assertThat(findings)
                .filteredOn(f -> f.invariant() == Invariant.IV404 && f.verdict() == Verdict.BROKEN)
                .hasSize(linked.leafClusters().size())
                .allSatisfy(f -> wording.expect(f.about().text() + ": " + f.evidence()));
        linked.leafClusters()
                .forEach(leaf -> assertThat(findings)
                        .filteredOn(f -> f.invariant() == Invariant.IV404)
                        .anyMatch(f -> f.evidence().contains(leaf.name())));
    }

    private static List<String> names(ClusterModel cluster) {
        return cluster.servers().stream().map(s -> s.name().text()).toList();
    }

    /** The origin was restored from an older copy. */
    @Test
    void mirrorAndConsumerThatWaitForTheirStartSequenceAreNotAhead() {
        ClusterFixture world =
                ClusterFixture.healthy().with("copy", new ClusterFixture.Stream("us_1", "us_2", "emea_1"));
        world.stream("copy").more = ",\"mirror\":{\"name\":\"foo\",\"opt_start_seq\":6}";
        world.stream("foo").messages.replaceAll((s, n) -> 2L);
        world.stream("foo").consumerConfig = "{\"opt_start_seq\":6}";
        assertThat(invariants(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .isEmpty();

        world.stream("foo").consumerConfig = "{\"opt_start_seq\":5}";
        assertThat(invariants(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .containsExactly(Invariant.IV210);
    }

    @Test
    void mirrorAheadOfAnIdleOriginIsAViolation() {
        ClusterFixture world =
                ClusterFixture.healthy().with("copy", new ClusterFixture.Stream("us_1", "us_2", "emea_1"));
        world.stream("copy").more = ",\"mirror\":{\"name\":\"foo\"}";
        world.stream("foo").messages.replaceAll((s, n) -> 2L);
        world.stream("foo").delivered = 2;
        world.stream("foo").ackFloor = 2;

        assertThat(subjects(evaluate(world, null, null), Verdict.BROKEN)).isEmpty();
        List<Finding> idle = evaluate(world, world.snapshot(), null);
        assertThat(invariants(idle, Verdict.BROKEN)).containsExactly(Invariant.IV211);
        assertViolated(idle, Invariant.IV211, "stream APP/copy", "5", "`foo`", "2");
    }

    /** Each was queried after its stream, to which clients write. */
    @Test
    void mirrorAndConsumerAreNotAheadOnceTheirStreamHasReachedTheirPreviousPositions() {
        ClusterFixture world =
                ClusterFixture.healthy().with("copy", new ClusterFixture.Stream("us_1", "us_2", "emea_1"));
        world.stream("copy").more = ",\"mirror\":{\"name\":\"foo\"}";
        world.stream("foo").messages.replaceAll((server, messages) -> 3L);
        ClusterSnapshot previous = world.snapshot();
        world.stream("copy").messages.replaceAll((server, messages) -> 7L);
        world.stream("foo").delivered = 7;

        world.stream("foo").messages.replaceAll((server, messages) -> 4L);
        assertThat(invariants(evaluate(world, previous, null), Verdict.UNKNOWN))
                .contains(Invariant.IV210, Invariant.IV211);

        world.stream("foo").messages.replaceAll((server, messages) -> 5L);
        assertThat(invariants(evaluate(world, previous, null), Verdict.HOLDS))
                .contains(Invariant.IV210, Invariant.IV211);
    }

    @Test
    void replicaWithoutProgressSinceTheBaselineIsReportedAsStuck() {
        ClusterFixture world = healthyExcept(w -> {
            w.stream("foo").behind.add("us_1");
            w.stream("foo").messages.put("us_1", 3L);
        });
        ClusterSnapshot before = world.snapshot();
        world.stream("foo").messages.putAll(Map.of("emea_1", 9L, "us_2", 9L));

        assertOnlyProblemSince(before, world, ProblemKind.REPLICA_STUCK);
        world.stream("foo").messages.put("us_1", 4L);
        assertOnlyProblemSince(before, world, ProblemKind.CATCHING_UP);
    }

    private void assertOnlyProblemSince(ClusterSnapshot baseline, ClusterFixture world, ProblemKind kind) {
        var context =
                new CheckContext(ClusterFixture.TOPOLOGY, world.snapshot(), null, baseline, ConfigComparison.UNKNOWN);
        List<Finding> findings = HealthChecks.evaluateInvariants(context);

        assertThat(HealthChecks.findProblems(context)).extracting(Problem::kind).containsExactly(kind);
        assertThat(invariants(findings, Verdict.BROKEN)).containsExactly(Invariant.IV203);
        assertViolated(findings, Invariant.IV203, FOO, "`us_1`", "4000");
    }

    private static ClusterFixture healthyExcept(Consumer<ClusterFixture> defect) {
        ClusterFixture world = ClusterFixture.healthy();
        defect.accept(world);
        return world;
    }

    @Test
    void aReplicaThatKeepsUpMayLackTheLastMessages() {
        List<Finding> findings = evaluate(healthyExcept(w -> {
            w.stream("foo").behind.add("us_1");
            w.stream("foo").lag = 3;
        }));

        assertThat(invariants(findings, Verdict.BROKEN)).containsExactly(Invariant.IV203);
        assertViolated(findings, Invariant.IV203, FOO, "`us_1`", "3");

        assertThat(violations(healthyExcept(w -> w.stream("foo").following.add("us_1"))))
                .isEmpty();
    }

    @Test
    void unreachableServerIsNamedByEachInvariantThatItViolates() {
        List<Finding> findings = evaluate(ClusterFixture.healthy().killed("us_1"));

        assertThat(invariants(findings, Verdict.BROKEN))
                .containsExactly(Invariant.IV103, Invariant.IV106, Invariant.IV203);
        assertViolated(findings, Invariant.IV103, FindingCollector.META_GROUP, "`us_1`");
        assertViolated(findings, Invariant.IV106, FindingCollector.SERVERS, "`us_1`");
        assertViolated(findings, Invariant.IV203, FOO, "`us_1`");
    }

    @Test
    void misplacedLeaderIsNamedWithItsPreferredSite() {
        List<Finding> findings = evaluate(healthyExcept(w -> w.stream("foo").leader = "us_1"));

        assertThat(invariants(findings, Verdict.BROKEN)).containsExactly(Invariant.IV208);
        assertViolated(findings, Invariant.IV208, FOO, "`us_1`", "`emea`");
    }

    @Test
    void missingTagIsNamedWithItsServer() {
        List<Finding> findings = evaluate(healthyExcept(w -> w.server("us_3").tags = List.of("dc:1", "unique:us_3")));

        assertThat(invariants(findings, Verdict.BROKEN)).containsExactly(Invariant.IV109);
        assertViolated(findings, Invariant.IV109, "server us_3", "`ha:2`");
    }

    @Test
    void disabledJetStreamIsExplainedDifferentlyForAMemberAndARemovedServer() {
        ClusterFixture member = healthyExcept(w -> w.server("us_3").jetstream = JetStream.DISABLED);
        ClusterFixture removed =
                ClusterFixture.healthy().withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
        removed.server("us_3").jetstream = JetStream.DISABLED;

        assertViolated(evaluate(member), Invariant.IV106, FindingCollector.SERVERS, "`us_3`");
        assertViolated(evaluate(removed), Invariant.IV106, FindingCollector.SERVERS, "`us_3`");
        assertThat(evaluate(member))
                .filteredOn(f -> f.invariant() == Invariant.IV106)
                .doesNotContainAnyElementsOf(evaluate(removed));
    }

    @Test
    void consumerWithoutReachableReplicaIsAViolation() {
        ClusterFixture world =
                healthyExcept(w -> w.stream("foo").unseen.add("c1")).killed("us_1");

        assertViolated(evaluate(world), Invariant.IV210, FOO, "`c1`", "`us_1`");
    }

    @Test
    void declaredServerRemovedFromTheMetaGroupIsAStaleStreamMember() {
        ClusterFixture world =
                ClusterFixture.healthy().withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_2", "us_3");

        assertViolated(evaluate(world), Invariant.IV102, FindingCollector.META_GROUP, "`us_1`");
        assertViolated(evaluate(world), Invariant.IV105, FOO, "`us_1`");
    }

    @Test
    void sharedUniqueTagIsAViolationUnlessThePlacementNamesIt() {
        ClusterFixture world = healthyExcept(w -> w.server("us_1").tags = List.of("ha:1", "unique:us_2"));
        assertViolated(evaluate(world), Invariant.IV206, FOO, "`unique:us_2`", "`us_1`, `us_2`");

        world.stream("foo").placement = List.of("unique:us_2");
        assertThat(invariants(evaluate(world), Verdict.BROKEN)).doesNotContain(Invariant.IV206);
    }

    @Test
    void differingReplicasAreAViolationOnlyIfTheStreamIsIdle() {
        ClusterFixture world = healthyExcept(w -> w.stream("foo").messages.put("us_1", 3L));

        assertThat(subjects(evaluate(world), Verdict.BROKEN)).isEmpty();
        assertThat(subjects(evaluate(world), Verdict.UNKNOWN)).contains("IV209 " + FOO);
        assertThat(subjects(evaluate(world, ClusterFixture.healthy().snapshot(), null), Verdict.BROKEN))
                .as("they moved")
                .isEmpty();
        List<Finding> idle = evaluate(world, world.snapshot(), null);
        assertThat(invariants(idle, Verdict.BROKEN)).containsExactly(Invariant.IV209);
        assertViolated(idle, Invariant.IV209, FOO, "`emea_1`", "5", "`us_1`", "3", "`us_2`", "5");
    }

    @Test
    void emptyReplicasMatchWhateverTheirFirstSequence() {
        ClusterFixture world = healthyExcept(w -> w.stream("foo").messages.replaceAll((s, n) -> 0L));
        world.stream("foo").members = new ArrayList<>(List.of("emea_3", "us_1", "us_3"));
        world.stream("foo").leader = "us_3";
        world.stream("foo").messages.putAll(Map.of("emea_3", 0L, "us_3", 0L));

        assertThat(invariants(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .doesNotContain(Invariant.IV209);
    }

    @Test
    void laggingFollowerIsNotComparedWithOtherReplicas() {
        ClusterFixture world = healthyExcept(w -> {
            w.stream("foo").messages.put("us_1", 3L);
            w.stream("foo").behind.add("us_1");
        });

        assertThat(invariants(evaluate(world, world.snapshot(), null), Verdict.BROKEN))
                .doesNotContain(Invariant.IV209);
    }

    @Test
    void leaderBehindAFollowerIsAViolation() {
        ClusterFixture world = healthyExcept(w -> {
            w.stream("foo").leader = "us_1";
            w.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
            w.stream("foo").behind.add("emea_1");
        });

        assertViolated(evaluate(world), Invariant.IV209, FOO, "`us_1`", "0", "`emea_1`", "5");
        assertThat(world.status().streamProblems()).extracting(Problem::kind).contains(ProblemKind.LEADER_BEHIND);
    }

    @Test
    void lostStreamsMessagesAndAcksSinceTheBaselineAreViolations() {
        ClusterSnapshot baseline = healthyExcept(w -> w.with("bar", new ClusterFixture.Stream("us_1")))
                .snapshot();
        ClusterFixture world = healthyExcept(w -> {
            w.stream("foo").messages.replaceAll((s, n) -> 2L);
            w.stream("foo").ackFloor = 1;
        });

        List<Finding> findings = evaluate(world, null, baseline);

        assertThat(subjects(findings, Verdict.BROKEN))
                .containsExactly("IV301 stream APP/bar", "IV302 " + FOO, "IV303 consumer APP/foo/dur");
        findings.stream().filter(f -> f.invariant() == Invariant.IV301).forEach(f -> wording.expect(f.evidence()));
        assertViolated(findings, Invariant.IV302, FOO, "5", "2");
        assertViolated(findings, Invariant.IV303, "consumer APP/foo/dur", "1", "3");
    }

    @Test
    void messagesAreNotLostWhileOneReplicaRemains() {
        ClusterSnapshot baseline = ClusterFixture.healthy().snapshot();

        assertThat(invariants(
                        evaluate(ClusterFixture.healthy().killed("us_1", "us_2", "us_3"), null, baseline),
                        Verdict.BROKEN))
                .noneMatch(Invariant::needsBaseline);
        ClusterFixture gone = healthyExcept(w -> w.stream("foo").messages.clear());
        assertViolated(evaluate(gone, null, baseline), Invariant.IV302, FOO, "5");
    }

    @Test
    void runningDigestsAreComparedWithTheCompiledOnes() {
        ClusterFixture world = ClusterFixture.healthy();
        ClusterFixture.TOPOLOGY.backbone().servers().forEach(s -> {
            world.server(s.name().text()).version = "2.11.4";
            world.server(s.name().text()).digest = "sha256:1111111111111111";
        });
        var digests = new TreeMap<String, String>();
        ClusterFixture.TOPOLOGY
                .backbone()
                .servers()
                .forEach(s -> digests.put(s.configPath(), "sha256:1111111111111111"));
        digests.put("servers/us_1.conf", "sha256:2222222222222222");
        digests.remove("servers/us_2.conf");

        List<Finding> findings = HealthChecks.evaluateInvariants(new CheckContext(
                ClusterFixture.TOPOLOGY,
                world.snapshot(),
                null,
                null,
                new ConfigComparison(digests, Map.of(), Map.of(), Set.of())));

        assertViolated(
                findings,
                Invariant.IV108,
                "server us_1",
                "sha256:111111111111",
                "sha256:222222222222",
                "`servers/us_1.conf`");
        assertThat(findings)
                .filteredOn(f -> f.verdict() == Verdict.UNKNOWN && f.invariant() == Invariant.IV108)
                .singleElement()
                .returns(FindingCollector.SERVERS, Finding::subject)
                .satisfies(f -> assertThat(f.evidence()).contains("`us_2`"));
    }

    /** Without digests, the settings are compared: those that servers report, or all of their files. */
    @Test
    void settingsThatDifferAreNamed() {
        ClusterFixture world = ClusterFixture.healthy();
        var differences = new HashMap<ServerName, List<String>>();
        ClusterFixture.TOPOLOGY.backbone().servers().forEach(s -> differences.put(s.name(), List.of()));
        var same = new ConfigComparison(new TreeMap<>(), Map.of(), Map.copyOf(differences), Set.of());
        differences.put(new ServerName("us_1"), List.of("max_payload", "cluster.pool_size"));
        var other = new ConfigComparison(new TreeMap<>(), Map.of(), differences, Set.of());

        assertThat(invariants(evaluate(world, same), Verdict.UNKNOWN)).contains(Invariant.IV108);
        assertThat(invariants(evaluate(world, other), Verdict.BROKEN)).containsExactly(Invariant.IV108);
        assertViolated(
                evaluate(world, other),
                Invariant.IV108,
                "server us_1",
                "`servers/us_1.conf`",
                "`max_payload`, `cluster.pool_size`");
    }

    private static List<Finding> evaluate(ClusterFixture world, ConfigComparison running) {
        return HealthChecks.evaluateInvariants(
                new CheckContext(ClusterFixture.TOPOLOGY, world.snapshot(), null, null, running));
    }

    @Test
    void partiallyObservedServersMakeVerdictsUnknown() {
        ClusterFixture world = ClusterFixture.healthy().leaderless();
        ClusterFixture.TOPOLOGY
                .backbone()
                .servers()
                .forEach(s -> world.server(s.name().text()).jetstream = JetStream.UNKNOWN);
        world.stream("foo").account = "OTHER";

        assertThat(subjects(evaluate(world), Verdict.UNKNOWN))
                .anyMatch(u -> u.startsWith("IV102"))
                .contains("IV106 " + FindingCollector.SERVERS, "IV201 " + FOO);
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
        ClusterSnapshot baseline = ClusterFixture.healthy().snapshot();
        ClusterFixture world =
                ClusterFixture.healthy().withoutJszReply("emea_1").claimedBy("emea_2");

        List<Finding> findings = evaluate(world, null, baseline);

        assertThat(invariants(findings, Verdict.UNKNOWN)).contains(Invariant.IV302, Invariant.IV303);
        assertThat(invariants(findings, Verdict.HOLDS)).doesNotContain(Invariant.IV303);
    }
}
