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
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts the plans that {@code plan --lost} would create after losses that have not happened.
 *
 * @param observed the observed cluster; null to take it as declared
 */
public record RecoveryForecast(
        ResolvedTopology topology,
        Plan.Source source,
        @Nullable ClusterSnapshot observed) {
    /**
     * A recovery without a step for each stream.
     *
     * @param result has the steps of one stream of each kind, and the loss report of all; null if the version is unknown
     */
    record Outline(@Nullable PlanResult result, SurvivalTable.Recovery summary) {}

    /** Summarizes the recovery from a loss: its steps and its technique, or why there is none. */
    public SurvivalTable.Recovery summarizeRecoveryFrom(LossCase loss) {
        return outline(loss).summary();
    }

    Outline outline(LossCase loss) {
        if (observed != null) {
            PlanResult result = plan(loss).orElse(null);
            return new Outline(result, summarize(result, plan -> plan.steps().size()));
        }
        RepresentativeStreams representatives = RepresentativeStreams.of(topology, loss);
        PlanResult result = new RecoveryForecast(representatives.topology(), source, null)
                .plan(loss)
                .orElse(null);
        return new Outline(
                result instanceof PlanResult.Planned planned
                        ? new PlanResult.Planned(representatives.reportAllLosses(planned.plan()))
                        : result,
                summarize(result, representatives::countSteps));
    }

    private static SurvivalTable.Recovery summarize(@Nullable PlanResult result, ToIntFunction<Plan> stepCounter) {
        if (result == null) {
            return SurvivalTable.Recovery.withoutPlan("unknown without `server_version`");
        }
        if (result instanceof PlanResult.Planned planned) {
            Technique technique = planned.plan().strategy().technique();
            int steps = stepCounter.applyAsInt(planned.plan());
            String method = technique == null ? "" : "with " + describe(technique);
            String text = steps + " steps" + (method.isEmpty() ? "" : ", " + method);
            return new SurvivalTable.Recovery(steps, text, method, null);
        }
        return result instanceof PlanResult.Refused refused
                ? SurvivalTable.Recovery.refused(refused.reasons().get(0).problem())
                : SurvivalTable.Recovery.withoutPlan("not needed");
    }

    private static String describe(Technique technique) {
        return switch (technique) {
            case ARBITER -> "an arbiter";
            case NEW_SERVERS -> "new servers";
            case STAND_INS -> "stand-ins";
            case RESCUE -> "a rescue (META.RESCUE)";
        };
    }

    /** Plans the recovery from a loss; empty if the version is unknown. */
    public Optional<PlanResult> plan(LossCase loss) {
        ServerVersion version = topology.backbone().version();
        if (observed == null && version == null) {
            return Optional.empty();
        }
        ClusterSnapshot after = observed == null
                ? SimulatedLoss.ofDeclaredCluster(topology, Objects.requireNonNull(version), loss.servers())
                : SimulatedLoss.ofObservedCluster(observed, loss.servers());
        SiteName lost = loss.name();
        ResolvedTopology scoped = FailureScope.regroupIfKnown(topology, lost);
        return Optional.of(Planner.plan(
                new PlanInput(scoped, source, after, "sha256:foreseen", null), new Scenario.Recover(lost)));
    }
}
