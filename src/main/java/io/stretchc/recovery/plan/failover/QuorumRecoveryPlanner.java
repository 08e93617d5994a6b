package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeaderClaim;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.SortedMap;

/** The base of the two plans that fail over from a site. Both begin by giving the meta group its quorum back. */
abstract class QuorumRecoveryPlanner extends AbstractScenarioPlanner {
    protected final QuorumChoice quorumChoice;

    QuorumRecoveryPlanner(
            PlanningContext context, Scenario scenario, SortedMap<ServerName, List<String>> finalHostTags) {
        super(context, scenario, finalHostTags);
        quorumChoice = QuorumChoice.of(context);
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
            startStandIns();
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

    private void startStandIns() {
        UnassignedStreams.warnAboutEmptyLeaders(context, findings);
        // With stand-ins of an earlier plan, the meta group may have a leader, and its log keeps growing.
        MetaSnapshotSaved snapshotIsSaved = context.standInsForSite().isEmpty()
                ? MetaSnapshotSaved.ofAllEntries(
                        context.survivors(),
                        context.snapshot(),
                        context.cluster().findPostponingMetaSnapshots())
                : MetaSnapshotSaved.ofPresentEntries(
                        context.survivors(),
                        context.snapshot(),
                        context.cluster().findPostponingMetaSnapshots());
        // Stand-ins that start before a leader has noticed its loss can leave streams without a leader (2.12.15).
        List<Condition> lossWasNoticed = context.standInsForSite().isEmpty()
                ? List.of(new NoMetaLeaderClaim(), snapshotIsSaved)
                : List.of(snapshotIsSaved);
        List<ServerModel> standIns = quorumChoice.standbys();
        for (ServerModel standIn : standIns) {
            boolean isFirst = standIn.equals(standIns.get(0));
            steps.servers()
                    .start(standIn, Store.EMPTY, Readiness.REACHABLE)
                    .requires(new JetStreamEnabled(context.survivors()), new Unreachable(List.of(standIn.name())))
                    .requires(isFirst ? lossWasNoticed : List.of())
                    .irreversible()
                    .addWithReason(
                            "The stand-in takes the name and the vote of the lost server. All surviving servers must"
                                    + " be up first, or empty stand-ins could elect a stream leader and discard its data.");
        }
    }
}
