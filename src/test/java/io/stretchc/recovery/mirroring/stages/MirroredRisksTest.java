package io.stretchc.recovery.mirroring.stages;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ModelApply;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.simulate.SimulatedStream;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MirroredRisksTest {
    @ParameterizedTest
    @EnumSource
    void busySitesPassTheCheckAndTheVerification(Situation situation) throws StretchcException {
        ModelOperator operator = situation.arrange();
        ModelOperator.Saved plan = situation.plan(operator);
        operator.sites.isLagging = false;
        for (StreamId stream : STREAMS) {
            operator.sites.publish(operator.sites.clients, stream, 3);
            operator.sites.consume(operator.sites.clients, stream);
        }
        operator.sites.hook = step -> operator.sites.publish(operator.sites.clients, ORDERS);

        assertThat(new ModelApply(operator, plan).run()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER"})
    void refusesIfAMirrorHasVanished(Situation situation) throws StretchcException {
        ModelOperator operator = situation.arrange();
        ModelOperator.Saved plan = situation.plan(operator);
        operator.sites.stored(WEST).remove(ORDERS);

        assertStale(operator, plan, "stream `APP/ORDERS`");
    }

    @Test
    void refusesAFailoverToAMirrorThatWasRecreatedOrPurged() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        ModelOperator.Saved plan = operator.planWithout(EAST);
        SimulatedStream mirror = operator.sites.get(WEST, SETTINGS);

        mirror.messages.clear();
        assertStale(operator, plan, "no longer has any message");

        mirror.lastSequence = 0;
        assertStale(operator, plan, "ends at sequence 0");
    }

    @Test
    void comparesASurvivorThatRespondsLate() throws StretchcException {
        ModelOperator start = Situation.FAILOVER.arrange();
        ModelOperator.Saved plan = start.planWithout(EAST);
        start.sites.get(WEST, SETTINGS).messages.clear();
        var observations = new AtomicInteger();
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public MirroredState observe(List<SiteName> sites) throws QueryFault {
                if (observations.incrementAndGet() == 40) {
                    hidden.clear();
                }
                return super.observe(sites);
            }
        });
        operator.sites.hidden.add(WEST);

        assertStale(operator, plan, "no longer has any message");
    }

    @Test
    void refusesAFailoverIfTheCopyOfAConsumerIsGone() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        ModelOperator.Saved plan = operator.planWithout(EAST);
        operator.sites.get(WEST, ORDERS).consumers.clear();

        assertStale(operator, plan, "`billing` of stream `APP/ORDERS` is at risk", "has lost the position");
    }

    @Test
    void refusesAFailbackThatWouldSaveMessagesWhichItDoesNotShow() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK_WITHOUT_TAIL.arrange();
        ModelOperator.Saved plan = operator.plan();
        operator.sites.publish(EAST, ORDERS);

        assertStale(operator, plan, "stream `APP/ORDERS`", "unmirrored messages in site `east`");
    }

    @Test
    void failbackSavesMoreMessagesOfAStreamThatItShows() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved plan = operator.plan();
        operator.sites.publish(EAST, ORDERS, 5);

        assertThat(new ModelApply(operator, plan).run()).isEmpty();

        operator.sites.rules().checkSettled(WEST);
    }

    @Test
    void switchoverNeedsAPlanThatNamesTheConsumerWithoutALeader() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = operator.plan();
        operator.removeLeaderOfConsumer(EAST);

        assertStale(operator, plan, "`billing` of stream `APP/ORDERS` is at risk", "has no leader");

        assertThat(new ModelApply(operator, operator.plan()).run()).isEmpty();
    }

    @Test
    void electionOfAConsumerIsNoDifference() throws StretchcException {
        ModelOperator start = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = start.plan();
        var elected = new TreeMap<>(start.sites.get(EAST, ORDERS).consumers);
        start.removeLeaderOfConsumer(EAST);
        var observations = new AtomicInteger();
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public MirroredState observe(List<SiteName> sites) throws QueryFault {
                if (observations.incrementAndGet() == 3) {
                    get(EAST, ORDERS).consumers.putAll(elected);
                }
                return super.observe(sites);
            }
        });

        assertThat(new ModelApply(operator, plan).run()).isEmpty();
    }

    private static void assertStale(ModelOperator operator, ModelOperator.Saved plan, String... excess) {
        operator.sites.hook = step -> {
            throw new AssertionError("unexpected step " + step);
        };
        assertThatThrownBy(new ModelApply(operator, plan)::run)
                .hasMessageStartingWith("the plan is stale")
                .hasMessageContainingAll(excess);
        operator.sites.hook = step -> {};
    }
}
