package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.Links;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scenario, question or refusal that the real planner arrives at in each state of a cluster. */
class RecommendedScenarioTest {
    private static final String[] US = {"us_1", "us_2", "us_3"};

    private static String recommend(ClusterFixture world) {
        return recommend(ClusterFixture.TOPOLOGY, world);
    }

    private static String recommend(ResolvedTopology topology, ClusterFixture world) {
        var input = new PlanInput(topology, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
        Recommendation recommendation = new ScenarioSelector(
                        input,
                        Planner::plan,
                        lost -> Planner.plan(
                                input, LostSite.change(List.of(), List.of()).withLostServers(lost)),
                        Set.of())
                .decide()
                .recommendation();
        if (recommendation instanceof Recommendation.Proposal proposal) {
            return String.join(" ", proposal.plan().scenario().words());
        }
        if (recommendation instanceof Recommendation.LossQuestion question) {
            return "is " + question.unreachable() + " lost? " + describe(question.ifLost()) + " or "
                    + describe(question.ifAway());
        }
        return recommendation instanceof PlanResult.Refused refused ? describe(refused) : "nothing";
    }

    private static String describe(PlanResult result) {
        if (result instanceof PlanResult.Planned planned) {
            return String.join(" ", planned.plan().scenario().words());
        }
        return result instanceof PlanResult.Refused refused
                ? refused.reasons().get(0).reason().name()
                : "nothing";
    }

    @Test
    void aHealthyClusterNeedsNothing() {
        assertThat(recommend(ClusterFixture.healthy())).isEqualTo("nothing");
    }

    @Test
    void unreachablePeersLeadToTheQuestionWhetherTheyAreLost() {
        assertThat(recommend(ClusterFixture.healthy().killed(US).leaderless()))
                .isEqualTo("is us lost? recover --lost us or bridge --lost us");
        assertThat(recommend(ClusterFixture.healthy()
                        .killed("us_1", "us_2", "emea_2")
                        .leaderless()))
                .isEqualTo(
                        "is emea_2,us_1,us_2 lost? recover --lost emea_2,us_1,us_2 or bridge --lost emea_2,us_1,us_2");
        assertThat(recommend(ClusterFixture.healthy()
                        .killed("us_1", "us_2", "us_3", "emea_2")
                        .leaderless()))
                .isEqualTo("STANDBYS_MISSING");
        assertThat(recommend(ClusterFixture.healthy().killed(US).rescued(3)))
                .isEqualTo("is us lost? recover --lost us or return --site us");

        ClusterFixture latest = ClusterFixture.healthy().killed(US).leaderless();
        List.of("emea_1", "emea_2", "emea_3").forEach(n -> latest.server(n).version = "2.12.15");
        assertThat(recommend(LostSite.RICH, latest)).isEqualTo("is us lost? recover --lost us or TECHNIQUE");
    }

    /** The site was being moved to other servers, so the old and the new ones are all peers. */
    @Test
    void undeclaredPeersAreLostTogetherWithTheirSite() {
        ClusterFixture world =
                ClusterFixture.healthy().joined("old_1").joined("old_2").joined("old_3");

        List.of("us_1", "us_2", "us_3").forEach(n -> world.server(n).version = "2.15.3");
        world.killed("emea_1", "emea_2", "emea_3", "old_1", "old_2", "old_3");

        assertThat(recommend(world.rescued(3)))
                .isEqualTo("is emea,old_1,old_2,old_3 lost? recover --lost emea,old_1,old_2,old_3 or nothing");
    }

    @Test
    void aServerThatNeverJoinedIsNotCountedAsLost() {
        ResolvedTopology more = Topologies.resolve(
                Topologies.STRETCH.replace(
                        "    arbiters:\n      - { name: emea_4",
                        "      - { name: emea_9, ports: { client: 4399, cluster: 4398 } }\n    arbiters:\n      - { name: emea_4"));

        assertThat(recommend(more, ClusterFixture.healthy().killed(US).leaderless()))
                .startsWith("is us lost? recover --lost us ");
    }

    /** The servers ran as their next generation, which only the streams still show; the topology has the old names. */
    @Test
    void aRefusedRecoveryAsksForTheGenerationsThatRan() {
        ClusterFixture world = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "us_1.1", "us_2.1"))
                .killed(US)
                .leaderless()
                .withMetaMembers(6, "emea_1", "emea_2", "emea_3", "us_1.1", "us_2.1", "us_3.1");
        List.of("emea_1", "emea_2", "emea_3").forEach(n -> world.server(n).version = "2.12.15");
        var input = new PlanInput(LostSite.RICH, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
        var selector = new ScenarioSelector(
                input,
                (in, scenario) -> new PlanResult.Refused(
                        List.of(new Refusal(Refusal.Reason.TECHNIQUE, "No stand-in helps.", "Wait."))),
                lost -> new PlanResult.NothingToDo(""),
                Set.of());

        assertThat(selector.planWithout(new SiteName("us")))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .singleElement()
                                .satisfies(r -> assertThat(r.remedy()).contains("`generation: 1`", "`us_1`")));
    }

    @ParameterizedTest
    @CsvSource({"REPLICA_DAMAGED,REPLICA_DAMAGED", "STANDBYS_MISSING,TOO_FEW_SERVERS"})
    void aRefusedFailbackShowsTheLastRefusalUnlessARepairWouldHelp(Refusal.Reason newNames, Refusal.Reason shown) {
        ClusterFixture world = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"))
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        var selector = new ScenarioSelector(
                new PlanInput(LostSite.RICH, LostSite.SOURCE, world.snapshot(), "sha256:s", null),
                (in, scenario) -> refusal(
                        scenario.equals(new Scenario.Restore(new SiteName("us")))
                                ? newNames
                                : Refusal.Reason.TOO_FEW_SERVERS),
                lost -> refusal(Refusal.Reason.SURVIVORS_MISSING),
                Set.of());

        assertThat(selector.decide().recommendation()).isEqualTo(refusal(shown));
    }

    private static PlanResult refusal(Refusal.Reason reason) {
        return new PlanResult.Refused(List.of(new Refusal(reason, "No plan helps.", "Wait.")));
    }

    @Test
    void aPartitionOrAnUnclearLeaderIsRefused() {
        ClusterFixture cut = ClusterFixture.healthy().partitioned(US).leaderless();
        assertThat(recommend(cut)).isEqualTo("PARTITIONED");
        PlanResult forced =
                LostSite.result(cut, ClusterFixture.TOPOLOGY, new Scenario.Recover(new SiteName("us")), null);
        assertThat(LostSite.refusedFor(Refusal.Reason.PARTITIONED, forced).problem())
                .contains("`us_3`");
        assertThat(recommend(ClusterFixture.healthy().claimedBy("emea_1", "us_1")))
                .isEqualTo("SPLIT_BRAIN");
        assertThat(recommend(ClusterFixture.healthy().withoutJszReply("emea_1").claimedBy("emea_2")))
                .isEqualTo("MEMBERS_UNCLEAR");
        assertThat(recommend(ClusterFixture.healthy().leaderless())).isEqualTo("ELECTION_PENDING");
    }

    @Test
    void aReplicaAheadOfItsLeaderLeadsToARefill() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = "us_1";
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        world.stream("foo").behind.add("emea_1");

        assertThat(recommend(world)).isEqualTo("refill");
    }

    /** On 2.14.10, a stream never elected a leader after a peer was lost and removed while it moved. */
    @Test
    void aLeaderlessStreamBlocksMovesUnlessItsStorageIsFull() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = null;

        var input = new PlanInput(ClusterFixture.TOPOLOGY, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
        for (Scenario moving : List.of(new Scenario.Home(), LostSite.change(List.of(), List.of()))) {
            Refusal refusal = LostSite.refusedFor(Refusal.Reason.STREAM_WITHOUT_LEADER, Planner.plan(input, moving));
            assertThat(refusal.problem()).contains("foo", "APP");
            assertThat(refusal.suggestedRemedy()).isEqualTo(Invariant.IV204.suggestedRemedy());
        }

        world.server("us_1").storage = 100; // at its limit
        assertThat(recommend(world)).as("a plan can give it room").isEqualTo("converge");
    }

    @Test
    void aRecoveredOrBridgedClusterLeadsToItsFailback() {
        ClusterFixture arbiter = ClusterFixture.healthy().killed(US).joined("emea_4");
        arbiter.stream("foo").leader = null;
        assertThat(recommend(arbiter)).isEqualTo("is us lost? recover --lost us or return --site us");
        assertThat(recommend(ClusterFixture.healthy().joined("emea_4"))).isEqualTo("return --site us");
        assertThat(recommend(ClusterFixture.healthy().joined("emea_4").killed("emea_4")))
                .isEqualTo("converge");

        ClusterFixture relieved = ClusterFixture.healthy().joined("emea_4").killed("emea_4");
        relieved.server("us_1").tags = List.of("dc:1", "ha:1", "!jetstream");
        assertThat(recommend(relieved)).as("the plan that ends the maintenance").isEqualTo("converge");

        ClusterFixture away = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"))
                .killed(US)
                .withMetaMembers(3, "emea_1", "emea_2", "emea_3");
        assertThat(recommend(away)).startsWith("restore ");

        away.server("emea_1").settings = "{\"cluster\":{\"routes\":[\"nats://127.0.0.1:4249\"]}}";
        assertThat(recommend(away)).as("no server has heard of the site").isEqualTo("converge");
        away.server("emea_2").settings = ClusterFixture.TOPOLOGY.backbone().servers().stream()
                .map(s -> "\"nats://" + s.routeAddress() + '"')
                .collect(Collectors.joining(",", "{\"cluster\":{\"routes\":[", "]}}"));
        assertThat(recommend(away)).as("a server has routes to the site").startsWith("restore ");
    }

    /** A server that has just started is in no group yet, like one that was removed. */
    @Test
    void aNonPeerIsReadmittedUnlessItJustStarted() {
        ClusterFixture world = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "us_1", "us_2"))
                .withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
        assertThat(recommend(world)).startsWith("readmit us_3");

        world.server("us_3").links = new Links("2026-01-01T00:00:30Z", List.of(), List.of(), null, null, 0, List.of());
        assertThat(recommend(world)).isEqualTo("MEMBERS_UNCLEAR");
    }

    @Test
    void aRunningStandInLeadsToARestore() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH.replace("    preferred_leader: true\n", """
                preferred_leader: true
                stand_ins:
                  - { for: us_1, ports: { client: 4232, cluster: 4252, monitor: 8232 } }
            """));
        ClusterFixture world = ClusterFixture.healthy()
                .with("foo", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3"))
                .killed(US)
                .withMetaMembers(4, "emea_1", "emea_2", "emea_3", "us_1")
                .started("us_1");
        world.server("us_1").tags =
                topology.backbone().standbys(Role.STAND_IN).get(0).tags();

        assertThat(recommend(topology, world)).startsWith("restore ");

        world.server("us_1").links = new Links("2026-01-01T00:00:30Z", List.of(), List.of(), null, null, 0, List.of());
        assertThat(recommend(topology, world)).as("it is a member").startsWith("restore ");
    }

    @Test
    void aRemovedServerIsReadmittedButADisabledPeerIsRefused() {
        ClusterFixture out = ClusterFixture.healthy().withMetaMembers(5, "emea_1", "emea_2", "emea_3", "us_1", "us_2");
        assertThat(recommend(out)).isEqualTo("readmit us_3");
        out.server("us_3").jetstream = JetStream.DISABLED;
        assertThat(recommend(out)).isEqualTo("readmit us_3");

        ClusterFixture full =
                ClusterFixture
                        .healthy(); // nats-server switches its JetStream off when its disk is full (2.10.27, 2.15.1)
        full.server("us_2").jetstream = JetStream.DISABLED;
        full.stream("foo").messages.remove("us_2");
        assertThat(recommend(full)).isEqualTo("JETSTREAM_DISABLED");
    }

    @Test
    void aSingleUnreachableServerLeadsToAQuestionAReplacementOrAFallback() {
        assertThat(recommend(ClusterFixture.healthy().killed("us_2")))
                .isEqualTo("is us_2 lost? replace us_2 or return --site us_2");
        assertThat(recommend(ClusterFixture.healthy().killed("us_2").joined("us_2.1")))
                .isEqualTo("replace us_2");
        assertThat(recommend(ClusterFixture.healthy()
                        .started("us_2.1")
                        .withMetaMembers(6, "emea_1", "emea_2", "emea_3", "us_1", "us_2.1", "us_3")))
                .isEqualTo("TECHNIQUE");
        assertThat(recommend(
                        UnreachableServerFixtures.TOPOLOGY,
                        ClusterFixture.healthy().killed("us_2")))
                .isEqualTo("fallback");
    }

    @Test
    void misplacedLeadersAndUndeclaredServersLeadToAConverge() {
        ClusterFixture led = ClusterFixture.healthy();
        led.stream("foo").leader = "us_1";
        assertThat(recommend(led)).isEqualTo("converge");
        assertThat(recommend(ClusterFixture.healthy().claimedBy("us_1"))).isEqualTo("converge");
        assertThat(recommend(ClusterFixture.healthy().joined("stranger"))).isEqualTo("converge");
    }

    @Test
    void anInterruptedUpgradeIsContinued() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_1").version = "2.10.29";

        assertThat(recommend(world)).isEqualTo("upgrade --to 2.10.29");
    }
}
