package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.simulate.Violations.causedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The effects of temporary tags and peer removals in the model, and plans that violate the rules about them. */
class FallbackSafetyTest {
    private static final Scenario FALLBACK = new Scenario.Fallback(List.of(), false);
    private static final Action CENSUS = new PreflightCheck(List.of());
    private static final Action REMAP = BarePlans.remap(new StreamId(Worlds.ACCOUNT, "foo"), new ServerName("us_2"));
    private static final Action AWAIT = new AwaitStream(new StreamId(Worlds.ACCOUNT, "foo"), 3, 0);

    private static World world(String version) {
        return Worlds.on(version).site("emea", 3).site("us", 3).stream("foo", "ha:1", "emea_1 us_1 us_2").stream(
                        "usr3", "dc:us", "us_1 us_2 us_3")
                .world();
    }

    /** The peers of {@code foo} have its tag, and one of them, {@code us_2}, is dead. */
    private static World withDeadPeer(String version) {
        World world = world(version);
        for (String name : List.of("emea_1", "us_1", "us_2")) {
            world = applyAll(world, retag(name, name.startsWith("us") ? "us" : "emea", "ha:1"));
        }
        ServerName dead = new ServerName("us_2");
        Node node = Objects.requireNonNull(world.nodes().get(dead));
        return world.with(node.withState(Node.State.DOWN)).settled();
    }

    private static RetagServer retag(String server, String site, String... more) {
        var all = new ArrayList<>(List.of("unique:" + server, "dc:" + site, "live"));
        all.addAll(List.of(more));
        return new RetagServer(new ServerName(server), all);
    }

    private static World applyAll(World world, Action... actions) {
        World now = world;
        for (Action action : actions) {
            Outcome outcome = ActionEffects.apply(action, now);
            assertThat(outcome.isSuccess()).as("%s: %s", action, outcome).isTrue();
            now = outcome.world();
        }
        return now;
    }

    private static List<Violation> violationsOf(World start, Action... plan) {
        return BarePlans.prove(start, List.of(plan), List.of(), FALLBACK).violations();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.15", "2.15.1"})
    void aTemporaryTagGivesTheStreamANewPeerAndKeepsTheOthers(String version) {
        World end = applyAll(withDeadPeer(version), retag("us_3", "us", "ha:1"), REMAP, AWAIT);

        assertThat(Worlds.stream(end, "foo").peers().keySet())
                .isEqualTo(new TreeSet<>(Worlds.names("emea_1 us_1 us_3")));
        assertThat(violationsOf(withDeadPeer(version), CENSUS, retag("us_3", "us", "ha:1"), REMAP, AWAIT))
                .noneMatch(v -> v.sentence().contains("foo"));
    }

    @Test
    void aPeerRemovalWithoutAMatchingServerIsRefusedAndChangesNothing() {
        World degraded = withDeadPeer("2.15.1");

        Outcome outcome = ActionEffects.apply(REMAP, degraded);

        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        assertThat(((Outcome.Refused) outcome).reason()).contains("503/10075");
        assertThat(outcome.world()).isEqualTo(degraded);
    }

    @Test
    void aPeerRemovalWithoutAMatchingServerStillRemovesThePeerOn29() {
        Outcome outcome = ActionEffects.apply(REMAP, withDeadPeer("2.9.10"));

        assertThat(outcome).isInstanceOf(Outcome.Stuck.class);
        assertThat(Worlds.stream(outcome.world(), "foo").peers()).hasSize(2);
    }

    @Test
    void aServerWithTheUniqueTagOfAPeerIsNoCandidate() {
        World degraded = withDeadPeer("2.10.27");
        var twin = new RetagServer(new ServerName("us_3"), List.of("unique:us_1", "dc:us", "live", "ha:1"));

        assertThat(ActionEffects.apply(REMAP, applyAll(degraded, twin))).isInstanceOf(Outcome.Refused.class);
        assertThat(violationsOf(degraded, CENSUS, twin)).anyMatch(v -> v.rule() == SafetyRule.TAGS && v.step() == 1);
    }

    @Test
    void twoPeersWithOneUniqueTagViolateUnique() {
        var twin = new RetagServer(new ServerName("us_1"), List.of("unique:us_3", "dc:us", "live", "ha:1"));

        assertThat(violationsOf(withDeadPeer("2.10.27"), CENSUS, twin))
                .anyMatch(v -> v.rule() == SafetyRule.UNIQUE && v.step() == 1);
    }

    @Test
    void removingATagThatAHostedStreamNeedsViolatesTags() {
        assertThat(violationsOf(withDeadPeer("2.10.27"), CENSUS, retag("us_1", "us")))
                .anyMatch(causedBy(ViolationCause.REPLICA_ON_UNMATCHED_SERVER, "us_1"));
    }

    @Test
    void aMoveIntoOneSiteViolatesWorse() {
        World degraded = withDeadPeer("2.10.27");
        Action move = new MoveStream(new StreamId(Worlds.ACCOUNT, "foo"), List.of("dc:emea"));

        assertThat(violationsOf(degraded, CENSUS, move, AWAIT)).anyMatch(causedBy(ViolationCause.FEWER_SITES));
    }

    @Test
    void stoppingAServerThatAStreamNeedsViolatesWorse() {
        Action stop = new StopServer(new ServerName("us_1"), Role.SERVER);

        assertThat(violationsOf(withDeadPeer("2.10.27"), CENSUS, stop))
                .anyMatch(causedBy(ViolationCause.WRITES_INTERRUPTED, "foo").and(v -> v.step() == 1));
        assertThat(violationsOf(world("2.10.27"), CENSUS, stop))
                .anyMatch(causedBy(ViolationCause.FEWER_REPLICAS, "foo").and(v -> v.step() == 2));
    }

    @Test
    void removingALivePeerWhileAnotherIsDeadViolatesEviction() {
        World degraded = applyAll(withDeadPeer("2.10.27"), retag("us_3", "us", "ha:1"));
        Action wrong = BarePlans.remap(new StreamId(Worlds.ACCOUNT, "foo"), new ServerName("us_1"));

        assertThat(violationsOf(degraded, CENSUS, wrong))
                .anyMatch(causedBy(ViolationCause.REMOVAL_ABANDONS_REPLICA, "us_1"));
    }

    @Test
    void anUnconfirmedPeerChangeViolatesOneChange() {
        World degraded = applyAll(withDeadPeer("2.10.27"), retag("us_3", "us", "ha:1"));

        assertThat(violationsOf(degraded, CENSUS, REMAP)).anyMatch(v -> v.rule() == SafetyRule.ONE_CHANGE);
    }

    @Test
    void aWaitMaySkipOnlyDeadPeersThatAreRemovedNext() {
        World degraded = applyAll(withDeadPeer("2.10.27"), retag("us_3", "us", "ha:1"));
        Action most = new AwaitStream(new StreamId(Worlds.ACCOUNT, "usr3"), 3, 1);

        assertThat(violationsOf(degraded, CENSUS, most)).noneMatch(v -> v.rule() == SafetyRule.ONE_CHANGE);
        assertThat(violationsOf(degraded, CENSUS, REMAP, new AwaitStream(new StreamId(Worlds.ACCOUNT, "foo"), 3, 1)))
                .anyMatch(causedBy(ViolationCause.WAIT_SKIPS_LIVE_PEERS));
        assertThat(violationsOf(fiveReplicasWithTwoDead(), CENSUS, removeFromFive("us_1"), awaitFive(1)))
                .anyMatch(causedBy(ViolationCause.END_DURING_MOVE));
    }

    @Test
    void twoDeadPeersMustBeRemovedOneAtATime() {
        assertThat(violationsOf(
                        fiveReplicasWithTwoDead(),
                        CENSUS,
                        removeFromFive("us_1"),
                        awaitFive(1),
                        removeFromFive("us_2"),
                        awaitFive(0)))
                .noneMatch(v -> v.sentence().contains("five"));
        assertThat(violationsOf(
                        fiveReplicasWithTwoDead(),
                        CENSUS,
                        removeFromFive("us_1"),
                        removeFromFive("us_2"),
                        awaitFive(0)))
                .anyMatch(causedBy(ViolationCause.STREAM_STILL_CHANGING));
        assertThat(violationsOf(
                        fiveReplicasWithTwoDead(),
                        CENSUS,
                        removeFromFive("us_1"),
                        awaitFive(0),
                        removeFromFive("us_2"),
                        awaitFive(0)))
                .anyMatch(causedBy(ViolationCause.NO_SUITABLE_PEERS, "five", "4"));
    }

    private static World fiveReplicasWithTwoDead() {
        return Worlds.on("2.10.27").site("emea", 4).site("us", 4).stream("five", "live", "emea_1 emea_2 us_1 us_2 us_3")
                .kill("us_1")
                .kill("us_2")
                .world();
    }

    private static Action removeFromFive(String server) {
        return BarePlans.remap(new StreamId(Worlds.ACCOUNT, "five"), new ServerName(server));
    }

    private static Action awaitFive(int away) {
        return new AwaitStream(new StreamId(Worlds.ACCOUNT, "five"), 5, away);
    }

    @Test
    void aLeaderMoveBeforeAPeerChangeViolatesLeadersLast() {
        World degraded = applyAll(withDeadPeer("2.10.27"), retag("us_3", "us", "ha:1"));
        Action lead = new MoveStreamLeader(new StreamId(Worlds.ACCOUNT, "foo"), Worlds.names("us_1"));

        assertThat(violationsOf(degraded, CENSUS, lead, REMAP, AWAIT))
                .anyMatch(v -> v.rule() == SafetyRule.LEADERS_LAST);
    }

    /** A recreation is not repeated, so the repeated move takes away the tags that the last step needs. */
    @Test
    void aStepThatFailsWhenRepeatedViolatesSameEnd() {
        var usr3 = new StreamId(Worlds.ACCOUNT, "usr3");

        assertThat(violationsOf(
                        world("2.10.27"),
                        CENSUS,
                        new MoveStream(usr3, List.of("dc:emea")),
                        new RecreateStream(usr3, List.of("live")),
                        BarePlans.remap(usr3, new ServerName("emea_1"))))
                .anyMatch(causedBy(ViolationCause.REPEATED_STEP_FAILS, "usr3", "emea_1")
                        .and(v -> v.step() == 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.15", "2.15.1"})
    void anUpdateWithTheSameTagsMovesNothing(String version) {
        World world = world(version);
        World retagged = applyAll(world, retag("us_1", "us", "away"), retag("us_2", "us"));

        Outcome outcome =
                ActionEffects.apply(new MoveStream(new StreamId(Worlds.ACCOUNT, "foo"), List.of("ha:1")), retagged);

        assertThat(outcome).isInstanceOf(Outcome.AlreadyDone.class);
        assertThat(outcome.world()).isEqualTo(retagged);
    }
}
