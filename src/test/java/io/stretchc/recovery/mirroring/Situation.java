package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.List;

/** The states in which each kind of plan is created. */
public enum Situation {
    DEPLOYMENT,
    CHANGE,
    SWITCHOVER,
    FAILOVER,
    FAILOVER_WITH_FENCING,
    FAILBACK_WITHOUT_TAIL,
    FAILBACK,
    FAILBACK_OF_FENCED_SITE,
    FAILBACK_AND_SWITCHOVER;

    /** Returns sites that run, with messages that the mirrors have, and consumers that are ahead of their copies. */
    public static ModelOperator deployed() throws StretchcException {
        var operator = new ModelOperator();
        operator.settle();
        for (int i = 0; i < 3; i++) {
            operator.sites.runClients();
        }
        operator.saveCheckpoint();
        operator.sites.runClients();
        operator.sites.publish(EAST, ORDERS, 2);
        operator.sites.letMirrorsCopy();
        return operator;
    }

    /** Returns the plan that this situation needs. */
    public StagedPlan createPlan() throws StretchcException {
        return plan(arrange()).plan();
    }

    public boolean isFailover() {
        return this == FAILOVER || this == FAILOVER_WITH_FENCING;
    }

    public ModelOperator.Saved plan(ModelOperator operator) throws StretchcException {
        return isFailover() ? operator.planWithout(EAST) : operator.plan();
    }

    public ModelOperator arrange() throws StretchcException {
        ModelOperator operator = this == DEPLOYMENT ? new ModelOperator() : deployed();
        switch (this) {
            case DEPLOYMENT -> {}
            case CHANGE ->
                operator.entries = List.of(
                        ModelOperator.ORDERS_ENTRY.replace("consumers:", "max_age: 24h, consumers:"),
                        ModelOperator.SETTINGS_ENTRY,
                        ModelOperator.JOBS_ENTRY,
                        "{ name: AUDIT, account: APP, subjects: [audit] }");
            case SWITCHOVER -> {
                operator.sites.isLagging = true;
                operator.sites.publish(EAST, ORDERS, 3);
                operator.primary = WEST;
            }
            case FAILOVER, FAILOVER_WITH_FENCING -> losePrimary(operator);
            case FAILBACK_WITHOUT_TAIL, FAILBACK, FAILBACK_OF_FENCED_SITE, FAILBACK_AND_SWITCHOVER -> {
                losePrimary(operator);
                operator.apply(operator.planWithout(EAST));
                operator.sites.runClients();
                if (this != FAILBACK_OF_FENCED_SITE) {
                    operator.sites.bringBack(EAST);
                }
                operator.primary = this == FAILBACK_AND_SWITCHOVER ? EAST : WEST;
            }
        }
        return operator;
    }

    private void losePrimary(ModelOperator operator) throws StretchcException {
        ModelSites sites = operator.sites;
        if (this == FAILOVER_WITH_FENCING || this == FAILBACK_OF_FENCED_SITE) {
            sites.managed.addAll(List.of(EAST, WEST));
        }
        if (this != FAILBACK_WITHOUT_TAIL) {
            sites.isLinkCut = true;
            sites.runClients();
            operator.saveCheckpoint();
            sites.runClients();
            sites.isLinkCut = false;
        }
        sites.lose(EAST);
    }
}
