package io.stretchc.backups.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.backups.manifest.BackupManifest.Consumer;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.compiler.compile.OriginalStart;

/** Builds the request that recreates a consumer from its entry in a manifest. */
public final class ConsumerRequest {
    private static final int AS_MANY_AS_THE_STREAM = 0;
    private static final String DELIVER_POLICY = "deliver_policy";

    private ConsumerRequest() {}

    /** Returns whether the consumer is durable. Clients create the others again when they reconnect. */
    public static boolean isDurable(Consumer consumer) {
        return ParsedConsumerConfig.parse(consumer.config()).isDurable();
    }

    /**
     * Builds the body of {@code CONSUMER.CREATE}. The consumer resumes after its ack floor, so messages may be
     * redelivered, but none is skipped.
     *
     * @param streamReplicas the number of replicas of the restored stream
     */
    public static String create(Consumer consumer, BackupFile stream, int streamReplicas) {
        ParsedConsumerConfig saved = ParsedConsumerConfig.parse(consumer.config());
        boolean followedStream = saved.replicas() == stream.replicas() && streamReplicas != stream.replicas();
        if (saved.replicas() > streamReplicas || followedStream) {
            saved = saved.withReplicas(AS_MANY_AS_THE_STREAM);
        }
        ObjectNode config = saved.toTree();
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("stream_name", stream.stream());
        request.set("config", config);
        // A work queue has dropped the acknowledged messages, and accepts no other deliver policy than "all".
        long start = startSequence(consumer, config.path(DELIVER_POLICY).asText());
        if (start > 0 && !stream.isWorkQueue()) {
            OriginalStart.startAt(config, start);
        }
        return request.toString();
    }

    /** Returns the first sequence to deliver; 0 if the consumer's deliver policy gives the right one. */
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
