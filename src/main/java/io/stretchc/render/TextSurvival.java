package io.stretchc.render;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.platform.text.Messages;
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
        text.addLine("%s  %s.", Messages.sanitize(table.cluster()), SurvivalDescriptions.describeInput(table))
                .add("\n");
        SurvivalDescriptions.findGatewayCaveat(table)
                .ifPresent(caveat -> text.add(screen.wrapParagraph("", "", caveat) + "\n"));
        TextTable losses = screen.newTable();
        losses.addRow(SurvivalDescriptions.lossHeader(table).stream()
                .map(heading -> heading.toUpperCase(Locale.ROOT))
                .toArray(String[]::new));
        SurvivalDescriptions.lossRows(table).forEach(row -> losses.addRow(row.toArray(String[]::new)));
        return text.add(losses.render("")).toString();
    }

    /** Renders the effects of losing arbitrary servers, and the losses that stop each group. */
    private static String renderLimits(SurvivalTable table, Screen screen) {
        var text = new TextLines();
        if (!table.failures().isEmpty()) {
            TextTable anyServers = screen.newTable();
            for (var failures : table.failures()) {
                anyServers.addRow(
                        Messages.formatCount(failures.count(), "server"),
                        SurvivalDescriptions.describeFailures(failures));
            }
            text.add("\nANY\n" + anyServers.render("  "));
        }
        TextTable groups = screen.newTable().addRow("GROUP", "MEMBERS", "STOPPED BY THE LOSS OF");
        SurvivalDescriptions.groupRows(table).forEach(row -> groups.addRow(row.toArray(String[]::new)));
        return text.add("\n" + groups.render("")).toString();
    }

    private static String renderAffectedGroups(SurvivalTable.Row row, Screen screen) {
        LossCase loss = row.effect().loss();
        List<RaftGroup> affected = row.effect().harmed();
        var text = new TextLines().add("\n").addLine("LOSS OF %s", SurvivalDescriptions.describeLoss(loss));
        if (affected.isEmpty()) {
            return text.addLine("  Every group survives.").toString();
        }
        TextTable table = screen.newTable();
        for (RaftGroup group : affected.stream().limit(MAX_AFFECTED_GROUPS).toList()) {
            table.addRow(
                    Messages.sanitize(SurvivalDescriptions.nameOf(group)),
                    SurvivalDescriptions.describeOutcome(group, loss));
        }
        text.add(table.render("  "));
        text.addOmittedCount("  ", affected.size() - MAX_AFFECTED_GROUPS);
        if (affected.stream().anyMatch(group -> group.outcome(loss.servers()) == GroupOutcome.READ_ONLY)) {
            text.addLine("  read-only: a copy that is left still answers direct gets.");
        }
        return text.toString();
    }
}
