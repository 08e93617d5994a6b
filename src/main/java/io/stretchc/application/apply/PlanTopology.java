package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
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
    private final boolean isResumed;
    private @Nullable Path foundFile;

    /**
     * Creates a search.
     *
     * @param isResumed whether an earlier run has begun the plan, which then continues even if the topology has changed
     */
    PlanTopology(Console console, ApplyOptions options, Plan plan, boolean isResumed) {
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.isResumed = isResumed;
    }

    LiveTopology find() throws ApplyFailure, CredentialsException {
        List<Path> candidates = candidateFiles();
        if (candidates.isEmpty()) {
            throw ApplyFailure.refused(
                    Reason.TOPOLOGY_NOT_FOUND, """
                    The topology `%s`, from which the plan was made, was not found. Name it with
                    `--topology`.""", plan.topology().file());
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
                    console.say("The topology has changed since the plan was made. This plan goes on with the copy "
                            + file + ".");
                }
                return withStandbys(topology).withFailureScope(plan.scenario().site());
            }
        }
        boolean isOtherCluster =
                last != null && !last.topology().backbone().name().equals(plan.cluster());
        throw ApplyFailure.refused(
                Reason.TOPOLOGY_CHANGED,
                """
                The topology `%s` is not the one that the plan was made from: it has changed since then%s. Name the right
                topology with `--topology`, or make the plan again%s""",
                candidates.get(0),
                isOtherCluster ? ", or it describes another cluster" : "",
                replanAdvice(candidates.get(0)));
    }

    /** Adds the derived standby servers of the plan, and gives them configurations; a lab compiles its own. */
    private LiveTopology withStandbys(LiveTopology topology) throws ApplyFailure {
        LiveTopology complete = topology.withStandbys(PlannedStandbys.of(plan, topology.topology()));
        if (complete.localCluster().isEmpty() && !options.dryRun()) {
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
        if (!plan.topology().hash().isEmpty() || !isResumed || !Files.isRegularFile(savedCopy())) {
            return plan.topology().hash();
        }
        return LiveTopology.load(savedCopy().toString(), console, options.connection())
                .hash();
    }

    /** Returns the command that creates the plan again, as the end of a sentence. */
    String replanAdvice(Path topology) {
        var arguments = new ArrayList<>(plan.scenario().words());
        Technique technique = plan.strategy().technique();
        if (technique != null && technique != Technique.bestOn(plan.version())) {
            arguments.addAll(List.of("--technique", technique.toString()));
        }
        if (options.backups() != null && plan.scenario().recovers()) {
            arguments.addAll(List.of("--backups", options.backups()));
        }
        arguments.add(topology.toString());
        return optionsToRepeat()
                + ":\n  stretchc plan "
                + arguments.stream().map(DisplayedArgument::quote).collect(Collectors.joining(" "))
                + options.connection().toArguments()
                + (options.file().equals("-") ? "" : " -o " + DisplayedArgument.quote(options.file()));
    }

    /** Reminds the operator of the options that the plan does not record. */
    private String optionsToRepeat() {
        if (plan.scenario().changesTopology()) {
            return ", with `--from` and `--restart` if you used them";
        }
        return plan.scenario().former().isEmpty() ? "" : ", with `--from` as before";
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
        if (file == null || options.file().equals("-") || (isResumed && Files.isRegularFile(copy))) {
            return;
        }
        try {
            AtomicFile.write(copy, Files.readString(file));
        } catch (IOException e) {
            console.say(
                    "The topology cannot be copied to " + copy + ". Do not change it before this plan is at its end.");
        }
    }

    private Path savedCopy() {
        return JournalFile.topologyCopyPath(options.file());
    }

    private List<Path> candidateFiles() throws CredentialsException {
        List<Path> files = new ArrayList<>(originalFiles());
        if (isResumed && Files.isRegularFile(savedCopy())) {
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
