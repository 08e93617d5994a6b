package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Objects;

/**
 * Finds the replicas of an interest stream that lack unconsumed messages. A new replica that replays the Raft log before
 * its server has the stream's consumers finds no interest, and discards the messages. Its leader still reports it as
 * current (2.12.15, 2.15.4).
 */
public final class IncompleteReplicas {
    private IncompleteReplicas() {}

    /** Returns the servers whose replica has removed messages that another still holds for a consumer. */
    public static List<ServerName> in(StreamState stream) {
        return between(stream, stream);
    }

    /**
     * Returns the servers that had removed messages in an earlier observation which another replica still holds for a
     * consumer now. Acknowledgements reach the replicas at different moments, so only this shows damage in a busy stream.
     */
    public static List<ServerName> between(StreamState earlier, StreamState current) {
        if (!current.config().hasInterestRetention()) {
            return List.of();
        }
        List<Replica> references = current.live().replicas().stream()
                .filter(replica -> current.hasMember(replica.server()) && holdsOnlyUnconsumed(current, replica))
                .toList();
        return earlier.live().replicas().stream()
                .filter(replica -> current.hasMember(replica.server()))
                .filter(replica -> references.stream().anyMatch(reference -> lacksMessagesOf(reference, replica)))
                .map(Replica::server)
                .toList();
    }

    /** A replica that keeps acknowledged messages differs from the others too, but they lack nothing. */
    private static boolean holdsOnlyUnconsumed(StreamState stream, Replica replica) {
        return stream.consumers().stream()
                .map(ConsumerState::live)
                .filter(Objects::nonNull)
                .anyMatch(position -> position.ackFloor() < replica.firstSequence());
    }

    private static boolean lacksMessagesOf(Replica reference, Replica replica) {
        return reference.lastSequence() >= replica.lastSequence() && reference.countRemoved() < replica.countRemoved();
    }
}
