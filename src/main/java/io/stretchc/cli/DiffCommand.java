package io.stretchc.cli;

import io.stretchc.application.importer.ConfFiles;
import io.stretchc.application.plan.Comparisons;
import io.stretchc.application.plan.RecoveryPreviews;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.GitFile;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.render.JsonDiff;
import io.stretchc.render.MarkdownDiff;
import io.stretchc.render.Screen;
import io.stretchc.render.TextDiff;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code stretchc diff}: what a change of a topology means. */
final class DiffCommand extends Command {
    /** The formats of a result that people also read on a page. */
    enum Format {
        text,
        markdown,
        json;

        /** What differs, between two topologies or in a live cluster. */
        String of(TopologyDiff diff, boolean live, String topology, Screen screen) {
            return switch (this) {
                case text -> TextDiff.render(diff, live, screen);
                case markdown -> MarkdownDiff.render(diff, live, topology);
                case json -> JsonDiff.render(diff);
            };
        }
    }

    final String help = says("""
            Show what a change of a topology means: which servers reload, restart, come or go, which streams
            move, and which losses the cluster survives before and after it.

            Compares the compiled configurations, and says of each setting what the running release does about
            it.

              stretchc diff git:main:topologies/stretch.yaml topologies/stretch.yaml
              stretchc diff old.yaml new.yaml --snapshot snapshot.json --format markdown
              stretchc diff snapshot.json new.yaml   # the cluster as it was seen
              stretchc diff /etc/nats/nats.conf new.yaml   # the configuration that a server runs with
              stretchc diff old.yaml new.yaml --exit-code   # 3 if anything changes
            """);
    private final Value<String> old = argument("OLD", """
            Topology before the change: a file, or git:REV:path; or what runs: a snapshot of `observe` (.json), the
            configuration of a server (.conf), or a directory with those of all servers.""");
    private final Value<String> next = argument("NEW", "Topology after the change: a file, or git:REV:path.");
    private final Value<@Nullable String> snapshot =
            text("--snapshot FILE", "Take the places and sizes of streams from a snapshot of `observe`.");
    private final Value<Format> format = option("--format F", "text, markdown or json.", Format.text);
    private final Value<Boolean> exitCode = flag("--exit-code", "End with 3 if anything changes.");

    @Override
    ExitCode run(Console console) throws ConfException {
        TopologyDiff diff = diff(console);
        console.print(format.get().of(diff, false, GitFile.checkedOut(next.get()), console.screen()));
        return exitCode.get() && diff.different() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private TopologyDiff diff(Console console) throws ConfException {
        TopologyComparison comparison = Comparisons.of(console);
        if (old.get().endsWith(".json") && snapshot.get() != null) {
            throw misuse("OLD is a snapshot already; leave out --snapshot, or name the old topology as OLD.");
        }
        if (old.get().endsWith(".json")) {
            ClusterSnapshot seen = SnapshotFile.read(old.get(), console);
            LiveTopology after = LiveTopology.load(next.get(), console);
            SurvivalTable survival = RecoveryPreviews.survival(after.topology(), seen);
            return comparison.of(seen, null, after.topology(), after.declared(), survival);
        }
        if (ConfFiles.named(old.get())) {
            ResolvedTopology after = TopologyLoader.read(console, next.get(), null);
            return comparison.of(
                    ConfFiles.read(List.of(old.get()), after.backbone().name(), console), after);
        }
        LiveTopology before;
        try {
            before = LiveTopology.load(old.get(), console);
        } catch (CommandExitException e) {
            LiveTopology.load(next.get(), console); // its errors are shown, too
            throw e;
        }
        LiveTopology after = LiveTopology.load(next.get(), console);
        ClusterSnapshot seen = snapshot.get() == null ? null : SnapshotFile.read(snapshot.get(), console);
        if (seen != null) {
            ServerVersion runs = seen.release().orElse(null);
            boolean upgraded = !Objects.equals(before.declared(), after.declared());
            before = LiveTopology.loadFor(runs, old.get(), console);
            after = upgraded ? after : LiveTopology.loadFor(runs, next.get(), console);
        }
        return comparison.of(before.topology(), after.topology(), seen).with(after.findings(), before.findings());
    }
}
