package io.stretchc.render.survival;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.TextTable;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders a survival table for a terminal. */
public final class TextSurvival {
    private static final int MAX_AFFECTED_GROUPS = 20;

    private TextSurvival() {}

    public static String render(SurvivalTable table, Screen screen) {
        return screen.wrapLines(renderLosses(table, screen) + renderLimits(table, screen));
    }

    /** Like {@link #render(SurvivalTable, Screen)}, but also lists the Raft groups that each loss affects. */
    public static String renderWithAffectedGroups(SurvivalTable table, Screen screen) {
        String affectedGroups = table.losses().stream()
                .map(row -> renderAffectedGroups(row, screen))
                .collect(Collectors.joining());
        return screen.wrapLines(renderLosses(table, screen) + affectedGroups + renderLimits(table, screen));
    }

    private static String renderLosses(SurvivalTable table, Screen screen) {
        var text = new TextLines();
        text.addLine(
                        "%s %s: %s.",
                        table.memberClusters().isEmpty() ? "Cluster" : "Super-cluster",
                        Messages.sanitize(table.cluster()),
                        SurvivalDescriptions.describeInput(table))
                .add("\n");
        SurvivalDescriptions.findCaveat(table)
                .ifPresent(caveat -> text.add(screen.wrapParagraph("", "", caveat) + "\n"));
        text.add(renderTable(SurvivalDescriptions.lossHeader(table), SurvivalDescriptions.lossRows(table), screen));
        SurvivalDescriptions.explainOffline(table)
                .ifPresent(note -> text.add("\n" + screen.wrapParagraph("", "", note)));
        SurvivalDescriptions.describeObstacles(table)
                .forEach(obstacle -> text.add("\n" + screen.wrapParagraph("", "", obstacle)));
        return text.toString();
    }

    /** Renders the effects of losing arbitrary servers, and the losses that stop each group. */
    private static String renderLimits(SurvivalTable table, Screen screen) {
        var text = new TextLines();
        if (!table.failures().isEmpty()) {
            text.add("\n"
                    + renderTable(
                            SurvivalDescriptions.FAILURE_HEADER, SurvivalDescriptions.failureRows(table), screen));
        }
        return text.add("\n"
                        + renderTable(SurvivalDescriptions.GROUP_HEADER, SurvivalDescriptions.groupRows(table), screen))
                .toString();
    }

    private static String renderTable(List<String> header, List<List<String>> rows, Screen screen) {
        TextTable table = screen.newTable();
        table.addRow(
                header.stream().map(heading -> heading.toUpperCase(Locale.ROOT)).toArray(String[]::new));
        rows.forEach(row -> table.addRow(row.toArray(String[]::new)));
        return table.render("");
    }

    private static String renderAffectedGroups(SurvivalTable.Row row, Screen screen) {
        LossCase loss = row.effect().loss();
        List<RaftGroup> affected = row.effect().harmed();
        var text = new TextLines().add("\n").addLine("After the loss of %s:", SurvivalDescriptions.describeLoss(loss));
        if (affected.isEmpty()) {
            return text.addLine("  Every Raft group keeps its quorum.").toString();
        }
        TextTable table = screen.newTable();
        for (RaftGroup group : affected.stream().limit(MAX_AFFECTED_GROUPS).toList()) {
            table.addRow(
                    Messages.sanitize(SurvivalDescriptions.nameOf(group)),
                    SurvivalDescriptions.describeOutcome(group, row));
        }
        text.add(table.render("  "));
        text.addOmittedCount("  ", affected.size() - MAX_AFFECTED_GROUPS);
        if (affected.stream().anyMatch(group -> group.outcome(loss.servers()) == GroupOutcome.READ_ONLY)) {
            text.addLine("  A read-only stream rejects writes, but a surviving replica still serves direct gets.");
        }
        return text.toString();
    }
}
