package io.stretchc.lab.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.context.Lists;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReplayAuditTest {
    private static final String BUCKET = "KV_SETTINGS";
    private static final int HISTORY = 3;
    private static final ReadMessage MARKER = new ReadMessage("key", ReadMessage.DELETED, 1);
    private static final ReadMessage MIRRORED = new ReadMessage("key", 1, 2);

    @Test
    void anUnansweredDeletionNeedNotSupersedeASavedValue() {
        assertThat(auditReplayAfter(CallResult.unanswered("not connected"), List.of(MARKER, MIRRORED)))
                .isEmpty();
    }

    @Test
    void anAcknowledgedDeletionSupersedesIt() {
        var newer = new ReadMessage("key", ReadMessage.DELETED, 3);

        assertThat(auditReplayAfter(CallResult.acknowledged(3), List.of(MARKER, MIRRORED, newer)))
                .contains(ContentViolation.Kind.RESURRECTED);
    }

    /** The value 2 is not mirrored, the key is deleted after the failover, and the replay then publishes that value. */
    private static List<ContentViolation.Kind> auditReplayAfter(CallResult deletion, List<ReadMessage> afterFailover) {
        List<ReadMessage> replayed = Lists.concat(afterFailover, List.of(new ReadMessage("key", 2, 4)));
        List<ApplicationEntry> entries = List.of(
                called(10, ApplicationCall.Kind.DELETE_KEY, 0, CallResult.acknowledged(1)),
                called(20, ApplicationCall.Kind.PUT_KEY, 1, CallResult.acknowledged(2)),
                called(30, ApplicationCall.Kind.PUT_KEY, 2, CallResult.acknowledged(3)),
                new ApplicationEntry.PrimaryLost(40, BUCKET, 25),
                called(50, ApplicationCall.Kind.DELETE_KEY, 0, deletion),
                readingAt(60, afterFailover),
                new ApplicationEntry.Replay(70, BUCKET),
                readingAt(80, replayed.subList(replayed.size() - HISTORY, replayed.size())));
        var began = new ApplicationEntry.Began(0, BUCKET, 0, HISTORY, 0, /* hasKeys= */ true);
        return new ApplicationAudit(began, entries)
                .findViolations().stream().map(ContentViolation::kind).toList();
    }

    private static ApplicationEntry called(long time, ApplicationCall.Kind kind, long value, CallResult result) {
        return new ApplicationEntry.Called(time, time + 1, BUCKET, ApplicationCall.of(kind, "key", value), result);
    }

    private static ApplicationEntry readingAt(long time, List<ReadMessage> messages) {
        return new ApplicationEntry.Reading(
                time, time + 1, BUCKET, messages, new TreeMap<>(), /* isConsumerDone= */ false);
    }
}
