package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.SmallClusters;
import io.stretchc.recovery.plan.SmallClusters.Stream;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the failover from the site {@code a} of a cluster with 2 + 2 + 1 servers, whose meta group keeps its quorum. */
class ThreeSiteFailoverTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve("""
            format: 1
            cluster: { name: STRETCH, domain: hub }
            defaults: { host: 127.0.0.1, store_dir: "./data/{server}" }
            sites:
              - name: a
                servers:
                  - { name: a_1, tags: [spread, pair], ports: { client: 4001, cluster: 5001 } }
                  - { name: a_2, tags: [pair], ports: { client: 4002, cluster: 5002 } }
              - name: b
                servers:
                  - { name: b_1, tags: [spread], ports: { client: 4003, cluster: 5003 } }
                  - { name: b_2, ports: { client: 4004, cluster: 5004 } }
              - name: c
                servers:
                  - { name: c_1, tags: [spread, pair], ports: { client: 4005, cluster: 5005 } }
            placements:
              - { name: spread, tags: [spread] }
              - { name: pair, tags: [pair] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW } }] }
              - { name: APP, users: [{ user: app, password: { env: PW } }] }
              - { name: SHOP, users: [{ user: shop, password: { env: SHOP_PW } }] }
            streams:
              - { name: writable, account: APP, subjects: [writable], replicas: 3, placement: spread }
              - { name: blocked, account: APP, subjects: [blocked], replicas: 3, placement: pair }
            """);
    private static final Stream WRITABLE = new Stream("writable", 3, List.of("spread"), List.of("a_1", "b_1", "c_1"));
    private static final Stream BLOCKED = new Stream("blocked", 3, List.of("pair"), List.of("a_1", "a_2", "c_1"));
    private static final Stream TENANT = new Stream("tenant", 3, List.of(), List.of("a_1", "a_2", "b_1"));

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.14.11"})
    void lostServersAreReportedOfflineBeforeAStreamIsScaledDown(String version) {
        assertThat(LostSite.ids(plan(crash(version, WRITABLE, BLOCKED))))
                .containsSubsequence(
                        "attest-a", "report-offline", "scale-APP-blocked", "scale-APP-writable", "remove-a_1");
    }

    @Test
    void writableStreamsDoNotHoldUpTheRemovalsThatATenantNeeds() {
        assertThat(LostSite.ids(plan(crash("2.12.15", WRITABLE, BLOCKED, TENANT))))
                .containsSubsequence("scale-APP-blocked", "remove-a_1", "remove-a_2", "scale-APP-writable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void spareServersRestoreTheReplicasWhereverThePlanIsInterrupted(String version) {
        ClusterSnapshot crashed = crash(version, WRITABLE, BLOCKED);
        World world = World.of(crashed, TOPOLOGY);
        for (Step step : plan(crashed).steps()) {
            world = AfterRecovery.after(world, step.action());
            if (step.action().is(Trait.WAITS)) {
                World end = recover(AfterRecovery.observe(world)) instanceof PlanResult.Planned rest
                        ? AfterRecovery.after(world, rest.plan())
                        : world;
                assertThat(end.streams().values())
                        .as("after %s", step.id())
                        .allSatisfy(stream -> assertThat(stream.peers().keySet())
                                .extracting(ServerName::text)
                                .containsExactly("b_1", "b_2", "c_1"));
            }
        }
        assertThat(recover(AfterRecovery.observe(world))).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void aNewStreamIsCreatedOnSpareServersWhileFailedOver() {
        ClusterSnapshot crashed = crash("2.12.15", WRITABLE);
        ClusterSnapshot failedOver =
                AfterRecovery.observe(AfterRecovery.after(World.of(crashed, TOPOLOGY), plan(crashed)));
        Scenario change = LostSite.change(List.of(), List.of())
                .withLostServers(List.of(new ServerName("a_1"), new ServerName("a_2")));

        PlanResult result =
                Planner.plan(new PlanInput(TOPOLOGY, LostSite.SOURCE, failedOver, "sha256:s", null), change);

        assertThat(LostSite.planned(result).steps())
                .extracting(Step::action)
                .contains(new CreateStream(new StreamId("APP", "blocked"), 3, List.of()));
    }

    private static ClusterSnapshot crash(String version, Stream... streams) {
        ClusterSnapshot seen = SmallClusters.observe(
                TOPOLOGY,
                List.of(streams),
                new TreeSet<>(List.of("a_1", "a_2")),
                ServerVersion.parse(version).orElseThrow());
        return seen.with(
                seen.servers(),
                seen.meta(),
                seen.streams().stream().map(ThreeSiteFailoverTest::inItsAccount).toList());
    }

    private static StreamState inItsAccount(StreamState stream) {
        String account = stream.name().equals(TENANT.name()) ? "SHOP" : "APP";
        return new StreamState(account, stream.name(), stream.config(), stream.members(), List.of(), stream.live());
    }

    private static Plan plan(ClusterSnapshot snapshot) {
        Plan plan = LostSite.planned(recover(snapshot));
        assertThat(Simulator.prove(World.of(snapshot, TOPOLOGY), plan).violations())
                .isEmpty();
        return plan;
    }

    private static PlanResult recover(ClusterSnapshot snapshot) {
        var input = new PlanInput(TOPOLOGY, LostSite.SOURCE, snapshot, "sha256:s", null);
        return Planner.plan(
                input.withoutCredentialsFor(new TreeSet<>(List.of("SHOP"))), new Scenario.Recover(new SiteName("a")));
    }
}
