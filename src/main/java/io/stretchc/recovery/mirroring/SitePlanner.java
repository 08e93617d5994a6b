package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import java.util.List;
import java.util.Optional;

/** Creates the ordinary plans of the two clusters. The drivers and the hosts are its concern. */
public interface SitePlanner {

    /** What is known about a site in which no server responds. */
    enum Downtime {
        /** It was never deployed, and its driver can deploy it. */
        NEW,
        /** Its servers are stopped, and its driver can start them. */
        STOPPED,
        /** Its hosts are unreachable too, or its driver cannot tell. */
        UNKNOWN
    }

    Downtime inspect(SiteName site);

    /** Returns whether a site in which some servers respond has others that are fenced. It never has without hosts. */
    default boolean isPartlyFenced(SiteName site) {
        return false;
    }

    /** Returns whether the running servers of a site deny writes. They never do without hosts. */
    default boolean deniesWrites(SiteName site) {
        return false;
    }

    /** Creates the next plan of a site: its deployment, its start, or the change that the operator has asked for. */
    PlanResult plan(SiteView view) throws QueryFault;

    /** The next plan of a site, and those that follow it until the site has its topology. */
    record Plans(PlanResult first, List<Plan> later) {}

    /** Does the same, and plans the stages that follow from forecasts. */
    default Plans planStages(SiteView view) throws QueryFault {
        return new Plans(plan(view), List.of());
    }

    /** Returns the plan that stops the servers of a site and keeps them from starting; empty if no driver can. */
    Optional<Plan> planFencing(SiteName site);
}
