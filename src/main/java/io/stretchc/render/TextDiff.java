package io.stretchc.render;

import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.language.diag.Messages;

/** Renders the consequences of a topology change for a terminal. */
public final class TextDiff {
    private TextDiff() {}

    public static String render(TopologyDiff diff, DiffBaseline baseline, Screen screen) {
        var text = new TextLines().add(Messages.plain(diff.cluster()) + "  ");
        if (!diff.different()) {
            text.add(DiffDescriptions.describeNoChange(baseline) + "\n");
            diff.faults().forEach(warning -> text.add("\nwarning: " + warning + "\n"));
            return screen.lines(text.toString());
        }
        String version = diff.running() == null ? "" : " nats-server " + diff.running() + " runs.";
        text.add(DiffDescriptions.summarizeServers(diff) + version + "\n");
        diff.warnings().forEach(warning -> text.add("\nwarning: " + warning.text() + "\n"));
        addTable(text, serverTable(diff, screen));
        if (diff.reserves() > 0) {
            text.add("\n")
                    .line(
                            "Reserves: %s of arbiters, stand-ins and replacements differ; none of them runs.",
                            Messages.count(diff.reserves(), "configuration"));
        }
        addTable(text, accountTable(diff, screen));
        addTable(text, streamTable(diff, screen));
        DiffDescriptions.adviseOnMoves(diff).ifPresent(advice -> text.add(advice + "\n"));
        Columns survival = survivalTable(diff, screen);
        addTable(text, survival);
        if (!survival.hasBody()) {
            text.add("\nThe cluster survives the same losses as before.\n");
        }
        return screen.lines(text.toString());
    }

    private static Columns serverTable(TopologyDiff diff, Screen screen) {
        Columns table = screen.table().add("SERVERS", "TO DO", "BECAUSE OF");
        for (DiffDescriptions.ServerRow row : DiffDescriptions.serverRows(diff)) {
            String firstReason = row.reasons().stream().findFirst().orElse("");
            table.add(DiffDescriptions.listServers(row.servers()), row.effect().title(), firstReason);
            row.reasons().stream().skip(1).forEach(reason -> table.add("", "", reason));
        }
        return table;
    }

    private static Columns accountTable(TopologyDiff diff, Screen screen) {
        Columns table = screen.table().add("ACCOUNTS OF", "CHANGE");
        for (var accounts : diff.accounts()) {
            for (var setting : accounts.settings()) {
                table.add(Messages.plain(accounts.cluster()), setting.change().told());
            }
        }
        return table;
    }

    private static Columns streamTable(TopologyDiff diff, Screen screen) {
        Columns table = screen.table().add("STREAM", "CHANGE");
        DiffDescriptions.streamRows(diff).forEach(row -> table.add(row.title(Messages::plain), row.change()));
        return table;
    }

    private static Columns survivalTable(TopologyDiff diff, Screen screen) {
        Columns table = screen.table().add("LOSS OF", "", "EFFECT");
        for (SurvivalChange change : SurvivalChange.findAll(diff)) {
            table.add(change.failure().name(), "before", change.before());
            table.add("", "after", change.after());
        }
        return table;
    }

    private static void addTable(TextLines text, Columns table) {
        if (table.hasBody()) {
            text.add("\n" + table.text(""));
        }
    }
}
