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

/** {@code stretchc verify}: checks the invariants of a healthy cluster. */
final class VerifyCommand extends Command {
    /** The number of observations in which a short disturbance can pass. */
    private static final int LOOKS = 4;

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    final String help = says("""
            Check a live cluster against the invariants of a healthy one, each with a code and evidence.

            Changes nothing. Ends with 3 if an invariant is broken. Finds the login like `observe`.

              stretchc verify topologies/stretch.yaml
              stretchc verify topologies/stretch.yaml --since before.json
              stretchc verify topologies/stretch.yaml --config /etc/nats/nats.conf
              stretchc verify topologies/stretch.yaml --snapshot snapshot.json --format json
            """);
    private final Value<@Nullable String> given =
            optional("TOPOLOGY", "Topology file (default: $STRETCHC_TOPOLOGY, or that of the lab that runs).");
    private final SinceOption since = with(new SinceOption());
    private final Value<List<String>> configurations = texts("--config FILE", """
            Compare all settings in this configuration file of a running server, or in all files of a directory; may be
            repeated. Without it, only the settings that servers report are compared.""");
    private final Value<Boolean> strict = flag("--strict", "End with 3 also if an invariant could not be checked.");
    private final Value<ViewFormat> format = option("--format F", "text or json.", ViewFormat.text);
    private final LookOptions options = with(new LookOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        String file = topology(given.get(), options.connection, console);
        return options.compare(console, file, (topology, live) -> verify(console, topology, live, options.typed(file)));
    }

    private ExitCode verify(Console console, LiveTopology topology, LiveSource live, String typed)
            throws QueryFault, CredentialsException {
        ClusterSnapshot before = since.read(console, topology);
        ClusterSnapshot now = options.survey(console, topology, live).snapshot();
        Configurations running = RunningSettings.of(topology, now, configurations.get(), console);
        ClusterSnapshot earlier = null;
        for (int looks = 1; ; looks++) {
            LiveTopology there = topology.adopting(now);
            if (LookOptions.refuses(console, there.census(now))) {
                return ExitCode.REFUSED;
            }
            List<Finding> findings =
                    Invariants.judge(new CheckContext(there.topology(), now, earlier, before, running));
            if (!options.live() || looks == LOOKS || !worthALook(findings) || !Watcher.pause(BETWEEN_LOOKS)) {
                ReplacementResolver.of(topology.topology(), now).notes().forEach(console::say);
                var view = VerifyView.of(topology.topology(), findings);
                format.get().print(console, view::json, view::text);
                if (format.get() == ViewFormat.text) {
                    there.evacuation(now, typed).ifPresent(console::say);
                    if (options.live() && Invariants.needPlan(there.topology(), now)) {
                        console.say("Next: stretchc status " + typed);
                    }
                }
                boolean broken = view.count(Verdict.BROKEN) > 0 || (strict.get() && view.count(Verdict.UNKNOWN) > 0);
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
