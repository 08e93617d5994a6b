package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.LongStream;

/** Finds the messages of a copy that no client could read in its origin, even if that had lost nothing. */
record ObsoleteMessages(SiteStream origin, SiteName copySite, SiteStream copy, StreamHistory history) {

    /** Returns the oldest of these messages, as far as they expire, or as the origin has no room for them. */
    SequenceSet findBeyondStreamLimits(SequenceSet absent, Instant now) throws QueryFault {
        SequenceSet older = absent.upTo(origin.stored().startSequence() - 1);
        SequenceSet rest = !older.isEmpty() && lacksRoomFor(older.last()) ? absent.minus(older) : absent;
        if (!origin.parsedConfig().expiresMessages()) {
            return absent.minus(rest);
        }
        return new MissingMessages(copySite, copy, copySite, copy, history)
                .findLasting(rest, now)
                .map(lasting -> absent.upTo(lasting.sequence() - 1))
                .orElse(absent);
    }

    private boolean lacksRoomFor(long sequence) throws QueryFault {
        ParsedStreamConfig config = origin.parsedConfig();
        SiteStream.Contents stored = origin.stored();
        if (config.discardsNew()) {
            return false;
        }
        return (config.maxMessages() > 0 && stored.messages() >= config.maxMessages())
                || (config.maxBytes() > 0
                        && stored.bytes() + history.readSize(copySite, copy.id(), sequence) > config.maxBytes());
    }

    /** Returns those of these messages that newer ones of their subject displace, or that belong to no object. */
    SequenceSet findSuperseded(SequenceSet absent) throws QueryFault {
        long limit = JsonText.parseOrMissing(origin.config())
                .path("max_msgs_per_subject")
                .asLong();
        if (absent.isEmpty() || (limit <= 0 && !origin.isObjectStore())) {
            return SequenceSet.EMPTY;
        }
        return origin.isObjectStore() ? findLeftoversOfObjects(absent) : findDisplaced(absent, limit);
    }

    private SequenceSet findLeftoversOfObjects(SequenceSet absent) throws QueryFault {
        Set<String> unreferenced = history.listUnreferencedChunks(copySite, copy.id());
        var chunks = new SequenceSet.Builder();
        history.listSubjects(copySite, copy.id(), absent.first(), absent.last(), (subject, sequence) -> {
            if (unreferenced.contains(subject)) {
                chunks.add(sequence);
            }
        });
        SequenceSet needed = absent.minus(chunks.build()).minus(history.listFormerObjectNames(copySite, copy.id()));
        return absent.minus(needed);
    }

    private SequenceSet findDisplaced(SequenceSet absent, long limit) throws QueryFault {
        var newest = new HashMap<String, Deque<Long>>();
        LongStream.Builder displaced = LongStream.builder();
        history.listSubjects(copySite, copy.id(), absent.first(), Long.MAX_VALUE, (subject, sequence) -> {
            Deque<Long> sequences = newest.computeIfAbsent(subject, key -> new ArrayDeque<>());
            sequences.add(sequence);
            if (sequences.size() > limit) {
                displaced.add(sequences.remove());
            }
        });
        return absent.intersect(SequenceSet.of(displaced.build().sorted()));
    }
}
