package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatorTest {
    private static final SiteName US = new SiteName("us");
    private static final Scenario RECOVER = new Scenario.Recover(US);

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1"})
    void theWalkthroughsRecoveryIsProvedOnEveryVersion(String version) {
        World world = Worlds.walkthrough(version).lose("us").world();
        List<Action> plan = ReferencePlans.recover(world, US).orElseThrow();

        assertThat(BarePlans.prove(world, plan, ReferencePlans.losses(world), RECOVER)
                        .violations())
                .as("%s", plan)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.14.0", "2.15.1"})
    void theWalkthroughsBridgeIsProved(String version) {
        World world = Worlds.walkthrough(version).lose("us").world();
        List<Action> plan = ReferencePlans.bridge(world, US).orElseThrow();

        assertThat(BarePlans.prove(world, plan, List.of(), new Scenario.Bridge(US))
                        .violations())
                .as("%s", plan)
                .isEmpty();
    }

    /** Each mutation swaps two adjacent steps or omits one. */
    @Test
    void mutatedPlansAreCaughtByTheExpectedRules(TestReporter reporter) {
        int clean = 0;
        var caught = new EnumMap<SafetyRule, Integer>(SafetyRule.class);
        for (String version : List.of("2.9.10", "2.10.27", "2.12.8", "2.12.15", "2.14.0", "2.15.1")) {
            World world = Worlds.walkthrough(version).lose("us").world();
            List<Action> plan = ReferencePlans.recover(world, US).orElseThrow();
            List<LossEntry> losses = ReferencePlans.losses(world);
            for (List<Action> other : mutationsOf(plan)) {
                Proof proof = BarePlans.prove(world, other, losses, RECOVER);
                if (proof.holds()) {
                    clean++;
                } else {
                    caught.merge(proof.violations().get(0).rule(), 1, Integer::sum);
                }
            }
        }
        reporter.publishEntry("changed plans", clean + " still prove clean, caught " + caught);
        assertThat(caught)
                .containsKeys(
                        SafetyRule.CENSUS,
                        SafetyRule.ATTESTATION,
                        SafetyRule.WORKS,
                        SafetyRule.ONE_CHANGE,
                        SafetyRule.END);
    }

    private static List<List<Action>> mutationsOf(List<Action> plan) {
        var all = new ArrayList<List<Action>>();
        for (int i = 0; i < plan.size(); i++) {
            var shorter = new ArrayList<>(plan);
            shorter.remove(i);
            all.add(shorter);
            if (i > 0) {
                var swapped = new ArrayList<>(plan);
                swapped.set(i, plan.get(i - 1));
                swapped.set(i - 1, plan.get(i));
                all.add(swapped);
            }
        }
        return all;
    }

    @Test
    void tenThousandStreamsAreProvedByOneStreamPerEquivalenceClass() {
        Worlds worlds = Worlds.on("2.10.27").site("emea", 3).site("us", 3);
        for (int i = 0; i < 10_000; i++) {
            worlds.stream("s" + i, "ha:1", "emea_" + (1 + i % 3) + " us_1 us_2");
        }
        World world = worlds.lose("us").world();
        List<Action> plan = ReferencePlans.recover(world, US).orElseThrow();

        Proof proof = BarePlans.prove(world, plan, ReferencePlans.losses(world), RECOVER);

        assertThat(proof.violations()).isEmpty();
        assertThat(proof.prefixes()).isGreaterThan(20_000);
        assertThat(StreamBatch.partition(world, BarePlans.steps(plan), List.of(), OwnerScope.NONE))
                .singleElement()
                .satisfies(s -> assertThat(s.start().streams()).hasSize(3));
    }

    /** In a single batch, every step would be simulated on every stream. */
    @Test
    void streamsThatAllDifferAreProvedInBatches() {
        Worlds worlds = Worlds.on("2.10.27").site("emea", 3).site("us", 3);
        for (int i = 0; i < 40; i++) {
            worlds.stream("s" + i, "ha:" + i, "emea_1 us_1 us_2");
        }
        World world = worlds.lose("us").world();
        List<Step> plan = BarePlans.steps(ReferencePlans.recover(world, US).orElseThrow());

        List<StreamBatch> parts = StreamBatch.partition(world, plan, ReferencePlans.losses(world), OwnerScope.NONE);

        assertThat(parts)
                .hasSize(4)
                .allSatisfy(p -> assertThat(p.start().streams()).hasSizeBetween(1, 12));
        assertThat(parts.stream().flatMap(p -> p.start().streams().keySet().stream()))
                .containsExactlyInAnyOrderElementsOf(world.streams().keySet());
        assertThat(parts.stream().flatMap(p -> p.indices().stream()).distinct()).hasSize(plan.size());
    }
}
