package io.stretchc.lab.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditTest {
    @Test
    void findsNothingInACleanRun() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG)
                .acked("w1", 1, 50)
                .acked("w2", 1, 50)
                .end();

        AuditReport report = run.report(
                run.replica("us_1", "w1:1-50", "w2:1-50"),
                Map.of("LOAD", 100L),
                run.replica("us_2", "w1:1-50", "w2:1-50"));

        assertThat(report.verdict()).isEqualTo(AuditReport.Verdict.PASSED);
        StreamAudit audit = report.streams().get(0);
        assertThat(audit.hasViolation()).isFalse();
        assertThat(audit.rpoNanos()).isZero();
        assertThat(audit.counts().ok()).isEqualTo(100);
        assertThat(audit.longestAckGap().nanos()).isEqualTo(10 * Ledgers.NANOS_PER_MILLI);
        assertThat(audit.lostButHeld()).isEmpty();
        assertThat(audit.behind()).isEmpty();
    }

    @Test
    void findsALostPrefixAfterAStreamWasReset() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG)
                .acked("w1", 1, 10)
                .acked("w2", 1, 5)
                .acked("w1", 11, 20)
                .end();

        StreamAudit audit = run.audit(run.replica("us_1", "w1:11-20"), run.replica("emea_1", "w1:1-10", "w2:1-5"));

        assertLost(audit, LossPosition.PREFIX, "w1:1-10", "w2:1-5");
        assertThat(audit.lostMessages()).isEqualTo(15);
        assertThat(audit.lostButHeld()).containsEntry("emea_1", 15L);
        assertThat(audit.rpoNanos())
                .as("15 messages of 10 ms, from the first one's sending")
                .isEqualTo(141 * Ledgers.NANOS_PER_MILLI);
        assertThat(audit.divergences()).containsExactly(new Divergence("emea_1", 1, "w1:11", "w1:1", 15));
    }

    @Test
    void findsEverythingLostWhenTheStreamIsEmpty() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 10).end();

        assertLost(run.audit(run.replica("us_1")), LossPosition.PREFIX, "w1:1-10");
    }

    @Test
    void findsAMessageLostInTheMiddle() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 10).end();

        StreamAudit audit = run.audit(run.replica("us_1", "w1:1-4", "w1:6-10"));

        assertLost(audit, LossPosition.MIDDLE, "w1:5");
        assertThat(audit.rpoNanos()).isEqualTo(Ledgers.NANOS_PER_MILLI);
    }

    @Test
    void findsALostPostfix() throws LedgerException {
        var run =
                new Ledgers(StreamKind.LOG).acked("w1", 1, 10).acked("w2", 1, 3).end();

        assertLost(run.audit(run.replica("us_1", "w1:1-8")), LossPosition.POSTFIX, "w1:9-10", "w2:1-3");
    }

    @Test
    void findsAMessageThatIsStoredTwice() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 10).end();

        StreamAudit audit = run.audit(run.replica("us_1", "w1:1-10", "w1:7"));

        assertThat(audit.duplicated().list()).hasToString("[w1:7]");
        assertThat(audit.hasViolation()).isTrue();
        assertThat(audit.lostMessages()).isZero();
    }

    @Test
    void findsReplicasThatContradictTheLeader() throws LedgerException {
        var run =
                new Ledgers(StreamKind.LOG).acked("w1", 1, 4).acked("w2", 1, 4).end();

        StreamAudit audit = run.audit(
                run.replica("us_1", "w1:1-4", "w2:1-4"),
                run.replica("us_2", "w1:1-3", "w2:4", "w2:1-4"),
                run.replica("us_3", "w1:1-4", "w2:1-4", "w2:1"));

        assertThat(audit.divergences())
                .containsExactly(
                        new Divergence("us_2", 4, "w1:4", "w2:4", 1), new Divergence("us_3", 9, "nothing", "w2:1", 1));
        assertThat(audit.hasViolation()).isTrue();
    }

    /** The leader was read before the foreign message arrived. */
    @Test
    void laterForeignMessageOnAFollowerIsNotADivergence() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 4).end();
        ReplicaContent later = run.replica("us_2", "w1:1-4");
        later.add(5, "", "hello");

        assertThat(run.audit(run.replica("us_1", "w1:1-4"), later).hasViolation())
                .isFalse();

        ReplicaContent other = run.replica("us_1", "w1:1-3");
        other.add(4, "", "hello");
        assertThat(run.audit(other, later).divergences()).hasSize(1);
    }

    @Test
    void replicaThatIsOnlyBehindHasNotDiverged() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 10).end();

        StreamAudit audit = run.audit(run.replica("us_1", "w1:1-10"), run.replica("us_2", "w1:1-6"));

        assertThat(audit.behind()).containsExactly(Map.entry("us_2", 4L));
        assertThat(audit.hasViolation()).isFalse();
    }

    @Test
    void findsMessagesThatWereNeverSent() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 3).end();

        StreamAudit audit = run.audit(run.replica("us_1", "w1:1-3", "w1:99", "w9:1"));

        assertThat(audit.unexpected().messages()).isEqualTo(2);
        assertThat(audit.hasViolation()).isTrue();
    }

    @Test
    void messageSentAfterATruncatedLedgerIsNotUnexpected() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 3);

        StreamAudit audit = run.audit(run.replica("us_1", "w1:1-5"));

        assertThat(audit.unexpected().messages()).isZero();
        assertThat(audit.counts().beyondLedger()).isEqualTo(2);
        assertThat(audit.hasViolation()).isFalse();
    }

    @Test
    void unacknowledgedMessagesAreClassifiedAsRecoveredUnknownOrRefused() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 3);
        run.attempt("w1", 4).timeout("w1", 4);
        run.attempt("w1", 5).timeout("w1", 5);
        run.attempt("w1", 6);
        run.ledger.add(new LedgerEntry.Refused(run.clock(), "w1", 6, "nobody listens"));
        run.end();

        StreamAudit audit = run.audit(run.replica("us_1", "w1:1-4"));

        assertThat(audit.counts().recovered()).isEqualTo(1);
        assertThat(audit.counts().unknown()).isEqualTo(1);
        assertThat(audit.counts().refused()).isEqualTo(1);
        assertThat(audit.hasViolation()).isFalse();
    }

    @Test
    void findsAnAckFloorThatWentBack() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 9);
        run.ledger.add(new LedgerEntry.AckFloor(1, Ledgers.STREAM, "LOAD", 5));
        run.ledger.add(new LedgerEntry.AckFloor(2, Ledgers.STREAM, "LOAD", 3));
        run.ledger.add(new LedgerEntry.AckFloor(3, Ledgers.STREAM, "LOAD", 9));
        run.end();
        ReplicaContent replica = run.replica("us_1", "w1:1-9");

        assertThat(run.audit(replica, Map.of("LOAD", 9L)).ackFloorRegressions())
                .containsExactly(new AckFloorRegression(Ledgers.STREAM, "LOAD", 5, 3, 2));
        assertThat(run.audit(replica, Map.of("LOAD", 9L)).hasViolation()).isFalse();
        assertThat(run.audit(replica, Map.of("LOAD", 4L)).ackFloorRegressions())
                .contains(new AckFloorRegression(Ledgers.STREAM, "LOAD", 9, 4, -1));
        assertThat(run.audit(replica, Map.of("LOAD", 4L)).hasViolation()).isTrue();
    }

    @Test
    void measuresTheLongestTimeWithoutAnAck() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG)
                .acked("w1", 1, 10)
                .attempt("w1", 11)
                .pause(3000)
                .ack("w1", 11)
                .acked("w1", 12, 20)
                .end();

        assertThat(run.audit(run.replica("us_1", "w1:1-20")).longestAckGap())
                .isEqualTo(new AckGap(100 * Ledgers.NANOS_PER_MILLI, 3010 * Ledgers.NANOS_PER_MILLI));
    }

    @Test
    void measuresAnAckGapThatNeverEnded() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG)
                .acked("w1", 1, 10)
                .pause(5000)
                .attempt("w1", 11)
                .timeout("w1", 11)
                .end();

        assertThat(run.audit(run.replica("us_1", "w1:1-10")).longestAckGap().nanos())
                .isEqualTo(5009 * Ledgers.NANOS_PER_MILLI);
    }

    @Test
    void overwrittenValuesAreNotLost() throws LedgerException {
        var run = new Ledgers(StreamKind.LATEST).acked("w1", 1, 10).end();

        StreamAudit kept = run.audit(run.replica("us_1", 7, "w1:7-10"));
        assertThat(kept.hasViolation()).isFalse();
        assertThat(kept.counts().overwritten()).isEqualTo(6);

        // key 2 shows the value of 6, though 10 was acknowledged
        StreamAudit back = run.audit(run.replica("us_1", 6, "w1:6-9"));
        assertLost(back, LossPosition.POSTFIX, "w1:10");
    }

    @Test
    void valueOverwrittenByADelayedOlderOneIsNotLost() throws LedgerException {
        var run = new Ledgers(StreamKind.LATEST)
                .attempt("w1", 1)
                .timeout("w1", 1)
                .acked("w1", 2, 5)
                .end();

        // 1 and 5 have the same key; 1 was stored after 5
        StreamAudit audit = run.audit(run.replica("us_1", 1, "w1:2-4", "w1:1", "w1:1"));

        assertThat(audit.lostMessages()).isZero();
        assertThat(audit.counts().overwritten()).isEqualTo(1);
    }

    @Test
    void messagesConsumedFromAQueueAreNotLost() throws LedgerException {
        var run = new Ledgers(StreamKind.QUEUE).acked("w1", 1, 4);
        run.ledger.add(new LedgerEntry.Consumed(9, "w1", 1, Ledgers.STREAM, "LOAD", 1));
        run.ledger.add(new LedgerEntry.Consumed(9, "w1", 1, Ledgers.STREAM, "LOAD", 1));
        run.ledger.add(new LedgerEntry.Consumed(9, "w1", 2, Ledgers.STREAM, "LOAD", 2));
        run.ledger.add(new LedgerEntry.Consumed(9, "w1", 2, Ledgers.STREAM, "LOAD", 8));
        run.end();

        StreamAudit audit = run.audit(run.replica("us_1", 4, "w1:4"));

        assertLost(audit, LossPosition.MIDDLE, "w1:3");
        assertThat(audit.counts().consumed()).isEqualTo(2);
        assertThat(audit.duplicated().list()).as("delivered at two sequences").hasToString("[w1:2]");
    }

    @Test
    void messagesOverwrittenOrConsumedAfterATruncatedLedgerAreNotLost() throws LedgerException {
        var values = new Ledgers(StreamKind.LATEST).acked("w1", 1, 10);
        StreamAudit latest = values.audit(values.replica("us_1", 13, "w1:13-16"));
        assertThat(latest.lostMessages()).isZero();
        assertThat(latest.counts().overwritten()).isEqualTo(10);
        assertThat(latest.counts().beyondLedger()).isEqualTo(4);

        var queue = new Ledgers(StreamKind.QUEUE).acked("w1", 1, 4);
        AuditReport report = queue.report(queue.replica("us_1", 9, "w1:9"), Map.of("LOAD", 8L));
        assertThat(report.lostMessages()).isZero();
        assertThat(report.undeterminedMessages()).isEqualTo(4);
    }

    @Test
    void findsLossesDespiteATruncatedLedger() throws LedgerException {
        var values = new Ledgers(StreamKind.LATEST).acked("w1", 1, 10);
        assertLost(values.audit(values.replica("us_1", 6, "w1:6-9")), LossPosition.POSTFIX, "w1:10");

        var log = new Ledgers(StreamKind.LOG).acked("w1", 1, 10);
        assertLost(log.audit(log.replica("us_1", 3, "w1:3-12")), LossPosition.PREFIX, "w1:1-2");

        var queue = new Ledgers(StreamKind.QUEUE).acked("w1", 1, 4);
        assertLost(queue.audit(ReplicaContent.ofDeletedStream(queue.ledger)), LossPosition.PREFIX, "w1:1-4");
    }

    @Test
    void valuesOverwrittenByAnotherPublisherAreNotLost() throws LedgerException {
        var run = new Ledgers(StreamKind.LATEST).acked("w1", 1, 8).end();
        ReplicaContent replica = run.replica("us_1", 5, "w1:5-6");
        replica.add(9, "$KV.LOAD.w1-3", new Payload("run2", "w1", 3).text());
        replica.add(10, "$KV.LOAD.w1-0", "by hand");

        StreamAudit replaced = run.audit(replica);
        assertThat(replaced.lostMessages()).isZero();
        assertThat(replaced.counts().overwritten()).isEqualTo(6);

        ReplicaContent other = run.replica("us_1", 5, "w1:5-6");
        other.add(9, "$KV.LOAD.w1-3", new Payload("run2", "w1", 3).text());
        other.add(10, "$KV.LOAD.w2-0", new Payload("run2", "w2", 4).text());
        assertThat(run.audit(other).lostMessages()).as("4 and 8, of the key 0").isEqualTo(2);

        ReplicaContent older = new ReplicaContent(run.ledger, "us_1");
        older.add(1, "$KV.LOAD.w1-0", "of a log that began anew");
        assertThat(run.audit(older).lostMessages()).isEqualTo(8);
    }

    @Test
    void messagesConsumedAfterTheLoadAreUndetermined() throws LedgerException {
        var run = new Ledgers(StreamKind.QUEUE).acked("w1", 1, 4);
        run.ledger.add(new LedgerEntry.AckFloor(9, Ledgers.STREAM, "LOAD", 2));
        run.end();

        StreamAudit audit = run.audit(run.replica("us_1", 9, "w2:9"), Map.of("LOAD", 3L));

        assertThat(audit.counts().undetermined()).isEqualTo(1);
        assertThat(audit.lostMessages()).isEqualTo(3);
    }

    @Test
    void clusterWithoutAnyMessageOfTheRunIsRecognised() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 4).end();

        AuditReport gone = run.report(ReplicaContent.ofDeletedStream(run.ledger), Map.of());
        assertThat(gone.isLoadAbsent()).isTrue();
        assertThat(gone.isOtherCluster("OTHER")).isTrue();
        assertThat(gone.isOtherCluster("STRETCH")).isFalse();
        assertThat(gone.isOtherCluster("")).isFalse();

        AuditReport here = run.report(run.replica("us_1", "w1:4"), Map.of());
        assertThat(here.isLoadAbsent()).isFalse();
        assertThat(here.isOtherCluster("OTHER"))
                .as("reached by way of another cluster")
                .isFalse();
        assertThat(run.report(run.replica("us_1"), Map.of(), run.replica("us_2", "w1:1-4"))
                        .isLoadAbsent())
                .isFalse();
        assertThat(run.report(null, Map.of()).isLoadAbsent())
                .as("not even a leader")
                .isFalse();
    }

    @Test
    void prefixThatLimitsMayHaveDroppedIsUndetermined() throws LedgerException {
        var run = Ledgers.ofStreamWithLimits().acked("w1", 1, 10).end();

        StreamAudit audit = run.audit(run.replica("us_1", 4, "w1:4-8", "w1:10"));
        assertThat(audit.counts().undetermined()).isEqualTo(3);
        assertLost(audit, LossPosition.MIDDLE, "w1:9");

        assertThat(run.audit(run.replica("us_1")).counts().undetermined()).isEqualTo(10);
        assertLost(run.audit(run.replica("us_1", "w1:4-10")), LossPosition.PREFIX, "w1:1-3");
    }

    @Test
    void unreadableStreamMakesTheAuditInconclusive() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 4).end();

        AuditReport report = run.report(null, Map.of());

        assertThat(report.lostMessages()).isZero();
        assertThat(report.verdict()).isEqualTo(AuditReport.Verdict.INCONCLUSIVE);
    }

    @Test
    void refusesALedgerThatContradictsItself() throws LedgerException {
        var run = new Ledgers(StreamKind.LOG).acked("w1", 1, 4);

        assertThatThrownBy(() -> run.ledger.add(new LedgerEntry.Attempt(1, "w1", 6)))
                .hasMessageContaining("6")
                .isInstanceOfSatisfying(
                        LedgerException.class, e -> assertThat(e.defect()).isEqualTo(LedgerDefect.COUNTER_SKIPPED));
        assertThatThrownBy(() -> run.ledger.add(new LedgerEntry.Ack(1, "w7", 1, Ledgers.STREAM, 1, false)))
                .hasMessageContaining("w7")
                .isInstanceOfSatisfying(
                        LedgerException.class, e -> assertThat(e.defect()).isEqualTo(LedgerDefect.UNKNOWN_WRITER));
        assertThatThrownBy(() -> run.ledger.add(new LedgerEntry.Ack(1, "w1", 1, "OTHER", 1, false)))
                .hasMessageContaining("OTHER")
                .isInstanceOfSatisfying(
                        LedgerException.class, e -> assertThat(e.defect()).isEqualTo(LedgerDefect.WRONG_STREAM));
    }

    private static void assertLost(StreamAudit audit, LossPosition where, String... intervals) {
        for (LossPosition loss : LossPosition.values()) {
            assertThat(audit.lost().get(loss))
                    .as("lost %s", loss)
                    .extracting(l -> l == null ? "" : l.list().toString())
                    .isEqualTo(loss == where ? List.of(intervals).toString() : "[]");
        }
        assertThat(audit.hasViolation()).isTrue();
    }
}
