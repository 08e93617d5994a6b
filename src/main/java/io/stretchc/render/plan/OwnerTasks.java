package io.stretchc.render.plan;

import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.render.PlanView;
import io.stretchc.render.Screen;
import java.util.Comparator;
import java.util.List;

/**
 * Groups what a plan leaves to the owners of accounts, for the plan in each format and for the end of {@code apply}.
 */
public final class OwnerTasks {
    public static final String HEADING = "Left to account owners";

    private static final int MAX_NAMED_STREAMS = 8;

    /**
     * The streams of one account that are left in the same state for the same reason.
     *
     * @param summary sentences with names in backticks
     */
    public record Group(String summary, List<String> commands) {}

    private OwnerTasks() {}

    /** Returns the groups of each account in turn. A summary names only the first streams, unless all are requested. */
    public static List<Group> groupAll(Plan plan, int maxNamedStreams) {
        return plan.accounts().stream()
                .sorted(Comparator.comparing(PlanAccount::displayName))
                .flatMap(account ->
                        Grouping.byKey(account.tasks(), task -> List.of(task.state(), task.reason())).stream()
                                .map(tasks -> group(account, tasks, maxNamedStreams)))
                .toList();
    }

    private static Group group(PlanAccount account, List<OwnerTask> tasks, int maxNamedStreams) {
        OwnerTask first = tasks.get(0);
        List<String> streams =
                tasks.stream().map(task -> Messages.quote(task.stream())).toList();
        String summary = Messages.format(
                "Account `%s`, %s %s: %s. %s",
                account.displayName(),
                Messages.formatCount(tasks.size(), "stream"),
                describe(first.state()),
                Messages.joinAbbreviated(streams, maxNamedStreams, maxNamedStreams),
                first.reason());
        return new Group(
                summary,
                tasks.stream()
                        .flatMap(task -> task.commands().stream())
                        .map(Messages::escapeControls)
                        .toList());
    }

    private static String describe(OwnerTask.State state) {
        return switch (state) {
            case UNAVAILABLE -> "unavailable";
            case UNDER_REPLICATED -> "under-replicated";
            case STALLED -> "stalled";
            case MISPLACED -> "not in the preferred placement";
        };
    }

    /** Renders the section with every stream and command; empty if the plan leaves nothing to owners. */
    public static String renderInFull(Plan plan, Screen screen) {
        var text = new StringBuilder();
        for (Group group : groupAll(plan, Integer.MAX_VALUE)) {
            text.append(renderSummary(group, screen));
            group.commands().forEach(command -> text.append("      $ " + command + "\n"));
        }
        return text.isEmpty() ? "" : "\n" + HEADING + "\n" + text;
    }

    /** Renders the section without the commands, and says how to show them. */
    public static String renderSummary(PlanView view, Screen screen) {
        List<Group> groups = groupAll(view.plan(), MAX_NAMED_STREAMS);
        if (groups.isEmpty()) {
            return "";
        }
        var text = new StringBuilder("\n" + HEADING + "\n");
        groups.stream().limit(PlanSummary.MAX_TEXT_ROWS).forEach(group -> text.append(renderSummary(group, screen)));
        if (groups.size() > PlanSummary.MAX_TEXT_ROWS) {
            text.append(
                    "  " + PlanDescriptions.describeOmitted(groups.size() - PlanSummary.MAX_TEXT_ROWS, "row") + "\n");
        }
        if (!view.file().isEmpty()) {
            text.append("  For their commands: " + Messages.escapeControls(view.detailsCommand()) + "\n");
        }
        return text.toString();
    }

    private static String renderSummary(Group group, Screen screen) {
        return screen.wrapParagraph("  - ", "    ", Messages.escapeControls(group.summary()));
    }
}
