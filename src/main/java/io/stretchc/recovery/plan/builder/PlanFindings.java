package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a planner tells the operator besides the steps: refusals, warnings, the loss report and tasks for
 * account owners.
 */
public final class PlanFindings {
    private final List<Refusal> refusals = new ArrayList<>();
    private final List<PlanWarning> warnings = new ArrayList<>();
    private final List<LossEntry> losses = new ArrayList<>();
    private final List<ConsumerLoss> consumerLosses = new ArrayList<>();
    private final Map<String, List<OwnerTask>> tasksByAccount = new TreeMap<>();

    /** Adds a reason why there is no plan, from a template as in {@link Refusal#of}. It does not stop the caller. */
    @FormatMethod
    public void refuse(Reason reason, @FormatString String template, @Nullable Object... values) {
        addRefusal(Refusal.of(reason, template, values));
    }

    public void addRefusal(Refusal refusal) {
        refusals.add(refusal);
    }

    public boolean hasRefusals() {
        return !refusals.isEmpty();
    }

    public void warn(PlanWarning warning) {
        warnings.add(warning);
    }

    public void addLoss(LossEntry loss) {
        losses.add(loss);
    }

    /** Puts sentences before the reason of a stream's entry in the loss report. */
    public void addRisk(StreamId stream, String risk) {
        losses.replaceAll(loss -> loss.id().equals(stream) ? loss.withReason(risk + " " + loss.reason()) : loss);
    }

    public void addLoss(ConsumerLoss loss) {
        consumerLosses.add(loss);
    }

    /** Leaves a stream to the owner of its account. The reason is the same for all streams with the same cause. */
    public void leaveToOwner(StreamId stream, OwnerTask.State state, String reason, List<String> commands) {
        tasksByAccount
                .computeIfAbsent(stream.account(), account -> new ArrayList<>())
                .add(new OwnerTask(stream.name(), state, reason, commands));
    }

    /** Returns the tasks for the owner of an account, the worst first. */
    List<OwnerTask> tasksOf(String account) {
        return tasksByAccount.getOrDefault(account, List.of()).stream()
                .sorted(OwnerTask.WORST_FIRST)
                .toList();
    }

    boolean isLeftToOwner(StreamId stream) {
        return tasksByAccount.getOrDefault(stream.account(), List.of()).stream()
                .anyMatch(task -> task.stream().equals(stream.name()) && task.state() != OwnerTask.State.MISPLACED);
    }

    Set<String> accountsWithTasks() {
        return Collections.unmodifiableSet(tasksByAccount.keySet());
    }

    List<Refusal> refusals() {
        return List.copyOf(refusals);
    }

    List<PlanWarning> warnings() {
        return List.copyOf(warnings);
    }

    List<ConsumerLoss> consumerLosses() {
        return List.copyOf(consumerLosses);
    }

    List<LossEntry> losses() {
        return List.copyOf(losses);
    }
}
