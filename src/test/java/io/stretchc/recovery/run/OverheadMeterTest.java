package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OverheadMeterTest {
    private final OverheadMeter<String> cost = new OverheadMeter<>();

    @Test
    void aChainAloneAddsAllThatItPaid() {
        cost.charge(List.of("a"), 5);
        cost.charge(List.of(), 7);
        cost.charge(List.of("a"), 3);
        cost.recordEnd("a", 100);

        assertThat(cost.overheadNanos()).isEqualTo(8);
    }

    @Test
    void whatAChainPaidWhileAnotherOneHadToBeWaitedForAddsNothing() {
        cost.charge(List.of("a", "b"), 5);
        cost.charge(List.of("a"), 30);
        cost.recordEnd("a", 50);
        cost.charge(List.of("b"), 4);
        cost.recordEnd("b", 100);

        assertThat(cost.overheadNanos()).isEqualTo(9);
    }

    @Test
    void aChainThatWouldHaveBeenTheLastOneWithoutItsOwnCostCounts() {
        cost.charge(List.of("a"), 10);
        cost.charge(List.of("b"), 60);
        cost.recordEnd("a", 90);
        cost.recordEnd("b", 100);

        assertThat(cost.overheadNanos()).isEqualTo(20);
    }

    @Test
    void aChainThatWaitedForRoomPaysForThoseBeforeIt() {
        cost.charge(List.of("a"), 10);
        cost.recordEnd("a", 40);
        cost.charge(List.of("b"), 2);
        cost.recordEnd("b", 80);

        assertThat(cost.overheadNanos()).isEqualTo(12);
    }
}
