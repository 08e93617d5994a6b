package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.JOBS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverTest {
    private static final String STALE = "the plan is stale";

    @ParameterizedTest
    @EnumSource(names = {"DEPLOYMENT", "CHANGE", "SWITCHOVER"})
    void olderPlanChangesNothingAfterAFailover(Situation situation) throws StretchcException {
        ModelOperator operator = situation.arrange();
        ModelOperator.Saved older = operator.plan();
        if (situation == Situation.DEPLOYMENT) {
            operator.apply(older.withoutJournal());
        }
        operator.sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));
        operator.sites.bringBack(EAST);
        forbidSteps(operator);

        assertThatThrownBy(() -> operator.apply(older)).hasMessageStartingWith(STALE);
    }

    @Test
    void olderPlanDoesNotStartAFencedSiteWhileItsSuccessorIsUnreachable() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER_WITH_FENCING.arrange();
        ModelOperator.Saved start = operator.plan();
        operator.apply(operator.planWithout(EAST));
        operator.sites.hidden.add(WEST);
        forbidSteps(operator);

        assertThatThrownBy(() -> operator.apply(start)).hasMessageStartingWith("cannot confirm the roles");
    }

    @Test
    void failoverDoesNotFenceTheSiteAgainAfterItHasRejoined() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER_WITH_FENCING.arrange();
        ModelOperator.Saved failover = operator.planWithout(EAST);
        operator.apply(failover);
        operator.primary = WEST;
        operator.settle();
        forbidSteps(operator);

        assertThatThrownBy(() -> operator.apply(failover.withoutJournal())).hasMessageStartingWith(STALE);
    }

    @Test
    void sequencesWithoutMessagesAreNotAnnouncedAsLost() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        operator.sites.get(EAST, ORDERS).lastSequence += 2;
        operator.saveCheckpoint();
        operator.sites.lose(EAST);

        assertThat(operator.planWithout(EAST).plan().outlooks())
                .filteredOn(outlook -> outlook.stream().equals(ORDERS))
                .extracting(StreamOutlook::messages)
                .containsExactly(0L);
    }

    @Test
    void messageIdsAreRegisteredAlthoughTheStreamHasAnElection() throws StretchcException {
        ModelOperator start = Situation.FAILOVER.arrange();
        var registered = new ArrayList<StreamId>();
        var leaderlessObservations = new AtomicInteger(5);
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public MirroredState observe(List<SiteName> sites) throws QueryFault {
                leaderless.clear();
                if (get(WEST, ORDERS).describe().isParked() && leaderlessObservations.getAndDecrement() > 0) {
                    leaderless.add(ORDERS);
                }
                return super.observe(sites);
            }

            @Override
            public Optional<String> registerMessageIds(SiteName site, SiteStream stream, long minLastSequence)
                    throws QueryFault {
                registered.add(stream.id());
                return super.registerMessageIds(site, stream, minLastSequence);
            }
        });

        operator.apply(operator.planWithout(EAST));

        assertThat(registered).containsOnlyOnce(ORDERS);
    }

    @Test
    void stopsIfThePrimaryHasReturnedSinceThePlan() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        ModelOperator.Saved failover = operator.planWithout(EAST);
        operator.sites.bringBack(EAST);
        forbidSteps(operator);

        assertThatThrownBy(() -> operator.apply(failover)).hasMessageContaining("still hears from its origin");
        operator.sites.isLinkCut = true;
        assertThatThrownBy(() -> operator.apply(failover)).hasMessageContaining("site `east` is running");
    }

    @Test
    void mirrorWithoutALeaderDoesNotHoldUpTheOthers() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        operator.sites.leaderless.add(SETTINGS);

        operator.apply(operator.planWithout(EAST));
        assertThat(STREAMS)
                .filteredOn(stream -> operator.sites.acceptsWrites(WEST, stream))
                .containsExactly(ORDERS, JOBS);

        operator.sites.leaderless.clear();
        operator.apply(operator.planWithout(EAST));
        assertThat(operator.sites.acceptsWrites(WEST, SETTINGS)).isTrue();
    }

    @Test
    void interruptedFailoverFinishesWithoutTheLinkWhenThePrimaryReturns() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        operator.interrupt(operator.planWithout(EAST), 2);
        operator.sites.isLinkCut = true;
        operator.sites.bringBack(EAST);
        operator.primary = WEST;

        assertThatThrownBy(() -> operator.apply(operator.plan())).hasMessageStartingWith("stage `await-mirrors-east`");

        assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(WEST, stream));
        operator.sites.isLinkCut = false;
        operator.settleAndCheck();
    }

    @Test
    void checkpointLeavesTheCopiesOnADivergedMirrorAlone() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        operator.sites.rollBack(EAST, ORDERS, 2);
        operator.sites.publish(EAST, ORDERS, 2);
        operator.sites.consume(EAST, ORDERS);

        operator.saveCheckpoint();

        assertThat(operator.warnings).singleElement().asString().contains("`APP/ORDERS` were not saved");
        operator.sites.rules().checkNoConsumerSkips("the checkpoint");
    }

    @Test
    void checkpointReportsAStreamWithoutALeader() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        operator.sites.leaderless.add(ORDERS);

        operator.saveCheckpoint();

        assertThat(operator.warnings).singleElement().asString().contains("`APP/ORDERS` were not saved", "no leader");
    }

    @ParameterizedTest
    @ValueSource(strings = {"east", "west"})
    void checkpointReportsAConsumerWithoutALeader(String site) throws StretchcException {
        ModelOperator operator = Situation.deployed();
        operator.removeLeaderOfConsumer(new SiteName(site));

        operator.saveCheckpoint();

        assertThat(operator.warnings).singleElement().asString().contains("`APP/ORDERS/billing`", "no leader");
    }

    @Test
    void warnsOfATailThatAnInterruptedFailbackHasLeft() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.interrupt(operator.plan(), step -> step.contains("ORDERS_TAIL_1"));
        operator.sites.lose(WEST);

        StagedPlan plan = operator.planWithout(WEST).plan();

        assertThat(plan.warnings()).anyMatch(warning -> warning.startsWith("`APP/ORDERS_TAIL_1` is left"));
        assertThat(plan.outlooks()).extracting(StreamOutlook::outcome).containsOnly(StreamOutlook.Outcome.REOPENED);
    }

    private static void forbidSteps(ModelOperator operator) {
        operator.sites.hook = step -> {
            throw new AssertionError("unexpected step " + step);
        };
    }

    @Test
    void isPlannedWithoutTheCheckpointOfABucketThatHasNoLeader() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        assertThat(operator.planWithout(EAST).plan().warnings()).anyMatch(text -> text.contains("were saved at"));

        operator.sites.leaderless.add(new StreamId("APP", ControlBucket.streamName(WEST)));

        assertThat(operator.planWithout(EAST).plan().warnings()).anyMatch(text -> text.contains("unknown when"));
    }
}
