package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.Proof;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.recovery.simulate.World;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Proves a plan before anybody sees it: carries it out in the model, and checks every law after each step. */
final class PlanProof {
    private final Console console;
    private final Prover prover;
    private @Nullable Plan proved;

    PlanProof(Console console, Prover prover) {
        this.console = console;
        this.prover = prover;
    }

    /** Makes the plan of a scenario; refused when it could not be carried out to its end. */
    PlanResult plan(PlanInput input, Scenario scenario) {
        return proved(input, Planner.plan(input, scenario), v -> true);
    }

    /** The same for a plan that was made, unless it breaks a law by itself: that is told when it is judged. */
    PlanResult proved(PlanInput input, PlanResult made) {
        return proved(input, made, Violation::byState);
    }

    private PlanResult proved(PlanInput input, PlanResult made, Predicate<Violation> refused) {
        if (!(made instanceof PlanResult.Planned planned)) {
            return made;
        }
        Plan plan = planned.plan();
        Proof proof = prove(plan, input);
        if (proof.holds()) {
            proved = plan;
        }
        if (!proof.violations().stream().allMatch(refused) || proof.holds()) {
            return made;
        }
        return new PlanResult.Refused(proof.violations().stream()
                .map(v -> new Refusal(
                        Refusal.Reason.UNPROVED,
                        "The plan to " + Messages.of(plan.scenario().title()) + " could not be carried out to its end: "
                                + Messages.sentence(v.sentence()) + ".",
                        "First fix what this names, then plan again."))
                .limit(1)
                .toList());
    }

    private Proof prove(Plan plan, PlanInput input) {
        PlanInput about = input.about(plan.scenario().site());
        return prover.prove(
                World.of(input.snapshot(), about.joined(plan.scenario().site()).topology()), plan);
    }

    /** The prover that the plan is checked by. */
    interface Prover {
        Proof prove(World start, Plan plan);
    }

    /**
     * Returns whether a plan was made that holds the laws, and says so otherwise. A plan that could not be carried out to
     * its end means that the state of the cluster leaves no way; otherwise a broken law is a fault of the planner or of
     * the model.
     */
    ExitCode judge(Plan plan, PlanInput input) {
        if (plan.equals(proved)) {
            return ExitCode.OK;
        }
        Proof proof = prove(plan, input);
        if (proof.holds()) {
            return ExitCode.OK;
        }
        List<Violation> broken =
                proof.violations().stream().filter(v -> !v.byState()).toList();
        if (broken.isEmpty()) {
            noWay(plan, proof.violations());
            return ExitCode.REFUSED;
        }
        console.say("stretchc: this is a bug in stretchc, not in your input. It made a plan that violates a law,"
                + " a rule that no plan may break, so the plan is not shown.");
        for (Violation v : proof.violations()) {
            console.say("  " + v.law() + ", " + where(plan, v) + ": " + Messages.sentence(v.sentence()));
        }
        console.say(
                "Please report this, with the topology and the snapshot that `stretchc observe -o FILE`" + " writes.");
        return ExitCode.BUG;
    }

    private void noWay(Plan plan, List<Violation> violations) {
        console.say("refused: In the present state of the cluster, this plan could not be carried out to its end:");
        violations.stream()
                .map(v -> "  " + where(plan, v) + ": " + Messages.sentence(v.sentence()))
                .distinct()
                .limit(5)
                .forEach(console::say);
        console.say("  First fix what these sentences name: `stretchc status` shows the state of these streams and"
                + " servers. Then plan again.");
    }

    private static String where(Plan plan, Violation v) {
        return v.step() < plan.steps().size()
                ? "step " + Messages.of(plan.steps().get(v.step()).id().text())
                : "the end";
    }
}
