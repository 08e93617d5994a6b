package io.stretchc.backups.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.backups.manifest.BackupManifest.State;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code backup.json} of the {@code nats} CLI: the configuration and state that the server reported when the
 * archive was begun, and that it needs when the stream is restored. Fields that this program does not know are kept.
 *
 * @param config the configuration of the stream
 * @param state its state
 */
public record BackupFile(ObjectNode config, JsonNode state) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Reads the answer to {@code STREAM.SNAPSHOT} or such a file; empty if the text is neither. */
    public static Optional<BackupFile> read(String text) {
        JsonNode root = JsonText.tree(text);
        return root.path("config") instanceof ObjectNode config
                        && config.path("name").isTextual()
                        && root.path("state").isObject()
                ? Optional.of(new BackupFile(config, root.path("state")))
                : Optional.empty();
    }

    /** The text of the file, formatted as the CLI does. */
    public String text() {
        var indent = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter(Separators.createDefaultInstance()
                        .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                        .withObjectEmptySeparator("")
                        .withArrayEmptySeparator(""))
                .withObjectIndenter(indent)
                .withArrayIndenter(indent);
        try {
            return JSON.writer(printer).writeValueAsString(document(config));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree is written", e);
        }
    }

    /** The configuration of the stream, in one line of JSON. */
    public String configJson() {
        return config.toString();
    }

    /** Name of the stream. */
    public String stream() {
        return config.path("name").asText();
    }

    /** The retention policy: {@code limits}, {@code interest} or {@code workqueue}. */
    public String retention() {
        return config.path("retention").asText("limits");
    }

    /** The number of replicas; 1 if the configuration does not say. */
    public int replicas() {
        return Math.max(1, config.path("num_replicas").asInt(1));
    }

    /** The names of the streams that this one has as sources, as in its configuration; a mirror has none. */
    public List<String> sources() {
        return sources(config);
    }

    /** The names of the streams that a stream with this configuration has as sources. */
    public static List<String> sources(JsonNode config) {
        return config.path("sources")
                .valueStream()
                .map(s -> s.path("name").asText())
                .toList();
    }

    /** Counts. */
    public State counts() {
        return counts(state);
    }

    /** The counts in a state that a server reported. */
    public static State counts(JsonNode state) {
        return new State(
                state.path("messages").asLong(),
                state.path("bytes").asLong(),
                state.path("first_seq").asLong(),
                state.path("last_seq").asLong());
    }

    /**
     * The request for {@code STREAM.RESTORE}.
     *
     * @param tags placement tags to use instead of the present ones; empty to keep them
     * @param replicas number of replicas; 0 to keep it
     */
    public String request(List<String> tags, int replicas) {
        ObjectNode restoredConfig = config.deepCopy();
        if (!tags.isEmpty()) {
            ArrayNode tagArray = restoredConfig.withObjectProperty("placement").putArray("tags");
            tags.forEach(tagArray::add);
        }
        if (replicas > 0) {
            restoredConfig.put("num_replicas", replicas);
        }
        return document(restoredConfig).toString();
    }

    private ObjectNode document(ObjectNode configuration) {
        ObjectNode root = JSON.createObjectNode();
        root.set("config", configuration);
        root.set("state", state);
        return root;
    }
}
