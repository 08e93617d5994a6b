package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Finds the messages of a copy that no client could read in its origin, even if that had lost nothing. */
record ObsoleteMessages(
        SiteName originSite, SiteStream origin, SiteName copySite, SiteStream copy, StreamHistory history) {

    /** Returns the oldest of these messages, as far as they expire, or as the origin has no room for them. */
    SequenceSet findBeyondStreamLimits(SequenceSet absent, StoredSequences original) throws QueryFault {
        SequenceSet older = absent.upTo(original.usage().startSequence() - 1);
        SequenceSet rest =
                !older.isEmpty() && lacksRoomFor(older.last(), original.usage()) ? absent.minus(older) : absent;
        if (!origin.parsedConfig().expiresMessages()) {
            return absent.minus(rest);
        }
        return new MissingMessages(copySite, copy, copySite, copy, history)
                .findLasting(rest, original.time())
                .map(lasting -> absent.upTo(lasting.sequence() - 1))
                .orElse(absent);
    }

    private boolean lacksRoomFor(long sequence, StoredSequences.Usage stored) throws QueryFault {
        ParsedStreamConfig config = origin.parsedConfig();
        if (config.discardsNew()) {
            return false;
        }
        return (config.maxMessages() > 0 && stored.messages() >= config.maxMessages())
                || (config.maxBytes() > 0
                        && stored.bytes() + history.readSize(copySite, copy.id(), sequence) > config.maxBytes());
    }

    /**
     * Returns those of these messages that newer ones of their subject displace, or that belong to no object.
     *
     * @param lastShared if the copy does not follow the origin, its last message that the origin had too. The newer
     *     messages are then those of the origin
     */
    SequenceSet findSuperseded(SequenceSet absent, OptionalLong lastShared) throws QueryFault {
        long limit = JsonText.parseOrMissing(origin.config())
                .path("max_msgs_per_subject")
                .asLong();
        if (absent.isEmpty() || (limit <= 0 && !origin.isObjectStore())) {
            return SequenceSet.EMPTY;
        }
        return origin.isObjectStore()
                ? findLeftoversOfObjects(absent, lastShared)
                : findDisplaced(absent, limit, lastShared);
    }

    private SequenceSet findLeftoversOfObjects(SequenceSet absent, OptionalLong lastShared) throws QueryFault {
        var obsolete = new HashSet<>(history.listUnreferencedChunks(copySite, copy.id()));
        if (lastShared.isPresent()) {
            obsolete.addAll(listChangedInOrigin(absent, lastShared.getAsLong()));
        }
        var leftovers = new SequenceSet.Builder();
        history.listMessages(copySite, copy.id(), absent.first(), absent.last(), message -> {
            if (obsolete.contains(message.subject())) {
                leftovers.add(message.sequence());
            }
        });
        SequenceSet needed = absent.minus(leftovers.build()).minus(history.listFormerObjectNames(copySite, copy.id()));
        return absent.minus(needed);
    }

    /**
     * Returns the subjects of the absent descriptions whose name or chunks the origin has described again, and those of the
     * chunks that only these descriptions refer to.
     */
    private Set<String> listChangedInOrigin(SequenceSet absent, long lastShared) throws QueryFault {
        Map<String, String> copied = history.listChunksByObject(copySite, copy.id());
        var descriptions = new HashMap<String, String>();
        history.listMessages(copySite, copy.id(), absent.first(), absent.last(), message -> {
            String chunks = copied.get(message.subject());
            if (chunks != null && absent.contains(message.sequence())) {
                descriptions.put(message.subject(), chunks);
            }
        });
        var changed = new HashSet<String>();
        for (var description : descriptions.entrySet()) {
            if (history.hasMessagesAfter(originSite, origin.id(), description.getKey(), lastShared, 1)) {
                changed.add(description.getKey());
                changed.add(description.getValue());
            }
        }
        Map<String, String> original = history.listChunksByObject(originSite, origin.id());
        var namesByChunks = new HashMap<String, String>();
        original.forEach((object, chunks) -> namesByChunks.put(chunks, object));
        for (var description : descriptions.entrySet()) {
            String name = namesByChunks.get(description.getValue());
            if (name != null && history.hasMessagesAfter(originSite, origin.id(), name, lastShared, 1)) {
                changed.add(description.getKey());
            }
        }
        original.values().forEach(changed::remove);
        copied.forEach((object, chunks) -> {
            if (!changed.contains(object)) {
                changed.remove(chunks);
            }
        });
        return changed;
    }

    private SequenceSet findDisplaced(SequenceSet absent, long limit, OptionalLong lastShared) throws QueryFault {
        var newest = new HashMap<String, Deque<Long>>();
        LongStream.Builder displaced = LongStream.builder();
        Consumer<StoredMessage> store = message -> {
            Deque<Long> sequences = newest.computeIfAbsent(message.subject(), key -> new ArrayDeque<>());
            sequences.add(message.sequence());
            if (sequences.size() > limit) {
                displaced.add(sequences.remove());
            }
        };
        history.listMessages(copySite, copy.id(), absent.first(), lastShared.orElse(Long.MAX_VALUE), store);
        if (lastShared.isPresent()) {
            long fork = lastShared.getAsLong();
            history.listMessages(originSite, origin.id(), fork + 1, Long.MAX_VALUE, store);
            // The listing misses the values that clients overwrite meanwhile.
            for (var subject : newest.entrySet()) {
                if (subject.getValue().stream().anyMatch(absent::contains)
                        && history.hasMessagesAfter(originSite, origin.id(), subject.getKey(), fork, limit)) {
                    subject.getValue().forEach(displaced::add);
                }
            }
        }
        return absent.intersect(SequenceSet.of(displaced.build().sorted()));
    }
}
