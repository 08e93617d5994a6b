package io.stretchc.cluster.status;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the next steps that no plan can take.
 *
 * @param commandSuffix the topology and connection options with which each suggested command ends
 * @param steps the steps so far, to which this class appends
 */
record ManualActionAdvisor(StatusInputs inputs, String commandSuffix, List<NextStep> steps) {
    void addSteps() {
        if (!inputs.duplicateProcesses().isEmpty()) {
            addCheckAgainStep(
                    "Two processes have one name, and no plan is possible while both run. Stop the one that started last,"
                            + " and keep it from starting again: " + String.join("; ", inputs.duplicateProcesses())
                            + ". Then look again:");
            return;
        }
        var slowServers = new ArrayList<>(inputs.membership().partiallyObserved());
        slowServers.removeAll(inputs.serversWith(ProblemKind.ROUTE_MISSING));
        if (!slowServers.isEmpty()) {
            addCheckAgainStep(ReachabilityText.describePartiallyObserved(slowServers)
                    + " Change nothing on this ground. Look again, best on a machine near the servers:");
        }
        addDataProtectionSteps();
        if (inputs.meta().isolated()) {
            addManualStep("Check the links between the servers: they answer but do not reach the meta leader.");
        }
        List<ServerName> unreachable = inputs.membership().unreachable();
        if (inputs.meta().rescue() && !unreachable.isEmpty()) {
            addManualStep("Do not start " + Messages.quoteAll(unreachable)
                    + " yet: a rescue runs, for 5 minutes at most, and meanwhile each half of the cluster could elect a"
                    + " leader of its own. `stretchc apply` starts servers when it is safe.");
        }
        addStreamRemedies();
        boolean hasMetaLeader = inputs.meta().size() == 0 || inputs.meta().leader() != null;
        if (hasMetaLeader
                && (inputs.countCatchingUp() > 0 || !inputs.meta().lagging().isEmpty())) {
            steps.add(NextStep.run(
                    NextStep.Kind.CHECK_AGAIN,
                    "Replicas are catching up by themselves. If one stays behind for minutes, let"
                            + " another server lead its stream: `nats stream cluster step-down STREAM`. Watch them:",
                    "stretchc status --watch " + commandSuffix));
        }
        addInvariantRemedies();
    }

    /**
     * Protects replicas with messages that no other has. These steps come first, because others can discard the
     * messages.
     */
    private void addDataProtectionSteps() {
        for (Problem problem : inputs.problems()) {
            if (problem.kind() == ProblemKind.LEADER_BEHIND) {
                addManualStep("Only " + Messages.quote(problem.servers().get(1)) + " has all messages of "
                        + Messages.quote(problem.stream()) + ". Do not stop or restart it, and stop the writers.");
            } else if (problem.kind() == ProblemKind.MESSAGES_LOST) {
                addManualStep("Acknowledged messages of " + Messages.quote(problem.stream())
                        + " may be lost. Save the store of every server that ever had a copy before you start, stop or"
                        + " empty it.");
            } else if (problem.kind() == ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE) {
                addManualStep("Copy the store of " + Messages.quoteAll(problem.servers())
                        + " before you start it: the copies of " + Messages.quote(problem.stream())
                        + " that answer are empty, and can overwrite what it has.");
            }
        }
    }

    /**
     * Adds the remedies of violations that no plan repairs. If there is no other step, adds those of all violations, so
     * that {@code status} and {@code verify} never just refer to each other.
     */
    private void addInvariantRemedies() {
        boolean hasNoOtherStep = steps.isEmpty();
        if (inputs.hasProblem(ProblemKind.CERTIFICATE_EXPIRY_WARNING)) {
            addRemedy(Invariant.IV403);
        }
        HealthChecks.evaluateInvariants(inputs.context()).stream()
                .filter(f -> f.verdict() == Verdict.BROKEN)
                .map(Finding::invariant)
                .distinct()
                .filter(invariant -> hasNoOtherStep || !invariant.isEstablishedByPlans())
                .forEach(this::addRemedy);
    }

    private void addStreamRemedies() {
        List<ServerName> unreachable = inputs.membership().unreachable();
        List<ServerName> partiallyObserved = inputs.membership().partiallyObserved();
        boolean leaderless = inputs.context().snapshot().streams().stream()
                .anyMatch(s -> s.now().leader() == null && inputs.membership().hasQuorum(s));
        if (leaderless && partiallyObserved.isEmpty() && !inputs.hasProblem(ProblemKind.STORAGE_FULL)) {
            addRemedy(Invariant.IV204);
        }
        if (inputs.hasProblem(ProblemKind.TOO_FEW_SERVERS) && unreachable.isEmpty()) {
            addRemedy(Invariant.IV202);
        }
        if (inputs.hasProblem(ProblemKind.ORIGIN_UNREACHABLE)) {
            addRemedy(Invariant.IV211);
        }
        if (inputs.hasProblem(ProblemKind.NO_REACHABLE_REPLICA)
                && unreachable.isEmpty()
                && partiallyObserved.isEmpty()) {
            addRemedy(Invariant.IV201);
        }
    }

    private void addCheckAgainStep(String text) {
        steps.add(NextStep.run(NextStep.Kind.CHECK_AGAIN, text, "stretchc status " + commandSuffix));
    }

    /** Adds the remedy of an invariant, unless an earlier step, such as a planner's refusal, already quotes it. */
    private void addRemedy(Invariant invariant) {
        Remedy remedy = invariant.suggestedRemedy();
        String text = remedy.render(commandSuffix);
        if (steps.stream().noneMatch(step -> remedy.equals(step.remedy()))) {
            steps.add(NextStep.manual(text, remedy));
        }
    }

    private void addManualStep(String text) {
        steps.add(NextStep.manual(text));
    }
}
