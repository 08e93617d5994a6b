package io.stretchc.render.survival;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SurvivalAnalysis;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The texts that the renderers of a {@link SurvivalTable} share. Names are not escaped; each renderer does that. */
final class SurvivalDescriptions {
    /** The header for {@link #failureRows}. */
    static final List<String> FAILURE_HEADER =
            List.of("Loss of any", "Meta group down", "Stream unavailable", "Stream data lost", "Worst case");

    /** The header for {@link #groupRows}. */
    static final List<String> GROUP_HEADER = List.of("Raft group", "Peers", "Loses quorum on the loss of");

    private static final int MAX_NAMES = 6;
    private static final String OFFLINE = "offline";

    private SurvivalDescriptions() {}

    /** Describes what the table was computed from: the size of the cluster, and whether it was observed or declared. */
    static String describeInput(SurvivalTable table) {
        String clusters = table.memberClusters().isEmpty()
                ? ""
                : Messages.formatCount(table.memberClusters().size(), "cluster") + " and ";
        String size = Messages.formatCount(table.servers(), "server") + " in " + clusters
                + Messages.formatCount(table.sites(), "site") + ", " + Messages.formatCount(table.streams(), "stream");
        String origin = table.observed()
                ? " and " + Messages.formatCount(table.consumers(), "durable consumer") + " (observed placement)"
                : " (worst-case placement)";
        String version = table.version() == null ? "" : ", nats-server " + table.version();
        return size + origin + version;
    }

    /** Says which peers the table leaves out or counts as down; empty if it covers all, and all are up. */
    static Optional<String> findCaveat(SurvivalTable table) {
        if (!table.unreachablePeers().isEmpty()) {
            return Optional.of(Messages.format("""
                    %s [is|are] unreachable, and [counts|count] as down in every result, but not as lost. Streams without
                    a reachable replica are not covered.""", table.unreachablePeers()));
        }
        if (table.metaGroupSharedWith().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Messages.format("""
                The meta group results are incomplete: gateways share the meta group with %s, but only the peers in
                cluster `%s` are counted. Streams can be created, changed and moved while more than half of the peers in
                all clusters are up. The stream results are not affected. To count all peers, run
                `stretchc simulate TOPOLOGY --live`.""", table.metaGroupSharedWith(), table.cluster()));
    }

    /** Returns the header for {@link #lossRows}. */
    static List<String> lossHeader(SurvivalTable table) {
        return table.consumers() > 0
                ? List.of("Loss of", "Meta group", "Streams", "Consumers", "Recovery")
                : List.of("Loss of", "Meta group", "Streams", "Recovery");
    }

    /**
     * Returns a row for each loss. Single servers whose loss has the same effect share a row, to keep the table short.
     */
    static List<List<String>> lossRows(SurvivalTable table) {
        var rows = new ArrayList<List<String>>();
        for (List<SurvivalTable.Row> losses : Grouping.byKey(table.losses(), row -> groupingKey(row, table))) {
            List<String> names = losses.stream()
                    .map(row -> describeLoss(row.effect().loss()))
                    .toList();
            var cells = new ArrayList<String>();
            cells.add((names.size() > 1 ? "any one of " : "") + listNames(names));
            cells.addAll(effectCells(losses.get(0), table));
            rows.add(cells);
        }
        return rows;
    }

    private static Object groupingKey(SurvivalTable.Row row, SurvivalTable table) {
        LossCase loss = row.effect().loss();
        boolean isSingleServer = loss.sites().isEmpty() && loss.servers().size() == 1;
        return List.of(isSingleServer ? "" : describeLoss(loss), effectCells(row, table));
    }

    private static List<String> effectCells(SurvivalTable.Row row, SurvivalTable table) {
        var cells = new ArrayList<String>();
        cells.add(describeMetaGroup(row.effect(), table));
        cells.add(describeImpact(row, RaftGroup.Kind.STREAM, table.streams()));
        if (table.consumers() > 0) {
            cells.add(describeImpact(row, RaftGroup.Kind.CONSUMER, table.consumers()));
        }
        cells.add(describeRecovery(row.recovery()));
        return cells;
    }

    /** The obstacle of an impossible recovery is too long for a cell; see {@link #describeObstacles}. */
    private static String describeRecovery(SurvivalTable.@Nullable Recovery recovery) {
        if (recovery == null) {
            return "not needed";
        }
        return recovery.obstacle() == null ? recovery.text() : recovery.method();
    }

    /** Returns a sentence for each obstacle that makes a recovery impossible. */
    static List<String> describeObstacles(SurvivalTable table) {
        List<SurvivalTable.Row> refused = table.losses().stream()
                .filter(row -> row.recoveryObstacle().isPresent())
                .toList();
        return Grouping.byKey(refused, SurvivalTable.Row::recoveryObstacle).stream()
                .map(rows -> Messages.format(
                        "The topology does not provide for recovery from the loss of %s. %s",
                        rows.stream()
                                .map(row -> describeLoss(row.effect().loss()))
                                .toList(),
                        rows.get(0).recoveryObstacle().orElseThrow()))
                .toList();
    }

    /**
     * Returns a row for each set of Raft groups with the same peers: their names, the peers, and the losses that stop
     * them.
     */
    static List<List<String>> groupRows(SurvivalTable table) {
        return table.breakingPoints().stream()
                .filter(breaking -> breaking.group().size() > 0)
                .map(breaking ->
                        List.of(listGroups(breaking), describePeers(breaking.group()), listStoppingLosses(breaking)))
                .toList();
    }

    static String describeLoss(LossCase loss) {
        var parts = new ArrayList<String>();
        loss.sites().forEach(site -> parts.add("site " + site));
        loss.singleServers().forEach(server -> parts.add(server.text()));
        return String.join(" + ", parts);
    }

    static String describeMetaGroup(SurvivalAnalysis.Effect effect, SurvivalTable table) {
        RaftGroup metaGroup = table.breakingPoints().get(0).group();
        if (metaGroup.size() == 0) {
            return "none";
        }
        return effect.meta().title() + ", " + effect.votersLeft() + "/" + metaGroup.size() + " up";
    }

    /** Describes how many streams or consumers have each outcome, of the {@code total} that the cluster has. */
    static String describeImpact(SurvivalTable.Row row, RaftGroup.Kind kind, int total) {
        SurvivalAnalysis.Effect effect = row.effect();
        if (total == 0) {
            return "none";
        }
        if (effect.count(kind, GroupOutcome.SURVIVES) == total) {
            return "all available";
        }
        int offline = row.offline(kind).size();
        var parts = new ArrayList<String>();
        for (GroupOutcome outcome : GroupOutcome.values()) {
            int count = effect.count(kind, outcome);
            if (outcome == GroupOutcome.LOST && offline > 0) {
                parts.add(offline + " " + OFFLINE);
                count -= offline;
            }
            if (count > 0) {
                parts.add(describeCount(outcome, count));
            }
        }
        return String.join(", ", parts);
    }

    /** Returns the outcome of a loss for one group, in one or two words. */
    static String titleOfOutcome(RaftGroup group, SurvivalTable.Row row) {
        return row.lostClusters().takesOffline(group)
                ? OFFLINE
                : group.outcome(row.effect().loss().servers()).title();
    }

    /** Explains the offline streams of the table; empty if it has none. */
    static Optional<String> explainOffline(SurvivalTable table) {
        if (table.losses().stream()
                .allMatch(row -> row.offline(RaftGroup.Kind.STREAM).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(Messages.joinLines("""
                An offline stream has all its replicas in a lost cluster. It resumes with its messages when that cluster
                returns with its disks. Until then, only a mirror in another cluster can replace it."""));
    }

    private static String describeCount(GroupOutcome outcome, int count) {
        return count + " " + (outcome == GroupOutcome.NO_QUORUM ? "without quorum" : outcome.title());
    }

    /** Returns a row for each number of servers that fail at once. */
    static List<List<String>> failureRows(SurvivalTable table) {
        return table.failures().stream()
                .map(failures -> List.of(
                        Messages.formatCount(failures.count(), "server"),
                        describeShare(failures.metaStops(), failures),
                        describeShare(failures.streamsStop(), failures),
                        describeShare(failures.streamsLost(), failures),
                        failures.worst() == null ? "-" : describeLoss(failures.worst())))
                .toList();
    }

    static String describeShare(long cases, ServerFailures failures) {
        if (cases == 0) {
            return "never";
        }
        return cases == failures.sets()
                ? "always"
                : Messages.formatNumber(cases) + " of " + Messages.formatNumber(failures.sets()) + " cases";
    }

    /** Describes the outcome of a loss for one group, and how many of its replicas remain. */
    static String describeOutcome(RaftGroup group, SurvivalTable.Row row) {
        LossCase loss = row.effect().loss();
        int worst = group.survivorsAtWorst(loss.servers());
        int best = group.survivorsAtBest(loss.servers());
        String remaining = worst == best
                ? worst + "/" + group.size() + " up"
                : worst + " to " + best + " of " + group.size() + " up, depending on placement";
        return titleOfOutcome(group, row) + ", " + remaining;
    }

    static String nameOf(RaftGroup group) {
        return switch (group.kind()) {
            case META -> "meta group";
            case STREAM -> StreamPath.of(group.account(), group.name());
            case CONSUMER ->
                "consumer " + group.consumerName() + " of " + StreamPath.of(group.account(), group.streamName());
        };
    }

    private static String listGroups(SurvivalAnalysis.BreakingPoint breaking) {
        return Messages.joinAbbreviated(
                breaking.groups().stream().map(SurvivalDescriptions::nameOf).toList(), 4, 3);
    }

    private static String describePeers(RaftGroup group) {
        return group.size() + (group.isPlacementKnown() ? ": " : " of ") + listNames(group.servers());
    }

    private static String listStoppingLosses(SurvivalAnalysis.BreakingPoint breaking) {
        if (breaking.servers() == 0) {
            return "no quorum now";
        }
        var losses = new ArrayList<>(breaking.losses().stream()
                .map(SurvivalDescriptions::describeLoss)
                .toList());
        if (breaking.hasMoreLosses()) {
            losses.subList(1, losses.size()).clear();
            losses.add("other sets of "
                    + Messages.formatCount(breaking.losses().get(0).sites().size(), "site"));
        }
        String more = breaking.group().peersUp() < breaking.group().size() ? "more " : "";
        losses.add("any " + breaking.servers() + " " + more + (breaking.servers() == 1 ? "peer" : "peers"));
        return String.join(" or ", losses);
    }

    private static String listNames(Collection<?> names) {
        return Messages.joinAbbreviated(names, MAX_NAMES, MAX_NAMES - 1);
    }
}
