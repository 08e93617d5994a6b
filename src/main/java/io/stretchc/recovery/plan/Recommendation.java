package io.stretchc.recovery.plan;

import io.stretchc.language.topology.SiteName;

/** What is due for a cluster, on its way to what the topology declares. Without a plan, that is the result of planning. */
public sealed interface Recommendation permits Recommendation.Made, Recommendation.Asked, PlanResult {
    /** A plan; the reason is a sentence. */
    record Made(String why, Plan plan) implements Recommendation {}

    /**
     * No look can show whether silent servers are gone for good. There is a plan, or a reason why there is none, for each
     * answer.
     *
     * @param silent the servers and sites that do not answer
     */
    record Asked(SiteName silent, PlanResult lost, PlanResult away) implements Recommendation {}
}
