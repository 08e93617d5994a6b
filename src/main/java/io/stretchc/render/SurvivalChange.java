package io.stretchc.render;

import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.platform.text.Messages;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One effect of a failure that differs after a change of the topology.
 *
 * @param aspect what is affected, such as the meta group
 * @param before the former effect, or {@code -} if only the new topology has this failure
 * @param after the new effect, or {@code -} if only the former topology has this failure
 */
record SurvivalChange(Failure failure, String aspect, String before, String after) {
    private static final String ABSENT = "-";

    /** The kinds of failure, which renderers give different prominence. */
    enum Scope {
        /** The loss of a site, a gateway-connected cluster or one server. */
        SINGLE,
        /** The loss of any two or more servers at once. */
        SEVERAL_SERVERS
    }

    record Failure(String name, Scope scope) {}

    private record Key(Failure failure, String aspect) {}

    /** Returns the effects that change, in the order of the new topology. */
    static List<SurvivalChange> findAll(TopologyDiff diff) {
        Map<Key, String> before = describeEffects(diff.before());
        Map<Key, String> after = describeEffects(diff.after());
        var keys = new LinkedHashSet<>(after.keySet());
        keys.addAll(before.keySet());
        return keys.stream()
                .map(key -> new SurvivalChange(
                        key.failure(), key.aspect(), before.getOrDefault(key, ABSENT), after.getOrDefault(key, ABSENT)))
                .filter(change -> !change.before().equals(change.after()))
                .toList();
    }

    private static Map<Key, String> describeEffects(SurvivalTable table) {
        var effects = new LinkedHashMap<Key, String>();
        for (SurvivalTable.Row row : table.losses()) {
            var failure =
                    new Failure(SurvivalDescriptions.describeLoss(row.effect().loss()), Scope.SINGLE);
            effects.put(new Key(failure, "meta group"), SurvivalDescriptions.describeMetaGroup(row.effect(), table));
            effects.put(
                    new Key(failure, "streams"),
                    SurvivalDescriptions.describeImpact(row.effect(), RaftGroup.Kind.STREAM, table.streams()));
            effects.put(new Key(failure, "recovery"), describeRecovery(row.recovery()));
        }
        for (String cluster : table.metaGroupSharedWith()) {
            var failure = new Failure("cluster " + cluster, Scope.SINGLE);
            effects.put(new Key(failure, "meta group"), "no quorum if that cluster has half of all peers");
        }
        for (ServerFailures failures : table.failures()) {
            Scope scope = failures.count() == 1 ? Scope.SINGLE : Scope.SEVERAL_SERVERS;
            var failure = new Failure("any " + Messages.formatCount(failures.count(), "server"), scope);
            effects.put(
                    new Key(failure, "meta group down"),
                    SurvivalDescriptions.describeShare(failures.metaStops(), failures));
            effects.put(
                    new Key(failure, "a stream down or lost"),
                    SurvivalDescriptions.describeShare(failures.streamsStop(), failures));
            effects.put(
                    new Key(failure, "a stream lost"),
                    SurvivalDescriptions.describeShare(failures.streamsLost(), failures));
        }
        return effects;
    }

    /** Omits the number of steps: more streams take more steps, but that is not a different recovery. */
    private static String describeRecovery(SurvivalTable.@Nullable Recovery recovery) {
        if (recovery == null) {
            return "not needed";
        }
        return recovery.method().isEmpty() ? "needs a failover" : recovery.method();
    }
}
