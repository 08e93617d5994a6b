package io.stretchc.recovery.plan.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.ConsumerLoss.Outcome;
import io.stretchc.recovery.plan.GoldenSections;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the loss report for consumers with fewer replicas than their stream, or without a quorum. */
class ConsumerLossesTest {
    private static final GoldenSections GOLDEN = new GoldenSections("consumers");
    /** {@code us_2} is unreachable and has the only replica of {@code c1}. */
    private static Plan planWithUnreachableServer(Scenario scenario) {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").unseen.add("c1");
        world.killed("us_2");
        return LostSite.planned(Planner.plan(
                new PlanInput(UnreachableServerFixtures.TOPOLOGY, LostSite.SOURCE, world.snapshot(), "sha256:s", null),
                scenario));
    }

    @Test
    void fallbackResetsConsumerWithoutSurvivingReplica() {
        assertThat(planWithUnreachableServer(new Scenario.Fallback(List.of(), false))
                        .consumers())
                .singleElement()
                .satisfies(l -> {
                    assertThat(l.consumers()).containsExactly("c1");
                    assertThat(l.outcome()).isEqualTo(Outcome.LOST);
                    GOLDEN.assertMatches("reset while its server may return", l.reason());
                });
    }

    @Test
    void replacementResetsConsumerWithoutSurvivingReplica() {
        assertThat(planWithUnreachableServer(new Scenario.Replace(new ServerName("us_2"), null))
                        .consumers())
                .extracting(ConsumerLoss::outcome)
                .containsExactly(Outcome.LOST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void recoveryKeepsPositionOfConsumerWithSurvivingReplica(String version) {
        ClusterFixture world = LostSite.of(version);
        world.stream("foo").unseen.add("c1");

        Plan plan =
                LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));

        assertThat(plan.consumers())
                .filteredOn(l -> l.stream().equals("foo"))
                .extracting(ConsumerLoss::consumers, ConsumerLoss::outcome)
                .containsExactly(tuple(List.of("c1"), Outcome.LOST), tuple(List.of("dur"), Outcome.KEPT));
        assertThat(plan.consumers()).extracting(ConsumerLoss::stream).doesNotContain("usr3", "em2");
    }

    /** All its members were killed soon after it had moved (2.14.10). */
    @Test
    void planWaitsForLeaderlessConsumer() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").consumerLed = false;

        PlanResult planned =
                LostSite.result(world, ClusterFixture.TOPOLOGY, LostSite.change(List.of(), List.of()), null);

        assertThat(LostSite.ids(LostSite.planned(planned))).contains("await-APP-foo");
    }

    /** Without a meta leader, consumers without a surviving replica are not listed. */
    @Test
    void unlistedConsumersAreDataAtRisk() {
        ClusterFixture world = LostSite.of("2.10.27").gap("account APP", "its list of streams could not be read");
        PlanResult recovery = LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null);
        PlanResult bridge = LostSite.result(world, LostSite.RICH, new Scenario.Bridge(new SiteName("us")), null);

        assertThat(LostSite.planned(recovery).consumers())
                .filteredOn(ConsumerLoss::isAboutUnlisted)
                .singleElement()
                .satisfies(loss -> assertThat(loss.reason())
                        .contains("`APP/em2`, `APP/foo`")
                        .doesNotContain("usr3", "r1em"));
        assertThat(LostSite.planned(bridge).consumers()).noneMatch(ConsumerLoss::isAboutUnlisted);
    }

    /** Consumers of a restored stream get the position of the backup; those of a recreated stream are lost. */
    @Test
    void consumersOfRecreatedStreamAreInLossReport() {
        assertThat(LostSite.recoverFromBackup("2.12.8").consumers())
                .filteredOn(l -> l.stream().equals("usr3"))
                .singleElement()
                .satisfies(l -> {
                    assertThat(l.consumers()).containsExactly("dur");
                    assertThat(l.outcome()).isEqualTo(Outcome.GOES_BACK);
                    GOLDEN.assertMatches("restored from a backup", l.reason());
                });
        assertThat(PlannedScenario.of("recover-recreated", "2.12.8").plan().consumers())
                .filteredOn(l -> l.stream().equals("foo"))
                .extracting(ConsumerLoss::outcome)
                .containsExactly(Outcome.LOST);
    }

    @Test
    void bridgeReportsUnreachableConsumersAsWaiting() {
        Plan plan = LostSite.planned(
                LostSite.result(LostSite.of("2.10.27"), LostSite.RICH, new Scenario.Bridge(new SiteName("us")), null));

        assertThat(plan.consumers())
                .filteredOn(l -> l.stream().equals("foo"))
                .extracting(ConsumerLoss::outcome)
                .containsExactly(Outcome.WAITS);
    }

    @Test
    void consumersWithQuorumAreNotInLossReport() {
        assertThat(UnreachableServerFixtures.fallback("2.10.27").consumers()).isEmpty();
    }
}
