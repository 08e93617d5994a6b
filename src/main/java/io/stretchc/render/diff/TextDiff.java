package io.stretchc.render.diff;

import io.stretchc.change.diff.Acknowledgements;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.diff.Warning;
import io.stretchc.language.diag.Severity;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.TextTable;
import io.stretchc.render.survival.SurvivalChange;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the consequences of a topology change for a terminal, the most severe first. */
public final class TextDiff {
    private TextDiff() {}

    public static String render(TopologyDiff diff, ChangeReview review, DiffBaseline baseline, Screen screen) {
        String cluster = Messages.sanitize(diff.cluster());
        var text = new TextLines();
        if (!diff.needsReview()) {
            text.add(cluster + ": " + DiffDescriptions.describeNoChange(diff, baseline) + "\n");
            DiffDescriptions.describeUndeclared(diff).ifPresent(streams -> text.add("\n" + streams + "\n"));
            diff.configurationProblems().forEach(warning -> text.add("\nWarning: " + warning + "\n"));
            return screen.wrapLines(text.toString());
        }
        String version = diff.runningVersion() == null ? "" : " (nats-server " + diff.runningVersion() + ")";
        text.add("Cluster " + cluster + version + "\n" + DiffDescriptions.summarize(diff) + "\n");
        if (baseline == DiffBaseline.LIVE_CLUSTER) {
            text.add(DiffDescriptions.DRIFT_LEGEND + "\n");
        }
        addFindings(text, diff, review, screen);
        if (!diff.lifecycle().isEmpty()) {
            text.add("\nLIFECYCLE\n" + String.join("\n", DiffDescriptions.lifecycleLines(diff)) + "\n");
        }
        addTable(
                text,
                screen,
                List.of("PERMISSIONS OF", "RULE", "BEFORE", "AFTER"),
                DiffDescriptions.permissionCells(diff));
        addTable(text, screen, List.of("ACCOUNTS OF", "CHANGE"), accountRows(diff));
        addTable(text, screen, List.of("SERVERS", "ACTION", "REASON"), serverRows(diff));
        DiffDescriptions.describeStandbys(diff).ifPresent(standbys -> text.add("\n" + standbys + "\n"));
        addTable(text, screen, List.of("STREAM", "CHANGE"), streamRows(diff));
        DiffDescriptions.adviseOnMoves(diff).ifPresent(advice -> text.add("\n" + advice + "\n"));
        DiffDescriptions.describeUndeclared(diff).ifPresent(streams -> text.add("\n" + streams + "\n"));
        List<List<String>> survival = survivalRows(diff);
        addTable(text, screen, List.of("LOSS OF", "EFFECT", "BEFORE", "AFTER"), survival);
        if (survival.isEmpty()) {
            text.add("\nFault tolerance is unchanged.\n");
        }
        return screen.wrapLines(text.toString());
    }

    /** Returns the error message for a review that has blocking findings. */
    public static String describeFailedReview(ChangeReview review) {
        List<ChangeReview.Finding> findings = review.blockingFindings();
        String lines = findings.stream()
                .map(finding -> Acknowledgements.format(finding.id()))
                .collect(Collectors.joining("\n"));
        String request = Messages.format("""
                %s critical [finding is|findings are] not acknowledged

                To accept the risk, add the [line|lines] below to the pull request description, outside any quote, and
                run the check again. Locally, save [that line|those lines] in a file and pass `--acknowledge-from FILE`.""", findings.size());
        return request + "\n" + lines
                + DiffDescriptions.describeUnmatchedIds(review)
                        .map(note -> "\n\n" + note)
                        .orElse("");
    }

    private static void addFindings(TextLines text, TopologyDiff diff, ChangeReview review, Screen screen) {
        for (Severity severity : Severity.values()) {
            String label = switch (severity) {
                case ERROR -> screen.highlight(Screen.Colour.RED, "Critical");
                case WARNING -> screen.highlight(Screen.Colour.YELLOW, "Warning");
                case HINT -> "Note";
            };
            for (Warning warning : diff.warnings(severity)) {
                String id = review.find(warning)
                        .filter(finding -> review.isEnforced())
                        .map(finding ->
                                " (" + finding.id() + (review.isAcknowledged(finding) ? ", acknowledged)" : ")"))
                        .orElse("");
                text.add("\n" + label + id + ": " + warning.text() + "\n");
            }
        }
    }

    private static List<List<String>> accountRows(TopologyDiff diff) {
        return diff.accounts().stream()
                .flatMap(accounts -> DiffDescriptions.describeAccountSettings(accounts).stream()
                        .map(setting -> List.of(Messages.sanitize(accounts.cluster()), setting)))
                .toList();
    }

    private static List<List<String>> serverRows(TopologyDiff diff) {
        return DiffDescriptions.serverRows(diff).stream()
                .flatMap(row -> DiffDescriptions.spread(
                        List.of(
                                DiffDescriptions.listServers(row.servers()),
                                row.effect().title()),
                        row.reasons())
                        .stream())
                .toList();
    }

    private static List<List<String>> streamRows(TopologyDiff diff) {
        return DiffDescriptions.streamRows(diff).stream()
                .flatMap(row -> DiffDescriptions.spread(List.of(row.title(Messages::sanitize)), row.changes()).stream())
                .toList();
    }

    private static List<List<String>> survivalRows(TopologyDiff diff) {
        return SurvivalChange.findAll(diff).stream()
                .map(change -> List.of(change.failure().name(), change.aspect(), change.before(), change.after()))
                .toList();
    }

    private static void addTable(TextLines text, Screen screen, List<String> header, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            TextTable table = screen.newTable().addRow(header.toArray(String[]::new));
            rows.forEach(row -> table.addRow(row.toArray(String[]::new)));
            text.add("\n" + table.render(""));
        }
    }
}
