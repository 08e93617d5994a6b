package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.NaturalQuorum;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.TreeSet;

/**
 * Plans how a site that was away comes back with its data: no server was removed, so its servers are still members, and the reserves that bridged the loss are removed when all are current. A lowered quorum must end first: with it, two halves of the whole cluster could both elect a leader (2.15.1 keeps it for five minutes, even when all members are back).
 */
public final class ReturnPlanner extends AbstractScenarioPlanner {
    public ReturnPlanner(PlanningContext facts, Scenario scenario, ReturningServers coming) {
        super(facts, scenario, coming, coming.natives(facts));
    }

    @Override
    public PlanResult way() {
        steps.census(facts.survivors);
        boolean absent = coming.names().stream().anyMatch(n -> !facts.isReachable(n));
        if (absent) {
            naturalQuorum();
        }
        List<Condition> before =
                ServerFact.META_RESCUE.isTrueFor(facts.version) && absent ? List.of(new NaturalQuorum()) : List.of();
        for (ServerModel model : coming.starts()) {
            steps.start(model, false, before, false, Risk.SAFE)
                    .because("It is still a member, and comes back with its data. Its store must not be emptied.");
        }
        var members = new TreeSet<ServerName>(facts.reachableMembers());
        members.addAll(coming.names());
        steps.awaitMembers(members)
                .because("No reserve leaves before all servers of the site have what the group decided meanwhile.");
        facts.streams(StreamAssessment::isBehind).forEach(this::whole);
        warnOf("""
                The topology declares %s, but no server that answers has a copy: check them when the site is
                back.""", unseen(true));
        farewell();
        if (!absent) {
            naturalQuorum();
        }
        warn("""
                Start the servers of the site with their old stores. Empty servers can elect a leader without those that hold the
                data, which is then discarded.""");
        warnings.add("Until this plan is done, remove no server, change no stream's placement, and request no rescue.");
        return end(
                true,
                "No server was removed: those that come back are still members. Reserves that took their place leave, if there are any.",
                "Every server of the site " + Messages.of(facts.site())
                        + " is a current member, all streams are whole, and no reserve that bridged its absence is left.");
    }

    private void naturalQuorum() {
        if (facts.rescued()) {
            steps.awaitNaturalQuorum()
                    .because("With a lowered quorum, two halves of the whole cluster could both elect a leader. It"
                            + " ends by itself five minutes after it was set; after that, there is no meta leader until a server of"
                            + " the site runs.");
        }
    }

    private void whole(StreamAssessment fate) {
        if (fate.isDegraded()) {
            losses.add(LossReport.entry(fate, true));
        }
        if (fate.replicas() == 0) {
            warn("""
                    The meta leader lists the %s, but no server that answers has a copy, so nobody knows how many replicas it has:
                    check it when the site is back.""", fate.label());
            return;
        }
        steps.awaitStream(fate)
                .because(
                        fate.hasNoSurvivor()
                                ? "Its copies come back with the site."
                                : "Messages acknowledged meanwhile are copied to the servers that were away.");
    }
}
