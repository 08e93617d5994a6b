package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded clusters of undeclared streams, with and without credentials. The simulator must prove every plan. */
@Tag("slow")
class RandomTenantsTest {
    private static final int STREAMS = 10;
    private static final List<List<String>> PLACEMENTS =
            List.of(List.of(), List.of(), List.of("ha:1"), List.of("ha:2"), List.of("dc:2"));
    private static final List<String> VERSIONS = List.of("2.9.10", "2.10.27", "2.12.8", "2.12.15", "2.15.4");

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void streamsThatCanSpanSitesDoSoAfterTheFailback(int seed) {
        ClusterFixture seen = randomCluster(seed).killed("us_1", "us_2", "us_3").leaderless();
        Plan failover = Tenants.plan(seen, new Scenario.Recover(Tenants.US));
        var recovered = AfterRecovery.after(simulated(seen), failover);

        Plan failback = LostSite.planned(
                Tenants.result(Tenants.input(AfterRecovery.observe(recovered)), new Scenario.Restore(Tenants.US)));

        var restored = AfterRecovery.after(PlannedScenario.counting(recovered, LostSite.RICH), failback);
        assertThat(restored.streams().values())
                .filteredOn(stream -> stream.replicas() > 1 && !stream.tags().contains("dc:2"))
                .filteredOn(stream -> !failback.streamsLeftToOwners().containsKey(stream.id()))
                .isNotEmpty()
                .allSatisfy(
                        stream -> assertThat(sitesOf(stream)).as("%s", stream).hasSize(2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDrainNeedsNoOtherCredentials(int seed) {
        var drain =
                new Scenario.Evacuate(List.of(new ServerName("us_1"), new ServerName(seed % 2 == 0 ? "us_2" : "us_3")));

        assertThat(Tenants.plan(randomCluster(seed), drain).steps())
                .noneMatch(step -> step.action().requiredAccount().equals(Optional.of(Tenants.SHOP)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aSecondRebalanceMovesNoReplica(int seed) {
        ClusterFixture seen = randomCluster(seed);
        Plan first = Tenants.plan(seen, new Scenario.Rebalance());

        PlanResult second = Tenants.result(
                Tenants.input(AfterRecovery.observe(AfterRecovery.after(simulated(seen), first))),
                new Scenario.Rebalance());

        List<Step> steps =
                second instanceof PlanResult.Planned planned ? planned.plan().steps() : List.of();
        assertThat(steps).noneMatch(step -> step.action().is(Trait.CHANGES_REPLICAS));
    }

    private static io.stretchc.recovery.simulate.World simulated(ClusterFixture seen) {
        return World.of(seen.snapshot(), LostSite.RICH);
    }

    private static Set<String> sitesOf(StreamGroup stream) {
        return stream.peers().keySet().stream()
                .map(peer -> peer.text().substring(0, 2))
                .collect(Collectors.toSet());
    }

    /** Every stream has a replica in {@code emea}, and one is confined to it. */
    private static ClusterFixture randomCluster(int seed) {
        var random = new Random(seed);
        ClusterFixture world = Tenants.healthy(VERSIONS.get(seed % VERSIONS.size()));
        Tenants.add(world, "confined", "emea_1", "emea_2", "emea_3");
        for (int i = 0; i < STREAMS; i++) {
            List<String> tags = PLACEMENTS.get(random.nextInt(PLACEMENTS.size()));
            var servers =
                    new ArrayList<>(ServerModel.names(LostSite.RICH.backbone().votersMatching(tags)));
            Collections.shuffle(servers, random);
            int replicas = Math.min(servers.size(), List.of(1, 2, 3, 3, 5).get(random.nextInt(5)));
            String[] peers =
                    servers.stream().limit(replicas).map(ServerName::text).toArray(String[]::new);
            if (Stream.of(peers).anyMatch(peer -> peer.startsWith("emea"))) {
                ClusterFixture.Stream stream = Tenants.add(world, "s" + i, peers);
                stream.placement = tags;
                stream.account = tags.isEmpty() && replicas < 5 && random.nextInt(4) == 0 ? "APP" : Tenants.SHOP;
            }
        }
        return world;
    }
}
