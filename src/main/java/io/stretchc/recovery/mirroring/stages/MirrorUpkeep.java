package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.StandbyRule;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.SettingOverrides;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StandbyGuards;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.sync.DeletedOrigins;
import io.stretchc.recovery.mirroring.sync.Deletions;
import io.stretchc.recovery.mirroring.sync.LossRecord;
import io.stretchc.recovery.mirroring.sync.MirrorBarrier;
import io.stretchc.recovery.mirroring.sync.MirrorObstacle;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the mirrors of a site follow what applications have done to their origins: it creates, deletes and updates those of
 * their own streams, raises limits, and keeps the {@link MirrorFeed}s. Each part runs once, because applications never stand still.
 */
final class MirrorUpkeep {
    /** While a mirror is copied again, a failover would lose what it has not fetched yet. The operator decides on larger ones. */
    private static final long MAX_BYTES_TO_COPY_AGAIN = 1L << 30;

    private final Sites sites;
    private final StageRun run;
    private final MirrorBarrier barrier;
    private final Consumer<String> warnings;

    /** The mirrors that may have evicted or rejected a message under a former setting. */
    private final Set<StreamId> raised = new HashSet<>();

    private final Set<StreamId> created = new HashSet<>();
    private final Set<StreamId> recopied = new HashSet<>();

    private interface Part {
        void run(StageContext context) throws ApplyFailure, QueryFault, RecorderFault;
    }

    MirrorUpkeep(Sites sites, StageRun run, Consumer<String> warnings) {
        this.sites = sites;
        this.run = run;
        this.barrier = new MirrorBarrier(sites.history());
        this.warnings = warnings;
    }

    void follow() throws ApplyFailure, RecorderFault {
        for (Part part :
                List.<Part>of(this::deleteOrphans, this::updateSettings, this::deleteIncomplete, this::createMirrors)) {
            once(part);
        }
        if (!created.isEmpty()) {
            run.repeat(this::findUnfilled);
        }
    }

    private void once(Part part) throws ApplyFailure, RecorderFault {
        run.repeat(context -> {
            if (context.isStandby() || context.isUndecided()) {
                part.run(context);
            }
            return List.of();
        });
    }

    private void deleteOrphans(StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        List<SiteStream> orphans = new DeletedOrigins(context, sites.history())
                .find().stream()
                        .filter(DeletedOrigins.Orphan::isProven)
                        .map(DeletedOrigins.Orphan::mirror)
                        .toList();
        delete(context, orphans);
        sites.history().queryEach(orphans, orphan -> {
            LossRecord.remove(sites.control(), context.site(), orphan.id());
            return orphan;
        });
    }

    private void delete(StageContext context, List<SiteStream> mirrors) throws ApplyFailure, QueryFault, RecorderFault {
        StreamChanges.Builder changes = context.newChanges();
        mirrors.forEach(changes::delete);
        run.apply(changes.build());
    }

    /** The settings of an origin that has replaced another must not discard what only the mirror of that one has. */
    private void updateSettings(StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        Set<StreamId> orphans = new DeletedOrigins(context, sites.history())
                .find().stream().map(orphan -> orphan.mirror().id()).collect(Collectors.toSet());
        StreamChanges.Builder changes = context.newChanges();
        for (StreamSpec declared : context.declaredStreams()) {
            SiteStream mirror = context.here(declared)
                    .filter(stream -> stream.isMirror() && stream.hasLeader())
                    .orElse(null);
            SiteStream origin =
                    context.there(declared).filter(stream -> !stream.isMirror()).orElse(null);
            if (mirror == null || origin == null || orphans.contains(mirror.id())) {
                continue;
            }
            if (StreamForms.isOfApplication(declared)) {
                changes.edit(mirror, context.mirrorOf(declared), listUpdatableSettings(origin, mirror));
            } else if (origin.acceptsWrites()) {
                SettingOverrides needed = SettingOverrides.find(declared, origin, Optional.of(mirror))
                        .neededBy(mirror);
                changes.edit(mirror, context.mirrorOf(declared), needed.settings());
            }
        }
        StreamChanges edits = changes.build();
        edits.actions().forEach(edit -> raised.add(edit.stream()));
        applyEach(edits, "does not have the settings of its origin");
    }

    private static List<String> listUpdatableSettings(SiteStream origin, SiteStream mirror) {
        Stream<String> settings = SettingTable.STREAM.settings().stream()
                .filter(setting -> setting.update() != ApiSetting.Update.NEVER
                        && setting.mirroring().handling() != StandbyRule.Handling.UNSUPPORTED)
                .map(ApiSetting::name);
        Stream<String> metadata = Stream.of(origin, mirror)
                .flatMap(stream -> stream.metadata().keySet().stream())
                .filter(key -> !key.startsWith("_nats."))
                .map(key -> "metadata." + key);
        return Stream.concat(settings, metadata).distinct().toList();
    }

    /** nats-server never fetches a message again. A mirror goes only if its origin has all that it has. */
    private void deleteIncomplete(StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        if (context.isUndecided()) {
            return;
        }
        Set<StreamId> unfit = context.ofApplications().mirrors().stream()
                .filter(pair ->
                        pair.hasLeaders() && !pair.findFixedDifferences().isEmpty())
                .map(pair -> pair.mirror().id())
                .collect(Collectors.toSet());
        StageContext suspects = context.narrowedTo(declared -> (raised.contains(StreamId.of(declared))
                        || unfit.contains(StreamId.of(declared)))
                && context.there(declared)
                        .filter(origin -> origin.hasLeader() && origin.stored().bytes() <= MAX_BYTES_TO_COPY_AGAIN)
                        .isPresent());
        for (MirrorObstacle obstacle : new Deletions(sites, suspects).copy()) {
            if (obstacle.kind() == MirrorObstacle.Kind.LACKS_MESSAGE) {
                unfit.add(obstacle.stream());
            } else {
                unfit.remove(obstacle.stream());
            }
        }
        List<SiteStream> mirrors = suspects.streamsHere()
                .filter(mirror -> unfit.contains(mirror.id()))
                .toList();
        mirrors.forEach(mirror -> recopied.add(mirror.id()));
        delete(context, mirrors);
    }

    private void createMirrors(StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        var applications = new ApplicationStreams(context.topology(), context.state());
        List<StreamSpec> missing = context.declaredStreams().stream()
                .filter(declared -> context.here(declared).isEmpty())
                .filter(declared -> StreamForms.isOfApplication(declared)
                        ? canBeMirrored(declared, context)
                                && applications
                                        .findUnsupported(StreamId.of(declared))
                                        .isEmpty()
                        : recopied.contains(StreamId.of(declared)))
                .toList();
        saveFeeds(
                sites,
                context.narrowedTo(declared -> context.here(declared).isPresent() || missing.contains(declared)));
        StreamChanges.Builder changes = context.newChanges();
        missing.forEach(declared -> changes.create(context.mirrorOf(declared)));
        sites.history().queryEach(missing, declared -> {
            LossRecord.begin(sites.control(), context, StreamId.of(declared));
            return declared;
        });
        missing.forEach(declared -> created.add(StreamId.of(declared)));
        applyEach(changes.build(), "cannot be created");
        if (context.isStandby() && !context.topology().applicationAccounts().isEmpty()) {
            new StandbyGuards(context).update(sites).forEach(warnings);
        }
    }

    /** A switchover leaves a stream behind that is created after the others were parked. */
    private static boolean canBeMirrored(StreamSpec declared, StageContext context) {
        return context.there(declared)
                .filter(origin -> context.isUndecided() ? origin.isParked() : origin.acceptsWrites())
                .isPresent();
    }

    /** Creates the feeds that the origins lack. One expires while its standby is down. */
    static void saveFeeds(Sites sites, StageContext context) throws QueryFault {
        List<StreamSpec> unfed = context.declaredStreams().stream()
                .filter(MirrorFeed::isNeededBy)
                .filter(declared -> context.there(declared)
                        .filter(origin -> origin.hasLeader()
                                && origin.hasInterestRetention()
                                && origin.consumer(MirrorFeed.name(context.otherSite()))
                                        .isEmpty())
                        .isPresent())
                .toList();
        sites.history().queryEach(unfed, declared -> {
            sites.control().saveFeed(context.otherSite(), declared);
            return declared;
        });
    }

    /** A stream that the site rejects must not keep the others from being protected. */
    private void applyEach(StreamChanges changes, String problem) throws ApplyFailure, QueryFault, RecorderFault {
        try {
            run.apply(changes);
        } catch (ApplyFailure e) {
            StreamId rejected = e.stream()
                    .filter(stream -> e.hasReason(ApplyFailure.Reason.CALL_FAILED))
                    .orElseThrow(() -> e);
            warnings.accept(Messages.format(
                    "The mirror of `%s` %s: %s", rejected, problem, Messages.toOneLine(e.getMessage())));
            applyEach(changes.without(Set.of(rejected)), problem);
        }
    }

    /** The position of a consumer can be copied only as far as its mirror reaches. */
    private List<String> findUnfilled(StageContext context) throws QueryFault {
        return barrier.findUnmet(context.narrowedTo(declared -> created.contains(StreamId.of(declared))
                && context.here(declared).isPresent()));
    }
}
