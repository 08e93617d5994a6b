package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import java.util.List;
import java.util.Optional;

/** Finds the changes of servers that {@code plan} refuses to combine with moving the last streams out of an account. */
record RetiredAccountChanges(TopologyComparison comparison, ResolvedTopology before, ResolvedTopology after) {
    /**
     * Returns the refusal.
     *
     * @param stages those before the streams move
     * @param servers the whole change
     */
    Optional<Refusal> findRefusal(
            FormerAccounts accounts, List<IntermediateStages.Stage> stages, List<ServerChange> servers) {
        boolean upgrades = servers.stream().anyMatch(change -> change.changesSetting("server_version"));
        if (accounts.retiresGlobal() && (upgrades || startsServers(stages))) {
            return Optional.of(FormerAccounts.RESTART_BESIDE_GLOBAL);
        }
        return accounts.findRetired().stream()
                .filter(account -> upgrades)
                .findFirst()
                .map(FormerAccounts::refuseEarlyRemoval);
    }

    private boolean startsServers(List<IntermediateStages.Stage> stages) {
        List<ResolvedTopology> way = stages.isEmpty()
                ? List.of(after)
                : stages.stream()
                        .map(stage -> stage.configuration().applyTo(after))
                        .toList();
        ResolvedTopology running = before;
        for (ResolvedTopology next : way) {
            if (IntermediateStages.changesBetween(comparison, running, next).stream()
                    .anyMatch(change ->
                            change.effect() != Effect.GONE && change.effect().compareTo(Effect.RELOAD) > 0)) {
                return true;
            }
            running = next;
        }
        return false;
    }
}
