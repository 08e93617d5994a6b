package io.stretchc.lab.ledger;

import io.stretchc.lab.ledger.ExpectedMessage.Presence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a replay must add to a stream: every unmirrored message, except for keys and objects that have a newer value.
 *
 * @param lastMirrored the position of the last write that the standby had
 * @param unmirrored the later messages, as far as the lost primary still had them
 */
record ExpectedReplay(long lostAt, long lastMirrored, List<ExpectedMessage> unmirrored) {

    static final ExpectedReplay NOTHING = new ExpectedReplay(0, 0, List.of());

    /**
     * Returns the contents after the replay.
     *
     * @param written all writes of the application
     */
    ExpectedContents applyTo(ExpectedContents before, List<ExpectedMessage> written, long at) {
        ExpectedContents contents = before;
        for (ExpectedMessage saved : unmirrored) {
            Optional<ExpectedMessage> replayed =
                    before.limits().hasKeys() ? unlessSuperseded(saved, before, written) : Optional.of(saved);
            if (replayed.isPresent()) {
                contents = store(replayed.get().replayedAt(at), contents);
            }
        }
        return contents;
    }

    /** Chunks share the fate of their object. Those of an unfinished upload need not be replayed. */
    private Optional<ExpectedMessage> unlessSuperseded(
            ExpectedMessage saved, ExpectedContents before, List<ExpectedMessage> written) {
        if (saved.isChunk()) {
            return unmirrored.stream()
                    .filter(object -> !object.isChunk() && object.value() == saved.value())
                    .findFirst()
                    .map(object -> unlessSuperseded(object, before, written))
                    .orElse(Optional.of(saved.inDoubt()))
                    .map(object -> object.isCertain() ? saved : saved.inDoubt());
        }
        boolean hasNewerValue = before.messages().stream()
                .filter(message -> message.subject().equals(saved.subject()) && message.position() > lostAt)
                .filter(message -> message.isUnique() || wasAcknowledged(message, written))
                .anyMatch(message -> message.isCertain() && !message.expires());
        // A newer value may have been purged since, and one that expires leaves a marker.
        boolean mayHaveNewerValue = written.stream()
                .filter(write -> write.subject().equals(saved.subject()))
                .anyMatch(write -> write.position() > lostAt
                        || (write.expires() && write.expiry().latest() > lastMirrored));
        if (hasNewerValue) {
            return Optional.empty();
        }
        return Optional.of(mayHaveNewerValue ? saved.inDoubt() : saved);
    }

    /** A reading cannot confirm an unanswered deletion: the marker that it has may be that of an earlier one. */
    private static boolean wasAcknowledged(ExpectedMessage marker, List<ExpectedMessage> written) {
        return written.stream().anyMatch(write -> write.position() == marker.position() && write.isCertain());
    }

    /** An object that is replaced or deleted loses its chunks. */
    private static ExpectedContents store(ExpectedMessage replayed, ExpectedContents contents) {
        Set<Long> replaced = contents.messages().stream()
                .filter(message -> !message.isChunk() && message.subject().equals(replayed.subject()))
                .map(ExpectedMessage::value)
                .collect(Collectors.toSet());
        Presence removal = replaced.size() == 1 ? replayed.presence() : Presence.POSSIBLE;
        return contents.append(replayed)
                .remove(message -> message.isChunk() && replaced.contains(message.value()), removal);
    }
}
