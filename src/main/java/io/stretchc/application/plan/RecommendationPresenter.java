package io.stretchc.application.plan;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.UnsafePlanException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The purpose of a plan that nobody has named: what is due. `plan` makes that plan, and `status` names its command.
 *
 * @param change how the cluster becomes what the topology declares
 * @param typed what ends a further command about the same cluster: the topology and the options of the login
 */
public record RecommendationPresenter(
        Console console, PlanVerifier verifier, ConfigChangePlanner change, Answers answers, String typed)
        implements PlanMaking.Purpose {
    /**
     * What no look can show.
     *
     * @param lost servers and sites that are gone for good
     * @param away servers and sites that will come back with their disks
     */
    public record Answers(List<String> lost, List<String> away) {
        /** Nothing but what is seen. */
        public static final Answers NONE = new Answers(List.of(), List.of());
    }

    /**
     * What to do next about a cluster, in words and as commands. While not everything was seen, nothing is due; the status
     * says how to see it.
     */
    public static List<NextStep> next(Console console, LiveTopology topology, ClusterSnapshot seen, String typed) {
        if (!seen.unheard().isEmpty() || !topology.census(seen).doubles().isEmpty()) {
            return List.of();
        }
        var input = new PlanInput(
                topology.topology(),
                new Plan.Source("", topology.hash()),
                seen,
                "", // nobody sees these plans
                null);
        Console quiet = console.quiet();
        var change = new ConfigChangePlanner(quiet, null, List.of(), false);
        var choice = new RecommendationPresenter(quiet, new PlanVerifier(), change, Answers.NONE, typed);
        try {
            return choice.steps(choice.search(topology, input).find());
        } catch (UnsafePlanException bug) {
            return List.of(PlannerBugReport.asNextStep(bug));
        } catch (CommandExitException e) {
            return List.of(); // the topology that a lab ran before has faults by now
        }
    }

    private ScenarioSelector search(LiveTopology topology, PlanInput input) {
        return new ScenarioSelector(
                input,
                (scoped, scenario) -> verifier.verify(scoped, Planner.plan(scoped, scenario)),
                () -> verifier.verify(input, change.of(topology, input)));
    }

    @Override
    public PlanResult of(LiveTopology topology, PlanInput input) {
        ScenarioSelector search = search(topology, input);
        if (!answers.lost().isEmpty()) {
            return search.lost(FailureScope.named(answers.lost()));
        }
        if (!answers.away().isEmpty()) {
            return search.away(FailureScope.named(answers.away()));
        }
        Recommendation due = search.find();
        if (due instanceof Recommendation.Made made) {
            console.say(made.why());
            return new PlanResult.Planned(made.plan());
        }
        return due instanceof Recommendation.Asked asked ? asked(asked) : (PlanResult) due;
    }

    private PlanResult asked(Recommendation.Asked asked) {
        if (console.asks()) {
            String answer = console.ask(question(asked.silent()) + offer(asked)).toLowerCase(Locale.ROOT);
            if (answer.equals("lost")) {
                return asked.lost();
            }
            if (answer.equals("away")) {
                return asked.away();
            }
        }
        var ways = new ArrayList<String>();
        steps(asked).forEach(s -> ways.add(s.text() + (s.command() == null ? "" : "\n      " + s.command())));
        return new PlanResult.Refused(List.of(new Refusal(Refusal.Reason.SURVIVORS_MISSING, ways.get(0), ways.get(1))));
    }

    /** Only what there is a plan for. */
    private static String offer(Recommendation.Asked asked) {
        return !(asked.away() instanceof PlanResult.Planned)
                ? " Type `lost` if it is gone for good. If it comes back with its disks, wait for it, and type nothing: "
                : asked.lost() instanceof PlanResult.Planned
                        ? " Type `lost` if it is gone for good, or `away` if it comes back with its disks: "
                        : " Type `away` if it comes back with its disks: ";
    }

    private static String question(SiteName silent) {
        return Messages.of(silent) + " does not answer, and no look can show whether it comes back.";
    }

    /** What to do next, in words and as commands. */
    private List<NextStep> steps(Recommendation due) {
        if (due instanceof Recommendation.Made made) {
            return List.of(new NextStep(made.why(), "stretchc plan " + typed + " -o plan.yaml"));
        }
        if (due instanceof PlanResult.Refused refused) {
            return refused.reasons().stream()
                    .map(r -> r.typed(typed))
                    .map(r -> new NextStep((r.sentence() + " " + r.wayOut()).strip(), null))
                    .toList();
        }
        if (!(due instanceof Recommendation.Asked asked)) {
            return List.of();
        }
        boolean wait = asked.away() instanceof PlanResult.Planned planned
                && planned.plan().strategy().technique() == null;
        return List.of( // what can be undone comes first
                step(
                        question(asked.silent()) + " If it comes back with its disks"
                                + (wait ? ", as after a maintenance, wait until its machines run. Then" : ""),
                        "--away",
                        asked.silent(),
                        asked.away()),
                step(
                        "If it is gone for good, with its servers stopped and kept from starting",
                        "--lost",
                        asked.silent(),
                        asked.lost()));
    }

    private NextStep step(String when, String option, SiteName silent, PlanResult result) {
        if (result instanceof PlanResult.Refused refused) {
            Refusal first = refused.reasons().get(0).typed(typed);
            return new NextStep(when + ": " + first.sentence() + " " + first.wayOut(), null);
        }
        return result instanceof PlanResult.NothingToDo nothing
                ? new NextStep(when + ": " + nothing.why(), null)
                : new NextStep(
                        when + ":",
                        "stretchc plan " + option + " " + ShownWord.of(silent.text()) + " " + typed + " -o plan.yaml");
    }
}
