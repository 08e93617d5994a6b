package io.stretchc.render;

import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.platform.text.Messages;

/** Renders the consequences of a topology change for a terminal. */
public final class TextDiff {
    private TextDiff() {}

    public static String render(TopologyDiff diff, DiffBaseline baseline, Screen screen) {
        var text = new TextLines().add(Messages.sanitize(diff.cluster()) + "  ");
        if (!diff.hasDifferences()) {
            text.add(DiffDescriptions.describeNoChange(baseline) + "\n");
            diff.configurationProblems().forEach(warning -> text.add("\nwarning: " + warning + "\n"));
            return screen.wrapLines(text.toString());
        }
        String version = diff.runningVersion() == null ? "" : " nats-server " + diff.runningVersion() + " runs.";
        text.add(DiffDescriptions.summarizeServers(diff) + version + "\n");
        diff.warnings().forEach(warning -> text.add("\nwarning: " + warning.text() + "\n"));
        addTable(text, serverTable(diff, screen));
        if (diff.changedStandbys() > 0) {
            text.add("\n")
                    .addLine(
                            "Reserves: %s of arbiters, stand-ins and replacements differ; none of them runs.",
                            Messages.formatCount(diff.changedStandbys(), "configuration"));
        }
        addTable(text, accountTable(diff, screen));
        addTable(text, streamTable(diff, screen));
        DiffDescriptions.adviseOnMoves(diff).ifPresent(advice -> text.add(advice + "\n"));
        TextTable survival = survivalTable(diff, screen);
        addTable(text, survival);
        if (!survival.hasBody()) {
            text.add("\nThe cluster survives the same losses as before.\n");
        }
        return screen.wrapLines(text.toString());
    }

    private static TextTable serverTable(TopologyDiff diff, Screen screen) {
        TextTable table = screen.newTable().addRow("SERVERS", "TO DO", "BECAUSE OF");
        for (DiffDescriptions.ServerRow row : DiffDescriptions.serverRows(diff)) {
            String firstReason = row.reasons().stream().findFirst().orElse("");
            table.addRow(
                    DiffDescriptions.listServers(row.servers()), row.effect().title(), firstReason);
            row.reasons().stream().skip(1).forEach(reason -> table.addRow("", "", reason));
        }
        return table;
    }

    private static TextTable accountTable(TopologyDiff diff, Screen screen) {
        TextTable table = screen.newTable().addRow("ACCOUNTS OF", "CHANGE");
        for (var accounts : diff.accounts()) {
            for (var setting : accounts.settings()) {
                table.addRow(
                        Messages.sanitize(accounts.cluster()), setting.change().describe());
            }
        }
        return table;
    }

    private static TextTable streamTable(TopologyDiff diff, Screen screen) {
        TextTable table = screen.newTable().addRow("STREAM", "CHANGE");
        DiffDescriptions.streamRows(diff).forEach(row -> table.addRow(row.title(Messages::sanitize), row.change()));
        return table;
    }

    private static TextTable survivalTable(TopologyDiff diff, Screen screen) {
        TextTable table = screen.newTable().addRow("LOSS OF", "", "EFFECT");
        for (SurvivalChange change : SurvivalChange.findAll(diff)) {
            table.addRow(change.failure().name(), "before", change.before());
            table.addRow("", "after", change.after());
        }
        return table;
    }

    private static void addTable(TextLines text, TextTable table) {
        if (table.hasBody()) {
            text.add("\n" + table.render(""));
        }
    }
}
