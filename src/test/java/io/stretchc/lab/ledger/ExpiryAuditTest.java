package io.stretchc.lab.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.ledger.ContentViolation.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A message expires after six seconds, is gone for half a minute, and is then read from a new leader. */
class ExpiryAuditTest {
    private static final String STREAM = "READINGS";
    private static final int LIFETIME_SECONDS = 6;
    private static final ApplicationCall PUBLISH = ApplicationCall.of(ApplicationCall.Kind.PUBLISH, "sensor", 7);
    private static final ReadMessage MESSAGE = new ReadMessage("sensor", 7, 1);

    private final List<ApplicationEntry> entries = new ArrayList<>();

    @Test
    void aNewReplicaMayHaveItUntilItsTimerFires() {
        letExpire(PUBLISH);
        read(40, MESSAGE);
        read(46, MESSAGE);
        read(47);
        read(60);

        assertThat(auditWithMaxAge(LIFETIME_SECONDS)).isEmpty();
    }

    @Test
    void soMayTheReplicaOfTheNextMove() {
        letExpire(PUBLISH);
        read(40, MESSAGE);
        read(47);
        read(52, MESSAGE);

        assertThat(auditWithMaxAge(LIFETIME_SECONDS)).isEmpty();
    }

    @Test
    void itMustNotStay() {
        letExpire(PUBLISH);
        read(40, MESSAGE);
        read(46, MESSAGE);
        read(51, MESSAGE);

        assertThat(auditWithMaxAge(LIFETIME_SECONDS)).containsExactly(Kind.NOT_EXPIRED);
    }

    @Test
    void itMustNotBeStoredAgain() {
        letExpire(PUBLISH);
        read(40, new ReadMessage("sensor", 7, 2));

        assertThat(auditWithMaxAge(LIFETIME_SECONDS)).containsExactly(Kind.SEQUENCE_CHANGED);
    }

    @Test
    void itMustNotReturnAfterAPurge() {
        letExpire(PUBLISH);
        call(35, ApplicationCall.of(ApplicationCall.Kind.PURGE, "sensor", 0), CallResult.acknowledged(0));
        read(40, MESSAGE);

        assertThat(auditWithMaxAge(LIFETIME_SECONDS)).containsExactly(Kind.RESURRECTED);
    }

    @Test
    void itMustNotReturnIfItHadATtl() {
        letExpire(PUBLISH.withTtl(LIFETIME_SECONDS));
        read(40, MESSAGE);

        assertThat(auditWithMaxAge(0)).containsExactly(Kind.RESURRECTED);
    }

    private void letExpire(ApplicationCall publish) {
        call(1, publish, CallResult.acknowledged(MESSAGE.sequence()));
        read(2, MESSAGE);
        read(8);
        read(20);
        read(32);
    }

    private void call(int second, ApplicationCall call, CallResult result) {
        long at = Duration.ofSeconds(second).toNanos();
        entries.add(new ApplicationEntry.Called(at, at + 1, STREAM, call, result));
    }

    private void read(int second, ReadMessage... messages) {
        long at = Duration.ofSeconds(second).toNanos();
        entries.add(new ApplicationEntry.Reading(
                at, at + 1, STREAM, List.of(messages), new TreeMap<>(), /* isConsumerDone= */ false));
    }

    private List<Kind> auditWithMaxAge(int seconds) {
        var began = new ApplicationEntry.Began(0, STREAM, 0, 0, seconds, /* hasKeys= */ false);
        return new ApplicationAudit(began, entries)
                .findViolations().stream().map(ContentViolation::kind).toList();
    }
}
