package io.stretchc.recovery.mirroring.planning;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HaltedSiteStreamsTest {

    /** Answers for one site as the planner does if a halted stream is all that is wrong there. */
    private record HaltedIn(SiteName site, SitePlanner others) implements SitePlanner {
        @Override
        public Downtime inspect(SiteName inspected) {
            return others.inspect(inspected);
        }

        @Override
        public PlanResult plan(SiteView view) throws QueryFault {
            return view.site().equals(site)
                    ? new PlanResult.Refused(
                            List.of(new Refusal(Refusal.Reason.STREAM_HALTED, "halted", "").withHaltedStream(ORDERS)))
                    : others.plan(view);
        }

        @Override
        public Optional<Plan> planFencing(SiteName fenced) {
            return others.planFencing(fenced);
        }
    }

    @Test
    void theOtherStreamsRejoinAndTheFormerOriginKeepsItsMessages() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        var messages = new TreeMap<>(operator.sites.get(EAST, ORDERS).messages);

        ModelOperator.Saved plan = operator.save(planWithHaltedOrders(operator, WEST));
        operator.sites.leaderless.clear(); // The model cannot take the leader away in only one site.
        operator.apply(plan);

        assertThat(operator.sites.get(EAST, SETTINGS).describe().isMirror()).isTrue();
        assertThat(operator.sites.get(EAST, ORDERS).describe().isMirror()).isFalse();
        assertThat(operator.sites.get(EAST, ORDERS).messages).isEqualTo(messages);
    }

    @Test
    void aFormerOriginThatHasALeaderAgainIsParked() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved plan = operator.save(planWithHaltedOrders(operator, WEST));
        operator.sites.leaderless.clear();

        operator.apply(plan);

        assertThat(operator.sites.get(EAST, ORDERS).describe().isParked()).isTrue();
    }

    @Test
    void aStreamThatOnlyAwaitsAnElectionIsNotLeftOut() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.sites.leaderless.add(SETTINGS);
        ModelOperator.Saved plan = operator.save(planWithHaltedOrders(operator, WEST));
        operator.sites.leaderless.remove(SETTINGS);

        operator.apply(plan);

        assertThat(operator.sites.get(EAST, SETTINGS).describe().isMirror()).isTrue();
    }

    @Test
    void aFormerOriginIsParkedWithoutALeader() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();

        operator.apply(operator.save(planWithHaltedOrders(operator, WEST)));

        assertThat(operator.sites.get(EAST, ORDERS).describe().isParked()).isTrue();
        assertThat(operator.sites.get(EAST, SETTINGS).describe().isMirror()).isTrue();
    }

    @Test
    void aHaltThatThePlanDoesNotKnowStopsItOnlyAfterTheParkingAndANewPlanContinues() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved plan = operator.plan();
        operator.sites.leaderless.add(ORDERS);

        assertThatThrownBy(() -> operator.apply(plan)).hasMessageContaining("has halted, create a new plan");
        assertThat(operator.sites.get(EAST, ORDERS).describe().isParked()).isTrue();

        operator.apply(operator.save(planWithHaltedOrders(operator, WEST)));
        assertThat(operator.sites.get(EAST, SETTINGS).describe().isMirror()).isTrue();
    }

    @Test
    void aSwitchoverThatCanBeUndoneParksNoStreamWithoutALeader() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = operator.plan();
        ModelOperator.Saved fromParking = plan.withStages(plan.plan().stages().stream()
                .dropWhile(stage -> stage.kind() != Stage.Kind.PARK)
                .toList());
        operator.sites.leaderless.add(ORDERS);

        assertThatThrownBy(() -> operator.apply(fromParking)).isInstanceOf(ApplyFailure.class);

        assertThat(operator.sites.acceptsWrites(EAST, ORDERS)).isTrue();
    }

    @Test
    void aSwitchoverIsRefused() throws StretchcException {
        assertThat(planWithHaltedOrders(Situation.SWITCHOVER.arrange(), EAST))
                .isInstanceOfSatisfying(
                        MirroredPlanResult.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .extracting(Refusal::reason)
                                .containsExactly(Refusal.Reason.STREAM_HALTED));
    }

    private static MirroredPlanResult planWithHaltedOrders(ModelOperator operator, SiteName site) throws QueryFault {
        operator.sites.leaderless.add(ORDERS);
        MirroredPlanner.Input input = operator.input(operator.topology().sites());
        return MirroredPlanner.planNext(new MirroredPlanner.Input(
                input.topology(),
                input.source(),
                input.state(),
                input.sites(),
                new HaltedIn(site, input.sitePlanner()),
                input.clock()));
    }
}
