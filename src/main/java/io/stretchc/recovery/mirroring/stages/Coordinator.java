package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.run.StageLog;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stages of a {@link StagedPlan} in order. It sends no change itself: the engine applies the steps of each stage.
 *
 * <p>A run needs no journal to continue: {@link PlanPosition} tells from the sites which stages lie behind. All others run
 * again, and {@link StageWork} finds only what is left to do. {@link SwitchoverUndo} handles a failure before a switchover is
 * decided. After that, {@link PostponedStreams} keeps one stream from holding up the others.
 */
public final class Coordinator {
    private final Setup setup;
    private final Observations observations;
    private final PlanPosition position;
    private final PostponedStreams postponed;
    private final StageWork work;
    private final SwitchoverUndo undo;
    private final Set<String> warnings = new LinkedHashSet<>();

    /** The index of the first stage that this run has not finished. */
    private int nextStage;

    /** Whether streams are parked, or about to be, for a switchover that is not decided. */
    private volatile boolean hasWorkToUndo;

    /**
     * The plan and the collaborators of a run.
     *
     * @param journal also receives the steps that the sites apply
     */
    public record Setup(
            StagedPlan plan,
            MirroredTopology topology,
            Sites sites,
            StageJournal journal,
            Clock clock,
            ProgressListener listener) {
        /** Creates a setup for sites that journal no steps. */
        public Setup(
                StagedPlan plan,
                MirroredTopology topology,
                Sites sites,
                Recorder recorder,
                Clock clock,
                ProgressListener listener) {
            this(plan, topology, sites, new StageJournal(recorder), clock, listener);
        }
    }

    /**
     * Creates a coordinator for one run.
     *
     * @param progress that of earlier runs; it only spares the plans of single clusters a second run
     */
    public Coordinator(Setup setup, Progress progress) {
        this.setup = setup;
        this.observations =
                new Observations(setup.topology(), setup.sites(), findAbsentSite(setup.plan(), setup.topology()));
        this.position = new PlanPosition(setup.plan(), setup.topology(), progress, warnings::add);
        this.postponed = new PostponedStreams(setup.plan());
        this.work = new StageWork(setup, observations, postponed, warnings::add);
        this.undo = new SwitchoverUndo(setup, observations, work);
    }

    /** Returns the standby site if the plan works without it. */
    private static @Nullable SiteName findAbsentSite(StagedPlan plan, MirroredTopology topology) {
        return plan.lostSite() != null
                ? plan.lostSite()
                : plan.finalRoles()
                        .filter(SiteRoles::isStandbyLost)
                        .map(roles -> topology.otherSite(roles.primary()))
                        .orElse(null);
    }

    /** Returns the sites that a run contacts. */
    public static List<SiteName> contactedSites(StagedPlan plan, MirroredTopology topology) {
        SiteName absent = findAbsentSite(plan, topology);
        return topology.sites().stream().filter(site -> !site.equals(absent)).toList();
    }

    /** Returns what this run could not do although it continued, as sentences. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Refuses a plan that was created for other roles. One that has begun may also meet those that its stages record. */
    public void checkRoles() throws ApplyFailure, QueryFault {
        if (position.progress().runs() == 0) {
            position.checkFirstRun(observations.current());
        }
        position.checkRoles(observations.current());
    }

    /** Refuses if the plan would now lose more than it shows. Returns the state in which it does not. */
    public MirroredState checkApproval() throws ApplyFailure, QueryFault {
        return new ApprovalWait(setup, observations).run();
    }

    /** Makes the next check or stage observe the sites again. */
    public void forgetObservations() {
        observations.discard();
    }

    /**
     * Runs the stages.
     *
     * @param pauseAfter the stage after which to stop; null to run all
     * @return whether the last stage has run
     * @throws RecorderFault if the journal fails; {@link #restoreWritesWithoutJournal} must follow
     */
    public boolean run(@Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault {
        try {
            return runStages(pauseAfter);
        } catch (ApplyFailure e) {
            throw withImpact(undo.handle(e));
        } catch (QueryFault e) {
            throw withImpact(undo.handle(new ApplyFailure(e.kind(), ApplyFailure.Reason.QUERY_FAILED, e.getMessage())));
        } catch (RecorderFault e) {
            if (setup.journal().isInterrupted()) {
                throw withImpact(undo.handle(StageRun.interruption()));
            }
            throw e;
        }
    }

    private boolean runStages(@Nullable StepId pauseAfter) throws ApplyFailure, QueryFault, RecorderFault {
        List<Stage> stages = setup.plan().stages();
        while (nextStage < stages.size()) {
            Stage stage = stages.get(nextStage);
            if (!postponed.isEmpty() && !postponed.isPartOfTakeover(stage)) {
                attemptPostponedStreams();
            }
            if (postponed.prevents(stage)) {
                throw postponed.toFailure();
            }
            runUnlessDone(stage);
            nextStage++;
            if (stage.id().equals(pauseAfter) && nextStage < stages.size()) {
                return false;
            }
        }
        attemptPostponedStreams();
        if (!postponed.isEmpty()) {
            throw postponed.toFailure();
        }
        return true;
    }

    private void attemptPostponedStreams() throws ApplyFailure, QueryFault, RecorderFault {
        List<StreamId> streams = List.copyOf(postponed.ids());
        List<Stage> missed = postponed.beginSecondAttempt();
        if (!missed.isEmpty()) {
            setup.listener().say(Messages.format("%s [was|were] left out. Trying again.", streams));
            observations.discard();
        }
        for (Stage stage : missed) {
            runUnlessDone(stage);
        }
    }

    /** Checks the sites after the last stage. */
    public Verification verify() throws ApplyFailure {
        return new FinalCheck(setup, observations, warnings::add).run();
    }

    /** Makes the run stop before its next call, and returns whether it then undoes a switchover. Thread-safe. */
    public boolean interrupt() {
        setup.journal().interrupt();
        return hasWorkToUndo;
    }

    /**
     * Undoes a switchover that is not decided, or else completes a takeover that has begun.
     *
     * @param failure that of the journal
     * @return the failure to report
     */
    public ApplyFailure restoreWritesWithoutJournal(ApplyFailure failure) {
        if (setup.journal().isInterrupted()) {
            return failure;
        }
        setup.journal().abandon();
        observations.discard();
        ApplyFailure outcome = undo.handle(failure);
        observations.stopIgnoring();
        try {
            return isTakeoverDecided() ? completeTakeover(failure) : withImpact(outcome);
        } catch (ApplyFailure | QueryFault | RecorderFault e) {
            return withImpact(SwitchoverUndo.append(
                    failure, "The plan could not continue without its journal: " + Messages.toOneLine(e.getMessage())));
        }
    }

    /** Returns whether the next stage precedes the move of the clients to a site that was recorded as the primary. */
    private boolean isTakeoverDecided() throws ApplyFailure, QueryFault, RecorderFault {
        List<Stage> stages = setup.plan().stages();
        Optional<Stage> move = findNextMoveOfClients();
        if (move.isEmpty() || undo.isPossible()) {
            return false;
        }
        SiteRoles roles = move.get().roles();
        return work.observe(stages.get(nextStage)).roles().equals(Optional.of(roles));
    }

    /** The plan of a site cannot run without a journal, so this looks no further than the next one. */
    private Optional<Stage> findNextMoveOfClients() {
        return setup.plan().stages().stream()
                .skip(nextStage)
                .takeWhile(stage -> !stage.kind().appliesPlan())
                .filter(stage -> stage.kind() == Stage.Kind.MOVE_CLIENTS)
                .findFirst();
    }

    private ApplyFailure completeTakeover(ApplyFailure failure) throws ApplyFailure, QueryFault, RecorderFault {
        Stage move = findNextMoveOfClients().orElseThrow();
        runStages(move.id());
        return withImpact(SwitchoverUndo.append(
                failure,
                Messages.format(
                        "So that clients can write, `apply` then continued without the journal up to stage `%s`. Site `%s` is the primary.",
                        move.id(), move.site())));
    }

    /** Adds which streams accept writes in neither site, if that lasts until the plan is resumed. */
    private ApplyFailure withImpact(ApplyFailure failure) {
        MirroredState state = observations.lastSeen();
        SiteRoles roles = state.roles().orElse(null);
        boolean isTakingOver = setup.plan().stages().stream()
                .anyMatch(stage ->
                        stage.kind() == Stage.Kind.OPEN && stage.roles().equals(roles));
        if (roles == null || !isTakingOver || failure.hasReason(ApplyFailure.Reason.STREAMS_NOT_OPENED)) {
            return failure;
        }
        List<StreamId> closed = new StageContext(setup.topology(), SiteView.of(roles.primary(), roles), state)
                .streamsHere()
                .filter(stream -> stream.isMirror() || stream.isParked())
                .map(SiteStream::id)
                .toList();
        return closed.isEmpty()
                ? failure
                : SwitchoverUndo.append(
                        failure,
                        Messages.format(
                                "Site `%s` is the primary now, but %s [stream|streams] there may reject writes until the plan is resumed: parked, or not yet promoted.",
                                roles.primary(), closed.size()));
    }

    private void runUnlessDone(Stage stage) throws ApplyFailure, QueryFault, RecorderFault {
        var log = new StageLog(setup.plan(), setup.journal(), setup.clock(), setup.listener());
        MirroredState state = work.observe(stage);
        hasWorkToUndo = undo.isPossible() && !stage.kind().appliesPlan() && stopsWrites(stage, state);
        position.checkRoles(state);
        if (position.liesBehind(stage, state)) {
            log.skip(stage);
            return;
        }
        if (stage.kind() == Stage.Kind.CHANGE_SITE) {
            position.requireConfirmedRoles(state);
        }
        long startNanos = log.begin(stage);
        work.run(stage);
        log.finish(stage, startNanos, postponed.isEmpty() ? "" : Messages.format(", without %s", postponed.ids()));
    }

    /** Returns whether the stage belongs to a switchover, or an earlier run has parked the streams of the primary. */
    private boolean stopsWrites(Stage stage, MirroredState state) {
        SiteRoles live = state.roles().orElse(null);
        return live != null
                && (stage.roles().epoch() > live.epoch()
                        || new StageContext(setup.topology(), SiteView.of(live.primary(), live), state)
                                .hasParkedStreams());
    }
}
