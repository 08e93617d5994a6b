package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.STREAMS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.stages.Coordinator;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailbackTest {
    private static final StreamId ORDERS_TAIL = SavedTail.idOf(ORDERS, 1);

    @Test
    void savesExactlyTheUnmirroredMessagesAndReplaysNone() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        var unmirrored = new TreeMap<>(operator.sites.get(EAST, ORDERS).messages.tailMap(7L));
        var primary = new TreeMap<>(operator.sites.get(WEST, ORDERS).messages);

        operator.settleAndCheck();

        assertThat(operator.sites.get(EAST, ORDERS_TAIL).messages).hasSize(2).isEqualTo(unmirrored);
        assertThat(operator.sites.get(WEST, ORDERS).messages).isEqualTo(primary);
    }

    @Test
    void aPlanThatAnotherFailbackHasSupersededDoesNotBegin() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved superseded = operator.plan();
        var setup = new Coordinator.Setup(
                superseded.plan(), superseded.topology(), operator.sites, entry -> {}, operator.sites, line -> {});
        new Coordinator(setup, superseded.journal()).checkRoles();

        operator.apply(operator.plan());

        assertThatThrownBy(new Coordinator(setup, superseded.journal())::checkRoles)
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.failureReason()).contains(ApplyFailure.Reason.ROLES_CHANGED));
    }

    @Test
    void aComparisonThatFailsAtAnotherSequenceEachTimeStopsTheRun() throws StretchcException {
        ModelOperator original = Situation.FAILBACK.arrange();
        var attempts = new AtomicInteger();
        ModelOperator operator = original.on(new ModelSites(original.sites) {
            @Override
            public OptionalLong countIfSaved(SiteName site, StreamId stream, long firstSequence, StreamId tail)
                    throws QueryFault {
                assertThat(attempts.incrementAndGet()).isLessThan(1000);
                throw QueryFault.lost("no message arrived after sequence " + attempts);
            }
        });

        assertThatThrownBy(() -> operator.apply(operator.plan()))
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.failureReason()).contains(ApplyFailure.Reason.STEP_TIMED_OUT));
        assertThat(operator.sites.get(EAST, ORDERS).messages).containsKey(8L);
    }

    /** The former primary loses sequences that were mirrored, publishes again, and deletes its last messages. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, 0, 0",
        "2, 0, 0, 0",
        "2, 1, 0, 1",
        "2, 2, 0, 2",
        "2, 3, 0, 3",
        "2, 1, 1, 0",
        "2, 2, 1, 1",
        "0, 0, 2, 0",
        "0, 5, 5, 0",
        "0, 5, 2, 3"
    })
    void mirrorEqualsItsOrigin(int lost, int published, int deleted, int saved) throws StretchcException {
        ModelOperator operator = Situation.FAILBACK_WITHOUT_TAIL.arrange();
        operator.sites.rollBack(EAST, ORDERS, lost);
        operator.sites.publish(EAST, ORDERS, published);
        IntStream.range(0, deleted).forEach(i -> operator.sites.deleteLastMessage(EAST, ORDERS));

        operator.settleAndCheck();

        assertThat(operator.sites.get(EAST, ORDERS).messages).isEqualTo(operator.sites.get(WEST, ORDERS).messages);
        assertThat(operator.sites
                        .rules()
                        .findTails()
                        .mapToInt(tail -> tail.messages.size())
                        .sum())
                .isEqualTo(saved);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void savesMirroredMessagesThatTheNewPrimaryHasLostSince(int published) throws StretchcException {
        ModelOperator operator = Situation.FAILBACK_WITHOUT_TAIL.arrange();
        operator.sites.rollBack(WEST, SETTINGS, 3);
        operator.sites.publish(WEST, SETTINGS, published);

        operator.settleAndCheck();

        assertThat(operator.sites.find(EAST, SavedTail.idOf(SETTINGS, 1))).isPresent();
    }

    @Test
    void tailThatFailsItsComparisonStopsTheRunBeforeAnyDeletion() throws StretchcException {
        var operator = new ModelOperator();
        operator.entries = IntStream.range(10, 50)
                .mapToObj(i -> "{ name: S" + i + ", account: APP }")
                .toList();
        var last = new StreamId("APP", "S49");
        StreamId tail = SavedTail.idOf(last, 1);
        operator.settle();
        operator.sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));
        operator.sites.bringBack(EAST);
        operator.sites.publish(EAST, last, 3);
        operator.sites.hook = step -> operator.sites.find(EAST, tail).ifPresent(saved -> saved.messages.remove(2L));

        assertThatThrownBy(() -> operator.apply(operator.plan())).hasMessageContaining("does not have all of them");
        assertThat(operator.sites.stored(EAST).values())
                .hasSize(43)
                .noneMatch(stream -> stream.describe().isMirror());

        operator.sites.hook = step -> {};
        operator.settle();
        assertThat(operator.sites.get(EAST, tail).messages).hasSize(2);
        assertThat(operator.sites.get(EAST, SavedTail.idOf(last, 1, 2)).messages)
                .hasSize(3);
    }

    @Test
    void tailThatIsDamagedAfterItsComparisonStopsTheDeletion() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved failback = operator.plan();
        operator.interrupt(
                failback.without(Stage.Kind.DEMOTE), step -> step.contains("Change") && step.contains("SETTINGS_TAIL"));
        operator.sites.get(EAST, ORDERS_TAIL).messages.pollFirstEntry();

        assertThatThrownBy(() -> operator.apply(failback.without(Stage.Kind.SAVE_UNMIRRORED)))
                .hasMessageContaining("No saved stream has all of them");

        assertThat(operator.sites.get(EAST, ORDERS).describe().isParked()).isTrue();
    }

    @Test
    void parksTheFormerPrimaryAlthoughTheOtherSiteIsUnreachable() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        ModelOperator.Saved failback = operator.plan();
        operator.sites.hidden.add(WEST);

        assertThatThrownBy(() -> operator.apply(failback)).hasMessageContaining("site `west` is unreachable");

        assertThat(STREAMS).noneMatch(stream -> operator.sites.acceptsWrites(EAST, stream));
    }

    @Test
    void parksTheFormerPrimaryAlthoughAMirrorMustBeLookedAt() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.sites
                .get(EAST, SETTINGS)
                .setConfig(StreamRequest.of(
                        StreamForms.mirror(
                                operator.topology().source().streams().get(1), WEST),
                        List.of()));
        ModelOperator.Saved failback = operator.plan();

        operator.apply(failback);

        assertThat(failback.plan().warnings()).anyMatch(warning -> warning.contains("may have the last copy"));
        assertThat(operator.sites.acceptsWrites(EAST, ORDERS)).isFalse();
    }

    @Test
    void savesAStreamThatIsDeclaredOnlyAfterTheFailover() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.sites.stored(WEST).remove(ORDERS);
        var messages = new TreeMap<>(operator.sites.get(EAST, ORDERS).messages);

        operator.settle();

        assertThat(operator.sites.get(EAST, ORDERS_TAIL).messages).isEqualTo(messages);
        assertThat(operator.sites.acceptsWrites(WEST, ORDERS)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILBACK", "FAILBACK_OF_FENCED_SITE"})
    void newStreamGetsItsMirrorBeforeTheSwitchover(Situation situation) throws StretchcException {
        ModelOperator operator = situation.arrange();
        operator.primary = EAST;
        operator.entries = Lists.concat(ModelOperator.ENTRIES, List.of("{ name: AUDIT, account: APP }"));
        var audit = new StreamId("APP", "AUDIT");
        operator.sites.hook = step -> operator.sites.publish(WEST, audit);

        operator.apply(operator.plan());

        assertThat(operator.sites.get(EAST, audit).messages)
                .isNotEmpty()
                .isEqualTo(operator.sites.get(WEST, audit).messages);
        assertThat(operator.sites.acceptsWrites(EAST, audit)).isTrue();
    }

    @Test
    void warnsOfARemovedStreamUntilItIsDeclaredAgain() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.entries = List.of(ModelOperator.SETTINGS_ENTRY, ModelOperator.JOBS_ENTRY);

        operator.settle();
        assertThat(operator.plan().plan().warnings())
                .singleElement()
                .asString()
                .startsWith("`APP/ORDERS` accepts writes in both sites");

        operator.entries = ModelOperator.ENTRIES;
        operator.settleAndCheck();
        assertThat(operator.sites.get(EAST, ORDERS_TAIL).messages).hasSize(2);
    }

    @Test
    void deletesAnAbsentStreamInBothSitesWithoutSavingIt() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.entries = List.of(
                "{ name: ORDERS, account: APP, state: absent }",
                ModelOperator.SETTINGS_ENTRY,
                ModelOperator.JOBS_ENTRY);

        operator.apply(operator.plan());

        assertThat(operator.sites.running().values())
                .allSatisfy(streams -> assertThat(streams).doesNotContainKeys(ORDERS, ORDERS_TAIL));
    }

    @Test
    void deletesNoStreamWhoseMirrorTheSiteCouldNotPlace() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK_WITHOUT_TAIL.arrange();
        operator.sites.respondingServers = OptionalInt.of(0);

        assertThatThrownBy(operator::settle).hasMessageContaining("Start the other servers");
        assertThat(operator.sites.get(EAST, ORDERS).describe().isParked()).isTrue();

        operator.sites.respondingServers = OptionalInt.empty();
        operator.settleAndCheck();
    }

    @Test
    void planThatWasCreatedDuringAnElectionStillApplies() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.sites.leaderless.add(ORDERS);
        ModelOperator.Saved plan = operator.plan();
        operator.sites.leaderless.clear();

        assertThat(new ModelApply(operator, plan).run()).isEmpty();
        assertThat(operator.sites.rules().findTails()).isNotEmpty();
    }
}
