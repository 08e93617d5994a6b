package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ConsumerDeletion;
import io.stretchc.cluster.observe.ConsumerDeletion.Outcome;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.steps.RepairAction.RepeatConsumerDeletion;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what is proven about the consumers that clients have deleted, and that exist again. A deletion is repeated only
 * if the consumer has the same time of creation, is unused, and no client can have asked for it since.
 */
record ReturnedConsumers(ApplySession session) {
    /** The engine waits for these replies. */
    private static final Duration INFO_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration DELETION_EFFECT_TIME = Duration.ofMillis(500);

    List<RepeatConsumerDeletion> findRepeatable(Set<StreamId> streams, ClusterSnapshot snapshot) throws QueryFault {
        var repeatable = new ArrayList<RepeatConsumerDeletion>();
        for (ConsumerDeletion deletion : session.setup.cluster().consumerDeletions()) {
            if (streams.contains(streamOf(deletion)) && deletion.isContradictedBy(snapshot) && isRepeatable(deletion)) {
                repeatable.add(toAction(deletion));
            }
        }
        return repeatable;
    }

    /** A request for the consumer can arrive while its leader is asked, so the deletion must be valid after that. */
    private boolean isRepeatable(ConsumerDeletion deletion) throws QueryFault {
        return deletion.isFollowed()
                && readOutcome(deletion) == Outcome.BACK_UNUSED
                && session.setup.cluster().consumerDeletions().contains(deletion);
    }

    /** nats-server has no conditional deletion, so the call checks the proof once more just before its request. */
    Call repeat(RepeatConsumerDeletion action) {
        StreamId stream = action.stream();
        var deletion = new ConsumerDeletion(
                stream.account(), stream.name(), action.consumer(), action.created(), /* isFollowed= */ true);
        String subject = "$JS.API.CONSUMER.DELETE." + stream.name() + "." + action.consumer();
        return new Call(
                subject,
                DELETION_EFFECT_TIME,
                () -> isRepeatable(deletion)
                        ? new JetStreamApi(session.setup.cluster())
                                .request(stream.account(), subject, "")
                                .toReply()
                        : Reply.success("not sent: the consumer is gone, or a client may have taken it over"));
    }

    private Outcome readOutcome(ConsumerDeletion deletion) throws QueryFault {
        Optional<ClusterQuery> account = session.setup.cluster().account(deletion.account());
        return account.isPresent() ? deletion.readOutcome(account.get(), INFO_TIMEOUT) : Outcome.NOT_SEEN_AGAIN;
    }

    private static RepeatConsumerDeletion toAction(ConsumerDeletion deletion) {
        return new RepeatConsumerDeletion(streamOf(deletion), deletion.consumer(), deletion.created());
    }

    private static StreamId streamOf(ConsumerDeletion deletion) {
        return new StreamId(deletion.account(), deletion.stream());
    }
}
