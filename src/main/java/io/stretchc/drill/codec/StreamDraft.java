package io.stretchc.drill.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.drill.random.RandomDrillStream;
import java.util.List;
import java.util.stream.Stream;

/** A stream of a drill as a topology declares it, and as a client asks for it. */
public final class StreamDraft {
    private StreamDraft() {}

    /** What a topology and a request call by the same names. */
    static ObjectNode commonSettings(RandomDrillStream stream) {
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        settings.put("name", stream.name()).put("storage", stream.inMemory() ? "memory" : "file");
        switch (stream.kind()) {
            case LOG, IDLE -> {
                // keeps every message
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
     * The request that creates a stream, or updates it.
     *
     * @param tags the tags of its placement; empty for none
     * @param enabledSettings settings that are true, such as {@code allow_atomic}
     */
    public static String streamRequest(RandomDrillStream stream, List<String> tags, String... enabledSettings) {
        ObjectNode request = commonSettings(stream).put("num_replicas", stream.replicas());
        if (!tags.isEmpty()) {
            tags.forEach(request.putObject("placement").putArray("tags")::add);
        }
        Stream.of(enabledSettings).forEach(setting -> request.put(setting, true));
        return request.toString();
    }

    /** The request that creates the consumer of a stream. */
    public static String consumerRequest(RandomDrillStream stream) {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("stream_name", stream.name());
        ObjectNode config = request.putObject("config")
                .put("durable_name", "C")
                .put("ack_policy", "explicit")
                .put("deliver_policy", "all")
                .put("replay_policy", "instant");
        switch (stream.consumer()) {
            case NONE, PULL -> {
                // as its stream
            }
            case SINGLE -> config.put("num_replicas", 1);
            case MEMORY -> config.put("mem_storage", true);
            case PUSH -> config.put("deliver_subject", "nobody." + stream.name());
        }
        return request.toString();
    }
}
