package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualDriverTest {
    private static final boolean REACHABLE = true;
    /** On 2.10.27, this plan starts arbiters and stops them at the end. */
    private static final Plan PLAN = LostSite.recover("2.10.27");

    private final ManualDriver driver = new ManualDriver(PLAN, ManualInstructions.AS_PLANNED, question -> false);

    @Test
    void aManualStepShowsTheInstructionsOfThePlan() {
        Step start = step(PLAN, StartServer.class);
        Step stop = step(PLAN, StopServer.class);

        assertThat(instructionsOf(driver.start((StartServer) start.action())))
                .contains(start.byHand().instructions());
        assertThat(instructionsOf(driver.stop((StopServer) stop.action())))
                .contains(stop.byHand().instructions());
        assertThat(start.byHand().instructions()).isNotEqualTo(stop.byHand().instructions());
    }

    @Test
    void anEmptyStoreIsRequestedOnlyForABlankStart() {
        var blank = (StartServer) step(PLAN, StartServer.class).action();
        var kept = new StartServer(blank.server(), blank.role(), blank.site(), /* blank= */ false);

        assertThat(blank.blank()).isTrue();
        var instructions = new ManualInstructions() {
            @Override
            public Optional<String> describeStart(StartServer action) {
                return action.equals(blank) ? Optional.of("INSTRUCTIONS") : Optional.empty();
            }
        };
        var fixedText = new ManualDriver(PLAN, instructions, question -> false);
        golden("manual-starts.txt")
                .assertMatches("blank: " + instructionsOf(fixedText.start(blank)) + "\nkept: "
                        + instructionsOf(fixedText.start(kept)) + "\n");
    }

    @Test
    void anActionWithoutAStepRefersToThePlan() {
        golden("manual-without-step.txt").assertMatches(instructionsOf(driver.copy(new ServerName("nobody"))) + "\n");
    }

    @Test
    void copyShowsTheInstructionsForEachServerOfTheStep() {
        Step copies = step(PLAN, CopyStores.class);

        for (ServerName server : ((CopyStores) copies.action()).serversToCopy()) {
            assertThat(instructionsOf(driver.copy(server)))
                    .contains(copies.byHand().instructions());
        }
        assertThat(driver.copies()).isFalse();
    }

    @Test
    void aReloadIsPartOfTheStepThatChangesTheTags() {
        Plan fallback = UnreachableServerFixtures.fallback("2.9.10");
        Step retag = step(fallback, RetagServer.class);
        var manualDriver = new ManualDriver(fallback, ManualInstructions.AS_PLANNED, question -> false);

        assertThat(instructionsOf(manualDriver.reload(((RetagServer) retag.action()).server())))
                .isEqualTo(instructionsOf(manualDriver.retag((RetagServer) retag.action())))
                .contains(retag.byHand().instructions());
    }

    @Test
    void anInteractiveOperatorIsAskedToDeployButNotToReload() {
        Plan converge = PlannedScenario.of("converge", "2.12.15").plan();
        var configure = converge.steps().stream()
                .map(Step::action)
                .flatMap(a -> a instanceof ConfigureServer c && !c.restart() ? Stream.of(c) : Stream.of())
                .findFirst()
                .orElseThrow();
        var prompts = new ArrayList<String>();
        var instructions = new ManualInstructions() {
            @Override
            public Optional<String> describeConfigure(ConfigureServer action) {
                return Optional.of("DEPLOY AND RELOAD");
            }

            @Override
            public Optional<String> describeDeployment(ConfigureServer action) {
                return Optional.of("DEPLOY");
            }
        };

        assertThat(new ManualDriver(converge, instructions, prompts::add).configure(configure, REACHABLE))
                .isInstanceOf(Outcome.Acted.class);
        assertThat(prompts)
                .singleElement()
                .asString()
                .contains("DEPLOY", "`done`")
                .doesNotContain("RELOAD");
        assertThat(instructionsOf(
                        new ManualDriver(converge, instructions, question -> false).configure(configure, REACHABLE)))
                .contains("DEPLOY AND RELOAD");
    }

    private static GoldenFile golden(String name) {
        return new GoldenFile(Path.of("src/test/golden/executor", name));
    }

    private static Step step(Plan plan, Class<? extends Action> kind) {
        return plan.steps().stream()
                .filter(s -> kind.isInstance(s.action()))
                .findFirst()
                .orElseThrow();
    }

    private static String instructionsOf(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.ByPerson.class);
        return ((Outcome.ByPerson) outcome).what();
    }
}
