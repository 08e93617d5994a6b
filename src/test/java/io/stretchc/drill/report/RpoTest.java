package io.stretchc.drill.report;

import static io.stretchc.drill.report.Drills.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.ledger.ClientView;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RpoTest {
    /**
     * Sequences 1 to 5 are acknowledged at seconds 1 to 5. The servers are lost at 4.5, so survivors acknowledge the
     * last one.
     */
    private final ClientView view = Drills.acked(Drills.load(), "a", 1, 2, 3, 4, 5);

    @Test
    void lossOfMessagesThatNoSurvivorHadIsExpected() {
        assertThat(rpo(2, 3, 4)).isEqualTo(new Rpo(2, 0, 1.5, 0));
    }

    @Test
    void lossOfAMessageThatASurvivorHadIsUnexpected() {
        assertThat(rpo(3, 3, 4).lostUnexpectedly()).isEqualTo(1);
    }

    @Test
    void lossOfAMessageAcknowledgedAfterTheFailureIsUnexpected() {
        assertThat(rpo(2, 3, 5).lostUnexpectedly()).isEqualTo(1);
    }

    @Test
    void anyLossInAStreamThatKeptItsQuorumIsUnexpected() {
        Rpo rpo = Rpo.of(audit(4, 4, 1), view, lossWith(new TreeMap<>()));

        assertThat(rpo.lostUnexpectedly()).isEqualTo(1);
    }

    @Test
    void lostMessagesThatTheAuditDoesNotListAreUnexpected() {
        Rpo rpo = Rpo.of(audit(3, 4, 10), view, lossWith(survivingUpTo(2)));

        assertThat(rpo.lostUnexpectedly()).isEqualTo(8);
    }

    @Test
    void eachFailureExplainsOnlyMessagesAcknowledgedBeforeIt() {
        List<Rpo.SurvivingData> losses = List.of(
                new Rpo.SurvivingData(survivingUpTo(4), at(4.5)), new Rpo.SurvivingData(survivingUpTo(2), at(3.5)));

        assertThat(Rpo.of(audit(3, 4, 2), view, losses).lostUnexpectedly()).isEqualTo(1);
    }

    /** A stream whose only replica was wiped restarts at sequence 1, and so does its consumer. */
    @Test
    void ackFloorMayGoBackOnlyIfItsStreamLostData() {
        var audit = Drills.audit(0, "a:1", 0, new AuditOutput.Floor(true));

        assertThat(Rpo.of(audit, view, lossWith(survivingUpTo(0))).otherViolations())
                .isZero();
        assertThat(Rpo.of(audit, view, List.of()).otherViolations()).isEqualTo(1);
    }

    private static List<Rpo.SurvivingData> lossWith(SortedMap<String, Long> held) {
        return List.of(new Rpo.SurvivingData(held, at(4.5)));
    }

    private Rpo rpo(long last, long first, long end) {
        return Rpo.of(audit(first, end, end - first + 1), view, lossWith(survivingUpTo(last)));
    }

    private static AuditOutput audit(long first, long last, long lost) {
        return Drills.audit(lost, "a:" + first + "-" + last, 1.5);
    }

    private static SortedMap<String, Long> survivingUpTo(long last) {
        var held = new TreeMap<String, Long>();
        held.put("A", last);
        return held;
    }
}
