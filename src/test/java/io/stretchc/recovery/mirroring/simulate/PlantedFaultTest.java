package io.stretchc.recovery.mirroring.simulate;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.JOBS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.ModelSitePlanner;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the simulation of a plan, and the rules of these tests, notice what they are there to notice. */
class PlantedFaultTest {

    @Test
    void simulatorRejectsAStreamThatOpensInTheStandby() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelOperator.Saved plan = withSiteStep(operator, new StreamAction.CreateStream(JOBS, 1, List.of()));

        assertThatThrownBy(() -> simulate(operator, plan))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("in both sites");
        assertThatThrownBy(() -> operator.apply(plan))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("in both sites");
    }

    @Test
    void simulatorRejectsAResetBeyondTheEnd() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelOperator.Saved plan = withSiteStep(operator, new ConsumerAction.ResetConsumer(ORDERS, "billing", 7));

        assertThatThrownBy(() -> simulate(operator, plan))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("skip messages");
    }

    @Test
    void simulatorRejectsAFailbackThatLeavesAStreamOpen() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved failback = operator.plan();
        ModelOperator.Saved plan = failback.withStages(failback.plan().stages().subList(1, 3));

        assertThatThrownBy(() -> simulate(operator, plan))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("after the last stage");
    }

    @ParameterizedTest
    @CsvSource({
        "SWITCHOVER, PARK, made no progress",
        "FAILBACK, SAVE_UNMIRRORED, may have messages that the primary lacks"
    })
    void simulatorRefusesAPlanThatLacksAStage(Situation situation, Stage.Kind omitted, String cause)
            throws StretchcException {
        ModelOperator operator = situation.arrange();

        assertThat(simulate(operator, operator.plan().without(omitted))
                        .orElseThrow()
                        .problem())
                .contains(cause);
    }

    @Test
    void rulesNoticeASkippedMessage() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelOperator.Saved plan = withSiteStep(operator, new ConsumerAction.ResetConsumer(ORDERS, "billing", 5));

        assertThatThrownBy(() -> operator.apply(plan))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("skips a message");
    }

    @Test
    void rulesNoticeATailThatWasNotCompared() throws StretchcException {
        ModelOperator original = Situation.FAILBACK.arrange();
        ModelOperator operator = original.on(new ModelSites(original.sites) {
            @Override
            public OptionalLong countIfSaved(SiteName site, StreamId stream, long firstSequence, StreamId tail) {
                get(site, tail).messages.remove(firstSequence);
                return OptionalLong.of(1);
            }
        });

        assertThatThrownBy(operator::settleAndCheck)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("lost messages of APP/ORDERS");
    }

    @Test
    void rulesNoticeADivergedStreamThatBecomesAMirror() throws StretchcException {
        ModelOperator original = Situation.FAILBACK_WITHOUT_TAIL.arrange();
        original.sites.rollBack(EAST, ORDERS, 2);
        original.sites.publish(EAST, ORDERS);
        ModelOperator operator = original.on(new ModelSites(original.sites) {
            @Override
            public Optional<StoredMessage> findAfter(SiteName site, StreamId id, Instant time) {
                return Optional.empty();
            }
        });

        assertThatThrownBy(operator::settleAndCheck)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the mirror of APP/ORDERS equals its origin");
    }

    /** Returns a plan whose only step runs in the standby, which it takes for the primary. */
    private static ModelOperator.Saved withSiteStep(ModelOperator operator, Action action) throws QueryFault {
        Plan sitePlan = new ModelSitePlanner(operator.sites, operator.topology()).planOf(WEST, List.of(action));
        var view = SiteView.of(WEST, SiteRoles.initial(WEST));
        return operator.plan()
                .withStages(List.of(new Stage(new StepId("planted"), Stage.Kind.CHANGE_SITE, view, sitePlan)));
    }

    private static Optional<Refusal> simulate(ModelOperator operator, ModelOperator.Saved saved) throws QueryFault {
        return MirroredSimulator.findObstacle(
                saved.plan(), saved.topology(), operator.sites.observe(List.of(EAST, WEST)));
    }
}
