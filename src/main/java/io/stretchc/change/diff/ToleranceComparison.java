package io.stretchc.change.diff;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the failures that a cluster survived, or could recover from, before a change but not after it. Only groups that
 * exist on both sides count: a new stream has no fault tolerance to lose. Both tables must be of declared topologies,
 * because an observed placement is usually better than the worst that a topology allows.
 */
final class ToleranceComparison {
    private final SurvivalTable before;
    private final SurvivalTable after;

    private ToleranceComparison(SurvivalTable before, SurvivalTable after) {
        this.before = before;
        this.after = after;
    }

    /** Compares two tables that have one row for each site. */
    static List<Warning> warnings(SurvivalTable before, SurvivalTable after) {
        var comparison = new ToleranceComparison(before, after);
        var warnings = new ArrayList<>(comparison.compareRecoveries());
        warnings.addAll(comparison.compareGroups());
        return warnings;
    }

    private List<Warning> compareRecoveries() {
        var warnings = new ArrayList<Warning>();
        for (SurvivalTable.Row row : after.losses()) {
            boolean wasRecoverable = counterpartsOf(row).stream()
                    .allMatch(old -> old.recoveryObstacle().isEmpty());
            if (wasRecoverable) {
                row.recoveryObstacle()
                        .ifPresent(obstacle -> warnings.add(new ReducedTolerance.RecoveryLost(siteOf(row), obstacle)));
            }
        }
        return warnings;
    }

    private List<Warning> compareGroups() {
        var warnings = new ArrayList<Warning>();
        Map<String, RaftGroup> oldGroups = groupsByPath(before);
        Map<List<ToleranceLoss>, List<String>> streamsByLosses = new LinkedHashMap<>();
        groupsByPath(after).forEach((path, group) -> {
            RaftGroup old = oldGroups.get(path);
            List<ToleranceLoss> losses = old == null ? List.of() : findLosses(old, group);
            if (losses.isEmpty()) {
                return;
            }
            if (group.kind() == RaftGroup.Kind.META) {
                warnings.add(new ReducedTolerance.MetaToleranceLost(losses));
            } else {
                streamsByLosses.computeIfAbsent(losses, k -> new ArrayList<>()).add(path);
            }
        });
        streamsByLosses.forEach(
                (losses, streams) -> warnings.add(new ReducedTolerance.StreamToleranceLost(streams, losses)));
        return warnings;
    }

    private List<ToleranceLoss> findLosses(RaftGroup old, RaftGroup group) {
        var losses = new ArrayList<ToleranceLoss>();
        boolean dependedOnOneSite = before.losses().stream().anyMatch(row -> outcomeOf(old, row) == GroupOutcome.LOST);
        for (SurvivalTable.Row row : after.losses()) {
            if (dependedOnOneSite && row.lostClusters().takesOffline(group)) {
                continue; // A move between two clusters in one site each only changes the site.
            }
            GroupOutcome outcome = outcomeOf(group, row);
            counterpartsOf(row).stream()
                    .map(oldRow -> outcomeOf(old, oldRow))
                    .max(Comparator.naturalOrder())
                    .filter(oldOutcome -> isWorse(oldOutcome, outcome))
                    .ifPresent(oldOutcome ->
                            losses.add(new ToleranceLoss(new ToleranceLoss.OfSite(siteOf(row)), oldOutcome, outcome)));
        }
        findServerLoss(old, group).ifPresent(losses::add);
        return losses;
    }

    /** Returns the smallest number of failed servers that does more harm, up to the number that was tolerated. */
    private static Optional<ToleranceLoss> findServerLoss(RaftGroup old, RaftGroup group) {
        for (int count = 1; count == 1 || old.outcomeOfLosing(count) == GroupOutcome.SURVIVES; count++) {
            GroupOutcome oldOutcome = old.outcomeOfLosing(count);
            GroupOutcome outcome = group.outcomeOfLosing(count);
            if (isWorse(oldOutcome, outcome)) {
                return Optional.of(new ToleranceLoss(new ToleranceLoss.OfServers(count), oldOutcome, outcome));
            }
        }
        return Optional.empty();
    }

    /** Losing direct reads during an outage is not a loss of fault tolerance. */
    private static boolean isWorse(GroupOutcome before, GroupOutcome after) {
        return after.compareTo(before) > 0 && (before == GroupOutcome.SURVIVES || after == GroupOutcome.LOST);
    }

    /** Returns the same site before the change. A new or renamed site is compared with the worst of all sites. */
    private List<SurvivalTable.Row> counterpartsOf(SurvivalTable.Row row) {
        List<SurvivalTable.Row> same = before.losses().stream()
                .filter(old -> siteOf(old).equals(siteOf(row)))
                .toList();
        return same.isEmpty() ? before.losses() : same;
    }

    private static GroupOutcome outcomeOf(RaftGroup group, SurvivalTable.Row row) {
        return group.outcome(row.effect().loss().servers());
    }

    private static SiteName siteOf(SurvivalTable.Row row) {
        return row.effect().loss().sites().get(0);
    }

    /** Leaves out groups without peers, such as the meta group of a standalone server. */
    private static Map<String, RaftGroup> groupsByPath(SurvivalTable table) {
        var groups = new LinkedHashMap<String, RaftGroup>();
        table.breakingPoints().stream()
                .flatMap(point -> point.groups().stream())
                .filter(group -> group.size() > 0)
                .forEach(group -> groups.put(StreamPath.of(group.account(), group.name()), group));
        return groups;
    }
}
