package io.stretchc.render.diff;

import io.stretchc.change.diff.Acknowledgements;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.CriticalWarning;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.diff.Warning;
import io.stretchc.language.diag.Severity;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Markdown;
import io.stretchc.render.TextLines;
import io.stretchc.render.survival.SurvivalChange;
import io.stretchc.render.survival.SurvivalChange.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders the consequences of a topology change as a comment on a pull request, the most severe first. Lists are
 * truncated, because GitHub limits a comment to 65,536 characters.
 */
public final class MarkdownDiff {
    private static final int MAX_FINDINGS = 20;
    private static final int MAX_ROWS = 40;
    private static final int MAX_LENGTH = 60_000;
    private static final String WHERE_ALL_ARE = "`stretchc diff --format json` lists all.";

    private final TopologyDiff diff;
    private final ChangeReview review;
    private final String file;

    private MarkdownDiff(TopologyDiff diff, ChangeReview review, String topologyFile) {
        this.diff = diff;
        this.review = review;
        this.file = Messages.escapeControls(topologyFile);
    }

    /**
     * Renders the diff as GitHub-flavoured Markdown.
     *
     * @param topologyFile the name of the changed topology file, for positions and commands
     */
    public static String render(TopologyDiff diff, ChangeReview review, DiffBaseline baseline, String topologyFile) {
        String cluster = Markdown.escapeName(diff.cluster());
        String title = switch (baseline) {
            case LIVE_CLUSTER -> "Drift of cluster " + cluster;
            case OTHER_TOPOLOGY -> "Changes to cluster " + cluster;
        };
        String legend = baseline == DiffBaseline.LIVE_CLUSTER ? paragraph(DiffDescriptions.DRIFT_LEGEND) : "";
        String body = diff.needsReview()
                ? legend + new MarkdownDiff(diff, review, topologyFile).renderChanges()
                : "\n" + DiffDescriptions.describeNoChange(diff, baseline) + "\n"
                        + section("Warnings", renderList(diff.configurationProblems()));
        String undeclared = DiffDescriptions.describeUndeclared(diff)
                .map(MarkdownDiff::paragraph)
                .orElse("");
        return limitLength("## " + title + "\n" + body + undeclared);
    }

    private String renderChanges() {
        List<SurvivalChange> survival = SurvivalChange.findAll(diff);
        String singleLosses = renderSurvival(survival, Scope.SINGLE);
        String folded = DiffDescriptions.describeStandbys(diff)
                        .map(MarkdownDiff::paragraph)
                        .orElse("")
                + renderSurvival(survival, Scope.SEVERAL_SERVERS);
        return renderCriticalFindings()
                + renderAcknowledgementRequest()
                + paragraph(DiffDescriptions.summarize(diff))
                + section("Warnings", renderWarnings(Severity.WARNING))
                + section("Lifecycle", codeBlock("diff", DiffDescriptions.lifecycleLines(diff)))
                + section("Permissions", renderPermissions())
                + section("Accounts", renderAccounts())
                + section("Servers", renderServers())
                + section("Streams", renderStreams())
                + section(
                        "Fault tolerance",
                        singleLosses.isEmpty()
                                ? paragraph("Unchanged for the loss of any one site or server.")
                                : singleLosses)
                + section("Notes", renderWarnings(Severity.HINT))
                + section("Checklist", diff.hasDifferences() ? renderChecklist() : "")
                + fold("Standby servers and multiple failures", folded);
    }

    /** Findings that fail the review come first, so that truncation never hides one behind an acknowledged one. */
    private String renderCriticalFindings() {
        List<CriticalWarning> warnings = diff.warnings(Severity.ERROR).stream()
                .map(warning -> (CriticalWarning) warning)
                .sorted(Comparator.comparing(this::isAcknowledged))
                .toList();
        return warnings.stream()
                        .limit(MAX_FINDINGS)
                        .map(this::renderCriticalFinding)
                        .collect(Collectors.joining())
                + describeOmitted(warnings.size() - MAX_FINDINGS);
    }

    private boolean isAcknowledged(Warning warning) {
        return review.find(warning).filter(review::isAcknowledged).isPresent();
    }

    private String renderCriticalFinding(CriticalWarning warning) {
        String label = isAcknowledged(warning) ? "Critical, acknowledged" : "Critical";
        String source = review.find(warning)
                .map(finding -> ">\n> "
                        + Markdown.escapeName(
                                Messages.escapeControls(finding.lines().get(0).file())) + ", line "
                        + finding.lines().get(0).number() + " · `" + finding.id() + "`\n")
                .orElse("");
        return "\n> [!CAUTION]\n> **" + label + ": " + Markdown.escapeSentence(warning.impact()) + "**\n>\n> "
                + Markdown.escapeSentence(warning.detail()) + "\n" + source;
    }

    private String renderAcknowledgementRequest() {
        List<String> lines = review.blockingFindings().stream()
                .limit(MAX_FINDINGS)
                .map(finding -> Acknowledgements.format(finding.id()))
                .toList();
        if (lines.isEmpty()) {
            return "";
        }
        String request = Messages.format("""
                **The check fails until every critical finding is fixed or acknowledged.** To accept the risk, add %s to
                the description of this pull or merge request, and run the check again:""", lines.size() == 1 ? "this line" : "these lines");
        return "\n" + request + "\n"
                + codeBlock("text", lines)
                + DiffDescriptions.describeUnmatchedIds(review)
                        .map(MarkdownDiff::paragraph)
                        .orElse("");
    }

    private String renderWarnings(Severity severity) {
        return renderList(diff.warnings(severity).stream().map(Warning::text).toList());
    }

    private String renderPermissions() {
        List<List<String>> rows = DiffDescriptions.permissionCells(diff).stream()
                .map(MarkdownDiff::escapeSentences)
                .toList();
        return renderTable(List.of("Applies to", "Rule", "Before", "After"), rows);
    }

    private String renderAccounts() {
        var rows = new ArrayList<List<String>>();
        for (TopologyDiff.Accounts accounts : diff.accounts()) {
            escapeSentences(DiffDescriptions.describeAccountSettings(accounts))
                    .forEach(setting -> rows.add(List.of(Markdown.escapeName(accounts.cluster()), setting)));
        }
        return renderTable(List.of("Cluster", "Change"), rows);
    }

    private String renderServers() {
        var rows = new ArrayList<List<String>>();
        for (DiffDescriptions.ServerRow row : DiffDescriptions.serverRows(diff)) {
            String servers = Markdown.escapeName(DiffDescriptions.listServers(row.servers()));
            rows.addAll(
                    DiffDescriptions.spread(List.of(servers, row.effect().title()), escapeSentences(row.reasons())));
        }
        return renderTable(List.of("Servers", "Action", "Reason"), rows);
    }

    private String renderStreams() {
        var rows = new ArrayList<List<String>>();
        for (DiffDescriptions.StreamRow row : DiffDescriptions.streamRows(diff)) {
            rows.addAll(
                    DiffDescriptions.spread(List.of(row.title(Markdown::escapeName)), escapeSentences(row.changes())));
        }
        return renderTable(List.of("Stream", "Change"), rows)
                + DiffDescriptions.adviseOnMoves(diff)
                        .map(MarkdownDiff::paragraph)
                        .orElse("");
    }

    private static String renderSurvival(List<SurvivalChange> changes, Scope scope) {
        List<List<String>> rows = changes.stream()
                .filter(change -> change.failure().scope() == scope)
                .map(change -> List.of(
                        Markdown.escapeName(change.failure().name()),
                        change.aspect(),
                        Markdown.escapeSentence(change.before()),
                        Markdown.escapeSentence(change.after())))
                .toList();
        return renderTable(List.of("Loss of", "Effect", "Before", "After"), rows);
    }

    private String renderChecklist() {
        var text = new TextLines().add("\n");
        if (diff.servers().stream().anyMatch(s -> s.effect() == Effect.RESTART || s.effect() == Effect.GONE)) {
            text.add(renderTask("Before you stop a server manually", "stretchc ok-to-stop SERVER"));
        }
        return text.add(renderTask("After the change is applied", "stretchc verify"))
                .toString();
    }

    private String renderTask(String occasion, String command) {
        return "- [ ] " + Markdown.escapeSentence(occasion + ": " + Messages.quoteVerbatim(command + " " + file))
                + "\n";
    }

    private static List<String> escapeSentences(List<String> sentences) {
        return sentences.stream().map(Markdown::escapeSentence).toList();
    }

    private static String renderList(List<String> items) {
        if (items.isEmpty()) {
            return "";
        }
        return DiffDescriptions.truncate(items, MAX_FINDINGS, "finding").stream()
                .map(item -> "- " + Markdown.escapeSentence(item) + "\n")
                .collect(Collectors.joining("", "\n", ""));
    }

    /** Renders a truncated table, or returns an empty string if it has no rows. */
    private static String renderTable(List<String> header, List<List<String>> rows) {
        return Markdown.table(header, rows.stream().limit(MAX_ROWS).toList()) + describeOmitted(rows.size() - MAX_ROWS);
    }

    private static String describeOmitted(int omitted) {
        return omitted > 0 ? paragraph(omitted + " more not shown. " + WHERE_ALL_ARE) : "";
    }

    private static String section(String heading, String content) {
        return content.isEmpty() ? "" : "\n### " + heading + "\n" + content;
    }

    private static String fold(String summary, String content) {
        return content.isEmpty() ? "" : "\n<details><summary>" + summary + "</summary>\n" + content + "\n</details>\n";
    }

    private static String paragraph(String sentences) {
        return "\n" + Markdown.escapeSentence(sentences) + "\n";
    }

    private static String codeBlock(String language, List<String> lines) {
        String fence = Markdown.fenceFor(lines);
        return lines.isEmpty() ? "" : "\n" + fence + language + "\n" + String.join("\n", lines) + "\n" + fence + "\n";
    }

    private static String limitLength(String text) {
        if (text.length() <= MAX_LENGTH) {
            return text;
        }
        return text.substring(0, text.lastIndexOf('\n', MAX_LENGTH) + 1)
                + paragraph("More changes are not shown. " + WHERE_ALL_ARE);
    }
}
