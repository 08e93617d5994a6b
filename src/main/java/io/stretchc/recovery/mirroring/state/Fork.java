package io.stretchc.recovery.mirroring.state;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Where a promoted stream stopped following its origin. It is part of its {@link Promotion}, and is recorded before the stream accepts
 * writes, so that the former origin can be compared with it later.
 *
 * @param sequence that of the last message that the mirror had; 0 if it had none
 * @param time when the origin stored that message. It still tells if the origin reuses sequences after a power failure
 * @param openedAfter the last sequence when the stream began to accept writes. Registering message IDs uses some up
 */
public record Fork(long sequence, Instant time, long openedAfter) {
    private static final String SEQUENCE_KEY = "stretchc.fork_sequence";
    private static final String TIME_KEY = "stretchc.fork_time";
    private static final String OPENED_KEY = "stretchc.opened_after";
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    public static final List<String> METADATA_KEYS = List.of(SEQUENCE_KEY, TIME_KEY, OPENED_KEY);

    /** Stands for an unknown fork: the two streams are taken to have no message in common. */
    public static final Fork UNKNOWN = new Fork(0, Instant.EPOCH, 0);

    /** Returns the fork of a promoted stream that is still parked. */
    public static Fork find(SiteName site, SiteStream promoted, StreamHistory history) throws QueryFault {
        Optional<StoredMessage> last = history.findLast(site, promoted.id());
        if (last.filter(message -> message.subject()
                        .equals(StreamForms.parkedSubject(promoted.id().name())))
                .isPresent()) {
            return UNKNOWN; // A placeholder was left behind, and says nothing about the origin.
        }
        if (last.filter(message -> message.sequence() > promoted.stored().lastSequence())
                .isPresent()) {
            throw QueryFault.lost(Messages.format("stream `%s` has changed since it was observed", promoted.id()));
        }
        return new Fork(
                last.map(StoredMessage::sequence).orElse(0L),
                last.map(StoredMessage::time).orElse(Instant.EPOCH),
                promoted.stored().lastSequence());
    }

    /** Returns the fork that a stream of the primary has recorded in this epoch, if it still holds, or else {@link #UNKNOWN}. */
    public static Fork recordedIn(SiteRoles roles, SiteStream stream, MirroredState state, StreamHistory history)
            throws QueryFault {
        Fork fork = new Promotions(state, roles.primary(), history)
                .findFork(roles.epoch(), stream)
                .orElse(null);
        return fork == null || fork.wasRolledBack(roles.primary(), stream, history) ? UNKNOWN : fork;
    }

    /** A power failure can take messages from before the fork, and the former origin then has the last copy of them. */
    private boolean wasRolledBack(SiteName site, SiteStream stream, StreamHistory history) throws QueryFault {
        return (stream.hasLeader() && stream.stored().lastSequence() < sequence)
                || history.findAfter(site, stream.id(), time)
                        .filter(message -> message.sequence() <= sequence)
                        .isPresent();
    }

    public static Optional<Fork> fromMetadata(Map<String, String> metadata) {
        String sequence = metadata.getOrDefault(SEQUENCE_KEY, "");
        String openedAfter = metadata.getOrDefault(OPENED_KEY, "");
        return ApiValues.parseTime(metadata.getOrDefault(TIME_KEY, ""))
                .filter(time -> NUMBER.matcher(sequence).matches()
                        && NUMBER.matcher(openedAfter).matches())
                .map(time -> new Fork(Long.parseLong(sequence), time, Long.parseLong(openedAfter)));
    }

    public SortedMap<String, String> toMetadata() {
        var metadata = new TreeMap<String, String>();
        metadata.put(SEQUENCE_KEY, Long.toString(sequence));
        metadata.put(TIME_KEY, time.toString());
        metadata.put(OPENED_KEY, Long.toString(openedAfter));
        return metadata;
    }
}
