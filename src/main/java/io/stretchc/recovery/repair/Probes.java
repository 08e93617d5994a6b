package io.stretchc.recovery.repair;

import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import io.stretchc.recovery.steps.RepairAction.RepeatConsumerDeletion;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Evidence that polled snapshots lack: further queries, and what the run has learned from its own calls. No probe changes
 * the cluster. One whose empty result would let a step end throws if an answer is missing. The others then give the result
 * that starts no repair, and the conditions of the step or the verification still fail.
 */
public interface Probes {
    /** The result of a probe is unknown. The message is a sentence with the reason. */
    final class NoAnswerException extends Exception {
        public NoAnswerException(Exception cause) {
            super(cause.getMessage(), cause);
        }

        @Override
        public String getMessage() {
            return String.valueOf(super.getMessage());
        }
    }

    /** Returns the snapshot with its {@linkplain EnlargedGroup enlarged Raft groups}. */
    ClusterSnapshot withEnlargedGroups(ClusterSnapshot snapshot) throws NoAnswerException;

    /** Returns those of the groups that have a member which counts too few peers. */
    List<ReplicaGroup> findUndercountedGroups(List<ReplicaGroup> groups, ClusterSnapshot snapshot)
            throws NoAnswerException;

    /** Returns whether the run can log in to the account of a stream, which the plan need not mention. */
    boolean hasCredentialsFor(StreamId stream);

    /** Returns the purges and deletions that clients have requested since the first restart of this run, in their order. */
    Map<StreamId, List<ClientDeletion>> clientDeletions();

    /**
     * Returns the first of the {@link #clientDeletions}, which are so old that every current replica has applied them. Their
     * age is known only from earlier invocations.
     */
    Map<StreamId, List<ClientDeletion>> appliedClientDeletions();

    /** Returns whether no request can have gone unheard since the latest restart began. */
    boolean overhearsClients();

    /** Returns whether the meta leader has so many changes to apply that a further one would be overtaken, or does not say. */
    boolean hasMetaBacklog(ClusterSnapshot snapshot);

    /**
     * Returns whether the meta leader lists consumers of the stream that no reachable server has. The list is read in the
     * background every few seconds, so the first answer is no.
     */
    boolean hasUnreachableConsumers(StreamState stream);

    /** Returns the deletions by clients that these streams have undone, and that are safe to repeat. */
    List<RepeatConsumerDeletion> findUndoneDeletions(Set<StreamId> streams, ClusterSnapshot snapshot);

    /** Returns whether the latest update of the stream was rejected, because an earlier move is under way. */
    boolean isBlockedByMove(StreamId stream);

    /** Returns whether the latest removal of a peer from the stream found no server to replace it. */
    boolean lacksReplacement(StreamId stream);

    /** Returns whether the stream had the peer when this run began to move it; false if an earlier run did. */
    boolean wasPeerBeforeMove(StreamId stream, Member peer);

    /** Returns the streams with consumers that a repair has changed, and not restored yet. */
    List<StreamId> streamsWithUnrestoredConsumers();

    /** Returns a consumer that exists, and has yet to get its own number of replicas back from a repair. */
    Optional<String> findScaledConsumer(StreamId stream, ClusterSnapshot snapshot);

    /** Returns a consumer that a repair has deleted, and has yet to create again. */
    Optional<String> findDeletedConsumer(StreamId stream, ClusterSnapshot snapshot);

    /** Returns whether a consumer that concerns the step seems to have lost its position in a repair, and may get it back. */
    boolean hasUndecidedPosition(Step step, ClusterSnapshot snapshot);

    /** Returns the resets that give such consumers their positions back. */
    List<ResetConsumer> findConsumerResets(Step step, ClusterSnapshot snapshot);
}
