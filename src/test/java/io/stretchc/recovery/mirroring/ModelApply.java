package io.stretchc.recovery.mirroring;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.stages.Coordinator;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder;
import java.util.ArrayList;
import java.util.List;

/** One run of {@code apply} on {@link ModelSites}, with the checks before and after its stages. */
public final class ModelApply {
    public final Coordinator coordinator;
    final List<String> output = new ArrayList<>();

    public ModelApply(ModelOperator operator, ModelOperator.Saved saved) {
        this(operator, saved, saved.journal()::add);
    }

    public ModelApply(ModelOperator operator, ModelOperator.Saved saved, Recorder journal) {
        operator.sites.applied = saved.topology();
        this.coordinator = new Coordinator(
                new Coordinator.Setup(
                        saved.plan(), saved.topology(), operator.sites, journal, operator.sites, output::add),
                saved.journal());
    }

    /** Returns the violations that the verification has found. */
    @CanIgnoreReturnValue
    public List<String> run() throws StretchcException {
        coordinator.checkApproval();
        try {
            coordinator.run(null);
        } catch (Recorder.RecorderFault e) {
            throw coordinator.restoreWritesWithoutJournal(
                    ApplyFailure.stopped(ApplyFailure.Reason.JOURNAL_UNWRITABLE, "%s", e.getMessage()));
        }
        return coordinator.verify().violations();
    }
}
