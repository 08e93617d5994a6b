package io.stretchc.recovery.plan.converge;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.ChangedTopology;
import io.stretchc.recovery.plan.GoldenSections;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.run.approval.PlanDifferences;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.MarkdownPlan;
import io.stretchc.render.PlanView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConvergePlanTest {
    private static final GoldenSections GOLDEN = new GoldenSections("converge");

    @Test
    void movingDataIsRiskyButAddingServersIsSafe() {
        List<Step> steps = ChangedTopology.plan("2.12.15").steps();

        assertThat(step(steps, "start-us_9").risk()).isEqualTo(Risk.SAFE);
        GOLDEN.assertMatches(
                "undo of a join", String.valueOf(step(steps, "start-us_9").undo()));
        assertThat(step(steps, "move-APP-moves").risk()).isEqualTo(Risk.DISRUPTIVE);
        assertThat(step(steps, "create-APP-copies").risk()).isEqualTo(Risk.SAFE);
    }

    @Test
    void editOfLimitsLeavesMetaLeaderInPreferredSiteAlone() {
        Plan plan = planLimitChange(ClusterFixture.healthy());

        assertThat(LostSite.ids(plan)).containsExactly("census", "edit-APP-foo", "verify");
        assertThat(plan.title()).contains("APP/foo");
    }

    @Test
    void editOfLimitsStillMovesMisplacedMetaLeader() {
        assertThat(LostSite.ids(planLimitChange(ClusterFixture.healthy().claimedBy("us_1"))))
                .containsExactly("census", "edit-APP-foo", "lead-meta", "verify");
    }

    /** Earlier versions added the move to every change. */
    @Test
    void savedEditWithMetaLeaderMoveIsNotStale() {
        Plan saved = planLimitChange(ClusterFixture.healthy().claimedBy("us_1"));
        ClusterFixture world = ClusterFixture.healthy();

        assertThat(PlanDifferences.find(saved, planLimitChange(world), world.snapshot()))
                .isEmpty();
    }

    private static Plan planLimitChange(ClusterFixture world) {
        ResolvedTopology topology = Topologies.resolve(
                Topologies.STRETCH.replace("replicas: 3, placement: ha1", "replicas: 3, placement: ha1, max_msgs: 99"));
        return LostSite.planned(LostSite.result(world, topology, LostSite.change(List.of(), List.of()), null));
    }

    @Test
    void planWithManyKindsOfChangesHasTitleOfItsScenario() {
        Plan plan = ChangedTopology.plan("2.12.15");

        assertThat(plan.title()).isEqualTo(plan.scenario().title());
    }

    /** The meta leader lets any member of a new stream lead. */
    @Test
    void leaderOfNewStreamMovesBeforeMetaLeader() {
        ClusterFixture world = ClusterFixture.healthy().without("foo");

        Plan plan = LostSite.planned(
                LostSite.result(world, ClusterFixture.TOPOLOGY, LostSite.change(List.of(), List.of()), null));

        assertThat(LostSite.ids(plan))
                .containsExactly("census", "create-APP-foo", "lead-APP-foo", "lead-meta", "verify");
    }

    /** The stream may have been deleted by mistake, and once it exists, no backup can be restored. */
    @Test
    void missingStreamIsRestoredFromBackupOrCreatedEmptyWithWarning() {
        ClusterFixture world = ClusterFixture.healthy().without("foo");
        var kept = new TreeMap<>(Map.of(new StreamId("APP", "foo"), LostSite.BACKUP));
        var input = new PlanInput(
                ClusterFixture.TOPOLOGY, LostSite.SOURCE, world.snapshot(), "sha256:s", null, kept, List.of());
        Scenario change = LostSite.change(List.of(), List.of());

        Plan restored = LostSite.planned(Planner.plan(input, change));
        assertThat(LostSite.ids(restored)).contains("restore-APP-foo");
        assertThat(restored.losses())
                .singleElement()
                .satisfies(l -> assertThat(l.backup()).isEqualTo(LostSite.BACKUP));
    }

    /** A server closes the routes that its new list no longer has, even to servers that run. */
    @Test
    void shorterRouteListIsReloadedAfterServersLeft() {
        PlanResult result = ChangedTopology.result(
                ChangedTopology.cluster("2.12.15"),
                new Scenario.Converge(
                        List.of(),
                        List.of(),
                        List.of(new ServerName("emea_1")),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));

        assertThat(LostSite.ids(LostSite.planned(result))).containsSubsequence("stop-us_2", "configure-emea_1");
    }

    @Test
    void singleReplicaConsumerKeepsItsPositionWhenItsServerIsRetired() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.stream("foo").consumerReplicas = 1;
        world.stream("foo").consumerMembers = List.of("us_2");

        Plan plan = LostSite.planned(ChangedTopology.result(world, "", ""));

        assertThat(LostSite.ids(plan)).contains("shift-APP-foo").doesNotContain("remap-APP-foo");
        assertThat(plan.consumers()).isEmpty();
    }

    @Test
    void newLimitThatDeletesMessagesNeedsConsent() {
        Step edit = step(ChangedTopology.plan("2.12.15").steps(), "edit-APP-foo");

        assertThat(edit.risk()).isEqualTo(Risk.IRREVERSIBLE);
        GOLDEN.assertMatches("reason of an edit that deletes messages", edit.reason());
        assertThat(edit.undo()).isNull();
        assertThat(edit.byHand().commands())
                .singleElement()
                .asString()
                .startsWith("nats stream edit -f --max-age=3600s ");
    }

    /** `foo` holds 5 messages of 50 bytes in all, and has no limits. */
    @ParameterizedTest
    @CsvSource({
        "max_msgs: 5, SAFE",
        "max_msgs: 4, IRREVERSIBLE",
        "max_bytes: 50, SAFE",
        "max_bytes: 49, IRREVERSIBLE",
        "max_msgs_per_subject: 5, SAFE",
        "max_msgs_per_subject: 4, IRREVERSIBLE",
        "'max_msgs: 10, discard: new', SAFE",
        "'max_msgs: 9, discard: new', IRREVERSIBLE"
    })
    void limitAboveCurrentUsageDeletesNothing(String limit, Risk risk) {
        ResolvedTopology topology = Topologies.resolve(
                Topologies.STRETCH.replace("replicas: 3, placement: ha1", "replicas: 3, placement: ha1, " + limit));

        Plan plan = LostSite.planned(
                LostSite.result(ClusterFixture.healthy(), topology, LostSite.change(List.of(), List.of()), null));

        assertThat(step(plan.steps(), "edit-APP-foo").risk()).isEqualTo(risk);
        assertThat(plan.losses()).hasSize(risk == Risk.SAFE ? 0 : 1);
    }

    /** An evacuated site that was upgraded must be able to come back before the others are upgraded. */
    @Test
    void versionMismatchIsRefusedOnlyIfAllServersRunOtherVersion() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        var converge = LostSite.change(List.of(), List.of());

        assertThat(LostSite.result(world, UnreachableServerFixtures.TOPOLOGY, converge, null))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        r -> assertThat(r.reasons())
                                .extracting(Refusal::reason)
                                .containsExactly(Reason.DECLARED_VERSION_OUTDATED));

        world.server("us_1").version = "2.12.14";
        assertThat(LostSite.result(world, UnreachableServerFixtures.TOPOLOGY, converge, null))
                .isNotInstanceOf(PlanResult.Refused.class);
    }

    @Test
    void endOfEvacuationIsTheFirstWarning() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.server("us_1").tags = Stream.concat(world.server("us_1").tags.stream(), Stream.of("!jetstream"))
                .toList();

        PlanResult result = ChangedTopology.result(world, "us_1", "");

        assertThat(Warnings.kinds(result)).startsWith(ServerWarning.DrainEnds.class);
        assertThat(Warnings.only(result, ServerWarning.DrainEnds.class)).contains("`us_1`");
    }

    @Test
    void manuallySetLimitIsRemoved() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.stream("moves").more = ",\"max_age\":3600000000000";

        Step edit = step(LostSite.planned(ChangedTopology.result(world, "", "")).steps(), "edit-APP-moves");

        assertThat(edit.risk()).isEqualTo(Risk.SAFE);
        GOLDEN.assertMatches("reason of an edit that removes a limit", edit.reason());
        assertThat(edit.byHand().commands()).singleElement().asString().doesNotContain("max_age");
    }

    @ParameterizedTest
    @CsvSource({
        "1, census lead-APP-foo scale-APP-foo await-APP-foo lead-meta verify",
        "2, census lead-APP-foo scale-APP-foo await-APP-foo lead-meta verify"
    })
    void scaleDownKeepsReplicaInPreferredSite(int replicas, String steps) {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = "us_1";

        Plan plan = proved(world, "replicas: 3, placement: ha1", "replicas: " + replicas + ", placement: ha1");

        assertThat(String.join(" ", LostSite.ids(plan))).isEqualTo(steps);
        assertThat(plan.losses()).extracting(LossEntry::impact).containsExactly(LossEntry.Impact.FEWER_SITES);
    }

    @Test
    void undeclaredPlacementIsRemoved() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").placement = List.of("dc:1");

        assertThat(LostSite.ids(proved(world, ", placement: ha1 }", " }")))
                .containsSubsequence("move-APP-foo", "await-APP-foo");
    }

    /** Only servers of one site have its tag after the change. */
    @Test
    void streamThatEndsInFewerSitesIsInLossReport() {
        Plan plan = proved(
                ClusterFixture.healthy(),
                "monitor: 8223 }, tags: [\"ha:1\"]",
                "monitor: 8223 }, tags: [\"ha:2\"]",
                "monitor: 8222 }, tags: [\"ha:2\"]",
                "monitor: 8222 }, tags: [\"ha:1\"]");

        assertThat(plan.losses()).extracting(LossEntry::impact).containsExactly(LossEntry.Impact.FEWER_SITES);
        GOLDEN.assertMatches(
                "loss of a stream that may end in one site",
                plan.losses().get(0).reason());
    }

    /** The plan for a healthy cluster whose topology has other texts in place of these. */
    private static Plan proved(ClusterFixture world, String... changes) {
        String text = Topologies.STRETCH;
        for (int i = 0; i < changes.length; i += 2) {
            assertThat(text).contains(changes[i]);
            text = text.replace(changes[i], changes[i + 1]);
        }
        ResolvedTopology topology = Topologies.resolve(text);
        List<ServerName> retagged = topology.backbone().servers().stream()
                .filter(s -> !Tag.areEquivalent(s.tags(), world.server(s.name().text()).tags))
                .map(ServerModel::name)
                .toList();
        Plan plan = LostSite.planned(LostSite.result(world, topology, LostSite.change(retagged, List.of()), null));
        assertThat(Simulator.prove(World.of(world.snapshot(), topology), plan).violations())
                .isEmpty();
        return plan;
    }

    @Test
    void droppedSubjectsCauseWarning() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.stream("moves").subjects = List.of("moves.>", "old.*");

        PlanResult result = ChangedTopology.result(world, "", "");

        assertThat(step(LostSite.planned(result).steps(), "edit-APP-moves").risk())
                .isEqualTo(Risk.DISRUPTIVE);
        assertThat(Warnings.only(result, DataWarning.SubjectsDropped.class)).contains("`old.*`");
    }

    @Test
    void changeOfImmutableSettingIsRefused() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.stream("foo").storage = "memory";

        assertThat(LostSite.refusedFor(Reason.UNSUPPORTED_CHANGE, ChangedTopology.result(world, "", ""))
                        .problem())
                .containsSubsequence("`APP/foo`", "`storage`", "`memory`", "`file`");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "2.12.15 | ,\"mirror\":{\"name\":\"foo\"} | mirror, subjects",
                "2.10.27 | ,\"mirror\":{\"name\":\"foo\"} |",
                "2.12.15 | ,\"max_consumers\":7 | max_consumers",
                "2.10.27 | ,\"max_consumers\":7 |",
            })
    void versionDependentSettingChangesOnlyOnSupportingVersions(String version, String has, @Nullable String changed) {
        ClusterFixture world = ChangedTopology.cluster(version);
        world.stream("moves").more = has;
        world.stream("moves").subjects = has.contains("mirror") ? List.of() : world.stream("moves").subjects;

        PlanResult result = ChangedTopology.result(world, "", "");

        if (changed == null) {
            assertThat(LostSite.refused(result))
                    .anyMatch(r -> r.reason() == Reason.UNSUPPORTED_CHANGE
                            && r.problem().contains(version));
        } else {
            var edit = (EditStream)
                    step(LostSite.planned(result).steps(), "edit-APP-moves").action();
            assertThat(edit.settings()).containsExactly(changed.split(", ", -1));
        }
    }

    @Test
    void mirrorPromotionReportsItsLag() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.stream("moves").more = ",\"mirror\":{\"name\":\"foo\"}";
        world.stream("moves").subjects = List.of();
        world.stream("moves").origins.add(new StreamState.Origin("foo", 7, Duration.ofSeconds(1), null));

        assertThat(LostSite.planned(ChangedTopology.result(world, "", "")).steps())
                .filteredOn(s -> s.id().text().equals("edit-APP-moves"))
                .singleElement()
                .satisfies(s -> GOLDEN.assertMatches("reason of promoting a mirror that lags", s.reason()));
    }

    /** An operator promoted a mirror, or recreated a declared stream as a mirror. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "copies | `` | true",
                "copies | ,\"mirror\":{\"consumer\":{\"name\":\"feed\"},\"name\":\"moves\"} | false",
                "copies | ,\"mirror\":{\"name\":\"foo\"} | true",
                "moves | ,\"mirror\":{\"name\":\"foo\"} | true",
                "moves | `` | false",
            })
    void verifyStatusAndPlanAgreeOnMirrors(String name, String has, boolean differs) {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        var copies = new ClusterFixture.Stream("us_1");
        copies.replicas = 1;
        copies.placement = List.of("dc:1");
        copies.subjects = List.of();
        copies.more = ",\"mirror\":{\"name\":\"moves\"}";
        world.with("copies", copies).stream(name).more = has;
        ClusterSnapshot seen = world.snapshot();
        PlanResult result = ChangedTopology.result(world, "", "");

        var verify = HealthChecks.evaluateInvariants(
                        new CheckContext(ChangedTopology.TOPOLOGY, seen, null, null, ConfigComparison.UNKNOWN))
                .stream()
                .filter(f -> f.invariant() == Invariant.IV205 && f.subject().endsWith("/" + name))
                .map(Finding::evidence);
        var status =
                StatusReader.read(ChangedTopology.TOPOLOGY, seen, null, "t.yaml", List.of()).streamProblems().stream()
                        .filter(t -> t.kind() == io.stretchc.cluster.status.ProblemKind.CONFIG_DIFFERS
                                && t.stream().equals(name))
                        .map(Problem::text);
        var planned = result instanceof PlanResult.Refused refused
                ? refused.reasons().stream().map(Refusal::problem).filter(s -> s.contains("`APP/" + name + "`"))
                : LostSite.planned(result).steps().stream()
                        .filter(s -> s.id().text().equals("edit-APP-" + name))
                        .map(Step::reason);

        assertThat(List.of(verify, status, planned))
                .allSatisfy(told ->
                        assertThat(told.anyMatch(t -> t.contains("mirror"))).isEqualTo(differs));
    }

    @Test
    void reloadThatCannotBeVerifiedIsRefused() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.server("us_1").configured = null;

        assertThat(LostSite.refusedFor(Reason.RELOAD_UNVERIFIABLE, ChangedTopology.result(world, "us_1", ""))
                        .problem())
                .contains("`us_1`");
        assertThat(ChangedTopology.result(world, "", "us_1")).isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void serverThatPlanStartsIsNotReportedAsGap() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15").gap("server us_9", "did not answer");

        assertThat(Warnings.kinds(ChangedTopology.result(world, "", "")))
                .doesNotContain(ObservationWarning.ObservationGaps.class);
        world.gap("account APP", "is slow");
        assertThat(Warnings.only(ChangedTopology.result(world, "", ""), ObservationWarning.ObservationGaps.class))
                .contains("is slow")
                .doesNotContainPattern("\\d");
    }

    @Test
    void streamWithRedactedValueIsNotReportedAsGap() {
        Gap redaction = Gap.ofRedaction("APP", "ORDERS");
        ClusterFixture world = ChangedTopology.cluster("2.12.15").gap(redaction.subject(), redaction.reason());

        assertThat(Warnings.kinds(ChangedTopology.result(world, "", "")))
                .doesNotContain(ObservationWarning.ObservationGaps.class);
        world.gap(redaction.subject(), "has two leaders");
        assertThat(Warnings.only(ChangedTopology.result(world, "", ""), ObservationWarning.ObservationGaps.class))
                .contains("has two leaders");
    }

    @Test
    void streamWithoutOtherCandidateKeepsItsServer() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.stream("single").placement = List.of("unique:us_2");

        assertThat(ChangedTopology.result(world, "", ""))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        refused -> assertThat(refused.reasons()).singleElement().satisfies(r -> {
                            assertThat(r.reason()).isEqualTo(Reason.TOO_FEW_SERVERS);
                            assertThat(r.problem()).contains("`APP/single`", "`us_2`", "`unique:us_2`");
                        }));
    }

    @Test
    void convergeIsRefusedWhileServerIsUnreachable() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        world.killed("us_3");

        assertThat(ChangedTopology.result(world, "", ""))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .extracting(Refusal::reason)
                                .contains(Reason.SURVIVORS_MISSING));
    }

    /** The meta leader steps down for its restart, which does not yet move it to its preferred site. */
    @Test
    void streamsMoveAfterTheirLeadersRestarted() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");

        Plan plan = LostSite.planned(ChangedTopology.result(world, "", "us_1 us_3 emea_1 emea_2 emea_3"));

        assertThat(LostSite.ids(plan))
                .anyMatch(id -> id.startsWith("lead-meta-off-"))
                .contains("move-APP-moves");
        assertThat(Simulator.prove(World.of(world.snapshot(), ChangedTopology.TOPOLOGY), plan)
                        .violations())
                .isEmpty();
    }

    private static Step step(List<Step> steps, String id) {
        return steps.stream().filter(s -> s.id().text().equals(id)).findFirst().orElseThrow();
    }

    @Test
    void partialChangeWithTooFewServersIsRefused() {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");

        assertThat(LostSite.refused(ChangedTopology.part(world, "us_2", null)))
                .extracting(Refusal::reason)
                .containsOnly(Reason.TOO_FEW_SERVERS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "us_9 | | data at risk when a server joins",
                " | APP/copies | data at risk when a stream is created",
                " | APP/moves | data at risk when a stream moves",
            })
    void convergeReportsDataAtRisk(@Nullable String servers, @Nullable String streams, String title) {
        Plan plan = LostSite.planned(ChangedTopology.part(ChangedTopology.cluster("2.12.15"), servers, streams));

        assertThat(plan.losses()).isEmpty();
        GOLDEN.assertMatches(title, renderSummary(plan));
    }

    /** Returns the first section of a plan in Markdown, which covers the data at risk. */
    private static String renderSummary(Plan plan) {
        return MarkdownPlan.render(new PlanView(plan, "", ""))
                .split("\n## ", -1)[1]
                .strip();
    }

    @Test
    void deletedMessagesAreInLossReport() {
        Plan plan = LostSite.planned(ChangedTopology.part(ChangedTopology.cluster("2.12.15"), "us_3", "APP/foo"));

        assertThat(plan.losses()).extracting(LossEntry::deleted).contains(new LossEntry.Deletion(5, true));
        GOLDEN.assertMatches("data at risk when a limit deletes messages", renderSummary(plan));
    }

    /** A partial change leaves the rest of the cluster alone, and keeps the safety rules. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "us_9 | | census start-us_9 verify",
                "us_2 us_9 | | census start-us_9 close-us_2 shift-APP-foo await-APP-foo shift-APP-single await-APP-single"
                        + " lead-meta-away remove-us_2 stop-us_2"
                        + " lead-APP-foo verify",
                " | APP/moves | census move-APP-moves await-APP-moves scale-APP-moves await-APP-moves~2"
                        + " scale-APP-moves~2 await-APP-moves~3 verify",
                "us_3 | APP/foo | census configure-us_3 edit-APP-foo verify",
            })
    void partialChangeTouchesOnlyItsTargets(@Nullable String servers, @Nullable String streams, String steps) {
        ClusterFixture world = ChangedTopology.cluster("2.12.15");
        PlanResult result = ChangedTopology.part(world, servers, streams);
        Plan plan = LostSite.planned(result);

        assertThat(String.join(" ", LostSite.ids(plan))).isEqualTo(steps);
        assertThat(Simulator.prove(World.of(world.snapshot(), ChangedTopology.TOPOLOGY), plan)
                        .violations())
                .isEmpty();
    }
}
