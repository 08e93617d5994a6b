package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Reporter;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.files.Change;
import io.stretchc.compiler.files.OutputDirectory;
import io.stretchc.compiler.files.OutputException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.render.UnifiedDiff;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Loads topologies, compiles them, and writes or compares the result. It writes nothing unless all topologies are valid. */
record OutputWriter(Console console, OutputOptions options) {
    /**
     * The output directory of a topology, and what has to change in it.
     *
     * @param listed the files to name one by one
     */
    private record Job(Path root, OutputDirectory directory, int files, List<String> listed, List<Change> changes) {}

    ExitCode write(List<String> topologies, Function<ResolvedTopology, List<ConfigFile>> compiler, boolean whole) {
        List<TopologyLoader.Loaded> loaded = topologies.stream()
                .map(file -> TopologyLoader.load(console, file, null))
                .toList();
        var reporter = new Reporter(options.strict, options.directory);
        console.err().print(Reporter.render(loaded, Reporter.Format.text, console.messages()));
        if (reporter.fails(loaded)) {
            console.say(Reporter.view(loaded).summary() + "; nothing was written");
            return ExitCode.INVALID;
        }
        reporter.notCounted(loaded).ifPresent(console::say);
        console.waits("the configurations are made");
        try {
            List<Job> jobs = jobs(loaded, compiler, whole);
            return options.checkOnly ? compare(jobs) : apply(jobs);
        } catch (OutputException e) {
            say(e.code(), String.valueOf(e.getMessage()));
            console.say("    fix: " + e.fix());
            return e.code() == Code.FS101 ? ExitCode.INVALID : ExitCode.REFUSED;
        }
    }

    private List<Job> jobs(
            List<TopologyLoader.Loaded> loaded, Function<ResolvedTopology, List<ConfigFile>> compiler, boolean whole)
            throws OutputException {
        var jobs = new ArrayList<Job>();
        var owners = new TreeMap<String, String>();
        for (TopologyLoader.Loaded file : loaded) {
            ResolvedTopology topology =
                    java.util.Objects.requireNonNull(file.checked().topology());
            String cluster = topology.backbone().name();
            String source = file.source().name();
            String owner = owners.putIfAbsent(cluster, source);
            if (owner != null) {
                throw OutputException.of(Code.FS102, """
                        The topologies %s and %s both compile into %s.

                        Give their clusters different names.""", owner, source, options.directory.resolve(cluster));
            }
            jobs.add(job(cluster, source, compiler.apply(topology), whole));
        }
        return jobs;
    }

    private Job job(String cluster, String source, List<ConfigFile> files, boolean whole) throws OutputException {
        SortedMap<String, String> texts = new TreeMap<>();
        files.forEach(f -> texts.put(f.path().substring(cluster.length() + 1), f.text()));
        @Nullable Path name = Path.of(source).getFileName();
        Path root = options.directory.resolve(cluster);
        var directory = new OutputDirectory(root, String.valueOf(name));
        List<String> listed = whole
                ? List.of()
                : texts.keySet().stream().filter(f -> f.contains("/")).toList();
        // only a complete compile writes a manifest
        return new Job(root, directory, texts.size() + (whole ? 1 : 0), listed, directory.changes(texts, whole));
    }

    private ExitCode compare(List<Job> jobs) {
        boolean different = false;
        boolean settings = false;
        for (Job job : jobs) {
            for (Change c : job.changes()) {
                different = true;
                settings |= c.matters();
                if (c.kind() == Change.Kind.KEEP) {
                    continue; // stays, so it does not count as a difference
                }
                String path = job.root().resolve(c.path()).toString();
                String before = c.kind() == Change.Kind.ADD ? "" : path;
                String after = c.kind() == Change.Kind.REMOVE ? "" : path;
                console.print(UnifiedDiff.of(before, after, c.before(), c.after()));
            }
            kept(job);
        }
        if (different) {
            console.say(options.directory
                    + (settings
                            ? " is out of date"
                            : " has the settings of the topology, but its comments or pages for people are older")
                    + "; `stretchc compile` brings it up to date");
        }
        return settings ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private ExitCode apply(List<Job> jobs) throws OutputException {
        for (Job job : jobs) {
            job.directory().apply(job.changes());
            long removed = count(job, Change.Kind.REMOVE);
            long written = count(job, Change.Kind.ADD) + count(job, Change.Kind.CHANGE);
            console.println(
                    job.root() + ": " + job.files() + " files, " + written + " written, " + removed + " removed");
            job.listed().forEach(f -> console.println(job.root().resolve(f)));
            kept(job);
        }
        return ExitCode.OK;
    }

    private void kept(Job job) {
        for (Change c : job.changes()) {
            if (c.kind() == Change.Kind.KEEP) {
                Path file = job.root().resolve(c.path());
                say(Code.FS103, file + " no longer belongs here, but was changed by hand; it stays.");
                console.say("    fix: Remove it, or keep it somewhere else.");
            }
        }
    }

    private void say(Code code, String message) {
        console.say(code.severity() + " " + code + ": " + message);
    }

    private static long count(Job job, Change.Kind kind) {
        return job.changes().stream().filter(c -> c.kind() == kind).count();
    }
}
