package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaSaved;
import io.stretchc.recovery.steps.MetaCondition.NobodyLeads;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.ServerCondition.Silent;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** The way of a cluster that goes on without a site. The meta group gets its quorum back first. */
abstract class QuorumRecoveryPlanner extends AbstractScenarioPlanner {
    final QuorumChoice choice;
    /** The servers of the site, and its reserves. */
    final List<ServerName> silent;

    /**
     * Plans a way that goes on with these servers.
     *
     * @param hosts those that can hold streams, with their tags
     */
    QuorumRecoveryPlanner(PlanningContext facts, Scenario scenario, SortedMap<ServerName, List<String>> hosts) {
        super(facts, scenario, ReturningServers.NONE, hosts);
        choice = QuorumChoice.of(facts);
        silent = facts.allNamesInSite();
    }

    /** Counts the servers, and lets a person say what has become of the site. */
    void attested(String what) {
        steps.census(List.of(facts.site()), silent, facts.survivors);
        steps.attest(facts.site(), silent, what);
    }

    /** Restores the quorum of the meta group. */
    void quorum(boolean forGood) {
        if (choice.uses(Technique.RESCUE)) {
            steps.rescue(facts.votingMembers().size(), facts.survivors, silent)
                    .because("Every survivor is told that the quorum is "
                            + facts.votingMembers().size()
                            + " votes. A server that still names the dead leader refuses, so this waits until none"
                            + " does."
                            + (forGood
                                    ? " It lasts five minutes; after the removals it is no longer needed."
                                    : " It lasts five minutes."));
        }
        boolean standIns = choice.uses(Technique.STAND_INS);
        for (ServerModel model : choice.starts()) {
            var before = new ArrayList<Condition>();
            before.add(new Answering(facts.survivors));
            before.add(new Silent(standIns ? List.of(model.name()) : silent));
            if (standIns && model.equals(choice.starts().get(0))) {
                // started while a leader had not noticed its loss, they left streams without one (2.12.15)
                before.addAll(List.of(new NobodyLeads(), new MetaSaved(facts.survivors)));
            }
            steps.start(model, true, before, false, standIns ? Risk.IRREVERSIBLE : Risk.SAFE)
                    .because(
                            standIns
                                    ? "It votes as the lost server, whose name and peer id it has. All survivors must run"
                                            + " first: empty members that elect a leader without the holder of the data discard"
                                            + " that data."
                                    : "Its vote replaces a lost one.");
        }
        if (facts.leader() == null) {
            steps.awaitLeader()
                    .because("The first answers after an election may still fail. Only a server that claims to be the"
                            + " leader itself counts.");
        }
    }
}
