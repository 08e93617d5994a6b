package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.sync.Deletions;
import io.stretchc.recovery.mirroring.sync.LossRecord;
import io.stretchc.recovery.mirroring.sync.MirrorObstacle;
import io.stretchc.recovery.mirroring.sync.PossibleLosses;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Applies the plan of a site so that its restarts and moves turn few deletions into {@link PossibleLosses}. No checkpoint runs
 * meanwhile. But the plan compares each restarted or new replica with the others, so those that end complete have lost nothing.
 */
record SitePlanRun(Coordinator.Setup setup, Observations observations, Stage stage, Consumer<String> warnings) {
    void apply(StageRun run) throws ApplyFailure, QueryFault, RecorderFault {
        if (!replacesProcesses()) {
            applyPlan();
            return;
        }
        MirroredState before = run.observe();
        copyDeletions(before);
        List<StreamId> intact = findIntact(before);
        applyPlan();
        MirroredState after = run.observe();
        history()
                .queryEach(
                        intact.stream()
                                .filter(id -> hasWitness(before, after, id))
                                .toList(),
                        id -> record(after, id));
        copyDeletions(after);
    }

    private void applyPlan() throws ApplyFailure, QueryFault, RecorderFault {
        observations.discard();
        setup.sites().applySitePlan(stage);
    }

    private boolean replacesProcesses() {
        Plan plan = stage.plan();
        return plan != null
                && plan.steps().stream()
                        .anyMatch(step -> step.action().is(Trait.RESTARTS_SERVER)
                                || step.action().is(Trait.CHANGES_REPLICAS));
    }

    /**
     * This is the work of the checkpoints that give way to the run. The next one reports any obstacle that is left, but
     * may run on a machine that can save messages.
     */
    private void copyDeletions(MirroredState state) throws ApplyFailure, QueryFault {
        Optional<SiteRoles> roles = state.roles();
        if (roles.isPresent()) {
            var standby = SiteView.of(setup.topology().otherSite(roles.get().primary()), roles.get());
            var mirrors = new StageContext(setup.topology(), standby, state);
            new Deletions(setup.sites(), mirrors)
                    .copy().stream()
                            .filter(obstacle -> obstacle.kind() == MirrorObstacle.Kind.NOT_SAVED)
                            .forEach(obstacle -> warnings.accept(obstacle.toWarning(mirrors)));
        }
    }

    private List<StreamId> findIntact(MirroredState state) throws QueryFault {
        List<StreamId> complete = new ApplicationStreams(setup.topology(), state)
                .addToTopology().source().streams().stream()
                        .filter(StreamSpec::isMirrored)
                        .map(StreamId::of)
                        .filter(id -> isComplete(state, id))
                        .toList();
        return history().queryEach(complete, id -> Optional.of(id).filter(same -> isCompared(state, id))).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** An unreadable record is no evidence, and no reason to keep the plan from running. */
    private boolean isCompared(MirroredState state, StreamId id) {
        try {
            return LossRecord.isUnchanged(state, stage.site(), id, history());
        } catch (QueryFault e) {
            return false;
        }
    }

    /** A single replica is compared with no other, so a process that has had the stream throughout must lead it. */
    private boolean hasWitness(MirroredState before, MirroredState after, StreamId id) {
        ReplicaProcesses earlier = before.processesOf(stage.site(), id);
        ReplicaProcesses later = after.processesOf(stage.site(), id);
        boolean isReplicated = earlier.ids().size() > 1 && later.ids().size() > 1;
        return isComplete(after, id)
                && (isReplicated
                        || later.leader().filter(earlier.ids()::contains).isPresent());
    }

    private boolean isComplete(MirroredState state, StreamId id) {
        return state.find(stage.site(), id)
                .filter(stream -> stream.hasLeader() && stream.stored().replicas() == ReplicaAgreement.COMPLETE)
                .isPresent();
    }

    private StreamId record(MirroredState state, StreamId id) throws QueryFault {
        SiteName site = stage.site();
        LossRecord.read(history(), site, id)
                .withCompared(site, state.processesOf(site, id))
                .save(setup.sites().control(), site, id);
        return id;
    }

    private StreamHistory history() {
        return setup.sites().history();
    }
}
