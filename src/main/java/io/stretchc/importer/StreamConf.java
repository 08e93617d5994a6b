package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.ConsumerDefaults;
import io.stretchc.compiler.compile.ConsumerLimits;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.jetstream.ImpliedSettings;
import io.stretchc.platform.text.StreamPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream to import, from a running cluster or from a file.
 *
 * @param config its configuration, in the JSON of the JetStream API
 * @param consumers the configurations of its durable consumers
 * @param leader the name of its leader; null if it has none, or does not run
 */
public record StreamConf(
        String account,
        JsonNode config,
        List<JsonNode> consumers,
        @Nullable String leader) {
    /** Keeps the configurations as nats-server would apply them, and without the metadata that is not the user's. */
    public StreamConf {
        config = asApplied(config);
        consumers = consumers.stream().map(StreamConf::consumerAsApplied).toList();
    }

    public String name() {
        return config.path("name").asText();
    }

    String path() {
        return StreamPath.of(account, name());
    }

    private static JsonNode asApplied(JsonNode stream) {
        ObjectNode applied = withUserMetadata(stream).setAll(ImpliedSettings.ofStream(stream));
        return applied.put(
                StreamRequest.REPLICAS,
                Math.max(1, stream.path(StreamRequest.REPLICAS).asInt()));
    }

    private static JsonNode consumerAsApplied(JsonNode consumer) {
        ObjectNode applied = withUserMetadata(consumer);
        if (!applied.path("backoff").isEmpty()) {
            applied.set("ack_wait", applied.path("backoff").get(0));
        }
        applied.remove("name"); // It repeats the durable name.
        return applied;
    }

    private static ObjectNode withUserMetadata(JsonNode config) {
        var copy = (ObjectNode) JsonRedaction.redact("", config);
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.properties().removeIf(entry -> OriginalPlacement.isReservedKey(entry.getKey()));
        }
        return copy;
    }

    /** Returns the duplicate window that nats-server gives this stream by itself; 0 if that depends on the version. */
    long defaultDuplicateWindow() {
        if (config.hasNonNull("mirror") || !config.path("sources").isEmpty()) {
            return 0;
        }
        long maxAge = config.path("max_age").asLong();
        return maxAge > 0 ? Math.min(maxAge, StreamEdit.DEFAULT_DUPLICATE_WINDOW) : StreamEdit.DEFAULT_DUPLICATE_WINDOW;
    }

    ConsumerDefaults defaultsOf(JsonNode consumer) {
        return new ConsumerDefaults(config.path(ConsumerLimits.SETTING), consumer);
    }
}
