package io.stretchc.drill.report;

import static io.stretchc.drill.report.Drills.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.StreamTimeline;
import org.junit.jupiter.api.Test;

class ClientViewTest {
    @Test
    void outageIsTheLongestGapThatOverlapsTheDisruption() {
        ClientView view = Drills.acked(Drills.load(), "a", 1, 9, 10, 17, 18, 30);

        StreamTimeline stream = view.streams(at(10.5), at(20)).get(0);

        assertThat(stream.longestOutage()).isEqualTo(new StreamTimeline.Outage(at(18), at(30), true));
        assertThat(view.streams(at(10.5), at(17.5)).get(0).longestOutage())
                .as("a gap that begins after the recovery is ignored")
                .isEqualTo(new StreamTimeline.Outage(at(10), at(17), true));
    }

    @Test
    void streamWithTwoOutagesRecoversAfterTheSecond() {
        ClientView view = Drills.acked(Drills.load(), "a", 1, 9, 10, 17, 18, 21, 21.5, 22, 40);

        assertThat(view.streams(at(10.5), at(21.8)).get(0).recoveredAt()).isEqualTo(at(21));
    }

    @Test
    void gapBeforeTheDisruptionIsNotAnOutage() {
        ClientView view = Drills.acked(Drills.load(), "a", 1, 9, 10, 11);

        assertThat(view.streams(at(9.5), at(20)).get(0).longestOutage())
                .isEqualTo(new StreamTimeline.Outage(at(9), at(10), true));
    }

    @Test
    void outageWithoutALaterAckLastsToTheEndOfTheLedger() {
        ClientView view = Drills.acked(Drills.load(), "a", 1, 2);
        Drills.add(view, new LedgerEntry.Timeout(at(30), "a", 3));

        StreamTimeline stream = view.streams(at(5), at(40)).get(0);

        assertThat(stream.longestOutage()).isEqualTo(new StreamTimeline.Outage(at(2), at(30), false));
        assertThat(stream.failuresPerSecond().get(30)).isEqualTo(1);
        assertThat(stream.acksPerSecond()).hasSize(31);
    }

    @Test
    void streamWithoutAcksHasAnUnendedOutage() {
        ClientView view = Drills.acked(Drills.load(), "a", 1, 2, 8);

        StreamTimeline stream = view.streams(at(3), at(5)).get(1);

        assertThat(stream.acked()).isZero();
        assertThat(stream.longestOutage().ended()).isFalse();
    }

    @Test
    void duplicateAckDoesNotReplaceTheFirst() {
        ClientView view = Drills.acked(Drills.load(), "a", 1);
        Drills.add(view, new LedgerEntry.Ack(at(7), "a", 1, "A", 99, true));

        assertThat(view.firstAck("A", "a", 1)).contains(new ClientView.Ack(at(1), 1));
        assertThat(view.firstAck("A", "b", 1)).isEmpty();
    }
}
