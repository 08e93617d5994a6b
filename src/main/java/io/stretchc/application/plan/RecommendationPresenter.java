package io.stretchc.application.plan;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.assessment.Guidance;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Recommendation.LossQuestion;
import io.stretchc.recovery.plan.Recommendation.Proposal;
import io.stretchc.recovery.plan.diagnosis.Decision;
import io.stretchc.recovery.plan.diagnosis.LossAdvice;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.UnsafePlanException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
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
     * Returns the guidance for {@code status}. It has no steps while the observation is incomplete or two processes
     * share a name; the status says what to do about those.
     */
    public static Guidance guidance(
            Console console, LiveTopology topology, ClusterSnapshot snapshot, String commandArguments) {
        if (!snapshot.partiallyObservedServers().isEmpty()
                || !topology.census(snapshot).duplicates().isEmpty()) {
            return Guidance.of(List.of());
        }
        // These plans are never shown or written, so they need no file name and no fingerprint.
        var input = new PlanInput(topology.topology(), new Plan.Source("", topology.hash()), snapshot, "", null)
                .withoutCredentialsFor(snapshot.accountsWithoutCredentials());
        Console quiet = console.withoutMessages();
        var presenter = new RecommendationPresenter(
                quiet, new PlanVerifier(), ConfigChangeGoal.withDefaults(quiet), Answers.NONE, commandArguments);
        try {
            ScenarioSelector selector = presenter.selectorFor(topology, Forecast.of(input));
            Decision decision = decide(selector);
            List<NextStep> steps = presenter.toNextSteps(decision.recommendation(), topology, input);
            return new Guidance(steps, selector.removedServers(decision), List.of());
        } catch (UnsafePlanException bug) {
            return Guidance.of(List.of(PlannerBugReport.asNextStep(bug)));
        } catch (CommandExitException e) {
            LOG.debug("No recommendation: the topology last applied to the local cluster is no longer valid");
            return Guidance.of(List.of());
        }
    }

    @Override
    public PlanResult plan(LiveTopology topology, PlanInput input) {
        ScenarioSelector selector = selectorFor(topology, Forecast.of(input));
        if (!answers.lost().isEmpty()) {
            LOG.debug("The operator declared {} permanently lost", answers.lost());
            return selector.planWithout(FailureScope.encode(answers.lost()));
        }
        if (!answers.away().isEmpty()) {
            LOG.debug("The operator expects {} to return", answers.away());
            return selector.planTemporaryLoss(FailureScope.encode(answers.away()));
        }
        Decision decision = decide(selector);
        Recommendation recommendation = decision.recommendation();
        if (recommendation instanceof Proposal proposal) {
            console.say(proposal.reason());
            return proposal.result();
        }
        return recommendation instanceof LossQuestion question
                ? ask(adviseOn(question, topology, input))
                : (PlanResult) recommendation;
    }

    @Override
    public boolean hasStages() {
        return answers.away().isEmpty();
    }

    @Override
    public PlanResult planAfter(LiveTopology topology, Forecast forecast) {
        ScenarioSelector selector = selectorFor(topology, forecast);
        return answers.lost().isEmpty()
                ? selector.planLaterStage()
                : selector.planWithout(FailureScope.encode(answers.lost()));
    }

    @Override
    public Optional<ConfigChangeGoal> findChangeGoal() {
        return Optional.of(change);
    }

    @Override
    public List<ServerName> unseenServers() {
        return change.unseenServers();
    }

    @Override
    public Optional<Answers> findAnswers() {
        return Optional.of(answers);
    }

    /** A recommended plan is only the next one, so the whole topology was compared only if there is none. */
    @Override
    public boolean coversWholeTopology(PlanResult result) {
        return result instanceof PlanResult.NothingToDo;
    }

    private ScenarioSelector selectorFor(LiveTopology topology, Forecast forecast) {
        PlanInput input = forecast.input();
        Set<String> unreachableHosts = topology.hosts()
                .<Set<String>>map(hosts -> hosts.inventory().unreachable().keySet())
                .orElse(Set.of());
        return new ScenarioSelector(
                input,
                (scoped, scenario) -> verifier.verify(scoped, Planner.plan(scoped, change.withOptions(scenario))),
                new ScenarioSelector.ChangePlanning() {
                    @Override
                    public PlanResult plan(List<ServerName> lost) {
                        return verifier.verify(input, change.planWithout(lost, topology, forecast));
                    }

                    @Override
                    public PlanResult planPrerequisites(List<ServerName> lost) {
                        return verifier.verify(input, change.planPrerequisites(lost, topology, forecast));
                    }
                },
                unreachableHosts);
    }

    private static Decision decide(ScenarioSelector selector) {
        Decision decision = selector.decide();
        decision.evidence().forEach(finding -> LOG.debug("Finding: {}", finding.describe()));
        decision.attempts().forEach(attempt -> LOG.debug("Tried {}", attempt.describe()));
        LOG.debug("Matched rule {}", decision.rule());
        return decision;
    }

    /** Asks on a terminal. Without an answer, refuses and names the command for each. */
    private PlanResult ask(LossAdvice advice) {
        LossQuestion question = advice.question();
        if (console.isInteractive()) {
            String answer = console.ask(advice.prompt(), "Answer").toLowerCase(Locale.ROOT);
            if (answer.equals("lost")) {
                return question.ifLost();
            }
            if (answer.equals("unavailable") || answer.equals("away")) {
                return question.ifAway();
            }
        }
        return new PlanResult.Refused(List.of(advice.refusal()));
    }

    private LossAdvice adviseOn(LossQuestion question, LiveTopology topology, PlanInput input) {
        return new LossAdvice(question, input, commandArguments, LiveHosts.areUsedBy(topology));
    }

    private List<NextStep> toNextSteps(Recommendation recommendation, LiveTopology topology, PlanInput input) {
        if (recommendation instanceof Proposal proposal) {
            Stretchc command = Stretchc.plan().withOutputFile("plan.yaml");
            return List.of(NextStep.run(
                    NextStep.Kind.PLAN, proposal.reason() + " To create the plan, run:", command, commandArguments));
        }
        if (recommendation instanceof LossQuestion question) {
            return adviseOn(question, topology, input).steps();
        }
        if (recommendation instanceof PlanResult.Refused refused) {
            return refused.reasons().stream()
                    .map(refusal -> LossAdvice.stepFor(refusal, commandArguments))
                    .toList();
        }
        return List.of();
    }
}
