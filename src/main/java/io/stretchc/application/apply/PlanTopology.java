package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.PlanFile;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.PlanGoal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topology that a plan was created from, by its name and hash. It searches the file that {@code --topology}
 * names, or else the working directory, the plan's directory, {@code topologies/} in both, and the file that the lab
 * was created from. A resumed plan can also use the copy that its first run saved.
 */
final class PlanTopology {
    private static final Logger LOG = LoggerFactory.getLogger(PlanTopology.class);
    private final Console console;
    private final ApplyOptions options;
    private final Plan plan;
    private final Progress progress;
    private @Nullable Path foundFile;

    /**
     * Creates a search.
     *
     * @param progress that of earlier runs; a plan that has begun continues even if the topology has changed
     */
    PlanTopology(Console console, ApplyOptions options, Plan plan, Progress progress) {
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.progress = progress;
    }

    LiveTopology find() throws ApplyFailure, CredentialsException {
        List<Path> candidates = candidateFiles();
        if (candidates.isEmpty()) {
            throw ApplyFailure.refused(
                    Reason.TOPOLOGY_NOT_FOUND, """
                    cannot find the topology `%s`, from which the plan was created

                    Pass its path with `--topology`.""", plan.topology().file());
        }
        String expectedHash = expectedHash();
        LiveTopology last = null;
        for (Path file : candidates) {
            LiveTopology topology = LiveTopology.load(file.toString(), console, options.connection());
            last = topology;
            boolean matches = expectedHash.isEmpty()
                    ? topology.topology().backbone().name().equals(plan.cluster())
                    : topology.hash().equals(expectedHash);
            LOG.debug("Topology {} {} the plan", file, matches ? "matches" : "does not match");
            if (matches) {
                foundFile = file;
                if (file.equals(savedCopy())) {
                    console.say("The topology has changed since the plan was created. Resuming with the saved copy "
                            + file + ".");
                }
                return withStandbys(topology).withFailureScope(PlanGoal.of(plan).failureScope());
            }
        }
        if (last != null && !last.topology().backbone().name().equals(plan.cluster())) {
            throw ApplyFailure.refused(Reason.TOPOLOGY_CHANGED, """
                    the topology `%s` does not describe cluster `%s`

                    Pass the topology that the plan was created from with `--topology`.""", candidates.get(0), plan.cluster());
        }
        throw ApplyFailure.refused(
                Reason.TOPOLOGY_CHANGED,
                """
                    the plan is stale: the topology `%s` has changed since it was created

                    Pass the original topology with `--topology`, or create a new plan.%s""",
                candidates.get(0),
                new ReplanCommand(options, plan, candidates.get(0), progress).forSameGoal());
    }

    /** Adds the derived standby servers of the plan, and gives them configurations; a lab and a driver with hosts compile their own. */
    private LiveTopology withStandbys(LiveTopology topology) throws ApplyFailure {
        LiveTopology complete = topology.withStandbys(PlannedStandbys.of(plan, topology.topology()));
        if (complete.localCluster().isEmpty() && !LiveHosts.areUsedBy(complete) && !options.dryRun()) {
            PlannedStandbys.writeConfigurations(complete.topology().backbone(), Path.of(options.out()), console);
        }
        return complete;
    }

    /**
     * Returns the hash of the topology that the plan was created from. Plans of format 1 have none, so this is empty
     * until a copy is saved beside the plan. The cluster name decides then, which is safe because a plan that has not
     * begun is created again and compared.
     */
    private String expectedHash() throws CredentialsException {
        if (!plan.topology().hash().isEmpty() || !progress.hasAnyCall() || !Files.isRegularFile(savedCopy())) {
            return plan.topology().hash();
        }
        return LiveTopology.load(savedCopy().toString(), console, options.connection())
                .hash();
    }

    /** The file in which the topology was found. */
    Path file() {
        return Objects.requireNonNull(foundFile);
    }

    /**
     * Saves a copy of the topology beside the plan, since {@code status} may advise changing it before the plan is
     * complete.
     */
    void saveCopy() {
        Path file = foundFile;
        Path copy = savedCopy();
        if (file == null || options.file().equals("-") || (progress.hasAnyCall() && Files.isRegularFile(copy))) {
            return;
        }
        try {
            AtomicFile.write(copy, Files.readString(file));
        } catch (IOException e) {
            console.say("Warning: cannot copy the topology to " + copy
                    + ". Do not edit it until this plan is fully applied.");
        }
    }

    private Path savedCopy() {
        return JournalFile.topologyCopyPath(options.file());
    }

    private List<Path> candidateFiles() throws CredentialsException {
        List<Path> files = new ArrayList<>(originalFiles());
        if (progress.hasAnyCall() && Files.isRegularFile(savedCopy())) {
            files.add(savedCopy());
        }
        return files;
    }

    private List<Path> originalFiles() throws CredentialsException {
        if (options.topology() != null) {
            return List.of(Path.of(options.topology()));
        }
        if (plan.topology().file().equals("-")) {
            return List.of();
        }
        var files = new ArrayList<>(PlanFile.topologyCandidates(plan, options.file()));
        options.connection().findDefaultLocalCluster(console).ifPresent(lab -> files.add(lab.topologyFile()));
        return files.stream().filter(Files::isRegularFile).distinct().toList();
    }
}
