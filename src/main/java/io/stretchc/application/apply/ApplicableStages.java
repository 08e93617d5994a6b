package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.render.TextPlan;
import io.stretchc.render.stages.StagedPlanView;
import io.stretchc.render.stages.TextStagedPlan;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** A plan with stages, as {@code apply} and its approval see it. */
public record ApplicableStages(StagedPlan plan, String id, Opener opener) implements ApplicablePlan, Approvable {
    /** Creates the target for one cluster, or that for mirrored ones. */
    public interface Opener {
        ApplyTarget open(ApplyRun.Context context, ApplicableStages plan) throws ApplyFailure, CredentialsException;
    }

    public Entry.Opened journalHeader(Instant now) {
        String operation = plan.operation().name().toLowerCase(Locale.ROOT);
        return new Entry.Opened(
                now, id, plan.cluster(), operation, "", plan.stages().size());
    }

    /** Returns the first line of a run, which begins with this verb. */
    public String describeStart(String verb, String journal) {
        return verb + " plan " + Plan.shortId(id) + ": " + Messages.escapeControls(plan.title()) + ". Journal: "
                + journal;
    }

    @Override
    public boolean isEmpty() {
        return plan.isEmpty();
    }

    @Override
    public Approvable approvable() {
        return this;
    }

    @Override
    public ApplyTarget open(ApplyRun.Context context) throws ApplyFailure, CredentialsException {
        return opener.open(context, this);
    }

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
        return plan.irreversibleStages().stream()
                .map(stage -> Messages.escapeControls(stage.title()))
                .toList();
    }

    @Override
    public boolean needsApprovalById() {
        return !plan.irreversibleStages().isEmpty();
    }

    @Override
    public void printSummary(Console console) {
        console.err()
                .print(TextStagedPlan.render(
                        new StagedPlanView(plan, id, ""), console.messageScreen(), TextPlan.StepDetail.COUNT));
    }
}
