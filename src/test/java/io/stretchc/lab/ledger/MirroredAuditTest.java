package io.stretchc.lab.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MirroredAuditTest {
    private final Ledgers run;

    MirroredAuditTest() throws LedgerException {
        run = new Ledgers(StreamKind.LOG).acked("w1", 1, 6);
    }

    private void deliver(int... counters) throws LedgerException {
        for (int counter : counters) {
            run.ledger.add(
                    new LedgerEntry.Consumed(run.pause(1).clock(), "w1", counter, Ledgers.STREAM, "LOAD", counter));
        }
    }

    private MirroredAudit audit(ReplicaContent stream, ReplicaContent... tails) throws LedgerException {
        var replicas = new StreamReplicas(Ledgers.STREAM, stream, List.of(), new TreeMap<>(), new TreeMap<>());
        return MirroredAudit.of(run.end().ledger, List.of(replicas), List.of(tails));
    }

    @Test
    void aMissingMessageIsSavedOnlyIfATailHasIt() throws Exception {
        MirroredAudit audit = audit(run.replica("east_1", "w1:1-2", "w1:6"), run.replica("east_2", "w1:3-4"));

        assertThat(audit.missing())
                .extracting(MirroredAudit.MissingMessage::isSaved)
                .containsExactly(true, true, false);
    }

    @Test
    void onlyMessagesOfTheStreamMustReachTheConsumer() throws Exception {
        deliver(1, 2, 4);

        assertThat(audit(run.replica("east_1", "w1:1-4")).skipped()).isEqualTo(1);
    }

    @Test
    void everyFurtherDeliveryIsARedelivery() throws Exception {
        deliver(1, 2, 3, 2, 3, 3, 4, 5, 6);

        MirroredAudit audit = audit(run.replica("east_1", "w1:1-6"));

        assertThat(audit.redeliveries()).hasSize(3);
        assertThat(audit.skipped()).isZero();
        assertThat(audit.otherViolations()).isZero();
    }

    @Test
    void aMessageThatIsStoredTwiceIsAViolation() throws Exception {
        assertThat(audit(run.replica("east_1", "w1:1-6", "w1:6")).otherViolations())
                .isEqualTo(1);
    }
}
