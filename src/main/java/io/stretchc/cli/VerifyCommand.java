package io.stretchc.cli;

import io.stretchc.application.importer.RunningSettings;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.CheckContext;
import io.stretchc.cluster.status.Configurations;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariants;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.nats.CredentialsException;
import io.stretchc.render.VerifyView;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc verify}: checks the invariants of a healthy cluster. */
@Command(
        name = "verify",
        description = {
            "Check a live cluster against the invariants of a healthy one, each with a code and evidence.",
            "Changes nothing. Ends with 3 if an invariant is broken. Finds the login like `observe`."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc verify topologies/stretch.yaml",
            "  stretchc verify topologies/stretch.yaml --since before.json",
            "  stretchc verify topologies/stretch.yaml --config /etc/nats/nats.conf",
            "  stretchc verify topologies/stretch.yaml --snapshot snapshot.json --format json"
        })
final class VerifyCommand extends AbstractCommand {
    /** The number of observations in which a short disturbance can pass. */
    private static final int LOOKS = 4;

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the lab that runs).")
    private @Nullable String topologyFile;

    @Mixin
    private final SinceOption since = new SinceOption();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Compare all settings in this configuration file of a running server, or in all files of a"
                    + " directory; may be repeated. Without it, only the settings that servers report are"
                    + " compared.")
    private List<String> configFiles = List.of();

    @Option(names = "--strict", description = "End with 3 also if an invariant could not be checked.")
    private boolean strict;

    @Option(names = "--format", paramLabel = "F", description = "text or json.")
    private ViewFormat format = ViewFormat.text;

    @Mixin
    private final LookOptions source = new LookOptions();

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        String file = source.connectionOptions.chooseTopologyFile(console, topologyFile);
        return source.compare(console, file, (topology, live) -> verify(console, topology, live, source.typed(file)));
    }

    private ExitCode verify(Console console, LiveTopology topology, LiveSource live, String typed)
            throws QueryFault, CredentialsException {
        ClusterSnapshot before = since.read(console, topology);
        ClusterSnapshot now = source.survey(console, topology, live).snapshot();
        Configurations running = RunningSettings.of(topology, now, configFiles, console);
        ClusterSnapshot earlier = null;
        for (int looks = 1; ; looks++) {
            LiveTopology there = topology.adopting(now);
            if (LookOptions.refuses(console, there.census(now))) {
                return ExitCode.REFUSED;
            }
            List<Finding> findings =
                    Invariants.judge(new CheckContext(there.topology(), now, earlier, before, running));
            if (!source.live() || looks == LOOKS || !worthALook(findings) || !Watcher.pause(BETWEEN_LOOKS)) {
                ReplacementResolver.of(topology.topology(), now).notes().forEach(console::say);
                var view = VerifyView.of(topology.topology(), findings);
                format.print(console, view::json, view::text);
                if (format == ViewFormat.text) {
                    there.evacuation(now, typed).ifPresent(console::say);
                    if (source.live() && Invariants.needPlan(there.topology(), now)) {
                        console.say("Next: stretchc status " + typed);
                    }
                }
                boolean broken = view.count(Verdict.BROKEN) > 0 || (strict && view.count(Verdict.UNKNOWN) > 0);
                return broken ? ExitCode.DIFFERENT : ExitCode.OK;
            }
            earlier = now;
            now = live.survey().snapshot();
        }
    }

    private static boolean worthALook(List<Finding> findings) {
        return findings.stream()
                .anyMatch(f -> f.verdict() != Verdict.HOLDS && f.invariant().moving());
    }
}
