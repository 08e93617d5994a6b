package io.stretchc.recovery.plan.builder;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LossReportTest {
    @Test
    void aStreamThatNeedsThreeOfFourVotesIsNotSaidToHaveItsQuorum() {
        ClusterFixture world = ClusterFixture.healthy().killed("us_2");
        world.stream("foo").leader = null;
        world.stream("foo").enlargedGroups = List.of(new EnlargedGroup("", 4));

        var lost = new SiteName("us_2");
        var input = new PlanInput(LostSite.RICH, LostSite.SOURCE, world.snapshot(), "sha256:s", null);

        Plan plan = LostSite.planned(Planner.plan(input.withFailureScope(lost), new Scenario.Recover(lost)));

        assertThat(plan.losses()).singleElement().satisfies(loss -> {
            assertThat(loss.impact().keepsAllMessages()).isTrue();
            assertThat(loss.reason()).contains("rejects writes", "3 of 4 votes");
        });
        assertThat(LostSite.ids(plan)).contains("await-APP-foo");
    }
}
