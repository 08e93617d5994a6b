package io.stretchc.cli;

import io.stretchc.application.backup.SavedStreams;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.backups.store.BackupException;
import io.stretchc.change.survival.Reserve;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.CensusText;
import io.stretchc.cluster.status.ClusterState;
import io.stretchc.cluster.status.ClusterStatus;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.cluster.status.StatusReader;
import io.stretchc.cluster.status.Survey;
import io.stretchc.nats.CredentialsException;
import io.stretchc.render.JsonStatus;
import io.stretchc.render.MetricsStatus;
import io.stretchc.render.TextStatus;
import java.time.Duration;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc status}: compares the live cluster with its topology. */
@Command(
        name = "status",
        description = {
            "Report the state of a live cluster, what is wrong, and which command comes next.",
            "Changes nothing. Finds the login like `observe`."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc status topologies/stretch.yaml",
            "  stretchc status topologies/stretch.yaml --watch",
            "  stretchc status topologies/stretch.yaml --since before.json",
            "  stretchc status topologies/stretch.yaml --snapshot snapshot.json --format json",
            "  stretchc status topologies/stretch.yaml --format openmetrics > stretchc.prom"
        })
final class StatusCommand extends AbstractCommand {
    /** The formats of a status. */
    enum Format {
        text,
        json,
        openmetrics
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the lab that runs).")
    private @Nullable String topologyFile;

    @Option(
            names = "--watch",
            paramLabel = "SECONDS",
            arity = "0..1",
            fallbackValue = "3",
            description = "Observe again every S seconds (default: 3) until interrupted: in place on a terminal,"
                    + " otherwise a new block whenever something has changed.")
    private @Nullable Integer watchSeconds;

    @Option(names = "--exit-code", description = "End with 3 unless the cluster is healthy.")
    private boolean usesExitCode;

    @Option(
            names = "--format",
            paramLabel = "F",
            description = "text, json, or openmetrics: metrics for Prometheus, by way of the node exporter.")
    private Format format = Format.text;

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "With openmetrics: also tell up to when the backups in this directory have the messages of"
                    + " each stream.")
    private @Nullable String backupsDirectory;

    @Mixin
    private final SinceOption since = new SinceOption();

    @Mixin
    private final LookOptions source = new LookOptions();

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        OptionChecks.requireInRange("--watch", watchSeconds, 1, 3600);
        if (watchSeconds != null && !source.live()) {
            throw new UsageException(
                    "--watch and --snapshot cannot be used together: one observes a live cluster, the other reads a"
                            + " file.");
        }
        if (watchSeconds != null && format == Format.openmetrics) {
            throw new UsageException(
                    "--watch and --format openmetrics cannot be used together: a file of metrics holds one look.");
        }
        if (backupsDirectory != null && format != Format.openmetrics) {
            throw new UsageException(
                    "--backups needs --format openmetrics: only the metrics tell how old backups are.");
        }
        SavedStreams saved = backupsDirectory == null ? null : SavedStreams.below(backupsDirectory);
        String file = source.connectionOptions.chooseTopologyFile(console, topologyFile);
        return source.compare(console, file, (topology, live) -> {
            ClusterSnapshot before = since.read(console, topology);
            var view = new View(console, topology, before, source.typed(file));
            if (watchSeconds == null) {
                return once(view, live, saved);
            }
            new Watcher(console, console.terminal().out() && format == Format.text, Watcher::pause)
                    .run(() -> block(view, live), Duration.ofSeconds(watchSeconds));
            return ExitCode.OK;
        });
    }

    private ExitCode once(View view, LiveSource live, @Nullable SavedStreams saved)
            throws QueryFault, CredentialsException {
        Console console = view.console();
        Survey survey = source.survey(console, view.topology(), live);
        ClusterSnapshot seen = survey.snapshot();
        LiveTopology there = view.topology().adopting(seen);
        if (LookOptions.refuses(console, there.census(seen))) {
            return ExitCode.REFUSED;
        }
        ClusterStatus status = view.status(survey);
        ReplacementResolver.of(view.topology().topology(), seen).notes().forEach(console::say);
        console.print(
                format == Format.openmetrics
                        ? MetricsStatus.render(
                                status,
                                Reserve.of(there.topology(), seen),
                                saved == null
                                        ? new TreeMap<>()
                                        : saved.upTo(seen, console.clock().now()),
                                source.live() ? console.clock().now() : null)
                        : render(console, status));
        return usesExitCode && status.state() != ClusterState.HEALTHY ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private String block(View view, LiveSource live) {
        try {
            Survey survey = live.survey();
            ClusterSnapshot seen = survey.snapshot();
            Census census = view.topology().adopting(seen).census(seen);
            return census.twoClusters()
                    ? nothing("refused", String.join(" ", CensusText.of(census)))
                    : render(view.console(), view.status(survey));
        } catch (QueryFault | CredentialsException e) {
            return nothing("out of reach", e.getMessage());
        }
    }

    /** What one look after the other is compared with. */
    private record View(
            Console console,
            LiveTopology topology,
            @Nullable ClusterSnapshot before,
            String typed) {
        ClusterStatus status(Survey survey) {
            ClusterSnapshot seen = survey.snapshot();
            var next = RecommendationPresenter.next(console, topology, seen, typed);
            return StatusReader.read(topology.adopting(seen).topology(), survey, before, typed, next);
        }
    }

    private String nothing(String state, String why) {
        return format == Format.json ? JsonStatus.nothing(state, why) : state + ": " + why + "\n";
    }

    private String render(Console console, ClusterStatus status) {
        return format == Format.json ? JsonStatus.render(status) : new TextStatus(console.screen()).render(status);
    }
}
