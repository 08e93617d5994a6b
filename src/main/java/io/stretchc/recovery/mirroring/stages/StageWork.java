package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.RoleChanges;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.opening.DerivedStreams;
import io.stretchc.recovery.mirroring.opening.FullObjectStores;
import io.stretchc.recovery.mirroring.opening.IdRegistration;
import io.stretchc.recovery.mirroring.opening.RenamedObjects;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.sync.MirrorBarrier;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Does the work of each kind of stage. All of it is safe to repeat. */
final class StageWork {
    private static final int MAX_SKIP_FAILURES = 2;

    private final Coordinator.Setup setup;
    private final Sites sites;
    private final Observations observations;
    private final Consumer<String> warnings;
    private final PostponedStreams postponed;
    private final Demotion demotion;
    private int skipFailures;

    StageWork(
            Coordinator.Setup setup, Observations observations, PostponedStreams postponed, Consumer<String> warnings) {
        this.postponed = postponed;
        this.setup = setup;
        this.sites = setup.sites();
        this.observations = observations;
        this.warnings = warnings;
        this.demotion = new Demotion(setup, warnings);
    }

    /** Returns the state of the sites before a stage. */
    MirroredState observe(Stage stage) throws ApplyFailure, QueryFault, RecorderFault {
        return new StageRun(setup, stage, observations, postponed).observe();
    }

    void run(Stage stage) throws ApplyFailure, QueryFault, RecorderFault {
        var run = new StageRun(setup, stage, observations, postponed);
        switch (stage.kind()) {
            case CHANGE_CLUSTER, REPLACE_STREAM ->
                throw new IllegalArgumentException("no plan of mirrored clusters has such a stage");
            case CHANGE_SITE -> new SitePlanRun(setup, observations, stage, warnings).apply(run);
            case FENCE -> {
                observations.discard();
                sites.applySitePlan(stage);
            }
            case CHECK_LINK -> run.repeat(this::checkOriginsAreSilent);
            case CHECK_STOPPED -> sites.checkStopped(stage.site());
            case PARK -> new StandbyStages(sites, run, warnings).park();
            case AWAIT_MIRRORS -> {
                new MirrorUpkeep(sites, run, warnings).follow();
                var barrier = new MirrorBarrier(sites.history());
                run.repeat(context -> findUnmet(barrier, context));
            }
            case COPY_CONSUMERS -> {
                new MirrorUpkeep(sites, run, warnings).follow();
                run.repeat(context -> copyConsumers(run, context));
            }
            case RECORD_ROLES -> run.converge(context -> new RoleChanges(context).recordRoles());
            case PROMOTE -> new Takeover(sites, run, warnings).promote();
            case REGISTER_IDS -> {
                var registration = new IdRegistration(sites, setup.clock(), warnings);
                run.repeat(context -> registerMessageIds(stage, registration, context));
            }
            case OPEN -> {
                new Takeover(sites, run, warnings).open();
                run.repeat(this::warnOfPausedConsumers);
            }
            case MOVE_CLIENTS -> {
                sites.moveClients(stage.site());
                // Writes come first, and this takes longer the more objects there are.
                if (completesFailover(stage)) {
                    var primary = new StageContext(setup.topology(), stage.view(), observations.lastSeen());
                    new RenamedObjects(sites, primary).removeFormerNames().forEach(warnings);
                }
            }
            case SAVE_UNMIRRORED -> run.converge(demotion::findChangesToSaveTails);
            case DEMOTE -> {
                observations.discard(); // Clients may have deleted messages until they were moved.
                run.repeat(context -> demotion.replaceStreams(run, context));
            }
            case CREATE_MIRRORS -> {
                run.repeat(context -> demotion.finishInterruptedRun(run, context));
                new StandbyStages(sites, run, warnings).createMirrors();
            }
        }
    }

    /** A failback moves the clients too, because the failover may not have got as far as that. */
    private boolean completesFailover(Stage stage) {
        SiteRoles planned = setup.plan().roles();
        return stage.roles().isStandbyLost()
                || (planned != null
                        && planned.isStandbyLost()
                        && planned.epoch() == stage.roles().epoch());
    }

    private List<String> checkOriginsAreSilent(StageContext context) throws ApplyFailure, QueryFault {
        Optional<String> contact = new OriginContact(sites, setup.clock()).find(context);
        if (contact.isPresent()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.LOST_SERVER_RESPONDS, """
                    cannot declare site `%s` lost: %s

                    No further changes were made. A failover now would let both sites accept writes. Stop the servers \
                    of that site, then run this command again.""", context.otherSite(), contact.get());
        }
        return List.of();
    }

    private List<String> findUnmet(MirrorBarrier barrier, StageContext context) throws ApplyFailure, QueryFault {
        List<String> unmet = barrier.findUnmet(context);
        List<StreamId> diverged = unmet.isEmpty() && context.isStandby()
                ? MirrorBarrier.findDiverged(
                        context.narrowedTo(declared -> !StreamForms.isOfApplication(declared)), sites.history())
                : List.of();
        if (!diverged.isEmpty()) {
            throw ApplyFailure.refused(ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                    the mirrors of %s in site `%s` have messages that their origins lack

                    No further changes were made. Create a new plan, which says what to do.""", diverged, context.site());
        }
        return unmet;
    }

    /** Runs once: the positions in a site that accepts writes never stand still. */
    private List<String> copyConsumers(StageRun run, StageContext context)
            throws ApplyFailure, QueryFault, RecorderFault {
        SortedMap<StreamId, String> failures = replicateSkips(
                context,
                context.mirrors().stream().map(StageContext.Pair::mirror).toList());
        if (!failures.isEmpty()) {
            throw QueryFault.lost(describe(failures).get(0));
        }
        boolean isBeforeSwitchover = context.isStandby()
                && setup.plan()
                        .finalRoles()
                        .filter(last -> last.primary().equals(context.site()))
                        .isPresent();
        new CheckpointWork(sites, context, isBeforeSwitchover, warnings).save(run);
        new SavedSettings(sites, context).copyToStandby(warnings);
        return List.of();
    }

    /**
     * As the leader, a follower at an earlier sequence would store new messages behind the positions of the consumers.
     *
     * @return the cause for each stream whose followers may still be behind
     */
    private SortedMap<StreamId, String> replicateSkips(StageContext context, List<SiteStream> streams)
            throws QueryFault {
        List<SiteStream> behind =
                streams.stream().filter(SiteStream::hasUnreplicatedSkip).toList();
        List<Optional<String>> causes = sites.history().queryEach(behind, stream -> tryReplicateSkip(context, stream));
        var failures = new TreeMap<StreamId, String>();
        for (int i = 0; i < behind.size(); i++) {
            StreamId id = behind.get(i).id();
            causes.get(i).ifPresent(cause -> failures.put(id, cause));
        }
        return failures;
    }

    private Optional<String> tryReplicateSkip(StageContext context, SiteStream stream) {
        try {
            sites.replicateFirstSequence(context.site(), stream);
            return Optional.empty();
        } catch (QueryFault e) {
            return Optional.of(Messages.format(
                    "consumers could skip messages, because its followers could not be advanced (%s)",
                    Messages.toOneLine(e.getMessage())));
        }
    }

    /**
     * No stream accepts writes meanwhile, so one for which the request keeps failing is left out of the takeover.
     *
     * @return what is not done yet
     */
    private List<String> replicateSkipsOrPostpone(Stage stage, StageContext context, List<SiteStream> promoted)
            throws QueryFault {
        SortedMap<StreamId, String> failures = replicateSkips(context, promoted);
        if (!failures.isEmpty()
                && (++skipFailures < MAX_SKIP_FAILURES || !postponed.addUnlessAll(stage, context, failures))) {
            throw QueryFault.lost(describe(failures).get(0));
        }
        return describe(failures);
    }

    private static List<String> describe(SortedMap<StreamId, String> failures) {
        return failures.entrySet().stream()
                .map(failure -> Messages.format("stream `%s`: %s", failure.getKey(), failure.getValue()))
                .toList();
    }

    private List<String> registerMessageIds(Stage stage, IdRegistration registration, StageContext context)
            throws QueryFault {
        var roleChanges = new RoleChanges(context);
        List<String> elections = roleChanges.findElectionsBeforeOpening();
        if (!elections.isEmpty()) {
            return elections;
        }
        List<SiteStream> promoted = roleChanges.findAwaitingOpening();
        List<String> leftOut = replicateSkipsOrPostpone(stage, context, promoted);
        if (!leftOut.isEmpty()) {
            return leftOut;
        }
        new FullObjectStores(sites, context).purgeUnreferencedChunks(promoted).forEach(warnings);
        observations.discard();
        Map<StreamId, List<StreamId>> readers = new DerivedStreams(context).findPlaceholderReaders();
        promoted.stream()
                .filter(stream -> readers.containsKey(stream.id()))
                .map(stream -> new MirroringWarning.MessageIdsNotRegistered(
                                stream.id(), readers.getOrDefault(stream.id(), List.of()))
                        .text())
                .forEach(warnings);
        return registration.register(
                context,
                promoted.stream()
                        .filter(stream -> !readers.containsKey(stream.id()))
                        .toList());
    }

    /** The opening does not wait for the leader of a consumer, because the clients are moved only after it. */
    private List<String> warnOfPausedConsumers(StageContext context) {
        List<String> paused = context.streamsHere()
                .flatMap(stream -> stream.consumers().stream()
                        .filter(SiteConsumer::isPausedAsStandby)
                        .map(consumer -> stream.id().path() + "/" + consumer.name()))
                .toList();
        if (!paused.isEmpty()) {
            warnings.accept(Messages.format("""
                    %s [is|are] still paused in site `%s`, for lack of a leader. When there is one, run `plan` and `apply` again.""", paused, context.site()));
        }
        return List.of();
    }
}
