package io.stretchc.render;

import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A failure that has another effect after a change of the topology than before it.
 *
 * @param before the parts of the former effect that change, or {@code -} if only the new topology has this failure
 * @param after the parts of the new effect that change, or {@code -} if only the former topology has this failure
 */
record SurvivalChange(Failure failure, String before, String after) {
    /** The kinds of failure, which renderers give different prominence. */
    enum Scope {
        /** The loss of a site, a gateway-connected cluster or one server. */
        SINGLE,
        /** The loss of any two or more servers at once. */
        SEVERAL_SERVERS
    }

    record Failure(String name, Scope scope) {}

    /** Returns the failures whose effect changes, in the order of the new topology. */
    static List<SurvivalChange> findAll(TopologyDiff diff) {
        Map<Failure, List<String>> effectsBefore = describeEffects(diff.before());
        Map<Failure, List<String>> effectsAfter = describeEffects(diff.after());
        var failures = new LinkedHashSet<>(effectsAfter.keySet());
        failures.addAll(effectsBefore.keySet());

        var changes = new ArrayList<SurvivalChange>();
        for (Failure failure : failures) {
            String before = joinDifferingParts(effectsBefore.get(failure), effectsAfter.get(failure));
            String after = joinDifferingParts(effectsAfter.get(failure), effectsBefore.get(failure));
            if (!before.equals(after)) {
                changes.add(new SurvivalChange(failure, before, after));
            }
        }
        return changes;
    }

    private static String joinDifferingParts(@Nullable List<String> parts, @Nullable List<String> otherParts) {
        if (parts == null) {
            return "-";
        }
        return parts.stream()
                .filter(part -> otherParts == null || !otherParts.contains(part))
                .collect(Collectors.joining("; "));
    }

    /** Describes the effect of each failure in parts that are compared separately. */
    private static Map<Failure, List<String>> describeEffects(SurvivalTable table) {
        var effects = new LinkedHashMap<Failure, List<String>>();
        for (SurvivalTable.Row row : table.losses()) {
            effects.put(
                    new Failure(SurvivalDescriptions.describeLoss(row.effect().loss()), Scope.SINGLE),
                    List.of(
                            "meta group " + SurvivalDescriptions.describeMetaGroup(row.effect(), table),
                            "streams: "
                                    + SurvivalDescriptions.describeImpact(
                                            row.effect(), RaftGroup.Kind.STREAM, table.streams()),
                            "recovery: " + describeRecovery(row.recovery())));
        }
        for (var cluster : table.metaGroupSharedWith()) {
            effects.put(
                    new Failure("cluster " + cluster, Scope.SINGLE),
                    List.of("stops the meta group if half of all members are there"));
        }
        for (var failures : table.failures()) {
            Scope scope = failures.count() == 1 ? Scope.SINGLE : Scope.SEVERAL_SERVERS;
            effects.put(
                    new Failure("any " + Messages.formatCount(failures.count(), "server"), scope),
                    List.of(SurvivalDescriptions.describeFailures(failures)));
        }
        return effects;
    }

    /** Omits the number of steps: more streams take more steps, but that is not a different recovery. */
    private static String describeRecovery(SurvivalTable.@Nullable Recovery recovery) {
        if (recovery == null) {
            return "none needed";
        }
        return recovery.method().isEmpty() ? "by a plan" : recovery.method();
    }
}
