package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.World;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import org.junit.jupiter.api.Test;

/** The differences that are reported between an approved plan and the plan that would be created now. */
class StalenessTest {
    private static final ClusterSnapshot NOW = LostSite.of("2.10.27").snapshot();
    private static final String[] ALL = {"emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3"};

    private static Plan plan(World world) {
        return LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));
    }

    @Test
    void newMessagesDoNotMakeAPlanStale() {
        World later = LostSite.of("2.10.27");
        later.stream("em2").messages.replaceAll((server, n) -> n + 100);

        assertThat(Staleness.findDifferences(LostSite.recover("2.10.27"), plan(later), later.snapshot()))
                .isEmpty();
    }

    @Test
    void aStepDoneManuallyDoesNotMakeAPlanStale() {
        World later =
                LostSite.of("2.10.27").withMetaMembers(6, ALL).joined("emea_4").claimedBy("emea_1");
        Plan now = plan(later);

        assertThat(now.steps()).noneMatch(s -> s.id().text().equals("start-emea_4"));
        assertThat(Staleness.findDifferences(LostSite.recover("2.10.27"), now, later.snapshot()))
                .isEmpty();
        assertThat(Staleness.findDifferences(LostSite.recover("2.10.27"), now, NOW))
                .contains("the step `start-emea_4` is gone");
    }

    @Test
    void anAddedOrRemovedStreamIsADifference() {
        World later = LostSite.of("2.10.27");
        var more = new World.Stream("emea_1", "us_1", "us_2");
        more.leader = null;
        more.messages.remove("us_1");
        more.messages.remove("us_2");
        later.with("more", more);

        assertThat(Staleness.findDifferences(LostSite.recover("2.10.27"), plan(later), later.snapshot()))
                .contains("the stream `APP/more` is affected by the loss now", "there is a new step, `move-APP-more`");
        assertThat(Staleness.findDifferences(plan(later), LostSite.recover("2.10.27"), NOW))
                .contains(
                        "the stream `APP/more` is no longer affected by the loss", "the step `move-APP-more` is gone");
    }

    @Test
    void aLostReplicaIsADifference() {
        World later = LostSite.of("2.10.27");
        later.stream("em2").messages.remove("emea_3");

        assertThat(Staleness.findDifferences(LostSite.recover("2.10.27"), plan(later), later.snapshot()))
                .anySatisfy(s ->
                        assertThat(s).startsWith("the stream `APP/em2` has its copies now on `emea_2` instead of"));
    }

    /** Only a meta leader lists such a stream, including one that has lost its followers and has not noticed yet. */
    @Test
    void aStreamWithoutReplicasThatIsNoLongerListedIsNoDifference() {
        World early = LostSite.of("2.10.27");
        World.Stream gone = new World.Stream("us_1", "us_2", "us_3");
        gone.leader = null;
        gone.messages.clear();
        early.with("gone", gone);

        assertThat(Staleness.findDifferences(plan(early), LostSite.recover("2.10.27"), NOW))
                .noneMatch(s -> s.contains("no longer affected by the loss"));
    }

    @Test
    void aGreaterRiskThanApprovedIsADifference() {
        Plan plan = LostSite.recover("2.10.27");
        var steps = plan.steps().stream()
                .map(s -> s.risk() == Risk.IRREVERSIBLE
                        ? new Step(
                                s.id(),
                                s.action(),
                                s.before(),
                                s.after(),
                                s.within(),
                                Risk.DISRUPTIVE,
                                s.undo(),
                                s.byHand(),
                                s.reason())
                        : s)
                .toList();
        var edited = new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                plan.consumers(),
                null,
                plan.warnings(),
                steps);

        assertThat(Staleness.findDifferences(edited, plan, NOW))
                .contains("the step `remove-us_1` is now irreversible instead of disruptive");
    }

    @Test
    void anotherServerVersionIsADifference() {
        assertThat(Staleness.findDifferences(LostSite.recover("2.10.27"), LostSite.recover("2.15.1"), NOW))
                .contains("the oldest nats-server that answers is now 2.15.1 instead of 2.10.27");
    }
}
