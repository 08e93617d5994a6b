package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares the content of streams with the ledger of a load. */
public final class Audit {
    private Audit() {}

    /**
     * Audits all streams of a ledger.
     *
     * @param replicas what was read of each stream, in the order of the ledger's header
     */
    public static AuditReport of(LedgerIndex ledger, List<StreamReplicas> replicas) {
        var streams = new ArrayList<StreamAudit>();
        for (int index = 0; index < replicas.size(); index++) {
            streams.add(auditStream(ledger, index, replicas.get(index)));
        }
        return new AuditReport(ledger.header(), ledger.isComplete(), ledger.isTorn(), streams, ledger.connections());
    }

    /** Compares the leader's replica with the ledger, and each follower's replica with the leader's. */
    private static StreamAudit auditStream(LedgerIndex ledger, int streamIndex, StreamReplicas replicas) {
        LedgerHeader.Stream stream = ledger.header().streams().get(streamIndex);
        ReplicaContent leader = replicas.leader();
        var stored = new StoredMessages(
                ledger, streamIndex, leader == null ? ReplicaContent.ofDeletedStream(ledger) : leader);
        var classifier = new MessageClassifier(ledger, streamIndex, stored, replicas);
        var divergences = new ArrayList<Divergence>();
        var behind = new TreeMap<String, Long>();
        var lostButHeld = new TreeMap<String, Long>();
        var messagesByServer = new TreeMap<String, Integer>();
        if (leader != null) {
            messagesByServer.put(leader.server(), leader.messages().size());
        }
        for (ReplicaContent follower : replicas.followers()) {
            messagesByServer.put(follower.server(), follower.messages().size());
            if (leader != null) {
                ReplicaComparison comparison = ReplicaComparison.of(leader, follower);
                Optional.ofNullable(comparison.divergence()).ifPresent(divergences::add);
                behind.put(follower.server(), comparison.behind());
                lostButHeld.put(follower.server(), classifier.countLostMessagesOn(follower));
            }
        }
        behind.values().removeIf(count -> count == 0);
        lostButHeld.values().removeIf(count -> count == 0);
        return new StreamAudit(
                stream,
                leader == null ? null : leader.server(),
                classifier.counts(),
                classifier.lost(),
                lostButHeld,
                classifier.rpoNanos(),
                ledger.longestAckGap(streamIndex),
                classifier.duplicated(),
                stored.unexpected(),
                divergences,
                behind,
                findAckFloorRegressions(ledger, stream.name(), replicas.ackFloors()),
                messagesByServer,
                replicas.unread());
    }

    /** Returns the regressions during the load, and the ack floors that are now below their highest recorded value. */
    private static List<AckFloorRegression> findAckFloorRegressions(
            LedgerIndex ledger, String stream, SortedMap<String, Long> currentFloors) {
        var regressions = new ArrayList<>(ledger.ackFloorRegressionsOf(stream));
        currentFloors.forEach((consumer, floor) -> {
            long highest = ledger.highestAckFloor(stream, consumer);
            if (floor < highest) {
                regressions.add(new AckFloorRegression(stream, consumer, highest, floor, AckFloorRegression.AT_AUDIT));
            }
        });
        return regressions;
    }
}
