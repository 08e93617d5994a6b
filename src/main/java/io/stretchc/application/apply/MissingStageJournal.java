package io.stretchc.application.apply;

import io.stretchc.application.session.Comparisons;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.replace.planning.ReplacementPlanner;
import io.stretchc.recovery.stages.run.ObservedStages;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.Trait;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the cluster shows of an earlier run of a plan with stages, when there is no journal.
 *
 * @param passed the stages that must not run again
 * @param restart a stage that starts the server which that run has stopped
 */
record MissingStageJournal(List<Stage> passed, Optional<Stage> restart) {
    static final MissingStageJournal NOTHING = new MissingStageJournal(List.of(), Optional.empty());

    /** Observes the cluster only if a later stage works on servers. A failover must not wait for that. */
    static MissingStageJournal observe(ApplyRun.Context context, StagedPlan plan, Path topologyFile)
            throws QueryFault, CredentialsException {
        boolean hasLaterServerSteps = plan.stages().stream()
                .filter(Stage::isForecast)
                .flatMap(stage -> Objects.requireNonNull(stage.plan()).steps().stream())
                .anyMatch(step -> step.action().is(Trait.NEEDS_DRIVER));
        if (!hasLaterServerSteps || plan.plans().stream().anyMatch(Plan::isFailover)) {
            return NOTHING;
        }
        Console quiet = context.console().withoutMessages();
        Connection connection = context.options().connection();
        ClusterSnapshot snapshot;
        LiveTopology declared = LiveTopology.load(topologyFile.toString(), quiet, connection);
        try (var cluster = new ApplyCluster(connection, quiet, declared.topology(), context.lockHolder())) {
            snapshot = cluster.lookWithConfigurations();
        }
        Map<StepId, Set<ServerName>> configured = new HashMap<>();
        var observed = new ObservedStages(
                plan.stages(),
                snapshot,
                new ReplacementPlanner(declared.topology(), snapshot)
                        .findAll().stream()
                                .map(pending -> pending.replacement().stream())
                                .collect(Collectors.toSet()),
                (stage, server) -> configured
                        .computeIfAbsent(stage.id(), id -> findConfigured(quiet, stage, topologyFile, snapshot))
                        .contains(server));
        return new MissingStageJournal(observed.findPassed(), observed.findInterruptedRestart());
    }

    private static Set<ServerName> findConfigured(
            Console console, Stage stage, Path topologyFile, ClusterSnapshot snapshot) {
        IntermediateConfiguration intermediate =
                Objects.requireNonNull(stage.plan()).topology().intermediate();
        Console ofStage = intermediate == null ? console : console.withIntermediate(intermediate);
        ResolvedTopology topology = LiveTopology.load(topologyFile.toString(), ofStage)
                .withCurrentNames(snapshot)
                .topology();
        return LiveMatch.of(Comparisons.of(ofStage), snapshot, topology).entrySet().stream()
                .filter(match -> match.getValue().isProven())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    boolean showsEarlierRun() {
        return !equals(NOTHING);
    }
}
