package io.stretchc.render;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StepId;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A plan together with what its renderers need besides it.
 *
 * @param id the hash of the plan's content, to which approvals are bound
 * @param file the name of the plan file; empty if the plan was not saved
 * @param topology the topology that the plan was made from, or null if it is not available
 * @param states the state of each step in a run, or null to show the plan without a run. A step that is missing from
 *     the map has not started
 */
public record PlanView(
        Plan plan,
        String id,
        String file,
        @Nullable ResolvedTopology topology,
        @Nullable SortedMap<StepId, StepState> states) {
    /** Creates a view of the plan alone, without a topology or a run. */
    public PlanView(Plan plan, String id, String file) {
        this(plan, id, file, null, null);
    }

    /** Returns a view that also shows the progress of a run. */
    public PlanView with(Map<StepId, StepState> runStates) {
        return new PlanView(plan, id, file, topology, new TreeMap<>(runStates));
    }

    /** Returns a view that also knows the topology, so that diagrams can place every server in its site. */
    public PlanView from(ResolvedTopology source) {
        return new PlanView(plan, id, file, source, states);
    }

    /** Returns the command that applies the plan, with the approvals that it needs. */
    public String applyCommand() {
        var command = new StringBuilder("stretchc apply " + ShellWord.quote(file));
        command.append(plan.needsApprovalById() ? " --approve " + Plan.shortId(id) : " --yes");
        if (plan.allows(ApprovalLimits.Allowance.CONFIRMED_EMPTY_STORES)) {
            command.append(" --stores-empty");
        }
        if (plan.allows(ApprovalLimits.Allowance.CONFIRMED_STORE_BACKUPS)) {
            command.append(" --copies-made");
        }
        plan.sitesToAttest().forEach(site -> command.append(" --attest-lost " + ShellWord.quote(site.text())));
        if (!plan.sitesToAttest().isEmpty()) {
            command.append(" --reason \"...\"");
        }
        return command.toString();
    }

    /** Returns the command for a terminal, where {@code apply} asks for the approvals unless it reads standard input. */
    String interactiveApplyCommand() {
        return file.equals("-") ? applyCommand() : "stretchc apply " + ShellWord.quote(file);
    }

    /** Returns the state of a step, or null if the view shows no run. */
    public @Nullable StepState stateOf(StepId step) {
        return states == null ? null : states.getOrDefault(step, StepState.TO_DO);
    }

    /** Returns the command that shows every step of the plan. */
    public String detailsCommand() {
        return "stretchc show " + ShellWord.quote(file) + " --details";
    }
}
