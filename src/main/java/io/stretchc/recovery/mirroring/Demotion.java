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
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns the streams of a former primary into mirrors. No update can do that, so each is deleted. One whose messages the
 * primary has too is restored from a backup as a mirror, and then fetches only newer ones. Any other is copied in full,
 * once the messages that only it has are saved in a stream of their own, and have been compared there.
 */
final class Demotion {
    /** A batch bounds the disk space for backups, and the number of streams that have no mirror at a time. */
    private static final int MAX_BATCH_STREAMS = 32;

    private static final long MAX_BATCH_BYTES = 1L << 30;

    /** Further batches may rely on an observation of this age. One for each batch would take quadratic time. */
    private static final Duration MAX_OBSERVATION_AGE = Duration.ofSeconds(2);

    private final Sites sites;
    private final Clock clock;
    private final ProgressListener listener;
    private final Set<Comparison> verified = new HashSet<>();

    /** A stream and its tail at the time at which they were compared. */
    private record Comparison(
            StreamId stream, long firstSequence, SiteStream.Contents contents, SiteStream.Contents tailContents) {}

    Demotion(Coordinator.Setup setup) {
        this.sites = setup.sites();
        this.clock = setup.clock();
        this.listener = setup.listener();
    }

    /** Saves the unmirrored messages with a local mirror, which keeps their sequences and times, then detaches it. */
    StreamChanges findChangesToSaveTails(StageContext context) throws ApplyFailure, QueryFault {
        StreamChanges.Builder changes = context.newChanges();
        Map<StreamId, StreamSpec> declarations = indexDeclarations(context);
        List<FormerOrigin> withTails = compare(context, context.formerOrigins(), changes).stream()
                .filter(former -> former.firstUnmirrored().isPresent())
                .toList();
        for (FormerOrigin former : withTails) {
            StreamSpec tail = declareTail(
                    declarationOf(former, declarations), former, context.roles().epoch());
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
        StreamChanges left = changes.build();
        if (left.actions().isEmpty() && left.waitingFor().isEmpty()) {
            for (FormerOrigin former : withTails) {
                checkMayBeDeleted(context, former); // All tails are verified before the first stream is deleted.
            }
        }
        return left;
    }

    private List<FormerOrigin> compare(StageContext context, List<SiteStream> streams, StreamChanges.Builder changes)
            throws QueryFault {
        List<SiteStream> ready = streams.stream()
                .filter(stream -> changes.requireLeader(context.site(), stream))
                .filter(stream -> context.state()
                        .find(context.otherSite(), stream.id())
                        .filter(successor -> changes.requireLeader(context.otherSite(), successor))
                        .isPresent())
                .toList();
        return sites.history()
                .queryEach(
                        ready,
                        stream -> FormerOrigin.compare(
                                context.site(), stream, context.state(), context.roles(), sites.history()));
    }

    /** The tail has no limits, except for a size that an account may require. Nothing in it expires. */
    private static StreamSpec declareTail(StreamSpec declared, FormerOrigin former, long epoch) {
        StreamId id = former.stream().id();
        StreamId tail = SavedTail.idOf(id, epoch);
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
        return declared.withoutConsumers()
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

    private static Map<StreamId, StreamSpec> indexDeclarations(StageContext context) {
        return context.declaredStreams().stream().collect(Collectors.toMap(StreamId::of, declared -> declared));
    }

    private static StreamSpec declarationOf(FormerOrigin former, Map<StreamId, StreamSpec> declarations) {
        return Objects.requireNonNull(declarations.get(former.stream().id()));
    }

    /** Replaces batches of streams for as long as the observation is recent, and returns what was left to do in it. */
    List<String> replaceStreams(StageRun run, StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        List<SiteStream> streams = context.formerOrigins();
        Map<StreamId, StreamSpec> declarations = indexDeclarations(context);
        var unmet = new ArrayList<String>();
        long deadline = clock.nanos() + MAX_OBSERVATION_AGE.toNanos();
        int done = 0;
        while (done < streams.size() && (done == 0 || clock.nanos() - deadline < 0)) {
            List<SiteStream> batch = firstBatch(streams.subList(done, streams.size()));
            StreamChanges replacement = prepareReplacement(context, batch, declarations);
            run.apply(replacement);
            unmet.addAll(replacement.waitingFor());
            done += batch.size();
        }
        if (!streams.isEmpty()) {
            unmet.add(Messages.format("%s [stream is|streams are] not yet a mirror", streams.size()));
        }
        return unmet;
    }

    /** Checks and backs up the streams, and returns the changes that replace them. */
    private StreamChanges prepareReplacement(
            StageContext context, List<SiteStream> streams, Map<StreamId, StreamSpec> declarations)
            throws ApplyFailure, QueryFault {
        StreamChanges.Builder changes = context.newChanges();
        List<FormerOrigin> batch = compare(context, streams, changes);
        for (FormerOrigin former : batch) {
            checkMayBeDeleted(context, former);
        }
        List<Optional<Backup>> backups =
                sites.history().queryEach(batch, former -> backUpIfKept(context.site(), former));
        sites.history().queryEach(batch, former -> requireUnchanged(context.site(), former.stream()));
        batch.forEach(former -> changes.delete(former.stream()));
        for (int i = 0; i < batch.size(); i++) {
            StreamSpec mirror = StreamForms.mirror(declarationOf(batch.get(i), declarations), context.otherSite());
            backups.get(i).ifPresentOrElse(backup -> changes.restore(mirror, backup), () -> changes.create(mirror));
        }
        return changes.build();
    }

    private Optional<Backup> backUpIfKept(SiteName site, FormerOrigin former) throws QueryFault {
        return former.keepsMessages()
                ? Optional.of(sites.backUp(site, former.stream().id()))
                : Optional.empty();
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

    /** Stops unless every message of the stream is in the primary or in its tail. */
    private void checkMayBeDeleted(StageContext context, FormerOrigin former) throws ApplyFailure, QueryFault {
        StreamId id = former.stream().id();
        if (former.stream().acceptsWrites()) {
            throw unsaved(context, id, "Somebody has given it its subjects again.");
        }
        if (former.firstUnmirrored().isEmpty()) {
            return;
        }
        StreamId tail = SavedTail.idOf(id, context.roles().epoch());

        SiteStream saved = context.state()
                .find(context.site(), tail)
                .filter(SiteStream::isParked)
                .orElseThrow(() -> unsaved(context, id, "They are not saved yet."));
        if (!saved.hasLeader()) {
            throw QueryFault.lost(Messages.format("stream `%s` has no leader in site `%s`", tail, context.site()));
        }
        var comparison = new Comparison(
                id, former.firstUnmirrored().getAsLong(), former.stream().stored(), saved.stored());
        if (verified.contains(comparison)) {
            return;
        }
        OptionalLong messages = sites.countIfSaved(context.site(), id, comparison.firstSequence(), tail);
        if (messages.isEmpty()) {
            throw unsaved(
                    context,
                    id,
                    Messages.format(
                            "Stream `%s` does not have all of them. Delete it, so that they are saved again.", tail));
        }
        verified.add(comparison);
        listener.say("  "
                + Messages.format(
                        "Verified %s saved [message|messages] of `%s` in `%s`.", messages.getAsLong(), id, tail));
    }

    private static ApplyFailure unsaved(StageContext context, StreamId stream, String cause) {
        return ApplyFailure.refused(ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                stream `%s` in site `%s` may have messages that the primary lacks

                The stream was not deleted. %s Create a new plan, which saves them.""", stream, context.site(), cause);
    }
}
