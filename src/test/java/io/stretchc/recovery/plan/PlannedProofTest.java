package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator verifies every prefix of the plans for the loss and the return of a site. */
class PlannedProofTest {
    private static final SiteName US = new SiteName("us");

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void everyPrefixOfRecoveryKeepsSafetyRules(String version) {
        proved(LostSite.world(version), LostSite.recover(version));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0", "2.15.1"})
    void everyPrefixOfBridgeKeepsSafetyRules(String version) {
        proved(
                LostSite.world(version),
                LostSite.planned(LostSite.result(LostSite.of(version), LostSite.RICH, new Scenario.Bridge(US), null)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void everyPrefixOfRestoreKeepsSafetyRules(String version) {
        proved(seen(AfterRecovery.recovered(version)), AfterRecovery.restore(version));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0", "2.15.1"})
    void everyPrefixOfReturnKeepsSafetyRules(String version) {
        proved(seen(AfterRecovery.bridged(version)), AfterRecovery.returnPlan(version));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.5", "2.15.1"})
    void everyPrefixOfRefillKeepsSafetyRules(String version) {
        proved(UnreachableServerFixtures.blankLeader(version), UnreachableServerFixtures.refill(version));
    }

    private static World seen(World world) {
        return World.of(AfterRecovery.observe(world), LostSite.RICH);
    }

    private static void proved(World start, Plan plan) {
        Proof proof = Simulator.prove(start, plan);

        assertThat(proof.violations()).as("%s", LostSite.ids(plan)).isEmpty();
        assertThat(proof.prefixes()).isGreaterThan(plan.steps().size());
    }
}
