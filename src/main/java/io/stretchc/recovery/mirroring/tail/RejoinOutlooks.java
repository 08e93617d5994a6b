package io.stretchc.recovery.mirroring.tail;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Predicts what becomes of the messages of a former primary when it rejoins as the standby.
 *
 * @param context the site that rejoins
 */
public record RejoinOutlooks(StageContext context, StreamHistory history) {

    public Optional<MirroringWarning> findWarning() {
        if (isReachable()) {
            return Optional.empty();
        }
        return Optional.of(new MirroringWarning.UnmirroredMessagesUnknown(
                context.site(),
                SavedTail.idOf(new StreamId("", "STREAM"), context.roles().epoch())
                        .name()));
    }

    public List<StreamOutlook> find() throws QueryFault {
        if (!isReachable()) {
            return List.of();
        }
        var names = new TailNames(context);
        return history.queryEach(context.declaredStreams(), declared -> predict(declared, names)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private boolean isReachable() {
        return context.state().site(context.site()).isPresent();
    }

    private Optional<StreamOutlook> predict(StreamSpec declared, TailNames names) throws QueryFault {
        if (cannotBeCompared(declared)) {
            return Optional.of(new StreamOutlook(
                    StreamId.of(declared),
                    StreamOutlook.Phase.REJOIN,
                    StreamOutlook.Outcome.TAIL_SAVED,
                    0,
                    null,
                    0,
                    0,
                    List.of()));
        }
        SiteStream stream = context.here(declared)
                .filter(found -> found.hasLeader() && !found.isMirror())
                .orElse(null);
        if (stream == null) {
            return Optional.empty();
        }
        if (!declared.isMirrored()) {
            return Optional.of(stream.toOutlook(StreamOutlook.Phase.REJOIN, StreamOutlook.Outcome.NOT_MIRRORED))
                    .filter(outlook -> stream.acceptsWrites() && outlook.messages() > 0);
        }
        Optional<SiteStream> successor = context.there(declared);
        if (successor.filter(this::hasNoForkYet).isPresent()) {
            return Optional.empty();
        }
        var former = FormerOrigin.compare(context.site(), stream, context.state(), context.roles(), history);
        if (former.firstUnmirrored().isPresent()) {
            StreamId tail = predictTail(former, names);
            return Optional.of(new StreamOutlook(
                    stream.id(),
                    StreamOutlook.Phase.REJOIN,
                    StreamOutlook.Outcome.TAIL_SAVED,
                    former.firstUnmirrored().getAsLong(),
                    null,
                    former.countUnmirrored(),
                    successor.map(found -> found.stored().bytes()).orElse(0L),
                    List.of(),
                    tail.equals(SavedTail.idOf(stream.id(), context.roles().epoch())) ? null : tail.name()));
        }
        return successor
                .filter(found -> !former.keepsMessages() && found.stored().messages() > 0)
                .map(found -> found.toOutlook(StreamOutlook.Phase.REJOIN, StreamOutlook.Outcome.COPIED_AGAIN));
    }

    /** The streams of a site that has just started are still electing their leaders, and a crash can damage them. */
    private boolean cannotBeCompared(StreamSpec declared) {
        return declared.isMirrored()
                && context.here(declared).filter(stream -> !stream.isMirror()).isPresent()
                && Stream.concat(context.here(declared).stream(), context.there(declared).stream())
                        .anyMatch(stream -> !stream.hasLeader() || stream.hasIncompleteLeader());
    }

    /** An interrupted failback may have begun to save the same messages. */
    private StreamId predictTail(FormerOrigin former, TailNames names) throws QueryFault {
        StreamId id = former.stream().id();
        Optional<StoredMessage> last = history.findLast(context.site(), id);
        for (SiteStream tail : names.findExisting(id)) {
            if (!tail.isParked()
                    || (tail.hasLeader()
                            && history.findLast(context.site(), tail.id()).equals(last))) {
                return tail.id();
            }
        }
        return names.findUnused(id);
    }

    private boolean hasNoForkYet(SiteStream successor) {
        return !successor.hasLeader()
                || successor.isMirror()
                || successor.awaitsOpening(context.roles().epoch());
    }
}
