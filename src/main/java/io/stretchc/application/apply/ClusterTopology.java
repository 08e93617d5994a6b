package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.PlanGoal;
import java.nio.file.Path;
import java.util.Optional;

/** Loads the topology of a plan for one cluster, with the standby servers that the plan derives. */
final class ClusterTopology {
    private final Console console;
    private final ApplyOptions options;
    private final Plan plan;
    private final Progress progress;
    private final PlanTopology source;

    /**
     * Creates a search.
     *
     * @param progress that of earlier runs; a plan that has begun continues even if the topology has changed
     */
    ClusterTopology(Console console, ApplyOptions options, Plan plan, Progress progress) {
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.progress = progress;
        this.source = new PlanTopology(console, options, plan.topology(), plan.cluster(), progress::hasAnyCall);
    }

    PlanTopology source() {
        return source;
    }

    LiveTopology find() throws ApplyFailure, CredentialsException {
        LiveTopology topology =
                source.find(this::read, file -> new ReplanCommand(options, plan, file, progress).forSameGoal());
        return withStandbys(topology.withGenerationsOf(plan.topology().laterNames()))
                .withFailureScope(PlanGoal.of(plan).failureScope());
    }

    private Optional<PlanTopology.Candidate<LiveTopology>> read(Path file) throws CredentialsException {
        LiveTopology topology = LiveTopology.load(file.toString(), console, options.connection());
        return Optional.of(new PlanTopology.Candidate<>(
                topology, topology.topology().backbone().name(), topology.hash()));
    }

    /** Adds the derived standby servers of the plan, and gives them configurations; a lab and a driver with hosts compile their own. */
    private LiveTopology withStandbys(LiveTopology topology) throws ApplyFailure {
        LiveTopology complete = topology.withStandbys(PlannedStandbys.of(plan, topology.topology()));
        if (complete.localCluster().isEmpty() && !LiveHosts.areUsedBy(complete) && !options.dryRun()) {
            PlannedStandbys.writeConfigurations(complete.topology().backbone(), Path.of(options.out()), console);
        }
        return complete;
    }
}
