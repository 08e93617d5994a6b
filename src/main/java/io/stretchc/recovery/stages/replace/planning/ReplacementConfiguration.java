package io.stretchc.recovery.stages.replace.planning;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementRules;
import java.util.List;
import java.util.Optional;

/**
 * What the servers run while streams are replaced: their declared configurations, which may make room for the copies, with the
 * streams hidden that clients must not use meanwhile, and with the accounts that streams have yet to leave.
 */
public final class ReplacementConfiguration {
    private final ResolvedTopology topology;
    private final List<PendingReplacement> replacements;
    private final FormerAccounts formerAccounts;
    private final boolean arePossible;

    public ReplacementConfiguration(ResolvedTopology topology, ClusterSnapshot snapshot) {
        this.topology = topology;
        replacements = new ReplacementPlanner(topology, snapshot).findAll();
        formerAccounts = FormerAccounts.of(topology, snapshot.streams(), replacements);
        arePossible = replacements.stream()
                .allMatch(pending -> new ReplacementRules(
                                topology,
                                snapshot.streams(),
                                snapshot.oldestVersion().orElseThrow())
                        .findRefusal(pending)
                        .isEmpty());
    }

    /** Returns whether streams must be replaced, and no configuration of a stream prevents that. */
    public boolean areDue() {
        return !replacements.isEmpty() && arePossible;
    }

    /** Returns whether they are due, and need another configuration than the declared one. */
    public boolean areIntermediate() {
        return areDue() && find().isPresent();
    }

    /** Returns how it differs from the topology; empty if it does not. */
    public Optional<IntermediateConfiguration> find() {
        return Optional.of(IntermediateConfiguration.hiding(replacements.stream()
                                .flatMap(pending -> pending.replacement().hiddenStreams().stream())
                                .toList())
                        .keeping(formerAccounts.findKept()))
                .filter(configuration -> !configuration.equals(IntermediateConfiguration.NONE));
    }

    /** Returns whether no run has begun a replacement, so that clients may still use all streams. */
    public boolean areUntouched() {
        return replacements.stream().allMatch(PendingReplacement::isUntouched);
    }

    /** Returns how it differs from the topology while no stream is hidden yet. */
    public Optional<IntermediateConfiguration> findVisible() {
        return Optional.of(IntermediateConfiguration.NONE.keeping(formerAccounts.findKept()))
                .filter(configuration -> !configuration.equals(IntermediateConfiguration.NONE));
    }

    /** Returns why the streams cannot be replaced even with it, so that no server gets it in vain. */
    public Optional<PlanResult> findRefusalAfter(Forecast configured) {
        var planner = new ReplacementPlanner(topology, configured.input().snapshot());
        List<Refusal> refusals = planner.findAll().stream()
                .flatMap(pending -> planner.findRefusal(pending).stream())
                .toList();
        return refusals.isEmpty() ? Optional.empty() : Optional.of(new PlanResult.Refused(refusals));
    }
}
