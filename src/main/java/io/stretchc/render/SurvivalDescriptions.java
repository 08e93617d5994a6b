package io.stretchc.render;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SurvivalAnalysis;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The texts that the renderers of a {@link SurvivalTable} share. Names are not escaped; each renderer does that. */
final class SurvivalDescriptions {
    private static final int MAX_NAMES = 6;

    private SurvivalDescriptions() {}

    /** Describes what the table was computed from: the size of the cluster, and whether it was observed or declared. */
    static String describeInput(SurvivalTable table) {
        String size = Messages.formatCount(table.servers(), "server") + " in "
                + Messages.formatCount(table.sites(), "site") + ", " + Messages.formatCount(table.streams(), "stream");
        String origin = table.observed()
                ? " and " + Messages.formatCount(table.consumers(), "durable consumer") + " as observed"
                : " as declared";
        String version = table.version() == null ? "" : ", nats-server " + table.version();
        return size + origin + version;
    }

    /** Returns the caveat for a meta group that spans gateways, or empty if the table covers all meta peers. */
    static Optional<String> findGatewayCaveat(SurvivalTable table) {
        if (table.metaGroupSharedWith().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Messages.format("""
        Its streams survive what this table says. Its meta group does not belong to it alone: gateways make
        one group of it and %s, and the table counts the members of `%s` only. While more than half of all
        members of all clusters answer, streams can be created, changed and moved. `stretchc simulate --live`
        counts all of them.""", table.metaGroupSharedWith(), table.cluster()));
    }

    /** Returns the header for {@link #lossRows}. */
    static List<String> lossHeader(SurvivalTable table) {
        return table.consumers() > 0
                ? List.of("Loss", "Meta group", "Streams", "Consumers", "Recovery")
                : List.of("Loss", "Meta group", "Streams", "Recovery");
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
        cells.add(describeImpact(row.effect(), RaftGroup.Kind.STREAM, table.streams()));
        if (table.consumers() > 0) {
            cells.add(describeImpact(row.effect(), RaftGroup.Kind.CONSUMER, table.consumers()));
        }
        cells.add(row.recovery() == null ? "none needed" : row.recovery().text());
        return cells;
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
        return effect.meta().title() + ", " + effect.votersLeft() + " of " + metaGroup.size() + " left";
    }

    /** Describes how many streams or consumers have each outcome, of the {@code total} that the cluster has. */
    static String describeImpact(SurvivalAnalysis.Effect effect, RaftGroup.Kind kind, int total) {
        if (total == 0) {
            return "none";
        }
        if (effect.count(kind, GroupOutcome.SURVIVES) == total) {
            return total == 1 ? "survives" : "all " + total + " survive";
        }
        return effect.harm().getOrDefault(kind, Collections.emptyMap()).entrySet().stream()
                .map(entry -> describeCount(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String describeCount(GroupOutcome outcome, int count) {
        return count + " " + (outcome == GroupOutcome.SURVIVES && count > 1 ? "survive" : outcome.title());
    }

    /** Describes the effects of losing any set of servers of one size. */
    static String describeFailures(ServerFailures failures) {
        LossCase worst = failures.worst();
        if (worst == null) {
            return "stops nothing";
        }
        String meta = failures.metaStops() == 0
                ? "never stops the meta group"
                : "stops the meta group in " + describeShare(failures.metaStops(), failures);
        String stopped = failures.streamsStop() == 0
                ? "stops no stream"
                : "stops a stream in " + describeShare(failures.streamsStop(), failures);
        String lost = failures.streamsLost() == 0
                ? "loses none"
                : "loses one in " + describeShare(failures.streamsLost(), failures);
        return meta + ", " + stopped + ", " + lost + "; worst: " + describeLoss(worst);
    }

    private static String describeShare(long cases, ServerFailures failures) {
        return cases == failures.sets()
                ? "every case"
                : Messages.formatNumber(cases) + " of " + Messages.formatNumber(failures.sets()) + " cases";
    }

    /** Describes the outcome of a loss for one group, and how many of its replicas remain. */
    static String describeOutcome(RaftGroup group, LossCase loss) {
        int worst = group.survivorsAtWorst(loss.servers());
        int best = group.survivorsAtBest(loss.servers());
        String remaining = worst == best
                ? worst + " of " + group.size() + " left"
                : worst + " to " + best + " of " + group.size() + " left, depending on its placement";
        return group.outcome(loss.servers()).title() + ", " + remaining;
    }

    static String nameOf(RaftGroup group) {
        return switch (group.kind()) {
            case META -> "meta group";
            case STREAM, CONSUMER -> group.name() + " of " + group.account();
        };
    }

    private static String listGroups(SurvivalAnalysis.BreakingPoint breaking) {
        return Messages.joinAbbreviated(
                breaking.groups().stream().map(SurvivalDescriptions::nameOf).toList(), 4, 3);
    }

    private static String describePeers(RaftGroup group) {
        return group.size() + (group.isPlacementKnown() ? ": " : " among ") + listNames(group.servers());
    }

    private static String listStoppingLosses(SurvivalAnalysis.BreakingPoint breaking) {
        var losses = new ArrayList<>(breaking.losses().stream()
                .map(SurvivalDescriptions::describeLoss)
                .toList());
        losses.add(breaking.servers() == 1 ? "any of its servers" : "any " + breaking.servers() + " of its servers");
        return String.join("; ", losses);
    }

    private static String listNames(Collection<?> names) {
        return Messages.joinAbbreviated(names, MAX_NAMES, MAX_NAMES - 1);
    }
}
