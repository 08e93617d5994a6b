package io.stretchc.cluster.status.report;

import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.status.Instruction;
import io.stretchc.cluster.status.NextStep;
import java.util.Optional;

/** The remedy for volumes that store backups and old stores can fill. */
public final class StoreAdvice {
    private StoreAdvice() {}

    /** Returns the step that plans their deletion; empty if no volume is at risk, or no plan can free it. */
    public static Optional<NextStep> findNextStep(StoreInventory inventory, String clusterArguments) {
        return inventory
                .findPruneArgument()
                .map(servers -> NextStep.run(
                        NextStep.Kind.MANUAL,
                        "Salvage what you need from the store backups and old stores, then plan their deletion:",
                        Instruction.Stretchc.plan("--prune", servers).withOutputFile("prune.yaml"),
                        clusterArguments));
    }
}
