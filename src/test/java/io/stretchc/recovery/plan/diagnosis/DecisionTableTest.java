package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.Links;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.SmallSuperCluster;
import io.stretchc.recovery.plan.diagnosis.DiagnosticFinding.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the decision table row by row, with a stub planner that has a plan only for chosen scenarios.
 * {@link RecommendedScenarioTest} uses the real planner.
 */
class DecisionTableTest {
    private static final String[] US = {"us_1", "us_2", "us_3"};
    private static final PlanResult NOTHING = new PlanResult.NothingToDo("");
    private static final String ROUTES_TO_NOBODY = "{\"cluster\":{\"routes\":[\"nats://127.0.0.1:1\"]}}";

    /**
     * A state in which a rule matches.
     *
     * @param answer the scenario of the plan, the reason of the refusal, "question" or "nothing"
     */
    private record Example(Decision decision, String answer, List<Kind> evidence) {}

    @ParameterizedTest
    @EnumSource
    void eachRuleMatchesItsExampleWithItsAnswerAndEvidence(DecisionRule rule) {
        Example example = exampleOf(rule);

        assertThat(example.decision().rule()).isEqualTo(rule);
        assertThat(answerOf(example.decision())).isEqualTo(example.answer());
        assertThat(evidenceOf(example.decision())).containsAll(example.evidence());
    }

    /** A new rule does not compile until it has an example. */
    private static Example exampleOf(DecisionRule rule) {
        return switch (rule) {
            case STANDALONE_SERVER ->
                example(
                        decide(ClusterFixture.TOPOLOGY, standaloneServer(), refusal(Reason.UNSUPPORTED_CHANGE)),
                        "UNSUPPORTED_CHANGE",
                        Kind.UNMET_PRECONDITIONS);
            case CHANGE_HALF_APPLIED -> example(decideWithStrandedServer(), "converge", Kind.UNREACHABLE_PEERS);
            case UNMET_PRECONDITION ->
                example(
                        decide(ClusterFixture.healthy().claimedBy("emea_1", "us_1")),
                        "SPLIT_BRAIN",
                        Kind.UNMET_PRECONDITIONS);
            case STALE_STREAM_LEADER -> example(decide(staleLeader(), "refill"), "refill", Kind.STALE_STREAM_LEADERS);
            case REPLACEMENT_RUNS ->
                example(
                        decide(ClusterFixture.healthy().killed("us_2").joined("us_2.1"), "replace"),
                        "replace us_2",
                        Kind.REPLACED_PEERS);
            case CLUSTER_OFFLINE -> {
                SmallSuperCluster shape = SmallSuperCluster.of("2.15.4", 3, 3, 3);
                yield example(
                        decide(
                                shape.topology(),
                                shape.observe(shape.clusterServers("a")),
                                refusal(Reason.UNSUPPORTED_CHANGE)),
                        "UNSUPPORTED_CHANGE",
                        Kind.UNREACHABLE_SITES);
            }
            case SERVER_UNREACHABLE ->
                example(
                        decide(ClusterFixture.healthy().killed("us_2"), "fallback"),
                        "fallback",
                        Kind.UNREACHABLE_PEERS);
            case PEERS_UNREACHABLE ->
                example(
                        decide(ClusterFixture.healthy().killed(US).leaderless(), "fallback", "recover"),
                        "question",
                        Kind.UNREACHABLE_SITES);
            case NO_SHARED_QUORUM ->
                example(decideWithoutConnectedCluster(), "SURVIVORS_MISSING", Kind.CONNECTED_CLUSTERS_UNREACHABLE);
            case NO_META_LEADER ->
                example(decide(ClusterFixture.healthy().leaderless()), "ELECTION_PENDING", Kind.NO_META_LEADER);
            case STREAM_LACKS_PEERS ->
                example(decide(streamLackingAPeer(), "fallback"), "fallback", Kind.STREAMS_LACKING_PEERS);
            case SERVER_JUST_STARTED ->
                example(decide(justStarted(), "readmit"), "MEMBERS_UNCLEAR", Kind.JUST_STARTED_SERVERS);
            case RECOVERY_UNFINISHED ->
                example(
                        decide(unfinishedRecovery(), "recover", "restore"),
                        "recover --lost us",
                        Kind.STREAMS_WITHOUT_QUORUM);
            case REPLICA_DAMAGED ->
                example(
                        decide(ClusterFixture.healthy().damaged("foo", "us_1", 2), "refill"),
                        "refill",
                        Kind.DAMAGED_STREAMS);
            case LOST_HOSTS_UNREACHABLE ->
                example(decideWithHostsOfUsUnreachable(), "converge", Kind.REMOVED_BY_ASSUMPTION);
            case EDIT_COMES_FIRST -> example(decideWithSharedSettings(), "converge", Kind.REMOVED_BY_ASSUMPTION);
            case SERVERS_REMOVED ->
                example(decide(withoutUs(), "recover", "restore"), "restore --site us", Kind.REMOVED_BY_ASSUMPTION);
            case TEMPORARY_FAILOVER ->
                example(
                        decide(ClusterFixture.healthy().joined("emea_4"), "return"),
                        "return --site us",
                        Kind.RUNNING_ARBITERS);
            case TOPOLOGY_DIFFERS -> example(decide(ClusterFixture.healthy(), anyPlan(), "purge", "home"), "converge");
            case STALE_PEERS -> example(decide(ClusterFixture.healthy(), "purge", "home"), "purge");
            case MISPLACED -> example(decide(ClusterFixture.healthy(), "home"), "home");
            case VERSIONS_DIFFER ->
                example(decide(interruptedUpgrade(), "upgrade"), "upgrade --to 2.10.29", Kind.PENDING_UPGRADE);
            case SERVERS_ABSENT ->
                example(
                        decide(reporting(withoutUs(), ROUTES_TO_NOBODY), refusal(Reason.UNFINISHED), "restore"),
                        "restore --site us",
                        Kind.NEW_SERVERS);
            case FORMER_PEERS -> example(decide(withEnlargedGroup(), "refill"), "refill");
            case NO_PLAN -> example(decide(ClusterFixture.healthy()), "nothing");
        };
    }

    @Test
    void aHealthyClusterHasNoFindings() {
        assertThat(decide(ClusterFixture.healthy()).evidence()).isEmpty();
    }

    @Test
    void aRuleThatOnlyTriesGivesWayToTheNextIfItHasNoPlan() {
        Decision decision = decide(ClusterFixture.healthy().killed("us_2"), "replace");

        assertThat(decision.rule()).isEqualTo(DecisionRule.PEERS_UNREACHABLE);
        assertThat(decision.attempts())
                .extracting(Decision.Attempt::scenario)
                .startsWith("converge", "fallback", "replace us_2");
    }

    @Test
    void aFormerPeerDoesNotDisplaceAChange() {
        assertThat(answerOf(decide(withEnlargedGroup(), anyPlan(), "refill"))).isEqualTo("converge");
    }

    private static ClusterFixture withEnlargedGroup() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").enlargedGroups = List.of(new EnlargedGroup("", 4));
        return world;
    }

    @Test
    void anImpossibleChangeIsNotHiddenByAnotherPlan() {
        Decision decision =
                decide(interruptedUpgrade(), refusal(Reason.UNSUPPORTED_CHANGE), "purge", "home", "upgrade");

        assertThat(answerOf(decision)).isEqualTo("UNSUPPORTED_CHANGE");
    }

    @ParameterizedTest
    @EnumSource(names = {"TOO_FEW_SERVERS", "INSUFFICIENT_STORAGE", "VERSIONS", "DECLARED_VERSION_OUTDATED"})
    void aBlockedChangeIsNotHiddenByMovingLeaders(Reason reason) {
        assertThat(answerOf(decide(ClusterFixture.healthy(), refusal(reason), "home")))
                .isEqualTo(reason.name());
    }

    @Test
    void aFailureOfThePlannerEndsTheSelection() {
        var failure = new IllegalStateException("unsafe plan");
        var selector = new ScenarioSelector(
                inputOf(ClusterFixture.TOPOLOGY, streamLackingAPeer().snapshot()),
                (input, scenario) -> {
                    throw failure;
                },
                lost -> anyPlan(),
                Set.of());

        assertThatThrownBy(selector::decide).isSameAs(failure);
    }

    @Test
    void absentServersInTheRoutesOfARunningServerCountAsRemoved() {
        String settings = "{\"cluster\":{\"routes\":[\"" + routeUrlOf("us_1") + "\"]}}";

        Decision decision = decide(reporting(withoutUs(), settings), anyPlan(), "restore");

        assertThat(decision.rule()).isEqualTo(DecisionRule.SERVERS_REMOVED);
        assertThat(decision.evidence())
                .contains(
                        new DiagnosticFinding(Kind.REMOVED_BUT_ROUTED, List.of("us_1")),
                        new DiagnosticFinding(Kind.NEW_SERVERS, List.of("us_2", "us_3")));
    }

    @Test
    void anAddressOutsideTheRoutesDoesNotMakeAServerRemoved() {
        String settings = "{\"leafnodes\":{\"remotes\":[{\"urls\":[\"" + routeUrlOf("us_1") + "\"]}]}}";

        Decision decision = decide(reporting(withoutUs(), settings), anyPlan(), "restore");

        assertThat(decision.rule()).isEqualTo(DecisionRule.TOPOLOGY_DIFFERS);
    }

    @Test
    void anUndeclaredPeerInPlaceOfADeclaredServerIsInferredToBeRenamed() {
        Decision decision = decide(renamedUs3(), anyPlan(), "restore", "readmit");

        assertThat(decision.rule()).isEqualTo(DecisionRule.TOPOLOGY_DIFFERS);
        assertThat(evidenceOf(decision)).contains(Kind.UNDECLARED_SERVERS, Kind.RENAME_INFERRED);
    }

    @Test
    void anAbsentServerThatAStreamStillHasAsAPeerIsRemovedWhateverTheRoutesSay() {
        Decision decision = decide(reporting(unfinishedRecovery(), ROUTES_TO_NOBODY), anyPlan(), "recover");

        assertThat(decision.rule()).isEqualTo(DecisionRule.RECOVERY_UNFINISHED);
        assertThat(decision.evidence())
                .contains(new DiagnosticFinding(Kind.REMOVED_BUT_IN_STREAMS, List.of("us_1", "us_2")));
    }

    @Test
    void aStreamThatOnlyItsOwnerCanRecoverDoesNotHoldUpTheFailback() {
        PlanInput input = inputOf(ClusterFixture.TOPOLOGY, unfinishedRecovery().snapshot())
                .withoutCredentialsFor(new TreeSet<>(List.of("APP")));

        Decision decision =
                new ScenarioSelector(input, (unused, scenario) -> anyPlan(), lost -> NOTHING, Set.of()).decide();

        assertThat(decision.rule()).isEqualTo(DecisionRule.SERVERS_REMOVED);
    }

    @Test
    void anAbsentSiteIsRebuiltBeforeStreamsMoveHome() {
        Decision decision =
                decide(reporting(withoutUs(), ROUTES_TO_NOBODY), refusal(Reason.UNFINISHED), "home", "restore");

        assertThat(decision.rule()).isEqualTo(DecisionRule.SERVERS_ABSENT);
    }

    @Test
    void aProvedRemovalIsNotMistakenForARename() {
        ClusterFixture world = renamedUs3().with("old", new ClusterFixture.Stream("emea_1", "us_1", "us_3"));

        Decision decision = decide(world, anyPlan(), "readmit");

        assertThat(decision.rule()).isEqualTo(DecisionRule.SERVERS_REMOVED);
        assertThat(evidenceOf(decision)).doesNotContain(Kind.RENAME_INFERRED);
    }

    @Test
    void aRenameInAShrunkenMetaGroupIsOnlyAssumedWithoutReportedSettings() {
        ClusterFixture world = withoutUs().started("old_1").withMetaMembers(4, "emea_1", "emea_2", "emea_3", "old_1");

        assertThat(evidenceOf(decide(world, anyPlan()))).contains(Kind.RENAME_ASSUMED);
        assertThat(evidenceOf(decide(reporting(world, ROUTES_TO_NOBODY), anyPlan())))
                .doesNotContain(Kind.RENAME_ASSUMED, Kind.RENAME_INFERRED);
    }

    @Test
    void aFindingNamesAtMostTenSubjects() {
        List<String> streams = IntStream.range(0, 25).mapToObj(i -> "s" + i).toList();

        assertThat(new DiagnosticFinding(Kind.STREAMS_WITHOUT_QUORUM, streams).describe())
                .containsSubsequence("s9", "15")
                .doesNotContain("s10");
    }

    private static ClusterFixture staleLeader() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        world.stream("foo").behind.add("emea_1");
        return world;
    }

    private static ClusterFixture streamLackingAPeer() {
        return ClusterFixture.healthy().with("short", new ClusterFixture.Stream("emea_1", "us_1"));
    }

    private static ClusterFixture justStarted() {
        ClusterFixture world =
                ClusterFixture.healthy().withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
        world.server("us_3").links = new Links("2026-01-01T00:00:30Z", List.of(), List.of(), null, null, 0, List.of());
        return world;
    }

    private static ClusterFixture unfinishedRecovery() {
        ClusterFixture world = ClusterFixture.healthy().killed(US).withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        world.stream("foo").leader = null;
        return world;
    }

    private static ClusterFixture withoutUs() {
        return ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"))
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3");
    }

    private static ClusterFixture renamedUs3() {
        return ClusterFixture.healthy()
                .killed("us_3")
                .started("old_3")
                .withMetaMembers(6, "emea_1", "emea_2", "emea_3", "us_1", "us_2", "old_3");
    }

    private static ClusterFixture interruptedUpgrade() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_1").version = "2.10.29";
        return world;
    }

    private static ClusterFixture reporting(ClusterFixture world, String settings) {
        world.server("emea_1").settings = settings;
        return world;
    }

    private static String routeUrlOf(String server) {
        return "nats://"
                + ClusterFixture.TOPOLOGY
                        .backbone()
                        .server(new ServerName(server))
                        .orElseThrow()
                        .routeAddress();
    }

    private static ClusterSnapshot standaloneServer() {
        ServerState server = ClusterFixture.healthy().snapshot().servers().get(0);
        var alone = new ServerState(
                server.name(),
                server.peer(),
                server.version(),
                "",
                null,
                server.site(),
                server.tags(),
                server.jetstream(),
                new ServerState.Live("N1", "2026-01-01T00:00:00Z", null, null, 0, 0));
        var noGroup = new MetaGroup(0, List.of(), new MetaGroup.Live(null, List.of()));
        return new ClusterSnapshot("", null, List.of(alone), noGroup, List.of(), List.of());
    }

    /** All six servers of this cluster run, and none of the seven in the connected one. */
    private static Decision decideWithoutConnectedCluster() {
        ResolvedTopology topology =
                Topologies.resolve(Topologies.STRETCH.replaceAll("cluster: 42(\\d\\d)", "cluster: 42$1, gateway: 72$1")
                        + "gateway: { clusters: [{ name: B, hosts: [\"10.1.0.1:7222\"] }] }\n");
        ClusterFixture world = ClusterFixture.healthy()
                .leaderless()
                .withMetaMembers(13, "emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3");
        return decide(topology, world.snapshot(), NOTHING);
    }

    private static Example example(Decision decision, String answer, Kind... evidence) {
        return new Example(decision, answer, List.of(evidence));
    }

    private static Decision decide(ClusterFixture world, String... plannable) {
        return decide(world, NOTHING, plannable);
    }

    private static Decision decide(ClusterFixture world, PlanResult change, String... plannable) {
        return decide(ClusterFixture.TOPOLOGY, world.snapshot(), change, plannable);
    }

    private static Decision decideWithStrandedServer() {
        ClusterFixture world = ClusterFixture.healthy().killed("us_2");
        var change = new Scenario.Converge(
                List.of(new ServerName("us_2")), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        return decide(world, Planner.plan(inputOf(ClusterFixture.TOPOLOGY, world.snapshot()), change), "fallback");
    }

    private static Decision decideWithHostsOfUsUnreachable() {
        String host = ClusterFixture.TOPOLOGY
                .backbone()
                .serversIn(new SiteName("us"))
                .get(0)
                .host();
        return new ScenarioSelector(
                        inputOf(ClusterFixture.TOPOLOGY, withoutUs().snapshot()),
                        (input, scenario) -> scenario instanceof Scenario.Restore ? anyPlan() : NOTHING,
                        lost -> anyPlan(),
                        Set.of(host))
                .decide();
    }

    private static Decision decideWithSharedSettings() {
        var change = new ScenarioSelector.ChangePlanning() {
            @Override
            public PlanResult plan(List<ServerName> lost) {
                return NOTHING;
            }

            @Override
            public PlanResult planPrerequisites(List<ServerName> lost) {
                return anyPlan();
            }
        };
        return new ScenarioSelector(
                        inputOf(ClusterFixture.TOPOLOGY, withoutUs().snapshot()),
                        (input, scenario) -> scenario instanceof Scenario.Restore ? anyPlan() : NOTHING,
                        change,
                        Set.of())
                .decide();
    }

    /**
     * Applies the table with a stub planner.
     *
     * @param change the result of planning the change of the topology
     * @param plannable the scenarios that have a plan; for all others, there is nothing to do
     */
    private static Decision decide(
            ResolvedTopology topology, ClusterSnapshot snapshot, PlanResult change, String... plannable) {
        return new ScenarioSelector(
                        inputOf(topology, snapshot),
                        (input, scenario) -> List.of(plannable).contains(scenario.word()) ? anyPlan() : NOTHING,
                        lost -> change,
                        Set.of())
                .decide();
    }

    private static PlanInput inputOf(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return new PlanInput(topology, LostSite.SOURCE, snapshot, "sha256:s", null);
    }

    private static PlanResult anyPlan() {
        return new PlanResult.Planned(Plan.empty(
                inputOf(ClusterFixture.TOPOLOGY, ClusterFixture.healthy().snapshot()), "stub"));
    }

    private static PlanResult refusal(Reason reason) {
        return new PlanResult.Refused(List.of(new Refusal(reason, "stub", "stub")));
    }

    private static String answerOf(Decision decision) {
        Recommendation recommendation = decision.recommendation();
        if (recommendation instanceof Recommendation.Proposal) {
            return decision.attempts().get(decision.attempts().size() - 1).scenario();
        }
        if (recommendation instanceof PlanResult.Refused refused) {
            return refused.reasons().get(0).reason().name();
        }
        return recommendation instanceof Recommendation.LossQuestion ? "question" : "nothing";
    }

    private static List<Kind> evidenceOf(Decision decision) {
        return decision.evidence().stream().map(DiagnosticFinding::kind).toList();
    }
}
