package io.stretchc.application.drill;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.render.DrillJunit;
import io.stretchc.drill.render.DrillView;
import io.stretchc.drill.render.HtmlDrill;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.OnExit;
import io.stretchc.release.KnownReleases;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs drills, each from starting its lab to removing it.
 *
 * @param file the topology file, as a user would name it
 * @param asked the release to run; null for the declared one
 */
public record DrillRun(
        Console console,
        CommandLineProgram program,
        DrillRequest options,
        String file,
        @Nullable ServerVersion asked) {
    /**
     * Runs a drill and writes its files.
     *
     * @param directory the directory for them; null for one that is named after the drill
     */
    public DrillReport run(DrillScenario scenario, @Nullable Path directory) {
        return run(scenario.toString(), scenario.script, directory);
    }

    /** Runs the nights of these seeds, each with a directory of its own in this one. */
    public List<DrillReport> nights(long first, int count, Path directory) {
        ResolvedTopology topology = TopologyLoader.read(console, file, asked);
        var reports = new ArrayList<DrillReport>();
        for (long seed = first; seed < first + count; seed++) {
            RandomDrill night = RandomDrill.of(topology, seed);
            DrillRequest chosen = options.losing(night.lost().text(), night.rate());
            reports.add(new DrillRun(console, program, chosen, file, asked)
                    .run("night " + seed, RandomDrillScript.of(night), directory.resolve("night-" + seed)));
        }
        return reports;
    }

    private DrillReport run(String scenario, DrillScript script, @Nullable Path directory) {
        var shell = new DrillShell(console, program);
        ResolvedTopology topology = TopologyLoader.read(console, file, asked);
        ServerVersion version = topology.backbone().version();
        if (version == null) {
            throw new CommandExitException(
                    ExitCode.INVALID, "the topology does not declare a nats-server version; give --server-version.");
        }
        if (options.to() != null) {
            ServerVersion declared =
                    TopologyLoader.read(console, options.to(), null).backbone().version();
            if (declared != null && !declared.equals(version)) {
                shell.say("all servers stay on nats-server " + version
                        + ": this drill does not change the release, although "
                        + Messages.of(options.to()) + " declares " + declared + ". An upgrade, to "
                        + KnownReleases.newest() + ", is another drill: stretchc drill " + ShownWord.of(file)
                        + " --scenario upgrade");
            }
        }
        DrillStage stage = DrillStage.of(topology, options.lost())
                .orElseThrow(() -> new CommandExitException(
                        ExitCode.INVALID,
                        "the topology has no site " + (options.lost() == null ? "" : options.lost() + " ")
                                + "that can be lost while another one stays; name a site with --lost."));
        Path out = directory == null ? Path.of("drill-" + version + "-" + scenario) : directory;
        try {
            Files.createDirectories(out);
            clear(out);
            Path place = out.toAbsolutePath().normalize();
            String lab = "drill-" + topology.backbone().name() + "-" + version;
            var declared = new DrillTopology(console, file, place);
            return run(
                    new DrillSession(console, options, declared, topology, stage, place, lab, shell, new DrillRecord()),
                    scenario,
                    script);
        } catch (IOException e) {
            throw CommandExitException.unwritten(out, e);
        }
    }

    /** Deletes what an earlier drill left in the directory, which would be mistaken for results of this one. */
    private static void clear(Path out) throws IOException {
        for (String old : List.of("ledger.jsonl", "*.journal.jsonl", "*.log", "*plan.yaml")) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(out, old)) {
                for (Path path : found) {
                    Files.delete(path);
                }
            }
        }
    }

    private DrillReport run(DrillSession night, String scenario, DrillScript script) throws IOException {
        DrillShell shell = night.shell();
        List<String> down = List.of("lab", "down", "--lab", night.lab());
        var interrupted = new AtomicBoolean();
        var onExit = new OnExit(
                () -> { // after Ctrl-C, nothing that the drill started goes on
                    interrupted.set(true);
                    shell.endAll();
                    if (!options.keep()) {
                        shell.quietly(down);
                    }
                });
        try {
            night.hold(script);
        } catch (DrillException e) {
            night.record().fault(e.getMessage(), e.broken);
            shell.say("stopped: " + e.getMessage());
        } finally {
            shell.endAll();
            if (!options.keep() && !interrupted.get()) {
                shell.run("end", List.of(0), down);
            }
            onExit.closeOrAwait(Duration.ofSeconds(30));
        }
        DrillReport report = night.record().report(night, scenario, script.about(night.stage()));
        Path out = night.out();
        Files.writeString(out.resolve("report.html"), HtmlDrill.render(report, Resources.page("drill")));
        Files.writeString(out.resolve("drill.json"), DrillView.json(report));
        Files.writeString(out.resolve("junit.xml"), DrillJunit.render(List.of(report)));
        shell.say(report.outcome().title() + "; the report is " + out.resolve("report.html"));
        return report;
    }
}
