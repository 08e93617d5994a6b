package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds what has changed since a plan was created, by comparing it with the plan that the planner would create now.
 * These are not differences:
 *
 * <ul> <li>Sequences and message counts, which change constantly. Each step checks those that it depends on. <li>Waits
 * for streams. Under load a replica can lag in one snapshot and be current in the next, so that only one of the plans
 * has the wait. A missing wait does no harm, because every plan ends with a verification. <li>Steps that the operator
 * has done manually since. {@code apply} finds their postconditions met. </ul>
 */
public final class Staleness {
    private Staleness() {}

    /**
     * Returns one sentence for each difference.
     *
     * @param snapshot the snapshot from which {@code current} was created
     */
    public static List<String> findDifferences(Plan approved, Plan current, ClusterSnapshot snapshot) {
        var differences = new ArrayList<String>();
        if (!approved.topology().hash().equals(current.topology().hash())) {
            differences.add("the topology is not the one that the plan was made from");
        }
        if (!approved.version().equals(current.version())) {
            differences.add("the oldest nats-server that answers is now " + current.version() + " instead of "
                    + approved.version());
        }
        if (current.strategy().technique() != null
                && current.strategy().technique() != approved.strategy().technique()) {
            differences.add("the quorum would be restored in another way: "
                    + current.strategy().reason());
        }
        compareLosses(approved, current, snapshot, differences);
        compareSteps(approved, current, snapshot, differences);
        return differences;
    }

    /** Returns the steps of the approved plan that would now risk more than was approved, as sentences. */
    public static List<String> findGreaterRisks(Plan approved, Plan current) {
        Map<String, Step> before = stepsById(approved);
        var differences = new ArrayList<String>();
        stepsById(current).forEach((id, step) -> {
            Step old = before.get(id);
            if (old != null && old.action().equals(step.action()) && step.risk().compareTo(old.risk()) > 0) {
                differences.add("the step " + Messages.quote(id) + " is now " + riskName(step) + " instead of "
                        + riskName(old));
            }
        });
        return differences;
    }

    private static void compareLosses(Plan approved, Plan current, ClusterSnapshot snapshot, List<String> differences) {
        Map<String, LossEntry> before = lossesByStream(approved);
        Map<String, LossEntry> after = lossesByStream(current);
        after.forEach((stream, entry) -> {
            LossEntry old = before.get(stream);
            if (old == null) {
                differences.add("the stream " + Messages.quote(stream) + " is affected by the loss now");
            } else if (old.impact() != entry.impact()
                    || !new TreeSet<>(old.survivors()).equals(new TreeSet<>(entry.survivors()))) {
                differences.add("the stream " + Messages.quote(stream) + " has its copies now on "
                        + Messages.quoteAll(entry.survivors()) + " instead of " + Messages.quoteAll(old.survivors()));
            }
        });
        before.keySet().stream()
                .filter(s -> !after.containsKey(s))
                // A stream without a replica is listed only while some server still claims to be the meta leader.
                .filter(s -> !Objects.requireNonNull(before.get(s)).survivors().isEmpty()
                        && !wasMovedManually(approved, s, snapshot))
                .forEach(
                        s -> differences.add("the stream " + Messages.quote(s) + " is no longer affected by the loss"));
    }

    /** Returns whether the operator has manually done all steps that change a stream. */
    private static boolean wasMovedManually(Plan approved, String stream, ClusterSnapshot snapshot) {
        List<Step> steps = approved.steps().stream()
                .filter(s -> !s.action().is(WAITS))
                .filter(s -> Optional.ofNullable(s.action().stream())
                        .filter(id -> stream.equals(id.account() + "/" + id.name()))
                        .isPresent())
                .toList();
        return !steps.isEmpty() && steps.stream().allMatch(s -> isAlreadyDone(s, snapshot));
    }

    /** Returns whether a step's postconditions hold. Copying stores changes nothing, so it never makes a plan stale. */
    private static boolean isAlreadyDone(@Nullable Step step, ClusterSnapshot snapshot) {
        return step != null
                && (!step.action().serversToCopy().isEmpty()
                        || (!step.after().isEmpty() && step.after().stream().allMatch(c -> c.holds(snapshot))));
    }

    private static Map<String, LossEntry> lossesByStream(Plan plan) {
        var losses = new LinkedHashMap<String, LossEntry>();
        plan.losses().stream()
                .filter(l -> !l.impact().isReducedRedundancy() && l.deleted() == null)
                .forEach(l -> losses.put(l.account() + "/" + l.stream(), l));
        return losses;
    }

    private static void compareSteps(Plan approved, Plan current, ClusterSnapshot snapshot, List<String> differences) {
        Map<String, Step> before = stepsById(approved);
        Map<String, Step> after = stepsById(current);
        after.forEach((id, step) -> {
            Step old = before.get(id);
            if (RecordedValues.isEdit(step)) {
                compareEdits(old, step, differences);
            } else if (old == null) {
                differences.add("there is a new step, " + Messages.quote(id));
            } else if (!old.action().equals(step.action())) {
                differences.add("the step " + Messages.quote(id) + " does something else");
            } else if (old.risk() != step.risk()) {
                differences.add("the step " + Messages.quote(id) + " is now " + riskName(step) + " instead of "
                        + riskName(old));
            }
        });
        before.keySet().stream()
                .filter(id -> !after.containsKey(id))
                .filter(id -> !isAlreadyDone(before.get(id), snapshot))
                .forEach(id -> differences.add("the step " + Messages.quote(id) + " is gone"));
        if (differences.isEmpty()) {
            var order = before.keySet().stream().filter(after::containsKey).iterator();
            after.keySet().stream()
                    .filter(id -> !id.equals(order.next()))
                    .findFirst()
                    .ifPresent(id -> differences.add("the step " + Messages.quote(id) + " now comes before others"));
        }
    }

    /**
     * An edit that has less to do than the approved one is not stale: some of its values are at their target already.
     */
    private static void compareEdits(@Nullable Step approved, Step current, List<String> differences) {
        List<String> unplanned = RecordedValues.findUnapprovedChanges(current, approved).stream()
                .map(StreamSettingChange::describeOldValue)
                .toList();
        if (!unplanned.isEmpty()) {
            String stream = Objects.requireNonNull(current.action().stream()).path();
            differences.add("in the stream " + Messages.quote(stream) + ", " + String.join(", ", unplanned)
                    + ", which the plan does not expect");
        } else if (approved != null && current.risk().compareTo(approved.risk()) > 0) {
            differences.add("the step " + Messages.quote(current.id()) + " is now " + riskName(current) + " instead of "
                    + riskName(approved));
        }
    }

    private static String riskName(Step step) {
        return step.risk().name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Step> stepsById(Plan plan) {
        var steps = new LinkedHashMap<String, Step>();
        plan.steps().stream()
                .filter(s -> s.action().stream() == null || !s.action().is(WAITS))
                .forEach(s -> steps.put(s.id().text(), s));
        return steps;
    }
}
