package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Optional;

/**
 * Applies the plan of a site so that its restarts turn few deletions into {@link PossibleLosses}. No checkpoint runs meanwhile.
 * But the plan restarts one replica at a time and compares it with the others, so those that end complete have lost nothing.
 */
record SitePlanRun(Coordinator.Setup setup, Observations observations, Stage stage) {
    void apply(StageRun run) throws ApplyFailure, QueryFault, RecorderFault {
        List<StreamId> intact = List.of();
        if (restartsServers()) {
            copyDeletions(run.observe());
            intact = findIntact(run.observe());
        }
        observations.discard();
        setup.sites().applySitePlan(stage);
        if (!intact.isEmpty()) {
            MirroredState after = run.observe();
            history()
                    .queryEach(
                            intact.stream()
                                    .filter(id -> isReplicated(after, id))
                                    .toList(),
                            id -> record(after, id));
        }
    }

    private boolean restartsServers() {
        Plan plan = stage.plan();
        return plan != null
                && plan.steps().stream().anyMatch(step -> step.action().is(Trait.RESTARTS_SERVER));
    }

    /** This is work of the checkpoint that ends the plan, which also reports the obstacles. */
    private void copyDeletions(MirroredState state) throws ApplyFailure, QueryFault {
        SiteName standby = setup.topology().otherSite(stage.site());
        Optional<SiteRoles> roles = state.roles().filter(live -> live.primary().equals(stage.site()));
        boolean hasCheckpoint = setup.plan().stages().stream()
                .anyMatch(other -> other.kind() == Stage.Kind.COPY_CONSUMERS
                        && other.site().equals(standby));
        if (roles.isPresent() && hasCheckpoint) {
            new Deletions(setup.sites(), new StageContext(setup.topology(), SiteView.of(standby, roles.get()), state))
                    .copy();
        }
    }

    private List<StreamId> findIntact(MirroredState state) throws QueryFault {
        List<StreamId> replicated = setup.topology().source().streams().stream()
                .filter(StreamSpec::isMirrored)
                .map(StreamId::of)
                .filter(id -> isReplicated(state, id))
                .toList();
        return history().queryEach(replicated, id -> Optional.of(id).filter(same -> isCompared(state, id))).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** An unreadable record is no evidence, and no reason to keep the plan from running. */
    private boolean isCompared(MirroredState state, StreamId id) {
        try {
            return LossRecord.findUncomparedRestart(state, stage.site(), id, history())
                    .isEmpty();
        } catch (QueryFault e) {
            return false;
        }
    }

    private boolean isReplicated(MirroredState state, StreamId id) {
        return state.processesOf(stage.site(), id).ids().size() > 1
                && state.find(stage.site(), id)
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
