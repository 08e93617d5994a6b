package io.stretchc.cli.status;

import io.stretchc.application.apply.UnfinishedApply;
import io.stretchc.application.backup.SavedStreams;
import io.stretchc.application.mirroring.MirroredSource;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.backups.store.BackupException;
import io.stretchc.change.survival.FaultTolerance;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.CompareOption;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.assessment.Guidance;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.status.MirroredStatus;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.ErrorText;
import io.stretchc.render.Screen;
import io.stretchc.render.status.JsonMirroredStatus;
import io.stretchc.render.status.JsonStatus;
import io.stretchc.render.status.MetricsMirroredStatus;
import io.stretchc.render.status.MetricsStatus;
import io.stretchc.render.status.TextMirroredStatus;
import io.stretchc.render.status.TextStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc status}: compares the live cluster with its topology. */
@Command(
        name = "status",
        description = {
            "Show the health of a cluster, the impact on clients, and the next step.",
            CompareOption.CHANGES_HELP
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc status topologies/stretch.yaml",
            "  stretchc status topologies/stretch.yaml --watch",
            "  stretchc status topologies/stretch.yaml --since before.json",
            "  stretchc status topologies/stretch.yaml --snapshot snapshot.json --format json",
            "  stretchc status topologies/stretch.yaml --format openmetrics > stretchc.prom"
        })
public final class StatusCommand extends AbstractCommand {
    /** The constants are spelled as the user types them. */
    enum Format {
        text,
        json,
        openmetrics
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the running lab).")
    private @Nullable String topologyFile;

    @Option(
            names = "--watch",
            paramLabel = "SECONDS",
            arity = "0..1",
            fallbackValue = "3",
            description = "Refresh at this interval (default: 3) until interrupted. In a file or a pipe, print"
                    + " the status only when it changes.")
    private @Nullable Integer watchSeconds;

    @Option(names = "--exit-code", description = "Exit with code 3 unless the cluster is healthy.")
    private boolean usesExitCode;

    @Option(names = "--wide", description = "Also list every server, and every stream that has a problem.")
    private boolean isWide;

    @Option(
            names = "--format",
            paramLabel = "F",
            description = "Output format: text, json, or openmetrics (for the Prometheus node exporter).")
    private Format format = Format.text;

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "With --format openmetrics: also report the age of each stream's backup in this directory.")
    private @Nullable String backupsDirectory;

    @Mixin
    private final SinceOption since = new SinceOption();

    @Mixin
    private final ClusterSourceOptions source = new ClusterSourceOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        checkUsage();
        SavedStreams backups = backupsDirectory == null ? null : SavedStreams.below(backupsDirectory);
        String file = source.connectionOptions.chooseTopologyFile(console, topologyFile);
        Optional<MirroredFile> mirrored = source.findMirrored(console, file);
        if (mirrored.isPresent()) {
            return runMirrored(console, mirrored.get(), backups);
        }
        return source.compare(console, file, (topology, live) -> {
            ClusterSnapshot baseline = since.read(console, topology);
            var context = new StatusContext(
                    console,
                    topology,
                    baseline,
                    source.clusterArguments(file),
                    source.isLive() ? new StoreStatus(file) : null,
                    source.isLive() ? new UnfinishedApply(console, topology, Path.of(file)) : null);
            if (watchSeconds == null) {
                return printOnce(context, live, backups);
            }
            return watch(console, watchSeconds, () -> observeAndRender(context, live));
        });
    }

    private ExitCode watch(Console console, int seconds, Supplier<String> content) {
        boolean isRedrawn = console.terminal().out() && format == Format.text;
        new Watcher(console, isRedrawn ? Watcher.Mode.REDRAW : Watcher.Mode.APPEND_CHANGES, Watcher::trySleep)
                .run(content, Duration.ofSeconds(seconds));
        return ExitCode.OK;
    }

    private ExitCode runMirrored(Console console, MirroredFile file, @Nullable SavedStreams backups)
            throws QueryFault, CredentialsException {
        since.rejectFor(file);
        var stores = new StoreStatus(file.name());
        try (var sites = new MirroredSource(console, source.connectionOptions.connection(), file)) {
            if (watchSeconds != null) {
                return watch(console, watchSeconds, () -> observeAndRenderBoth(console, sites, stores));
            }
            MirroredSource.Observation observation = sites.observe(selectListedStreams());
            MirroredStatus status = statusOf(sites, observation, stores);
            console.print(
                    format == Format.openmetrics
                            ? renderMetrics(status, observation, backups)
                            : renderBoth(console, status));
            return usesExitCode && status.health() != Health.HEALTHY ? ExitCode.DIFFERENT : ExitCode.OK;
        }
    }

    private static MirroredStatus statusOf(
            MirroredSource sites, MirroredSource.Observation observation, StoreStatus stores) {
        return sites.statusOf(
                observation,
                (site, status) -> stores.addTo(
                        status,
                        site.console(),
                        site.topology(),
                        site.survey().snapshot(),
                        sites.argumentsFor(site.name())));
    }

    private String observeAndRenderBoth(Console console, MirroredSource sites, StoreStatus stores) {
        try {
            return renderBoth(console, statusOf(sites, sites.observe(selectListedStreams()), stores));
        } catch (QueryFault e) {
            return renderFailure("out of reach", e.getMessage());
        }
    }

    private String renderBoth(Console console, MirroredStatus status) {
        return format == Format.json
                ? JsonMirroredStatus.render(status)
                : new TextMirroredStatus(console.screen(), layout()).render(status);
    }

    /** Backups are compared with the streams of the primary. */
    private static String renderMetrics(
            MirroredStatus status, MirroredSource.Observation observation, @Nullable SavedStreams backups) {
        var faultTolerances = new TreeMap<SiteName, FaultTolerance>();
        var backedUpUntil = new TreeMap<StreamId, Instant>();
        for (MirroredSource.Site site : observation.sites()) {
            ClusterSnapshot snapshot = site.survey().snapshot();
            faultTolerances.put(site.name(), FaultTolerance.of(site.topology().topology(), snapshot));
            if (backups != null && status.mirroring().isPrimary(site.name())) {
                backedUpUntil.putAll(
                        backups.savedUntil(snapshot, status.mirroring().time()));
                backedUpUntil.keySet().removeIf(stream -> stream.name().equals(ControlBucket.streamName(site.name())));
            }
        }
        return MetricsMirroredStatus.render(status, faultTolerances, backedUpUntil);
    }

    /** Monitoring repeats every few seconds, and so lists only the replicas of streams that are known to differ. */
    private Optional<GapProbe.Selection> selectListedStreams() {
        boolean isMonitoring = watchSeconds != null || format == Format.openmetrics;
        return Optional.of(isMonitoring ? GapProbe.Selection.ONLY_DIFFERING : GapProbe.Selection.FOR_STATUS);
    }

    private void checkUsage() {
        OptionChecks.requireInRange("--watch", watchSeconds, 1, 3600);
        if (watchSeconds != null && !source.isLive()) {
            throw new UsageException("--watch needs a live cluster, so it cannot be used with --snapshot");
        }
        if (watchSeconds != null && format == Format.openmetrics) {
            throw new UsageException(
                    "--watch cannot be used with --format openmetrics\n\nRun the command from a timer instead.");
        }
        if (backupsDirectory != null && format != Format.openmetrics) {
            throw new UsageException(
                    "--backups needs --format openmetrics\n\nThe age of backups is reported only as a metric.");
        }
    }

    private ExitCode printOnce(StatusContext context, LiveSource live, @Nullable SavedStreams backups)
            throws QueryFault, CredentialsException {
        Console console = context.console();
        Survey survey = source.isLive()
                ? live.surveyHealth(selectListedStreams())
                : source.survey(console, context.topology(), live);
        ClusterSnapshot snapshot = survey.snapshot();
        LiveTopology current =
                context.topology().withRunningGenerations(snapshot).withCurrentNames(snapshot);
        if (ClusterSourceOptions.reportOtherClusters(console, current.census(snapshot))) {
            return ExitCode.REFUSED;
        }
        ClusterStatus status = context.status(survey);

        if (format == Format.openmetrics) {
            Instant now = console.clock().now();
            console.print(MetricsStatus.render(
                    status,
                    FaultTolerance.of(current.topology(), snapshot),
                    backups == null ? new TreeMap<>() : backups.savedUntil(snapshot, now),
                    source.isLive() ? now : null));
        } else {
            console.print(render(console, status));
        }
        return usesExitCode && status.state() != ClusterState.HEALTHY ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    /** Observes once for {@code --watch}. A failure becomes part of the output, and the watch continues. */
    private String observeAndRender(StatusContext context, LiveSource live) {
        try {
            Survey survey = live.surveyHealth(selectListedStreams());
            ClusterSnapshot snapshot = survey.snapshot();
            Census census = context.topology()
                    .withRunningGenerations(snapshot)
                    .withCurrentNames(snapshot)
                    .census(snapshot);
            return census.hasForeignClusters()
                    ? renderFailure("refused", String.join(" ", ReachabilityText.describe(census)))
                    : render(context.console(), context.status(survey));
        } catch (QueryFault | CredentialsException e) {
            return renderFailure("out of reach", e.getMessage());
        }
    }

    /**
     * What every observation is compared with.
     *
     * @param baseline the snapshot of {@code --since}
     * @param clusterArguments the arguments for suggested commands to the same cluster
     * @param stores null for a snapshot file, which has none
     * @param unfinished null for a snapshot file
     */
    private record StatusContext(
            Console console,
            LiveTopology topology,
            @Nullable ClusterSnapshot baseline,
            String clusterArguments,
            @Nullable StoreStatus stores,
            @Nullable UnfinishedApply unfinished) {
        ClusterStatus status(Survey survey) {
            console.showActivity("Checking the cluster");
            ClusterSnapshot snapshot = survey.snapshot();
            LiveTopology running = topology.withRunningGenerations(snapshot);
            Guidance guidance = RecommendationPresenter.guidance(console, running, snapshot, clusterArguments)
                    .withFirstSteps(unfinished == null ? List.of() : unfinished.recommend(snapshot, clusterArguments))
                    .withTopologyEdits(
                            ReplacementResolver.of(running.topology(), snapshot).notes());
            ClusterStatus status = StatusReader.read(
                    running.withCurrentNames(snapshot).topology(), survey, baseline, clusterArguments, guidance);
            return stores == null ? status : stores.addTo(status, console, running, snapshot, clusterArguments);
        }
    }

    private String renderFailure(String state, String reason) {
        return format == Format.json
                ? JsonStatus.renderFailure(state, Messages.toOneLine(reason))
                : ErrorText.render(reason, Screen.FILE) + "\n";
    }

    private String render(Console console, ClusterStatus status) {
        if (format == Format.json) {
            return JsonStatus.render(status);
        }
        return new TextStatus(console.screen(), layout()).render(status);
    }

    private TextStatus.Layout layout() {
        return isWide ? TextStatus.Layout.WIDE : TextStatus.Layout.COMPACT;
    }
}
