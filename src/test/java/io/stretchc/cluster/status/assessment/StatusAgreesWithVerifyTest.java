package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MessageFlow;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.language.topology.ServerName;
import io.stretchc.render.Screen;
import io.stretchc.render.status.VerifyView;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Whatever {@code verify} fails, {@code status} reports, and it is healthy only if the invariant allows that. */
final class StatusAgreesWithVerifyTest {
    private static final List<String> SERVERS = List.of("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3");

    /** Returns defects that violate an invariant. A new invariant does not compile until it has one. */
    static List<Consumer<ClusterFixture>> defectsOf(Invariant invariant) {
        return switch (invariant) {
            case IV101 -> List.of(ClusterFixture::leaderless);
            case IV102 -> List.of(w -> w.joined("emea_4"));
            case IV103 -> List.of(w -> w.killed("us_3"));
            case IV104 -> List.of(w -> w.rescued(3));
            case IV105 ->
                List.of(
                        w -> w.stream("foo").members = List.of("us_1", "emea_1", "(abcdefgh)"),
                        w -> w.stream("foo").consumerMembers = List.of("us_1", "emea_1", "(abcdefgh)"));
            case IV106 -> List.of(w -> w.started("stranger"));
            case IV107 -> List.of(w -> w.server("us_1").version = "2.11.4");
            case IV109 -> List.of(w -> w.server("us_3").tags = List.of("unique:us_3"));
            case IV201 -> List.of(w -> w.without("foo"), w -> w.stream("foo").listed = false);
            case IV202 -> List.of(w -> w.stream("foo").members = List.of("us_1", "emea_1"));
            case IV203 -> List.of(w -> w.stream("foo").behind.add("us_1"));
            case IV204 -> List.of(w -> w.stream("foo").leader = null);
            case IV205 -> List.of(w -> w.stream("foo").subjects = List.of("bar"));
            case IV206 -> List.of(w -> w.server("us_1").tags = List.of("ha:1", "unique:us_2"));
            case IV207 -> List.of(w -> w.stream("foo").placement = List.of("dc:2"));
            case IV208 -> List.of(w -> w.stream("foo").leader = "us_1");
            case IV209 ->
                List.of(
                        w -> w.stream("foo").messages.put("us_1", 4L),
                        w -> w.stream("foo").messages.put("us_1", 6L));
            case IV210 ->
                List.of(
                        w -> w.stream("foo").ackFloor = 9,
                        w -> w.stream("foo").delivered = 9,
                        w -> w.stream("foo").consumerLed = false,
                        w -> w.stream("foo").consumerMembers = List.of("emea_1", "us_1"),
                        w -> w.stream("foo").unseen.add("lost"));
            case IV211 ->
                List.of(
                        w -> w.stream("foo").origins.add(new StreamState.Origin("orders", 0, null, null)),
                        w -> w.with("copy", mirrorAhead()));
            case IV212 -> List.of(w -> w.stream("foo").more = ",\"metadata\":{\"_nats.req.level\":\"4\"}");
            case IV301 -> List.of(w -> w.stream("foo").consumer = false);
            case IV302 -> List.of(w -> w.stream("foo").messages.replaceAll((server, count) -> 2L));
            case IV303 -> List.of(w -> w.stream("foo").ackFloor = 1);
            case IV401 -> List.of(w -> w.server("us_3").storage = 100);
            case IV402 ->
                List.of(w -> {
                    w.server("us_1").links = links(List.of(), null);
                    w.server("us_2").links = links(List.of(), null);
                });
            case IV403 -> List.of(w -> w.server("us_1").links = links(SERVERS, "2026-01-03T00:00:00Z"));
            case IV405 -> List.of(w -> w.stream("foo").more = ",\"discard\":\"new\",\"max_msgs\":5");
            case IV406 ->
                List.of(w -> {
                    w.stream("foo").first = 5;
                    w.stream("foo").delivered = 3;
                });
            case IV407 ->
                List.of(w -> w.stream("foo").more = ",\"metadata\":{\"io.nats.monitor.msgs-critical\":\"7\"}");
            case IV409 ->
                Stream.of(AccountState.Status.values())
                        .filter(status -> status != AccountState.Status.ACTIVE)
                        .<Consumer<ClusterFixture>>map(status -> w -> w.account("APP", "SHOP", status, null))
                        .toList();
            case IV410 ->
                List.of(w -> {
                    w.stream("foo").retention = "workqueue";
                    w.stream("foo").flow = new MessageFlow(List.of(), 2L, /* lacksReply= */ false);
                });
            case IV108, IV213, IV404, IV408 -> throw new AssertionError("needs files, another topology, or hosts");
            case IV411 -> throw new AssertionError("needs Raft groups, which ConsumerReturnProbeTest has");
            case IV501, IV502, IV503, IV504, IV505 -> throw new AssertionError("needs two clusters");
        };
    }

    private static ClusterFixture.Stream mirrorAhead() {
        var mirror = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        mirror.more = ",\"mirror\":{\"name\":\"foo\"}";
        mirror.messages.replaceAll((server, count) -> 7L);
        return mirror;
    }

    private static ServerState.Links links(List<String> routes, @Nullable String certificateExpiry) {
        return new ServerState.Links(
                "2026-01-01T00:00:00Z", routes, List.of(), List.of(), certificateExpiry, 0, List.of());
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"IV108", "IV213", "IV404", "IV408", "IV411", "IV501", "IV502", "IV503", "IV504", "IV505"})
    void statusReportsEveryViolationWithANextStep(Invariant invariant) {
        ClusterSnapshot baseline =
                invariant.needsBaseline() ? ClusterFixture.healthy().snapshot() : null;
        assertThat(defectsOf(invariant)).allSatisfy(defect -> {
            ClusterFixture world = ClusterFixture.healthy();
            defect.accept(world);
            ClusterSnapshot idle = world.snapshot();
            Survey survey = Survey.of(ClusterFixture.TOPOLOGY, idle).after(idle);

            List<Finding> violations = HealthChecks.evaluateInvariants(
                            new CheckContext(ClusterFixture.TOPOLOGY, idle, idle, baseline, ConfigComparison.UNKNOWN))
                    .stream()
                    .filter(finding -> finding.invariant() == invariant && finding.verdict() == Verdict.BROKEN)
                    .toList();
            ClusterStatus status =
                    StatusReader.read(ClusterFixture.TOPOLOGY, survey, baseline, "t.yaml", Guidance.of(List.of()));

            assertThat(violations).isNotEmpty();
            assertThat(Stream.concat(status.streamProblems().stream(), status.clusterProblems().stream()))
                    .containsAnyElementsOf(
                            violations.stream().map(Finding::problem).toList());
            assertThat(status.nextSteps()).extracting(NextStep::kind).doesNotContain(NextStep.Kind.VERIFY);
            if (invariant.isRequiredForHealth()) {
                assertThat(status.state()).isNotEqualTo(ClusterState.HEALTHY);
                assertThat(status.overview().health()).isNotEqualTo(Health.HEALTHY);
            }
        });
    }

    @Test
    void everyInvariantAboutReplicasConsumersAndMirrorsIsRequiredForHealth() {
        assertThat(Stream.of(Invariant.values()).filter(invariant -> !invariant.isRequiredForHealth()))
                .map(Invariant::name)
                .containsExactly(
                        "IV101", "IV107", "IV108", "IV109", "IV208", "IV213", "IV404", "IV406", "IV407", "IV408",
                        "IV411");
    }

    @Test
    void onlyDifferencesThatLoadCanExplainNeedASecondSnapshot() {
        ClusterFixture differing = ClusterFixture.healthy();
        differing.stream("foo").messages.put("us_1", 4L);

        assertThat(HealthChecks.needsSecondSnapshot(ClusterFixture.TOPOLOGY, differing.snapshot()))
                .isTrue();
        assertThat(List.of(ClusterFixture.healthy(), ClusterFixture.healthy().killed("us_1", "us_2")))
                .noneMatch(world -> HealthChecks.needsSecondSnapshot(ClusterFixture.TOPOLOGY, world.snapshot()));
    }

    @Test
    void stalledMirrorWithoutCredentialsGetsACommandForItsOwner() {
        var mirror = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        mirror.origins.add(new StreamState.Origin("foo", 0, null, null));
        Gap gap = Gap.ofMissingCredentials("APP", "so nothing is listed");

        ClusterStatus status = ClusterFixture.healthy()
                .with("copy", mirror)
                .gap(gap.subject(), gap.reason())
                .status();

        assertThat(status.nextSteps())
                .extracting(NextStep::command)
                .containsExactly("nats stream cluster step-down copy");
    }

    @Test
    void streamWithoutARunningReplicaDoesNotPassAsCurrent() {
        ClusterSnapshot snapshot =
                ClusterFixture.healthy().killed("emea_1", "us_1", "us_2").snapshot();

        assertThat(HealthChecks.evaluateInvariants(
                        new CheckContext(ClusterFixture.TOPOLOGY, snapshot, null, null, ConfigComparison.UNKNOWN)))
                .filteredOn(finding -> finding.invariant() == Invariant.IV203)
                .extracting(Finding::verdict)
                .containsExactly(Verdict.UNKNOWN);
    }

    @Test
    void verifyCallsExpectedOnlyWhatTheFailoverLeft() {
        var moved = new ClusterFixture.Stream("emea_1", "emea_2", "emea_3");
        moved.placement = List.of("dc:2");
        moved.ackFloor = 9;
        ClusterFixture world = ClusterFixture.of(ClusterFixture.TOPOLOGY)
                .with("foo", moved)
                .killed("us_1", "us_2", "us_3")
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        var context = new CheckContext(ClusterFixture.TOPOLOGY, world.snapshot(), null, null, ConfigComparison.UNKNOWN);
        List<Finding> findings = HealthChecks.evaluateInvariants(context);

        Set<Finding> expected = StatusReader.findExpected(
                context,
                findings,
                Stream.of("us_1", "us_2", "us_3").map(ServerName::new).toList());

        assertThat(findings)
                .filteredOn(finding -> finding.verdict() == Verdict.BROKEN && !expected.contains(finding))
                .extracting(Finding::invariant)
                .containsExactly(Invariant.IV210);
        assertThat(VerifyView.of(ClusterFixture.TOPOLOGY, findings)
                        .withExpected(expected, List.of())
                        .renderText(Screen.FILE, "t.yaml"))
                .contains("expected until failback)")
                .doesNotContain("start the unreachable servers");
    }
}
