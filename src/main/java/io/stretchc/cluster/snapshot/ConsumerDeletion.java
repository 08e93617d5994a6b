package io.stretchc.cluster.snapshot;

import java.time.Instant;

/**
 * The deletion of a durable consumer, which the servers have confirmed to a client. In an account without credentials, only
 * its request is known.
 *
 * @param created identifies the consumer. One that comes back keeps this time, and one that a client creates again gets
 *     a new one
 * @param isFollowed whether all later requests in the account were heard. nats-server takes the creation of a consumer
 *     that exists for an update, so with an unheard request a client can claim one that has come back
 */
public record ConsumerDeletion(String account, String stream, String consumer, Instant created, boolean isFollowed) {
    /** What has become of the deleted consumer. */
    public enum Outcome {
        NOT_SEEN_AGAIN,
        BACK_UNUSED,
        BACK_IN_USE,
        /** Its leader did not answer. */
        UNKNOWN
    }

    /** Returns whether the snapshot has the consumer, with a leader. It may be older than the deletion. */
    public boolean isContradictedBy(ClusterSnapshot snapshot) {
        return snapshot.stream(account, stream)
                .flatMap(state -> state.consumer(consumer))
                .filter(state -> state.live() != null && created.equals(state.created()))
                .isPresent();
    }

    /** Returns the outcome in a snapshot that is younger than the deletion. */
    public Outcome outcomeIn(ClusterSnapshot snapshot) {
        if (!isContradictedBy(snapshot)) {
            boolean lacksLeader = snapshot.stream(account, stream)
                    .flatMap(state -> state.consumer(consumer))
                    .filter(state -> created.equals(state.created()))
                    .isPresent();
            return lacksLeader || !snapshot.hasAllStreamReports() ? Outcome.UNKNOWN : Outcome.NOT_SEEN_AGAIN;
        }
        return snapshot.stream(account, stream)
                .flatMap(state -> state.consumer(consumer))
                .flatMap(ConsumerState::findUnused)
                .map(unused -> Outcome.BACK_UNUSED)
                .orElse(Outcome.BACK_IN_USE);
    }

    /** Returns this deletion as it is known after requests may have been missed. */
    public ConsumerDeletion interrupted() {
        return new ConsumerDeletion(account, stream, consumer, created, /* isFollowed= */ false);
    }
}
