package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.simulate.Violations.causedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The procedure that readmits a removed server, and plans that violate the safety rules about it. */
class ReadmitSafetyTest {
    private static final ServerName US_1 = new ServerName("us_1");
    private static final Scenario READMIT = new Scenario.Readmit(List.of(US_1), false);
    private static final Action START = new StartServer(US_1, Role.SERVER, new SiteName("us"), true);
    private static final Action RESTART = new RestartServer(new ServerName("emea_2"), Role.SERVER);
    private static final Action LEAD = new MoveMetaLeader(List.of(new ServerName("emea_2")));
    private static final Action FOO = new AwaitStream(new StreamId(Worlds.ACCOUNT, "foo"), 3, 0);
    private static final Action VERIFY = new VerifyCluster(null);

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void theShortestReadmissionViolatesNoRule(String version) {
        assertThat(violationsOf(version, RESTART, LEAD, START, FOO, VERIFY)).isEmpty();
    }

    @Test
    void aLeaderThatRemembersTheRemovalRefusesTheName() {
        assertViolates(SafetyRule.WORKS, 1, causedBy(ViolationCause.NAME_NOT_ADMITTED), START, FOO, VERIFY);
        assertViolates(SafetyRule.WORKS, 2, causedBy(ViolationCause.NAME_NOT_ADMITTED), RESTART, START, FOO, VERIFY);
        assertViolates(SafetyRule.WORKS, 2, causedBy(ViolationCause.NAME_NOT_ADMITTED), LEAD, START, FOO, VERIFY);
    }

    @Test
    void aReadmissionThatDoesNotStartTheServerViolatesEnd() {
        assertViolates(SafetyRule.END, 4, causedBy(ViolationCause.PEER_NOT_JOINED, "us_1"), RESTART, LEAD, VERIFY);
    }

    @Test
    void removingADeclaredServerViolatesNotOurs() {
        Action remove = new RemovePeer(new ServerName("us_3"));

        assertThat(violationsOf("2.10.27", RESTART, LEAD, START, FOO, remove, VERIFY))
                .anyMatch(v -> v.rule() == SafetyRule.NOT_OURS && v.step() == 5)
                .anyMatch(causedBy(ViolationCause.PEER_LOST, "us_3"));
    }

    @Test
    void aRestartThatCostsAStreamItsQuorumViolatesRestart() {
        World degraded = Worlds.on("2.12.15").site("emea", 3).site("us", 3).stream("foo", "live", "emea_1 us_1 us_2")
                .led("emea_1")
                .kill("us_1")
                .world();
        var plan =
                List.<Action>of(new PreflightCheck(List.of()), new RestartServer(new ServerName("us_2"), Role.SERVER));

        assertThat(BarePlans.prove(degraded, plan, List.of(), READMIT).violations())
                .anyMatch(causedBy(ViolationCause.RESTART_COSTS_STREAM_QUORUM, "foo"));
    }

    @Test
    void aRestartThatCostsTheMetaGroupItsQuorumViolatesRestart() {
        World two = Worlds.on("2.10.27").site("emea", 2).world();
        var plan = List.<Action>of(
                new PreflightCheck(List.of()), new RestartServer(new ServerName("emea_2"), Role.SERVER));

        assertThat(BarePlans.prove(two, plan, List.of(), READMIT).violations())
                .anyMatch(causedBy(ViolationCause.RESTART_COSTS_META_QUORUM));
    }

    @Test
    void anUnconfirmedStreamPeerRemovalViolatesOneChange() {
        World world = Worlds.on("2.10.27").site("us", 4).stream("foo", "dc:us", "us_1 us_2 us_3")
                .kill("us_3")
                .world();
        ServerName gone = new ServerName("us_3");
        var plan = List.<Action>of(
                new PreflightCheck(List.of()),
                new RemoveStreamPeer(new StreamId(Worlds.ACCOUNT, "foo"), gone.peerId(), gone),
                VERIFY);

        assertThat(BarePlans.prove(world, plan, List.of(), new Scenario.Purge()).violations())
                .anyMatch(v -> v.rule() == SafetyRule.ONE_CHANGE);
    }

    private static World removed(String version) {
        World world = Worlds.on(version).site("emea", 3).site("us", 3).stream("foo", "live", "emea_1 us_1 us_2")
                .led("emea_1")
                .kill("us_1")
                .world();
        Outcome outcome = ActionEffects.apply(new RemovePeer(US_1), world);
        assertThat(outcome.isSuccess()).isTrue();
        World after = outcome.world();
        var foo = Worlds.stream(after, "foo");
        var copies = new TreeMap<>(foo.peers());
        copies.remove(US_1);
        copies.keySet().removeIf(n -> !n.text().equals("emea_1") && !n.text().equals("us_2"));
        return after.with(foo.withPeers(copies, foo.leader(), StreamGroup.PeerChange.NONE));
    }

    private static List<Violation> violationsOf(String version, Action... rest) {
        var plan = new ArrayList<Action>(List.of(new PreflightCheck(List.of())));
        plan.addAll(Arrays.asList(rest));
        return BarePlans.prove(removed(version), plan, List.of(), READMIT).violations();
    }

    private static void assertViolates(SafetyRule rule, int step, Predicate<Violation> cause, Action... rest) {
        assertThat(violationsOf("2.10.27", rest)).anyMatch(v -> v.rule() == rule && v.step() == step && cause.test(v));
    }
}
