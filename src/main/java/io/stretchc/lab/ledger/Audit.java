package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares what streams contain with the ledger. */
public final class Audit {
    private Audit() {}

    /**
     * Audits all streams of the ledger.
     *
     * @param replicas the copies of each stream of the header, in its order
     */
    public static AuditReport of(LedgerIndex ledger, List<StreamCopies> replicas) {
        var streams = new ArrayList<StreamAudit>();
        for (int index = 0; index < replicas.size(); index++) {
            streams.add(auditStream(ledger, index, replicas.get(index)));
        }
        return new AuditReport(ledger.header(), ledger.ended(), ledger.torn(), streams, ledger.moves());
    }

    private static StreamAudit auditStream(LedgerIndex ledger, int index, StreamCopies replicas) {
        Header.Stream stream = ledger.header().streams().get(index);
        Readback leader = replicas.leader();
        var storedMessages =
                new StoredMessages(ledger, index, leader == null ? Readback.ofDeletedStream(ledger) : leader);
        var classifier = new MessageClassifier(ledger, index, storedMessages, replicas);
        var divergences = new ArrayList<Divergence>();
        var behind = new TreeMap<String, Long>();
        var lostButHeld = new TreeMap<String, Long>();
        var messageCounts = new TreeMap<String, Integer>();
        if (leader != null) {
            messageCounts.put(leader.server(), leader.messages.size());
        }
        for (Readback other : replicas.others()) {
            messageCounts.put(other.server(), other.messages.size());
            if (leader != null) {
                ReplicaComparison comparison = ReplicaComparison.of(leader, other);
                Optional.ofNullable(comparison.divergence()).ifPresent(divergences::add);
                behind.put(other.server(), comparison.behind());
                lostButHeld.put(other.server(), classifier.countLostMessagesOn(other));
            }
        }
        behind.values().removeIf(n -> n == 0);
        lostButHeld.values().removeIf(n -> n == 0);
        return new StreamAudit(
                stream,
                leader == null ? null : leader.server(),
                classifier.counts(),
                classifier.lost,
                lostButHeld,
                classifier.rpoNanos(),
                ledger.longestAckGap(index),
                classifier.duplicated,
                storedMessages.unexpected(),
                divergences,
                behind,
                findAckFloorRegressions(ledger, stream, replicas.floors()),
                messageCounts,
                replicas.unread());
    }

    private static List<FloorBack> findAckFloorRegressions(
            LedgerIndex ledger, Header.Stream stream, SortedMap<String, Long> currentFloors) {
        var regressions = new ArrayList<>(ledger.ackFloorRegressions.stream()
                .filter(d -> d.stream().equals(stream.name()))
                .toList());
        currentFloors.forEach((consumer, floor) -> {
            long highest = ledger.highestAckFloor(stream.name(), consumer);
            if (floor < highest) {
                regressions.add(new FloorBack(stream.name(), consumer, highest, floor, -1));
            }
        });
        return regressions;
    }
}
