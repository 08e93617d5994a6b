package io.stretchc.cli.status;

import io.stretchc.application.apply.SafetyCopyDirectory;
import io.stretchc.application.importer.RunningSettings;
import io.stretchc.application.mirroring.MirroredSource;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.FailoverReadiness;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.CompareOption;
import io.stretchc.cli.common.ViewFormat;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.SiteLink;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.status.MirroringChecks;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import io.stretchc.render.status.VerifyView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc verify}: checks the invariants of a healthy cluster. */
@Command(
        name = "verify",
        description = {
            "Run all health checks on a cluster, and print PASS, FAIL or UNKNOWN for each.",
            CompareOption.CHANGES_HELP + " Exits with code 3 if a check fails, or lacks a reply."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc verify topologies/stretch.yaml",
            "  stretchc verify topologies/stretch.yaml --since before.json",
            "  stretchc verify topologies/stretch.yaml --config /etc/nats/nats.conf",
            "  stretchc verify topologies/stretch.yaml --snapshot snapshot.json --format json"
        })
public final class VerifyCommand extends AbstractCommand {
    /** How often the cluster is observed at most, so that a transient violation can pass. */
    private static final int MAX_OBSERVATIONS = 4;

    private static final Duration OBSERVATION_INTERVAL = Duration.ofSeconds(1);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the running lab).")
    private @Nullable String topologyFile;

    @Mixin
    private final SinceOption since = new SinceOption();

    @Mixin
    private final CompareOption compare = new CompareOption();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A running server's configuration file, or a directory of them, to compare with the"
                    + " topology. Repeatable. By default, digests, fingerprints and reported settings are compared.")
    private List<String> configFiles = List.of();

    @Option(names = "--strict", description = "Exit with code 3 for any UNKNOWN, even if no reply is missing.")
    private boolean strict;

    @Option(
            names = "--allow-failover",
            description =
                    "Exit with code 0 if the cluster is failed over, and only the checks fail that need the lost servers.")
    private boolean allowsFailover;

    @Option(names = "--format", paramLabel = "F", description = "Output format: text or json.")
    private ViewFormat format = ViewFormat.text;

    @Mixin
    private final ClusterSourceOptions source = new ClusterSourceOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException {
        if (!source.isLive()) {
            compare.rejectForSnapshot();
        }
        String file = source.connectionOptions.chooseTopologyFile(console, topologyFile);
        Optional<MirroredFile> mirrored = source.findMirrored(console, file);
        if (mirrored.isPresent()) {
            return verifyMirrored(console, mirrored.get());
        }
        return source.compareWithHosts(console, file, (topology, live) -> verify(console, file, topology, live));
    }

    private ExitCode verify(Console console, String file, LiveTopology declared, LiveSource live)
            throws QueryFault, CredentialsException {
        String clusterArguments = source.clusterArguments(file);
        Result result = check(console, file, declared, live, clusterArguments, UnaryOperator.identity());
        return report(console, result.topology(), result.snapshot(), result.view(), clusterArguments);
    }

    private ExitCode verifyMirrored(Console console, MirroredFile file) throws QueryFault, CredentialsException {
        since.rejectFor(file);
        if (!configFiles.isEmpty()) {
            throw ClusterSourceOptions.needsOneSite("--config", file);
        }
        try (var both = new MirroredSource(console, source.connectionOptions.connection(), file)) {
            MirroredSource.Observation observation = both.observe(Optional.of(GapProbe.Selection.ONLY_DIFFERING));
            var sites = new TreeMap<SiteName, VerifyView>();
            for (MirroredSource.Site site : observation.sites()) {
                Result result = source.withHosts(
                        site.console(),
                        file.name(),
                        site.topology(),
                        topology -> check(
                                site.console(),
                                file.name(),
                                topology,
                                site.live(),
                                both.arguments(),
                                SiteLink::withoutOrigins));
                sites.put(site.name(), result.view());
            }
            var checks = new MirroringChecks(observation.mirroring(), observation.state());
            List<ServerName> lost = file.topology().sites().stream()
                    .filter(site -> observation.mirroring().roleOf(site) == MirroringStatus.SiteRole.LOST)
                    .flatMap(site -> both.serversOf(site).stream())
                    .toList();
            var mirroring = new VerifyView(file.topology().name(), checks.evaluate(), 0, checks.findExpected(), lost);
            List<VerifyView> views =
                    Stream.concat(sites.values().stream(), Stream.of(mirroring)).toList();
            format.print(
                    console,
                    () -> mirroring.renderJsonWith(sites),
                    screen -> views.stream()
                            .map(view -> "Cluster " + Messages.sanitize(view.cluster()) + "\n"
                                    + view.renderText(screen, both.arguments()))
                            .collect(Collectors.joining("\n")));
            return views.stream().anyMatch(this::fails) ? ExitCode.DIFFERENT : ExitCode.OK;
        }
    }

    private record Result(LiveTopology topology, ClusterSnapshot snapshot, VerifyView view) {}

    /**
     * Checks one cluster.
     *
     * @param scope leaves out of the last snapshot what other checks judge
     */
    private Result check(
            Console console,
            String file,
            LiveTopology loaded,
            LiveSource live,
            String clusterArguments,
            UnaryOperator<ClusterSnapshot> scope)
            throws QueryFault, CredentialsException {
        ClusterSnapshot baseline = since.read(console, loaded);
        Survey survey = source.survey(console, loaded, live);
        ClusterSnapshot snapshot = survey.snapshot();
        LiveTopology declared = loaded.withRunningGenerations(snapshot);
        ConfigComparison configurations = new DriverEvidence(console, declared, snapshot)
                .addTo(RunningSettings.of(declared, snapshot, configFiles, console));
        ClusterSnapshot previous = null;
        for (int observations = 1; ; observations++) {
            LiveTopology current = declared.withCurrentNames(snapshot);
            if (ClusterSourceOptions.reportOtherClusters(console, current.census(snapshot))) {
                throw new CommandExitException(ExitCode.REFUSED, null);
            }
            var context = new CheckContext(current.topology(), snapshot, previous, baseline, configurations);
            List<Finding> findings = HealthChecks.evaluateInvariants(context);
            boolean shouldRetry = source.isLive() && observations < MAX_OBSERVATIONS && hasTransientViolation(findings);
            if (!shouldRetry || !Watcher.trySleep(OBSERVATION_INTERVAL)) {
                if (source.isLive()) {
                    Survey compared =
                            live.withComparedGaps(survey, GapProbe.Selection.withinBudgetAnd(compare.streams()));
                    Survey examined = live.withDefects(live.withMessageFlow(compared));
                    snapshot = scope.apply(live.withCertificates(examined.snapshot(), declared.hosts()));
                    context = new CheckContext(current.topology(), snapshot, previous, baseline, configurations)
                            .withDefects(examined.defects());
                    findings = HealthChecks.evaluateInvariants(context);
                }
                var all = new ArrayList<>(findings);
                all.addAll(findEmptiedStreams(console, file, loaded, snapshot));
                ReplacementResolver replacements = ReplacementResolver.of(declared.topology(), snapshot);
                declared.hosts().ifPresent(hosts -> all.addAll(new FailoverReadiness(hosts).check(replacements)));
                List<ServerName> removed = findRemovedServers(console, declared, context, clusterArguments);
                VerifyView view = VerifyView.of(declared.topology(), all)
                        .withExpected(
                                StatusReader.findExpected(context, findings, removed),
                                StatusReader.findLostServers(context, removed));
                return new Result(declared, snapshot, view);
            }
            previous = snapshot;
            survey = live.survey();
            snapshot = survey.snapshot();
        }
    }

    private List<Finding> findEmptiedStreams(
            Console console, String file, LiveTopology topology, ClusterSnapshot snapshot) {
        if (!source.isLive()) {
            return List.of();
        }
        var copies = new SafetyCopyDirectory(console, source.connectionOptions.connection(), topology, Path.of(file));
        return copies.findEmptied(snapshot).entrySet().stream()
                .map(loss -> new Finding(
                        Invariant.IV302,
                        "stream " + Messages.sanitize(loss.getKey().path()),
                        Verdict.BROKEN,
                        loss.getValue()))
                .toList();
    }

    /** Only the planner can tell servers that a failover removed from those that are new in the topology. */
    private static List<ServerName> findRemovedServers(
            Console console, LiveTopology declared, CheckContext context, String arguments) {
        return context.membership().unreachable().isEmpty()
                ? List.of()
                : RecommendationPresenter.guidance(console, declared, context.snapshot(), arguments)
                        .removedServers();
    }

    private ExitCode report(
            Console console,
            LiveTopology declared,
            ClusterSnapshot snapshot,
            VerifyView view,
            String clusterArguments) {
        ReplacementResolver.of(declared.topology(), snapshot).notes().forEach(console::say);
        format.print(console, view::renderJson, screen -> view.renderText(screen, clusterArguments));
        if (format == ViewFormat.text) {
            LiveTopology current = declared.withCurrentNames(snapshot);
            current.findFailbackAdvice(snapshot, clusterArguments).ifPresent(console::say);
            if (source.isLive() && HealthChecks.needsPlan(current.topology(), snapshot)) {
                console.say("Next: " + Stretchc.status().render(clusterArguments));
            }
        }
        return fails(view) ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private boolean fails(VerifyView view) {
        boolean isAllowed = allowsFailover && view.failsOnlyByFailover();
        return (view.count(Verdict.BROKEN) > 0 && !isAllowed)
                || view.lacksEvidence()
                || (strict && view.count(Verdict.UNKNOWN) > 0);
    }

    private static boolean hasTransientViolation(List<Finding> findings) {
        return findings.stream()
                .anyMatch(f -> f.verdict() != Verdict.HOLDS && f.invariant().canBeTransient());
    }
}
