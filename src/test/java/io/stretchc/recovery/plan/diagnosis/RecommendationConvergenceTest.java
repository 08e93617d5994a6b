package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.SnapshotConsistency;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.OddSnapshotsTest;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.simulate.Meta;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.Worlds;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts from the state of every scenario, and applies the recommended plans in the simulator until none is left. No
 * sequence may return to an earlier state, or end before the cluster is as declared.
 */
@Tag("slow")
class RecommendationConvergenceTest {
    private static final int SAMPLED_SEEDS = 300;
    /** The refusals after which the operator must edit the topology, wait or resume a plan, which this test cannot do. */
    private static final Set<Refusal.Reason> NEEDS_OPERATOR = Set.of(
            Refusal.Reason.DECLARED_VERSION_OUTDATED,
            Refusal.Reason.ELECTION_PENDING,
            Refusal.Reason.LOST_SERVER_RUNNING,
            Refusal.Reason.OUTDATED_NAMES,
            Refusal.Reason.HOLDER_STILL_NEEDED,
            Refusal.Reason.STREAM_NOT_SETTLED);

    private final Set<World> visited = new HashSet<>();
    private final TreeSet<String> problems = new TreeSet<>();

    @Tag("exhaustive")
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.12.8", "2.12.15"})
    void followingRecommendationsReachesTheDeclaredStateOnOtherVersions(String version) {
        followingRecommendationsReachesTheDeclaredState(version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.3"})
    void followingRecommendationsReachesTheDeclaredState(String version) {
        for (String word : PlannedScenario.WORDS) {
            boolean bridged = !word.equals("bridge") || !version.equals("2.12.15"); // nothing can bridge a loss there
            boolean newer = !word.equals("upgrade") || !version.equals("2.15.3"); // nothing is newer than that
            if (word.equals("recover-scattered")) {
                walk(World.of(LostSite.scattered(version).snapshot(), LostSite.WHOLE), LostSite.WHOLE, List.of(), word);
            } else if (word.equals("rebuild")) {
                walk(
                        UnreachableServerFixtures.world(version, "us_2"),
                        UnreachableServerFixtures.TOPOLOGY,
                        List.of(),
                        word);
            } else if (bridged && newer) {
                PlannedScenario scenario = PlannedScenario.of(word, version);
                walk(scenario.start(), scenario.topology(), List.of(), word);
            }
        }
        assertThat(String.join("\n", problems)).isEmpty();
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.3"})
    void aPlanInterruptedAfterAnyStepIsNoDeadEndOnOtherVersions(String version) {
        aPlanInterruptedAfterAnyStepIsNoDeadEnd(version);
    }

    @ParameterizedTest
    @ValueSource(strings = "2.12.15")
    void aPlanInterruptedAfterAnyStepIsNoDeadEnd(String version) {
        for (String word :
                List.of("recover", "restore", "restore-same-names", "return", "replace", "readmit", "purge")) {
            PlannedScenario scenario = PlannedScenario.of(word, version);
            World world = scenario.start();
            for (Step step : scenario.plan().steps()) {
                world = AfterRecovery.after(world, step.action());
                if (word.equals("restore-same-names")
                        && step.id().text().equals("start-us_1")
                        && version.equals("2.10.27")) {
                    continue; // one peer of a stream is back and empty; a snapshot cannot show that no replica is left
                }
                World interrupted =
                        AfterRecovery.withInitialProcessIds(PlannedScenario.counting(world, scenario.topology()));
                walk(interrupted, scenario.topology(), List.of(), word + " after " + step.id());
            }
        }
        assertThat(String.join("\n", problems)).isEmpty();
    }

    /** A lost server returned in the place of its stand-in, and was stopped again. */
    @Test
    void aStoppedStandInIsNoDeadEnd() {
        var gone = new StopServer(new ServerName("us_3"), Role.STAND_IN);
        World start = AfterRecovery.after(AfterRecovery.recovered("2.12.15"), gone);
        World counted = PlannedScenario.counting(start, LostSite.RICH);
        assertThat(recommend(LostSite.RICH, AfterRecovery.observe(counted)))
                .isInstanceOf(Recommendation.Proposal.class);
        walk(counted, LostSite.RICH, List.of(), "recover");
        assertThat(String.join("\n", problems)).isEmpty();
    }

    /** A removed server ran again for a minute, became a member, and is away since (2.10.27). */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.3"})
    void aRemovedServerThatRejoinedAndStoppedIsNoDeadEnd(String version) {
        World world = AfterRecovery.recovered(version);
        var peers = new TreeSet<>(world.meta().peers());
        peers.add(new ServerName("us_2"));
        var meta = new Meta(
                peers,
                peers.size(),
                world.meta().peersWithLog(),
                world.meta().loweredQuorums(),
                world.meta().wasRescued(),
                world.meta().leader());
        var removed = new TreeSet<>(world.removed());
        removed.removeAll(peers);
        World start = Worlds.world(
                world.uniquePrefix(),
                world.nodes(),
                world.standbys(),
                meta,
                world.streams(),
                world.unreachableSites(),
                world.attested(),
                removed);

        walk(start, LostSite.RICH, List.of(), "recover");
        assertThat(String.join("\n", problems)).isEmpty();
    }

    /** No snapshot may lead to an unsafe plan either, for which the verifier throws. */
    @Test
    void everyRefusalOfAnOddSnapshotHasARemedy() {
        assertRefusalsHaveRemedies(1, SAMPLED_SEEDS);
    }

    @Test
    @Tag("exhaustive")
    void everyRefusalOfManyMoreOddSnapshotsHasARemedy() {
        assertRefusalsHaveRemedies(SAMPLED_SEEDS + 1, 1500);
    }

    private void assertRefusalsHaveRemedies(long firstSeed, long lastSeed) {
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            ClusterSnapshot odd = OddSnapshotsTest.odd(seed);
            if (SnapshotConsistency.findContradiction(odd).isEmpty()
                    && recommend(LostSite.RICH, odd) instanceof PlanResult.Refused refused) {
                for (Refusal r : refused.reasons()) {
                    if (r.remedy().isEmpty()) {
                        problems.add("seed " + seed + ": " + r.problem());
                    }
                }
            }
        }
        assertThat(String.join("\n", problems)).isEmpty();
    }

    /** A stream that has not heard of its origin, although that has a leader, gets another leader (2.15.1). */
    @Test
    void aStalledMirrorIsResumed() {
        var copy = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        copy.origins.add(new StreamState.Origin("foo", 0, Duration.ofSeconds(153), null));
        var world = ClusterFixture.healthy().with("copy", copy);

        assertThat(recommend(LostSite.RICH, world.snapshot()))
                .isInstanceOfSatisfying(
                        Recommendation.Proposal.class,
                        proposal -> assertThat(LostSite.ids(proposal.plan())).contains("resume-APP-foo"));
    }

    /** A replica was removed while no other server could take its place; nats-server never adds one later (2.14.10). */
    @Test
    void aStreamThatLacksAPeerIsRescaled() {
        var world = ClusterFixture.healthy().with("short", new ClusterFixture.Stream("emea_1", "us_1"));

        assertThat(recommend(LostSite.RICH, world.snapshot()))
                .isInstanceOfSatisfying(
                        Recommendation.Proposal.class,
                        proposal -> assertThat(LostSite.ids(proposal.plan()))
                                .contains("scale-APP-short", "scale-APP-short~2"));
    }

    /** A site is lost while another one moves: the servers that are to leave still run, and hold the streams. */
    @Test
    void aSiteLostDuringAChangeCanBeRecovered() {
        var world = ClusterFixture.healthy()
                .joined("emea_7")
                .joined("emea_8")
                .joined("emea_9")
                .killed("us_1", "us_2", "us_3");

        assertThat(recommend(LostSite.RICH, world.snapshot()))
                .isInstanceOfSatisfying(
                        Recommendation.LossQuestion.class,
                        question -> assertThat(question.ifLost()).isInstanceOf(PlanResult.Planned.class));
    }

    private void walk(World world, ResolvedTopology topology, List<World> before, String route) {
        if (before.contains(world)) {
            problems.add("in a circle: " + route);
            return;
        }
        if (!visited.add(world)) {
            return;
        }
        var path = new ArrayList<>(before);
        path.add(world);
        Recommendation recommendation = recommend(topology, AfterRecovery.observe(world));
        if (recommendation instanceof PlanResult.Refused) {
            recommendation = recommend(topology, AfterRecovery.observeLater(world));
        }
        if (recommendation instanceof Recommendation.Proposal proposal) {
            applyAndContinue(world, proposal.plan(), topology, path, route);
        } else if (recommendation instanceof Recommendation.LossQuestion question) {
            int answers = 0;
            for (PlanResult answer : List.of(question.ifLost(), question.ifAway())) {
                if (answer instanceof PlanResult.Planned planned) {
                    answers++;
                    applyAndContinue(world, planned.plan(), topology, path, route);
                }
            }
            if (answers == 0) {
                problems.add("no answer: " + route + " " + question);
            }
        } else if (recommendation instanceof PlanResult.Refused refused && isRefusedForLostStream(refused, world)) {
            var deletion = new DeleteStream(findLostStream(world).orElseThrow(), List.of());
            walk(AfterRecovery.after(world, deletion), topology, path, route + " > delete " + deletion.stream());
        } else if (recommendation instanceof PlanResult.Refused refused && !needsOperator(refused)) {
            problems.add("refused: " + route + "\n    "
                    + refused.reasons().stream()
                            .map(r -> r.reason() + " " + r.problem() + " " + r.remedy())
                            .collect(Collectors.joining("\n    ")));
        }
    }

    /** Such a refusal tells the operator to delete the stream. */
    private static boolean isRefusedForLostStream(PlanResult.Refused refused, World world) {
        return findLostStream(world).isPresent()
                && refused.reasons().stream()
                        .allMatch(refusal -> refusal.remedy().contains("or delete it"));
    }

    private static Optional<StreamId> findLostStream(World world) {
        return world.streams().values().stream()
                .filter(stream -> Collections.disjoint(
                        stream.peers().keySet(), world.meta().peers()))
                .map(StreamGroup::id)
                .findFirst();
    }

    private static boolean needsOperator(PlanResult.Refused refused) {
        return refused.reasons().stream().map(Refusal::reason).allMatch(NEEDS_OPERATOR::contains);
    }

    private static ResolvedTopology about(ResolvedTopology topology, Plan plan) {
        return plan.scenario().site() == null
                ? topology
                : FailureScope.regroup(topology, plan.scenario().site());
    }

    private void applyAndContinue(World world, Plan plan, ResolvedTopology topology, List<World> path, String route) {
        List<String> violations =
                Simulator.prove(World.of(AfterRecovery.observe(world), about(topology, plan)), plan)
                        .violations()
                        .stream()
                        .map(v -> v.toString())
                        .toList();
        if (!violations.isEmpty()) {
            problems.add("broken: " + route + " > "
                    + String.join(" ", plan.scenario().words()) + " " + violations);
            return;
        }
        World after;
        try {
            after = AfterRecovery.withInitialProcessIds(AfterRecovery.after(world, plan));
        } catch (AssertionError e) {
            problems.add(
                    "stuck: " + route + " > " + String.join(" ", plan.scenario().words()) + " " + LostSite.ids(plan)
                            + String.valueOf(e.getMessage()).substring(0, 160));
            return;
        }
        walk(
                PlannedScenario.counting(after, topology),
                topology,
                path,
                route + " > " + String.join(" ", plan.scenario().words())
                        + (plan.scenario().word().equals("converge") ? LostSite.ids(plan) : ""));
    }

    private static Recommendation recommend(ResolvedTopology topology, ClusterSnapshot observed) {
        ClusterSnapshot snapshot = AfterRecovery.withDeclaredSettings(topology, observed);
        var input = new PlanInput(topology, LostSite.SOURCE, snapshot, "sha256:s", null);
        return new ScenarioSelector(
                        input,
                        RecommendationConvergenceTest::proved,
                        lost -> proved(
                                input, LostSite.change(List.of(), List.of()).withLostServers(lost)),
                        Set.of())
                .decide()
                .recommendation();
    }

    /** An unsafe plan throws, and so fails the test. */
    private static PlanResult proved(PlanInput input, Scenario scenario) {
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }
}
