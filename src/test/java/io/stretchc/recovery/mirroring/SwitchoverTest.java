package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.JOBS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.run.ApplyFailure;
import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SwitchoverTest {
    private static final String UNDONE = "The switchover was undone";

    @Test
    void failureIsUndoneUntilTheDecisionAndNeverAfterIt() throws StretchcException {
        ModelOperator start = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = start.plan();
        var outcomes = new ArrayList<Long>();
        for (int failing = 1; ; failing++) {
            ModelOperator operator = start.copy();
            var left = new AtomicInteger(failing);
            operator.sites.hook = step -> {
                operator.sites.runClients();
                if (left.decrementAndGet() == 0) {
                    throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "no reply");
                }
            };
            if (catchThrowable(() -> operator.apply(plan.withoutJournal())) == null) {
                break;
            }
            long epoch = operator.roles().epoch();
            outcomes.add(epoch);
            assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(EAST, stream) == (epoch == 0));
            if (epoch == 0) {
                assertThat(operator.sites.get(EAST, ORDERS).consumers.values())
                        .noneMatch(SiteConsumer::isPausedAsStandby);
            }
            operator.settleAndCheck();
            assertThat(operator.sites.rules().findTails()).isEmpty();
        }
        assertThat(outcomes).isSorted().contains(0L, 1L);
    }

    @Test
    void isUndoneIfTheLinkFailsBeforeTheMirrorsHaveTheLastMessage() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        onParking(operator, () -> {
            operator.sites.isLinkCut = true;
            operator.sites.publish(EAST, SETTINGS);
        });

        assertUndone(operator, operator.plan());
    }

    @Test
    void isUndoneIfTheStandbyIsLost() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        onParking(operator, () -> operator.sites.lose(WEST));

        assertUndone(operator, operator.plan());
    }

    @Test
    void isUndoneIfAMirrorDisappears() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        onParking(operator, () -> operator.sites.stored(WEST).remove(SETTINGS));

        assertUndone(operator, operator.plan());
    }

    @Test
    void isUndoneIfItsResumptionFailsInAStageBeforeTheParking() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = operator.plan();
        operator.interrupt(plan, step -> step.startsWith("east"));
        operator.sites.isLinkCut = true;

        assertUndone(operator, plan);
    }

    @Test
    void survivesFailingObservationsAfterEveryStep() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        operator.sites.hook = step -> operator.sites.observationsToFail = 2;

        operator.apply(operator.plan());

        operator.sites.rules().checkSettled(WEST);
    }

    @Test
    void isNotUndoneWhileTheOtherSiteMayHaveTakenOver() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved switchover = operator.plan();
        operator.interrupt(switchover, step -> step.startsWith("east"));
        operator.sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));
        operator.sites.bringBack(EAST);
        operator.sites.hidden.add(WEST);

        assertThatThrownBy(() -> operator.apply(switchover)).hasMessageContaining("stay parked");

        assertThat(operator.sites.acceptsWrites(EAST, ORDERS)).isFalse();
    }

    @Test
    void keepsTheMessagesOfTheFormerPrimaryWithoutTheLink() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        operator.sites.hook = step -> operator.sites.isLinkCut |= step.equals("move the clients");

        assertThatThrownBy(() -> operator.apply(operator.plan()))
                .hasMessageContaining("no contact")
                .hasMessageNotContaining(UNDONE);

        assertThat(operator.sites.get(EAST, ORDERS).describe().isMirror()).isTrue();
        assertThat(operator.sites.get(EAST, ORDERS).messages)
                .isNotEmpty()
                .isEqualTo(operator.sites.get(WEST, ORDERS).messages);
    }

    @Test
    void optedOutStreamKeepsItsMessagesForTheWayBack() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        var jobs = new TreeMap<>(operator.sites.get(EAST, JOBS).messages);

        operator.settleAndCheck();
        assertThat(operator.sites.get(WEST, JOBS).messages).isEmpty();
        operator.changePrimary();
        operator.settleAndCheck();

        assertThat(operator.sites.get(EAST, JOBS).messages).isNotEmpty().isEqualTo(jobs);
    }

    @Test
    void consumerWithoutALeaderResumesAtItsSavedPosition() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        operator.removeLeaderOfConsumer(EAST);
        ModelOperator.Saved plan = operator.plan();

        operator.apply(plan);

        assertThat(plan.plan().warnings())
                .anyMatch(warning -> warning.startsWith("`APP/ORDERS/billing` has no leader"));
        assertThat(operator.sites.get(WEST, ORDERS).consumers.values())
                .singleElement()
                .matches(consumer ->
                        !consumer.isPausedAsStandby() && consumer.ackFloor().equals(OptionalLong.of(3)));
    }

    @Test
    void warnsOfACopyThatCannotBeResumed() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        operator.removeLeaderOfConsumer(WEST);

        operator.apply(operator.plan());

        assertThat(operator.warnings)
                .satisfiesExactlyInAnyOrder(
                        warning ->
                                assertThat(warning).startsWith("`APP/ORDERS/billing` is still paused in site `west`"),
                        warning -> assertThat(warning).contains("`APP/ORDERS/billing` were not saved"));
    }

    /** Runs a fault after the first stream is parked. */
    private static void onParking(ModelOperator operator, Runnable fault) {
        operator.sites.hook = step -> {
            if (step.startsWith("east")) {
                operator.sites.hook = later -> {};
                fault.run();
            }
        };
    }

    private static void assertUndone(ModelOperator operator, ModelOperator.Saved plan) throws QueryFault {
        assertThatThrownBy(() -> operator.apply(plan))
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining(UNDONE);
        assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(EAST, stream));
        assertThat(operator.roles()).isEqualTo(SiteRoles.initial(EAST));
    }
}
