package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.KeptBackups;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Restores the streams that an interrupted demotion has deleted, so that they need not be copied between the sites. */
record InterruptedDemotion(Sites sites, ProgressListener listener, PartialMirrors partialMirrors) {
    /** What becomes of the stream that a standalone server keeps of an unfinished restore (2.15.4). */
    enum PartialMirrors {
        REPLACE,
        /** It fetches the rest from its origin. This is for stages whose plan shows no deletion. */
        KEEP
    }

    /** Restores the backups that still fit the primary, and returns what is left to do, as clauses. */
    List<String> restore(StageRun run, StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        Optional<KeptBackups.Owner> owner = findOwner(context);
        if (owner.isPresent()) {
            sites.keptBackups().adopt(owner.get());
        }
        StreamChanges.Builder changes = context.newChanges();
        for (StreamSpec declared : context.declaredStreams()) {
            Optional<SiteStream> origin = context.there(declared).filter(stream -> !stream.isMirror());
            if (declared.isMirrored()
                    && origin.isPresent()
                    && context.here(declared)
                            .filter(stream -> !stream.isMirror())
                            .isEmpty()) {
                addChange(context, declared, origin.get(), changes);
            }
        }
        StreamChanges restores = changes.build();
        run.apply(restores);
        return restores.waitingFor();
    }

    private static Optional<KeptBackups.Owner> findOwner(StageContext context) {
        SiteName primary = context.otherSite();
        String demotion = context.topology().name() + "/" + context.site() + "/"
                + context.roles().epoch();
        return context.forOtherSite().accountsWithBucket().stream()
                .min(Comparator.naturalOrder())
                .flatMap(account -> context.state()
                        .site(primary)
                        .flatMap(site -> site.identityOf(new StreamId(account, ControlBucket.streamName(primary)))))
                .map(bucket -> new KeptBackups.Owner(demotion, bucket));
    }

    private void addChange(StageContext context, StreamSpec declared, SiteStream origin, StreamChanges.Builder changes)
            throws QueryFault {
        KeptBackups backups = sites.keptBackups();
        StreamId id = origin.id();
        KeptBackups.End end = backups.findEnd(id).orElse(null);
        SiteStream mirror = context.here(declared).orElse(null);
        if (end == null
                || (mirror != null && mirror.hasLeader() && mirror.stored().lastSequence() >= end.sequence())
                || !changes.requireLeader(context.otherSite(), origin)) {
            return;
        }
        if (!fits(context.otherSite(), origin, end)) {
            listener.say("  " + Messages.format("""
                            Warning: the primary has lost messages of `%s` since the interrupted run, so its backup cannot \
                            become the mirror. That backup may be their last copy, and is kept in %s.""", id, Messages.escapeControls(backups.setAside(id))));
        } else if (mirror != null && !mirror.hasOriginContact()) {
            // A server waits some seconds for the rest of a restore. Its failure could end the next one.
            changes.waitFor(Messages.format("the interrupted restore of `%s` has not ended", id));
        } else if (mirror == null || partialMirrors == PartialMirrors.REPLACE) {
            addRestore(context, declared, changes);
        }
    }

    private void addRestore(StageContext context, StreamSpec declared, StreamChanges.Builder changes)
            throws QueryFault {
        var id = StreamId.of(declared);
        Optional<Backup> backup = sites.keptBackups().verify(id);
        if (backup.isEmpty()) {
            listener.say("  "
                    + Messages.format("The backup of `%s` is damaged, so the stream is copied from the primary.", id));
            sites.keptBackups().discard(id);
            return;
        }
        context.here(declared).ifPresent(changes::delete);
        changes.restore(context.mirrorOf(declared), backup.get());
    }

    /**
     * The backup was compared with the primary before it was taken. That still holds unless the primary has lost its
     * sequences or used them again. What it has deleted since is deleted in the mirror like any other deletion.
     */
    private boolean fits(SiteName primary, SiteStream origin, KeptBackups.End end) throws QueryFault {
        StreamHistory history = sites.history();
        return origin.stored().lastSequence() >= end.sequence()
                && history.findAfter(primary, origin.id(), end.time())
                        .filter(message -> message.sequence() <= end.sequence())
                        .isEmpty();
    }
}
