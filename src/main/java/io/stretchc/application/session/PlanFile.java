package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.system.InputFile;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads plan files. */
public final class PlanFile {
    /** The greatest size of a plan file; a plan for 10,000 streams takes some 30 MB. */
    private static final int LIMIT = 512 * 1024 * 1024;

    private static final int HEAD = 1 << 20;

    private static final Pattern SITES = Pattern.compile("^\"?sites\"?\\s*:", Pattern.MULTILINE);

    private PlanFile() {}

    /** The part of a file name that says when a plan was applied, and which: {@code 2026-12-18T03.45.10Z-3f2a9c1d07be}. */
    public static String dated(Instant at, String id) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '.') + "-" + Plan.shortId(id);
    }

    /** Returns whether the file is a topology: only these list sites. */
    public static boolean isTopology(String file) {
        if (file.equals("-")) {
            return false;
        }
        try (InputStream in = InputFile.open(file)) {
            return SITES.matcher(new String(in.readNBytes(HEAD), StandardCharsets.UTF_8))
                    .find();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Where the topology of a plan may be, by its name: in the working directory, in {@code topologies/}, and beside the plan.
     *
     * @param file the file of the plan; {@code -} for standard input
     */
    public static List<Path> topologies(Plan plan, String file) {
        String name = plan.topology().file();
        if (name.equals("-")) {
            return List.of();
        }
        Path beside = file.equals("-") ? null : Path.of(file).toAbsolutePath().getParent();
        return Stream.of(Path.of(""), beside)
                .filter(Objects::nonNull)
                .flatMap(d -> Stream.of(d.resolve(name), d.resolve("topologies").resolve(name)))
                .toList();
    }

    /** The topology that a plan was made from; empty if it is not at hand, or has changed. */
    public static Optional<ResolvedTopology> topology(Plan plan, String file, Console console) {
        return topologies(plan, file).stream()
                .filter(Files::isRegularFile)
                .map(p -> TopologyLoader.load(console, p.toString(), null).checked())
                .filter(c -> !c.failed() && c.hash().equals(plan.topology().hash()))
                .flatMap(c -> Stream.ofNullable(c.topology()))
                .findFirst();
    }

    /** Reads a plan; the fault says why it cannot be used. */
    public static PlanCodec.Reading.Good read(String file, Console console) {
        PlanCodec.Reading reading;
        try (InputStream in = file.equals("-") ? console.in() : InputFile.open(file)) {
            reading = new PlanCodec().read(in, LIMIT);
        } catch (IOException e) {
            throw new CommandExitException(
                    ExitCode.INVALID,
                    "the plan " + Messages.of(file) + " cannot be read: " + e.getMessage()
                            + ". Name a plan that `stretchc plan` made.");
        }
        if (reading instanceof PlanCodec.Reading.Bad bad) {
            throw new CommandExitException(ExitCode.INVALID, Messages.of(file) + ": " + bad.reason());
        }
        if (reading instanceof PlanCodec.Reading.OtherFormat other) {
            throw new CommandExitException(ExitCode.REFUSED, Messages.of(file) + ": " + other.reason());
        }
        return (PlanCodec.Reading.Good) reading;
    }
}
