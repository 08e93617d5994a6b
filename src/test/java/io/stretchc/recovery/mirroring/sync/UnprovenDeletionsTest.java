package io.stretchc.recovery.mirroring.sync;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message of the model takes 1 MiB, so a block has eight. */
class UnprovenDeletionsTest {
    private final ModelOperator operator = new ModelOperator();
    private final ModelSites sites = operator.sites;

    private void mirror(String settings, int messages, LongFunction<String> subjectOf) throws StretchcException {
        operator.entries = List.of(
                "{ name: ORDERS, account: APP, subjects: [\"orders.>\"], %s }".formatted(settings),
                ModelOperator.SETTINGS_ENTRY,
                ModelOperator.JOBS_ENTRY);
        sites.election = Optional.of(sites.now().minus(Duration.ofHours(1)));
        operator.settle();
        LongStream.rangeClosed(1, messages).forEach(sequence -> sites.publish(EAST, ORDERS, subjectOf.apply(sequence)));
        operator.saveCheckpoint();
    }

    private void mirrorSingleReplica(int messages, LongFunction<String> subjectOf) throws StretchcException {
        sites.replicasOfEast = Set.of("a");
        mirror("replicas: 1", messages, subjectOf);
    }

    private void mirrorFiveMessages(String replicas, String settings) throws StretchcException {
        sites.replicasOfEast = Set.of(replicas.split(" "));
        mirror(settings, 5, sequence -> "orders.new");
    }

    private void mirrorFiveMessages(String replicas) throws StretchcException {
        mirrorFiveMessages(replicas, "replicas: 1");
    }

    @Test
    void messageThatASingleReplicaLacksIsSaved() throws StretchcException {
        mirrorFiveMessages("a");

        assertThat(checkpointWithout(LongStream.of(3))).containsExactly(3L);
    }

    @Test
    void replicasWithASteadyLeaderNeedNoCopy() throws StretchcException {
        mirrorFiveMessages("a b c");

        assertThat(checkpointWithout(LongStream.of(3))).isEmpty();
    }

    @Test
    void replicasThatMayHaveCopiedTheLossOfAFormerLeaderNeedACopy() throws StretchcException {
        mirrorFiveMessages("a b c");
        sites.pause(Duration.ofSeconds(1));
        sites.election = Optional.of(sites.now());

        assertThat(checkpointWithout(LongStream.of(3))).containsExactly(3L);
    }

    @Test
    void replicasWhoseLeaderCannotReportItsLossesNeedACopy() throws StretchcException {
        mirrorFiveMessages("a b c");
        sites.isLossReportTooLarge = true;

        assertThat(checkpointWithout(LongStream.of(3))).containsExactly(3L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max_msgs: 4", "max_bytes: 4", "max_msgs_per_subject: 4", "max_age: 1s", "storage: memory"})
    void messageBeyondALimitOrInMemoryNeedsNoCopy(String setting) throws StretchcException {
        mirrorFiveMessages("a", setting);

        assertThat(checkpointWithout(LongStream.of(1))).isEmpty();
    }

    @Test
    void onlyTheEndOfAPurgeIsSaved() throws StretchcException {
        mirrorSingleReplica(100, sequence -> "orders.new");

        assertThat(checkpointWithout(LongStream.rangeClosed(1, 90))).isEqualTo(between(82, 90));
    }

    @Test
    void formerLeaderMayHaveLostManyBlocks() throws StretchcException {
        sites.replicasOfEast = Set.of("a", "b", "c");
        mirror("replicas: 1", 100, sequence -> "orders.new");
        sites.pause(Duration.ofSeconds(1));
        sites.election = Optional.of(sites.now());

        assertThat(checkpointWithout(LongStream.rangeClosed(1, 90))).isEqualTo(between(1, 90));
    }

    @Test
    void purgeOfDistinctSubjectsIsRecognized() throws StretchcException {
        mirrorSingleReplica(100, sequence -> "orders." + sequence);

        assertThat(checkpointWithout(LongStream.rangeClosed(1, 100))).isEqualTo(between(83, 100));
    }

    @Test
    void onlyTheEndOfAPurgeBySubjectIsSaved() throws StretchcException {
        mirrorSingleReplica(100, sequence -> "orders." + sequence % 2);

        assertThat(checkpointWithout(LongStream.rangeClosed(1, 50).map(half -> 2 * half)))
                .containsExactly(84L, 86L, 88L, 90L, 92L, 94L, 96L, 98L, 100L);
    }

    @Test
    void lossOfAnotherSubjectAmongThePurgedMessagesIsSaved() throws StretchcException {
        mirrorSingleReplica(100, sequence -> sequence == 8 ? "orders.rare" : "orders.new");

        assertThat(checkpointWithout(LongStream.rangeClosed(1, 90)))
                .contains(8L)
                .hasSize(10);
    }

    @Test
    void messagesBehindOneThatStaysWereNotPurged() throws StretchcException {
        mirrorSingleReplica(100, sequence -> "orders.new");

        assertThat(checkpointWithout(LongStream.rangeClosed(2, 90))).isEqualTo(between(2, 90));
    }

    @Test
    void messagesThatCannotBeSavedStayUntilThereIsRoom() throws StretchcException {
        mirrorFiveMessages("a", "max_msgs_per_subject: 4");
        sites.roomInArchive = 1;
        sites.deleteMessages(EAST, 1, 3, 4);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 3L, 5L);
        assertThat(operator.warnings)
                .singleElement()
                .asString()
                .contains("disk is full", "--confirm-deleted APP/ORDERS");

        sites.roomInArchive = 1;
        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 5L);
        assertThat(sites.archived).isEqualTo(Map.of(WEST, Set.of(3L, 4L)));
    }

    @Test
    void switchoverNeedsAConfirmationForMessagesThatCannotBeSaved() throws StretchcException {
        mirrorFiveMessages("a");
        sites.roomInArchive = 0;
        sites.deleteMessages(EAST, 3);
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();

        assertThatThrownBy(() -> operator.apply(plan)).hasMessageContaining("--confirm-deleted APP/ORDERS");
        assertThat(sites.get(EAST, ORDERS).describe().acceptsWrites()).isTrue();

        Deletions.copyConfirmed(
                sites,
                operator.topology(),
                new Stage(
                        new StepId("checkpoint"), Stage.Kind.COPY_CONSUMERS, SiteView.of(WEST, operator.roles()), null),
                List.of(ORDERS));
        operator.settle();

        assertThat(sequencesIn(WEST)).containsExactly(1L, 2L, 4L, 5L);
    }

    @Test
    void switchoverEndsOnlyWhenALateDeletionIsSavedAndRepeated() throws StretchcException {
        mirrorFiveMessages("a");
        sites.roomInArchive = 0;
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        sites.hook = step -> {
            if (sites.clients.equals(WEST)) {
                sites.deleteMessages(EAST, 2);
                sites.hook = later -> {};
            }
        };

        assertThatThrownBy(() -> operator.apply(plan)).hasMessageContaining("the disk is full");
        assertThat(sequencesIn(WEST)).contains(2L);

        sites.roomInArchive = 1;
        operator.apply(plan);

        assertThat(sequencesIn(WEST)).doesNotContain(2L);
        assertThat(sites.archived).isEqualTo(Map.of(WEST, Set.of(2L)));
    }

    /** Returns the sequences that were saved. */
    private List<Long> checkpointWithout(LongStream absent) throws StretchcException {
        sites.deleteMessages(EAST, absent.toArray());

        operator.saveCheckpoint();

        assertThat(operator.warnings).isEmpty();
        assertThat(sequencesIn(WEST)).isEqualTo(sequencesIn(EAST));
        return List.copyOf(sites.archived.getOrDefault(WEST, Set.of()));
    }

    private static List<Long> between(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private List<Long> sequencesIn(SiteName site) {
        return List.copyOf(sites.get(site, ORDERS).messages.keySet());
    }
}
