package io.stretchc.recovery.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.recovery.mirroring.state.SavedTail;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the copies that another stream made of saved messages when they were first republished. Each stream has its own
 * mirror, so a copy can reach the primary without its original. A replay of the original then adds a second one.
 */
public final class RepublishedCopies {
    /** A copy is stored after its original, but perhaps by a server whose clock is behind. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    private final List<MessageOutline> originals;

    /** Takes the messages that a replay would have republished, in their order. */
    RepublishedCopies(List<MessageOutline> originals) {
        this.originals = originals;
    }

    public boolean isEmpty() {
        return originals.isEmpty();
    }

    /**
     * Returns how many of the copies a stream of the primary has, or may have had and removed.
     *
     * @param mirrored the sequences of that stream that may have come from the former primary
     * @param tails its saved streams. A copy in one of them was not mirrored
     */
    public long countIn(RawStream receiver, SequenceSet mirrored, List<RawStream> tails) throws QueryFault {
        long last = Destination.lastSequenceIn(receiver.readInfo());
        // A search by time passes removed messages, so a gap just before its result may be recent too.
        long beforeRecent = receiver.findSince(originals.get(0).time().minus(CLOCK_TOLERANCE))
                .map(message -> message.sequence() - 1)
                .orElse(last);
        long start = mirrored.isEmpty() ? beforeRecent : Math.min(beforeRecent, mirrored.last());
        var stored = new SequenceSet.Builder();
        var present = new HashSet<String>();
        receiver.read(RawStream.ALL_SUBJECTS, start, last).forEachRemaining(message -> {
            stored.add(message.sequence());
            present.addAll(findOriginals(message));
        });
        boolean hasGaps = !mirrored.from(start).minus(stored.build()).isEmpty();
        Set<String> unmirrored = hasGaps ? readUnmirrored(tails) : Set.of();
        return originals.stream()
                .map(MessageOutline::position)
                .filter(original -> present.contains(original) || (hasGaps && !unmirrored.contains(original)))
                .count();
    }

    /** A tail that does not know where the mirror ended may have mirrored messages too, and so proves nothing. */
    private static Set<String> readUnmirrored(List<RawStream> tails) throws QueryFault {
        var found = new HashSet<String>();
        for (RawStream tail : tails) {
            JsonNode info = tail.readInfo();
            if (SavedTail.findOpening(
                            ParsedStreamConfig.from(info.path("config")).metadata())
                    .isPresent()) {
                tail.read(RawStream.ALL_SUBJECTS, 1, Destination.lastSequenceIn(info))
                        .forEachRemaining(message -> found.addAll(findOriginals(message)));
            }
        }
        return found;
    }

    private static List<String> findOriginals(RawMessage copy) {
        return MessageOutline.of(copy).republishedIdentities();
    }
}
