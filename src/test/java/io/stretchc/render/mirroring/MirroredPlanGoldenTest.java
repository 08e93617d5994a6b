package io.stretchc.render.mirroring;

import io.stretchc.golden.GoldenFile;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.render.Screen;
import io.stretchc.render.TextPlan;
import io.stretchc.render.stages.MarkdownStagedPlan;
import io.stretchc.render.stages.StagedPlanView;
import io.stretchc.render.stages.TextStagedPlan;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an operator reads of each kind of plan. */
class MirroredPlanGoldenTest {

    @ParameterizedTest
    @EnumSource
    void text(Situation situation) throws StretchcException {
        golden(situation, ".txt")
                .assertMatches(TextStagedPlan.render(viewOf(situation), Screen.FILE, TextPlan.StepDetail.COUNT));
    }

    @ParameterizedTest
    @EnumSource
    void markdown(Situation situation) throws StretchcException {
        golden(situation, ".md")
                .assertMatches(MarkdownStagedPlan.render(viewOf(situation), TextPlan.StepDetail.GROUPS));
    }

    private static StagedPlanView viewOf(Situation situation) throws StretchcException {
        StagedPlan plan = situation.createPlan();
        return new StagedPlanView(plan, StagedPlanCodec.encode(plan).id(), "plan.yaml");
    }

    private static GoldenFile golden(Situation situation, String extension) {
        return new GoldenFile(Path.of(
                "src/test/golden/mirroring",
                situation.name().toLowerCase(Locale.ROOT).replace('_', '-') + extension));
    }
}
