package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.simulate.Violations.causedBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.Impact;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** For each safety rule, a plan that violates it and that the simulator must catch. */
class SafetyRulesTest {
    private static final SiteName US = new SiteName("us");
    private static final SiteName EMEA = new SiteName("emea");
    private static final Scenario RECOVER = new Scenario.Recover(US);
    private static final Action CENSUS = new PreflightCheck(List.of(US));
    private static final Action ATTEST = new AttestLost(US);
    private static final Action LEADER = new AwaitMetaLeader();
    private static final Action ARBITER = start("emea_4", Role.ARBITER);

    @Test
    void aPlanWithoutACensusViolatesCensus() {
        assertViolates(
                lost("2.10.27"), SafetyRule.CENSUS, 0, causedBy(ViolationCause.NO_CENSUS), ATTEST, ARBITER, LEADER);
    }

    @Test
    void aCensusFailsIfTheLostSiteIsReachable() {
        World alive = Worlds.walkthrough("2.10.27").world();

        assertViolates(alive, SafetyRule.WORKS, 0, causedBy(ViolationCause.LOST_SERVER_RESPONDS, "us_1"), CENSUS);
    }

    @Test
    void anArbiterBeforeTheAttestationViolatesAttestation() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.ATTESTATION,
                1,
                causedBy(ViolationCause.SITE_NOT_ATTESTED, "emea_4"),
                CENSUS,
                ARBITER,
                ATTEST);
    }

    @Test
    void aRescueBeforeTheAttestationViolatesAttestation() {
        assertViolates(
                lost("2.15.1"),
                SafetyRule.ATTESTATION,
                1,
                causedBy(ViolationCause.SITE_NOT_ATTESTED, "META.RESCUE"),
                CENSUS,
                new RescueQuorum(3));
    }

    @Test
    void forcingAQuorumAgainstAnUnattestedMajorityViolatesSplit() {
        World small =
                Worlds.on("2.10.27").site("emea", 2).site("us", 3).lose("us").world();

        assertViolates(
                small,
                SafetyRule.SPLIT,
                1,
                causedBy(ViolationCause.META_QUORUM_ON_BOTH_SIDES, "us_1", "us_2", "us_3"),
                CENSUS,
                ARBITER,
                LEADER);
        assertThat(violationsOf(small, CENSUS, ATTEST, ARBITER, LEADER)).noneMatch(v -> v.rule() == SafetyRule.SPLIT);
    }

    @Test
    void forcingAQuorumDuringALivePartitionViolatesSplit() {
        World cut = Worlds.cut(
                Worlds.on("2.10.27").site("emea", 2).site("us", 3).lose("us").world(), US, true);

        assertViolates(
                cut, SafetyRule.SPLIT, 1, causedBy(ViolationCause.META_QUORUM_ON_BOTH_SIDES), CENSUS, ARBITER, LEADER);
    }

    @Test
    void aStreamThatBothSidesCouldLeadViolatesSplit() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.SPLIT,
                3,
                causedBy(ViolationCause.STREAM_QUORUM_ON_BOTH_SIDES, "foo"),
                CENSUS,
                ARBITER,
                LEADER,
                move("foo"));
    }

    @Test
    void aRescueQuorumOfOneViolatesSplit() {
        assertViolates(
                lost("2.15.1"),
                SafetyRule.SPLIT,
                2,
                causedBy(ViolationCause.TWO_REACHABLE_QUORUMS),
                CENSUS,
                ATTEST,
                new RescueQuorum(1),
                LEADER);
    }

    @Test
    void enoughArbitersForTwoQuorumsViolateSplit() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.SPLIT,
                6,
                causedBy(ViolationCause.TWO_REACHABLE_QUORUMS),
                CENSUS,
                ATTEST,
                start("a1", Role.ARBITER),
                start("a2", Role.ARBITER),
                start("a3", Role.ARBITER),
                start("a4", Role.ARBITER),
                start("a5", Role.ARBITER));
    }

    @Test
    void aRemovalMissingFromTheLossReportViolatesEviction() {
        assertThat(BarePlans.prove(
                                lost("2.15.1"),
                                List.of(CENSUS, ATTEST, new RescueQuorum(3), LEADER, remove("us_1")),
                                List.of(),
                                RECOVER)
                        .violations())
                .anyMatch(v -> v.rule() == SafetyRule.EVICTION
                        && v.step() == 4
                        && new StreamId(Worlds.ACCOUNT, "foo").equals(v.stream()))
                .noneMatch(v -> v.rule() == SafetyRule.EVICTION && v.sentence().contains("em2"));
    }

    @Test
    void anUnreportedMoveAwayFromUnreachableReplicasViolatesEviction() {
        assertThat(BarePlans.prove(
                                lost("2.10.27"),
                                List.of(CENSUS, ATTEST, ARBITER, LEADER, move("foo"), await("foo")),
                                List.of(),
                                RECOVER)
                        .violations())
                .anyMatch(v -> v.rule() == SafetyRule.EVICTION && v.step() == 4);
    }

    @Test
    void aRemovalWhileAStreamMovesViolatesOneChange() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.ONE_CHANGE,
                5,
                causedBy(ViolationCause.META_CHANGE_DURING_MOVE, "foo"),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER,
                move("foo"),
                remove("us_1"));
    }

    @Test
    void aSecondMoveOfAMovingStreamViolatesOneChange() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.ONE_CHANGE,
                5,
                causedBy(ViolationCause.STREAM_STILL_CHANGING),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER,
                move("foo"),
                move("foo"));
    }

    @Test
    void continuingBeforeAMetaLeaderIsConfirmedViolatesOneChange() {
        Predicate<Violation> cause = causedBy(ViolationCause.CHANGE_BEFORE_META_LEADER);

        assertViolates(lost("2.10.27"), SafetyRule.ONE_CHANGE, 3, cause, CENSUS, ATTEST, ARBITER, move("foo"));
        assertViolates(lost("2.10.27"), SafetyRule.ONE_CHANGE, 3, cause, CENSUS, ATTEST, ARBITER, remove("us_1"));
        assertViolates(
                lost("2.10.27"),
                SafetyRule.ONE_CHANGE,
                3,
                causedBy(ViolationCause.END_BEFORE_META_LEADER),
                CENSUS,
                ATTEST,
                ARBITER);
    }

    @Test
    void awaitingMoreReplicasThanConfiguredViolatesMoveOnly() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.MOVE_ONLY,
                1,
                causedBy(ViolationCause.AWAITS_TOO_MANY_REPLICAS),
                CENSUS,
                new AwaitStream(new StreamId(Worlds.ACCOUNT, "r1em"), 3, 0),
                LEADER);
    }

    @Test
    void aStreamMoveAfterALeaderMoveViolatesLeadersLast() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.LEADERS_LAST,
                7,
                causedBy(ViolationCause.LEADER_MOVE_UNDONE),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER,
                move("foo"),
                await("foo"),
                new MoveStreamLeader(new StreamId(Worlds.ACCOUNT, "foo"), Worlds.names("emea_2")),
                move("em2"));
    }

    @Test
    void removingAnArbiterThatMayLeadViolatesLeaderOff() {
        var plan = recovery("2.10.27");
        int off = plan.indexOf(remove("arb_1")) - 1;
        plan.remove(off);

        assertViolates(
                lost("2.10.27"),
                SafetyRule.LEADER_OFF,
                off,
                causedBy(ViolationCause.LEAVING_SERVER_MAY_LEAD),
                plan.toArray(Action[]::new));
    }

    @Test
    void aRemovalFailsAfterANeededArbiterWasRemoved() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.WORKS,
                6,
                causedBy(ViolationCause.NO_META_LEADER),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER,
                new MoveMetaLeader(Worlds.names("emea_1")),
                remove("emea_4"),
                remove("us_1"));
    }

    @Test
    void aMoveBeforeDeadPeersAreRemovedFailsOn215() {
        assertViolates(
                lost("2.15.1"),
                SafetyRule.WORKS,
                4,
                causedBy(ViolationCause.UPDATE_BEFORE_REMOVALS),
                CENSUS,
                ATTEST,
                new RescueQuorum(3),
                LEADER,
                move("foo"));
    }

    @Test
    void aMoveAfterDeadPeersWereRemovedFailsOn210() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.WORKS,
                5,
                causedBy(ViolationCause.STREAM_STUCK),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER,
                remove("us_1"),
                move("foo"));
    }

    @Test
    void aQuorumTechniqueOfAnotherVersionFails() {
        assertViolates(
                lost("2.12.8"),
                SafetyRule.WORKS,
                3,
                causedBy(ViolationCause.META_ELECTION_FAILS),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER);
        assertViolates(
                lost("2.12.15"),
                SafetyRule.WORKS,
                2,
                causedBy(ViolationCause.RESCUE_UNSUPPORTED),
                CENSUS,
                ATTEST,
                new RescueQuorum(3),
                LEADER);
        assertViolates(
                lost("2.15.1"),
                SafetyRule.WORKS,
                4,
                causedBy(ViolationCause.META_ELECTION_FAILS),
                CENSUS,
                ATTEST,
                start("us_1", Role.STAND_IN),
                start("us_2", Role.STAND_IN),
                LEADER);
    }

    @Test
    void anUpgradeToAnIncompatibleVersionViolatesReleases() {
        var upgrade = new UpgradeServer(
                new ServerName("us_1"), Role.SERVER, new ServerVersion(2, 12, 15), new ServerVersion(2, 15, 3), false);

        assertViolates(
                Worlds.walkthrough("2.12.15").world(),
                SafetyRule.RELEASES,
                1,
                causedBy(ViolationCause.INCOMPATIBLE_VERSIONS, "us_1", "2.15.3", "emea_1", "2.12.15"),
                new PreflightCheck(List.of()),
                upgrade);
    }

    @Test
    void aRescueIsRefusedWhileALeaderIsKnown() {
        World healthy = Worlds.walkthrough("2.15.1").world();

        assertThat(ActionEffects.apply(new RescueQuorum(3), healthy)).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void startingAServerUnderARemovedNameFails() {
        assertViolates(
                lost("2.15.1"),
                SafetyRule.WORKS,
                5,
                causedBy(ViolationCause.NAME_NOT_ADMITTED),
                CENSUS,
                ATTEST,
                new RescueQuorum(3),
                LEADER,
                remove("us_1"),
                start("us_1", Role.STAND_IN));
    }

    @Test
    void stoppingTheDataHolderBesideEmptyPeersViolatesHolder() {
        assertViolates(
                lost("2.12.15"),
                SafetyRule.HOLDER,
                5,
                causedBy(ViolationCause.DATA_HOLDER_LEAVES),
                CENSUS,
                ATTEST,
                start("us_1", Role.STAND_IN),
                start("us_2", Role.STAND_IN),
                start("us_3", Role.STAND_IN),
                new StopServer(new ServerName("emea_1"), Role.SERVER),
                LEADER);
    }

    @Test
    void startingEmptyPeersWhileTheDataHolderIsDownViolatesHolder() {
        World away = Worlds.walkthrough("2.10.27").lose("us").kill("emea_1").world();

        assertViolates(
                away,
                SafetyRule.HOLDER,
                3,
                causedBy(ViolationCause.EMPTY_LEADER_POSSIBLE, "foo"),
                CENSUS,
                ATTEST,
                start("us_1", Role.STAND_IN),
                start("us_2", Role.STAND_IN),
                LEADER);
    }

    @Test
    void recreatingAStreamWithASurvivingReplicaViolatesData() {
        assertViolates(
                lost("2.10.27"),
                SafetyRule.DATA,
                4,
                causedBy(ViolationCause.MESSAGES_LOST, "foo", "5"),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER,
                new RecreateStream(new StreamId(Worlds.ACCOUNT, "foo"), List.of("dc:emea")));
    }

    /** Removals refill a stream without any replica with empty peers, if other servers match (2.10.27). */
    @Test
    void aRemovalThatRevivesAStreamBeforeItsRecreationViolatesEmpty() {
        World world = Worlds.walkthrough("2.10.27").stream("any", "live", "us_1 us_2 us_3")
                .lose("us")
                .world();
        Action recreate = new RecreateStream(new StreamId(Worlds.ACCOUNT, "any"), List.of("dc:emea"));
        Action[] late = {
            CENSUS, ATTEST, ARBITER, LEADER, remove("us_1"), remove("us_2"), remove("us_3"), recreate,
        };

        assertViolates(world, SafetyRule.EMPTY, 5, causedBy(ViolationCause.STREAM_REVIVED_EMPTY, "any"), late);
        assertThat(violationsOf(
                        world,
                        CENSUS,
                        ATTEST,
                        ARBITER,
                        LEADER,
                        recreate,
                        remove("us_1"),
                        remove("us_2"),
                        remove("us_3")))
                .noneMatch(v -> v.rule() == SafetyRule.EMPTY);
        assertViolates(
                Worlds.walkthrough("2.15.1").stream("any", "live", "us_1 us_2 us_3")
                        .lose("us")
                        .world(),
                SafetyRule.EMPTY,
                6,
                causedBy(ViolationCause.STREAM_REVIVED_EMPTY, "any"),
                CENSUS,
                ATTEST,
                new RescueQuorum(3),
                LEADER,
                remove("us_1"),
                remove("us_2"),
                remove("us_3"),
                recreate);
    }

    /** {@code emea_3} has the data and is only down; empty peers would elect a leader without it. */
    @Test
    void refillingAStreamWhileItsDataHolderIsDownViolatesHolder() {
        World world = Worlds.on("2.10.27").site("emea", 5).site("us", 2).stream("any", "live", "us_1 us_2 emea_3")
                .kill("emea_3")
                .lose("us")
                .world();

        assertViolates(
                world,
                SafetyRule.HOLDER,
                4,
                causedBy(ViolationCause.EMPTY_LEADER_POSSIBLE, "any"),
                CENSUS,
                ATTEST,
                LEADER,
                remove("us_1"),
                remove("us_2"));
    }

    @Test
    void aBridgeThatRemovesAPeerViolatesBridge() {
        World world = lost("2.10.27");
        var plan = List.of(CENSUS, ATTEST, ARBITER, LEADER, remove("us_1"));

        assertThat(BarePlans.prove(world, plan, List.of(), new Scenario.Bridge(US))
                        .violations())
                .anyMatch(v -> v.rule() == SafetyRule.BRIDGE && v.step() == 4);
    }

    @Test
    void aBridgeThatStartsAStandInViolatesBridge() {
        World world = lost("2.10.27");
        var plan = List.of(CENSUS, ATTEST, start("us_1", Role.STAND_IN), LEADER);

        assertThat(BarePlans.prove(world, plan, List.of(), new Scenario.Bridge(US))
                        .violations())
                .anyMatch(v -> v.rule() == SafetyRule.BRIDGE && v.step() == 2);
    }

    @Test
    void aLossReportThatOverstatesTheSurvivorsViolatesLossReport() {
        World world = lost("2.10.27");
        var losses = new ArrayList<>(ReferencePlans.losses(world));
        losses.replaceAll(e -> e.stream().equals("foo")
                ? new LossEntry(e.account(), e.stream(), Impact.MAJORITY_ALIVE, e.survivors(), 6, 6, "wrong", null)
                : e);

        assertThat(BarePlans.prove(world, recovery("2.10.27"), losses, RECOVER).violations())
                .filteredOn(v -> v.rule() == SafetyRule.LOSS_REPORT)
                .hasSize(2);
    }

    @Test
    void aLossReportThatOmitsAStreamViolatesLossReport() {
        World world = lost("2.10.27");
        var losses = new ArrayList<>(ReferencePlans.losses(world));
        losses.removeIf(e -> e.stream().equals("foo"));

        assertThat(BarePlans.prove(world, recovery("2.10.27"), losses, RECOVER).violations())
                .anyMatch(causedBy(ViolationCause.LOSS_NOT_REPORTED, "foo"));
    }

    @Test
    void aPlanThatOmitsAStreamOrAPeerViolatesEnd() {
        var withoutEm2 = recovery("2.10.27");
        withoutEm2.removeIf(a -> a.equals(move("em2")) || a.equals(await("em2")));
        var withoutFoo = recovery("2.10.27");
        withoutFoo.removeIf(a -> a.equals(move("foo")) || a.equals(await("foo")));
        var leaving = recovery("2.10.27");
        leaving.remove(remove("us_3"));

        int end = withoutEm2.size();
        assertViolates(
                lost("2.10.27"),
                SafetyRule.END,
                end,
                causedBy(ViolationCause.STREAM_UNDER_REPLICATED, "em2"),
                withoutEm2.toArray(Action[]::new));
        assertViolates(
                lost("2.10.27"),
                SafetyRule.END,
                end,
                causedBy(ViolationCause.STREAM_NOT_WRITABLE, "foo"),
                withoutFoo.toArray(Action[]::new));
        assertViolates(
                lost("2.10.27"),
                SafetyRule.END,
                leaving.size(),
                causedBy(ViolationCause.DEAD_PEER_REMAINS, "us_3"),
                leaving.toArray(Action[]::new));
    }

    /** Starting the empty server again wipes the stream that was moved onto it. */
    @Test
    void aPlanThatEndsDifferentlyWhenResumedViolatesSameEnd() {
        World world = Worlds.walkthrough("2.10.27")
                .replacement("emea", "emea_9")
                .lose("us")
                .world();

        assertViolates(
                world,
                SafetyRule.SAME_END,
                7,
                causedBy(ViolationCause.RESUMED_PLAN_ENDS_DIFFERENTLY),
                CENSUS,
                ATTEST,
                ARBITER,
                LEADER,
                start("emea_9", Role.REPLACEMENT),
                new MoveStream(new StreamId(Worlds.ACCOUNT, "r1em"), List.of("unique:emea_9")),
                new AwaitStream(new StreamId(Worlds.ACCOUNT, "r1em"), 1, 0),
                new StopServer(new ServerName("emea_9"), Role.REPLACEMENT));
    }

    private static void assertViolates(
            World world, SafetyRule rule, int step, Predicate<Violation> cause, Action... plan) {
        assertThat(violationsOf(world, plan))
                .as("%s", List.of(plan))
                .anyMatch(v -> v.rule() == rule && v.step() == step && cause.test(v));
    }

    private static List<Violation> violationsOf(World world, Action... plan) {
        return BarePlans.prove(world, List.of(plan), ReferencePlans.losses(world), RECOVER)
                .violations();
    }

    private static List<Action> recovery(String version) {
        return new ArrayList<>(ReferencePlans.recover(lost(version), US).orElseThrow());
    }

    private static World lost(String version) {
        return Worlds.walkthrough(version).lose("us").world();
    }

    private static Action start(String server, Role role) {
        return new StartServer(new ServerName(server), role, EMEA, true);
    }

    private static Action remove(String server) {
        return new RemovePeer(new ServerName(server));
    }

    private static Action move(String stream) {
        return new MoveStream(new StreamId(Worlds.ACCOUNT, stream), List.of("dc:emea"));
    }

    private static Action await(String stream) {
        return new AwaitStream(new StreamId(Worlds.ACCOUNT, stream), 3, 0);
    }
}
