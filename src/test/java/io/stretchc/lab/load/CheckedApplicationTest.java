package io.stretchc.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.ApplicationCall;
import io.stretchc.lab.ledger.ApplicationEntry;
import io.stretchc.lab.ledger.ContentAudit;
import io.stretchc.lab.ledger.ContentViolation;
import io.stretchc.lab.ledger.ContentViolation.Kind;
import io.stretchc.lab.ledger.LedgerHeader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs an application on a stream in memory, and plants the faults that its audit must find. */
class CheckedApplicationTest {

    private static final int SEEDS = 8;
    private static final int STEPS = 100;

    /** One application with its stream, on a clock that advances with each reading of it. */
    private static final class Run {
        private final List<ApplicationEntry> entries = new ArrayList<>();
        private final InMemoryStream stream;
        private final CheckedApplication application;
        private long now;

        Run(CheckedStream checked, long seed) {
            stream = new InMemoryStream(checked, () -> now);
            application = new CheckedApplication(checked, stream, new SplittableRandom(seed), entries::add, this::tick);
            check();
            work(STEPS);
        }

        long tick() {
            now += Duration.ofMillis(50).toNanos();
            return now;
        }

        void work(int steps) {
            IntStream.range(0, steps).forEach(step -> application.step());
        }

        @CanIgnoreReturnValue
        List<Kind> check() {
            application.requestCheck();
            work(10);
            assertThat(application.hasCompletedChecks())
                    .as(application.obstacle())
                    .isTrue();
            return ContentAudit.of(entries).violations().stream()
                    .map(ContentViolation::kind)
                    .distinct()
                    .toList();
        }

        /** Fails over to a standby that has every deletion up to a checkpoint, and the messages of some later calls. */
        void failOver() {
            long checkpointAt = tick();
            stream.checkpoint();
            work(7);
            stream.cutLink();
            work(9);
            entries.add(new ApplicationEntry.PrimaryLost(
                    tick(), application.stream().streamName(), checkpointAt));
            stream.failOver();
        }

        void replay() {
            application.beginReplay();
            work(10);
            stream.replay();
            work(10);
            application.endReplay();
        }
    }

    @ParameterizedTest
    @EnumSource
    void faithfulSitesPassThroughFailoverAndReplay(CheckedStream checked) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var run = new Run(checked, seed);
            run.failOver();
            run.work(20);
            run.replay();
            run.work(20);

            assertThat(run.check()).as("seed %d", seed).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void callsWithoutAnAnswerMayOrMayNotHaveHappened(CheckedStream checked) {
        var run = new Run(checked, 1);
        for (int i = 0; i < 40; i++) {
            run.stream.leaveNextCallUnanswered(
                    i % 2 == 0 ? InMemoryStream.Silence.APPLIED : InMemoryStream.Silence.DROPPED);
            run.work(4);
        }

        assertThat(run.check()).isEmpty();
    }

    @Test
    void theSeedsMakeEveryKindOfCall() {
        assertThat(Stream.of(CheckedStream.values())
                        .flatMap(checked -> new Run(checked, 1).entries.stream())
                        .filter(ApplicationEntry.Called.class::isInstance)
                        .map(entry -> ((ApplicationEntry.Called) entry).call().kind()))
                .contains(ApplicationCall.Kind.values());
    }

    @Test
    void aSeedDecidesTheCalls() {
        assertThat(new Run(CheckedStream.SETTINGS, 1).entries)
                .isEqualTo(new Run(CheckedStream.SETTINGS, 1).entries)
                .isNotEqualTo(new Run(CheckedStream.SETTINGS, 2).entries);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAX_MSGS", "MAX_BYTES", "PER_SUBJECT"})
    void aMirrorWithLimitsAndWithoutDeletionsLosesLiveMessages(CheckedStream checked) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var run = new Run(checked, seed);
            run.stream.switchToMirrorWithoutDeletions();

            assertThat(run.check()).as("seed %d", seed).contains(Kind.LOST, Kind.RESURRECTED);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENTS", "MAX_MSGS", "SETTINGS", "FILES"})
    void oneResurrectedMessageIsFound(CheckedStream checked) {
        var run = new Run(checked, 1);
        run.stream.resurrectLastRemoved();

        assertThat(run.check()).contains(Kind.RESURRECTED);
    }

    @Test
    void erasuresInAParkedStreamMustHoldOnceTheSwitchoverHasEnded() {
        for (boolean areRepeated : List.of(true, false)) {
            var run = new Run(CheckedStream.MAX_MSGS, 1);
            run.stream.park();
            run.work(10);
            Runnable repeatDeletions = run.stream.switchOver();
            run.work(40);
            if (areRepeated) {
                repeatDeletions.run();
            }

            assertThat(run.check()).isEqualTo(areRepeated ? List.of() : List.of(Kind.RESURRECTED));
        }
    }

    @Test
    void aDeletionThatAWriteHasFollowedMustHoldAtTheReconnect() {
        var run = new Run(CheckedStream.MAX_MSGS, 1);
        run.stream.park();
        run.work(10);
        Runnable repeatDeletions = run.stream.switchOver();
        run.stream.resurrectFirstRemoved();
        run.work(2);
        repeatDeletions.run();

        assertThat(run.check()).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void aFailoverMustNotResurrectWhatWasDeletedBeforeTheCheckpoint() {
        var run = new Run(CheckedStream.MAX_MSGS, 1);
        run.failOver();
        run.stream.resurrectFirstRemoved();

        assertThat(run.check()).containsExactly(Kind.RESURRECTED);
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENTS", "MAX_MSGS", "PER_SUBJECT", "SETTINGS", "FILES"})
    void oneLostMessageIsFound(CheckedStream checked) {
        var run = new Run(checked, 1);
        run.stream.loseFirst();

        assertThat(run.check()).containsExactly(Kind.LOST);
    }

    @Test
    void aFailoverMustNotLoseWhatWasWrittenBeforeTheCheckpoint() {
        var run = new Run(CheckedStream.MAX_MSGS, 1);
        run.failOver();
        run.stream.loseFirst();

        assertThat(run.check()).containsExactly(Kind.LOST);
    }

    @Test
    void theLastCallsMayBeLostOnlyWithTheQuorum() {
        var run = new Run(CheckedStream.SETTINGS, 1);
        run.stream.cutLink();
        run.work(5);
        long lostAt = run.tick();
        run.stream.returnToCut();
        assertThat(run.check()).contains(Kind.LOST);

        run.entries.add(new ApplicationEntry.QuorumLost(lostAt, CheckedStream.SETTINGS.streamName()));

        assertThat(run.check()).isEmpty();
    }

    @Test
    void aSkippedMessageIsFound() {
        var run = new Run(CheckedStream.EVENTS, 1);
        run.stream.skipUnacknowledged();

        assertThat(run.check()).containsExactly(Kind.SKIPPED);
    }

    @Test
    void aConsumerThatStartsAgainIsFound() {
        var run = new Run(CheckedStream.EVENTS, 1);
        run.check();
        run.stream.forgetAcknowledgements();

        assertThat(run.check()).containsExactly(Kind.DELIVERED_AGAIN);
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENTS", "MAX_MSGS", "SETTINGS", "FILES"})
    void aReplayThatCopiesNothingIsFound(CheckedStream checked) {
        var run = new Run(checked, 1);
        run.failOver();
        run.check();
        run.application.beginReplay();
        run.application.endReplay();

        assertThat(run.check()).contains(Kind.LOST);
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENTS", "MAX_MSGS", "FILES"})
    void aMessageThatIsReplayedTwiceIsFound(CheckedStream checked) {
        var run = new Run(checked, 1);
        run.failOver();
        run.check();
        run.replay();
        run.stream.replayWithoutLooking();

        assertThat(run.check()).contains(Kind.STORED_TWICE);
    }

    @ParameterizedTest
    @EnumSource(names = {"SETTINGS", "LOCKS", "FILES"})
    void aReplayThatOverwritesNewerValuesIsFound(CheckedStream checked) {
        var run = new Run(checked, 2);
        run.failOver();
        run.work(STEPS);
        run.application.beginReplay();
        run.stream.replayWithoutLooking();
        run.application.endReplay();

        assertThat(run.check()).contains(Kind.RESURRECTED);
    }

    @Test
    void aReplayOfMirroredMessagesIsFound() {
        var run = new Run(CheckedStream.MAX_MSGS, 1);
        run.failOver();
        run.check();
        run.replay();
        run.stream.repeatFirst();

        assertThat(run.check()).contains(Kind.STORED_TWICE);
    }

    @Test
    void changedRevisionsAreFound() {
        var run = new Run(CheckedStream.SETTINGS, 1);
        run.stream.shiftSequences();
        run.work(25);

        assertThat(run.check()).contains(Kind.SEQUENCE_CHANGED, Kind.REJECTED);
    }

    @Test
    void messagesThatNeverExpireAreFound() {
        var run = new Run(CheckedStream.PER_SUBJECT, 1);
        run.stream.stopExpiring();
        run.work(3 * STEPS);

        assertThat(run.check()).containsExactly(Kind.NOT_EXPIRED);
    }

    @Test
    void aNewLeaderMayHaveAMessageThatExpiredAMomentAgo() {
        Run run = runUntilMessagesExpire(1);
        run.stream.electReplicaWithLastExpired();
        run.check();
        run.stream.resumeExpiring();

        assertThat(run.check()).isEmpty();
    }

    @Test
    void aMessageThatExpiredBeforeAPurgeIsReportedOnceWhetherItStaysOrExpiresAgain() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Run run = runUntilMessagesExpire(seed);
            run.work(4 * STEPS);
            run.stream.resurrectFirstExpired();
            run.check();
            run.check();
            run.stream.resumeExpiring();

            assertThat(run.check()).as("seed %d", seed).containsExactly(Kind.RESURRECTED);
        }
    }

    private static Run runUntilMessagesExpire(int seed) {
        var run = new Run(CheckedStream.MAX_AGE, seed);
        run.check();
        run.now += Duration.ofSeconds(CheckedStream.MAX_AGE.maxAgeSeconds()).toNanos();
        assertThat(run.check()).isEmpty();
        return run;
    }

    @Test
    void aRecordInTheConfigurationIsFound() {
        var run = new Run(CheckedStream.MAX_AGE, 1);
        run.stream.addMetadata();

        assertThat(run.check()).containsExactly(Kind.REJECTED, Kind.SETTINGS_CHANGED);
    }

    @Test
    void aLedgerKeepsAllEntries() throws Exception {
        var run = new Run(CheckedStream.EVENTS, 1);
        run.stream.leaveNextCallUnanswered(InMemoryStream.Silence.DROPPED);
        run.failOver();
        run.check();
        run.replay();
        run.entries.add(new ApplicationEntry.QuorumLost(run.tick(), CheckedStream.EVENTS.streamName()));
        var codec = new LedgerCodec();
        String header = codec.line(new LedgerHeader("seed1", Instant.EPOCH, "APP", "", List.of(), List.of()));
        String text = run.entries.stream().map(codec::line).collect(Collectors.joining("\n", header + "\n", "\n"));

        assertThat(codec.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                        .applicationEntries())
                .isEqualTo(run.entries);
    }
}
