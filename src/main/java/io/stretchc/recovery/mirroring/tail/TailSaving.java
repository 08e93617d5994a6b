package io.stretchc.recovery.mirroring.tail;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.sync.MirrorLag;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Saves the messages that only a former origin has with a local mirror, which keeps their sequences and times. It then
 * detaches that mirror, and compares the messages. No existing tail is ever changed or replaced.
 */
public final class TailSaving {
    private final Sites sites;
    private final ProgressListener listener;
    private final Map<Comparison, Boolean> compared = new HashMap<>();
    private final Set<StreamId> created = new HashSet<>();

    /** A stream and a tail at the time at which they were compared. */
    private record Comparison(
            StreamId tail, long firstSequence, SiteStream.Contents contents, SiteStream.Contents tailContents) {}

    public TailSaving(Sites sites, ProgressListener listener) {
        this.sites = sites;
        this.listener = listener;
    }

    /** Returns whether every message of the stream is in the primary, or in one of these tails. */
    public boolean isSaved(SiteName site, FormerOrigin former, List<SiteStream> tails) throws QueryFault {
        if (former.firstUnmirrored().isEmpty()) {
            return true;
        }
        for (SiteStream tail : tails) {
            if (tail.isParked() && tail.hasLeader() && hasAllMessages(site, former, tail)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasAllMessages(SiteName site, FormerOrigin former, SiteStream tail) throws QueryFault {
        StreamId id = former.stream().id();
        var comparison = new Comparison(
                tail.id(),
                former.firstUnmirrored().orElseThrow(),
                former.stream().stored(),
                tail.stored());
        Boolean result = compared.get(comparison);
        if (result == null) {
            OptionalLong messages = sites.countIfSaved(site, id, comparison.firstSequence(), tail.id());
            messages.ifPresent(count -> listener.say("  "
                    + Messages.format("Verified %s saved [message|messages] of `%s` in `%s`.", count, id, tail.id())));
            result = messages.isPresent();
            compared.put(comparison, result);
        }
        return result;
    }

    /** Adds the next change for a stream that is not {@linkplain #isSaved saved}, or what that change waits for. */
    public void addNextChange(
            StageContext context,
            TailNames names,
            FormerOrigin former,
            StreamSpec declared,
            StreamChanges.Builder changes)
            throws ApplyFailure, QueryFault {
        StreamId id = former.stream().id();
        List<SiteStream> tails = names.findExisting(id);
        for (SiteStream tail : tails) {
            if (!changes.requireLeader(context.site(), tail)) {
                return;
            }
            if (!tail.isParked()) {
                detachWhenComplete(context.site(), former, declared, tail, changes);
                return;
            }
        }
        for (SiteStream tail : tails) {
            if (created.contains(tail.id())) {
                throw unsaved(context, id, Messages.format("Stream `%s` does not have all of them.", tail.id()));
            }
        }
        StreamSpec tail = declareTail(declared, former, names.findUnused(id));
        created.add(StreamId.of(tail));
        changes.create(tail.withSettings(tail.config()
                .settings()
                .edit(settings -> settings.putObject("mirror")
                        .put("name", id.name())
                        .put("opt_start_seq", former.firstUnmirrored().orElseThrow()))));
    }

    private void detachWhenComplete(
            SiteName site, FormerOrigin former, StreamSpec declared, SiteStream tail, StreamChanges.Builder changes)
            throws QueryFault {
        if (MirrorLag.findFirstMissing(site, former.stream(), tail, sites.history())
                .isEmpty()) {
            changes.edit(
                    tail,
                    StreamForms.parked(declareTail(declared, former, tail.id())),
                    List.of("subjects", "mirror", "mirror_direct"));
        } else {
            changes.waitFor(Messages.format(
                    "stream `%s` is at sequence %s", tail.id(), tail.stored().lastSequence()));
        }
    }

    /** The tail has no limits, except for a size that an account may require. Nothing in it expires. */
    private static StreamSpec declareTail(StreamSpec declared, FormerOrigin former, StreamId tail) {
        ObjectNode settings = SavedTail.settingsFor(former.stream().id(), former.fork());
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

    public static ApplyFailure unsaved(StageContext context, StreamId stream, String cause) {
        return ApplyFailure.refused(ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                stream `%s` in site `%s` may have messages that the primary lacks

                The stream was not deleted. %s Create a new plan, which saves them in a new stream.""", stream, context.site(), cause);
    }
}
