package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.SortedMap;

/** The base of the two plans that fail over from a site. Both begin by giving the meta group its quorum back. */
abstract class QuorumRecoveryPlanner extends AbstractScenarioPlanner {
    protected final QuorumChoice quorumChoice;
    protected final StandInStarts standIns;

    QuorumRecoveryPlanner(
            PlanningContext context, Scenario scenario, SortedMap<ServerName, List<String>> finalHostTags) {
        super(context, scenario, finalHostTags);
        quorumChoice = QuorumChoice.of(context);
        standIns = new StandInStarts(context, quorumChoice);
    }

    /**
     * Adds the steps of the chosen technique, and waits for a meta leader.
     *
     * @param rescueDuration a sentence on how long a lowered quorum lasts, for the reason of the rescue step
     */
    protected final void restoreMetaQuorum(String rescueDuration) {
        if (quorumChoice.uses(Technique.RESCUE)) {
            int quorum = context.countVotes(context.votingMembers());
            steps.cluster()
                    .rescue(quorum)
                    .addWithReason("Lowers the quorum to " + quorum
                            + " on every surviving server, once none of them reports the old leader. "
                            + rescueDuration);
        } else if (quorumChoice.uses(Technique.STAND_INS)) {
            UnassignedStreams.warnAboutEmptyLeaders(context, findings);
            standIns.addStarts(steps.servers());
        } else {
            startArbiters();
        }
        if (!context.hasMetaLeader()) {
            steps.cluster().awaitMetaLeader().addWithReason("Requests can fail until the election is complete.");
        }
    }

    private void startArbiters() {
        for (ServerModel arbiter : quorumChoice.standbys()) {
            steps.servers()
                    .start(arbiter, Store.EMPTY, Readiness.REACHABLE)
                    .requires(new JetStreamEnabled(context.survivors()), new Unreachable(context.lostNames()))
                    .addWithReason("The arbiter's vote helps the meta group regain its quorum.");
        }
    }
}
