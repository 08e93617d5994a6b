package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.simulate.Violations.causedBy;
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
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Each test removes steps from a safe plan, or adds some, so that it ends in the wrong state. */
class EndStateCheckTest {
    private static final SiteName US = new SiteName("us");
    private static final Scenario RECOVER = new Scenario.Recover(US);
    private static final Scenario BRIDGE = new Scenario.Bridge(US);
    private static final Scenario RETURN = new Scenario.Return(US);

    @Test
    void aReturnThatKeepsTheArbiterViolatesEnd() {
        assertViolatesEnd(
                bridged(),
                without(rejoinPlan(), a -> a instanceof RemovePeer || a instanceof StopServer),
                RETURN,
                causedBy(ViolationCause.STANDBY_REMAINS, "arb_1"));
    }

    @Test
    void aReturnThatLeavesARemovedServerRunningViolatesEnd() {
        assertViolatesEnd(
                bridged(),
                without(rejoinPlan(), a -> a instanceof StopServer),
                RETURN,
                causedBy(ViolationCause.REMOVED_SERVER_RUNS, "arb_1"));
    }

    @Test
    void aReturnThatDoesNotStartAServerViolatesEnd() {
        assertViolatesEnd(
                bridged(),
                without(rejoinPlan(), a -> a instanceof AwaitStream || starts(a, "us_3")),
                RETURN,
                causedBy(ViolationCause.DEAD_PEER_REMAINS, "us_3"));
    }

    @Test
    void aReturnThatLeavesAStreamUnderReplicatedViolatesEnd() {
        List<Action> plan = without(rejoinPlan(), a -> a instanceof AwaitStream || starts(a, "us_1"));

        assertViolatesEnd(bridged(), plan, RETURN, causedBy(ViolationCause.DEAD_PEER_REMAINS, "us_1"));
        assertViolatesEnd(bridged(), plan, RETURN, causedBy(ViolationCause.STREAM_UNDER_REPLICATED, "foo"));
    }

    @Test
    void aRecoveryThatLeavesTheQuorumLoweredViolatesEnd() {
        World lost = Worlds.walkthrough("2.15.1").lose("us").world();
        List<Action> plan = without(
                ReferencePlans.recover(lost, US).orElseThrow(),
                a -> a instanceof RemovePeer
                        || a instanceof MoveStream
                        || a instanceof AwaitStream
                        || a instanceof RecreateStream);

        assertViolatesEnd(lost, plan, RECOVER, causedBy(ViolationCause.QUORUM_STILL_LOWERED));
    }

    @Test
    void aBridgeThatDoesNotAwaitAMetaLeaderViolatesEnd() {
        World lost = Worlds.walkthrough("2.10.27").lose("us").world();
        List<Action> plan = without(ReferencePlans.bridge(lost, US).orElseThrow(), a -> a instanceof AwaitMetaLeader);

        assertViolatesEnd(lost, plan, BRIDGE, causedBy(ViolationCause.ENDS_WITHOUT_META_LEADER));
    }

    @Test
    void aBridgeThatRemovesAPeerViolatesEnd() {
        World lost = Worlds.walkthrough("2.10.27").lose("us").world();
        var plan = new ArrayList<>(ReferencePlans.bridge(lost, US).orElseThrow());
        plan.add(new RemovePeer(new ServerName("us_1")));

        assertViolatesEnd(lost, plan, BRIDGE, causedBy(ViolationCause.PEER_LOST, "us_1"));
    }

    @Test
    void aBridgeThatCostsAStreamItsQuorumViolatesEnd() {
        World lost = Worlds.walkthrough("2.10.27").lose("us").world();
        var plan = new ArrayList<>(ReferencePlans.bridge(lost, US).orElseThrow());
        plan.add(new StopServer(new ServerName("emea_2"), Role.SERVER));

        assertViolatesEnd(lost, plan, BRIDGE, causedBy(ViolationCause.STREAM_NO_LONGER_WRITABLE));
    }

    @Test
    void aRestoreThatKeepsTheStandInsViolatesEnd() {
        World lost = Worlds.walkthrough("2.12.15").lose("us").world();
        World recovered = worldAfter(lost, ReferencePlans.recover(lost, US).orElseThrow());
        List<Action> plan = List.of(new PreflightCheck(List.of()), new VerifyCluster(null));

        assertViolatesEnd(recovered, plan, new Scenario.Restore(US), causedBy(ViolationCause.STANDBY_REMAINS, "us_1"));
    }

    @Test
    void aLaggingReplicaViolatesEndOnlyIfThePlanChangesItsStream() {
        World healthy = Worlds.walkthrough("2.10.27").world();
        List<Action> plan = List.of(new PreflightCheck(List.of()), new VerifyCluster(null));
        var purge = new Scenario.Purge();

        assertThat(BarePlans.prove(withLaggingReplica(healthy, "us_3"), plan, List.of(), purge)
                        .violations())
                .isEmpty();
        List<Action> moved = List.of(
                new PreflightCheck(List.of()), new MoveStream(new StreamId(Worlds.ACCOUNT, "em2"), List.of("dc:emea")));
        assertViolatesEnd(
                withLaggingReplica(healthy, "us_3"),
                moved,
                purge,
                causedBy(ViolationCause.STREAM_UNDER_REPLICATED, "em2"));
    }

    /** Makes a server's replica of {@code em2} lag. */
    private static World withLaggingReplica(World world, String server) {
        var streams = new TreeMap<>(world.streams());
        StreamGroup em2 = Worlds.stream(world, "em2");
        var copies = new TreeMap<>(em2.peers());
        copies.put(new ServerName(server), new StreamGroup.Replica(3));
        streams.put(em2.id(), em2.withPeers(copies, em2.leader(), em2.change()));
        return world.with(streams);
    }

    private static void assertViolatesEnd(
            World start, List<Action> plan, Scenario scenario, Predicate<Violation> cause) {
        List<Violation> violations = BarePlans.prove(start, plan, ReferencePlans.losses(start), scenario)
                .violations();

        assertThat(violations)
                .as("%s", plan)
                .anyMatch(v -> v.rule() == SafetyRule.END && v.step() == plan.size() && cause.test(v));
    }

    private static List<Action> without(List<Action> plan, Predicate<Action> taken) {
        return plan.stream().filter(taken.negate()).toList();
    }

    private static boolean starts(Action action, String server) {
        return action instanceof StartServer start && start.server().text().equals(server);
    }

    private static World bridged() {
        World lost = Worlds.walkthrough("2.10.27").lose("us").world();
        return worldAfter(lost, ReferencePlans.bridge(lost, US).orElseThrow());
    }

    private static List<Action> rejoinPlan() {
        var plan = new ArrayList<Action>();
        plan.add(new PreflightCheck(List.of()));
        Worlds.names("us_1 us_2 us_3").forEach(s -> plan.add(new StartServer(s, Role.SERVER, US, false)));
        plan.add(new AwaitMetaLeader());
        for (StreamGroup s : bridged().streams().values()) {
            plan.add(new AwaitStream(new StreamId(s.id().account(), s.id().name()), s.replicas(), 0));
        }
        plan.add(new MoveMetaLeader(Worlds.names("emea_1 emea_2 emea_3")));
        plan.add(new RemovePeer(new ServerName("arb_1")));
        plan.add(new StopServer(new ServerName("arb_1"), Role.ARBITER));
        plan.add(new VerifyCluster(null));
        return plan;
    }

    private static World worldAfter(World world, List<Action> plan) {
        World now = world;
        for (Action action : plan) {
            now = ActionEffects.apply(action, now).world();
        }
        return now;
    }
}
