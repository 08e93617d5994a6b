package io.stretchc.recovery.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.VersionWarning;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UpgradePlanTest {
    @Test
    void upgradeToNonexistentVersionIsRefused() {
        assertThat(LostSite.refusedFor(
                                Reason.NO_SUCH_VERSION, upgrade(UnreachableServerFixtures.world("2.12.15"), "2.13.1"))
                        .problem())
                .contains("2.13.1");
    }

    @Test
    void unknownTargetVersionCausesWarning() {
        assertThat(Warnings.only(
                        upgrade(UnreachableServerFixtures.world("2.15.3"), "2.99.0"),
                        VersionWarning.UnknownTargetVersion.class))
                .contains("2.99.0");
        assertThat(Warnings.kinds(upgrade(UnreachableServerFixtures.world("2.15.1"), "2.15.3")))
                .doesNotContain(VersionWarning.UnknownTargetVersion.class, VersionWarning.UnknownRunningVersion.class);
    }

    @Test
    void stricterSubscribePermissionsCauseWarning() {
        assertThat(Warnings.kinds(upgrade(UnreachableServerFixtures.world("2.15.3"), "2.15.4")))
                .contains(VersionWarning.WildcardSubscriptionsRefused.class);
    }

    @Test
    void unknownRunningVersionCausesWarning() {
        assertThat(Warnings.only(
                        upgrade(UnreachableServerFixtures.world("2.14.99"), "2.15.3"),
                        VersionWarning.UnknownRunningVersion.class))
                .contains("2.14.99");
    }

    @Test
    void unreachableServerCausesOneRefusalThatListsItsStreams() {
        assertThat(refusals(UnreachableServerFixtures.world("2.12.15", "us_2"), "2.14.10"))
                .singleElement()
                .satisfies(refusal -> {
                    assertThat(refusal.reason()).isEqualTo(Reason.SURVIVORS_MISSING);
                    assertThat(refusal.problem()).contains("`us_2`", "`APP/foo` (2/3)");
                    assertThat(refusal.remedy()).contains("`us_2`");
                });
    }

    @Test
    void upgradeHasNothingToDoIfAllRunTargetVersion() {
        assertThat(upgrade(UnreachableServerFixtures.world("2.12.15"), "2.12.15"))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    /** From 2.15 on, such a stream takes no further consumer unless a limit allows it. */
    @Test
    void streamAtConsumerLimitCausesWarning() {
        var cluster = ClusterFixture.healthy();
        IntStream.range(0, 1000).forEach(i -> cluster.stream("foo").unseen.add("c" + i));
        var input = new PlanInput(
                ClusterFixture.TOPOLOGY,
                new Plan.Source("stretch.yaml", "sha256:0"),
                cluster.snapshot(),
                "sha256:0",
                null);

        assertThat(Warnings.only(
                        Planner.plan(input, new Scenario.Upgrade(version("2.15.3"), false)),
                        VersionWarning.ConsumerLimitReached.class))
                .contains("`APP/foo`", "1000");
        assertThat(Warnings.kinds(Planner.plan(input, new Scenario.Upgrade(version("2.14.10"), false))))
                .doesNotContain(VersionWarning.ConsumerLimitReached.class);
    }

    /** The feature flag protects the older servers, so no intermediate version is needed. */
    @Test
    void directUpgradeSetsFeatureFlagOnEachServer() {
        World start = UnreachableServerFixtures.world("2.12.15");

        Plan direct = LostSite.planned(
                UnreachableServerFixtures.result(start, new Scenario.Upgrade(version("2.15.3"), true)));

        assertThat(direct.steps().stream().map(Step::action).filter(UpgradeServer.class::isInstance))
                .hasSize(6)
                .allSatisfy(
                        a -> assertThat(((UpgradeServer) a).usesFeatureFlag()).isTrue());
        assertThat(Simulator.prove(start, direct).violations()).isEmpty();
    }

    @Test
    void directUpgradeIsRefusedWhereItsFeatureFlagIsToBeRemoved() {
        var upgrade = new Scenario.Upgrade(version("2.16.0"), /* direct= */ true);

        assertThat(UnreachableServerFixtures.result(UnreachableServerFixtures.world("2.12.15"), upgrade))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .extracting(Refusal::reason)
                                .containsExactly(Refusal.Reason.VERSIONS));
    }

    /** Two versions run side by side because an operator began the upgrade manually. */
    @Test
    void manuallyBegunUpgradeIsFinished() {
        World half = upgraded(UnreachableServerFixtures.world("2.12.15"), "2.12.15", "2.14.10");

        List<String> upgraded = LostSite.planned(upgrade(half, "2.14.10")).steps().stream()
                .filter(s -> s.action() instanceof UpgradeServer)
                .map(s -> s.id().text())
                .toList();

        assertThat(upgraded)
                .containsExactly("upgrade-emea_2-2.14.10", "upgrade-emea_3-2.14.10", "upgrade-emea_1-2.14.10");
    }

    /** An arbiter joined for the evacuation, and these releases recover from the loss of a site in different ways. */
    @Test
    void evacuatedSiteMayRejoinOnAnotherVersion() {
        PlannedScenario evacuated = PlannedScenario.of("evacuate", "2.10.27");
        World mixed = upgraded(AfterRecovery.after(evacuated.start(), evacuated.plan()), "2.10.27", "2.12.15");
        var failback = LostSite.change(names("us_1", "us_2", "us_3"), List.of());

        assertThat(LostSite.refused(AfterRecovery.result(mixed, failback)))
                .singleElement()
                .satisfies(r -> assertThat(r.remedy()).contains("stretchc plan --upgrade-to "));

        Plan upgrade = LostSite.planned(AfterRecovery.result(mixed, new Scenario.Upgrade(version("2.12.15"), false)));
        assertThat(Simulator.prove(mixed, upgrade).violations()).isEmpty();
        World whole = AfterRecovery.after(mixed, upgrade);
        assertThat(Simulator.prove(whole, LostSite.planned(AfterRecovery.result(whole, failback)))
                        .violations())
                .isEmpty();
    }

    /** The site {@code us} on another release than the rest. */
    private static World upgraded(World start, String from, String to) {
        World half = start;
        for (ServerName server : names("us_1", "us_2", "us_3")) {
            var action = new UpgradeServer(server, Role.SERVER, version(from), version(to), false);
            half = AfterRecovery.after(half, action);
        }
        return half;
    }

    private static List<ServerName> names(String... names) {
        return Stream.of(names).map(ServerName::new).toList();
    }

    private static List<Refusal> refusals(World world, String to) {
        return ((PlanResult.Refused) upgrade(world, to)).reasons();
    }

    private static PlanResult upgrade(World world, String to) {
        return UnreachableServerFixtures.result(world, new Scenario.Upgrade(version(to), false));
    }

    private static ServerVersion version(String text) {
        return ServerVersion.parse(text).orElseThrow();
    }
}
