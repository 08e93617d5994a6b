package io.stretchc.cli;

import io.stretchc.application.importer.ConfFiles;
import io.stretchc.application.plan.Comparisons;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.GitFile;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.render.DiffBaseline;
import io.stretchc.render.JsonDiff;
import io.stretchc.render.MarkdownDiff;
import io.stretchc.render.TextDiff;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc diff}: shows the effects of a topology change. */
@Command(
        name = "diff",
        description = {
            "Show what a change of a topology means: which servers reload, restart, come or go, which"
                    + " streams move, and which losses the cluster survives before and after it.",
            "Compares the compiled configurations, and says of each setting what the running release"
                    + " does about it."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc diff git:main:topologies/stretch.yaml topologies/stretch.yaml",
            "  stretchc diff old.yaml new.yaml --snapshot snapshot.json --format markdown",
            "  stretchc diff snapshot.json new.yaml   # the cluster as it was seen",
            "  stretchc diff /etc/nats/nats.conf new.yaml   # the configuration that a server runs with",
            "  stretchc diff old.yaml new.yaml --exit-code   # 3 if anything changes"
        })
final class DiffCommand extends AbstractCommand {

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description = "Topology before the change: a file, or git:REV:path; or what runs: a snapshot of `observe`"
                    + " (.json), the configuration of a server (.conf), or a directory with those of all servers.")
    private String oldFile;

    @Parameters(index = "1", paramLabel = "NEW", description = "Topology after the change: a file, or git:REV:path.")
    private String newFile;

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Take the places and sizes of streams from a snapshot of `observe`.")
    private @Nullable String snapshotFile;

    @Option(names = "--format", paramLabel = "F", description = "text, markdown or json.")
    private ReportFormat format = ReportFormat.text;

    @Option(names = "--exit-code", description = "End with 3 if anything changes.")
    private boolean usesExitCode;

    @Override
    ExitCode run(Console console) throws ConfException {
        TopologyDiff diff = compare(console);
        console.print(
                switch (format) {
                    case text -> TextDiff.render(diff, DiffBaseline.OTHER_TOPOLOGY, console.screen());
                    case markdown ->
                        MarkdownDiff.render(diff, DiffBaseline.OTHER_TOPOLOGY, GitFile.toWorkingTreePath(newFile));
                    case json -> JsonDiff.render(diff);
                });
        return usesExitCode && diff.hasDifferences() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private TopologyDiff compare(Console console) throws ConfException {
        if (oldFile.endsWith(".json")) {
            return compareWithSnapshot(console);
        }
        if (ConfFiles.namesConfigurations(oldFile)) {
            ResolvedTopology after = TopologyLoader.read(console, newFile, null);
            return Comparisons.of(console)
                    .of(ConfFiles.read(List.of(oldFile), after.backbone().name(), console), after);
        }
        return compareTopologies(console);
    }

    private TopologyDiff compareWithSnapshot(Console console) {
        if (snapshotFile != null) {
            throw new UsageException(
                    "OLD is a snapshot already; leave out --snapshot, or name the old topology as OLD.");
        }
        ClusterSnapshot snapshot = SnapshotFile.read(oldFile, console);
        LiveTopology after = LiveTopology.load(newFile, console);
        SurvivalTable survival = SiteLossTables.ofObserved(after.topology(), snapshot);
        return Comparisons.of(console).of(snapshot, null, after.topology(), after.declaredVersion(), survival);
    }

    private TopologyDiff compareTopologies(Console console) {
        LiveTopology before;
        try {
            before = LiveTopology.load(oldFile, console);
        } catch (CommandExitException e) {
            LiveTopology.load(newFile, console); // prints the errors of the new topology, too
            throw e;
        }
        LiveTopology after = LiveTopology.load(newFile, console);
        ClusterSnapshot snapshot = snapshotFile == null ? null : SnapshotFile.read(snapshotFile, console);
        if (snapshot != null) {
            // The running version replaces the declared one, unless changing the version is part of the diff.
            ServerVersion runningVersion = snapshot.oldestVersion().orElse(null);
            boolean changesVersion = !Objects.equals(before.declaredVersion(), after.declaredVersion());
            before = LiveTopology.loadFor(runningVersion, oldFile, console);
            if (!changesVersion) {
                after = LiveTopology.loadFor(runningVersion, newFile, console);
            }
        }
        return Comparisons.of(console)
                .of(before.topology(), after.topology(), snapshot)
                .with(after.diagnostics(), before.diagnostics());
    }
}
