package io.stretchc.recovery.run.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OverheadMeterTest {
    private final OverheadMeter<String> meter = new OverheadMeter<>();

    @Test
    void aSingleChainAddsAllItsCharges() {
        meter.charge(List.of("a"), 5);
        meter.charge(List.of(), 7);
        meter.charge(List.of("a"), 3);
        meter.recordEnd("a", 100);

        assertThat(meter.overheadNanos()).isEqualTo(8);
    }

    @Test
    void chargesOfAChainThatEndsEarlyAddNothing() {
        meter.charge(List.of("a", "b"), 5);
        meter.charge(List.of("a"), 30);
        meter.recordEnd("a", 50);
        meter.charge(List.of("b"), 4);
        meter.recordEnd("b", 100);

        assertThat(meter.overheadNanos()).isEqualTo(9);
    }

    @Test
    void theOverheadIsMeasuredAgainstTheChainThatWouldEndLastWithoutCharges() {
        meter.charge(List.of("a"), 10);
        meter.charge(List.of("b"), 60);
        meter.recordEnd("a", 90);
        meter.recordEnd("b", 100);

        assertThat(meter.overheadNanos()).isEqualTo(20);
    }

    @Test
    void aChainThatWaitedForItsTurnInheritsEarlierCharges() {
        meter.charge(List.of("a"), 10);
        meter.recordEnd("a", 40);
        meter.charge(List.of("b"), 2);
        meter.recordEnd("b", 80);

        assertThat(meter.overheadNanos()).isEqualTo(12);
    }
}
