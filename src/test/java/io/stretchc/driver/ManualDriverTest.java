package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.SilentServer;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A person is told what to do, in the words of the plan. */
class ManualDriverTest {
    /** On 2.10.27 arbiters are started, and stopped in the end. */
    private static final Plan PLAN = LostSite.recover("2.10.27");

    private final ManualDriver driver = new ManualDriver(PLAN, text -> text, question -> false);

    @Test
    void eachStepIsToldInThePlansWords() {
        Step start = step(PLAN, StartServer.class);
        Step stop = step(PLAN, StopServer.class);

        assertThat(told(driver.start((StartServer) start.action())))
                .contains(start.byHand().expect());
        assertThat(told(driver.stop((StopServer) stop.action())))
                .contains(stop.byHand().expect());
        assertThat(start.byHand().expect()).isNotEqualTo(stop.byHand().expect());
    }

    @Test
    void anEmptyStoreIsAskedForOnlyWhereItMustBeEmpty() {
        var blank = (StartServer) step(PLAN, StartServer.class).action();
        var kept = new StartServer(blank.server(), blank.role(), blank.site(), false);

        assertThat(blank.blank()).isTrue();
        assertThat(told(driver.start(blank))).contains("must be empty");
        assertThat(told(driver.start(kept))).doesNotContain("must be empty");
    }

    @Test
    void aServerOfWhichThePlanSaysNothingRefersToThePlan() {
        assertThat(told(driver.copy(new ServerName("nobody")))).contains("see the plan");
    }

    @Test
    void aCopyIsToldForEachServerOfTheStep() {
        Step copies = step(PLAN, CopyStores.class);

        for (ServerName server : ((CopyStores) copies.action()).copies()) {
            assertThat(told(driver.copy(server))).contains(copies.byHand().expect());
        }
        assertThat(driver.copies()).isFalse();
    }

    @Test
    void aReloadIsPartOfTheStepThatChangesTheTags() {
        Plan fallback = SilentServer.fallback("2.9.10");
        Step retag = step(fallback, RetagServer.class);
        var person = new ManualDriver(fallback, text -> text, question -> false);

        assertThat(told(person.reload(((RetagServer) retag.action()).server())))
                .isEqualTo(told(person.retag((RetagServer) retag.action())))
                .contains(retag.byHand().expect());
    }

    @Test
    void aPersonWhoCanBeAskedOnlyBringsTheFile() {
        Plan converge = PlannedScenario.of("converge", "2.12.15").plan();
        var configure = converge.steps().stream()
                .map(Step::action)
                .flatMap(a -> a instanceof ConfigureServer c && !c.restart() ? Stream.of(c) : Stream.of())
                .findFirst()
                .orElseThrow();
        var asked = new ArrayList<String>();

        assertThat(new ManualDriver(converge, text -> text, asked::add).configure(configure, true))
                .isInstanceOf(Outcome.Acted.class);
        assertThat(asked)
                .singleElement()
                .asString()
                .contains("check it with", "`done`")
                .doesNotContain("nats request");
        assertThat(told(new ManualDriver(converge, text -> text, question -> false).configure(configure, true)))
                .contains("nats request");
    }

    private static Step step(Plan plan, Class<? extends Action> kind) {
        return plan.steps().stream()
                .filter(s -> kind.isInstance(s.action()))
                .findFirst()
                .orElseThrow();
    }

    private static String told(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.ByPerson.class);
        return ((Outcome.ByPerson) outcome).what();
    }
}
