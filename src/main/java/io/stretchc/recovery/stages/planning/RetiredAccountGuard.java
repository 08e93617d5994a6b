package io.stretchc.recovery.stages.planning;

import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Keeps every stage from giving a server a configuration in which it would not serve streams that have yet to move. */
record RetiredAccountGuard(FormerAccounts accounts) {
    /** Returns the stages before the first that would. */
    StageSequence applyTo(StageSequence sequence) {
        List<String> retired = accounts.findRetired();
        if (retired.isEmpty()) {
            return sequence;
        }
        List<Stage> stages = sequence.stages();
        boolean movesStreams = stages.stream().anyMatch(stage -> stage.replacement() != null);
        for (int index = 0; index < stages.size() && stages.get(index).replacement() == null; index++) {
            Plan plan = stages.get(index).plan();
            if (plan == null || !has(plan, Trait.NEEDS_DRIVER)) {
                continue;
            }
            Optional<Refusal> refusal = findRefusal(plan, retired);
            if (refusal.isPresent()) {
                return new StageSequence(stages.subList(0, index), new PlanResult.Refused(List.of(refusal.get())));
            }
            if (!movesStreams) {
                return new StageSequence(
                        stages.subList(0, index),
                        Objects.requireNonNullElse(sequence.refusal(), StageSequence.UNFORESEEABLE));
            }
        }
        return sequence;
    }

    private Optional<Refusal> findRefusal(Plan plan, List<String> retired) {
        if (accounts.retiresGlobal() && (has(plan, Trait.STARTS_SERVER) || has(plan, Trait.RESTARTS_SERVER))) {
            return Optional.of(FormerAccounts.RESTART_BESIDE_GLOBAL);
        }
        IntermediateConfiguration configuration = plan.topology().intermediate();
        List<String> kept = configuration == null ? List.of() : configuration.formerAccounts();
        return retired.stream()
                .filter(account -> accounts.findKept().contains(account) && !kept.contains(account))
                .findFirst()
                .map(FormerAccounts::refuseEarlyRemoval);
    }

    private static boolean has(Plan plan, Trait trait) {
        return plan.steps().stream().anyMatch(step -> step.action().is(trait));
    }
}
