package io.stretchc.recovery.plan.builder;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StalePeerFixtures;
import io.stretchc.recovery.simulate.SafetyRule;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.ResumeSourcing;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When an origin moves, its mirrors and sourcing streams must resume without waiting for a timeout. */
class ResumeCopyingTest {
    private static final String MIRRORS_FOO = ",\"mirror\":{\"name\":\"foo\"}";

    private static Plan recover(ClusterFixture world) {
        return LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void copyingStreamsStepDownAfterOriginMoved(String version) {
        Plan plan = recover(LostSite.copied(version));
        List<String> ids = LostSite.ids(plan);

        assertThat(ids).containsSubsequence("move-APP-foo", "resume-APP-foo");
        assertThat(ids.get(ids.indexOf("resume-APP-foo") - 1)).startsWith("await-APP-foo");
        assertThat(plan.steps())
                .extracting(s -> s.action())
                .contains(new ResumeSourcing(new StreamId("APP", "foo"), List.of("em2")));
    }

    @Test
    void aCopyingStreamDoesNotKeepAStandInAsItsLeader() {
        String topology = LostSite.TEXT.replace(
                "placements:\n", "placements:\n  - { name: ha2, tags: [\"ha:2\"], preferred_site: emea }\n");

        Plan plan = LostSite.planned(LostSite.result(
                LostSite.copied("2.12.15"),
                Topologies.resolve(topology),
                new Scenario.Recover(new SiteName("us")),
                null));

        assertThat(LostSite.ids(plan)).containsSubsequence("resume-APP-foo", "lead-APP-em2");
    }

    @Test
    void mirrorsStepDownButSingleReplicaStreamsDoNot() {
        ClusterFixture world = LostSite.of("2.12.15");
        world.stream("em2").more = ",\"mirror\":{\"name\":\"foo\"}";
        assertThat(LostSite.ids(recover(world))).contains("resume-APP-foo");

        world.stream("em2").more = "";
        world.stream("r1em").more = ",\"mirror\":{\"name\":\"foo\"}";
        assertThat(LostSite.ids(recover(world))).doesNotContain("resume-APP-foo");
    }

    @Test
    void mirrorOfLostStreamIsNamedInLossReport() {
        ClusterFixture world = LostSite.of("2.12.15");
        world.stream("r1em").more = ",\"mirror\":{\"name\":\"usr3\"}";

        assertThat(recover(world).losses())
                .filteredOn(l -> l.stream().equals("usr3"))
                .singleElement()
                .satisfies(l -> assertThat(l.reason()).contains("`APP/r1em`", "`stretchc backup`"));
    }

    /** The copying streams move next, and a move can undo an earlier leader transfer. */
    @Test
    void copyingStreamLeadersReturnToPreferredSiteAfterAllMoves() {
        ClusterFixture world = ClusterFixture.healthy()
                .with("first", relieved("us_1", "ha:1", ""))
                .with("moves", relieved("us_2", "ha:2", ",\"sources\":[{\"name\":\"first\"}]"));
        var stays = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        stays.more = ",\"sources\":[{\"name\":\"first\"}]";
        world.with("copy", stays);

        Plan plan = LostSite.planned(
                LostSite.result(world, ClusterFixture.TOPOLOGY, LostSite.change(List.of(), List.of()), null));

        assertThat(LostSite.ids(plan))
                .containsSubsequence("resume-APP-first", "lead-APP-copy")
                .containsSubsequence("move-APP-moves", "lead-APP-copy");
        assertThat(Simulator.prove(World.of(world.snapshot(), ClusterFixture.TOPOLOGY), plan)
                        .violations())
                .isEmpty();
    }

    @Test
    void aStreamThatGetsASourceAndMoreReplicasStepsDown() {
        var single = new ClusterFixture.Stream("us_1");
        single.replicas = 1;
        ClusterFixture world = ClusterFixture.healthy().with("foo", single);
        String topology =
                Topologies.STRETCH.replace("placement: ha1 }", "placement: ha1, sources: [{ name: other }] }");

        Plan plan = LostSite.planned(
                LostSite.result(world, Topologies.resolve(topology), LostSite.change(List.of(), List.of()), null));

        assertThat(LostSite.ids(plan)).containsSubsequence("edit-APP-foo", "scale-APP-foo", "resume-APP-foo");
    }

    @ParameterizedTest
    @CsvSource({"2.10.14, false", "2.10.27, true", "2.15.2, true", "2.15.3, false"})
    void copyingStreamStepsDownAfterGettingSecondReplica(String version, boolean needed) {
        ClusterFixture world = StalePeerFixtures.removed(version, "us_1", "us_2", "us_3");
        world.stream("foo").replicas = 1;
        assertThat(LostSite.ids(restore(world))).doesNotContain("resume-APP-foo");

        world.stream("foo").more = ",\"mirror\":{\"name\":\"first\"}";
        List<String> ids = LostSite.ids(restore(world));

        assertThat(ids).contains("scale-APP-foo");
        assertThat(ids.contains("resume-APP-foo")).isEqualTo(needed);
    }

    private static Plan restore(ClusterFixture world) {
        return LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Restore(new SiteName("us")), null));
    }

    @Test
    void stalledSingleReplicaIsTemporarilyScaledUp() {
        var copy = new ClusterFixture.Stream("us_1");
        copy.replicas = 1;
        copy.more = ",\"mirror\":{\"name\":\"foo\"}";
        ClusterFixture world = ClusterFixture.healthy().with("copy", copy);
        copy.origins.add(new StreamState.Origin("foo", 0, Duration.ofSeconds(19), null));
        assertThat(LostSite.result(world, ClusterFixture.TOPOLOGY, new Scenario.Home(), null))
                .as("it may still ask again by itself")
                .isInstanceOf(PlanResult.NothingToDo.class);
        copy.origins.set(0, new StreamState.Origin("foo", 0, Duration.ofMinutes(1), null));

        Plan plan = LostSite.planned(LostSite.result(world, ClusterFixture.TOPOLOGY, new Scenario.Home(), null));

        assertThat(LostSite.ids(plan)).containsSubsequence("scale-APP-copy~2", "resume-APP-copy", "scale-APP-copy~3");
        assertThat(Simulator.prove(World.of(world.snapshot(), ClusterFixture.TOPOLOGY), plan)
                        .violations())
                .isEmpty();
    }

    /** A new leader that asks its origin while that changes its leader receives nothing for 30 s (2.14.10). */
    @Test
    void scaledUpCopyingStreamsStepDownAgainAfterLeaderOfOriginMoved() {
        ClusterFixture world = withMisplacedOrigin();
        for (String name : List.of("mirror", "taker")) {
            var copy = new ClusterFixture.Stream("us_1");
            copy.replicas = 1;
            copy.placement = List.of("dc:1");
            copy.more = (name.equals("mirror") ? MIRRORS_FOO : ",\"sources\":[{\"name\":\"foo\"}]")
                    + ",\"num_replicas\":1,\"metadata\":{\"stretchc.former_replicas\":\"3\",\"stretchc.given_replicas\":\"1\"}";
            world.with(name, copy);
        }

        Plan plan = convergeAndProve(world);

        assertThat(LostSite.ids(plan))
                .contains("resume-APP-mirror", "resume-APP-taker")
                .endsWith("lead-APP-foo", "resume-APP-foo", "lead-meta", "verify");
        assertThat(plan.steps())
                .extracting(Step::action)
                .contains(new ResumeSourcing(new StreamId("APP", "foo"), List.of("mirror", "taker")));
    }

    @Test
    void leadersMoveFromOriginToCopiesWhateverTheirNames() {
        ClusterFixture world = withMisplacedOrigin()
                .with("b", misplaced(MIRRORS_FOO))
                .with("a", misplaced(",\"mirror\":{\"name\":\"b\"}"));

        assertThat(LostSite.ids(convergeAndProve(world)))
                .containsExactly(
                        "census",
                        "lead-APP-foo",
                        "resume-APP-foo",
                        "lead-APP-b",
                        "resume-APP-b",
                        "lead-APP-a",
                        "lead-meta",
                        "verify");
    }

    @Test
    void createdMirrorStepsDownAfterLeaderOfOriginMoved() {
        String origin = "replicas: 3, placement: ha1 }\n";
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH.replace(
                origin,
                origin + "  - { name: copy, account: APP, mirror: { name: foo }, replicas: 3, placement: ha1 }\n"));
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = "us_1";

        Plan plan = LostSite.planned(LostSite.result(world, topology, LostSite.change(List.of(), List.of()), null));

        assertThat(LostSite.ids(plan))
                .containsSubsequence("create-APP-copy", "lead-APP-foo", "resume-APP-foo", "lead-APP-copy");
    }

    @Test
    void streamsThatSourceEachOtherKeepTheirLeaderMoves() {
        ClusterFixture world = ClusterFixture.healthy()
                .with("a", misplaced(",\"sources\":[{\"name\":\"b\"}]"))
                .with("b", misplaced(",\"sources\":[{\"name\":\"a\"}]"));

        assertThat(LostSite.ids(convergeAndProve(world)))
                .containsExactly("census", "lead-APP-a", "resume-APP-a", "lead-APP-b", "lead-meta", "verify");
    }

    @Test
    void copyingStreamThatKeepsItsLeaderDoesNotStepDown() {
        var copy = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        copy.more = MIRRORS_FOO;

        assertThat(LostSite.ids(convergeAndProve(withMisplacedOrigin().with("copy", copy))))
                .containsExactly("census", "lead-APP-foo", "lead-meta", "verify");
    }

    @Test
    void stepDownAfterLeaderMoveOfCopyingStreamItselfIsUnsafe() {
        ClusterFixture world = withMisplacedOrigin().with("copy", misplaced(MIRRORS_FOO));
        Plan plan = convergeAndProve(world);
        Step stepDown = plan.steps().get(LostSite.ids(plan).indexOf("resume-APP-foo"));
        Step leaderMove = plan.steps().get(LostSite.ids(plan).indexOf("lead-APP-copy"));
        Map<Step, Step> swapped = Map.of(stepDown, leaderMove, leaderMove, stepDown);

        assertThat(violations(world, AlteredPlans.steps(plan, step -> swapped.getOrDefault(step, step))))
                .extracting(Violation::rule)
                .contains(SafetyRule.LEADERS_LAST);
    }

    private static ClusterFixture withMisplacedOrigin() {
        ClusterFixture world = ClusterFixture.healthy();

        world.stream("foo").leader = "us_1";
        return world;
    }

    /** A stream whose leader is outside its preferred site. */
    private static ClusterFixture.Stream misplaced(String settings) {
        var stream = new ClusterFixture.Stream("us_1", "emea_1", "us_2");
        stream.more = settings;
        return stream;
    }

    private static Plan convergeAndProve(ClusterFixture world) {
        Plan plan = LostSite.planned(
                LostSite.result(world, ClusterFixture.TOPOLOGY, LostSite.change(List.of(), List.of()), null));
        assertThat(violations(world, plan)).isEmpty();
        return plan;
    }

    private static List<Violation> violations(ClusterFixture world, Plan plan) {
        return Simulator.prove(World.of(world.snapshot(), ClusterFixture.TOPOLOGY), plan)
                .violations();
    }

    /** A stream that an evacuation has brought to {@code us}. */
    private static ClusterFixture.Stream relieved(String leader, String from, String more) {
        var stream = new ClusterFixture.Stream(leader, "us_3", leader.equals("us_1") ? "us_2" : "us_1");
        stream.placement = List.of("dc:1");
        stream.more =
                more + ",\"metadata\":{\"stretchc.former_tags\":\"" + from + "\",\"stretchc.given_tags\":\"dc:1\"}";
        return stream;
    }
}
