package io.stretchc.cli.topology;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.DiagnosticReporter;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.files.FileChange;
import io.stretchc.compiler.files.OutputDirectory;
import io.stretchc.compiler.files.OutputException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.SplitRisk;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.language.diag.Code;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.diff.UnifiedDiff;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compiles topologies, and writes the result or compares it with the output directory. Nothing is written unless all
 * topologies are valid.
 */
record OutputWriter(Console console, OutputOptions options) {
    /** How much of a cluster's output directory a command produces. */
    enum Scope {
        /** Everything: obsolete files are removed, and the manifest is written. */
        ALL_FILES,
        /** Only additional files, which are listed by name; the rest of the directory stays as it is. */
        SOME_FILES
    }

    /**
     * The output directory of a topology, and the changes to make in it.
     *
     * @param filesToList the files whose names are printed
     */
    private record Job(
            Path root, OutputDirectory directory, int fileCount, List<String> filesToList, List<FileChange> changes) {}

    ExitCode write(List<String> topologies, Function<ResolvedTopology, List<ConfigFile>> compiler, Scope scope) {
        List<TopologyLoader.Loaded> loaded = topologies.stream()
                .map(file -> TopologyLoader.load(console, file, null))
                .toList();
        var reporter = new DiagnosticReporter(options.strict, options.directory);
        console.err().print(DiagnosticReporter.render(loaded, DiagnosticReporter.Format.text, console.messageScreen()));
        if (reporter.fails(loaded)) {
            console.say(DiagnosticReporter.view(loaded).summary() + "; no files were written");
            return ExitCode.INVALID;
        }
        reporter.describeExemptWarnings(loaded).ifPresent(console::say);
        console.showActivity("Compiling");
        try {
            List<Job> jobs = planJobs(loaded, compiler, scope);
            return options.checkOnly ? compare(jobs) : apply(jobs);
        } catch (OutputException e) {
            printDiagnostic(e.code(), String.valueOf(e.getMessage()));
            console.say("    fix: " + e.remedy());
            return e.code() == Code.FS101 ? ExitCode.INVALID : ExitCode.REFUSED;
        }
    }

    private List<Job> planJobs(
            List<TopologyLoader.Loaded> loaded, Function<ResolvedTopology, List<ConfigFile>> compiler, Scope scope)
            throws OutputException {
        var jobs = new ArrayList<Job>();
        var sourceByCluster = new TreeMap<String, String>();
        for (TopologyLoader.Loaded file : loaded) {
            ResolvedTopology topology = Objects.requireNonNull(file.checked().topology());
            String cluster = topology.name();
            String source = file.source().name();
            String otherSource = sourceByCluster.putIfAbsent(cluster, source);
            if (otherSource != null) {
                String message = Messages.format(
                        "Topologies %s and %s both compile into %s.",
                        otherSource, source, options.directory.resolve(cluster));
                throw new OutputException(Code.FS102, message, "Give each cluster a different `cluster.name`.");
            }
            Job job = planJob(cluster, source, compiler.apply(topology), scope);
            if (!options.checkOnly && job.changes().stream().anyMatch(FileChange::affectsSettings)) {
                refuseSplitRisk(topology);
            }
            if (!options.checkOnly
                    && !job.changes().isEmpty()
                    && topology.source().lifecycle().kind() == Lifecycle.Kind.PROCESS) {
                keepLoadedFiles(job.root());
            }
            jobs.add(job);
        }
        return jobs;
    }

    /** Other tools may start new servers from these files, and nothing could stop the split then. */
    private static void refuseSplitRisk(ResolvedTopology topology) {
        SplitRisk.findUnaccepted(topology).ifPresent(risk -> {
            throw new CommandExitException(ExitCode.REFUSED, Messages.format("""
                    no files were written: `%s` risks split-brain at its first start

                    Fix or accept the warning NW103 above.""", topology.name()));
        });
    }

    /** Local processes read the compiled files themselves, so a rollback has no other source of what they have loaded. */
    private static void keepLoadedFiles(Path root) throws OutputException {
        try {
            ConfigurationHistory.keepRunningBelow(root.toAbsolutePath().normalize());
        } catch (IOException e) {
            throw new OutputException(
                    Code.FS101,
                    Messages.format("Cannot keep the files that the running servers have loaded, beside %s.", root),
                    "Check the permissions and the free space.");
        }
    }

    private Job planJob(String cluster, String source, List<ConfigFile> files, Scope scope) throws OutputException {
        SortedMap<String, String> texts = new TreeMap<>();
        files.forEach(f -> texts.put(f.path().substring(cluster.length() + 1), f.text()));
        @Nullable Path name = Path.of(source).getFileName();
        Path root = options.directory.resolve(cluster);
        var directory = new OutputDirectory(root, String.valueOf(name));
        if (scope == Scope.ALL_FILES) {
            return new Job(
                    root,
                    directory,
                    texts.size() + 1,
                    List.of(),
                    directory.findChanges(texts)); // one more for the manifest
        }
        List<String> inSubdirectories =
                texts.keySet().stream().filter(path -> path.contains("/")).toList();
        return new Job(root, directory, texts.size(), inSubdirectories, directory.findPartialChanges(texts));
    }

    private ExitCode compare(List<Job> jobs) {
        boolean anyFileDiffers = false;
        boolean settingsDiffer = false;
        for (Job job : jobs) {
            for (FileChange change : job.changes()) {
                anyFileDiffers = true;
                settingsDiffer |= change.affectsSettings();
                if (change.kind() == FileChange.Kind.KEEP) {
                    continue; // a file that was edited by hand is never removed, so there is no diff
                }
                String path = job.root().resolve(change.path()).toString();
                String before = change.kind() == FileChange.Kind.ADD ? "" : path;
                String after = change.kind() == FileChange.Kind.REMOVE ? "" : path;
                console.print(UnifiedDiff.render(before, after, change.before(), change.after()));
            }
            warnAboutKeptFiles(job);
        }
        if (anyFileDiffers) {
            console.say("The directory " + Messages.quote(options.directory)
                    + (settingsDiffer
                            ? " is out of date"
                            : " has up-to-date settings; only comments or documentation differ")
                    + ". Run `stretchc compile` to update it.");
        }
        return settingsDiffer ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private ExitCode apply(List<Job> jobs) throws OutputException {
        for (Job job : jobs) {
            job.directory().apply(job.changes());
            long removed = count(job, FileChange.Kind.REMOVE);
            long written = count(job, FileChange.Kind.ADD) + count(job, FileChange.Kind.CHANGE);
            console.println(
                    job.root() + ": " + job.fileCount() + " files, " + written + " written, " + removed + " removed");
            job.filesToList().forEach(f -> console.println(job.root().resolve(f)));
            warnAboutKeptFiles(job);
        }
        return ExitCode.OK;
    }

    private void warnAboutKeptFiles(Job job) {
        for (FileChange change : job.changes()) {
            if (change.kind() == FileChange.Kind.KEEP) {
                Path file = job.root().resolve(change.path());
                printDiagnostic(Code.FS103, file + " is obsolete, but was kept because it has manual edits.");
                console.say("    fix: Move any edits that you need into the topology, then delete the file.");
            }
        }
    }

    private void printDiagnostic(Code code, String message) {
        console.say(code.severity() + " " + code + ": " + message);
    }

    private static long count(Job job, FileChange.Kind kind) {
        return job.changes().stream().filter(change -> change.kind() == kind).count();
    }
}
