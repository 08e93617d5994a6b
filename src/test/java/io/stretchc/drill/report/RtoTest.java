package io.stretchc.drill.report;

import static io.stretchc.drill.report.Drills.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.ledger.StreamTimeline;
import java.util.List;
import org.junit.jupiter.api.Test;

class RtoTest {
    private static final Milestone KILLED = new Milestone(Milestone.Kind.KILLED, at(10));
    private static final Milestone DETECTED = new Milestone(Milestone.Kind.DETECTED, at(12));
    private static final Milestone PLANNED = new Milestone(Milestone.Kind.PLANNED, at(13));
    private static final Milestone ELECTED = new Milestone(Milestone.Kind.META_LEADER_ELECTED, at(20));
    private static final Milestone APPLIED = new Milestone(Milestone.Kind.APPLIED, at(40));

    @Test
    void phasesAddUpToTheTotalRecoveryTime() {
        Rto rto = Rto.of(
                        List.of(KILLED, DETECTED, PLANNED, ELECTED, APPLIED), List.of(recoveredAt(15), recoveredAt(31)))
                .orElseThrow();

        assertThat(rto).isEqualTo(new Rto(at(2), at(1), at(7), at(11), at(30), true));
        assertThat(rto.total()).isEqualTo(at(21));
    }

    @Test
    void phasesAfterTheStreamsRecoveredAreZero() {
        Rto rto = Rto.of(List.of(KILLED, DETECTED, PLANNED, ELECTED, APPLIED), List.of(recoveredAt(12.5)))
                .orElseThrow();

        assertThat(rto).isEqualTo(new Rto(at(2), at(0.5), 0, 0, at(30), true));
    }

    @Test
    void withoutMetaElectionTheRemainingTimeIsStreamRecovery() {
        Rto rto = Rto.of(List.of(KILLED, DETECTED, PLANNED), List.of(recoveredAt(31)))
                .orElseThrow();

        assertThat(rto).isEqualTo(new Rto(at(2), at(1), 0, at(18), 0, true));
    }

    @Test
    void manuallyStartedSiteIsFullyReplicatedWhenVerified() {
        Rto rto = Rto.of(
                        List.of(KILLED, DETECTED, PLANNED, new Milestone(Milestone.Kind.VERIFIED, at(25))),
                        List.of(recoveredAt(20)))
                .orElseThrow();

        assertThat(rto.fullReplication()).isEqualTo(at(15));
    }

    @Test
    void fullReplicationIsAtFailbackIfAStreamRecoveredAfterTheFailover() {
        List<Milestone> marks = List.of(
                KILLED, DETECTED, PLANNED, ELECTED, APPLIED, new Milestone(Milestone.Kind.FAILBACK_APPLIED, at(50)));

        assertThat(Rto.of(marks, List.of(recoveredAt(45))).orElseThrow().fullReplication())
                .isEqualTo(at(40));
        assertThat(Rto.of(marks, List.of(recoveredAt(31))).orElseThrow().fullReplication())
                .isEqualTo(at(30));
    }

    @Test
    void streamThatNeverRecoveredIsFlagged() {
        var stream = new StreamTimeline(
                "A", 0, List.of(), List.of(), new StreamTimeline.Outage(at(9), at(60), false), at(60));

        assertThat(Rto.of(List.of(KILLED), List.of(stream)).orElseThrow().allStreamsRecovered())
                .isFalse();
    }

    @Test
    void drillWithoutAKillHasNoRto() {
        assertThat(Rto.of(List.of(DETECTED), List.of(recoveredAt(20)))).isEmpty();
    }

    private static StreamTimeline recoveredAt(double seconds) {
        return new StreamTimeline(
                "A", 0, List.of(), List.of(), new StreamTimeline.Outage(at(9), at(seconds), true), at(seconds));
    }
}
