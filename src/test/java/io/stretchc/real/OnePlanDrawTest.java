package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OnePlanDrawTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void theSeedsOfEachVersionHaveAllEditsAllStatesAndAKill(int first) {
        List<OnePlanDraw> draws = draw(first, OnePlanDraw.SEEDS_PER_ROUND);

        assertThat(draws).allSatisfy(draw -> assertThat(draw.edits()).hasSizeBetween(1, 4));
        assertThat(draws).flatMap(OnePlanDraw::edits).contains(TopologyEdit.values());
        assertThat(draws).map(OnePlanDraw::state).containsAll(OnePlanDraw.State.DEALT);
        assertThat(draws).anyMatch(OnePlanDraw::losesJournal);
    }

    @Test
    void aQuarterOfTheRunsKillApplyAndHalfOfThoseKeepTheJournal() {
        assertThat(draw(1, 40)).filteredOn(OnePlanDraw::killsApply).hasSize(10);
        assertThat(draw(1, 40)).filteredOn(OnePlanDraw::losesJournal).hasSize(5);
    }

    private static List<OnePlanDraw> draw(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(OnePlanDraw::of).toList();
    }
}
