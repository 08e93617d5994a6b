package io.stretchc.render.plan;

import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.EmptyLeaderRisk;
import io.stretchc.recovery.steps.NatsCommand;
import io.stretchc.recovery.steps.Step;
import java.util.Optional;

/** Decides what precedes a scale-up with an {@link EmptyLeaderRisk} that somebody makes by hand. A failover never stops for it. */
public record ManualScaleUp(Plan plan, Step step) {
    /** Returns whether the step is such a scale-up, of a stream that the plan lists as impossible to save. */
    public boolean isUnsaved() {
        return EmptyLeaderRisk.findBackupCommand(step, plan.version()).isPresent()
                && plan.losses().stream()
                        .anyMatch(loss -> loss.impact() == LossEntry.Impact.SINGLE_UNSAVED
                                && loss.id().equals(step.action().stream()));
    }

    /** Returns the command that saves the stream; empty if none is needed or possible. */
    public Optional<String> findBackupCommand() {
        return EmptyLeaderRisk.findBackupCommand(step, plan.version())
                .filter(command -> !isUnsaved() && !(plan.isFailover() && hasStoreBackup()));
    }

    private boolean hasStoreBackup() {
        return plan.steps().stream()
                .anyMatch(other -> !other.action().serversToCopy().isEmpty());
    }

    /** Returns the step with the commands that are shown for it. */
    public Step toShownStep() {
        if (isUnsaved() && !plan.isFailover()) {
            return EmptyLeaderRisk.withCommand(step, ScaleCommands.ONLY_BY_APPLY);
        }
        return findBackupCommand()
                .map(backup -> EmptyLeaderRisk.withCommand(
                        step, backup + (plan.isFailover() ? "; " : " && ") + step.command(NatsCommand.EDIT)))
                .orElse(step);
    }
}
