package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.HaltedStreamAdvice;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.cluster.status.checks.AccountChecks;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.LoadFailures;
import io.stretchc.cluster.status.checks.StreamChecks;
import io.stretchc.cluster.status.membership.ConnectedClusterAdvice;
import io.stretchc.cluster.status.membership.ConnectedClusters;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.cluster.status.report.StatusInputs;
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
            addDuplicateStep(String.join("; ", inputs.duplicateProcesses()));
            return;
        }
        var slowServers = new ArrayList<>(inputs.membership().partiallyObserved());
        slowServers.removeAll(inputs.serversWith(ProblemKind.ROUTE_MISSING));
        if (!slowServers.isEmpty()) {
            addCheckAgainStep(ReachabilityText.describePartiallyObserved(slowServers)
                    + " Do not act on this status. Check again, preferably from a host near the servers:");
        }
        addDataProtectionSteps();
        if (inputs.meta().isolated()) {
            addManualStep("Check the routes between the servers: they are up, but cannot reach the meta leader.");
        }
        List<ServerName> unreachable = inputs.membership().unreachable();
        if (inputs.meta().rescue() && !unreachable.isEmpty()) {
            addManualStep("Do not start " + Messages.quoteAll(unreachable)
                    + " yet. While the quorum is lowered (at most 5 minutes), that can cause split-brain."
                    + " `stretchc apply` starts servers when it is safe.");
        }
        addConnectedClusterStep();
        addLoadFailureSteps();
        addHaltedStreamSteps();
        addStreamRemedies();
        steps.addAll(new DamageAdvisor(inputs).steps());
        boolean hasMetaLeader = inputs.meta().size() == 0 || inputs.meta().leader() != null;
        if (hasMetaLeader && inputs.isCatchingUp() && unloaded().all().isEmpty()) {
            // An election could choose a damaged replica.
            String election = inputs.hasProblem(ProblemKind.REPLICAS_DIFFER)
                    ? ""
                    : " If one lags for minutes, elect another leader with `nats stream cluster step-down STREAM`.";
            steps.add(NextStep.run(
                    NextStep.Kind.CHECK_AGAIN,
                    "Wait for the replicas to catch up." + election + " To follow the progress, run:",
                    Stretchc.status("--watch"),
                    commandSuffix));
        }
        addInvariantRemedies();
        steps.addAll(new AccountAdvisor(inputs.context().snapshot(), inputs.problems()).steps());
    }

    /** A driver with hosts finds every lost server there, even one that does not respond through the cluster. */
    private void addDuplicateStep(String duplicates) {
        if (inputs.context().topology().source().lifecycle().managesHosts()) {
            steps.add(NextStep.run(
                    NextStep.Kind.PLAN,
                    "Two processes use the same server name, and may have acknowledged different messages. The newer is "
                            + duplicates
                            + ". If you started it yourself, stop it. If a lost site has returned, this plan"
                            + " fences all its servers:",
                    Stretchc.plan().withOutputFile("fence.yaml"),
                    commandSuffix));
        } else {
            addCheckAgainStep(
                    "Two processes use the same server name, so no plan can be created. Stop and fence the newer one: "
                            + duplicates + ". Then run:");
        }
    }

    /**
     * Protects replicas with messages that no other has. These steps come first, because others can discard the
     * messages.
     */
    private void addDataProtectionSteps() {
        for (Problem problem : inputs.problems()) {
            if (problem.kind() == ProblemKind.LEADER_BEHIND) {
                addManualStep("Stop publishing to " + problem.subject() + ", and do not stop or restart "
                        + Messages.quote(problem.servers().get(1)) + ": it is the only server that has all messages.");
            } else if (problem.kind() == ProblemKind.MESSAGES_LOST) {
                addManualStep("Acknowledged messages of " + problem.subject()
                        + " may be lost. Back up the store of every server that ever had a replica, before you start,"
                        + " stop or wipe it.");
            } else if (problem.kind() == ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE) {
                addManualStep("Back up the store of " + Messages.quoteAll(problem.servers())
                        + " before any restart. The reachable replicas of " + problem.subject()
                        + " are empty, and can overwrite its messages.");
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
        inputs.violations().stream()
                .map(Finding::invariant)
                .distinct()
                .filter(invariant -> invariant != Invariant.IV409) // AccountAdvisor has the exact commands
                .filter(invariant -> hasNoOtherStep || !invariant.isEstablishedByPlans())
                .forEach(this::addRemedy);
    }

    /** Without a quorum, the planner's refusal has this advice. */
    private void addConnectedClusterStep() {
        var connected = new ConnectedClusters(
                inputs.context().topology(), inputs.context().snapshot());
        if (connected.unobservedPeers().isEmpty() || !inputs.meta().hasQuorum()) {
            return;
        }
        addRemedy(new Remedy(ConnectedClusterAdvice.describeUnreachablePeers(connected)));
    }

    private void addLoadFailureSteps() {
        CheckContext context = inputs.context();
        if (!unloaded().all().isEmpty()) {
            Remedy remedy = new LoadFailures(context.topology(), context.snapshot(), unloaded()).remedy();
            if (steps.stream().noneMatch(step -> step.suggests(remedy))) {
                // The planner's advice would make the version or limit permanent.
                steps.add(0, NextStep.manual(new NextStep.Advice("", remedy), commandSuffix));
            }
        }
        context.snapshot().streams().stream()
                .filter(unloaded()::isSuspected)
                .findFirst()
                .ifPresent(stream -> addManualStep(Messages.format(
                        "No server runs %s. %s",
                        DisplayedNames.stream(context.snapshot().accountName(stream.account()), stream.name()),
                        LoadFailures.IF_SUSPECTED)));
    }

    private void addHaltedStreamSteps() {
        for (HaltedStream halted : HaltedStream.in(inputs.context().snapshot())) {
            var advice = new HaltedStreamAdvice(halted);
            if (steps.stream().noneMatch(step -> step.suggests(advice.remedy()))) {
                steps.add(NextStep.manual(new NextStep.Advice(advice.describe(), advice.remedy()), commandSuffix));
            }
        }
    }

    private UnloadedReplicas unloaded() {
        return inputs.context().unloaded();
    }

    private void addStreamRemedies() {
        List<ServerName> unreachable = inputs.membership().unreachable();
        List<ServerName> partiallyObserved = inputs.membership().partiallyObserved();
        boolean leaderless = inputs.context().snapshot().streams().stream()
                .anyMatch(s -> s.live().leader() == null
                        && inputs.membership().hasQuorum(s)
                        && !StreamChecks.runsWithoutRaftGroup(s)
                        && unloaded().serversOf(s).isEmpty()
                        && !AccountChecks.explains(inputs.context().snapshot(), s));
        boolean isExplained =
                inputs.hasProblem(ProblemKind.STORAGE_FULL) || inputs.hasProblem(ProblemKind.REPLICA_STOPPED);
        if (leaderless && partiallyObserved.isEmpty() && !isExplained) {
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
        steps.add(NextStep.run(NextStep.Kind.CHECK_AGAIN, text, Stretchc.status(), commandSuffix));
    }

    private void addRemedy(Invariant invariant) {
        addRemedy(invariant.suggestedRemedy());
    }

    /** Adds a remedy, unless an earlier step, such as a planner's refusal, already quotes it. */
    private void addRemedy(Remedy remedy) {
        if (steps.stream().noneMatch(step -> step.suggests(remedy))) {
            steps.add(NextStep.manual(new NextStep.Advice("", remedy), commandSuffix));
        }
    }

    private void addManualStep(String text) {
        steps.add(NextStep.manual(text));
    }
}
