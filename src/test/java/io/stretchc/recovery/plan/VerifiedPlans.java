package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.simulate.PlanVerifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Plans a scenario on a fixture, and verifies the plan as {@code plan} does. */
record VerifiedPlans(ResolvedTopology topology, ClusterFixture world, Set<String> accountsWithoutCredentials) {

    static VerifiedPlans of(ClusterFixture world) {
        return new VerifiedPlans(ClusterFixture.TOPOLOGY, world, Set.of());
    }

    static VerifiedPlans of(String topology, ClusterFixture world) {
        return new VerifiedPlans(Topologies.resolve(topology), world, Set.of());
    }

    VerifiedPlans withoutCredentials() {
        return new VerifiedPlans(topology, world, Set.of("APP"));
    }

    PlanResult result(Scenario scenario) {
        PlanInput input = new PlanInput(topology, new Plan.Source("", ""), world.snapshot(), "", null)
                .withoutCredentialsFor(new TreeSet<>(accountsWithoutCredentials))
                .withFailureScope(scenario.site());
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }

    Plan plan(Scenario scenario) {
        PlanResult result = result(scenario);
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        return ((PlanResult.Planned) result).plan();
    }

    List<Refusal> refusals(Scenario scenario) {
        PlanResult result = result(scenario);
        assertThat(result).isInstanceOf(PlanResult.Refused.class);
        return ((PlanResult.Refused) result).reasons();
    }
}
