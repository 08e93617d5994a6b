package io.stretchc.change.diff;

import io.stretchc.Topologies;
import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.release.ReloadTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Comparisons of topologies for tests. */
public final class Diffs {
    /** The packaged table. */
    static final ReloadTable RELOADS = ReloadTable.parse(Topologies.resource("release/changes.txt"));

    static final MeasuredEffects EFFECTS = new MeasuredEffects(RELOADS.effects(), null);

    private Diffs() {}

    static List<Warning> obstacles(List<ServerChange> changes, ResolvedTopology after) {
        return Lists.concat(
                new StagedChanges(comparison().effectsOn(after), after.backbone(), changes).warnings(),
                comparison().findEncryptionObstacles(changes, after));
    }

    /** Compares two topologies given as text. */
    public static TopologyDiff of(String before, String after, @Nullable ClusterSnapshot seen) {
        return comparison().of(Topologies.resolve(before), Topologies.resolve(after), seen);
    }

    /** Compares a cluster as it was seen with a topology given as text. */
    static TopologyDiff of(ClusterSnapshot seen, String after) {
        ResolvedTopology topology = Topologies.resolve(after);
        return comparison()
                .of(seen, null, topology, topology.backbone().version(), SiteLossTables.ofObserved(topology, seen));
    }

    public static TopologyComparison comparison() {
        return new TopologyComparison(
                new ConfigCompiler(Topologies.templates()), RELOADS, SiteLossTables::ofDeclared, variable -> null);
    }

    /** Returns the causes of the warnings of one kind. */
    static List<Warning> causes(TopologyDiff diff, Warning.Kind kind) {
        return diff.warnings().stream().filter(w -> w.kind() == kind).toList();
    }
}
