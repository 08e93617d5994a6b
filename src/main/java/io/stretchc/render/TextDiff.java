package io.stretchc.render;

import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.language.diag.Messages;
import java.util.List;

/** Renders what a change of the topology means, for a person at a terminal. */
public final class TextDiff {
    private TextDiff() {}

    /**
     * The whole text.
     *
     * @param live whether a live cluster is compared with its topology, and not two topologies
     */
    public static String render(TopologyDiff diff, boolean live, Screen screen) {
        if (!diff.different()) {
            var text = new TextLines().add(Messages.plain(diff.cluster()) + "  " + DiffWords.same(live) + "\n");
            diff.faults().forEach(f -> text.add("\nwarning: " + f + "\n"));
            return screen.lines(text.toString());
        }
        String runs = diff.running() == null ? "" : " nats-server " + diff.running() + " runs.";
        var text = new TextLines().add(Messages.plain(diff.cluster()) + "  " + DiffWords.summary(diff) + runs + "\n");
        diff.warnings().forEach(w -> text.add("\nwarning: " + w.text() + "\n"));
        var servers = screen.table().add("SERVERS", "TO DO", "BECAUSE OF");
        for (DiffWords.Servers s : DiffWords.servers(diff)) {
            List<String> reasons = s.reasons().isEmpty() ? List.of("") : s.reasons();
            servers.add(DiffWords.names(s.names()), s.effect().title(), reasons.get(0));
            reasons.stream().skip(1).forEach(r -> servers.add("", "", r));
        }
        section(text, servers);
        if (diff.reserves() > 0) {
            text.add("\n").line("""
                    Reserves: %s of arbiters, stand-ins and replacements differ; none of them runs.
                    """, Messages.count(diff.reserves(), "configuration"));
        }
        var accounts = screen.table().add("ACCOUNTS OF", "CHANGE");
        diff.accounts()
                .forEach(a -> a.settings()
                        .forEach(j -> accounts.add(
                                Messages.plain(a.cluster()), j.change().told())));
        section(text, accounts);
        var streams = screen.table().add("STREAM", "CHANGE");
        DiffWords.streams(diff)
                .forEach(s -> streams.add(s.title(Messages::plain) + " of " + Messages.plain(s.account()), s.change()));
        section(text, streams);
        String moves = DiffWords.moves(diff);
        text.add(moves.isEmpty() ? "" : moves + "\n");
        var losses = screen.table().add("LOSS OF", "", "EFFECT");
        DiffWords.losses(diff)
                .forEach(l -> losses.add(l.name(), "before", l.before()).add("", "after", l.after()));
        section(text, losses);
        text.add(losses.empty() ? "\nThe cluster survives the same losses as before.\n" : "");
        return screen.lines(text.toString());
    }

    private static void section(TextLines text, Columns table) {
        text.add(table.empty() ? "" : "\n" + table.text(""));
    }
}
