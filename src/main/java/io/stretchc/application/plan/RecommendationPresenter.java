package io.stretchc.application.plan;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Recommendation.LossQuestion;
import io.stretchc.recovery.plan.Recommendation.Proposal;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.diagnosis.Decision;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.UnsafePlanException;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Presents the decision of the {@link ScenarioSelector}. As the goal of {@code plan} without a scenario, it returns the
 * recommended plan, and asks the operator what cannot be observed. For {@code status}, it names the same plan as a
 * command.
 *
 * @param change plans the change from the running configuration to the topology
 * @param commandArguments what every command for this cluster ends with: the topology file and the connection options
 */
public record RecommendationPresenter(
        Console console, PlanVerifier verifier, ConfigChangeGoal change, Answers answers, String commandArguments)
        implements PlanCreator.Goal {
    private static final Logger LOG = LoggerFactory.getLogger(RecommendationPresenter.class);

    /**
     * What the operator has said about unreachable servers and sites.
     *
     * @param lost those that are permanently lost
     * @param away those that will return with their disks
     */
    public record Answers(List<String> lost, List<String> away) {
        public static final Answers NONE = new Answers(List.of(), List.of());
    }

    /**
     * Returns the next steps for {@code status}. There are none while the observation is incomplete or two processes
     * share a name; the status says what to do about those.
     */
    public static List<NextStep> nextSteps(
            Console console, LiveTopology topology, ClusterSnapshot snapshot, String commandArguments) {
        if (!snapshot.partiallyObservedServers().isEmpty()
                || !topology.census(snapshot).duplicates().isEmpty()) {
            return List.of();
        }
        // These plans are never shown or written, so they need no file name and no fingerprint.
        var input = new PlanInput(topology.topology(), new Plan.Source("", topology.hash()), snapshot, "", null);
        Console quiet = console.withoutMessages();
        var presenter = new RecommendationPresenter(
                quiet, new PlanVerifier(), ConfigChangeGoal.withDefaults(quiet), Answers.NONE, commandArguments);
        try {
            return presenter.toNextSteps(decide(presenter.selectorFor(topology, input)));
        } catch (UnsafePlanException bug) {
            return List.of(PlannerBugReport.asNextStep(bug));
        } catch (CommandExitException e) {
            LOG.debug("No recommendation: the topology last applied to the local cluster is no longer valid");
            return List.of();
        }
    }

    @Override
    public PlanResult plan(LiveTopology topology, PlanInput input) {
        ScenarioSelector selector = selectorFor(topology, input);
        if (!answers.lost().isEmpty()) {
            LOG.debug("The operator declared {} permanently lost", answers.lost());
            return selector.planPermanentLoss(FailureScope.encode(answers.lost()));
        }
        if (!answers.away().isEmpty()) {
            LOG.debug("The operator expects {} to return", answers.away());
            return selector.planTemporaryLoss(FailureScope.encode(answers.away()));
        }
        Recommendation recommendation = decide(selector);
        if (recommendation instanceof Proposal proposal) {
            console.say(proposal.reason());
            return proposal.result();
        }
        return recommendation instanceof LossQuestion question ? ask(question) : (PlanResult) recommendation;
    }

    /** A recommended plan is only the next one, so the whole topology was compared only if there is none. */
    @Override
    public boolean coversWholeTopology(PlanResult result) {
        return result instanceof PlanResult.NothingToDo;
    }

    private ScenarioSelector selectorFor(LiveTopology topology, PlanInput input) {
        return new ScenarioSelector(
                input,
                (scoped, scenario) -> verifier.verify(scoped, Planner.plan(scoped, scenario)),
                () -> verifier.verify(input, change.plan(topology, input)));
    }

    private static Recommendation decide(ScenarioSelector selector) {
        Decision decision = selector.decide();
        decision.evidence().forEach(finding -> LOG.debug("Finding: {}", finding.describe()));
        decision.attempts().forEach(attempt -> LOG.debug("Tried {}", attempt.describe()));
        LOG.debug("Matched rule {}", decision.rule());
        return decision.recommendation();
    }

    /** Asks on a terminal. Without an answer, refuses and names the command for each. */
    private PlanResult ask(LossQuestion question) {
        if (console.isInteractive()) {
            String answer =
                    console.ask(describe(question) + promptFor(question)).toLowerCase(Locale.ROOT);
            if (answer.equals("lost")) {
                return question.ifLost();
            }
            if (answer.equals("away")) {
                return question.ifAway();
            }
        }
        var refusal = new Refusal(
                Refusal.Reason.SURVIVORS_MISSING, format(stepIfAway(question)), format(stepIfLost(question)));
        return new PlanResult.Refused(List.of(refusal));
    }

    private static String format(NextStep step) {
        return step.command() == null ? step.text() : step.text() + "\n      " + step.command();
    }

    /** Offers only the answers that have a plan. */
    private static String promptFor(LossQuestion question) {
        if (!(question.ifAway() instanceof PlanResult.Planned)) {
            return " Type `lost` if it is gone for good. If it comes back with its disks, wait for it, and type nothing: ";
        }
        if (question.ifLost() instanceof PlanResult.Planned) {
            return " Type `lost` if it is gone for good, or `away` if it comes back with its disks: ";
        }
        return " Type `away` if it comes back with its disks: ";
    }

    private static String describe(LossQuestion question) {
        return Messages.quote(question.unreachable()) + " does not answer, and no look can show whether it comes back.";
    }

    private List<NextStep> toNextSteps(Recommendation recommendation) {
        if (recommendation instanceof Proposal proposal) {
            return List.of(NextStep.run(NextStep.Kind.PLAN, proposal.reason(), planCommand("")));
        }
        if (recommendation instanceof LossQuestion question) {
            return List.of(stepIfAway(question), stepIfLost(question)); // the reversible choice comes first
        }
        if (recommendation instanceof PlanResult.Refused refused) {
            return refused.reasons().stream()
                    .map(refusal -> manualStep(describe(refusal).strip(), refusal))
                    .toList();
        }
        return List.of();
    }

    private NextStep stepIfAway(LossQuestion question) {
        // A plan that forces no quorum only brings the servers back, which needs their machines.
        boolean needsMachines = question.ifAway() instanceof PlanResult.Planned planned
                && planned.plan().strategy().technique() == null;
        String condition = describe(question) + " If it comes back with its disks"
                + (needsMachines ? ", as after a maintenance, wait until its machines run. Then" : "");
        return stepForAnswer(
                condition, question.ifAway(), NextStep.Kind.PLAN_AWAY, planCommand("--away", question.unreachable()));
    }

    private NextStep stepIfLost(LossQuestion question) {
        String condition = "If it is gone for good, with its servers stopped and kept from starting";
        return stepForAnswer(
                condition, question.ifLost(), NextStep.Kind.PLAN_LOST, planCommand("--lost", question.unreachable()));
    }

    private NextStep stepForAnswer(String condition, PlanResult result, NextStep.Kind kind, String command) {
        if (result instanceof PlanResult.Refused refused) {
            Refusal first = refused.reasons().get(0);
            return manualStep(condition + ": " + describe(first), first);
        }
        if (result instanceof PlanResult.NothingToDo nothing) {
            return NextStep.manual(condition + ": " + nothing.why());
        }
        return NextStep.run(kind, condition + ":", command);
    }

    private String describe(Refusal refusal) {
        return refusal.problem() + " " + refusal.suggestedRemedy().render(commandArguments);
    }

    private static NextStep manualStep(String text, Refusal refusal) {
        List<ServerName> servers = refusal.serversWithoutStandIn();
        return servers.isEmpty()
                ? NextStep.manual(text, refusal.suggestedRemedy())
                : NextStep.declareStandIns(text, servers);
    }

    private String planCommand(String option, SiteName scope) {
        return planCommand(option + " " + DisplayedArgument.quote(scope.text()) + " ");
    }

    private String planCommand(String options) {
        return SuggestedCommands.PLAN_COMMAND + options + commandArguments + " -o plan.yaml";
    }
}
