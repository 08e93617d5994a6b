package io.stretchc.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Resources;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StepId;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SkippedStepTest {
    private static final Plan PLAN = LostSite.recover("2.10.27");

    @Test
    void aDeclinedStepIsShownAsSkippedInEveryView() {
        PlanView view = finished(Map.of("copy-stores", Entry.How.DECLINED));

        assertThat(TextPlan.render(view)).contains("SKIPPED: Copy the stores of");
        assertThat(MarkdownPlan.render(view)).containsPattern("Copy the stores of .* \\*\\*skipped\\*\\*");
        assertThat(HtmlPlan.render(view, Resources.page("plan")))
                .containsPattern("Copy the stores of [^<]*<span class=\"badge skipped\">skipped<");
    }

    @Test
    void aSkippedStepIsNotHiddenInAGroupOfFinishedSteps() {
        PlanView view = finished(Map.of("remove-us_2", Entry.How.DELETED));

        assertThat(MarkdownPlan.render(view)).contains("**2 of 3 done, 1 skipped**");
    }

    private static PlanView finished(Map<String, Entry.How> exceptions) {
        var progress = new Progress();
        var states = new TreeMap<StepId, StepState>();
        for (String id : LostSite.ids(PLAN)) {
            var step = new StepId(id);
            progress.add(new Entry.Done(Instant.EPOCH, step, 0, exceptions.getOrDefault(id, Entry.How.CALLED)));
            states.put(step, progress.state(step));
        }
        return new PlanView(PLAN, "sha256:0", "plan.yaml").with(states);
    }
}
