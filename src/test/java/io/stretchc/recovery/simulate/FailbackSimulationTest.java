package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proves the failback of a site that is rebuilt under new names, and of one that returns with its data. */
class FailbackSimulationTest {
    private static final SiteName US = new SiteName("us");

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void aRestoreUnderNewNamesIsProvedOnEveryVersion(String version) {
        World lost = Worlds.walkthrough(version)
                .replacement("us", "us_1.1")
                .replacement("us", "us_2.1")
                .replacement("us", "us_3.1")
                .lose("us")
                .world();
        World start = worldAfter(lost, ReferencePlans.recover(lost, US).orElseThrow());
        List<ServerName> fresh = Worlds.names("us_1.1 us_2.1 us_3.1");
        var plan = new ArrayList<Action>();
        plan.add(new PreflightCheck(List.of()));
        fresh.forEach(s -> plan.add(new StartServer(s, Role.REPLACEMENT, US, true)));
        for (StreamGroup s : start.streams().values()) {
            String site = s.id().name().equals("r1em") ? "dc:emea" : "dc:us";
            List<ServerName> standIns = s.peers().keySet().stream()
                    .filter(n -> java.util.Objects.requireNonNull(start.nodes().get(n))
                                    .role()
                            == Role.STAND_IN)
                    .toList();
            if (s.tags().equals(List.of(site)) && !standIns.isEmpty()) {
                // an update that changes no tag moves nothing: one member after the other, or out and back
                for (ServerName standIn : s.replicas() > 1 ? standIns : List.<ServerName>of()) {
                    plan.add(BarePlans.remap(new StreamId(s.id().account(), s.id().name()), standIn));
                    plan.add(new AwaitStream(new StreamId(s.id().account(), s.id().name()), s.replicas(), 0));
                }
                if (s.replicas() > 1) {
                    continue;
                }
                plan.add(new MoveStream(new StreamId(s.id().account(), s.id().name()), List.of("dc:emea")));
                plan.add(new AwaitStream(new StreamId(s.id().account(), s.id().name()), s.replicas(), 0));
            }
            plan.add(new MoveStream(new StreamId(s.id().account(), s.id().name()), List.of(site)));
            plan.add(new AwaitStream(new StreamId(s.id().account(), s.id().name()), s.replicas(), 0));
        }
        plan.add(new MoveMetaLeader(fresh));
        for (ServerName peer : start.meta().peers()) {
            if (java.util.Objects.requireNonNull(start.nodes().get(peer)).role() == Role.STAND_IN) {
                plan.add(new RemovePeer(peer));
                plan.add(new StopServer(peer, Role.STAND_IN));
            }
        }
        plan.add(new MoveMetaLeader(fresh));
        plan.add(new MoveStreamLeader(new StreamId(Worlds.ACCOUNT, "foo"), fresh));
        plan.add(new VerifyCluster(null));

        assertThat(BarePlans.prove(start, plan, List.of(), new Scenario.Restore(US))
                        .violations())
                .as("%s", plan)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0"})
    void theReturnOfABridgedSiteIsProved(String version) {
        World start = bridged(version);

        assertThat(proveReturn(start).violations()).isEmpty();
    }

    /** 2.15.1 keeps a lowered quorum for five minutes even when all peers are back, so both halves could elect. */
    @Test
    void aSiteReturnsFromARescueOnlyAfterItLapsed() {
        World bridged = bridged("2.15.1");
        World lapsed = bridged.with(bridged.meta().withNaturalQuorum()).settled();

        assertThat(proveReturn(bridged).violations()).isNotEmpty().allMatch(v -> v.rule() == SafetyRule.SPLIT);
        assertThat(lapsed.meta().leader()).isNull();
        assertThat(proveReturn(lapsed).violations()).isEmpty();
    }

    private static World bridged(String version) {
        World lost = Worlds.walkthrough(version).lose("us").world();
        return worldAfter(lost, ReferencePlans.bridge(lost, US).orElseThrow());
    }

    private static Proof proveReturn(World start) {
        var plan = new ArrayList<Action>();
        plan.add(new PreflightCheck(List.of()));
        Worlds.names("us_1 us_2 us_3").forEach(s -> plan.add(new StartServer(s, Role.SERVER, US, false)));
        plan.add(new AwaitMetaLeader());
        for (StreamGroup s : start.streams().values()) {
            plan.add(new AwaitStream(new StreamId(s.id().account(), s.id().name()), s.replicas(), 0));
        }
        plan.add(new MoveMetaLeader(Worlds.names("emea_1 emea_2 emea_3")));
        for (Node node : start.nodes().values()) {
            if (node.role() == Role.ARBITER) {
                plan.add(new RemovePeer(node.name()));
                plan.add(new StopServer(node.name(), Role.ARBITER));
            }
        }
        plan.add(new VerifyCluster(null));
        return BarePlans.prove(start, plan, List.of(), new Scenario.Return(US));
    }

    private static World worldAfter(World world, List<Action> plan) {
        World now = world;
        for (Action action : plan) {
            now = ActionEffects.apply(action, now).world();
        }
        return now;
    }
}
