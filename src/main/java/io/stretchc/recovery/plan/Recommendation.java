package io.stretchc.recovery.plan;

import io.stretchc.language.topology.SiteName;

/**
 * What to do next to bring a cluster to the state that its topology declares: apply a plan, answer a question, or,
 * as a plain {@link PlanResult}, nothing or something that no plan can do.
 */
public sealed interface Recommendation permits Recommendation.Proposal, Recommendation.LossQuestion, PlanResult {
    /**
     * A plan to apply.
     *
     * @param reason the sentences that tell the operator why
     */
    record Proposal(String reason, PlanResult.Planned result) implements Recommendation {
        public Plan plan() {
            return result.plan();
        }
    }

    /**
     * Only the operator knows whether unreachable servers are permanently lost. Each answer has a plan, or a refusal.
     *
     * @param unreachable the unreachable servers and sites, as the name of a failure scope
     * @param ifLost the result if they are permanently lost
     * @param ifAway the result if they will return with their disks
     */
    record LossQuestion(SiteName unreachable, PlanResult ifLost, PlanResult ifAway) implements Recommendation {}
}
