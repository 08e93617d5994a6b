package io.stretchc.recovery.mirroring.planning;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.mirroring.simulate.MirroredSimulator;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StepId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the stages, outlooks and warnings of a plan, or the reasons why there is none. */
final class PlanDraft {
    private final MirroredPlanner.Input input;
    private final List<Stage> stages = new ArrayList<>();
    private final List<StreamOutlook> outlooks = new ArrayList<>();
    private final List<MirroringWarning> warnings = new ArrayList<>();
    private final List<Refusal> refusals = new ArrayList<>();
    private final HaltedSiteStreams halted;

    PlanDraft(MirroredPlanner.Input input) {
        this.input = input;
        halted = new HaltedSiteStreams(input.state());
    }

    void add(Stage.Kind kind, SiteView view) {
        add(kind, view, null);
    }

    void add(Stage.Kind kind, SiteView view, @Nullable Plan plan) {
        stages.add(new Stage(nextId(kind, view), kind, view, plan));
    }

    private StepId nextId(Stage.Kind kind, SiteView view) {
        String base = kind.idPrefix() + "-" + view.site();
        long earlier = stages.stream()
                .filter(stage -> stage.kind() == kind && stage.site().equals(view.site()))
                .count();
        return new StepId(earlier == 0 ? base : base + "~" + (earlier + 1));
    }

    /**
     * Adds the plans that a site needs, if any. Returns the refusals instead of recording them. A halted stream refuses
     * only a plan that has no other work.
     */
    List<Refusal> tryAddSitePlan(SiteView view) throws QueryFault {
        SitePlanner.Plans plans = input.sitePlanner().planStages(view);
        PlanResult result = plans.first();
        if (result instanceof PlanResult.Planned planned && !planned.plan().isEmpty()) {
            add(Stage.Kind.CHANGE_SITE, view, planned.plan());
        }
        for (Plan later : plans.later()) {
            StepId id = nextId(Stage.Kind.CHANGE_SITE, view);
            stages.add(new Stage(id, Stage.Kind.CHANGE_SITE, view, later, /* isForecast= */ true));
        }
        return halted.absorb(view.site(), result);
    }

    /** Returns why no switchover is possible while a site has a stream that no plan repairs; empty if none has. */
    Optional<Refusal> refuseSwitchoverForHaltedStreams() {
        return halted.ids().isEmpty()
                ? Optional.empty()
                : Optional.of(Refusal.of(Refusal.Reason.STREAM_HALTED, """
                        A switchover needs all streams, but %s [has|have] no leader, and no plan can repair that.

                        `stretchc status TOPOLOGY` shows the cause and the repair.""", halted.ids()));
    }

    void addSitePlan(SiteView view) throws QueryFault {
        refusals.addAll(tryAddSitePlan(view));
    }

    void addOutlooks(List<StreamOutlook> more) {
        outlooks.addAll(more);
    }

    void warn(MirroringWarning warning) {
        warnings.add(warning);
    }

    void refuse(Refusal refusal) {
        refusals.add(refusal);
    }

    boolean isEmpty() {
        return stages.isEmpty();
    }

    boolean isRefused() {
        return !refusals.isEmpty();
    }

    /** Returns the refusals, or else the plan if it passes the simulation. */
    MirroredPlanResult finish(StagedPlan.Operation operation, @Nullable SiteName lostSite) {
        if (isRefused()) {
            return new MirroredPlanResult.Refused(List.copyOf(refusals));
        }
        if (stages.isEmpty() && !halted.refusals().isEmpty()) {
            return new MirroredPlanResult.Refused(halted.refusals());
        }
        var plan = new StagedPlan(
                operation,
                input.topology().name(),
                input.source(),
                input.state().roles().orElse(null),
                lostSite,
                List.copyOf(outlooks),
                Stream.concat(
                                warnings.stream().map(MirroringWarning::text),
                                halted.refusals().stream().map(Refusal::problem))
                        .toList(),
                stages.stream().map(halted::leaveOutOf).toList(),
                findConsumersAtRisk(),
                warnings.stream().anyMatch(MirroringWarning.FurtherChangesDeferred.class::isInstance),
                /* leftOut= */ null);
        return MirroredSimulator.findObstacle(plan, input.topology(), input.state())
                .<MirroredPlanResult>map(obstacle -> new MirroredPlanResult.Refused(List.of(obstacle)))
                .orElseGet(() -> new MirroredPlanResult.Planned(plan));
    }

    private List<String> findConsumersAtRisk() {
        return warnings.stream()
                .flatMap(warning -> warning instanceof MirroringWarning.ConsumersLackLeader leaderless
                        ? leaderless.consumers().stream()
                        : Stream.empty())
                .toList();
    }
}
