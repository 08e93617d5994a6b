package io.stretchc.recovery.plan.failover;

import io.stretchc.recovery.plan.PlanPreconditions;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.release.Technique;
import java.util.List;

/**
 * Plans for a site that is away for a while. The meta group gets its quorum back; no server is removed and no stream is changed, so that the site can come back with its data. Stand-ins cannot do this: they have the names of the servers that are to come back.
 */
public final class BridgePlanner extends QuorumRecoveryPlanner {
    public BridgePlanner(PlanningContext facts, Scenario scenario) {
        super(facts, scenario, facts.hostTags());
    }

    @Override
    public void decide() {
        String instead = PlanPreconditions.command("--lost", List.of(facts.site()));
        refuse(choice.uses(Technique.STAND_INS), Reason.TECHNIQUE, """
                nats-server %s needs stand-ins for a quorum, and these have the names of the servers that are to
                come back. A stand-in and its original are the same member, so they cannot both run.

                Wait for the site, or give it up: %s.""", facts.version, instead);
    }

    @Override
    public PlanResult way() {
        if (choice.strategy().technique() == null) {
            return new PlanResult.NothingToDo(choice.strategy().reason());
        }
        commonWarnings(List.of());
        warnings.add("Until the site is back, do not remove its servers, do not change the placement of its streams,"
                + " and start no stand-in.");
        warnings.add(
                choice.uses(Technique.RESCUE)
                        ? "A rescue lasts five minutes, on each server separately, and must be repeated to last longer. It stays active"
                                + " if the site returns meanwhile: a new partition would then be dangerous, so wait until the rescue has ended."
                        : "The servers that this plan starts keep running until the site is back. They are members now; `stretchc plan --away "
                                + ShellWord.of(facts.site().text()) + "` removes them.");
        attested("stopped, or cut off from clients and from the other site until they come back");
        facts.streams(StreamAssessment::isDegraded).forEach(f -> losses.add(LossReport.entry(f, true)));
        unseen(true);
        quorum(false);
        steps.verify(facts.site())
                .because("The invariants must hold in a cluster that goes on without the site for a while.");
        return planned(choice.strategy());
    }
}
