package io.stretchc.cli;

import io.stretchc.application.plan.Comparisons;
import io.stretchc.application.plan.ConfigChangePlanner;
import io.stretchc.application.plan.RecoveryPreviews;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.CensusText;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.release.KnownReleases;
import java.util.List;
import java.util.Optional;

/** {@code stretchc drift}: whether a live cluster is what its topology declares. */
final class DriftCommand extends Command {
    final String help = says("""
            Show in what a live cluster differs from its topology: servers, their configurations and tags, and
            streams.

            Changes nothing. Ends with 3 if anything differs, for a nightly job. Finds the login like `observe`.

              stretchc drift topologies/stretch.yaml
            """);
    private final Value<String> file = argument("TOPOLOGY", "Topology file.");
    private final Value<DiffCommand.Format> format =
            option("--format F", "text, markdown or json.", DiffCommand.Format.text);
    private final LookOptions options = with(new LookOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        return options.compare(console, file.get(), (topology, live) -> {
            ClusterSnapshot seen = options.look(console, live);
            if (!seen.unheard().isEmpty()) {
                throw QueryFault.lost(CensusText.unheard(seen.unheard())
                        + " So it is unknown what differs. Look again, best on a" + " machine near the servers.");
            }
            ResolvedTopology there = topology.adopting(seen).topology();
            ResolvedTopology kept = ConfigChangePlanner.ofLab(console, topology);
            ResolvedTopology before =
                    kept == null ? null : ReplacementResolver.of(kept, seen).topology();
            List<ServerName> missing = ConfigChangePlanner.away(before, there, seen);
            TopologyDiff diff = Comparisons.of(console)
                    .of(seen, before, there, topology.declared(), RecoveryPreviews.survival(there, seen))
                    .without(missing);
            console.print(format.get().of(diff, true, file.get(), console.screen()));
            if (!missing.isEmpty()) {
                console.say(
                        "What to do about " + Messages.all(missing) + ": stretchc status " + options.typed(file.get()));
                return ExitCode.DIFFERENT;
            }
            Optional<String> advice = topology.adopting(seen)
                    .evacuation(seen, options.typed(file.get()))
                    .or(() -> topology.release(seen, options.typed(file.get())));
            if (advice.isPresent()) {
                console.say(advice.get());
            } else if (diff.different() && format.get() == DiffCommand.Format.text && canBePlanned(diff, seen)) {
                console.say("To change the cluster to the topology: stretchc plan " + options.typed(file.get()));
            }
            return diff.different() ? ExitCode.DIFFERENT : ExitCode.OK;
        });
    }

    private static boolean canBePlanned(TopologyDiff diff, ClusterSnapshot seen) {
        ServerVersion version = seen.release().orElseGet(KnownReleases::newest);
        return diff.servers().stream().noneMatch(s -> s.effect() == ServerChange.Effect.IMPOSSIBLE)
                && diff.streams().stream()
                        .flatMap(stream -> stream.settings().stream())
                        .allMatch(change -> StreamUpdateRules.accepts(change, version));
    }
}
