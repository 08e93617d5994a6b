package io.stretchc.application.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.steps.StepId;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrillApplyTest {
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final StepId CENSUS = new StepId("census");

    @Test
    void stepExecutedByTwoRunsIsListedOnceWithTheSumOfItsTimes() {
        List<Entry> journal = List.of(
                new Entry.Call(BEGIN, CENSUS, ""),
                new Entry.Done(BEGIN.plusSeconds(1), CENSUS, 900, Entry.How.CALLED),
                new Entry.Done(BEGIN.plusSeconds(2), CENSUS, 100, Entry.How.HELD),
                new Entry.Finished(BEGIN.plusSeconds(3), 3000, 120, List.of()));

        var census = new AppliedPlan.StepTime("census", 1000, Entry.How.CALLED);
        assertThat(DrillApply.summarize(journal, "recover", 0))
                .isEqualTo(new AppliedPlan("recover", 3000, 120, 0, List.of(census)));
        assertThat(DrillApply.summarize(journal, "recover", 2).addedMillis()).isEqualTo(-1);
        assertThat(DrillApply.summarize(List.of(), "recover", 0).addedMillis()).isEqualTo(-1);
    }
}
