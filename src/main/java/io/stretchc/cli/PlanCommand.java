package io.stretchc.cli;

import io.stretchc.application.plan.ConfigChangePlanner;
import io.stretchc.application.plan.PlanMaking;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** {@code stretchc plan}: makes the plan that is due, or that of a scenario. */
final class PlanCommand extends PlanAsked {
    final String help = says("""
            Make the plan that leads from a live cluster, or a snapshot of one, to what the topology declares.

            It asks only what no look can show: whether servers that do not answer are gone for good. Changes
            nothing: the plan is a file that `show` displays, people approve and `apply` carries out.

              stretchc plan topologies/stretch.yaml -o plan.yaml
              stretchc plan --lost us topologies/stretch.yaml -o plan.yaml
              stretchc plan --stop us topologies/stretch.yaml -o plan.yaml
            """);
    private final Value<List<String>> files =
            arguments("0..*", "TOPOLOGY", "Topology file (default: $STRETCHC_TOPOLOGY, or that of the lab that runs).");
    private final Value<List<String>> lost =
            texts("--lost X[,X...]", "Sites and servers that are gone for good: go on without them.");
    private final Value<List<String>> away =
            texts("--away X[,X...]", "Sites and servers that will come back with their disks: wait for them.");
    private final Value<List<String>> stop =
            texts("--stop X[,X...]", "Sites and servers that are to be stopped for a while: relieve them first.");
    private final Value<@Nullable ServerVersion> release = parsed("--release V", """
            Upgrade all servers to this release of nats-server, one at a time.""", new VersionOption());

    @Override
    ExitCode run(Console console) throws CredentialsException {
        if (files.get().size() > 1) {
            String word = files.get().get(0);
            throw misuse(
                    "There is no scenario " + Messages.of(word) + "." + Nearest.question(word, PlanScenario.names()));
        }
        if (Stream.of(lost.get(), away.get(), stop.get(), targets.get())
                                .filter(l -> !l.isEmpty())
                                .count()
                        + (release.get() == null ? 0 : 1)
                > 1) {
            throw misuse("Give one of --lost, --away, --stop, --release and --target; a plan does one of them.");
        }
        String file = topology(files.get().isEmpty() ? null : files.get().get(0), options.connection, console);
        var making = new PlanMaking(console, options.request(file));
        if (!stop.get().isEmpty()) {
            return making.make(PlanMaking.stop(stop.get()));
        }
        if (release.get() != null) {
            return making.make(making.upgrade(release.get(), false));
        }
        var change = new ConfigChangePlanner(console, from.get(), targets.get(), false);
        return targets.get().isEmpty()
                ? making.due(
                        change,
                        new RecommendationPresenter.Answers(lost.get(), away.get()),
                        technique.get(),
                        backups.get())
                : making.make(change);
    }

    @Override
    CommandSpec spec() {
        spec.usageMessage()
                .customSynopsis(
                        "stretchc plan [OPTION...] [TOPOLOGY]", "       stretchc plan SCENARIO [OPTION...] TOPOLOGY");
        return super.spec();
    }
}
