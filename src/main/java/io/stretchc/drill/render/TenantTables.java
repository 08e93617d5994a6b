package io.stretchc.drill.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.drill.report.TenantReport;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.util.ArrayList;
import java.util.List;

/** Formats the results of a drill with tenants, for the terminal and for {@code drill.html.j2}. */
final class TenantTables {
    private static final String NOT_APPLICABLE = "-";

    private TenantTables() {}

    /** The formatted results. */
    record Summary(
            @JsonProperty("workload") String workload,
            @JsonProperty("steps") List<StepRow> steps,
            @JsonProperty("causes") List<CauseRow> causes,
            @JsonProperty("notes") List<String> notes) {}

    /** What the applications could do after a step, and what they had lost in it. */
    record StepRow(
            @JsonProperty("step") String step,
            @JsonProperty("writable") String writable,
            @JsonProperty("messages") String messages,
            @JsonProperty("positions") String positions) {}

    /** The streams that accept no writes after a step, for one cause. */
    record CauseRow(
            @JsonProperty("step") String step,
            @JsonProperty("count") String count,
            @JsonProperty("cause") String cause,
            @JsonProperty("streams") List<String> streams) {}

    static Summary summarize(TenantReport report) {
        var steps = new ArrayList<StepRow>();
        var causes = new ArrayList<CauseRow>();
        var notes = new ArrayList<String>();
        for (TenantReport.Step step : report.steps()) {
            String title = Messages.escapeControls(step.title());
            steps.add(new StepRow(
                    title,
                    formatShare(step.writable(), report.streams()),
                    step.messages().map(TenantTables::formatLosses).orElse(NOT_APPLICABLE),
                    step.positions().map(TenantTables::formatLosses).orElse(NOT_APPLICABLE)));
            for (TenantReport.Unavailable group : step.unavailable()) {
                causes.add(new CauseRow(
                        title,
                        Messages.formatNumber(group.streams().size()),
                        group.cause().description(),
                        group.streams().stream().map(Messages::escapeControls).toList()));
            }
            notesOn(step).forEach(note -> notes.add(title + ": " + note));
        }
        String workload = Messages.format(
                "%s (credentials for %s), %s, %s, seed %s",
                Messages.formatCount(report.tenants(), "tenant"),
                report.managedTenants(),
                Messages.formatCount(report.streams(), "stream"),
                Messages.formatCount(report.consumers(), "consumer"),
                String.valueOf(report.seed()));
        return new Summary(workload, steps, causes, notes);
    }

    private static List<String> notesOn(TenantReport.Step step) {
        var notes = new ArrayList<String>();
        step.spread().map(TenantTables::describeSpread).ifPresent(notes::add);
        int messages = step.messages().map(TenantReport.Losses::unreadable).orElse(0);
        int positions = step.positions().map(TenantReport.Losses::unreadable).orElse(0);
        if (messages + positions > 0) {
            notes.add(Messages.formatCount(messages, "message") + " and "
                    + Messages.formatCount(positions, "consumer position")
                    + " have a surviving replica, but could not be read.");
        }
        return notes;
    }

    private static String describeSpread(TenantReport.Spread spread) {
        String again = formatShare(spread.again(), spread.before()) + " streams that spanned sites span them again.";
        return spread.leftToOwners() == 0
                ? again
                : again + " The plan left " + Messages.formatNumber(spread.leftToOwners()) + " to their owners.";
    }

    private static String formatLosses(TenantReport.Losses losses) {
        String lost = formatShare(losses.lost(), losses.acknowledged());
        return losses.unnamed() == 0
                ? lost
                : lost + " (" + Messages.formatNumber(losses.unnamed()) + " not in the plan)";
    }

    private static String formatShare(int part, int total) {
        return Messages.formatNumber(part) + " of " + Messages.formatNumber(total);
    }

    static String text(TenantReport report, Screen screen) {
        Summary summary = summarize(report);
        TextTable steps = screen.newTable().addRow("STEP", "ACCEPT WRITES", "MESSAGES LOST", "POSITIONS LOST");
        summary.steps().forEach(row -> steps.addRow(row.step(), row.writable(), row.messages(), row.positions()));
        var text = new StringBuilder(steps.render(""));
        if (!summary.causes().isEmpty()) {
            TextTable causes = screen.newTable().addRow("STEP", "UNAVAILABLE", "CAUSE");
            summary.causes().forEach(row -> causes.addRow(row.step(), row.count(), row.cause()));
            text.append('\n').append(causes.render(""));
        }
        if (!summary.notes().isEmpty()) {
            text.append('\n').append(screen.wrapLines(String.join("\n", summary.notes()) + "\n"));
        }
        return text.toString();
    }
}
