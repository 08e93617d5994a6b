package io.stretchc.cli;

import io.stretchc.application.apply.JournalFile;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.Resources;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.render.HtmlPlan;
import io.stretchc.render.MarkdownPlan;
import io.stretchc.render.PlanView;
import io.stretchc.render.Screen;
import io.stretchc.render.ShellPlan;
import io.stretchc.render.TextPlan;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc show}: displays a plan. */
@Command(
        name = "show",
        description = {
            "Show a plan: as text, Markdown, JSON or HTML, or as a runbook for a shell.",
            "Never connects to a cluster. Refuses a plan that was edited by hand."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc show plan.yaml --summary", "  stretchc show plan.yaml --format markdown > plan.md"})
final class ShowCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "PLAN", description = "Plan file; - for standard input.")
    private String planFile;

    @Option(names = "--format", paramLabel = "F", description = "text, markdown, json, html or shell.")
    private Format format = Format.text;

    @Option(
            names = "--journal",
            paramLabel = "FILE",
            description = "Also show how far a run of `apply` has come, from its journal; in text, markdown and html.")
    private @Nullable String journalFile;

    @Option(names = "--summary", description = "Show one line for each step; in text.")
    private boolean summary;

    /** The constants are spelled as the user types them. */
    enum Format {
        text,
        markdown,
        json,
        html,
        shell
    }

    @Override
    ExitCode run(Console console) {
        if (journalFile != null && (format == Format.json || format == Format.shell)) {
            throw new UsageException("`--journal` can be used only with the formats text, markdown and html.");
        }
        if (summary && format != Format.text) {
            throw new UsageException("`--summary` can be used only with the format text.");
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
        console.print(summary ? TextPlan.summary(view, console.screen()) : render(view, format, console.screen()));
        return ExitCode.OK;
    }

    static String render(PlanView view, Format format, Screen screen) {
        return switch (format) {
            case text -> TextPlan.render(view, screen);
            case markdown -> MarkdownPlan.render(view);
            case json -> new PlanCodec().json(view.plan(), view.id());
            case html -> HtmlPlan.render(view, Resources.page("plan"));
            case shell -> ShellPlan.render(view);
        };
    }
}
