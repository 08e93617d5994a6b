package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the messages of a stream that its copy in the other site has passed without keeping them. A mirror never fetches
 * these again. Both streams need a leader.
 */
public record MissingMessages(
        SiteName originSite, SiteStream origin, SiteName copySite, SiteStream copy, StreamHistory history) {
    /** Each server expires messages by its own clock and timer. */
    private static final Duration EXPIRY_TOLERANCE = Duration.ofSeconds(30);

    /** Compares the sequences of both streams, unless their counts prove that nothing is missing. */
    public Optional<StoredMessage> findFirst() throws QueryFault {
        if (copy.stored().hasAllFrom(origin.stored().startSequence())) {
            return Optional.empty();
        }
        // In this order, a message that is removed in both streams meanwhile does not look missing.
        StoredSequences ofCopy = history.readSequences(copySite, copy.id());
        return findFirst(history.readSequences(originSite, origin.id()), ofCopy);
    }

    /** Compares sequences that were listed just now. */
    Optional<StoredMessage> findFirst(StoredSequences ofOrigin, StoredSequences ofCopy) throws QueryFault {
        return findNeeded(ofOrigin.stored().upTo(ofCopy.lastSequence()).minus(ofCopy.stored()), ofOrigin.time());
    }

    /**
     * Lists the sequences only if the counts say that a message is missing. Otherwise it looks before the first message of
     * the copy, which is where a limit evicts.
     */
    public Optional<StoredMessage> findEvident(Instant now) throws QueryFault {
        SiteStream.Contents original = origin.stored();
        SiteStream.Contents copied = copy.stored();
        if (copied.lastSequence() == original.lastSequence() && copied.messages() < original.messages()) {
            return findFirst();
        }
        return findNeeded(SequenceSet.between(original.startSequence(), copied.startSequence() - 1), now);
    }

    /**
     * No client reads a chunk that belongs to no object. A client library purges those of a failed upload in the site that
     * it is connected to, which has become the standby if a switchover made the upload fail.
     */
    private Optional<StoredMessage> findNeeded(SequenceSet candidates, Instant now) throws QueryFault {
        Optional<StoredMessage> first = findLasting(candidates, now);
        if (first.isEmpty() || !origin.isObjectStore()) {
            return first;
        }
        Set<String> unreferenced = history.listUnreferencedChunks(originSite, origin.id());
        // The origin may have purged the first one before that listing.
        Optional<StoredMessage> missing = findLasting(candidates, now);
        while (missing.isPresent() && unreferenced.contains(missing.get().subject())) {
            missing = findLasting(candidates.from(missing.get().sequence() + 1), now);
        }
        return missing;
    }

    /** Returns the first of these messages that the origin still has, and that is not about to expire. */
    Optional<StoredMessage> findLasting(SequenceSet candidates, Instant now) throws QueryFault {
        Instant expiringUntil = now.plus(EXPIRY_TOLERANCE);
        ParsedStreamConfig config = origin.parsedConfig();
        SequenceSet rest = candidates;
        while (!rest.isEmpty()) {
            StoredMessage next =
                    history.findNext(originSite, origin.id(), rest.first()).orElse(null);
            if (next == null) {
                break;
            }
            if (rest.contains(next.sequence())
                    && next.expiryIn(config).filter(expiringUntil::isAfter).isEmpty()) {
                return Optional.of(next);
            }
            rest = rest.from(Math.max(next.sequence() + 1, skipExpiring(config, expiringUntil)));
        }
        return Optional.empty();
    }

    /** With one age for all messages, one request passes all that are about to expire. */
    private long skipExpiring(ParsedStreamConfig config, Instant until) throws QueryFault {
        if (config.maxAge().isZero() || config.allowsMessageTtl()) {
            return 0;
        }
        return history.findAfter(originSite, origin.id(), until.minus(config.maxAge()))
                .map(StoredMessage::sequence)
                .orElse(Long.MAX_VALUE - 1);
    }
}
