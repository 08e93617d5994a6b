package io.stretchc.render;

import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.DiffDescriptions.ServerRow;
import io.stretchc.render.SurvivalChange.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Renders the consequences of a topology change as a comment on a pull request. Lists are truncated, because GitHub
 * limits a comment to 65,536 characters.
 */
public final class MarkdownDiff {
    private static final int MAX_ROWS = 20;

    private MarkdownDiff() {}

    /**
     * Renders the diff as GitHub-flavoured Markdown.
     *
     * @param topologyFile the name of the changed topology file, for the commands of the checklist
     */
    public static String render(TopologyDiff diff, DiffBaseline baseline, String topologyFile) {
        String cluster = Markdown.escapeName(diff.cluster());
        String title = switch (baseline) {
            case LIVE_CLUSTER -> "How " + cluster + " differs from its topology";
            case OTHER_TOPOLOGY -> "What this change does to " + cluster;
        };
        String body = diff.hasDifferences()
                ? renderChanges(diff, topologyFile)
                : DiffDescriptions.describeNoChange(baseline) + "\n" + renderWarnings(diff.configurationProblems());
        return "## " + title + "\n\n" + body;
    }

    private static String renderChanges(TopologyDiff diff, String topologyFile) {
        List<ServerRow> servers = DiffDescriptions.serverRows(diff);
        List<SurvivalChange> survival = SurvivalChange.findAll(diff);

        var text = new TextLines();
        text.add(DiffDescriptions.summarizeServers(diff) + DiffDescriptions.summarizeStreams(diff) + "\n");
        text.add(renderWarnings(
                diff.warnings().stream().map(warning -> warning.text()).toList()));
        text.add(renderServers(servers, effect -> effect != Effect.RELOAD));
        text.add(renderAccounts(diff));
        text.add(renderStreams(diff));
        DiffDescriptions.adviseOnMoves(diff).ifPresent(advice -> text.add("\n" + advice + "\n"));

        text.add("\n### What the cluster survives\n");
        String singleLosses = renderSurvival(survival, Scope.SINGLE);
        text.add(
                singleLosses.isEmpty()
                        ? "\nThe loss of a site or of a server has the same effect as before.\n"
                        : singleLosses);
        text.add(renderChecklist(diff, topologyFile));

        // Clients hardly notice a reload, so reloads are folded away.
        String folded = renderServers(servers, effect -> effect == Effect.RELOAD)
                + renderSurvival(survival, Scope.SEVERAL_SERVERS);
        if (!folded.isEmpty()) {
            String summary = "Less important: servers that reload, and the loss of several servers";
            text.add("\n<details><summary>" + summary + "</summary>\n" + folded + "\n</details>\n");
        }
        return text.toString();
    }

    private static String renderWarnings(List<String> warnings) {
        if (warnings.isEmpty()) {
            return "";
        }
        return DiffDescriptions.truncate(warnings, MAX_ROWS, "warning").stream()
                .map(warning -> "- " + Markdown.escapeSentence(warning) + "\n")
                .collect(Collectors.joining("", "\n", ""));
    }

    private static String renderServers(List<ServerRow> servers, Predicate<Effect> isIncluded) {
        List<List<String>> rows = servers.stream()
                .filter(row -> isIncluded.test(row.effect()))
                .map(row -> List.of(
                        Markdown.escapeName(DiffDescriptions.listServers(row.servers())),
                        row.effect().title(),
                        row.reasons().stream().map(Markdown::escapeSentence).collect(Collectors.joining("<br>"))))
                .toList();
        return renderTable("", List.of("Servers", "To do", "Because of"), rows);
    }

    private static String renderAccounts(TopologyDiff diff) {
        var rows = new ArrayList<List<String>>();
        for (var accounts : diff.accounts()) {
            for (var setting : accounts.settings()) {
                rows.add(List.of(
                        Markdown.escapeName(accounts.cluster()),
                        Markdown.escapeSentence(setting.change().describe())));
            }
        }
        return renderTable("\n### Accounts\n", List.of("Cluster", "Change"), rows);
    }

    private static String renderStreams(TopologyDiff diff) {
        List<List<String>> rows = DiffDescriptions.streamRows(diff).stream()
                .map(row -> List.of(row.title(Markdown::escapeName), Markdown.escapeSentence(row.change())))
                .toList();
        return renderTable("\n### Streams\n", List.of("Stream", "Change"), rows);
    }

    private static String renderSurvival(List<SurvivalChange> changes, Scope scope) {
        List<List<String>> rows = changes.stream()
                .filter(change -> change.failure().scope() == scope)
                .map(change -> List.of(
                        Markdown.escapeName(change.failure().name()),
                        Markdown.escapeSentence(change.before()),
                        Markdown.escapeSentence(change.after())))
                .toList();
        return renderTable("", List.of("Loss of", "Before", "After"), rows);
    }

    private static String renderChecklist(TopologyDiff diff, String topologyFile) {
        String file = Messages.escapeControls(topologyFile);
        var text = new TextLines().add("\n### Check\n\n");
        if (diff.servers().stream().anyMatch(s -> s.effect() == Effect.RESTART || s.effect() == Effect.GONE)) {
            text.addLine("- [ ] Before each server is stopped: `stretchc ok-to-stop SERVER %s`", file);
        }
        return text.addLine("- [ ] After the change: `stretchc verify %s`", file)
                .toString();
    }

    /** Renders a truncated table below its heading, or returns an empty string if it has no rows. */
    private static String renderTable(String heading, List<String> header, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return "";
        }
        String table =
                heading + Markdown.table(header, rows.stream().limit(MAX_ROWS).toList());
        int omitted = rows.size() - MAX_ROWS;
        return omitted > 0 ? table + "\nand " + omitted + " more; `--format json` lists all.\n" : table;
    }
}
