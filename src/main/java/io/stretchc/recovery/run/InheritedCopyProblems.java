package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The problems that mirrors and sources had before a run, and that its plan does not set out to repair. */
final class InheritedCopyProblems {
    private final ResolvedTopology topology;
    private final Plan plan;
    private final ClusterSnapshot start;

    /** Computed on first use, because most runs end without such a violation. */
    private @Nullable List<Problem> problems;

    InheritedCopyProblems(ResolvedTopology topology, Plan plan, ClusterSnapshot start) {
        this.topology = topology;
        this.plan = plan;
        this.start = start;
    }

    boolean contains(Finding finding) {
        Problem now = finding.problem();
        if (now == null
                || (now.kind() == ProblemKind.COPYING_STALLED
                        && isReconnected(new StreamId(now.account(), now.stream())))) {
            return false;
        }
        if (problems == null) {
            problems =
                    HealthChecks.findProblems(new CheckContext(topology, start, start, null, ConfigComparison.UNKNOWN));
        }
        return problems.stream()
                .anyMatch(before -> before.kind() == now.kind()
                        && before.account().equals(now.account())
                        && before.stream().equals(now.stream()));
    }

    private boolean isReconnected(StreamId stream) {
        return plan.steps().stream()
                .anyMatch(step -> step.action().sourcingStreams().contains(stream));
    }
}
