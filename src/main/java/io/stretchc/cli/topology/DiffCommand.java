package io.stretchc.cli.topology;

import io.stretchc.application.importer.ConfFiles;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Comparisons;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.DiagnosticReporter;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.FileArgument;
import io.stretchc.application.session.GitFile;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.MirroredSnapshots;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.diff.Acknowledgements;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.MirroredComparison;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.change.survival.SiteSnapshots;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.InputKind;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.diff.DiffBaseline;
import io.stretchc.render.diff.GithubDiff;
import io.stretchc.render.diff.JsonDiff;
import io.stretchc.render.diff.MarkdownDiff;
import io.stretchc.render.diff.TextDiff;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc diff}: shows the effects of a topology change. */
@Command(
        name = "diff",
        description = {
            "Show the effects of a topology change on servers, streams, permissions, lifecycle commands and fault tolerance. Needs no access to the cluster.",
            "Each finding has a severity. A finding is critical if the change destroys data, if `plan` will refuse it, or if the cluster no longer survives or recovers from a failure that it did before."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc diff git:main:topologies/stretch.yaml topologies/stretch.yaml",
            "  stretchc diff old.yaml new.yaml --snapshot snapshot.json --format markdown",
            "  stretchc diff old.yaml new.yaml --fail-on-critical --acknowledge-from description.md",
            "  stretchc diff snapshot.json new.yaml   # compare with an observed cluster",
            "  stretchc diff /etc/nats/nats.conf new.yaml   # compare with a deployed configuration"
        })
public final class DiffCommand extends AbstractCommand {
    private static final int MAX_DESCRIPTION_BYTES = 8 * 1024 * 1024;

    /** The constants are spelled as the user types them. */
    public enum Format {
        text,
        markdown,
        json,
        github
    }

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description =
                    "The state before the change: a topology file, git:REV:path, a snapshot from `observe`, or a file or directory that `import` reads.")
    private String oldFile;

    @Parameters(
            index = "1",
            paramLabel = "NEW",
            description = "The topology after the change: a file, or git:REV:path.")
    private String newFile;

    @Option(
            names = "--format",
            paramLabel = "F",
            description =
                    "Output format: text (default), markdown, json, or github (annotations for critical findings).")
    private Format format = Format.text;

    @Option(names = "--fail-on-critical", description = "Exit with code 4 if a critical finding is not acknowledged.")
    private boolean failsOnCritical;

    @Option(
            names = "--acknowledge-from",
            paramLabel = "FILE",
            description =
                    "Accept the critical findings that this file, usually the pull request description, lists in lines of the form `stretchc-acknowledge: ID`. An ID expires when its finding or OLD changes.")
    private @Nullable String acknowledgementFile;

    @Option(names = "--exit-code", description = "Exit with code 3 if servers, accounts or streams change.")
    private boolean usesExitCode;

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Read the placement and size of streams from a snapshot from `observe`.")
    private @Nullable String snapshotFile;

    private record Result(TopologyDiff diff, ChangeReview review) {}

    @Override
    protected ExitCode run(Console console) throws ConfException {
        if (acknowledgementFile != null && !failsOnCritical) {
            throw new UsageException("--acknowledge-from needs --fail-on-critical");
        }
        Result result = compare(console);
        TopologyDiff diff = result.diff();
        ChangeReview review = failsOnCritical ? result.review().enforcedWith(readAcknowledgements()) : result.review();
        String file = GitFile.toWorkingTreePath(newFile);
        console.print(
                switch (format) {
                    case text -> TextDiff.render(diff, review, DiffBaseline.OTHER_TOPOLOGY, console.screen());
                    case markdown -> MarkdownDiff.render(diff, review, DiffBaseline.OTHER_TOPOLOGY, file);
                    case json -> JsonDiff.render(diff, review);
                    case github -> GithubDiff.render(review);
                });
        if (!review.blockingFindings().isEmpty()) {
            return console.fail(ExitCode.REFUSED, TextDiff.describeFailedReview(review));
        }
        return usesExitCode && diff.hasDifferences() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private List<String> readAcknowledgements() {
        if (acknowledgementFile == null) {
            return List.of();
        }
        try {
            byte[] text = InputFile.read(InputFile.path(acknowledgementFile), MAX_DESCRIPTION_BYTES);
            return Acknowledgements.parse(new String(text, StandardCharsets.UTF_8));
        } catch (InputFile.UnreadableException e) {
            throw new CommandExitException(
                    ExitCode.INVALID, Messages.format("cannot read `%s`: %s", acknowledgementFile, e.reason()));
        }
    }

    private Result compare(Console console) throws ConfException {
        InputKind kind = FileArgument.kindOf(oldFile);
        boolean isSnapshot = kind == InputKind.SNAPSHOT;
        if (!isSnapshot && !kind.describesServers()) {
            return compareTopologies(console);
        }
        if (failsOnCritical || format == Format.github) {
            throw new UsageException(Messages.joinLines("""
                    --fail-on-critical and --format github need a topology as OLD

                    A snapshot or a server configuration does not show every critical change."""));
        }
        return new Result(
                isSnapshot ? compareWithSnapshot(console) : compareWithConfigurations(console), ChangeReview.NONE);
    }

    private TopologyDiff compareWithConfigurations(Console console) throws ConfException {
        ResolvedTopology after = TopologyLoader.read(console, newFile, null);
        List<ServerConf> running = ConfFiles.read(List.of(oldFile), after.backbone(), console);
        return Comparisons.of(console)
                .of(
                        running,
                        MirroredTopology.of(after.source())
                                .map(mirrored -> selectSite(mirrored, running))
                                .orElse(after));
    }

    private static ResolvedTopology selectSite(MirroredTopology topology, List<ServerConf> running) {
        List<ResolvedTopology> sites = topology.sites().stream()
                .map(site -> topology.resolve(SiteView.ofServers(site)))
                .filter(site -> running.stream()
                        .anyMatch(conf -> site.backbone()
                                .server(new ServerName(conf.name()))
                                .isPresent()))
                .toList();
        if (sites.size() != 1) {
            throw new UsageException(Messages.format("""
                    OLD must have the servers of one mirrored site

                    Each of the sites %s is a cluster of its own. Compare the configurations of one at a time.""", topology.sites()));
        }
        return sites.get(0);
    }

    private TopologyDiff compareWithSnapshot(Console console) {
        if (snapshotFile != null) {
            throw new UsageException("--snapshot needs a topology as OLD, but OLD is a snapshot");
        }
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, newFile);
        if (mirrored.isPresent()) {
            MirroredTopology topology = mirrored.get().topology();
            return new MirroredComparison(Comparisons.of(console))
                    .of(new MirroredSnapshots(topology, console).read(oldFile), topology);
        }
        ClusterSnapshot snapshot = SnapshotFile.read(oldFile, console);
        LiveTopology after = LiveTopology.load(newFile, console);
        PartialSnapshot.refuse(snapshot, after.topology());
        SurvivalTable survival = SiteLossTables.ofObserved(after.topology(), snapshot);
        return Comparisons.of(console).of(snapshot, null, after.topology(), after.declaredVersion(), survival);
    }

    private Result compareTopologies(Console console) {
        CheckedTopology before = load(console, oldFile, null);
        CheckedTopology after = load(console, newFile, null);
        requireValid(before, after);
        ClusterSnapshot snapshot = snapshotFile == null ? null : SnapshotFile.read(snapshotFile, console);
        if (snapshot != null) {
            // The running version replaces the declared one, unless changing the version is part of the diff.
            ServerVersion runningVersion = snapshot.oldestVersion().orElse(null);
            boolean changesVersion = !Objects.equals(
                    resolved(before).backbone().version(),
                    resolved(after).backbone().version());
            before = load(console, oldFile, runningVersion);
            if (!changesVersion) {
                after = load(console, newFile, runningVersion);
            }
            requireValid(before, after);
        }
        TopologyComparison comparison = Comparisons.of(console);
        TopologyDiff changes = resolved(before).isMirrored() || resolved(after).isMirrored()
                ? new MirroredComparison(comparison)
                        .of(resolved(before), resolved(after), findSiteSnapshots(console, before))
                : comparison.of(resolved(before), resolved(after), snapshot);
        TopologyDiff diff = changes.with(after.diagnostics(), before.diagnostics());
        return new Result(diff, ChangeReview.of(diff, before, after, GitFile::toWorkingTreePath));
    }

    private SiteSnapshots findSiteSnapshots(Console console, CheckedTopology before) {
        Optional<MirroredTopology> mirrored = before.mirrored();
        return snapshotFile == null || mirrored.isEmpty()
                ? SiteSnapshots.NONE
                : new MirroredSnapshots(mirrored.get(), console).read(snapshotFile);
    }

    /** Prints the errors of a topology without ending the command, so that those of both topologies are shown. */
    private static CheckedTopology load(Console console, String file, @Nullable ServerVersion version) {
        TopologyLoader.Loaded loaded = TopologyLoader.load(console, file, version);
        if (loaded.checked().failed()) {
            console.err()
                    .print(DiagnosticReporter.render(
                            List.of(loaded), DiagnosticReporter.Format.text, console.messageScreen()));
        }
        return loaded.checked();
    }

    private static void requireValid(CheckedTopology before, CheckedTopology after) {
        if (before.failed() || after.failed()) {
            throw new CommandExitException(ExitCode.INVALID, null);
        }
    }

    private static ResolvedTopology resolved(CheckedTopology checked) {
        return Objects.requireNonNull(checked.topology());
    }
}
