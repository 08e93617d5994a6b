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
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code backup.json} of the {@code nats} CLI: the configuration and the state that the server reported when
 * it began the archive, and that it needs for a restore. Unknown fields are kept.
 */
public record BackupFile(ObjectNode config, JsonNode state) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Parses such a file, or the response to {@code STREAM.SNAPSHOT}; empty if the text is neither. */
    public static Optional<BackupFile> read(String text) {
        JsonNode root = JsonText.parseOrMissing(text);
        return root.path("config") instanceof ObjectNode config
                        && config.path("name").isTextual()
                        && root.path("state").isObject()
                ? Optional.of(new BackupFile(config, root.path("state")))
                : Optional.empty();
    }

    /** Formats the file as the {@code nats} CLI does. */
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

    /** Returns the configuration as one line of JSON. */
    public String configJson() {
        return config.toString();
    }

    /** Returns the name of the stream. */
    public String stream() {
        return config.path("name").asText();
    }

    /** Returns the retention policy as the JetStream API spells it. */
    public String retention() {
        return config.path("retention").asText("limits");
    }

    public boolean isWorkQueue() {
        return retention().equals("workqueue");
    }

    /** Returns whether the stream removes messages once its consumers have acknowledged them. */
    public boolean removesAcknowledgedMessages() {
        return !retention().equals("limits");
    }

    public int replicas() {
        return Math.max(1, ParsedStreamConfig.from(config).replicas());
    }

    public List<String> subjects() {
        return JsonText.texts(config.path("subjects"));
    }

    /** Returns the origin of a mirror, or the sources. */
    public List<StreamSource> origins() {
        ParsedStreamConfig parsed = ParsedStreamConfig.from(config);
        return parsed.mirror().map(List::of).orElseGet(parsed::sources);
    }

    /** Returns the names of the stream's sources. The origin of a mirror is not among them. */
    public List<String> sources() {
        return sources(config);
    }

    /** Returns the names of the sources in a stream configuration. */
    static List<String> sources(JsonNode config) {
        return ParsedStreamConfig.from(config).sources().stream()
                .map(StreamSource::name)
                .toList();
    }

    public State counts() {
        return counts(state);
    }

    /** Reads the counts from a stream state of the JetStream API. */
    public static State counts(JsonNode state) {
        return new State(
                state.path("messages").asLong(),
                state.path("bytes").asLong(),
                state.path("first_seq").asLong(),
                state.path("last_seq").asLong());
    }

    /**
     * Builds the body of {@code STREAM.RESTORE}.
     *
     * @param tags the placement tags to use; empty to keep the saved ones
     * @param cluster the cluster to use in a super-cluster; null to keep the saved one
     * @param replicas the number of replicas; 0 to keep the saved one
     */
    public String restoreRequest(List<String> tags, @Nullable String cluster, int replicas) {
        return document(restoredConfig(tags, cluster, replicas)).toString();
    }

    /** Returns the configuration in a {@link #restoreRequest}. */
    public ObjectNode restoredConfig(List<String> tags, @Nullable String cluster, int replicas) {
        ObjectNode restoredConfig = config.deepCopy();
        if (cluster != null) {
            restoredConfig.withObjectProperty("placement").put("cluster", cluster);
        }
        if (!tags.isEmpty()) {
            ArrayNode tagArray = restoredConfig.withObjectProperty("placement").putArray("tags");
            tags.forEach(tagArray::add);
        }
        if (replicas > 0) {
            restoredConfig.put("num_replicas", replicas);
        }
        return restoredConfig;
    }

    private ObjectNode document(ObjectNode configuration) {
        ObjectNode root = JSON.createObjectNode();
        root.set("config", configuration);
        root.set("state", state);
        return root;
    }
}
