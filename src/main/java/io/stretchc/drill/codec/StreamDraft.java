package io.stretchc.drill.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.drill.random.RandomDrillStream;
import java.util.List;
import java.util.stream.Stream;

/** Builds the JetStream API requests and the topology entry for a stream of a drill. */
public final class StreamDraft {
    public static final String CONSUMER_NAME = "C";

    private StreamDraft() {}

    /** Returns the settings that have the same names in a topology and in the JetStream API. */
    static ObjectNode commonSettings(RandomDrillStream stream) {
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        settings.put("name", stream.name()).put("storage", stream.inMemory() ? "memory" : "file");
        switch (stream.kind()) {
            case LOG, IDLE -> {
                // The defaults keep every message.
            }
            case LATEST -> settings.put("max_msgs_per_subject", 1);
            case QUEUE -> settings.put("retention", "workqueue");
            case INTEREST -> settings.put("retention", "interest");
            case MIRROR -> settings.putObject("mirror").put("name", stream.origin());
            case SOURCING -> settings.putArray("sources").addObject().put("name", stream.origin());
        }
        if (stream.origin() == null) {
            settings.putArray("subjects").add(stream.name() + ".>");
        }
        return settings;
    }

    /**
     * Builds the body of STREAM.CREATE or STREAM.UPDATE.
     *
     * @param tags the placement tags; may be empty
     * @param enabledSettings boolean settings to enable, such as {@code allow_atomic}
     */
    public static String streamRequest(RandomDrillStream stream, List<String> tags, String... enabledSettings) {
        ObjectNode request = commonSettings(stream).put("num_replicas", stream.replicas());
        if (!tags.isEmpty()) {
            tags.forEach(request.putObject("placement").putArray("tags")::add);
        }
        Stream.of(enabledSettings).forEach(setting -> request.put(setting, true));
        return request.toString();
    }

    /** Builds the body of CONSUMER.DURABLE.CREATE for the stream's consumer. */
    public static String consumerRequest(RandomDrillStream stream) {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("stream_name", stream.name());
        ObjectNode config = request.putObject("config")
                .put("durable_name", CONSUMER_NAME)
                .put("ack_policy", "explicit")
                .put("deliver_policy", "all")
                .put("replay_policy", "instant");
        switch (stream.consumer()) {
            case NONE, PULL -> {
                // The defaults give a pull consumer.
            }
            case SINGLE -> config.put("num_replicas", 1);
            case MEMORY -> config.put("mem_storage", true);
            case PUSH -> config.put("deliver_subject", "nobody." + stream.name());
        }
        return request.toString();
    }
}
