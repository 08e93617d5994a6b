package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the durable consumers that a client has deleted during the run, and that exist again. When a stream is scaled
 * or moved, servers propose a copy of each consumer's assignment. If a deletion reaches the meta log before that copy,
 * the copy creates the consumer again (2.10.27, 2.12.15, 2.14.11).
 */
final class RepeatConsumerDeletionRule extends ProbingRepairRule<RepeatConsumerDeletionRule.Revived> {
    /** Lets the request of a client that has just created the consumer again reach us. */
    private static final Duration NOTIFICATION_TIME = Duration.ofSeconds(1);

    record Revived(StreamId stream, String consumer) {}

    RepeatConsumerDeletionRule(ApplySession session, Step verification) {
        super(session, verification, RepairKind.REPEAT_CONSUMER_DELETION);
    }

    /** The snapshot may be older than a deletion, so the server is asked whether the consumer still exists. */
    @Override
    List<Revived> findDamage(ClusterSnapshot snapshot) throws QueryFault {
        var existing = new ArrayList<Revived>();
        for (StreamState stream : snapshot.streams()) {
            for (ConsumerState consumer : stream.consumers()) {
                var candidate = new Revived(StreamId.of(stream), consumer.name());
                if (consumer.durable() && wasDeleted(candidate) && existsUnused(candidate)) {
                    existing.add(candidate);
                }
            }
        }
        if (!existing.isEmpty()) {
            session.setup.cluster().system().pause(NOTIFICATION_TIME);
        }
        return existing.stream().filter(this::wasDeleted).toList();
    }

    private boolean wasDeleted(Revived item) {
        return session.setup.cluster().wasDeleted(item.stream(), item.consumer());
    }

    /** A client that receives from the consumer has taken it over. */
    private boolean existsUnused(Revived item) throws QueryFault {
        JsonNode info = request("INFO", item);
        return info.path("config").isObject()
                && info.path("num_waiting").asInt() == 0
                && !info.path("push_bound").asBoolean();
    }

    @Override
    void repair(Revived item, ClusterSnapshot snapshot) throws QueryFault {
        if (wasDeleted(item)) {
            request("DELETE", item);
        }
    }

    private JsonNode request(String operation, Revived item) throws QueryFault {
        String subject = "$JS.API.CONSUMER." + operation + "." + item.stream().name() + "." + item.consumer();
        return new JetStreamApi(session.setup.cluster())
                .request(item.stream().account(), subject, "")
                .reply()
                .tree();
    }

    @Override
    String describe(List<Revived> items) {
        return Messages.format(
                "nats-server has brought back %s, which [a client|clients] had deleted during this run.",
                items.stream()
                        .map(item -> item.stream().path() + "/" + item.consumer())
                        .toList());
    }

    @Override
    String describeRepair() {
        return "Repeating the deletion.";
    }

    @Override
    String describeRemedy() {
        return "Repeat the deletion with `nats consumer rm`.";
    }
}
