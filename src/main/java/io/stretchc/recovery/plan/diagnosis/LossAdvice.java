package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.ServerPhrase;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Recommendation.LossQuestion;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Words the choice between a temporary outage and a permanent loss, with the command for each.
 *
 * @param commandArguments what every command for this cluster ends with: the topology file and the connection options
 * @param hasManagedHosts whether the driver inspects the hosts, and fences servers itself
 */
public record LossAdvice(LossQuestion question, PlanInput input, String commandArguments, boolean hasManagedHosts) {
    private static final Pattern PLAIN_FILE_NAME = Pattern.compile("[\\w.-]+");

    /** Returns the two alternatives, the reversible one first. */
    public List<NextStep> steps() {
        return List.of(
                stepIfTemporary().asChoice(whatToFindOut(), "Temporary outage"),
                stepIfPermanent().asChoice(whatToFindOut(), "Permanent loss"));
    }

    /** Returns why {@code plan} needs an answer, with each command on a line of its own. */
    public Refusal refusal() {
        var lines = new ArrayList<>(List.of(whatToFindOut()));
        for (NextStep step : steps()) {
            NextStep.Choice choice = Objects.requireNonNull(step.choice());
            lines.add(choice.label() + ": " + choice.instruction());
            if (step.command() != null) {
                lines.add("  " + step.command());
            }
        }
        String problem = "Cannot choose a plan: " + unreachable().with("is", "are") + " unreachable.";
        return new Refusal(Refusal.Reason.SURVIVORS_MISSING, problem, String.join("\n", lines));
    }

    /** Returns the question for a terminal. It offers only the answers that have a plan. */
    public String prompt() {
        String lost = "Type `lost` for a permanent loss";
        if (!(question.ifAway() instanceof PlanResult.Planned)) {
            return whatToFindOut() + "\n" + lost + ". For a temporary outage, press Enter and wait.";
        }
        if (question.ifLost() instanceof PlanResult.Planned) {
            return whatToFindOut() + "\n" + lost + ", or `unavailable` for a temporary outage.";
        }
        return whatToFindOut() + "\nType `unavailable` for a temporary outage.";
    }

    /** Returns a refusal as a step of {@code status}. */
    public static NextStep stepFor(Refusal refusal, String commandArguments) {
        NextStep step =
                NextStep.manual(new NextStep.Advice(refusal.problem(), refusal.suggestedRemedy()), commandArguments);
        List<ServerName> servers = refusal.serversWithoutStandIn();
        return servers.isEmpty() ? step : NextStep.declareStandIns(step.text(), servers);
    }

    private String whatToFindOut() {
        ServerPhrase unreachable = unreachable();
        if (hasMetaLeader() && unreachable.sites().isEmpty()) {
            return "Find out whether " + unreachable.with("will return with its data.", "will return with their data.");
        }
        return "Confirm that " + unreachable.with("is", "are")
                + " down, not partitioned. If the servers are still running, a failover causes split-brain.";
    }

    private NextStep stepIfTemporary() {
        String name = unreachable().text();
        Optional<ServerVersion> version = findVersionWithoutTemporaryFailover();
        if (version.isPresent()) {
            return NextStep.manual(
                    "Wait for " + name + ". nats-server " + version.get() + " does not support a temporary failover.");
        }
        // A plan that forces no quorum only lets the servers rejoin, which needs their machines.
        boolean needsMachines = question.ifAway() instanceof PlanResult.Planned planned
                && planned.plan().strategy().technique() == null;
        if (hasManagedHosts && (needsMachines || hasMetaLeader())) {
            return NextStep.run(
                    NextStep.Kind.PLAN,
                    "When the machines are back, this plan starts " + name + ", or rebuilds what was wiped:",
                    Stretchc.plan().withOutputFile("plan.yaml"),
                    commandArguments);
        }
        String instruction = needsMachines
                ? "When the machines are back, let " + name + " rejoin:"
                : "Restore the meta quorum now. Streams without quorum reject writes until "
                        + unreachable().with("returns:", "return:");
        return stepFor(
                question.ifAway(),
                NextStep.run(
                        NextStep.Kind.PLAN_AWAY, instruction, command("--unavailable", "plan.yaml"), commandArguments));
    }

    private Optional<ServerVersion> findVersionWithoutTemporaryFailover() {
        boolean lacksTechnique = !hasMetaLeader()
                && input.technique() == null
                && question.ifAway() instanceof PlanResult.Refused refused
                && refused.reasons().get(0).reason() == Refusal.Reason.TECHNIQUE;
        return input.snapshot()
                .oldestVersion()
                .filter(version -> lacksTechnique && !QuorumChoice.hasTemporaryFailover(version));
    }

    /** The plan gets a file of its own, so that the failback does not overwrite the record of the incident. */
    private NextStep stepIfPermanent() {
        String scope = question.unreachable().text();
        String file = PLAIN_FILE_NAME.matcher(scope).matches() ? "recover-" + scope + ".yaml" : "recover.yaml";
        return stepFor(
                question.ifLost(),
                NextStep.run(
                        NextStep.Kind.PLAN_LOST, describePermanentLoss(), command("--lost", file), commandArguments));
    }

    private String describePermanentLoss() {
        if (hasManagedHosts && input.topology().source().cluster().isFencingEnabled()) {
            return "Declare " + unreachable().with("lost. The plan fences it:", "lost. The plan fences them:");
        }
        String fence = "Fence " + unreachable().with("so that it", "so that they") + " cannot restart";
        return needsNoFailover()
                ? fence + ". The other clusters need no failover. To replace offline streams with their mirrors, edit"
                        + " the topology, then run:"
                : fence + ", then run:";
    }

    /** Such a failover would leave no trace, so it would be suggested again afterwards. */
    private boolean needsNoFailover() {
        return !OfflineClusters.of(input.topology(), input.snapshot()).isEmpty()
                && question.ifLost() instanceof PlanResult.Planned planned
                && planned.plan().steps().stream().map(Step::action).noneMatch(LossAdvice::changesServersOrStreams);
    }

    private static boolean changesServersOrStreams(Action action) {
        return action.is(Trait.CHANGES_MEMBERS) || action.is(Trait.NEEDS_DRIVER) || action.stream() != null;
    }

    private NextStep stepFor(PlanResult result, NextStep ifPlanned) {
        if (result instanceof PlanResult.Refused refused) {
            return stepFor(refused.reasons().get(0), commandArguments);
        }
        return result instanceof PlanResult.NothingToDo nothing ? NextStep.manual(nothing.why()) : ifPlanned;
    }

    private Stretchc command(String option, String file) {
        return Stretchc.plan(
                        option, DisplayedArgument.quote(question.unreachable().text()))
                .withOutputFile(file);
    }

    private ServerPhrase unreachable() {
        return ServerPhrase.ofScope(input.topology(), question.unreachable());
    }

    private boolean hasMetaLeader() {
        return input.snapshot().meta().live().leader() != null;
    }
}
