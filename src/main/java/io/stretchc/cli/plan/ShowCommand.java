package io.stretchc.cli.plan;

import io.stretchc.application.apply.JournalFile;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.Resources;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.UsageException;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.render.HtmlPlan;
import io.stretchc.render.MarkdownPlan;
import io.stretchc.render.PlanView;
import io.stretchc.render.Screen;
import io.stretchc.render.ShellPlan;
import io.stretchc.render.TextPlan;
import io.stretchc.render.stages.MarkdownStagedPlan;
import io.stretchc.render.stages.StagedPlanView;
import io.stretchc.render.stages.TextStagedPlan;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc show}: displays a plan. */
@Command(
        name = "show",
        description = {
            "Show a saved plan: its changes, the data at risk and its steps.",
            "Does not connect to the cluster. Rejects a plan file that was edited."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc show plan.yaml",
            "  stretchc show plan.yaml --details",
            "  stretchc show plan.yaml --format markdown > plan.md"
        })
public final class ShowCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "PLAN", description = "Plan file; - for standard input.")
    private String planFile;

    @Option(names = "--steps", description = "Also list the steps, one per line (text only).")
    private boolean steps;

    @Option(
            names = "--details",
            description =
                    "Also show the reason, checks and commands of each step (text and markdown), and shorten no table (text).")
    private boolean details;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "text (default), markdown, json, html, or shell for a runbook script.")
    private Format format = Format.text;

    @Option(
            names = "--journal",
            paramLabel = "FILE",
            description = "Show the progress of each step from this journal of `apply` (text, markdown and html).")
    private @Nullable String journalFile;

    /** The constants are spelled as the user types them. */
    public enum Format {
        text,
        markdown,
        json,
        html,
        shell
    }

    @Override
    protected ExitCode run(Console console) {
        if (journalFile != null && (format == Format.json || format == Format.shell)) {
            throw new UsageException("--journal requires the format text, markdown or html.");
        }
        if (steps && format != Format.text) {
            throw new UsageException("--steps requires the format text.");
        }
        if (details && format != Format.text && format != Format.markdown) {
            throw new UsageException("--details requires the format text or markdown.");
        }
        Optional<StagedPlanCodec.Saved> staged = PlanFile.findStaged(planFile, console);
        if (staged.isPresent()) {
            console.print(renderStages(staged.get(), console.screen()));
            return ExitCode.OK;
        }
        PlanCodec.Reading.Good reading = PlanFile.read(planFile, console);
        PlanView view = new PlanView(reading.plan(), reading.id(), planFile.equals("-") ? "plan.yaml" : planFile);
        if (journalFile != null) {
            view = view.with(JournalFile.readStepStates(journalFile, reading));
        }
        if (format == Format.html) {
            view = PlanFile.findTopology(view.plan(), planFile, console)
                    .map(view::from)
                    .orElse(view);
        }
        console.print(render(view, format, console.screen(), stepDetail()));
        return ExitCode.OK;
    }

    private String renderStages(StagedPlanCodec.Saved saved, Screen screen) {
        var view = new StagedPlanView(saved.plan(), saved.id(), planFile.equals("-") ? "plan.yaml" : planFile);
        if (journalFile != null) {
            view = view.with(JournalFile.readProgress(journalFile, saved.id()));
        }
        return switch (format) {
            case text -> TextStagedPlan.render(view, screen, stepDetail());
            case markdown -> MarkdownStagedPlan.render(view, stepDetail());
            case json -> StagedPlanCodec.json(saved);
            case html, shell -> {
                if (saved.plan().isMirrored()) {
                    throw new UsageException("A plan of mirrored clusters has the formats text, markdown and json.");
                }
                if (saved.plan().stages().get(0).plan() == null) {
                    throw new UsageException(
                            "A plan that begins with a replacement has the formats text, markdown and json.");
                }
                yield render(view.toFirstStage(), format, screen, stepDetail());
            }
        };
    }

    private TextPlan.StepDetail stepDetail() {
        if (details) {
            return TextPlan.StepDetail.FULL;
        }
        if (format == Format.markdown) {
            return TextPlan.StepDetail.GROUPS;
        }
        return steps || journalFile != null ? TextPlan.StepDetail.TITLES : TextPlan.StepDetail.COUNT;
    }

    static String render(PlanView view, Format format, Screen screen, TextPlan.StepDetail detail) {
        return switch (format) {
            case text -> TextPlan.render(view, screen, detail);
            case markdown -> MarkdownPlan.render(view, detail);
            case json -> new PlanCodec().json(view.plan(), view.id());
            case html -> HtmlPlan.render(view, Resources.page("plan"));
            case shell -> ShellPlan.render(view);
        };
    }
}
