package io.stretchc.render.plan;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the data at risk of a plan as text: a table of streams and a table of consumers, each followed by the
 * explanations of the rows that need attention.
 *
 * @param maxRows the number of rows of each table
 */
public record TextPlanLosses(Plan plan, Screen screen, int maxRows) {
    private static final String INDENT = "  ";
    private static final int MAX_NAMES = 3;

    public String render() {
        List<LossRow> streams = LossRow.ofStreams(plan);
        List<LossRow> consumers = LossRow.ofConsumers(plan);
        var parts = new ArrayList<String>();
        if (!streams.isEmpty()) {
            parts.add(renderStreams(streams));
        }
        if (!consumers.isEmpty()) {
            parts.add(renderConsumers(consumers));
        }
        if (parts.isEmpty()) {
            parts.add(paragraph(INDENT, PlanDescriptions.describeEmptyLossReport(plan)));
        }
        return "Data at risk\n" + String.join("\n", parts);
    }

    private String renderStreams(List<LossRow> rows) {
        TextTable table = screen.newTable().addRow("STREAM", "MESSAGES", "AT RISK", "CAUSE");
        shown(rows)
                .forEach(row -> table.addRow(
                        Messages.escapeControls(row.name()), row.messages(), highlightRisk(row), row.cause()));
        return renderTotals(rows, "stream")
                + table.render(INDENT)
                + renderOmitted(rows, "stream")
                + renderExplanations(rows);
    }

    private String renderConsumers(List<LossRow> rows) {
        TextTable table = screen.newTable().addRow("CONSUMER", "AT RISK", "CAUSE");
        shown(rows).forEach(row -> table.addRow(Messages.escapeControls(row.name()), highlightRisk(row), row.cause()));
        return renderTotals(rows, "consumer")
                + table.render(INDENT)
                + renderOmitted(rows, "row")
                + renderExplanations(rows);
    }

    /** Colours each word by itself, because the cell may be wrapped between words. */
    private String highlightRisk(LossRow row) {
        if (!row.losesData()) {
            return row.atRisk();
        }
        return Stream.of(row.atRisk().split(" ", -1))
                .map(word -> screen.highlight(Screen.Colour.RED, word))
                .collect(Collectors.joining(" "));
    }

    private String renderOmitted(List<LossRow> rows, String noun) {
        return rows.size() <= maxRows
                ? ""
                : paragraph(INDENT, PlanDescriptions.describeOmitted(rows.size() - maxRows, noun));
    }

    private String renderExplanations(List<LossRow> rows) {
        List<LossRow> explained = rows.stream()
                .filter(row -> row.severity() != LossRow.Severity.NONE)
                .toList();
        String explanations =
                LossRow.groupByExplanation(explained, /* mayAbridge= */ maxRows < Integer.MAX_VALUE).stream()
                        .map(group -> paragraph(INDENT + INDENT, explain(group)))
                        .collect(Collectors.joining());
        return explanations.isEmpty() ? "" : "\n" + explanations;
    }

    private static String explain(List<LossRow> group) {
        LossRow first = group.get(0);
        if (group.size() == 1) {
            return first.name() + ": " + first.explanation();
        }
        boolean isSameText = group.stream().allMatch(row -> row.explanation().equals(first.explanation()));
        return isSameText
                ? Messages.joinAbbreviated(group.stream().map(LossRow::name).toList(), MAX_NAMES, MAX_NAMES) + ": "
                        + first.explanation()
                : first.name() + ", and likewise " + (group.size() - 1) + " more: " + first.explanation();
    }

    private String renderTotals(List<LossRow> rows, String noun) {
        return LossRow.describeTotals(rows, noun)
                .map(totals -> paragraph(INDENT, totals))
                .orElse("");
    }

    private List<LossRow> shown(List<LossRow> rows) {
        return rows.subList(0, Math.min(rows.size(), maxRows));
    }

    private String paragraph(String hangingIndent, String text) {
        return screen.wrapParagraph(INDENT, hangingIndent, Messages.escapeControls(text));
    }
}
