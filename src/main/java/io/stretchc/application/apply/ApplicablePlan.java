package io.stretchc.application.apply;

import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import org.jspecify.annotations.Nullable;

/** A plan as {@link ApplyRun} sees it, whether it is for one cluster or for mirrored ones. */
public interface ApplicablePlan {
    String id();

    boolean isEmpty();

    /** Refuses a plan whose format lacks what the checks of a run need. */
    default void checkFormat() throws ApplyFailure {}

    Approvable approvable();

    /** Finds the topology of the plan, and prepares the connections. */
    ApplyTarget open(ApplyRun.Context context) throws ApplyFailure, CredentialsException;

    /**
     * A plan for one cluster.
     *
     * @param stage the stage that it is the plan of, after which the run of the whole plan says what comes next; null if none
     */
    record OfCluster(
            Plan plan,
            String id,
            TopologyComparison comparison,
            @Nullable Stage stage) implements ApplicablePlan {
        /** Returns whether it belongs to a plan for mirrored clusters. */
        boolean isOfSite() {
            return stage != null && stage.siteView() != null;
        }

        boolean isForecast() {
            return stage != null && stage.isForecast();
        }

        @Override
        public boolean isEmpty() {
            return plan.isEmpty();
        }

        @Override
        public void checkFormat() throws ApplyFailure {
            if (plan.limits() == null) {
                throw ApplyFailure.refused(ApplyFailure.Reason.PLAN_STALE, """
                        cannot apply a plan of format 1 or 2

                        It does not record the limits of its approval, or all the data that it puts at risk. No changes
                        were made. Create a new plan with `stretchc plan`, which also continues a partly applied one. For a
                        failover, add `--lost SITE`.""");
            }
        }

        @Override
        public Approvable approvable() {
            return new Approvable.OfCluster(plan);
        }

        @Override
        public ApplyTarget open(ApplyRun.Context context) throws ApplyFailure, CredentialsException {
            return new ClusterApply(context, this);
        }
    }
}
