package io.stretchc.recovery.plan.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.GoldenSections;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.SnapshotProjection;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.NaturalQuorum;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests restores and returns for each class of versions, and their refusals, on the fixtures of {@link AfterRecovery}.
 */
class FailbackPlanTest {
    private static final GoldenSections GOLDEN = new GoldenSections("failback");
    private static final SiteName US = new SiteName("us");
    private static final Scenario RESTORE = new Scenario.Restore(US);
    private static final Scenario RETURN = new Scenario.Return(US);

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0", "2.15.1"})
    void restoreJoinsReplacementsThenMovesStreamsAndLeaders(String version) {
        assertThat(LostSite.ids(AfterRecovery.restore(version)))
                .containsExactly(
                        "census",
                        "start-us_1.1",
                        "start-us_2.1",
                        "start-us_3.1",
                        "await-members",
                        "move-APP-foo",
                        "await-APP-foo",
                        "lead-APP-foo",
                        "lead-meta",
                        "verify");
    }

    /** They start one after the other, and the first ones already lead streams with servers that stayed. */
    @Test
    void serversOfTwoSitesReturnWithTheirData() {
        var lost = ClusterFixture.healthy();
        lost.stream("foo").members.clear();
        lost.stream("foo").members.addAll(List.of("emea_1", "us_1", "us_3"));
        lost.killed("emea_1", "us_1", "us_2").leaderless();
        Scenario bridge = new Scenario.Bridge(LostSite.SCATTERED);
        Plan away = LostSite.planned(LostSite.result(lost, LostSite.APART, bridge, null));
        World bridged = AfterRecovery.after(World.of(lost.snapshot(), LostSite.APART), away);
        var input = new PlanInput(LostSite.APART, LostSite.SOURCE, AfterRecovery.observe(bridged), "sha256:s", null);

        Plan back = LostSite.planned(Planner.plan(input, new Scenario.Return(LostSite.SCATTERED)));

        assertThat(LostSite.ids(back)).contains("start-emea_1", "start-us_1", "start-us_2");
        assertThat(Simulator.prove(World.of(input.snapshot(), LostSite.APART), back)
                        .violations())
                .isEmpty();
    }

    @Test
    void returnStartsRemainingServersIfOneAlreadyRuns() {
        var lost = ClusterFixture.healthy().killed("us_1");
        var away = new Scenario.Return(new SiteName("us_1,us_3"));
        var input = new PlanInput(LostSite.RICH, LostSite.SOURCE, lost.snapshot(), "sha256:s", null)
                .withFailureScope(away.site());

        Plan back = LostSite.planned(Planner.plan(input, away));

        assertThat(LostSite.ids(back)).contains("start-us_1");
        assertThat(Simulator.prove(World.of(input.snapshot(), input.topology()), back)
                        .violations())
                .isEmpty();
    }

    @Test
    void siteThatWasNeverLostNeedsNoRestore() {
        var world = ClusterFixture.healthy();
        var withoutReplacements = new Scenario.Restore(new SiteName("emea"));

        for (Scenario restore : List.of(RESTORE, withoutReplacements)) {
            GOLDEN.assertMatches(
                    "nothing to do because " + restore.site() + " was never lost",
                    LostSite.nothingToDo(LostSite.result(world, LostSite.RICH, restore, null)));
        }

        world.killed("us_3");
        assertThat(LostSite.refused(LostSite.result(world, LostSite.RICH, RESTORE, null)))
                .extracting(Refusal::reason)
                .contains(Reason.SITE_NOT_GIVEN_UP)
                .doesNotContain(Reason.FORMER_NAME_RUNNING, Reason.REMOVED_WHILE_RUNNING);
    }

    /** No reachable server knows the stream's number of replicas, so a wait for them would never end. */
    @Test
    void returnDoesNotWaitForStreamWithoutConfiguration() {
        ClusterSnapshot seen = SnapshotProjection.of(AfterRecovery.bridged("2.10.27"), "STRETCH");
        PlanResult result = Planner.plan(new PlanInput(LostSite.RICH, LostSite.SOURCE, seen, "sha256:s", null), RETURN);
        Plan plan = LostSite.planned(result);

        assertThat(LostSite.ids(plan)).contains("await-APP-foo").doesNotContain("await-APP-usr3");
        assertThat(Warnings.only(result, ObservationWarning.StreamStateUnknown.class))
                .contains("`APP/usr3`");
        assertThat(plan.losses()).anyMatch(l -> l.stream().equals("usr3"));
        assertThat(Simulator.prove(World.of(seen, LostSite.RICH), plan).violations())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.14.5"})
    void standInsLeaveOneAtATimeAfterTheirReplicasHaveMoved(String version) {
        assertThat(LostSite.ids(AfterRecovery.restore(version)))
                .containsExactly(
                        "census",
                        "start-us_1.1",
                        "start-us_2.1",
                        "start-us_3.1",
                        "await-members",
                        "shift-APP-em2",
                        "await-APP-em2",
                        "move-APP-foo",
                        "await-APP-foo",
                        "shift-APP-usr3",
                        "await-APP-usr3",
                        "shift-APP-usr3~2",
                        "await-APP-usr3~2",
                        "shift-APP-usr3~3",
                        "await-APP-usr3~3",
                        "lead-meta-away",
                        "remove-us_1",
                        "stop-us_1",
                        "remove-us_2",
                        "stop-us_2",
                        "remove-us_3",
                        "stop-us_3",
                        "lead-APP-foo",
                        "lead-meta",
                        "verify");
    }

    @Test
    void replacementStartsEmptyAndMustBecomeCurrent() {
        Step start = step(AfterRecovery.restore("2.10.27"), "start-us_1.1");

        assertThat(start.action()).isEqualTo(new StartServer(new ServerName("us_1.1"), Role.REPLACEMENT, US, true));
        assertThat(start.after())
                .containsExactly(new JetStreamEnabled(names("us_1.1")), new MetaCurrent(names("us_1.1")));
    }

    @Test
    void restoreLeavesUndeclaredStreamAndWarns() {
        PlanResult result = AfterRecovery.result(AfterRecovery.recovered("2.10.27"), RESTORE);

        assertThat(Warnings.only(result, PlacementWarning.HomeUnknown.class)).contains("`APP/em2`");
        assertThat(Warnings.only(result, DataWarning.StreamsNotRecovered.class)).contains("`APP/usr3`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void finishedRestoreLeavesNothingToDo(String version) {
        World done = AfterRecovery.after(AfterRecovery.recovered(version), AfterRecovery.restore(version));

        assertThat(AfterRecovery.result(done, RESTORE)).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void interruptedRestoreIsReplannedFromAnyStep(String version) {
        interrupted(AfterRecovery.recovered(version), AfterRecovery.restore(version), RESTORE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0"})
    void returnStartsOriginalsWithStoresThenRemovesArbiters(String version) {
        Plan plan = AfterRecovery.returnPlan(version);

        assertThat(LostSite.ids(plan))
                .startsWith("census", "start-us_1", "start-us_2", "start-us_3", "await-members")
                .containsSubsequence(
                        "await-members",
                        "await-APP-foo",
                        "lead-meta-away",
                        "remove-emea_4",
                        "stop-emea_4",
                        "lead-meta",
                        "verify");
        assertThat(step(plan, "start-us_1").action())
                .isEqualTo(new StartServer(new ServerName("us_1"), Role.SERVER, US, false));
    }

    @Test
    void rescueExpiresBeforeReturningServerStarts() {
        Plan plan = AfterRecovery.returnPlan("2.15.1");

        assertThat(LostSite.ids(plan)).startsWith("census", "await-natural-quorum", "start-us_1");
        assertThat(step(plan, "await-natural-quorum").within()).hasMinutes(6);
        assertThat(step(plan, "start-us_1").before()).containsExactly(new NaturalQuorum());
    }

    @Test
    void rescueExpiryIsAwaitedBeforeVerificationIfSiteAlreadyRuns() {
        World world = AfterRecovery.bridged("2.15.1");
        for (ServerName name : names("us_1", "us_2", "us_3")) {
            world = AfterRecovery.after(world, new StartServer(name, Role.SERVER, US, false));
        }

        Plan plan = LostSite.planned(AfterRecovery.result(world, RETURN));

        assertThat(LostSite.ids(plan)).containsSubsequence("await-members", "await-natural-quorum", "verify");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0", "2.15.1"})
    void interruptedReturnIsReplannedFromAnyStep(String version) {
        interrupted(AfterRecovery.bridged(version), AfterRecovery.returnPlan(version), RETURN);
    }

    /** After each step of a plan, another one leads to the same end. */
    private static void interrupted(World start, Plan plan, Scenario scenario) {
        World world = start;
        for (Step step : plan.steps()) {
            world = AfterRecovery.after(world, step.action());
            PlanResult rest = AfterRecovery.result(world, scenario);
            World end = rest instanceof PlanResult.Planned p ? AfterRecovery.after(world, p.plan()) : world;

            assertThat(AfterRecovery.result(end, scenario))
                    .as("after %s", step.id())
                    .isInstanceOf(PlanResult.NothingToDo.class);
        }
    }

    @Test
    void restoreIsRefusedBeforeFailover() {
        assertThat(reasons(LostSite.world("2.10.27"), RESTORE)).containsExactly(Reason.NO_LEADER);
        assertThat(reasons(AfterRecovery.bridged("2.10.27"), RESTORE)).containsExactly(Reason.UNFINISHED);
    }

    @Test
    void restoreIsRefusedIfFormerNameIsReachable() {
        World back = AfterRecovery.after(
                AfterRecovery.bridged("2.10.27"), new StartServer(new ServerName("us_1"), Role.SERVER, US, false));

        assertThat(reasons(back, RESTORE)).contains(Reason.SITE_NOT_GIVEN_UP);
    }

    @Test
    void returnIsRefusedAfterSiteWasDeclaredLost() {
        assertThat(reasons(AfterRecovery.recovered("2.10.27"), RETURN)).containsExactly(Reason.NOT_READY_TO_REJOIN);
        assertThat(reasons(AfterRecovery.recovered("2.12.15"), RETURN)).containsExactly(Reason.TECHNIQUE);
    }

    @Test
    void failbackIsRefusedWhileMemberElsewhereIsMissing() {
        World world = AfterRecovery.after(
                AfterRecovery.recovered("2.10.27"), new StopServer(new ServerName("emea_3"), Role.SERVER));

        assertThat(reasons(world, RESTORE)).contains(Reason.SURVIVORS_MISSING);
    }

    @Test
    void failbackOfUnknownSiteIsRefused() {
        assertThat(reasons(AfterRecovery.recovered("2.10.27"), new Scenario.Restore(new SiteName("mars"))))
                .containsExactly(Reason.UNKNOWN_SITE);
    }

    private static List<Reason> reasons(World world, Scenario scenario) {
        return LostSite.refused(AfterRecovery.result(world, scenario)).stream()
                .map(Refusal::reason)
                .toList();
    }

    private static Step step(Plan plan, String id) {
        return plan.steps().stream()
                .filter(s -> s.id().text().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static List<ServerName> names(String... names) {
        return List.of(names).stream().map(ServerName::new).toList();
    }
}
