package io.stretchc.render.survival;

import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One effect of a failure that differs after a change of the topology.
 *
 * @param aspect what is affected, such as the meta group
 * @param before the former effect, or {@code -} if only the new topology has this failure
 * @param after the new effect, or {@code -} if only the former topology has this failure
 */
public record SurvivalChange(Failure failure, String aspect, String before, String after) {
    private static final String ABSENT = "-";
    private static final int MAX_NAMED_STREAMS = 2;

    /** The kinds of failure, which renderers give different prominence. */
    public enum Scope {
        /** The loss of a site, a gateway-connected cluster or one server. */
        SINGLE,
        /** The loss of any two or more servers at once. */
        SEVERAL_SERVERS
    }

    public record Failure(String name, Scope scope) {}

    private record Key(Failure failure, String aspect) {}

    /** Returns the effects that change, in the order of the new topology. */
    public static List<SurvivalChange> findAll(TopologyDiff diff) {
        Map<Key, String> before = describeEffects(diff.tablesBefore());
        Map<Key, String> after = describeEffects(diff.tablesAfter());
        var keys = new LinkedHashSet<>(after.keySet());
        keys.addAll(before.keySet());
        return keys.stream()
                .map(key -> new SurvivalChange(
                        key.failure(), key.aspect(), before.getOrDefault(key, ABSENT), after.getOrDefault(key, ABSENT)))
                .filter(change -> !change.before().equals(change.after()))
                .toList();
    }

    private static Map<Key, String> describeEffects(List<SurvivalTable> tables) {
        var effects = new LinkedHashMap<Key, String>();
        tables.forEach(
                table -> effects.putAll(describeEffects(table, tables.size() == 1 ? "" : " of " + table.cluster())));
        return effects;
    }

    private static Map<Key, String> describeEffects(SurvivalTable table, String ofCluster) {
        var effects = new LinkedHashMap<Key, String>();
        for (SurvivalTable.Row row : table.losses()) {
            var failure =
                    new Failure(SurvivalDescriptions.describeLoss(row.effect().loss()), Scope.SINGLE);
            effects.put(new Key(failure, "meta group"), SurvivalDescriptions.describeMetaGroup(row.effect(), table));
            effects.put(new Key(failure, "streams"), describeStreams(row, table));
            effects.put(new Key(failure, "recovery"), describeRecovery(row.recovery()));
        }
        for (String cluster : table.metaGroupSharedWith()) {
            var failure = new Failure("cluster " + cluster, Scope.SINGLE);
            effects.put(new Key(failure, "meta group"), "no quorum if that cluster has half of all peers");
        }
        for (ServerFailures failures : table.failures()) {
            Scope scope = failures.count() == 1 ? Scope.SINGLE : Scope.SEVERAL_SERVERS;
            var failure = new Failure("any " + Messages.formatCount(failures.count(), "server") + ofCluster, scope);
            effects.put(
                    new Key(failure, "the meta group is down"),
                    SurvivalDescriptions.describeShare(failures.metaStops(), failures));
            effects.put(
                    new Key(failure, "a stream is unavailable"),
                    SurvivalDescriptions.describeShare(failures.streamsStop(), failures));
            effects.put(
                    new Key(failure, "a stream loses its data"),
                    SurvivalDescriptions.describeShare(failures.streamsLost(), failures));
        }
        return effects;
    }

    /** Names the streams that the loss harms, because counts do not show which stream has which outcome. */
    private static String describeStreams(SurvivalTable.Row row, SurvivalTable table) {
        Set<ServerName> lost = row.effect().loss().servers();
        var streamsByOutcome = new LinkedHashMap<String, SortedSet<String>>();
        table.breakingPoints().stream()
                .flatMap(point -> point.groups().stream())
                .filter(group -> group.kind() == RaftGroup.Kind.STREAM && group.outcome(lost) != GroupOutcome.SURVIVES)
                .sorted(Comparator.comparing(group -> group.outcome(lost)))
                .forEach(group -> streamsByOutcome
                        .computeIfAbsent(SurvivalDescriptions.titleOfOutcome(group, row), outcome -> new TreeSet<>())
                        .add(Messages.sanitize(StreamPath.of(group.account(), group.name()))));
        if (streamsByOutcome.isEmpty()) {
            return "all available";
        }
        return streamsByOutcome.entrySet().stream()
                .map(entry -> entry.getKey() + ": "
                        + Messages.joinAbbreviated(entry.getValue(), MAX_NAMED_STREAMS, MAX_NAMED_STREAMS))
                .collect(Collectors.joining("; "));
    }

    /** Omits the number of steps: more streams take more steps, but that is not a different recovery. */
    private static String describeRecovery(SurvivalTable.@Nullable Recovery recovery) {
        if (recovery == null) {
            return "not needed";
        }
        return recovery.method().isEmpty() ? "needs a failover" : recovery.method();
    }
}
