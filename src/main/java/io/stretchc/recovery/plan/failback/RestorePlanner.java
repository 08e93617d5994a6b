package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.Risk;
import java.util.List;

/**
 * Plans how a site that was given up comes back empty, under new names: a removed name is not admitted again, for five minutes or for good. Its servers join, streams move to their declared placement, then stand-ins and arbiters are removed, then leaders come home. Servers join before others are removed: with a server that joined later, streams of 2.10.27 kept a peer of unknown name.
 */
public final class RestorePlanner extends StreamFailbackPlanner {
    public RestorePlanner(PlanningContext facts, Scenario scenario, ReturningServers coming) {
        super(facts, scenario, coming, false);
    }

    @Override
    public void decide() {
        if (!coming.neverGone(facts)) {
            super.decide();
        }
    }

    @Override
    public PlanResult way() {
        if (coming.neverGone(facts)) {
            return new PlanResult.NothingToDo(Messages.text("""
                    All servers of the site `%s` answer and are members of the meta group under their old names: the site was not
                    given up.""", facts.site()));
        }
        List<ServerName> silent = Lists.without(coming.former(), coming.standIns());
        steps.census(List.of(), silent, facts.filterReachable(natives.keySet()));
        settle();
        for (ServerModel model : coming.starts()) {
            steps.start(model, true, List.of(new MetaLed()), true, Risk.SAFE)
                    .because(
                            "It comes back empty, under a name that was never removed, and joins the meta group by itself.");
        }
        return comeHome(
                "No stream moves before all servers that can hold one are current members.",
                "The meta group has a leader, " + Messages.of(String.valueOf(facts.leader()))
                        + ": the site joins under new names, and no quorum needs to be forced.",
                "The servers of the site " + Messages.of(facts.site())
                        + " are current members under new names, streams and leaders are at home, and nothing is left"
                        + " of the reserves that stood in for them.");
    }

    @Override
    public void warnings() {
        warn("""
                Never start a server under a former name of the site, %s: a removed name is not admitted, and until this plan is done
                a stand-in may have it.""", coming.former());
        oldDisks(coming.former());
        warnings.add(
                "Until this plan is done, stop no stand-in and no arbiter by hand, and change no stream's placement.");
        warnings.add("Afterwards, update the topology: increase `generation` of the servers of the site by one.");
        super.warnings();
    }
}
