package io.stretchc.recovery.mirroring.stages;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ModelApply;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.planning.MirroredPlanner;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FinalCheckTest {
    @Test
    void failbackThatLeavesAStreamWithoutAMirrorFails() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.sites.stored(EAST).remove(SETTINGS);
        MirroredPlanner.Input input = operator.input(List.of(EAST, WEST));
        ModelOperator.Saved plan = operator.save(MirroredPlanner.planNext(new MirroredPlanner.Input(
                input.topology(), input.source(), input.state(), input.sites(), new ServerDown(), input.clock())));

        assertThat(new ModelApply(operator.copy(), plan.withoutJournal()).run()).isEmpty();

        List<String> violations = new ModelApply(
                        operator, plan.without(Stage.Kind.CREATE_MIRRORS).without(Stage.Kind.AWAIT_MIRRORS))
                .run();

        assertThat(violations)
                .anySatisfy(text -> assertThat(text).contains("IV503", "OPS/KV_SETTINGS", "has no mirror"));
        assertThat(plan.plan().deploysTopology()).isFalse();
    }

    /** Refuses the plan of each site. */
    private static final class ServerDown implements SitePlanner {
        @Override
        public Downtime inspect(SiteName site) {
            return Downtime.UNKNOWN;
        }

        @Override
        public PlanResult plan(SiteView view) {
            return new PlanResult.Refused(
                    List.of(Refusal.of(Refusal.Reason.PRECONDITION_UNMET, "A server is down.\n\nStart it.")));
        }

        @Override
        public Optional<Plan> planFencing(SiteName site) {
            return Optional.empty();
        }
    }

    @Test
    void consumerThatStaysPausedFails() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        operator.removeLeaderOfConsumer(WEST);

        assertThat(new ModelApply(operator, operator.planWithout(EAST)).run())
                .singleElement()
                .asString()
                .contains("IV502", "Consumers are paused");
    }

    @Test
    void aFailoverThatLeavesAStreamClosedFails() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        operator.sites.leaderless.add(SETTINGS);
        var apply = new ModelApply(operator, operator.planWithout(EAST));

        assertThat(apply.run()).singleElement().asString().contains("OPS/KV_SETTINGS", "--lost east");
    }

    @Test
    void whatCannotBeObservedDoesNotPass() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        var apply = new ModelApply(operator, operator.plan());
        assertThat(apply.run()).isEmpty();

        operator.sites.hidden.add(EAST);
        assertThat(apply.coordinator.verify().violations())
                .singleElement()
                .asString()
                .contains("`east` is unreachable");

        operator.sites.hidden.clear();
        operator.sites.leaderless.add(ORDERS);
        assertThat(apply.coordinator.verify().violations())
                .singleElement()
                .asString()
                .startsWith("Unknown: stream APP/ORDERS");

        operator.sites.leaderless.clear();
        operator.sites.observationsToFail = Integer.MAX_VALUE;
        assertThat(apply.coordinator.verify().violations())
                .singleElement()
                .asString()
                .startsWith("Unknown: the sites");
    }

    @Test
    void streamsMayHaveTheirElectionsInTurn() throws StretchcException {
        ModelOperator start = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = start.plan();
        start.apply(plan);
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public MirroredState observe(List<SiteName> sites) throws QueryFault {
                StreamId next = leaderless.contains(ORDERS) ? SETTINGS : ORDERS;
                leaderless.clear();
                leaderless.add(next);
                return super.observe(sites);
            }
        });

        assertThat(new ModelApply(operator, plan).coordinator.verify().violations())
                .isEmpty();
    }
}
