package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.TopologyFiles;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topology that a plan was created from, by its name and hash. It searches the file that {@code --topology}
 * names, or else the working directory, the plan's directory, {@code topologies/} in both, and the file that the lab
 * was created from. A resumed plan can also use the copy that its first run saved.
 */
public final class PlanTopology {
    private static final Logger LOG = LoggerFactory.getLogger(PlanTopology.class);

    private final Console console;
    private final ApplyOptions options;
    private final Plan.Source source;
    private final String cluster;
    private final BooleanSupplier hasBegun;
    private @Nullable Path foundFile;

    /** A topology that may be that of the plan. */
    public record Candidate<T>(T topology, String cluster, String hash) {}

    /** Reads a file as the kind of topology that the plan needs. */
    public interface Reader<T> {
        /** Returns empty if the file has another kind. */
        Optional<Candidate<T>> read(Path file) throws CredentialsException;
    }

    /**
     * Creates a search.
     *
     * @param hasBegun whether an earlier run may have made changes; the plan then continues even if the topology has changed
     */
    public PlanTopology(
            Console console, ApplyOptions options, Plan.Source source, String cluster, BooleanSupplier hasBegun) {
        this.console = console;
        this.options = options;
        this.source = source;
        this.cluster = cluster;
        this.hasBegun = hasBegun;
    }

    /**
     * Finds the topology, or refuses.
     *
     * @param replanCommand formats the command that creates the plan again from a file, on a line of its own
     */
    public <T> T find(Reader<T> reader, Function<Path, String> replanCommand)
            throws ApplyFailure, CredentialsException {
        List<Path> candidates = candidateFiles();
        if (candidates.isEmpty()) {
            throw ApplyFailure.refused(Reason.TOPOLOGY_NOT_FOUND, """
                    cannot find the topology `%s`, from which the plan was created

                    Pass its path with `--topology`.""", source.file());
        }
        String lastCluster = cluster;
        for (Path file : candidates) {
            Candidate<T> candidate = reader.read(file).orElse(null);
            if (candidate == null) {
                continue;
            }
            lastCluster = candidate.cluster();
            boolean matches = candidate.hash().equals(source.hash());
            LOG.debug("Topology {} {} the plan", file, matches ? "matches" : "does not match");
            if (matches) {
                foundFile = file;
                if (file.equals(savedCopy())) {
                    console.say("The topology has changed since the plan was created. Resuming with the saved copy "
                            + file + ".");
                }
                return candidate.topology();
            }
        }
        if (!lastCluster.equals(cluster)) {
            throw ApplyFailure.refused(Reason.TOPOLOGY_CHANGED, """
                    the topology `%s` does not describe cluster `%s`

                    Pass the topology that the plan was created from with `--topology`.""", candidates.get(0), cluster);
        }
        throw ApplyFailure.refused(
                Reason.TOPOLOGY_CHANGED, """
                    the plan is stale: the topology `%s` has changed since it was created

                    Pass the original topology with `--topology`, or create a new plan.%s""", candidates.get(0), replanCommand.apply(candidates.get(0)));
    }

    /** The file in which the topology was found. */
    public Path file() {
        return Objects.requireNonNull(foundFile);
    }

    /**
     * Saves a copy of the topology beside the plan, since {@code status} may advise changing it before the plan is
     * complete.
     */
    void saveCopy() {
        Path file = foundFile;
        Path copy = savedCopy();
        if (file == null || options.file().equals("-") || (hasBegun.getAsBoolean() && Files.isRegularFile(copy))) {
            return;
        }
        try {
            Optional<String> text =
                    TopologyFiles.read(file.toString(), console.in()).toSingleText();
            AtomicFile.write(copy, text.orElseThrow(() -> new IOException("cannot read " + file)));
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
        if (hasBegun.getAsBoolean() && Files.isRegularFile(savedCopy())) {
            files.add(savedCopy());
        }
        return files;
    }

    private List<Path> originalFiles() throws CredentialsException {
        if (options.topology() != null) {
            return List.of(Path.of(options.topology()));
        }
        if (source.file().equals("-")) {
            return List.of();
        }
        var files = new ArrayList<>(PlanFile.topologyCandidates(source, options.file()));
        options.connection().findDefaultLocalCluster(console).ifPresent(lab -> files.add(lab.topologyFile()));
        return files.stream().filter(Files::isRegularFile).distinct().toList();
    }
}
