package io.stretchc.recovery.plan.converge;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StoreChange;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreRefillsTest {
    @Test
    void serversRestartEmptyOneAtATimeAfterAMetaSnapshot() {
        World start = UnreachableServerFixtures.world("2.10.27");
        List<ServerName> servers = List.copyOf(start.reachableServers());
        var change = new Scenario.Converge(List.of(), servers, List.of(), List.of(), List.of(), List.of(), List.of())
                .with(new StoreChange(servers, List.of()));

        Plan plan = LostSite.planned(UnreachableServerFixtures.result(start, change));

        assertThat(Simulator.prove(start, plan).violations()).isEmpty();
        assertThat(plan.irreversible())
                .hasSameSizeAs(servers)
                .allMatch(step -> step.action().restartsEmpty());
        assertThat(plan.steps().stream().takeWhile(step -> !step.action().restartsEmpty()))
                .anyMatch(step -> step.action().is(Trait.AWAITS_PERSISTENCE));
    }
}
