package io.stretchc.backups.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.backups.manifest.BackupManifest.Consumer;
import io.stretchc.platform.json.JsonText;

/** Builds the request that recreates a consumer from its entry in a manifest. */
public final class ConsumerRequest {
    private static final String REPLICAS = "num_replicas";
    private static final String DELIVER_POLICY = "deliver_policy";

    private ConsumerRequest() {}

    /** Returns whether the consumer is durable. Clients create the others again when they reconnect. */
    public static boolean isDurable(Consumer consumer) {
        return !JsonText.tree(consumer.config()).path("durable_name").asText().isEmpty();
    }

    /**
     * The body of {@code CONSUMER.CREATE}. The consumer resumes after its acknowledgement floor, so it may get messages
     * again, but misses none.
     *
     * @param streamReplicas the number of replicas of the restored stream
     */
    public static String create(Consumer consumer, BackupFile stream, int streamReplicas) {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("stream_name", stream.stream());
        ObjectNode config = request.putObject("config");
        if (JsonText.tree(consumer.config()) instanceof ObjectNode saved) {
            config.setAll(saved);
        }
        int replicas = config.path(REPLICAS).asInt();
        if (replicas > streamReplicas || (replicas == stream.replicas() && streamReplicas != replicas)) {
            config.put(REPLICAS, 0); // as many as the stream
        }
        // These streams have dropped the acknowledged messages, and accept no other policy than "all".
        boolean workQueue = stream.retention().equals("workqueue");
        long start = startSequence(consumer, config.path(DELIVER_POLICY).asText());
        if (start > 0 && !workQueue) {
            config.put(DELIVER_POLICY, "by_start_sequence").put("opt_start_seq", start);
            config.remove("opt_start_time");
        }
        return request.toString();
    }

    /** The first sequence to deliver; 0 if the deliver policy of the consumer gives the right one. */
    private static long startSequence(Consumer consumer, String deliverPolicy) {
        if (consumer.ackFloor().consumer() > 0) {
            return consumer.ackFloor().stream() + 1;
        }
        // These policies count from the creation of the consumer, and would now skip the messages since then.
        if (deliverPolicy.equals("new") || deliverPolicy.equals("last")) {
            boolean deliveredAny = consumer.delivered().consumer() > 0;
            return (deliveredAny ? consumer.ackFloor() : consumer.delivered()).stream() + 1;
        }
        return 0;
    }
}
