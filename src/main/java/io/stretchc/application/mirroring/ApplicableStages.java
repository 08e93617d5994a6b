package io.stretchc.application.mirroring;

import io.stretchc.application.apply.ApplicablePlan;
import io.stretchc.application.apply.ApplyRun;
import io.stretchc.application.apply.ApplyTarget;
import io.stretchc.application.apply.Approvable;
import io.stretchc.application.session.Console;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.MirroredPlan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.render.TextPlan;
import io.stretchc.render.mirroring.MirroredPlanView;
import io.stretchc.render.mirroring.TextMirroredPlan;
import java.util.List;

/** A plan for mirrored clusters, as {@code apply} and its approval see it. */
public record ApplicableStages(MirroredPlan plan, String id) implements ApplicablePlan, Approvable {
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
        return new MirroredApply(context, this);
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
                .print(TextMirroredPlan.render(
                        new MirroredPlanView(plan, id, ""), console.messageScreen(), TextPlan.StepDetail.COUNT));
    }
}
