package io.stretchc.recovery.plan.builder;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.assessment.Guidance;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With three sites, plans leave no site with the quorum of a stream, and {@code verify} reports one that has it. */
final class QuorumSpreaderTest {
    private static final Scenario CHANGE = LostSite.change(List.of(), List.of());
    private static final StreamId STREAM = new StreamId("APP", "s");
    private static final String DECLARED = "streams: [{ name: s, account: APP, replicas: %d, placement: any }]\n";

    @ParameterizedTest
    @CsvSource({"3 1 1, 3", "4 2 1, 5", "3 1 1, 4"})
    void verifyAndPlanActOnExactlyTheStreamsWithAQuorumInOneSite(String sizes, int replicas) {
        ResolvedTopology topology = topology(sizes, "");
        assertThat(subsets(names(topology), replicas)).allSatisfy(peers -> {
            ClusterFixture world = withStream(topology, peers);
            PlanResult result = planWithoutCredentials(topology, world, CHANGE);

            assertThat(isReported(topology, world)).isEqualTo(hasQuorumInOneSite(peers));
            if (hasQuorumInOneSite(peers)) {
                assertThat(possibleResults(topology, peers, LostSite.planned(result)))
                        .noneMatch(QuorumSpreaderTest::hasQuorumInOneSite);
            } else {
                assertThat(result).isInstanceOf(PlanResult.NothingToDo.class);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"3 2 2, 3", "4 2 1, 5", "2 1 1 1, 3"})
    void aNewStreamIsSpreadWhicheverPeersItGets(String sizes, int replicas) {
        ResolvedTopology topology = topology(sizes, DECLARED.formatted(replicas));

        Plan plan = plan(topology, ClusterFixture.of(topology), CHANGE);

        assertSpreadsAnyPeers(topology, plan, replicas);
    }

    @Test
    void theLeaderOfANewStreamMovesToItsPreferredSiteLast() {
        ResolvedTopology topology = topology("2 2 1", DECLARED.formatted(3));

        assertThat(LostSite.ids(plan(topology, ClusterFixture.of(topology), CHANGE)))
                .containsSubsequence("create-APP-s", "shift-APP-s~4", "lead-APP-s", "verify");
    }

    @Test
    void aStreamThatIsScaledUpIsSpread() {
        ResolvedTopology topology = topology("2 2 1", DECLARED.formatted(3));
        ClusterFixture world = withStream(topology, List.of("a1"));
        world.stream("s").placement = List.of("p:any");

        assertSpreadsAnyPeers(topology, plan(topology, world, CHANGE), 3);
    }

    @Test
    void aStreamThatLeavesARetiredServerIsSpread() {
        ResolvedTopology topology = topology("2 2 1", "");
        ClusterFixture world = withStream(topology("3 2 1", ""), List.of("a3", "b1", "c1"));

        assertSpreadsAnyPeers(topology, LostSite.planned(planWithoutCredentials(topology, world, CHANGE)), 3);
    }

    @Test
    void aServerInAThirdSiteGetsAReplica() {
        ResolvedTopology topology = topology("2 2 1", "");
        List<String> peers = List.of("a1", "a2", "b1");

        Plan plan = plan(topology, withStream(topology("2 2", ""), peers), CHANGE);

        assertThat(possibleResults(topology, peers, plan)).allMatch(result -> result.contains("c1"));
    }

    @Test
    void aFailbackSpreadsAStreamWithoutAPlacement() {
        ResolvedTopology topology = topology("2 2 1", "");
        List<String> peers = List.of("a1", "a2", "b1");
        ClusterFixture world = withStream(topology("2 2", ""), peers);
        var failback = new Scenario.Readmit(List.of(new ServerName("c1")), /* keepStores= */ false);

        Plan plan = LostSite.planned(planWithoutCredentials(topology, world, failback));

        assertThat(possibleResults(topology, peers, plan)).allMatch(result -> result.contains("c1"));
    }

    @Test
    void aFailbackUnderNewNamesSpreadsToTheReplacement() {
        ResolvedTopology topology = topology("2 2 1", "");
        ClusterFixture world = withStream(topology("2 2", ""), List.of("a1", "a2", "b1"));

        Plan plan = LostSite.planned(planWithoutCredentials(topology, world, new Scenario.Restore(new SiteName("c"))));

        assertThat(plan.steps())
                .extracting(Step::action)
                .contains(new MoveReplica(
                        STREAM, List.of(new ServerName("a1"), new ServerName("a2")), 1, List.of("dc:c")));
    }

    @ParameterizedTest
    @CsvSource({"2 2 1, a1 c1 b1, true", "2 2 1, a1 c1 b1, false", "3 3, a1 a2 b1, true", "3 3, a1 a2 b1, false"})
    void aLostServerIsReplacedAlthoughAnotherSiteCouldGetItsReplica(String sizes, String peers, boolean credentials) {
        ResolvedTopology topology = topology(sizes, "");
        List<String> before = List.of(peers.split(" ", -1));
        ClusterFixture world = withStream(topology, before).killed("b1");
        var replace = new Scenario.Replace(new ServerName("b1"), null);

        Plan plan = credentials
                ? plan(topology, world, replace)
                : LostSite.planned(planWithoutCredentials(topology, world, replace));

        String spareOfSiteA = before.contains("a2") ? "a3" : "a2";
        List<String> misplaced = List.of(before.get(0), before.get(1), spareOfSiteA);
        assertThat(possibleResults(topology, misplaced, plan))
                .allMatch(result -> result.stream().anyMatch(peer -> peer.startsWith("b")));
    }

    @Test
    void aDrainMovesTheReplicaOfTheDrainedServer() {
        ResolvedTopology topology = topology("2 2 1", "");
        List<String> peers = List.of("a1", "a2", "b1");

        Plan plan = plan(topology, withStream(topology, peers), new Scenario.Evacuate(List.of(new ServerName("a2"))));

        assertThat(possibleResults(topology, peers, plan)).containsExactly(List.of("a1", "b1", "c1"));
    }

    @Test
    void aSiteCanBeDrainedIfOnlyTheOtherSitesTogetherCanHoldAStream() {
        ResolvedTopology topology = topologyWithoutPlacements("2 2 1");
        List<String> peers = List.of("a1", "a2", "b1");
        var drain = new Scenario.Evacuate(List.of(new ServerName("a1"), new ServerName("a2")));

        Plan plan = plan(topology, withStream(topology, peers), drain);

        assertThat(plan.steps())
                .anyMatch(step ->
                        STREAM.equals(step.action().stream()) && step.action().is(Trait.CHANGES_REPLICAS));
    }

    @Test
    void rebalancesAndUpgradesSpreadToo() {
        ResolvedTopology topology = topology("2 2 1", "");
        List<String> peers = List.of("a1", "a2", "b1");
        var upgrade = new Scenario.Upgrade(ServerVersion.parse("2.14.11").orElseThrow(), /* direct= */ false);

        assertThat(List.of(new Scenario.Rebalance(), upgrade))
                .allSatisfy(scenario -> assertThat(
                                possibleResults(topology, peers, plan(topology, withStream(topology, peers), scenario)))
                        .noneMatch(QuorumSpreaderTest::hasQuorumInOneSite));
    }

    @Test
    void nothingChangesIfThePlacementMatchesTwoSites() {
        ResolvedTopology topology = topology("2 2 1", "");
        ClusterFixture world = withStream(topology, List.of("a1", "a2", "b1"));
        world.stream("s").placement = List.of("!dc:c");

        assertThat(isReported(topology, world)).isFalse();
        assertThat(planWithoutCredentials(topology, world, CHANGE)).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @ParameterizedTest
    @CsvSource({"59, false, false", "60, true, false", "599, true, false", "600, true, true"})
    void aNewUndeclaredStreamHasAGracePeriod(int ageSeconds, boolean isTakenAlong, boolean isDue) {
        ResolvedTopology topology = topology("2 2 1", "");
        ClusterFixture world = withStreamOfAge(topology, ageSeconds);
        ResolvedTopology changed = topology("2 2 1", "streams: [{ name: other, account: APP, replicas: 1 }]\n");

        assertThat(isReported(topology, world)).isEqualTo(isDue);
        assertThat(planWithoutCredentials(topology, world, CHANGE) instanceof PlanResult.Planned)
                .isEqualTo(isDue);
        assertThat(movesTheStream(plan(changed, world, CHANGE))).isEqualTo(isTakenAlong);
        assertThat(movesTheStream(plan(topology, world, new Scenario.Rebalance())))
                .isTrue();
    }

    @Test
    void aDeclaredStreamHasNoGracePeriod() {
        ResolvedTopology topology = topology("2 2 1", DECLARED.formatted(3));
        ClusterFixture world = withStreamOfAge(topology, 1);
        world.stream("s").placement = List.of("p:any");

        assertThat(isReported(topology, world)).isTrue();
        assertThat(movesTheStream(plan(topology, world, CHANGE))).isTrue();
    }

    @Test
    void aChangeAlsoDropsTheFormerPeerOfAStreamWithoutCredentials() {
        ClusterFixture world = withStream(topology("3 2 1", ""), List.of("a1", "b1", "c1"));
        ResolvedTopology withoutA3 = topology("2 2 1", "");
        assertThat(movesTheStream(LostSite.planned(planWithoutCredentials(withoutA3, world, CHANGE))))
                .isFalse();

        world.stream("s").enlargedGroups = List.of(new EnlargedGroup("", 4));

        assertThat(movesTheStream(LostSite.planned(planWithoutCredentials(withoutA3, world, CHANGE))))
                .isTrue();
    }

    private static ClusterFixture withStreamOfAge(ResolvedTopology topology, int seconds) {
        Instant now = Instant.parse("2026-01-01T12:00:00Z");
        ClusterFixture world = withStream(topology, List.of("a1", "a2", "b1")).withClock("a1", now);
        world.stream("s").created = now.minusSeconds(seconds);
        return world;
    }

    private static boolean movesTheStream(Plan plan) {
        return plan.steps().stream()
                .anyMatch(step -> step.action() instanceof MoveReplica move
                        && move.stream().equals(STREAM));
    }

    @Test
    void statusWarnsOfAQuorumInOneSite() {
        ResolvedTopology topology = topology("2 2 1", "");
        ClusterSnapshot snapshot =
                withStream(topology, List.of("a1", "a2", "b1")).snapshot();

        ClusterStatus status =
                StatusReader.read(topology, Survey.of(topology, snapshot), null, "t.yaml", Guidance.of(List.of()));

        assertThat(status.streamProblems()).extracting(Problem::kind).containsExactly(ProblemKind.QUORUM_IN_ONE_SITE);
    }

    @Test
    void aPlanSaysWhenTheOtherSiteHasNoRoom() {
        ResolvedTopology topology = topology("2 2 1", "");
        ClusterFixture world = withStream(topology, List.of("a1", "a2", "b1"));
        world.server("c1").limit = 1;

        assertThat(LostSite.nothingToDo(planWithoutCredentials(topology, world, CHANGE)))
                .contains("`APP/s`");
    }

    private static void assertSpreadsAnyPeers(ResolvedTopology topology, Plan plan, int replicas) {
        assertThat(subsets(names(topology), replicas)).allSatisfy(peers -> {
            Set<List<String>> results = possibleResults(topology, peers, plan);
            assertThat(results).noneMatch(QuorumSpreaderTest::hasQuorumInOneSite);
            if (!hasQuorumInOneSite(peers)) {
                assertThat(results).containsExactly(peers);
            }
        });
    }

    /** Follows the spreading moves of a plan with every choice that the executor and the meta leader have. */
    private static Set<List<String>> possibleResults(ResolvedTopology topology, List<String> start, Plan plan) {
        Set<List<String>> states = Set.of(start);
        for (Step step : plan.steps()) {
            if (step.action() instanceof MoveReplica move && move.stream().equals(STREAM)) {
                states = states.stream()
                        .flatMap(peers -> isDone(topology, peers, step)
                                ? Stream.of(peers)
                                : resultsOfMove(topology, peers, move, step).stream())
                        .collect(Collectors.toSet());
            }
        }
        return states;
    }

    private static List<List<String>> resultsOfMove(
            ResolvedTopology topology, List<String> peers, MoveReplica move, Step step) {
        var results = new ArrayList<List<String>>();
        for (ServerName source : move.sources()) {
            for (ServerModel server : topology.backbone().servers()) {
                String destination = server.name().text();
                if (peers.contains(source.text())
                        && !peers.contains(destination)
                        && Tag.matches(server.tags(), move.tags())) {
                    results.add(peers.stream()
                            .map(peer -> peer.equals(source.text()) ? destination : peer)
                            .sorted()
                            .toList());
                }
            }
        }
        assertThat(results).isNotEmpty().allMatch(result -> isDone(topology, result, step));
        return results;
    }

    private static boolean isDone(ResolvedTopology topology, List<String> peers, Step step) {
        ClusterSnapshot snapshot = withStream(topology, peers).snapshot();
        return step.after().stream().allMatch(condition -> condition.holds(snapshot));
    }

    private static boolean hasQuorumInOneSite(List<String> peers) {
        return peers.stream().collect(Collectors.groupingBy(peer -> peer.charAt(0))).values().stream()
                .anyMatch(inSite -> 2 * inSite.size() > peers.size());
    }

    private static boolean isReported(ResolvedTopology topology, ClusterFixture world) {
        var context = new CheckContext(topology, world.snapshot(), null, null, ConfigComparison.UNKNOWN);
        return HealthChecks.evaluateInvariants(context).stream()
                .anyMatch(finding -> finding.invariant() == Invariant.IV213 && finding.verdict() == Verdict.BROKEN);
    }

    private static Plan plan(ResolvedTopology topology, ClusterFixture world, Scenario scenario) {
        return LostSite.planned(Tenants.result(input(topology, world), scenario));
    }

    private static PlanResult planWithoutCredentials(
            ResolvedTopology topology, ClusterFixture world, Scenario scenario) {
        return Tenants.result(input(topology, world).withoutCredentialsFor(new TreeSet<>(Set.of("APP"))), scenario);
    }

    private static PlanInput input(ResolvedTopology topology, ClusterFixture world) {
        return new PlanInput(topology, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
    }

    private static ClusterFixture withStream(ResolvedTopology topology, List<String> peers) {
        var stream = new ClusterFixture.Stream(
                peers.get(0), peers.subList(1, peers.size()).toArray(String[]::new));
        stream.replicas = peers.size();
        stream.placement = List.of();
        return ClusterFixture.of(topology).with(STREAM.name(), stream);
    }

    /** Returns a topology with so many servers in the sites a, b, c and so on. */
    private static ResolvedTopology topology(String sizes, String streams) {
        return Topologies.resolve(topologyText(sizes, streams));
    }

    private static ResolvedTopology topologyWithoutPlacements(String sizes) {
        return Topologies.resolve(topologyText(sizes, "").replaceFirst("placements: .*\n", ""));
    }

    private static String topologyText(String sizes, String streams) {
        var text = new StringBuilder("""
                format: 1
                cluster: { name: STRETCH, domain: hub, server_version: 2.12.15 }
                defaults: { tags: ["p:any"] }
                placements: [{ name: any, tags: ["p:any"], preferred_site: b }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
                  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
                sites:
                """);
        char site = 'a';
        for (String size : sizes.split(" ", -1)) {
            text.append("  - name: %s\n    dc: %s\n    replacements: 1\n    servers:\n".formatted(site, site));
            for (int number = 1; number <= Integer.parseInt(size); number++) {
                String name = String.valueOf(site) + number;
                text.append("      - { name: %s, host: %s.example.com }\n".formatted(name, name));
            }
            site++;
        }
        return text + streams;
    }

    private static List<String> names(ResolvedTopology topology) {
        return topology.backbone().servers().stream()
                .map(server -> server.name().text())
                .sorted()
                .toList();
    }

    private static List<List<String>> subsets(List<String> names, int size) {
        if (size == 0) {
            return List.of(List.of());
        }
        var subsets = new ArrayList<List<String>>();
        for (int last = 0; last < names.size(); last++) {
            for (List<String> rest : subsets(names.subList(0, last), size - 1)) {
                subsets.add(Lists.concat(rest, List.of(names.get(last))));
            }
        }
        return subsets;
    }
}
