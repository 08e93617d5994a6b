package io.stretchc.render;

import io.stretchc.application.session.Resources;
import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StepId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SkippedStepTest {
    private static final Plan PLAN = LostSite.recover("2.10.27");

    @Test
    void aDeclinedStepIsShownAsSkippedInEveryView() {
        PlanView view = finished(Map.of("copy-stores", Entry.How.DECLINED));

        String title = PLAN.steps().stream()
                .filter(step -> step.id().text().equals("copy-stores"))
                .findFirst()
                .orElseThrow()
                .action()
                .title();
        String lines = Stream.of(
                        TextPlan.render(view), MarkdownPlan.render(view), HtmlPlan.render(view, Resources.page("plan")))
                .flatMap(String::lines)
                .filter(line -> line.contains(title))
                .collect(Collectors.joining("\n", "", "\n"));

        golden("declined-step.txt").assertMatches(lines);
    }

    @Test
    void aSkippedStepIsNotHiddenInAGroupOfFinishedSteps() {
        PlanView view = finished(Map.of("remove-us_2", Entry.How.DELETED));

        String row = MarkdownPlan.render(view)
                .lines()
                .filter(line -> line.startsWith("| 10–12 |"))
                .findFirst()
                .orElseThrow();

        golden("partly-skipped-group.txt").assertMatches(row + "\n");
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

    private static GoldenFile golden(String name) {
        return new GoldenFile(Path.of("src/test/golden/render/skipped-step", name));
    }
}
