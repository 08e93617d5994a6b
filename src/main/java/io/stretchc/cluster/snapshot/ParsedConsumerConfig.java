package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.OriginalStart;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * An immutable, typed view of a consumer configuration in the JSON of the JetStream API. Fields that stretchc does not
 * know are kept, because an update replaces the entire configuration.
 */
public final class ParsedConsumerConfig {
    private final ObjectNode fields;

    private ParsedConsumerConfig(ObjectNode fields) {
        this.fields = fields;
    }

    /** Parses a configuration. Text that is not a JSON object gives a configuration without fields. */
    public static ParsedConsumerConfig parse(String json) {
        return from(JsonText.parseOrMissing(json));
    }

    /** Wraps a parsed configuration, such as the {@code config} of a CONSUMER.INFO response. */
    public static ParsedConsumerConfig from(JsonNode config) {
        return new ParsedConsumerConfig(
                config instanceof ObjectNode object ? object : JsonNodeFactory.instance.objectNode());
    }

    public boolean isDurable() {
        return !fields.path("durable_name").asText("").isEmpty();
    }

    /** Returns the configured number of replicas; 0 means as many as the stream has. */
    public int replicas() {
        return fields.path("num_replicas").asInt();
    }

    /** Returns {@code max_ack_pending}; 0 or less if there is no limit. */
    public long maxAckPending() {
        return fields.path("max_ack_pending").asLong();
    }

    public long maxBatch() {
        return fields.path("max_batch").asLong();
    }

    /** Returns whether the position is kept only in memory, even if the stream is stored in files. */
    /** Returns whether the server deletes the consumer after a time without activity. */
    public boolean expires() {
        return fields.path("inactive_threshold").asLong() > 0;
    }

    public boolean hasMemoryStorage() {
        return fields.path("mem_storage").asBoolean();
    }

    /** Returns whether the consumer has a subject filter. */
    public boolean isFiltered() {
        return fields.has("filter_subject") || fields.has("filter_subjects");
    }

    /** Returns its subject filters; only {@code >} if it has none. */
    public Set<String> filters() {
        var filters = new TreeSet<>(JsonText.texts(fields.path("filter_subjects")));
        filters.add(fields.path("filter_subject").asText());
        filters.remove("");
        return filters.isEmpty() ? Set.of(">") : filters;
    }

    /** Returns whether the consumer gets every message on a subject, which may have wildcards. */
    public boolean receivesAllOf(String subject) {
        return filters().stream().anyMatch(filter -> Subjects.covers(filter, subject));
    }

    /** Returns the sequence at which its owner wants it to start; 0 if there is none, or if a restore has chosen it. */
    public long chosenStartSequence() {
        return OriginalStart.find(fields).isPresent()
                ? 0
                : fields.path("opt_start_seq").asLong();
    }

    public Map<String, String> metadata() {
        return ParsedStreamConfig.metadataOf(fields);
    }

    public ParsedConsumerConfig withReplicas(int replicas) {
        return new ParsedConsumerConfig(fields.deepCopy().put("num_replicas", replicas));
    }

    /** Returns a mutable copy of all fields, for building a request. */
    public ObjectNode toTree() {
        return fields.deepCopy();
    }

    /** Writes all fields, in their original order. */
    public String toJson() {
        return JsonText.toLine(fields);
    }
}
