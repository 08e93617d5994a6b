package io.stretchc.recovery.plan.converge;

import static io.stretchc.recovery.plan.UnreachableServerFixtures.rebootOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.RebootHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class RebootPlanTest {
    /** Reboots the host of us_1, to which the server of another host has moved. */
    private static PlanResult planWithServerOf(String host) {
        String text = UnreachableServerFixtures.ON_OWN_HOSTS.replace("host: " + host, "host: us-1");
        return UnreachableServerFixtures.result(
                UnreachableServerFixtures.world("2.10.27"), Topologies.resolve(text), rebootOf("us_1"));
    }

    @Test
    void allServersOfAHostAreCheckedTogether() {
        List<ServerName> both = List.of(new ServerName("us_1"), new ServerName("us_3"));

        assertThat(LostSite.planned(planWithServerOf("us-3")).steps())
                .filteredOn(step -> step.action() instanceof RebootHost)
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.action().restartedServers()).isEqualTo(both);
                    assertThat(step.before()).contains(MetaCondition.QuorumWithout.all(both));
                });
    }

    @Test
    void aHostWithTwoOfThreeReplicasIsNotRebooted() {
        assertThat(planWithServerOf("us-2"))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .extracting(Refusal::reason)
                                .containsExactly(Refusal.Reason.TOO_FEW_SERVERS));
    }
}
