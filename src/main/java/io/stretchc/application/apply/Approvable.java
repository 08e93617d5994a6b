package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.render.plan.PlanSummary;
import java.util.List;

/** What an approval must know of a plan, whether that is for one cluster or for mirrored ones. */
public interface Approvable {
    String cluster();

    List<SiteName> sitesToAttest();

    /** Returns the titles of the steps that cannot be undone. */
    List<String> irreversibleSteps();

    /** Returns whether {@code --yes} is not enough. */
    boolean needsApprovalById();

    /** Describes the stored messages that the steps skip or deliver again. */
    default List<String> messageEffects() {
        return List.of();
    }

    /** Returns the streams whose messages or consumer positions may be lost, as {@code ACCOUNT/STREAM}. */
    default List<String> streamsWithDataAtRisk() {
        return List.of();
    }

    /** Returns the servers whose stores the remaining steps copy. */
    default List<ServerName> serversToCopy(Progress progress) {
        return List.of();
    }

    /** Prints the goal of the plan, and the data at risk. */
    void printSummary(Console console);

    /** A plan for one cluster. */
    record OfCluster(Plan plan) implements Approvable {
        @Override
        public String cluster() {
            return plan.cluster();
        }

        @Override
        public List<SiteName> sitesToAttest() {
            return plan.sitesToAttest();
        }

        @Override
        public List<String> irreversibleSteps() {
            return plan.irreversible().stream().map(StepLabels::title).toList();
        }

        @Override
        public boolean needsApprovalById() {
            return plan.needsApprovalById();
        }

        @Override
        public List<String> messageEffects() {
            return plan.messageEffects().stream().map(Risks::describe).toList();
        }

        @Override
        public List<String> streamsWithDataAtRisk() {
            return plan.findStreamsWithDataAtRisk().stream()
                    .map(stream -> Messages.quote(plan.displayName(stream)))
                    .toList();
        }

        @Override
        public List<ServerName> serversToCopy(Progress progress) {
            return plan.steps().stream()
                    .filter(step -> !progress.isDone(step.id()))
                    .flatMap(step -> step.action().serversToCopy().stream())
                    .toList();
        }

        @Override
        public void printSummary(Console console) {
            console.say(Messages.sanitizeSentence(plan.title()));
            console.say(PlanSummary.headline(plan));
            console.err().println();
            console.err().print(PlanSummary.dataAtRisk(plan, console.messageScreen()));
        }
    }
}
