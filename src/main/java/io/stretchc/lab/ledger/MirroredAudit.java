package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares a ledger with the primary of mirrored clusters, and with the messages that a failback has saved. Times are in
 * nanoseconds since the load began.
 *
 * @param missing the acknowledged messages that the streams of the primary lack
 * @param redeliveries when a consumer received a message again
 * @param skipped the number of messages in the streams that their consumer never received
 * @param otherViolations the number of duplicated messages, messages that were never sent, and diverged replicas. Ack
 *     floors are not checked, because a failover moves them back
 */
public record MirroredAudit(List<MissingMessage> missing, List<Long> redeliveries, long skipped, long otherViolations) {

    /** An acknowledged message that its stream lacks. */
    public record MissingMessage(long sentAt, long ackedAt, boolean isSaved) {}

    private record MessageId(int writer, long counter) {}

    /**
     * Audits all streams of a complete ledger.
     *
     * @param replicas each stream of the primary with its leader's replica, in the order of the ledger's header
     * @param tails the streams of saved messages
     */
    public static MirroredAudit of(LedgerIndex ledger, List<StreamReplicas> replicas, List<ReplicaContent> tails) {
        Set<MessageId> saved = tails.stream()
                .flatMap(tail -> tail.messages().stream())
                .map(message -> new MessageId(message.writer(), message.counter()))
                .collect(Collectors.toSet());
        var missing = new ArrayList<MissingMessage>();
        long skipped = 0;
        for (int index = 0; index < replicas.size(); index++) {
            var stored = new StoredMessages(
                    ledger, index, Objects.requireNonNull(replicas.get(index).leader()));
            missing.addAll(
                    findMissing(ledger, new MessageClassifier(ledger, index, stored, replicas.get(index)), saved));
            if (ledger.header().streams().get(index).consumer() != null) {
                skipped += countSkipped(ledger, index, stored);
            }
        }
        List<Long> redeliveries = ledger.histories().stream()
                .flatMap(WriterHistory::redeliveryTimes)
                .sorted()
                .toList();
        long otherViolations = Audit.of(ledger, replicas).streams().stream()
                .mapToLong(stream -> stream.duplicated().messages()
                        + stream.unexpected().messages()
                        + stream.divergences().size())
                .sum();
        return new MirroredAudit(missing, redeliveries, skipped, otherViolations);
    }

    private static List<MissingMessage> findMissing(
            LedgerIndex ledger, MessageClassifier classifier, Set<MessageId> saved) {
        var missing = new ArrayList<MissingMessage>();
        for (int writer = 0; writer < ledger.histories().size(); writer++) {
            for (int counter : classifier.lostCounters(writer).toArray()) {
                WriterHistory.Message message = ledger.histories().get(writer).message(counter);
                missing.add(new MissingMessage(
                        message.sentAt(), message.ackedAt(), saved.contains(new MessageId(writer, counter))));
            }
        }
        return missing;
    }

    private static long countSkipped(LedgerIndex ledger, int streamIndex, StoredMessages stored) {
        long skipped = 0;
        for (int writer = 0; writer < ledger.histories().size(); writer++) {
            WriterHistory history = ledger.histories().get(writer);
            for (int counter = 1; history.streamIndex() == streamIndex && counter <= history.size(); counter++) {
                if (stored.firstSequence(writer, counter) != 0
                        && history.message(counter).deliveredSequence() == 0) {
                    skipped++;
                }
            }
        }
        return skipped;
    }
}
