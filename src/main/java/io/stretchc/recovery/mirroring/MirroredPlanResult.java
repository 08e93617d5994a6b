package io.stretchc.recovery.mirroring;

import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.List;

/** The result of planning for mirrored clusters. */
public sealed interface MirroredPlanResult {

    /** A plan that has passed the simulation. It has no stages if nothing is to be done. */
    record Planned(StagedPlan plan) implements MirroredPlanResult {}

    /** No plan is possible. There is at least one reason. */
    record Refused(List<Refusal> reasons) implements MirroredPlanResult {}
}
