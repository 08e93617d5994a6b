package io.stretchc.application.drill;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.render.DrillJunit;
import io.stretchc.drill.render.DrillView;
import io.stretchc.drill.render.HtmlDrill;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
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
 * @param topologyFile the topology file, as given on the command line
 * @param requestedVersion the nats-server version to run; null for the declared one
 */
public record DrillRun(
        Console console,
        CommandLineProgram program,
        DrillRequest options,
        String topologyFile,
        @Nullable ServerVersion requestedVersion) {
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(30);
    /**
     * Runs a drill and writes its reports.
     *
     * @param directory the output directory; null for one that is named after the drill
     */
    public DrillReport run(DrillScenario scenario, @Nullable Path directory) {
        if (scenario == DrillScenario.mirrored
                && !TopologyLoader.read(console, topologyFile, requestedVersion).isMirrored()) {
            throw new CommandExitException(ExitCode.USAGE, """
                    the scenario `mirrored` needs a topology with `cluster.mirroring`

                    For the loss of a site in one cluster, pass `--scenario recover`.""");
        }
        return run(scenario.toString(), scenario.script, directory);
    }

    /** Runs the random drills of consecutive seeds, each in a subdirectory of the given directory. */
    public List<DrillReport> runRandom(long firstSeed, int count, Path directory) {
        ResolvedTopology topology = readSupported(topologyFile, requestedVersion);
        if (topology.isMirrored()) {
            throw new CommandExitException(ExitCode.USAGE, """
                    random drills are for one cluster, but the topology has mirrored clusters

                    To rehearse their switchover, failover and failback, run: stretchc drill\s""" + DisplayedArgument.quote(topologyFile));
        }
        var reports = new ArrayList<DrillReport>();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            RandomDrill drill = RandomDrill.of(topology, seed);
            DrillRequest drillOptions =
                    options.withLossAndRate(drill.lostScope().text(), drill.rate());
            reports.add(new DrillRun(console, program, drillOptions, topologyFile, requestedVersion)
                    .run("random " + seed, RandomDrillScript.of(drill), directory.resolve("night-" + seed)));
        }
        return reports;
    }

    private DrillReport run(String scenario, DrillScript script, @Nullable Path directory) {
        var shell = new DrillShell(console, program, new DrillProgress(console, options.verbose()));
        ResolvedTopology topology = readSupported(topologyFile, requestedVersion);
        ServerVersion version = topology.backbone().version();
        if (version == null) {
            throw new CommandExitException(
                    ExitCode.INVALID, "the topology declares no nats-server version\n\nPass `--server-version`.");
        }
        if (options.targetTopology() != null) {
            warnIfVersionDiffers(options.targetTopology(), version);
        }
        DrillTarget target = chooseTarget(topology);
        Path outputDirectory = directory == null ? Path.of("drill-" + version + "-" + scenario) : directory;
        try {
            Files.createDirectories(outputDirectory);
            deleteEarlierResults(outputDirectory);
            Path absoluteDirectory = outputDirectory.toAbsolutePath().normalize();
            String lab = "drill-" + topology.name() + "-" + version;
            var editableTopology = new DrillTopology(console, topologyFile, absoluteDirectory);
            var session = new DrillSession(
                    console,
                    options,
                    editableTopology,
                    topology,
                    target,
                    absoluteDirectory,
                    lab,
                    shell,
                    new DrillResults());
            return runAndReport(session, scenario, script, outputDirectory);
        } catch (IOException e) {
            throw CommandExitException.cannotWrite(outputDirectory, e);
        }
    }

    /** Reads a topology, and refuses a super-cluster: every scenario expects that streams survive the loss of a site. */
    private ResolvedTopology readSupported(String file, @Nullable ServerVersion version) {
        ResolvedTopology topology = TopologyLoader.read(console, file, version);
        if (topology.backbone().isSuperCluster()) {
            throw new CommandExitException(ExitCode.USAGE, """
                    drills are for one cluster or for mirrored clusters, but the topology has a super-cluster

                    To rehearse a change or the loss of a cluster, start a lab: stretchc lab up\s""" + DisplayedArgument.quote(file));
        }
        return topology;
    }

    private DrillTarget chooseTarget(ResolvedTopology topology) {
        if (!topology.isMirrored()) {
            return DrillTarget.of(topology, options.lostSite())
                    .orElseThrow(() -> new CommandExitException(ExitCode.INVALID, describeMissingTarget(topology)));
        }
        DrillTarget target =
                DrillTarget.ofPrimary(MirroredTopology.of(topology.source()).orElseThrow());
        if (target.account().isEmpty()) {
            throw new CommandExitException(ExitCode.INVALID, """
                    the drill has no stream to publish to

                    Declare a stream or a key-value bucket that is mirrored, and that has no sources.""");
        }
        return target;
    }

    /** Deletes the files of an earlier drill, which would be mistaken for results of this one. */
    private static void deleteEarlierResults(Path directory) throws IOException {
        for (String glob :
                List.of("ledger.jsonl", DrillContents.LEDGER_FILE, "*.journal.jsonl", "*.log", "*plan.yaml")) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, glob)) {
                for (Path path : found) {
                    Files.delete(path);
                }
            }
        }
    }

    private DrillReport runAndReport(DrillSession session, String scenario, DrillScript script, Path shownDirectory)
            throws IOException {
        DrillShell shell = session.shell();
        List<String> labDown = List.of("lab", "down", "--lab", session.labName());
        var interrupted = new AtomicBoolean();
        var onExit = new ShutdownHook(
                () -> { // After Ctrl-C, no process of the drill may keep running.
                    interrupted.set(true);
                    shell.killChildren();
                    if (!options.keepLab()) {
                        shell.runUnrecorded(labDown);
                    }
                });
        try {
            session.run(script);
        } catch (DrillException e) {
            session.results().recordFailure(e);
            shell.progress().notice("The drill stopped early");
        } finally {
            shell.killChildren();
            if (!options.keepLab() && !interrupted.get()) {
                if (session.results().hasFailures()) {
                    saveServerLogs(session);
                }
                shell.run("remove lab", labDown, ExitCode.OK);
            }
            onExit.closeOrAwait(CLEANUP_TIMEOUT);
        }
        DrillReport report = session.results().report(session, scenario, script.subtitle(session.target()));
        Path outputDirectory = session.outputDirectory();
        Files.writeString(outputDirectory.resolve("report.html"), HtmlDrill.render(report, Resources.page("drill")));
        Files.writeString(outputDirectory.resolve("drill.json"), DrillView.json(report));
        Files.writeString(outputDirectory.resolve("junit.xml"), DrillJunit.render(List.of(report)));
        Path page = shownDirectory.resolve("report.html");
        shell.progress().notice("Wrote " + Messages.escapeControls(page.toString()));
        if (options.keepLab()) {
            console.say("The lab was kept. To remove it: " + DrillShell.formatCommand(labDown));
        }
        console.say("");
        return report;
    }

    /** A failure to save them must not keep the lab from being removed, or the report from being written. */
    private static void saveServerLogs(DrillSession session) {
        try {
            ServerLogs.copyTo(
                    session.outputDirectory(),
                    session.labState().servers().stream().map(LocalServer::log).toList());
        } catch (DrillException | IOException e) {
            session.progress()
                    .notice("The server logs were not saved: " + Messages.toOneLine(String.valueOf(e.getMessage())));
        }
    }

    private String describeMissingTarget(ResolvedTopology topology) {
        if (topology.source().sites().size() < 2) {
            return "the topology has only one site\n\nA drill needs at least two sites.";
        }
        return Messages.format(
                "the topology has no site or server `%s`\n\nPass one of its sites to `--lost`: %s.",
                options.lostSite(),
                topology.source().sites().stream().map(Site::name).toList());
    }

    private void warnIfVersionDiffers(String targetTopology, ServerVersion running) {
        ServerVersion declared = readSupported(targetTopology, null).backbone().version();
        if (declared != null && !declared.equals(running)) {
            console.say(Messages.format(
                    "Warning: all servers stay on nats-server %s in this drill, although `%s` declares %s.",
                    running, targetTopology, declared));
            console.say("To test an upgrade to " + KnownVersions.newest() + ", run: stretchc drill "
                    + DisplayedArgument.quote(topologyFile) + " --scenario upgrade");
        }
    }
}
