package io.stretchc.recovery.mirroring.tail;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.Fork;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.Promotions;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.sync.LossRecord;
import io.stretchc.recovery.mirroring.sync.MissingMessages;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A stream of the standby site that is not a mirror yet, compared with the stream that has taken its place.
 *
 * @param firstUnmirrored the sequence of its first message that the primary never received; empty if there is none
 * @param isPrefix whether a mirror can continue from its end. Restoring any other stream as a mirror would keep wrong
 *     messages, or skip some, without an error
 * @param hasSuccessor false if the primary has no such stream, or an application has deleted the promoted one
 */
public record FormerOrigin(
        SiteStream stream, Fork fork, OptionalLong firstUnmirrored, boolean isPrefix, boolean hasSuccessor) {

    /** Compares a stream that has a leader with the one in the primary site, which needs a leader too if it exists. */
    public static FormerOrigin compare(
            SiteName site, SiteStream stream, MirroredState state, SiteRoles roles, StreamHistory history)
            throws QueryFault {
        SiteStream successor = state.find(roles.primary(), stream.id()).orElse(null);
        Optional<Fork> ofDeleted = findForkOfDeleted(stream, state, roles, history);
        if (ofDeleted.isPresent()) {
            successor = null;
        }
        Fork fork =
                successor == null ? ofDeleted.orElse(Fork.UNKNOWN) : Fork.recordedIn(roles, successor, state, history);
        OptionalLong firstUnmirrored = Stream.concat(
                        history.findNext(site, stream.id(), fork.sequence() + 1).stream(),
                        history.findAfter(site, stream.id(), fork.time()).stream())
                .mapToLong(StoredMessage::sequence)
                .min();
        boolean isPrefix = firstUnmirrored.isEmpty()
                && stream.stored().lastSequence() <= fork.openedAfter()
                && successor != null
                && successor.hasLeader()
                && stream.stored().replicas() == ReplicaAgreement.COMPLETE
                && new MissingMessages(roles.primary(), successor, site, stream, history)
                        .findFirst()
                        .isEmpty();
        return new FormerOrigin(stream, fork, firstUnmirrored, isPrefix, successor != null);
    }

    /** What was mirrored of a stream that its application has deleted since needs no saving; see {@code DeletedOrigins}. */
    private static Optional<Fork> findForkOfDeleted(
            SiteStream stream, MirroredState state, SiteRoles roles, StreamHistory history) throws QueryFault {
        if (!stream.metadata().containsKey(StreamForms.OPEN_SETTINGS_KEY)
                || state.site(roles.primary())
                        .filter(site -> site.evidence().isYes())
                        .isEmpty()) {
            return Optional.empty();
        }
        Optional<Fork> fork =
                new Promotions(state, roles.primary(), history).findForkOfFormer(roles.epoch(), stream.id());
        return fork.isPresent() && LossRecord.areStillRunning(state, roles.primary(), stream.id(), history)
                ? fork
                : Optional.empty();
    }

    /** Returns whether its messages become those of the mirror. nats-server takes no snapshot of a stream in memory. */
    public boolean keepsMessages() {
        return isPrefix && !stream.isInMemory() && stream.stored().messages() > 0;
    }

    /** Returns an upper bound for the number of messages that only this stream has. */
    public long countUnmirrored() {
        return firstUnmirrored.stream()
                .map(first -> Math.min(
                        stream.stored().messages(), Math.max(1, stream.stored().lastSequence() - first + 1)))
                .sum();
    }
}
