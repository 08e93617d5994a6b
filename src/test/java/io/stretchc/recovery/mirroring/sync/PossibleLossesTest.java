package io.stretchc.recovery.mirroring.sync;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.FILES;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.ModelSitePlanner;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.status.MirroringAssessment;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PossibleLossesTest {
    private final ModelOperator operator = new ModelOperator();
    private final ModelSites sites = operator.sites;

    private void mirrorFiveMessages(String settings) throws StretchcException {
        operator.entries = List.of(
                "{ name: ORDERS, account: APP, subjects: [\"orders.>\"], %s }".formatted(settings),
                ModelOperator.SETTINGS_ENTRY,
                ModelOperator.JOBS_ENTRY);
        operator.settle();
        sites.publish(EAST, ORDERS, 5);
        operator.saveCheckpoint();
    }

    private void mirrorFiveMessages() throws StretchcException {
        mirrorFiveMessages("replicas: 1");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 5})
    void messageThatIsAbsentAfterARestartStaysThroughLaterRestarts(long lost) throws StretchcException {
        mirrorFiveMessages();
        sites.restart(EAST, lost);

        for (int round = 0; round < 2; round++) {
            assertIsKept();
            assertIsKept();
            sites.restart(EAST);
        }
        operator.changePrimary();
        assertThat(operator.tryPlan()).isInstanceOf(MirroredPlanResult.Refused.class);
    }

    @Test
    void messageThatARunningServerHasLostStaysWhenTheReportIsGone() throws StretchcException {
        mirrorFiveMessages();
        sites.get(EAST, ORDERS).messages.remove(3L);
        sites.reportedLost = SequenceSet.between(3, 3);
        assertIsKept();

        sites.reportedLost = SequenceSet.EMPTY;

        assertIsKept();
    }

    @Test
    void messageThatADamagedLeaderLacksStaysWhenItsFollowersHaveLostItToo() throws StretchcException {
        mirrorFiveMessages();
        sites.get(EAST, ORDERS).messages.remove(3L);
        sites.replicas.put(EAST, ReplicaAgreement.LEADER_INCOMPLETE);
        operator.saveCheckpoint();

        sites.replicas.clear();

        assertIsKept();
    }

    @Test
    void deletionReachesAMirrorThatHasExpiredAnotherMessageFirst() throws StretchcException {
        mirrorFiveMessages("allow_msg_ttl: true");
        sites.get(WEST, ORDERS).messages.remove(2L);
        sites.deleteMessages(EAST, 3);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).doesNotContain(3L);
    }

    @Test
    void deletionsReachTheMirrorBesideALoss() throws StretchcException {
        mirrorFiveMessages();
        sites.restart(EAST, 3);
        sites.publish(EAST, ORDERS, 2);
        sites.letMirrorsCopy();
        sites.deleteMessages(EAST, 6);
        operator.saveCheckpoint();
        sites.deleteMessages(EAST, 1);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 3L, 4L, 5L, 7L);
    }

    @Test
    void confirmationRemovesTheMessagesAndAllowsASwitchover() throws StretchcException {
        mirrorFiveMessages();
        sites.restart(EAST, 3);
        assertIsKept();

        Deletions.copyConfirmed(
                sites,
                operator.topology(),
                new Stage(
                        new StepId("checkpoint"), Stage.Kind.COPY_CONSUMERS, SiteView.of(WEST, operator.roles()), null),
                List.of(ORDERS));

        assertThat(findViolations()).isEmpty();
        operator.changePrimary();
        operator.settle();
        assertThat(sequencesIn(WEST)).containsExactly(1L, 2L, 4L, 5L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max_msgs: 4", "max_bytes: 4", "max_msgs_per_subject: 4", "max_age: 1s"})
    void messageBeyondALimitIsRemovedAfterARestart(String limit) throws StretchcException {
        mirrorFiveMessages(limit);
        sites.restart(EAST, 1);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 3L, 4L, 5L);
        assertThat(operator.warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"max_msgs: 5", "max_bytes: 5", "max_msgs_per_subject: 5", "max_age: 1h"})
    void messageWithinALimitStaysAfterARestart(String limit) throws StretchcException {
        mirrorFiveMessages(limit);
        sites.restart(EAST, 1);

        assertIsKept();
    }

    @Test
    void originThatHasLostItsLastSequencesIsReportedAlsoWhenItHasUsedThemAgain() throws StretchcException {
        mirrorFiveMessages();
        sites.rollBack(EAST, ORDERS, 2);
        sites.restart(EAST);
        assertIsKept();

        sites.publish(EAST, ORDERS, 4);
        assertIsKept();
        sites.restart(EAST);
        assertIsKept();
    }

    @Test
    void reuseOfSequencesIsFoundAfterASecondRestart() throws StretchcException {
        mirrorFiveMessages();
        sites.rollBack(EAST, ORDERS, 2);
        sites.restart(EAST);
        sites.publish(EAST, ORDERS, 4);
        sites.restart(EAST);
        sites.publish(EAST, ORDERS);
        operator.saveCheckpoint();
        sites.deleteMessages(EAST, 4);

        assertIsKept();
    }

    @Test
    void singleReplicaWhoseLossesAreUnknownProvesNoDeletion() throws StretchcException {
        sites.replicasOfEast = Set.of("a");
        sites.isLossReportTooLarge = true;
        mirrorFiveMessages("max_msgs_per_subject: 4");
        sites.deleteMessages(EAST, 1);
        sites.get(EAST, ORDERS).messages.remove(3L);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 3L, 4L, 5L);
        assertThat(operator.warnings).singleElement().asString().contains("last copy");
    }

    /** The replica that has restarted, left or been replaced may have led meanwhile, and passed its loss on. */
    @ParameterizedTest
    @ValueSource(strings = {"a b restarted", "a b", "d e f"})
    void leaderThatWasElectedAmongOtherReplicasProvesOnlyLaterDeletions(String replicas) throws StretchcException {
        mirrorFiveMessagesOfThreeReplicas();
        sites.replicasOfEast = Set.of(replicas.split(" "));
        sites.get(EAST, ORDERS).messages.remove(3L);
        sites.election = Optional.of(sites.now());
        sites.publish(EAST, ORDERS, 2);
        sites.letMirrorsCopy();
        sites.deleteMessages(EAST, 6);

        assertIsKept();
        assertThat(sequencesIn(WEST)).doesNotContain(6L);
    }

    @Test
    void singleReplicaThatHasMovedProvesNoDeletion() throws StretchcException {
        sites.replicasOfEast = Set.of("a");
        mirrorFiveMessages();
        sites.replicasOfEast = Set.of("b");
        sites.get(EAST, ORDERS).messages.remove(3L);

        assertIsKept();
    }

    @Test
    void deletionReachesTheMirrorIfEitherTheLeaderOrAllReplicasHaveStayed() throws StretchcException {
        mirrorFiveMessagesOfThreeReplicas();
        sites.replicasOfEast = Set.of("a", "b", "restarted");
        sites.deleteMessages(EAST, 2);
        operator.saveCheckpoint();
        sites.election = Optional.of(sites.now());
        sites.deleteMessages(EAST, 3);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(1L, 4L, 5L);
    }

    /** The operator's clock is ahead, so an election after the checkpoint has an earlier time. The messages are older still. */
    @ParameterizedTest
    @CsvSource({"b c restarted, 25", "b c restarted, 600", "a b restarted, 25"})
    void electionAfterTheCheckpointProvesNoDeletionWhenTheClocksDiffer(String replicas, int secondsEarlier)
            throws StretchcException {
        mirrorFiveMessagesOfThreeReplicas();
        sites.pause(Duration.ofHours(1));
        operator.saveCheckpoint();
        sites.replicasOfEast = Set.of(replicas.split(" "));
        sites.election = Optional.of(sites.now().minusSeconds(secondsEarlier));
        sites.get(EAST, ORDERS).messages.remove(3L);

        assertIsKept();
    }

    @Test
    void leaderOfTheLastCheckpointProvesTheDeletionOfAMessageFromBeforeItsElection() throws StretchcException {
        mirrorFiveMessagesOfThreeReplicas();
        sites.election = Optional.of(sites.now());
        sites.pause(Duration.ofHours(1));
        operator.saveCheckpoint();
        sites.replicasOfEast = Set.of("a", "b", "restarted");
        sites.deleteMessages(EAST, 3);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(1L, 2L, 4L, 5L);
    }

    @Test
    void slowReportOfLossesIsReadWhenAFollowerHasRestarted() throws StretchcException {
        sites.isLossReportSlow = true;
        mirrorFiveMessagesOfThreeReplicas();
        sites.replicasOfEast = Set.of("a", "b", "restarted");
        sites.deleteMessages(EAST, 2);
        sites.get(EAST, ORDERS).messages.remove(3L);
        sites.reportedLost = SequenceSet.between(3, 3);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(1L, 3L, 4L, 5L);
    }

    @ParameterizedTest
    @CsvSource({"a b c, a, false", "a, a b c, false", "a b c, d, true", "a, d, true", "a, d e f, true"})
    void scalingProvesADeletionIfAFormerReplicaLeads(String before, String after, boolean isKept)
            throws StretchcException {
        sites.replicasOfEast = Set.of(before.split(" "));
        mirrorFiveMessages();
        Plan change = new ModelSitePlanner(sites, operator.topology())
                .planOf(EAST, List.of(new ConfigureServer(new ServerName("east_1"), List.of(), /* restart= */ true)));
        var stage = new Stage(new StepId("scale"), Stage.Kind.CHANGE_SITE, SiteView.of(EAST, operator.roles()), change);
        sites.hook = step -> {
            sites.replicasOfEast = Set.of(after.split(" "));
            sites.deleteMessages(EAST, 3);
            sites.hook = later -> {};
        };

        operator.apply(operator.plan().withStages(List.of(stage)));

        assertThat(sequencesIn(WEST).contains(3L)).isEqualTo(isKept);
    }

    private void mirrorFiveMessagesOfThreeReplicas() throws StretchcException {
        sites.replicasOfEast = Set.of("a", "b", "c");
        sites.election = Optional.of(sites.now());
        mirrorFiveMessages();
    }

    @Test
    void switchoverRepeatsNoLossOfTheParkedStream() throws StretchcException {
        mirrorFiveMessages();
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        sites.hook = step -> {
            if (sites.clients.equals(WEST)) {
                sites.restart(EAST, 2);
                sites.hook = later -> {};
            }
        };

        operator.apply(plan);

        assertThat(sequencesIn(WEST)).contains(2L).isEqualTo(sequencesIn(EAST));
    }

    @Test
    void failbackKeepsAStreamWithMessagesThatTheNewPrimaryMayHaveLost() throws StretchcException {
        failOverWithAnUnmirroredMessage();
        sites.restart(WEST, 2);
        ModelOperator.Saved failback = operator.plan();

        assertThatThrownBy(() -> operator.apply(failback)).hasMessageContaining("stream rm");
        assertThat(sequencesIn(EAST)).contains(2L);

        sites.stored(EAST).remove(ORDERS);
        operator.apply(failback);
        assertThat(sequencesIn(EAST)).isEqualTo(sequencesIn(WEST));
        assertThat(sequencesInTail()).containsExactly(6L);
    }

    @Test
    void failbackDiscardsWhatClientsHaveDeletedInTheNewPrimary() throws StretchcException {
        failOverWithAnUnmirroredMessage();
        sites.deleteMessages(WEST, 2);

        operator.settle();

        assertThat(sequencesIn(EAST)).containsExactly(1L, 3L, 4L, 5L);
    }

    @Test
    void failbackReplacesAStreamOnlyWhenWhatThePrimaryLacksIsSaved() throws StretchcException {
        failOverWithAnUnmirroredMessage();
        sites.deleteMessages(WEST, 2);
        sites.roomInArchive = 0;
        ModelOperator.Saved failback = operator.plan();

        assertThatThrownBy(() -> operator.apply(failback)).hasMessageContaining("the disk is full");
        assertThat(sequencesIn(EAST)).contains(2L);

        sites.roomInArchive = 1;
        operator.apply(failback);

        assertThat(sequencesIn(EAST)).doesNotContain(2L);
        assertThat(sites.archived).isEqualTo(Map.of(EAST, Set.of(2L)));
    }

    private void failOverWithAnUnmirroredMessage() throws StretchcException {
        mirrorFiveMessages();
        sites.restart(WEST);
        operator.saveCheckpoint();
        sites.publish(EAST, ORDERS);
        failOverAndBringBack();
    }

    @Test
    void deletionDuringARollingRestartOfReplicasReachesTheMirror() throws StretchcException {
        mirrorFiveMessages();
        Plan restart = new ModelSitePlanner(sites, operator.topology())
                .planOf(EAST, List.of(new ConfigureServer(new ServerName("east_1"), List.of(), /* restart= */ true)));
        var stage =
                new Stage(new StepId("restart"), Stage.Kind.CHANGE_SITE, SiteView.of(EAST, operator.roles()), restart);
        sites.hook = step -> {
            sites.restart(EAST);
            sites.deleteMessages(EAST, 3);
            sites.hook = later -> {};
        };
        operator.apply(operator.plan().withStages(List.of(stage)));

        assertThat(sequencesIn(WEST)).containsExactly(1L, 2L, 4L, 5L);
    }

    @Test
    void interruptedRollingRestartProvesNoDeletion() throws StretchcException {
        mirrorFiveMessages();
        Plan restart = new ModelSitePlanner(sites, operator.topology())
                .planOf(EAST, List.of(new ConfigureServer(new ServerName("east_1"), List.of(), /* restart= */ true)));
        var stage =
                new Stage(new StepId("restart"), Stage.Kind.CHANGE_SITE, SiteView.of(EAST, operator.roles()), restart);
        ModelOperator.Saved plan = operator.plan().withStages(List.of(stage));
        sites.hook = step -> {
            sites.restart(EAST, 3);
            sites.hook = later -> {};
            throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "the site has lost its power");
        };

        assertThatThrownBy(() -> operator.apply(plan)).hasMessageContaining("lost its power");

        assertIsKept();
    }

    @Test
    void failbackDiscardsAValueThatTheRestartedPrimaryHasOverwritten() throws StretchcException {
        failOverWithKeys(1);
        sites.publish(WEST, ORDERS, "a");
        sites.deleteMessages(WEST, 1);
        sites.restart(WEST);

        operator.settle();

        assertThat(sequencesIn(EAST)).isEqualTo(sequencesIn(WEST)).doesNotContain(1L);
    }

    @Test
    void failbackDiscardsAValueWhoseKeyIsOverwrittenDuringEachListing() throws StretchcException {
        failOverWithKeys(1);
        sites.publish(WEST, ORDERS, "a");
        sites.deleteMessages(WEST, 1);
        sites.restart(WEST);
        sites.duringListing = site -> {
            sites.deleteLastMessage(WEST, ORDERS);
            sites.publish(WEST, ORDERS, "a");
        };

        operator.settle();
        sites.duringListing = site -> {};
        operator.saveCheckpoint();

        assertThat(sequencesIn(EAST)).isEqualTo(sequencesIn(WEST)).doesNotContain(1L);
    }

    @ParameterizedTest
    @CsvSource({"1, b", "2, a"})
    void failbackKeepsAValueThatThePrimaryHasNotDisplaced(int history, String key) throws StretchcException {
        failOverWithKeys(history);
        sites.publish(WEST, ORDERS, key);
        sites.restart(WEST, 1);

        assertThatThrownBy(operator::settle).hasMessageContaining("last copy of 1 message (sequence 1)");
    }

    /** With a history, the tail has a value of the first key, which the new primary never had. */
    private void failOverWithKeys(int history) throws StretchcException {
        operator.entries = List.of("{ name: ORDERS, account: APP, subjects: [\"orders.>\"], max_msgs_per_subject: %s }"
                .formatted(history));
        operator.settle();
        sites.publish(EAST, ORDERS, "a");
        sites.publish(EAST, ORDERS, "b");
        operator.saveCheckpoint();
        sites.publish(EAST, ORDERS, history > 1 ? "a" : "c");
        failOverAndBringBack();
    }

    private void failOverAndBringBack() throws StretchcException {
        sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));
        sites.bringBack(EAST);
        operator.primary = WEST;
    }

    @Test
    void failbackDiscardsAnObjectThatTheRestartedPrimaryHasReplaced() throws StretchcException {
        failOverWithAnObject();
        sites.publish(WEST, FILES, "new chunks");
        sites.describeObject(WEST, "report", "new chunks");
        restartWestWithout(1L, 2L);

        operator.settle();

        assertThat(sites.get(EAST, FILES).messages).isEqualTo(sites.get(WEST, FILES).messages);
    }

    @Test
    void failbackDiscardsANameThatTheRestartedPrimaryHasChanged() throws StretchcException {
        failOverWithAnObject();
        sites.describeObject(WEST, "renamed", "chunks");
        restartWestWithout(2L);

        operator.settle();

        assertThat(sites.get(EAST, FILES).messages).isEqualTo(sites.get(WEST, FILES).messages);
    }

    @ParameterizedTest
    @CsvSource({"report, chunks, 1 message", "renamed, chunks, 1 message", "other, other chunks, 2 messages"})
    void failbackKeepsTheChunksOfAnObjectThatWasNotReplaced(String name, String chunks, String kept)
            throws StretchcException {
        failOverWithAnObject();
        sites.describeObject(WEST, name, chunks);
        restartWestWithout(1L, 2L);

        assertThatThrownBy(operator::settle).hasMessageContaining("last copy of " + kept);
    }

    private void mirrorAnObject() throws StretchcException {
        operator.entries = List.of("{ object: FILES, account: APP }");
        operator.settle();
        sites.publish(EAST, FILES, "chunks");
        sites.describeObject(EAST, "report", "chunks");
        operator.saveCheckpoint();
    }

    private void failOverWithAnObject() throws StretchcException {
        mirrorAnObject();
        sites.publish(EAST, FILES, "unmirrored chunks");
        failOverAndBringBack();
    }

    private void restartWestWithout(Long... sequences) {
        Stream.of(sequences).map(sites.get(WEST, FILES).messages::remove).forEach(sites.ledger::delete);
        sites.restart(WEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max_msgs: 5", "max_bytes: 5"})
    void evictionBetweenTheObservationAndTheListingIsNoLoss(String limit) throws StretchcException {
        mirrorFiveMessages(limit);
        sites.restart(EAST, 1);
        sites.publish(EAST, ORDERS);
        PossibleLosses losses = observeLosses();
        sites.publish(EAST, ORDERS);
        sites.deleteMessages(EAST, 2);

        assertThat(losses.findAll()).isEqualTo(SequenceSet.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max_msgs: 5", "max_bytes: 5"})
    void lossOfTheFirstMessagesAfterTheObservationOfAFullStreamIsNoEviction(String limit) throws StretchcException {
        mirrorFiveMessages(limit);
        sites.restart(EAST, 1);
        sites.publish(EAST, ORDERS);
        PossibleLosses losses = observeLosses();
        sites.restart(EAST, 2, 3);

        assertThat(losses.findAll().stream()).contains(2L, 3L);
    }

    private PossibleLosses observeLosses() throws StretchcException {
        MirroredState state = sites.observe(operator.topology().sites());
        return new PossibleLosses(
                state,
                EAST,
                state.find(EAST, ORDERS).orElseThrow(),
                WEST,
                state.find(WEST, ORDERS).orElseThrow(),
                sites);
    }

    @Test
    void keptMessageIsReleasedOnceNewerOnesDisplaceIt() throws StretchcException {
        mirrorFiveMessages("max_msgs_per_subject: 5");
        sites.restart(EAST, 1);
        assertIsKept();
        sites.publish(EAST, ORDERS);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 3L, 4L, 5L, 6L);
        assertThat(operator.warnings).isEmpty();
    }

    @Test
    void repairOfALeaderReleasesTheDisplacedMessagesButNotALoss() throws StretchcException {
        mirrorFiveMessages("max_msgs_per_subject: 4");
        sites.deleteMessages(EAST, 1, 3);
        sites.replicas.put(EAST, ReplicaAgreement.LEADER_INCOMPLETE);
        operator.saveCheckpoint();
        sites.replicas.clear();

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 3L, 4L, 5L);
    }

    private void assertIsKept() throws StretchcException {
        assertThat(findViolations()).containsExactly(MirroringProblem.Kind.DIVERGED);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).startsWith(1L, 2L, 3L, 4L, 5L);
        assertThat(operator.warnings).singleElement().asString().contains("last copy");
    }

    private List<MirroringProblem.Kind> findViolations() throws StretchcException {
        MirroredState state = sites.observe(operator.topology().sites());
        return MirroringAssessment.assess(operator.topology(), state, Map.of(), sites).problems().stream()
                .map(MirroringProblem::kind)
                .filter(kind -> kind.invariant().isPresent())
                .toList();
    }

    private List<Long> sequencesIn(SiteName site) {
        return List.copyOf(sites.get(site, ORDERS).messages.keySet());
    }

    private List<Long> sequencesInTail() {
        return List.copyOf(sites.get(EAST, SavedTail.idOf(ORDERS, 1)).messages.keySet());
    }
}
