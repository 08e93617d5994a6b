package io.stretchc.change.baseline;

import io.stretchc.change.diff.ClusterChanges;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.StreamsAtRisk;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.Warning;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why the servers of a running cluster cannot take a change. */
record ChangeRefusals(TopologyComparison comparison, ClusterSnapshot snapshot, ResolvedTopology target) {
    /**
     * Returns the refusals of the most serious kind.
     *
     * @param ofRoutes the changes of the routes that no stage makes possible
     * @param former the accounts that streams leave; empty if the plan has no stages that move them
     */
    List<Refusal> find(List<ServerChange> changes, List<Warning> ofRoutes, Optional<FormerAccounts> former) {
        List<Warning> reassigned = ClusterChanges.findReassignedServers(snapshot, target);
        if (!reassigned.isEmpty()) {
            return reassigned.stream()
                    .map(warning -> new Refusal(Refusal.Reason.UNSUPPORTED_CHANGE, warning.text(), ""))
                    .toList();
        }
        List<Refusal> ofAccounts = former.map(FormerAccounts::findRefusals).orElse(List.of());
        if (!ofAccounts.isEmpty()) {
            return ofAccounts;
        }
        List<String> emptied = former.map(FormerAccounts::findRetired).orElse(List.of());
        List<StreamsAtRisk> risks = StreamsAtRisk.of(comparison.effectsOn(target), snapshot, target, changes, emptied);
        if (!risks.isEmpty()) {
            return risks.stream()
                    .map(risk -> new Refusal(Refusal.Reason.UNSUPPORTED_CHANGE, risk.sentence(), risk.remedy()))
                    .toList();
        }
        var obstacles = new ArrayList<>(
                Stream.concat(ofRoutes.stream(), comparison.findEncryptionObstacles(changes, target).stream())
                        .map(Warning::text)
                        .toList());
        for (ServerChange change : changes) {
            change.sharesAddressWith()
                    .filter(other -> snapshot.server(other).isPresent())
                    .flatMap(other -> change.describeAddressConflict())
                    .ifPresent(obstacles::add);
        }
        return obstacles.stream()
                .map(obstacle -> new Refusal(Refusal.Reason.UNSUPPORTED_CHANGE, obstacle, ""))
                .toList();
    }
}
