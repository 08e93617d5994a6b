package io.stretchc.recovery.run.approval;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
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
 * Finds out whether a plan still has the right steps, by comparing it with the plan that the planner would create now.
 * If not, it needs a successor; whether that is approved is for {@link ApprovalCheck}. These are not differences:
 *
 * <ul>
 *   <li>Wording, so that a saved plan stays valid when a later version words its steps differently.
 *   <li>Sequences and message counts, which change constantly. Each step checks those that it depends on.
 *   <li>Waits for streams. Under load a replica can lag in one snapshot and be current in the next, so that only one of
 *       the plans has the wait. A missing wait does no harm, because every plan ends with a verification.
 *   <li>Steps that only rebalance. Elections and new streams change them all the time, and each is safe by itself.
 *   <li>Steps that the operator has done manually since. {@code apply} finds their postconditions met.
 * </ul>
 */
public final class PlanDifferences {
    /**
     * One change since the plan was created.
     *
     * @param subject the step id, stream path or other value that the kind names
     * @param text a clause for the operator
     */
    public record Difference(Kind kind, String subject, String text) {
        /** Returns whether no successor plan can make up for this difference. */
        public boolean changesGoal() {
            return kind == Kind.TOPOLOGY || kind == Kind.VERSION || kind == Kind.TECHNIQUE;
        }
    }

    /** The kinds of differences. */
    public enum Kind {
        /** The topology file has other content. */
        TOPOLOGY,
        /** The oldest reachable server now has this version. */
        VERSION,
        /** The quorum would now be restored with this technique. */
        TECHNIQUE,
        /** The stream is affected by the loss, and was not before. */
        NEW_LOSS,
        /** Other replicas of the stream survive. */
        OTHER_SURVIVORS,
        /** The stream is no longer affected by the loss. */
        LOSS_GONE,
        /** The approved plan lacks the step. */
        NEW_STEP,
        /** The step has another action. */
        OTHER_ACTION,
        /** The step has another risk. */
        RISK,
        /** The step is no longer planned, although it was not done. */
        STEP_GONE,
        /** The step now comes earlier. */
        STEP_ORDER,
        /** The stream needs changes of settings that were not approved. */
        STREAM_SETTINGS
    }

    private PlanDifferences() {}

    /**
     * Returns all differences.
     *
     * @param snapshot the snapshot from which {@code current} was created
     */
    public static List<Difference> find(Plan approved, Plan current, ClusterSnapshot snapshot) {
        var differences = new ArrayList<Difference>();
        if (!approved.topology().hash().equals(current.topology().hash())) {
            differences.add(new Difference(Kind.TOPOLOGY, current.topology().file(), "the topology has changed"));
        }
        if (!approved.version().equals(current.version())) {
            differences.add(new Difference(
                    Kind.VERSION,
                    current.version().toString(),
                    "the oldest running nats-server version is now " + current.version() + " instead of "
                            + approved.version()));
        }
        if (current.strategy().technique() != null
                && current.strategy().technique() != approved.strategy().technique()) {
            differences.add(new Difference(
                    Kind.TECHNIQUE,
                    String.valueOf(current.strategy().technique()),
                    "the quorum would now be restored with another technique: "
                            + current.strategy().reason()));
        }
        compareLosses(approved, current, snapshot, differences);
        compareSteps(approved, current, snapshot, differences);
        return differences;
    }

    private static void compareLosses(
            Plan approved, Plan current, ClusterSnapshot snapshot, List<Difference> differences) {
        Map<String, LossEntry> before = lossesByStream(approved);
        Map<String, LossEntry> after = lossesByStream(current);
        after.forEach((stream, entry) -> {
            LossEntry old = before.get(stream);
            if (old == null) {
                differences.add(new Difference(
                        Kind.NEW_LOSS, stream, "stream " + Messages.quote(stream) + " is now affected by the failure"));
            } else if (old.impact() != entry.impact()
                    || !new TreeSet<>(old.survivors()).equals(new TreeSet<>(entry.survivors()))) {
                differences.add(new Difference(
                        Kind.OTHER_SURVIVORS,
                        stream,
                        "the surviving replicas of stream " + Messages.quote(stream) + " are now on "
                                + Messages.quoteAll(entry.survivors()) + " instead of "
                                + Messages.quoteAll(old.survivors())));
            }
        });
        before.keySet().stream()
                .filter(s -> !after.containsKey(s))
                // A stream without a replica is listed only while some server still claims to be the meta leader.
                .filter(s -> !Objects.requireNonNull(before.get(s)).survivors().isEmpty()
                        && !wasMovedManually(approved, s, snapshot))
                .forEach(s -> differences.add(new Difference(
                        Kind.LOSS_GONE, s, "stream " + Messages.quote(s) + " is no longer affected by the failure")));
    }

    /** Returns whether the operator has manually done all steps that change a stream. */
    private static boolean wasMovedManually(Plan approved, String stream, ClusterSnapshot snapshot) {
        List<Step> steps = approved.steps().stream()
                .filter(s -> !s.action().is(WAITS))
                .filter(s -> Optional.ofNullable(s.action().stream())
                        .filter(id -> stream.equals(StreamPath.of(id.account(), id.name())))
                        .isPresent())
                .toList();
        return !steps.isEmpty() && steps.stream().allMatch(s -> isAlreadyDone(s, snapshot));
    }

    /** Returns whether a step's postconditions hold. A step that changes only hosts never makes a plan stale. */
    private static boolean isAlreadyDone(@Nullable Step step, ClusterSnapshot snapshot) {
        return step != null
                && (step.action().changesOnlyHosts()
                        || (!step.after().isEmpty() && step.after().stream().allMatch(c -> c.holds(snapshot))));
    }

    private static Map<String, LossEntry> lossesByStream(Plan plan) {
        var losses = new LinkedHashMap<String, LossEntry>();
        plan.losses().stream()
                .filter(l -> !l.impact().isReducedRedundancy() && l.deleted() == null)
                .filter(l -> l.impact() != LossEntry.Impact.SINGLE_UNSAVED)
                .forEach(l -> losses.put(StreamPath.of(l.account(), l.stream()), l));
        return losses;
    }

    private static void compareSteps(
            Plan approved, Plan current, ClusterSnapshot snapshot, List<Difference> differences) {
        Map<String, Step> before = stepsById(approved);
        Map<String, Step> after = stepsById(current);
        after.forEach((id, step) -> {
            Step old = before.get(id);
            if (RecordedValues.isEdit(step)) {
                compareEdits(old, step, differences);
            } else if (old == null) {
                differences.add(
                        new Difference(Kind.NEW_STEP, id, "a new step is needed: " + StepLabels.idAndTitle(step)));
            } else if (!includes(old.action(), step.action())) {
                differences.add(
                        new Difference(Kind.OTHER_ACTION, id, "step " + StepLabels.idAndTitle(old) + " has changed"));
            } else if (old.risk() != step.risk()) {
                differences.add(riskChange(old, step));
            }
        });
        before.keySet().stream()
                .filter(id -> !after.containsKey(id))
                .filter(id -> !isAlreadyDone(before.get(id), snapshot))
                .filter(id -> !Objects.requireNonNull(before.get(id)).action().liftsBan())
                .forEach(id -> differences.add(
                        new Difference(Kind.STEP_GONE, id, "step " + Messages.quote(id) + " is no longer needed")));
        if (differences.isEmpty()) {
            var order = before.keySet().stream().filter(after::containsKey).iterator();
            after.keySet().stream()
                    .filter(id -> !id.equals(order.next()))
                    .findFirst()
                    .ifPresent(id -> differences.add(new Difference(
                            Kind.STEP_ORDER, id, "step " + Messages.quote(id) + " must now run earlier")));
        }
    }

    /**
     * An edit that has less to do than the approved one is not stale: some of its values are at their target already.
     */
    private static void compareEdits(@Nullable Step approved, Step current, List<Difference> differences) {
        List<String> unplanned = RecordedValues.findUnapprovedChanges(current, approved).stream()
                .map(StreamSettingChange::describeOldValue)
                .toList();
        if (!unplanned.isEmpty()) {
            String stream = Objects.requireNonNull(current.action().stream()).path();
            differences.add(new Difference(
                    Kind.STREAM_SETTINGS,
                    stream,
                    "in stream " + Messages.quote(stream) + ", " + String.join(", ", unplanned)
                            + ", which the plan does not expect"));
        } else if (approved != null && current.risk().compareTo(approved.risk()) > 0) {
            differences.add(riskChange(approved, current));
        }
    }

    /** The groups of a ban stop being young within a minute. Banning them all the same does no harm. */
    private static boolean includes(Action approved, Action current) {
        return approved.withoutBans().equals(current.withoutBans())
                && approved.campaignBan()
                        .orElse(List.of())
                        .containsAll(current.campaignBan().orElse(List.of()));
    }

    private static Difference riskChange(Step approved, Step current) {
        return new Difference(
                Kind.RISK,
                current.id().text(),
                "step " + StepLabels.idAndTitle(current) + " is now " + riskName(current) + " instead of "
                        + riskName(approved));
    }

    private static String riskName(Step step) {
        return step.risk().name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Step> stepsById(Plan plan) {
        var steps = new LinkedHashMap<String, Step>();
        plan.steps().stream()
                .filter(s -> s.action().stream() == null || !s.action().is(WAITS))
                .filter(s -> !plan.scenario().onlyRebalances() && !s.action().is(Trait.ONLY_REBALANCES))
                .forEach(s -> steps.put(s.id().text(), s));
        return steps;
    }
}
