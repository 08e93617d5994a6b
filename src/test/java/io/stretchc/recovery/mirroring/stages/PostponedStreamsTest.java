package io.stretchc.recovery.mirroring.stages;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.JOBS;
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
import io.stretchc.recovery.mirroring.ModelSitePlanner;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.StagePlans;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One stream in trouble keeps no other from accepting writes in the new primary. */
class PostponedStreamsTest {
    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER", "FAILOVER_WITH_FENCING"})
    void streamWithoutALeaderIsReportedAfterTheOthersAreOpen(Situation situation) throws StretchcException {
        ModelOperator operator = situation.arrange();
        ModelOperator.Saved plan = situation.plan(operator);
        whenDecided(operator, () -> operator.sites.leaderless.add(SETTINGS));

        assertLeftOut(operator, plan, SETTINGS, "it has no leader");

        operator.sites.leaderless.clear();
        assertThat(new ModelApply(operator, situation.plan(operator)).run()).isEmpty();
        assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(WEST, stream));
    }

    @Test
    void othersGetTheirMirrorsAndTheSamePlanFinishesTheRest() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = operator.plan();
        whenDecided(operator, () -> operator.sites.leaderless.add(SETTINGS));

        assertLeftOut(operator, plan, SETTINGS, "it has no leader");
        assertThat(operator.sites.get(EAST, ORDERS).describe().isMirror()).isTrue();

        operator.sites.leaderless.clear();
        assertThat(new ModelApply(operator, plan).run()).isEmpty();
        operator.sites.rules().checkSettled(WEST);
    }

    @Test
    void resumedSwitchoverDoesNotWaitForItEither() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = operator.plan();
        operator.interrupt(plan, step -> step.startsWith("west") && step.contains("KV_stretchc_west"));
        operator.sites.leaderless.add(SETTINGS);

        assertLeftOut(operator, plan, SETTINGS, "it has no leader");
    }

    @Test
    void streamThatElectsALeaderIsOpenedByTheSameRun() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        ModelOperator.Saved plan = operator.planWithout(EAST);
        operator.sites.leaderless.add(SETTINGS);
        operator.sites.hook = step -> operator.sites.leaderless.removeIf(stream -> step.equals("move the clients"));

        assertThat(new ModelApply(operator, plan).run()).isEmpty();

        assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(WEST, stream));
    }

    @Test
    void switchoverThatIsNotDecidedIsUndoneInstead() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved plan = operator.plan();
        operator.sites.hook = step -> {
            if (step.startsWith("east")) {
                operator.sites.leaderless.add(SETTINGS);
            }
        };

        assertThatThrownBy(new ModelApply(operator, plan)::run).hasMessageContaining("made no progress");

        assertThat(operator.roles().primary()).isEqualTo(EAST);
        assertThat(operator.sites.acceptsWrites(EAST, ORDERS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KV_SETTINGS", "KV_stretchc_west"})
    void rejectedStepHoldsUpOnlyWhatNeedsIt(String name) throws StretchcException {
        ModelOperator start = Situation.FAILOVER.arrange();
        var rejected = new StreamId(SETTINGS.account(), name);
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public void apply(Stage stage, StreamChanges changes) throws ApplyFailure {
                var plans = new StagePlans(topology().resolve(stage.view()), ModelSitePlanner.SOURCE);
                for (Step step : plans.create(stage, changes, 1).steps()) {
                    if (rejected.equals(step.action().stream())) {
                        throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "step failed\n\nInvalid request.")
                                .inStep(step);
                    }
                }
                super.apply(stage, changes);
            }
        });

        assertLeftOut(operator, operator.planWithout(EAST), rejected, "Step failed: Invalid request.");
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER"})
    void mirrorThatVanishesIsNotReplacedWithAnEmptyStream(Situation situation) throws StretchcException {
        ModelOperator operator = situation.arrange();
        ModelOperator.Saved plan = situation.plan(operator);
        whenDecided(operator, () -> operator.sites.stored(WEST).remove(SETTINGS));

        assertLeftOut(operator, plan, SETTINGS, "its mirror has vanished");

        assertThat(operator.sites.find(WEST, SETTINGS)).isEmpty();
        new ModelApply(operator, situation.plan(operator)).run();
        assertThat(operator.sites.acceptsWrites(WEST, SETTINGS)).isTrue();
    }

    @Test
    void idsThatCannotBeRegisteredDelayTheOpeningOnlyBriefly() throws StretchcException {
        ModelOperator start = Situation.FAILOVER.arrange();
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public Optional<String> registerMessageIds(SiteName site, SiteStream stream, long minLastSequence)
                    throws QueryFault {
                pause(Duration.ofSeconds(20));
                return Optional.empty();
            }
        });
        var apply = new ModelApply(operator, operator.planWithout(EAST));

        assertThat(apply.run()).isEmpty();

        assertThat(apply.coordinator.warnings()).singleElement().asString().contains("were not registered within 15 s");
        assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(WEST, stream));
    }

    @Test
    void registrationThatKeepsFailingIsOnlyAWarning() throws StretchcException {
        ModelOperator start = Situation.FAILOVER.arrange();
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public Optional<String> registerMessageIds(SiteName site, SiteStream stream, long minLastSequence)
                    throws QueryFault {
                throw QueryFault.lost("no response");
            }
        });
        var apply = new ModelApply(operator, operator.planWithout(EAST));

        assertThat(apply.run()).isEmpty();

        assertThat(apply.coordinator.warnings()).hasSize(2).allMatch(warning -> warning.contains("No response"));
        assertThat(STREAMS).allMatch(stream -> operator.sites.acceptsWrites(WEST, stream));
    }

    @Test
    void aFollowerThatCannotBeAdvancedKeepsOnlyItsStreamClosed() throws StretchcException {
        ModelOperator start = Situation.FAILOVER.arrange();
        ModelOperator.Saved plan = start.planWithout(EAST);
        ModelOperator operator = start.on(new ModelSites(start.sites) {
            @Override
            public MirroredState observe(List<SiteName> sites) throws QueryFault {
                MirroredState state = super.observe(sites);
                state.site(WEST)
                        .ifPresent(site -> site.streams()
                                .computeIfPresent(
                                        SETTINGS,
                                        (id, stream) -> stream.isParked() ? withLaggingFollower(stream) : stream));
                return state;
            }

            @Override
            public void replicateFirstSequence(SiteName site, SiteStream stream) throws QueryFault {
                throw QueryFault.lost("no response");
            }
        });

        assertLeftOut(operator, plan, SETTINGS, "consumers could skip messages");
    }

    private static SiteStream withLaggingFollower(SiteStream stream) {
        long last = stream.stored().lastSequence();
        var empty = new SiteStream.Contents(last + 1, last, 0, 0, last - 1, ReplicaAgreement.COMPLETE, List.of());
        return new SiteStream(stream.id(), stream.form(), empty, stream.hasOriginContact(), stream.consumers());
    }

    /** Runs a fault once, when a site has recorded that west is the primary. */
    private static void whenDecided(ModelOperator operator, Runnable fault) {
        operator.sites.hook = step -> {
            if (step.contains("KV_stretchc_")) {
                operator.sites.hook = later -> {};
                fault.run();
            }
        };
    }

    private static void assertLeftOut(ModelOperator operator, ModelOperator.Saved plan, StreamId stream, String cause) {
        assertThatThrownBy(new ModelApply(operator, plan)::run)
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.failureReason()).contains(ApplyFailure.Reason.STREAMS_NOT_OPENED))
                .hasMessageContaining("`" + stream.path() + "`: " + cause);
        assertThat(STREAMS)
                .filteredOn(id -> operator.sites.acceptsWrites(WEST, id))
                .containsExactly(ORDERS, JOBS);
        assertThat(operator.sites.clients).isEqualTo(WEST);
    }
}
