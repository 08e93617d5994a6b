package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns the streams of a former primary into mirrors. No update can do that, so each is deleted. One whose messages the
 * primary has too is restored from a backup as a mirror, and then fetches only newer ones. Any other is copied in full,
 * once the messages that only it has are saved in a stream of their own, and have been compared there.
 */
record Demotion(Sites sites, StageRun run, ProgressListener listener) {
    /** A batch bounds the disk space for backups, and the number of streams that have no mirror at a time. */
    private static final int MAX_BATCH_STREAMS = 32;

    private static final long MAX_BATCH_BYTES = 1L << 30;

    /** Saves the unmirrored messages with a local mirror, which keeps their sequences and times, then detaches it. */
    StreamChanges findChangesToSaveTails(StageContext context) throws QueryFault {
        StreamChanges.Builder changes = context.newChanges();
        for (FormerOrigin former : compare(context, context.formerOrigins(), changes)) {
            if (former.firstUnmirrored().isEmpty()) {
                continue;
            }
            StreamSpec tail = declareTail(context, former);
            SiteStream existing = context.here(tail).orElse(null);
            if (existing == null) {
                changes.create(followFrom(tail, former));
            } else if (!existing.isParked() && changes.requireLeader(context.site(), existing)) {
                if (MirrorLag.findFirstMissing(context.site(), former.stream(), existing, sites.history())
                        .isEmpty()) {
                    changes.edit(existing, StreamForms.parked(tail), List.of("subjects", "mirror", "mirror_direct"));
                } else {
                    changes.waitFor(Messages.format(
                            "stream `%s` is at sequence %s",
                            existing.id(), existing.stored().lastSequence()));
                }
            }
        }
        return changes.build();
    }

    private List<FormerOrigin> compare(StageContext context, List<SiteStream> streams, StreamChanges.Builder changes)
            throws QueryFault {
        List<SiteStream> ready = streams.stream()
                .filter(stream -> changes.requireLeader(context.site(), stream))
                .toList();
        return sites.history()
                .queryEach(
                        ready,
                        stream -> FormerOrigin.compare(
                                context.site(), stream, context.state(), context.roles(), sites.history()));
    }

    /** The tail has no limits, except for a size that an account may require. Nothing in it expires. */
    private static StreamSpec declareTail(StageContext context, FormerOrigin former) {
        StreamId id = former.stream().id();
        StreamId tail = SavedTail.idOf(id, context.roles().epoch());
        ObjectNode settings = JsonNodeFactory.instance
                .objectNode()
                .put("description", "Messages of " + id.name() + " that were not mirrored before a failover.");
        if (former.stream().parsedConfig().maxBytes() > 0) {
            // A message takes more bytes in a file than in memory.
            settings.put(
                    "max_bytes",
                    (former.stream().isInMemory() ? 4 : 1)
                            * former.stream().stored().bytes());
        }
        return declarationOf(context, id)
                .withoutConsumers()
                .withId(new AccountName(tail.account()), new StreamName(tail.name()))
                .withSettings(new DeclaredSettings(settings, Map.of()));
    }

    private static StreamSpec followFrom(StreamSpec tail, FormerOrigin former) {
        return tail.withSettings(tail.config()
                .settings()
                .edit(settings -> settings.putObject("mirror")
                        .put("name", former.stream().id().name())
                        .put("opt_start_seq", former.firstUnmirrored().orElseThrow())));
    }

    private static StreamSpec declarationOf(StageContext context, StreamId id) {
        return context.topology().source().streamEntries().stream()
                .filter(declared -> StreamId.of(declared).equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** Replaces the next batch of streams, and returns what is left. */
    List<String> replaceBatch(StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        List<SiteStream> remaining = context.formerOrigins();
        StreamChanges.Builder changes = context.newChanges();
        List<FormerOrigin> batch = compare(context, firstBatch(remaining), changes);
        for (FormerOrigin former : batch) {
            checkMayBeDeleted(context, former);
        }
        List<Optional<Backup>> backups = sites.history()
                .queryEach(
                        batch,
                        former -> former.keepsMessages()
                                ? Optional.of(sites.backUp(
                                        context.site(), former.stream().id()))
                                : Optional.<Backup>empty());
        sites.history().queryEach(batch, former -> requireUnchanged(context.site(), former.stream()));
        batch.forEach(former -> changes.delete(former.stream()));
        for (int i = 0; i < batch.size(); i++) {
            SiteStream stream = batch.get(i).stream();
            StreamSpec mirror = StreamForms.mirror(declarationOf(context, stream.id()), context.otherSite());

            backups.get(i).ifPresentOrElse(backup -> changes.restore(mirror, backup), () -> changes.create(mirror));
        }
        StreamChanges replacement = changes.build();
        run.apply(replacement);
        return remaining.isEmpty()
                ? List.of()
                : Lists.concat(
                        replacement.waitingFor(),
                        List.of(Messages.format("%s [stream is|streams are] not yet a mirror", remaining.size())));
    }

    /** A stream that has changed since it was compared may have a message that the primary lacks. */
    private SiteStream requireUnchanged(SiteName site, SiteStream stream) throws QueryFault {
        if (sites.history().readLastSequence(site, stream.id())
                != stream.stored().lastSequence()) {
            throw QueryFault.lost(Messages.format("stream `%s` has changed since it was compared", stream.id()));
        }
        return stream;
    }

    private static List<SiteStream> firstBatch(List<SiteStream> streams) {
        var batch = new ArrayList<SiteStream>();
        long bytes = 0;
        for (SiteStream stream : streams) {
            bytes += stream.hasLeader() ? stream.stored().bytes() : 0;
            if (!batch.isEmpty() && (batch.size() == MAX_BATCH_STREAMS || bytes > MAX_BATCH_BYTES)) {
                break;
            }
            batch.add(stream);
        }
        return batch;
    }

    /** Stops unless every message of the stream is in the primary or in its tail.  */
    private void checkMayBeDeleted(StageContext context, FormerOrigin former) throws ApplyFailure, QueryFault {
        StreamId id = former.stream().id();
        if (former.stream().acceptsWrites()) {
            throw unsaved(context, id, "Somebody has given it its subjects again.");
        }
        if (former.firstUnmirrored().isEmpty()) {
            return;
        }
        StreamId tail = SavedTail.idOf(id, context.roles().epoch());
        if (context.state()
                .find(context.site(), tail)
                .filter(SiteStream::isParked)
                .isEmpty()) {
            throw unsaved(context, id, "They are not saved yet.");
        }
        long messages = sites.countIfSaved(
                        context.site(), id, former.firstUnmirrored().getAsLong(), tail)
                .orElseThrow(() -> unsaved(
                        context,
                        id,
                        Messages.format(
                                "Stream `%s` does not have all of them. Delete it, so that they are saved again.",
                                tail)));
        listener.say(
                "  " + Messages.format("Verified %s saved [message|messages] of `%s` in `%s`.", messages, id, tail));
    }

    private static ApplyFailure unsaved(StageContext context, StreamId stream, String cause) {
        return ApplyFailure.refused(ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                stream `%s` in site `%s` may have messages that the primary lacks

                The stream was not deleted. %s Create a new plan, which saves them.""", stream, context.site(), cause);
    }
}
