package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.release.Technique;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The plans that `plan recover` would make after losses that have not happened.
 *
 * @param observed the cluster as it was observed; null to take it as declared
 */
public record ForeseenRecovery(
        ResolvedTopology topology,
        Plan.Source source,
        @Nullable ClusterSnapshot observed) {
    /** The way back from a loss, as a command and its cost, or why there is none. */
    public SurvivalTable.Recovery of(LossCase loss) {
        if (observed != null) {
            return told(plan(loss).orElse(null));
        }
        AlikeStreams alike = AlikeStreams.of(topology);
        return told(new ForeseenRecovery(alike.once(), source, null).plan(loss).orElse(null), alike::steps);
    }

    /**
     * The same for a result of {@link #plan}.
     *
     * @param result null if nothing could be planned
     */
    public static SurvivalTable.Recovery told(@Nullable PlanResult result) {
        return told(result, p -> p.steps().size());
    }

    private static SurvivalTable.Recovery told(@Nullable PlanResult result, ToIntFunction<Plan> counted) {
        if (result == null) {
            return new SurvivalTable.Recovery(0, "not planned: the topology has no `server_version`");
        }
        if (result instanceof PlanResult.Planned planned) {
            Technique technique = planned.plan().strategy().technique();
            int steps = counted.applyAsInt(planned.plan());
            String by = technique == null ? "" : ", by " + technique.title();
            return new SurvivalTable.Recovery(steps, steps + " steps" + by);
        }
        String why = result instanceof PlanResult.Refused refused
                ? "none: " + refused.reasons().get(0).sentence()
                : "none needed";
        return new SurvivalTable.Recovery(0, why);
    }

    /** What the planner makes of a loss; empty if the release is not known. */
    public Optional<PlanResult> plan(LossCase loss) {
        ServerVersion version = topology.backbone().version();
        if (observed == null && version == null) {
            return Optional.empty();
        }
        ClusterSnapshot after = observed == null
                ? AfterLoss.declared(topology, java.util.Objects.requireNonNull(version), loss.servers())
                : AfterLoss.observed(observed, loss.servers());
        SiteName lost = loss.name();
        ResolvedTopology there = FailureScope.in(topology, lost);
        return Optional.of(
                Planner.plan(new PlanInput(there, source, after, "sha256:foreseen", null), new Scenario.Recover(lost)));
    }
}
