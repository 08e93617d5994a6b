package io.stretchc.render;

import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders what a change of the topology means, for a comment on a pull request: 65,536 characters at most. */
public final class MarkdownDiff {
    private static final int MOST_ROWS = 20;

    private MarkdownDiff() {}

    /**
     * The whole text as GitHub-flavoured Markdown.
     *
     * @param live whether a live cluster is compared with its topology, and not two topologies
     * @param topology the file after the change, for the commands to run
     */
    public static String render(TopologyDiff diff, boolean live, String topology) {
        String cluster = Markdown.plain(diff.cluster());
        String title = live ? "How " + cluster + " differs from its topology" : "What this change does to " + cluster;
        return "## " + title + "\n\n"
                + (diff.different() ? changes(diff, topology) : DiffWords.same(live) + "\n" + warnings(diff.faults()));
    }

    private static String warnings(List<String> warnings) {
        return warnings.isEmpty()
                ? ""
                : DiffWords.first(MOST_ROWS, warnings, "warning").stream()
                        .map(w -> "- " + Markdown.sentence(w) + "\n")
                        .collect(Collectors.joining("", "\n", ""));
    }

    private static String changes(TopologyDiff diff, String topology) {
        var text = new TextLines();
        text.add(DiffWords.summary(diff) + DiffWords.streamSummary(diff) + "\n");
        text.add(warnings(diff.warnings().stream().map(w -> w.text()).toList()));
        text.add(servers(diff, false));
        Stream<List<String>> accounts = diff.accounts().stream()
                .flatMap(a -> a.settings().stream()
                        .map(j -> List.of(
                                Markdown.plain(a.cluster()),
                                Markdown.sentence(j.change().told()))));
        text.add(table("\n### Accounts\n", List.of("Cluster", "Change"), accounts));
        Stream<List<String>> streams = DiffWords.streams(diff).stream()
                .map(s -> List.of(
                        s.title(Markdown::plain) + " of " + Markdown.plain(s.account()),
                        Markdown.sentence(s.change())));
        text.add(table("\n### Streams\n", List.of("Stream", "Change"), streams));
        String moves = DiffWords.moves(diff);
        text.add(moves.isEmpty() ? "" : "\n" + moves + "\n");
        text.add("\n### What the cluster survives\n");
        if (DiffWords.losses(diff).stream().allMatch(DiffWords.Loss::many)) {
            text.add("\nThe loss of a site or of a server has the same effect as before.\n");
        }
        text.add(losses(diff, false) + "\n### Check\n\n");
        String file = Messages.shown(topology);
        if (diff.servers().stream().anyMatch(s -> s.effect() == Effect.RESTART || s.effect() == Effect.GONE)) {
            text.line("- [ ] Before each server is stopped: `stretchc ok-to-stop SERVER %s`", file);
        }
        text.line("- [ ] After the change: `stretchc verify %s`", file);
        String rest = servers(diff, true) + losses(diff, true);
        String title = "Less important: servers that reload, and the loss of several servers";
        return rest.isEmpty()
                ? text.toString()
                : text + "\n<details><summary>" + title + "</summary>\n" + rest + "\n</details>\n";
    }

    /** What is to be done to servers: clients hardly notice a reload. */
    private static String servers(TopologyDiff diff, boolean reload) {
        Stream<List<String>> rows = DiffWords.servers(diff).stream()
                .filter(s -> reload == (s.effect() == Effect.RELOAD))
                .map(s -> List.of(
                        Markdown.plain(DiffWords.names(s.names())),
                        s.effect().title(),
                        s.reasons().stream().map(Markdown::sentence).collect(Collectors.joining("<br>"))));
        return table("", List.of("Servers", "To do", "Because of"), rows);
    }

    private static String losses(TopologyDiff diff, boolean many) {
        Stream<List<String>> rows = DiffWords.losses(diff).stream()
                .filter(l -> l.many() == many)
                .map(l ->
                        List.of(Markdown.plain(l.name()), Markdown.sentence(l.before()), Markdown.sentence(l.after())));
        return table("", List.of("Loss of", "Before", "After"), rows);
    }

    /** A table under its title; nothing if it has no rows. */
    private static String table(String title, List<String> head, Stream<List<String>> rows) {
        List<List<String>> all = rows.toList();
        int more = all.size() - MOST_ROWS;
        String rest = more > 0 ? "\nand " + more + " more; `--format json` lists all.\n" : "";
        return all.isEmpty() ? "" : title + Markdown.table(head, all.stream().limit(MOST_ROWS)) + rest;
    }
}
