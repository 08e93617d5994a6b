package io.stretchc.recovery.run.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.run.ReturnedConsumerRun;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReturnedConsumersTest {
    private static final String ANNOUNCEMENT = "delete a consumer again";
    private static final String REMOVAL = "nats consumer rm -f -- foo session";

    @Test
    void aRejectedDeletionIsJournaledAndRepeated() throws Exception {
        var returned = new ReturnedConsumerRun();
        returned.rejectedDeletions = 1;

        returned.run.runToEnd();

        assertThat(returned.deletionRequests).isEqualTo(2);
        assertThat(returned.run.cluster().journal)
                .filteredOn(Entry.RepairReply.class::isInstance)
                .map(entry -> ((Entry.RepairReply) entry).detail())
                .anyMatch(detail -> detail.contains("10008"));
    }

    @Test
    void aConsumerThatComesBackWithoutALeaderIsNotTakenForANewOne() throws Exception {
        var returned = new ReturnedConsumerRun();
        returned.snapshotsWithout = 1;
        returned.electedAt = returned.run.cluster().now().plusSeconds(9);

        returned.run.runToEnd();

        assertThat(returned.deletionRequests).isEqualTo(1);
    }

    @Test
    void aConsumerThatAClientHasCreatedAgainUnheardIsKept() throws Exception {
        var returned = new ReturnedConsumerRun();
        returned.createdAtLeader = ReturnedConsumerRun.CREATED.plusMillis(1);

        returned.run.runToEnd();

        assertThat(returned.deletionRequests).isZero();
        assertThat(violationsOf(returned)).isEmpty();
    }

    @Test
    void aConsumerWhoseLeaderDoesNotAnswerIsKeptAndFailsTheVerification() throws Exception {
        var returned = new ReturnedConsumerRun();
        returned.leaderAnswers = false;

        returned.run.runToEnd();

        assertThat(returned.deletionRequests).isZero();
        assertThat(violationsOf(returned)).singleElement(STRING).contains(REMOVAL);
    }

    @Test
    void aConsumerInUseIsKeptAndFailsTheVerification() throws Exception {
        var returned = new ReturnedConsumerRun();
        returned.waitingPulls = 1;

        returned.run.runToEnd();

        assertThat(returned.deletionRequests).isZero();
        assertThat(violationsOf(returned)).singleElement(STRING).contains(REMOVAL);
    }

    @Test
    void aConsumerThatAClientCanHaveClaimedDuringAnInterruptionIsKeptAndFailsTheVerification() throws Exception {
        var returned = new ReturnedConsumerRun();
        returned.hearDeletion(/* isFollowed= */ false);

        returned.run.runToEnd();

        assertThat(returned.deletionRequests).isZero();
        assertThat(violationsOf(returned)).singleElement(STRING).contains(REMOVAL);
    }

    @Test
    void withoutCredentialsAConsumerInUseIsOnlyAWarning() throws Exception {
        var returned = new ReturnedConsumerRun();
        returned.waitingPulls = 1;
        List<Step> steps = returned.run.scenario().plan().steps();
        returned.run.runUntil(steps.get(steps.size() - 2).id().toString());
        returned.run.cluster().accountsWithoutCredentials = Set.of("APP");

        returned.run.runToEnd();

        assertThat(violationsOf(returned)).isEmpty();
        assertThat(returned.run.printedLines).anyMatch(line -> line.contains("`APP/foo/session` is in use"));
    }

    @Test
    void theVerificationSaysThatNoDeletionWasHeard() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.cluster().unwatchedAccounts = Set.of("APP");

        run.runToEnd();

        assertThat(run.printedLines).anyMatch(line -> line.contains("Not checked: whether a deleted consumer of"));
    }

    @Test
    void onlyAPlanThatMovesStreamsOnAnAffectedVersionAnnouncesTheDeletion() {
        assertThat(announcementOf("recover", "2.10.27")).contains(ANNOUNCEMENT);
        assertThat(announcementOf("recover", "2.15.1")).doesNotContain(ANNOUNCEMENT);
        assertThat(announcementOf("upgrade", "2.10.27")).doesNotContain(ANNOUNCEMENT);
    }

    private static List<String> violationsOf(ReturnedConsumerRun returned) {
        return Progress.of(returned.run.cluster().journal)
                .finished()
                .orElseThrow()
                .broken();
    }

    private static String announcementOf(String scenario, String version) {
        return Defects.announce(SimulatedRun.of(scenario, version).setup().plan())
                .orElseThrow();
    }
}
