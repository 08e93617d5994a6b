package io.stretchc.change.survival;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Grouping;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.release.ServerFact;
import io.stretchc.render.MarkdownPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SurvivalTest {
    @ParameterizedTest
    @CsvSource({
        "6, 4, false, SURVIVES",
        "6, 3, false, NO_QUORUM",
        "3, 1, true, READ_ONLY",
        "3, 0, true, LOST",
        "1, 1, false, SURVIVES",
        "1, 0, false, LOST",
        "2, 1, false, NO_QUORUM",
        "5, 3, false, SURVIVES",
        "5, 2, false, NO_QUORUM"
    })
    void theOutcomeOfAGroupDependsOnItsQuorum(int size, int left, boolean direct, GroupOutcome outcome) {
        assertThat(GroupOutcome.of(size, size - left, left, direct)).isEqualTo(outcome);
    }

    @Test
    void aDeclaredStreamIsJudgedByItsWorstPossiblePlacement() {
        RaftGroup stream = new RaftGroup(
                RaftGroup.Kind.STREAM,
                "APP",
                "s",
                3,
                List.of(names("a1"), names("a2"), names("b1"), names("b2")),
                false);

        assertThat(stream.survivorsAtWorst(names("a1", "a2"))).isEqualTo(1);
        assertThat(stream.survivorsAtBest(names("a1", "a2"))).isEqualTo(2);
        assertThat(stream.isPlacementKnown()).isFalse();
    }

    @Test
    void serversThatShareAUniqueTagTakeOneReplica() {
        RaftGroup stream = new RaftGroup(
                RaftGroup.Kind.STREAM, "APP", "s", 2, List.of(names("a1", "a2"), names("b1", "b2")), false);

        assertThat(stream.survivorsAtWorst(names("a1", "a2"))).isEqualTo(1);
        assertThat(stream.survivorsAtWorst(names("a1"))).isEqualTo(1);
        assertThat(stream.survivorsAtBest(names("a1"))).isEqualTo(2);
    }

    @Test
    void theUniqueTagOfTheTopologyDefinesThePlacementSlots() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH);

        assertThat(new PlacementSlots(topology.backbone()).of("STRETCH", List.of("ha:1")))
                .containsExactlyInAnyOrder(names("us_1"), names("us_2"), names("emea_1"));
        assertThat(new PlacementSlots(topology.backbone()).of("STRETCH", List.of("unique:us_1")))
                .containsExactly(names("us_1"));
        assertThat(new PlacementSlots(topology.backbone()).of("STRETCH", List.of("nowhere")))
                .isEmpty();
    }

    @Test
    void theBreakingPointOfAGroupIsTheSmallestSetOfSitesThatStopsIt() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH);
        List<RaftGroup> groups = RaftGroups.declared(topology);

        List<SurvivalAnalysis.BreakingPoint> breaking =
                new SurvivalAnalysis(groups).breakingPoints(LossCase.ofSites(topology));
        SurvivalAnalysis.BreakingPoint meta = breaking.get(0);
        SurvivalAnalysis.BreakingPoint foo = breaking.get(1);

        assertThat(meta.servers()).isEqualTo(3);
        assertThat(meta.losses()).extracting(LossCase::sites).containsExactly(site("us"), site("emea"));
        assertThat(foo.servers()).isEqualTo(2);
        assertThat(foo.losses()).extracting(LossCase::sites).containsExactly(site("us"));
    }

    @Test
    void sitesThatAreHarmlessAloneAreTriedTogether() {
        var group = RaftGroup.onServers(RaftGroup.Kind.STREAM, "APP", "s", names("a", "b", "c"), false);
        List<LossCase> sites = Stream.of("a", "b", "c")
                .map(n -> new LossCase(site(n), Set.of(), names(n)))
                .toList();

        assertThat(new SurvivalAnalysis(List.of(group))
                        .breakingPoints(sites)
                        .get(0)
                        .losses())
                .extracting(l -> l.servers().toString())
                .containsExactly("[a, b]", "[a, c]", "[b, c]");
    }

    @Test
    void ofManySmallestSetsOnlyTheFirstAreListed() {
        List<ServerName> servers =
                IntStream.range(0, 100).mapToObj(i -> new ServerName("n" + i)).toList();
        var group = RaftGroup.onServers(RaftGroup.Kind.META, "", "", servers, false);
        List<LossCase> sites = servers.stream()
                .map(n -> new LossCase(site(n.text()), Set.of(), Set.of(n)))
                .toList();

        SurvivalAnalysis.BreakingPoint meta =
                new SurvivalAnalysis(List.of(group)).breakingPoints(sites).get(0);

        assertThat(meta.hasMoreLosses()).isTrue();
        assertThat(meta.losses()).hasSize(20).allMatch(loss -> loss.sites().size() == 50);
    }

    @Test
    void theSearchForStoppingLossesAgreesWithTryingEverySet() {
        var random = new Random(1);
        for (int round = 0; round < 300; round++) {
            List<ServerName> servers = IntStream.range(0, 12)
                    .mapToObj(i -> new ServerName("n" + i))
                    .toList();
            List<LossCase> sites = Grouping.byKey(servers, server -> random.nextInt(7)).stream()
                    .map(inSite -> new LossCase(site(inSite.get(0).text()), Set.of(), Set.copyOf(inSite)))
                    .toList();
            List<Set<ServerName>> slots =
                    Grouping.byKey(servers.subList(0, 1 + random.nextInt(12)), server -> random.nextInt(9)).stream()
                            .map(Set::copyOf)
                            .toList();
            var group = new RaftGroup(
                    RaftGroup.Kind.STREAM,
                    "APP",
                    "s",
                    1 + random.nextInt(9),
                    slots,
                    false,
                    Set.copyOf(servers.subList(0, random.nextInt(3))));
            List<LossCase> expected = IntStream.rangeClosed(1, sites.size())
                    .mapToObj(size -> Combinations.of(sites.size(), size)
                            .map(chosen -> LossCase.ofAll(
                                    IntStream.of(chosen).mapToObj(sites::get).toList()))
                            .filter(loss -> group.outcome(loss.servers()) != GroupOutcome.SURVIVES)
                            .toList())
                    .filter(found -> !found.isEmpty())
                    .findFirst()
                    .orElse(List.of());

            assertThat(StoppingLosses.find(group, sites, Integer.MAX_VALUE))
                    .as("%s in %s", group, sites)
                    .isEqualTo(expected);
        }
    }

    /** The count goes from set to set by small steps; here each set is judged by itself. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void failureCountsAgreeWithAnalysingEachCombination(long seed) {
        var random = new Random(seed);
        List<ServerName> servers = IntStream.range(0, 4 + random.nextInt(5))
                .mapToObj(i -> new ServerName("s" + i))
                .toList();
        List<RaftGroup> groups = groups(random, servers);
        var survival = new SurvivalAnalysis(groups);
        for (int count = 0; count <= servers.size(); count++) {
            List<SurvivalAnalysis.Effect> each = Combinations.of(servers.size(), count)
                    .map(set -> survival.effectOf(
                            LossCase.of(IntStream.of(set).mapToObj(servers::get).toList())))
                    .toList();
            ServerFailures all = survival.failures(servers, count);

            assertThat(all.sets()).isEqualTo(each.size()).isEqualTo(Combinations.count(servers.size(), count));
            assertThat(all.metaStops()).isEqualTo(count(each, e -> e.meta() != GroupOutcome.SURVIVES));
            assertThat(all.streamsStop())
                    .isEqualTo(count(each, e -> e.harmed().stream().anyMatch(g -> g.kind() == RaftGroup.Kind.STREAM)));
            assertThat(all.streamsLost())
                    .isEqualTo(count(each, e -> e.count(RaftGroup.Kind.STREAM, GroupOutcome.LOST) > 0));
            LossSeverity most = each.stream()
                    .map(SurvivalTest::severityOf)
                    .max(LossSeverity::compareTo)
                    .orElseThrow();
            LossCase worst = all.worst();
            assertThat(severityOf(survival.effectOf(worst == null ? LossCase.of(List.of()) : worst)))
                    .isEqualTo(most);
        }
    }

    private static LossSeverity severityOf(SurvivalAnalysis.Effect effect) {
        return new LossSeverity(
                effect.count(RaftGroup.Kind.STREAM, GroupOutcome.LOST),
                effect.meta(),
                effect.count(RaftGroup.Kind.STREAM, GroupOutcome.NO_QUORUM)
                        + effect.count(RaftGroup.Kind.STREAM, GroupOutcome.READ_ONLY),
                effect.count(RaftGroup.Kind.CONSUMER, GroupOutcome.LOST)
                        + effect.count(RaftGroup.Kind.CONSUMER, GroupOutcome.NO_QUORUM));
    }

    /** Streams of one kind are planned once: that must give the same number of steps and preview, or the same refusal. */
    @ParameterizedTest
    @ValueSource(strings = {"2.9.25", "2.10.27", "2.12.8", "2.12.15", "2.14.10", "2.15.3"})
    void aForecastFromRepresentativeStreamsCountsTheStepsOfTheFullPlan(String version) {
        var random = new Random(version.hashCode());
        var planned = new TreeSet<Boolean>();
        for (int run = 0; run < 20; run++) {
            ResolvedTopology topology = Topologies.resolve(manyStreams(version, random));
            var recovery = new RecoveryForecast(topology, new Plan.Source("t.yaml", ""), null);
            for (LossCase loss : LossCase.ofSites(topology)) {
                RecoveryForecast.Outline outlined = recovery.outline(loss);
                SurvivalTable.Recovery forecast = outlined.summary();
                PlanResult fullResult = recovery.plan(loss).orElseThrow();

                if (fullResult instanceof PlanResult.Planned plannedResult) {
                    assertThat(forecast.steps())
                            .isEqualTo(plannedResult.plan().steps().size());
                    assertThat(outlined.result())
                            .isInstanceOfSatisfying(
                                    PlanResult.Planned.class,
                                    outline -> assertThat(MarkdownPlan.foreseen(outline.plan()))
                                            .isEqualTo(MarkdownPlan.foreseen(plannedResult.plan())));
                } else if (fullResult instanceof PlanResult.Refused refused) {
                    assertThat(forecast.obstacle())
                            .isEqualTo(refused.reasons().get(0).problem());
                }
                planned.add(fullResult instanceof PlanResult.Planned);
            }
        }
        // A rescue needs no standby servers, so it is never refused here.
        boolean hasRescue =
                ServerFact.META_RESCUE.isTrueFor(ServerVersion.parse(version).orElseThrow());
        assertThat(planned).isEqualTo(hasRescue ? Set.of(true) : Set.of(false, true));
    }

    private static String manyStreams(String version, Random random) {
        var yaml = new StringBuilder("format: 1\ncluster: { name: C, server_version: " + version + " }\nsites:\n");
        int sites = 2 + random.nextInt(3);
        for (int i = 0; i < sites; i++) {
            yaml.append("  - name: s").append(i).append("\n    servers:\n");
            for (int n = 0; n < 1 + random.nextInt(4); n++) {
                yaml.append("      - { name: s%1$d_%2$d, host: h%1$d%2$d, tags: ['ha:%3$d']%4$s }\n"
                        .formatted(i, n, n % 2, random.nextInt(8) == 0 ? ", limits: { max_file_store: 3GB }" : ""));
            }
            if (random.nextInt(3) == 0) {
                yaml.append("    arbiters: [{ name: a%1$d, host: a%1$d }]\n".formatted(i));
            }
        }
        yaml.append("placements: [{ name: p0, tags: ['ha:0'] }, { name: p1, tags: ['ha:1'], fallbacks: [p0] }]\n");
        yaml.append("accounts: [{ name: A, users: [{ user: a, password: { env: P } }] }]\nstreams:\n");
        for (int i = 0; i < 3 + random.nextInt(20); i++) {
            yaml.append("  - { name: t%d, account: A, replicas: %d%s%s%s%s%s }\n"
                    .formatted(
                            i,
                            1 + random.nextInt(3),
                            List.of("", ", placement: p0", ", placement: p1").get(random.nextInt(3)),
                            i % 3 == 0 ? ", consumers: [{ name: c }]" : "",
                            random.nextInt(4) == 0 ? ", storage: memory" : "",
                            random.nextInt(6) == 0 ? ", max_bytes: 2GB" : "",
                            i > 0 && random.nextInt(6) == 0 ? ", sources: [{ name: t" + (i - 1) + " }]" : ""));
        }
        return yaml.toString();
    }

    private static long count(
            List<SurvivalAnalysis.Effect> effects, java.util.function.Predicate<SurvivalAnalysis.Effect> what) {
        return effects.stream().filter(what).count();
    }

    private static List<RaftGroup> groups(Random random, List<ServerName> servers) {
        var groups = new ArrayList<RaftGroup>();
        groups.add(RaftGroup.onServers(RaftGroup.Kind.META, "", "", servers, false));
        for (int i = 0; i < 12; i++) {
            var left = new ArrayList<>(servers);
            java.util.Collections.shuffle(left, random);
            var places = new ArrayList<Set<ServerName>>();
            while (!left.isEmpty()) {
                int size = Math.min(left.size(), 1 + random.nextInt(2));
                places.add(new TreeSet<>(left.subList(0, size)));
                left.subList(0, size).clear();
            }
            int replicas = 1 + random.nextInt(Math.min(5, places.size()));
            boolean placed = random.nextBoolean();
            groups.add(
                    placed
                            ? RaftGroup.onServers(
                                    random.nextBoolean() ? RaftGroup.Kind.STREAM : RaftGroup.Kind.CONSUMER,
                                    "APP",
                                    "g" + i,
                                    servers.subList(0, Math.min(replicas, servers.size())),
                                    random.nextBoolean())
                            : new RaftGroup(
                                    RaftGroup.Kind.STREAM, "APP", "g" + i, replicas, places, random.nextBoolean()));
        }
        return groups;
    }

    @Test
    void combinationsAreDistinctAndCountedWithoutOverflow() {
        assertThat(Combinations.of(6, 3).map(s -> IntStream.of(s).boxed().collect(Collectors.toSet())))
                .hasSize(20)
                .doesNotHaveDuplicates();
        assertThat(Combinations.of(3, 0)).hasSize(1);
        assertThat(Combinations.of(2, 3)).isEmpty();
        assertThat(Combinations.count(50, 3)).isEqualTo(19_600);
        assertThat(Combinations.count(1000, 500)).isEqualTo(Long.MAX_VALUE);
        assertThat(ServerFailures.isFeasible(1000, 3)).isFalse();
    }

    private static Set<ServerName> names(String... names) {
        return Stream.of(names).map(ServerName::new).collect(Collectors.toCollection(HashSet::new));
    }

    private static List<SiteName> site(String name) {
        return List.of(new SiteName(name));
    }
}
