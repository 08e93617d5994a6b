package io.stretchc.cluster.status;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the next steps that no plan can take.
 *
 * @param ending the topology and connection options with which each suggested command ends
 * @param steps the steps so far, to which this class appends
 */
record ManualActionAdvisor(Situation at, String ending, List<NextStep> steps) {
    void add() {
        if (!at.doubled().isEmpty()) {
            look("Two processes have one name, and no plan is possible while both run. Stop the one that started last,"
                    + " and keep it from starting again: " + String.join("; ", at.doubled()) + ". Then look again:");
            return;
        }
        var late = new ArrayList<>(at.who().unheard());
        late.removeAll(at.with(ProblemKind.ROUTE_MISSING));
        if (!late.isEmpty()) {
            look(CensusText.unheard(late)
                    + " Change nothing on this ground. Look again, best on a machine near the servers:");
        }
        copies();
        if (at.meta().isolated()) {
            say("Check the links between the servers: they answer but do not reach the meta leader.");
        }
        List<ServerName> silent = at.who().silent();
        if (at.meta().rescue() && !silent.isEmpty()) {
            say("Do not start " + Messages.all(silent)
                    + " yet: a rescue runs, for 5 minutes at most, and meanwhile each half of the cluster could elect a"
                    + " leader of its own. `stretchc apply` starts servers when it is safe.");
        }
        streams();
        boolean led = at.meta().size() == 0 || at.meta().leader() != null;
        if (led && (at.catchingUp() > 0 || !at.meta().behind().isEmpty())) {
            steps.add(NextStep.run(
                    NextStep.Kind.CHECK_AGAIN,
                    "Replicas are catching up by themselves. If one stays behind for minutes, let"
                            + " another server lead its stream: `nats stream cluster step-down STREAM`. Watch them:",
                    "stretchc status --watch " + ending));
        }
        ahead();
    }

    /**
     * Protects replicas with messages that no other has. These steps come first, because others can discard the
     * messages.
     */
    private void copies() {
        for (Problem t : at.troubles()) {
            if (t.reason() == ProblemKind.LEADER_BEHIND) {
                say("Only " + Messages.of(t.servers().get(1)) + " has all messages of " + Messages.of(t.stream())
                        + ". Do not stop or restart it, and stop the writers.");
            } else if (t.reason() == ProblemKind.WENT_BACK) {
                say("Acknowledged messages of " + Messages.of(t.stream())
                        + " may be lost. Save the store of every server that ever had a copy before you start, stop or"
                        + " empty it.");
            } else if (t.reason() == ProblemKind.REST_SILENT) {
                say("Copy the store of " + Messages.all(t.servers()) + " before you start it: the copies of "
                        + Messages.of(t.stream()) + " that answer are empty, and can overwrite what it has.");
            }
        }
    }

    /**
     * Adds the remedies of violations that no plan repairs. If there is no other step, adds those of all violations, so
     * that {@code status} and {@code verify} never just refer to each other.
     */
    private void ahead() {
        boolean hasNoOtherStep = steps.isEmpty();
        if (at.has(ProblemKind.CERTIFICATE_ENDS_SOON)) {
            addRemedy(Invariant.IV403);
        }
        Invariants.judge(at.evidence()).stream()
                .filter(f -> f.verdict() == Verdict.BROKEN)
                .map(Finding::invariant)
                .distinct()
                .filter(invariant -> hasNoOtherStep || !invariant.planned())
                .forEach(this::addRemedy);
    }

    private void streams() {
        List<ServerName> silent = at.who().silent();
        List<ServerName> unheard = at.who().unheard();
        boolean leaderless = at.evidence().now().streams().stream()
                .anyMatch(s -> s.now().leader() == null && at.who().quorate(s));
        if (leaderless && unheard.isEmpty() && !at.has(ProblemKind.STORAGE_FULL)) {
            addRemedy(Invariant.IV204);
        }
        if (at.has(ProblemKind.TOO_FEW_SERVERS) && silent.isEmpty()) {
            addRemedy(Invariant.IV202);
        }
        if (at.has(ProblemKind.ORIGIN_SILENT)) {
            addRemedy(Invariant.IV211);
        }
        if (at.has(ProblemKind.NO_COPY) && silent.isEmpty() && unheard.isEmpty()) {
            addRemedy(Invariant.IV201);
        }
    }

    private void look(String text) {
        steps.add(NextStep.run(NextStep.Kind.CHECK_AGAIN, text, "stretchc status " + ending));
    }

    /** Adds the remedy of an invariant, unless an earlier step, such as a planner's refusal, already quotes it. */
    private void addRemedy(Invariant invariant) {
        String text = invariant.wayOut().replace("TOPOLOGY", ending);
        if (steps.stream().noneMatch(step -> step.text().endsWith(text))) {
            say(text);
        }
    }

    private void say(String text) {
        steps.add(NextStep.manual(text));
    }
}
