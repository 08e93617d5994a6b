package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stages of a {@link MirroredPlan} in order. It sends no change itself: the engine applies the steps of each stage.
 *
 * <p><b>Resuming.</b> The epochs that the sites have recorded say which stages lie behind. All others run again, and find
 * only what is left to do, so a run needs no journal to continue.
 *
 * <p><b>Undoing.</b> A switchover is decided when the former primary records the new roles. If a stage fails before that,
 * the parked streams are opened again.
 */
public final class Coordinator {
    /** Long enough for every heartbeat of an origin that has stopped to be overdue. */
    private static final Duration CONTACT_RECHECK_DELAY = StreamState.Origin.HEARTBEAT_TIMEOUT;

    private final Setup setup;
    private final Progress progress;
    private final Observations observations;

    private final List<String> warnings = new ArrayList<>();

    /** The plan and the collaborators of a run. */
    public record Setup(
            MirroredPlan plan,
            MirroredTopology topology,
            Sites sites,
            Recorder recorder,
            Clock clock,
            ProgressListener listener) {}

    /**
     * Creates a coordinator for one run.
     *
     * @param progress that of earlier runs; it only spares the plans of single clusters a second run
     */
    public Coordinator(Setup setup, Progress progress) {
        this.setup = setup;
        this.progress = progress;
        this.observations =
                new Observations(setup.topology(), setup.sites(), findAbsentSite(setup.plan(), setup.topology()));
    }

    /** Returns the standby site if the plan works without it. */
    private static @Nullable SiteName findAbsentSite(MirroredPlan plan, MirroredTopology topology) {
        return plan.lostSite() != null
                ? plan.lostSite()
                : plan.finalRoles()
                        .filter(SiteRoles::isStandbyLost)
                        .map(roles -> topology.otherSite(roles.primary()))
                        .orElse(null);
    }

    /** Returns the sites that a run contacts. */
    public static List<SiteName> contactedSites(MirroredPlan plan, MirroredTopology topology) {
        SiteName absent = findAbsentSite(plan, topology);
        return topology.sites().stream().filter(site -> !site.equals(absent)).toList();
    }

    /** Returns what this run could not do although it continued, as sentences. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Refuses a plan whose roles are neither those that the sites have, nor on the way from them. */
    public void checkRoles() throws ApplyFailure, QueryFault {
        MirroredPlan plan = setup.plan();
        SiteRoles live = observations.current().roles().orElse(null);
        boolean isExpected = live == null
                || (plan.roles() == null && plan.finalRoles().isEmpty())
                || Stream.concat(
                                Stream.ofNullable(plan.roles()),
                                plan.stages().stream()
                                        .flatMap(stage ->
                                                Stream.ofNullable(stage.view().roles())))
                        .anyMatch(roles ->
                                roles.epoch() == live.epoch() && roles.primary().equals(live.primary()));
        if (live != null && !isExpected) {
            throw ApplyFailure.refused(ApplyFailure.Reason.ROLES_CHANGED, """
                    the plan is stale: the sites have changed their roles since it was created

                    Site `%s` is the primary, in epoch %s. Create a new plan.""", live.primary(), live.epoch());
        }
    }

    /**
     * Runs the stages.
     *
     * @param pauseAfter the stage after which to stop; null to run all
     * @return whether the last stage has run
     */
    public boolean run(@Nullable StepId pauseAfter) throws ApplyFailure, QueryFault, RecorderFault {
        List<Stage> stages = setup.plan().stages();
        for (int i = 0; i < stages.size(); i++) {
            Stage stage = stages.get(i);
            checkRoles();
            String label = "Stage " + (i + 1) + "/" + stages.size() + ": " + Messages.escapeControls(stage.title());
            if (liesBehind(stage)) {
                setup.listener().say(label + ": skipped (already done)");
            } else {
                runAndReport(stage, label);
            }
            if (stage.id().equals(pauseAfter) && i + 1 < stages.size()) {
                return false;
            }
        }
        return true;
    }

    private boolean liesBehind(Stage stage) throws ApplyFailure, QueryFault {
        MirroredState state = observations.current();
        SiteRoles live = state.roles().orElse(null);
        SiteRoles wanted = stage.view().roles();
        if (live != null && wanted != null && live.epoch() > wanted.epoch()) {
            return true;
        }
        if (stage.kind() != Stage.Kind.CHANGE_SITE) {
            return false;
        }
        // The plan of a site must not meet the streams that a later stage has parked.
        boolean hasSwitchoverBegun = live != null
                && wanted != null
                && state.site(live.primary()).isPresent()
                && setup.plan().finalRoles().orElseThrow().epoch() > live.epoch()
                && new RoleChanges(new StageContext(setup.topology(), SiteView.of(live.primary(), live), state))
                        .isTakeoverUnfinished();
        return progress.isDone(stage.id())
                || hasSwitchoverBegun
                || (stage.view().deniesWrites() && hasRejoinBegun(stage, state));
    }

    /** Without its journal, a run must not deny the writes of a site again that has rejoined meanwhile. */
    private boolean hasRejoinBegun(Stage start, MirroredState state) {
        return state.site(start.site())
                .flatMap(SiteState::roles)
                .filter(own -> Optional.ofNullable(setup.plan().roles())
                        .filter(initial ->
                                initial.isStandbyLost() && !initial.primary().equals(start.site()))
                        .filter(initial -> own.epoch() >= initial.epoch())
                        .isPresent())
                .isPresent();
    }

    private void runAndReport(Stage stage, String label) throws ApplyFailure, QueryFault, RecorderFault {
        Clock clock = setup.clock();
        long startNanos = clock.nanos();
        setup.recorder().write(new Entry.Begin(clock.now(), stage.id()));
        boolean hasOwnOutput = stage.kind() == Stage.Kind.CHANGE_SITE || stage.kind() == Stage.Kind.FENCE;
        if (hasOwnOutput) {
            setup.listener().say(label);
        }
        try {
            runStage(stage);
        } catch (ApplyFailure e) {
            throw undoSwitchover(stage, e);
        }
        long nanos = clock.nanos() - startNanos;
        setup.recorder()
                .write(new Entry.Done(
                        clock.now(), stage.id(), Duration.ofNanos(nanos).toMillis(), Entry.How.CALLED));
        setup.listener().say(label + ": ok, " + Messages.formatSeconds(nanos));
    }

    private void runStage(Stage stage) throws ApplyFailure, QueryFault, RecorderFault {
        var run = new StageRun(setup, stage, observations);
        var demotion = new Demotion(setup.sites(), run, setup.listener());
        StreamHistory history = setup.sites().history();
        switch (stage.kind()) {
            case CHANGE_SITE, FENCE -> {
                observations.discard();
                setup.sites().applySitePlan(stage);
            }
            case CHECK_LINK -> checkOriginsAreSilent(stage);
            case CHECK_STOPPED -> setup.sites().checkStopped(stage.site());
            case PARK -> run.converge(context -> new RoleChanges(context).park());
            case AWAIT_MIRRORS -> awaitMirrors(run);
            case COPY_CONSUMERS -> run.repeat(context -> copyConsumers(run, context));
            case RECORD_ROLES -> run.converge(context -> new RoleChanges(context).recordRoles());
            case PROMOTE -> run.converge(context -> new RoleChanges(context).promote());
            case REGISTER_IDS -> run.repeat(this::registerMessageIds);
            case OPEN -> run.converge(context -> new RoleChanges(context).open(history));
            case MOVE_CLIENTS -> setup.sites().moveClients(stage.site());
            case SAVE_UNMIRRORED -> run.converge(demotion::findChangesToSaveTails);
            case DEMOTE -> run.repeat(demotion::replaceBatch);
            case CREATE_MIRRORS -> run.converge(context -> new RoleChanges(context).createMirrors());
        }
    }

    private void checkOriginsAreSilent(Stage stage) throws ApplyFailure, QueryFault {
        Optional<String> contact =
                findOriginContact(setup.sites(), stage.site(), observations.current(), setup.clock());
        if (contact.isPresent()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.LOST_SERVER_RESPONDS,
                    """
                    cannot declare site `%s` lost: %s

                    No further changes were made. A failover now would let both sites accept writes. Stop the servers \
                    of that site, then run this command again.""",
                    setup.topology().otherSite(stage.site()),
                    contact.get());
        }
    }

    /** Returns a clause if a mirror of the site still hears from its origin. It waits if one did a moment ago. */
    static Optional<String> findOriginContact(Sites sites, SiteName site, MirroredState state, Clock clock)
            throws ApplyFailure, QueryFault {
        if (findMirrorInContact(site, state).isEmpty()) {
            return Optional.empty();
        }
        StageRun.pause(clock, CONTACT_RECHECK_DELAY);
        return findMirrorInContact(site, sites.observe(List.of(site)))
                .map(mirror -> Messages.format("the mirror of `%s` still hears from its origin there", mirror.id()));
    }

    private static Optional<SiteStream> findMirrorInContact(SiteName site, MirroredState state) {
        return state.site(site).stream()
                .flatMap(observed -> observed.streams().values().stream())
                .filter(stream -> stream.isMirror() && stream.hasOriginContact())
                .findFirst();
    }

    private void awaitMirrors(StageRun run) throws ApplyFailure, RecorderFault {
        var barrier = new MirrorBarrier(setup.sites().history());
        run.repeat(context -> {
            List<String> unmet = barrier.findUnmet(context);
            // While writes are stopped, the comparison that came before the parking still holds.
            boolean isAnyOpen =
                    context.mirrors().stream().anyMatch(pair -> pair.origin().acceptsWrites());
            List<StreamId> diverged = unmet.isEmpty() && isAnyOpen
                    ? MirrorBarrier.findDiverged(context, setup.sites().history())
                    : List.of();
            if (!diverged.isEmpty()) {
                throw ApplyFailure.refused(ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                        the mirrors of %s in site `%s` have messages that their origins lack

                        No further changes were made. Create a new plan, which says what to do.""", diverged, context.site());
            }
            return unmet;
        });
    }

    /** Runs once: the positions in a site that accepts writes never stand still. */
    private List<String> copyConsumers(StageRun run, StageContext context)
            throws ApplyFailure, QueryFault, RecorderFault {
        run.apply(new ConsumerCopies(context).findChanges());
        if (context.site().equals(context.roles().primary())) {
            return List.of(); // The site is about to take over, and has no use for a checkpoint.
        }
        var sequencesByAccount = new TreeMap<String, SortedMap<String, Long>>();
        context.mirrors().stream()
                .filter(StageContext.Pair::hasLeaders)
                .map(StageContext.Pair::origin)
                .forEach(origin -> sequencesByAccount
                        .computeIfAbsent(origin.id().account(), account -> new TreeMap<>())
                        .put(origin.id().name(), origin.stored().lastSequence()));
        for (var account : sequencesByAccount.entrySet()) {
            var checkpoint =
                    new Checkpoint(context.roles().epoch(), context.state().time(), account.getValue());
            setup.sites().saveCheckpoint(context.site(), account.getKey(), checkpoint);
        }
        return List.of();
    }

    /** A failure here must not keep the streams from accepting writes, so it is only a warning. */
    private List<String> registerMessageIds(StageContext context) throws QueryFault {
        List<SiteStream> promoted = new RoleChanges(context).findAwaitingOpening();
        List<Optional<String>> problems = setup.sites().history().queryEach(promoted, stream -> {
            // With the last sequence of the parked origin, that stream can become the mirror of this one.
            long originEnd = context.state()
                    .find(context.otherSite(), stream.id())
                    .filter(SiteStream::hasLeader)
                    .map(origin -> origin.stored().lastSequence())
                    .orElse(0L);
            return setup.sites()
                    .registerMessageIds(context.site(), stream, originEnd)
                    .map(problem -> Messages.format(
                            "Stream `%s` may store a message again that a publisher repeats: %s.",
                            stream.id(), problem));
        });
        problems.stream().flatMap(Optional::stream).forEach(warnings::add);
        observations.discard();
        return List.of();
    }

    /** Opens the streams again if a switchover has failed before it was decided. Returns the failure to report. */
    private ApplyFailure undoSwitchover(Stage failed, ApplyFailure failure) throws RecorderFault {
        SiteRoles wanted = failed.view().roles();
        if (wanted == null || wanted.isStandbyLost()) {
            return failure;
        }
        SiteName former = setup.topology().otherSite(wanted.primary());
        try {
            observations.ignore(wanted.primary());
            MirroredState state = observations.current();
            SiteRoles roles = state.roles().orElse(null);
            if (roles == null || observations.highestEpoch().orElseThrow() >= wanted.epoch()) {
                return failure;
            }
            var undo = new Stage(new StepId("undo"), Stage.Kind.OPEN, SiteView.of(former, roles), null);
            if (!new RoleChanges(new StageContext(setup.topology(), undo.view(), state)).isTakeoverUnfinished()) {
                return failure;
            }
            runStage(undo);
            return failure.withMessage(failure.getMessage() + "\n\n"
                    + Messages.format(
                            "The switchover was undone: site `%s` is still the primary, and accepts writes again.",
                            former));
        } catch (ApplyFailure | QueryFault e) {
            return failure.withMessage(failure.getMessage() + "\n\n"
                    + Messages.format(
                            "Streams in site `%s` may still be parked, because the switchover could not be undone: %s",
                            former, Messages.toOneLine(e.getMessage())));
        }
    }
}
