package io.stretchc.recovery.plan.failover;

import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;

/** The order in which a permanent failover treats the dead members of the meta group and the streams. */
enum RecoveryOrder {
    /** Stand-ins vote in the place of the dead members until the site is rebuilt, so no member is removed. */
    STAND_INS,

    /** From 2.15 on: dead members are removed first. Otherwise the update of a stream without quorum gets no reply. */
    REMOVALS_FIRST,

    /**
     * Up to 2.14: streams move first. Otherwise a stream with one replica of three can be blocked forever (2.10.27).
     */
    MOVES_FIRST;

    static RecoveryOrder of(QuorumChoice quorumChoice, PlanningContext context) {
        boolean allStandInsRun =
                !context.standInsForSite().isEmpty() && context.lostMembers().isEmpty();
        if (quorumChoice.uses(Technique.STAND_INS) || allStandInsRun) {
            return STAND_INS;
        }
        return ServerFact.UPDATES_NEED_QUORUM.isTrueFor(context.version()) ? REMOVALS_FIRST : MOVES_FIRST;
    }
}
