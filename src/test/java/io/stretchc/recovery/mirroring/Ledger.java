package io.stretchc.recovery.mirroring;

import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the clients of {@link ModelSites} know. The time of a message identifies it. */
public final class Ledger {
    private final Map<StreamId, Set<Instant>> acknowledged = new TreeMap<>();
    private final Set<Instant> deleted = new HashSet<>();
    private final Set<List<Object>> received = new HashSet<>();

    public Ledger copy() {
        var copy = new Ledger();
        acknowledged.forEach((stream, messages) -> copy.acknowledged.put(stream, new TreeSet<>(messages)));
        copy.deleted.addAll(deleted);
        copy.received.addAll(received);
        return copy;
    }

    public void acknowledge(StreamId stream, Instant message) {
        acknowledged.computeIfAbsent(stream, key -> new TreeSet<>()).add(message);
    }

    /** Records that a message was deleted on purpose, or that a power failure took its only copy. */
    public void delete(Instant message) {
        deleted.add(message);
    }

    public boolean isDeleted(Instant message) {
        return deleted.contains(message);
    }

    public void receive(String consumer, Instant message) {
        received.add(List.of(consumer, message));
    }

    public boolean wasReceived(String consumer, Instant message) {
        return received.contains(List.of(consumer, message));
    }

    /** Returns the acknowledged messages that must still exist, and are not among these. */
    public List<Instant> findMissing(StreamId stream, Set<Instant> stored) {
        return acknowledged.getOrDefault(stream, Set.of()).stream()
                .filter(message -> !isDeleted(message) && !stored.contains(message))
                .toList();
    }
}
