package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;

/** Carries plans out in the model, and proves that none of their steps breaks a law. */
public final class Simulator {
    private Simulator() {}

    /**
     * Checks every prefix of a plan.
     *
     * @param start the world that the plan was made for
     * @return all laws that are broken, with the step and a counterexample; of streams that are alike, one is named. Steps after one that fails are not checked
     */
    public static Proof prove(World start, Plan plan) {
        // messages that new limits delete are no lost replicas, and excuse none
        List<LossEntry> losses =
                plan.losses().stream().filter(loss -> loss.deleted() == null).toList();
        return prove(start, plan.steps(), losses, plan.scenario());
    }

    static Proof prove(World start, List<Step> plan, List<LossEntry> losses, Scenario scenario) {
        var found = new ArrayList<Violation>();
        ExpectedEndState target = ScenarioTarget.of(start, scenario);
        // those that are no members were removed: the plan must not rely on the removal being forgotten
        List<ServerName> back = target.servers().keySet().stream()
                .filter(s -> target.servers().get(s) == ExpectedEndState.Server.RUNS)
                .toList();
        for (StreamEquivalenceClasses shapes : StreamEquivalenceClasses.of(start.remembering(back), plan, losses)) {
            Trace trace = Trace.of(shapes.start(), shapes.steps(), shapes.losses(), target);
            for (Violation v : broken(trace)) {
                found.add(new Violation(step(v.step(), shapes, plan), v.law(), v.sentence()));
            }
            LeadersLast.check(trace, shapes, plan).ifPresent(found::add);
        }
        return new Proof(found, plan.size() + 1);
    }

    private static List<Violation> broken(Trace trace) {
        var found = new ArrayList<Violation>();
        if (trace.failed() != null) {
            found.add(trace.failed());
        }
        for (Laws laws : List.of(
                new OrderLaws(trace),
                new SplitLaw(trace),
                new CopyLaws(trace),
                new LossReportLaw(trace),
                new EndLaws(trace),
                new TagLaws(trace),
                new SameEndLaw(trace),
                new ConditionLaws(trace))) {
            laws.check();
            found.addAll(laws.found);
        }
        return found;
    }

    private static int step(int step, StreamEquivalenceClasses shapes, List<Step> plan) {
        return step < shapes.indices().size() ? shapes.indices().get(step) : plan.size();
    }
}
