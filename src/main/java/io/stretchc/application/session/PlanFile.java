package io.stretchc.application.session;

import io.stretchc.codec.FileLimits;
import io.stretchc.codec.FormatException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.InputKind;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.Plan;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads plan files. */
public final class PlanFile {
    private PlanFile() {}

    /** Returns a name for one run of a plan, for use in file names: {@code 2026-12-18T03.45.10Z-3f2a9c1d07be}. */
    public static String runName(Instant at, String id) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '.') + "-" + Plan.shortId(id);
    }

    /**
     * Lists where the topology of a plan may be: in the working directory or beside the plan, or in {@code topologies/}
     * below either.
     *
     * @param file the plan file; {@code -} for standard input
     */
    public static List<Path> topologyCandidates(Plan plan, String file) {
        return topologyCandidates(plan.topology(), file);
    }

    /** Does the same for any kind of plan. */
    public static List<Path> topologyCandidates(Plan.Source topology, String file) {
        String name = topology.file();
        if (name.equals("-")) {
            return List.of();
        }
        Path planDirectory =
                file.equals("-") ? null : Path.of(file).toAbsolutePath().getParent();
        return Stream.of(Path.of(""), planDirectory)
                .filter(Objects::nonNull)
                .flatMap(d -> Stream.of(d.resolve(name), d.resolve("topologies").resolve(name)))
                .toList();
    }

    /** Finds the topology that a plan was created from; empty if it is missing or has changed. */
    public static Optional<ResolvedTopology> findTopology(Plan plan, String file, Console console) {
        return topologyCandidates(plan, file).stream()
                .filter(Files::isRegularFile)
                .map(p -> TopologyLoader.load(console, p.toString(), null).checked())
                .filter(c -> !c.failed() && c.hash().equals(plan.topology().hash()))
                .flatMap(c -> Stream.ofNullable(c.topology()))
                .findFirst();
    }

    /** Reads a plan. An unusable file ends the command. */
    public static PlanCodec.Reading.Good read(String file, Console console) {
        PlanCodec.Reading reading;
        try (InputStream in =
                file.equals("-") ? console.in() : InputFile.open(InputFile.path(file), FileLimits.MAX_BYTES)) {
            reading = new PlanCodec().read(in, FileLimits.MAX_BYTES);
        } catch (IOException e) {
            throw new CommandExitException(
                    ExitCode.INVALID,
                    "cannot read plan " + Messages.quote(file) + ": " + e.getMessage()
                            + "\n\nTo create a plan, run `stretchc plan TOPOLOGY -o FILE`.");
        }
        if (!(reading instanceof PlanCodec.Reading.Good)) {
            FileArgument.rejectOtherKind(file, InputKind.PLAN);
        }
        if (reading instanceof PlanCodec.Reading.Bad bad) {
            throw new CommandExitException(
                    ExitCode.INVALID, "cannot read plan " + Messages.quote(file) + "\n\n" + bad.reason());
        }
        if (reading instanceof PlanCodec.Reading.OtherFormat other) {
            throw new CommandExitException(
                    ExitCode.REFUSED, "cannot read plan " + Messages.quote(file) + "\n\n" + other.reason());
        }
        return (PlanCodec.Reading.Good) reading;
    }

    /** Reads a plan with stages. Returns empty for any other file, which {@link #read} can still read. */
    public static Optional<StagedPlanCodec.Saved> findStaged(String file, Console console) {
        try {
            if (file.equals("-")) {
                return console.in().markSupported() ? readIfStaged(console.in()) : Optional.empty();
            }
            return new File(file).isFile() ? readIfStaged(Path.of(file)) : Optional.empty();
        } catch (FormatException e) {
            throw new CommandExitException(ExitCode.INVALID, Messages.format("""
                    cannot read plan `%s`

                    The file is not a valid plan: %s. Create a new plan with `stretchc plan`.""", file, e.getMessage()));
        } catch (IOException e) {
            return Optional.empty(); // The next attempt to read the file reports this.
        }
    }

    private static Optional<StagedPlanCodec.Saved> readIfStaged(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(InputFile.open(file))) {
            return readIfStaged(in);
        }
    }

    private static Optional<StagedPlanCodec.Saved> readIfStaged(InputStream in) throws IOException {
        return StagedPlanCodec.isAtStartOf(in)
                ? Optional.of(StagedPlanCodec.read(in, FileLimits.MAX_BYTES))
                : Optional.empty();
    }

    /** Returns the default name of the journal of a plan file. */
    public static String journalPath(String planFile) {
        return planFile + ".journal.jsonl";
    }

    /** Returns the id of the plan in a file; empty if the file is missing or is not a valid plan. */
    static Optional<String> findId(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (InputStream in = new BufferedInputStream(InputFile.open(file))) {
            if (StagedPlanCodec.isAtStartOf(in)) {
                return findIdOfStages(in);
            }
            return new PlanCodec().read(in, FileLimits.MAX_BYTES) instanceof PlanCodec.Reading.Good good
                    ? Optional.of(good.id())
                    : Optional.empty();
        }
    }

    private static Optional<String> findIdOfStages(InputStream in) throws IOException {
        try {
            return Optional.of(StagedPlanCodec.read(in, FileLimits.MAX_BYTES).id());
        } catch (FormatException e) {
            return Optional.empty();
        }
    }
}
