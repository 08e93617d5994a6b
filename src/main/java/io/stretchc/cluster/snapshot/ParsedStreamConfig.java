package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An immutable, typed view of a stream configuration in the JSON of the JetStream API. Fields that stretchc does not
 * know are kept, because an update replaces the entire configuration. Limits are 0 where there is no limit.
 */
public final class ParsedStreamConfig {
    private final ObjectNode fields;

    private ParsedStreamConfig(ObjectNode fields) {
        this.fields = fields;
    }

    /** Parses a configuration. Text that is not a JSON object gives a configuration without fields. */
    public static ParsedStreamConfig parse(String json) {
        return from(JsonText.parseOrMissing(json));
    }

    /** Wraps a parsed configuration, such as the {@code config} of a STREAM.INFO response. */
    public static ParsedStreamConfig from(JsonNode config) {
        return new ParsedStreamConfig(
                config instanceof ObjectNode object ? object : JsonNodeFactory.instance.objectNode());
    }

    public int replicas() {
        return fields.path("num_replicas").asInt();
    }

    public Optional<StreamSource> mirror() {
        JsonNode mirror = fields.path("mirror");
        return mirror.path("name").isTextual() ? Optional.of(StreamSource.from(mirror)) : Optional.empty();
    }

    public List<StreamSource> sources() {
        return fields.path("sources").valueStream().map(StreamSource::from).toList();
    }

    /** Returns whether the origins of this name are all in other accounts or domains, whatever local stream has it. */
    public boolean isExternalOrigin(String name) {
        List<StreamSource> named = Stream.concat(mirror().stream(), sources().stream())
                .filter(origin -> origin.name().equals(name))
                .toList();
        return !named.isEmpty() && named.stream().allMatch(StreamSource::isExternal);
    }

    public boolean hasExternalOrigin() {
        return Stream.concat(mirror().stream(), sources().stream()).anyMatch(StreamSource::isExternal);
    }

    public long maxMessages() {
        return limit("max_msgs");
    }

    public long maxBytes() {
        return limit("max_bytes");
    }

    public long maxMessageSize() {
        return limit("max_msg_size");
    }

    public long maxConsumers() {
        return limit("max_consumers");
    }

    /** nats-server writes "no limit" as 0 or -1. */
    private long limit(String field) {
        return Math.max(0, fields.path(field).asLong());
    }

    /** Returns whether the stream rejects new messages at a limit, instead of dropping old ones. */
    public boolean discardsNew() {
        return fields.path("discard").asText().equals("new");
    }

    /** Returns whether a per-subject limit or a message TTL can remove messages from the middle of the stream. */
    public boolean canExpireInteriorMessages() {
        return limit("max_msgs_per_subject") > 0 || allowsMessageTtl() || limit("subject_delete_marker_ttl") > 0;
    }

    /** Returns {@code max_age}, which is zero if there is no limit. */
    public Duration maxAge() {
        return Duration.ofNanos(limit("max_age"));
    }

    public long duplicateWindowNanos() {
        return limit("duplicate_window");
    }

    /** Returns {@code file} or {@code memory}. */
    public String storage() {
        return fields.path("storage").asText("file");
    }

    public boolean allowsMessageTtl() {
        return fields.path("allow_msg_ttl").asBoolean();
    }

    /**
     * Returns whether each replica changes the subject or the TTL header of a message by itself. The leader alone applies
     * the transforms of a mirror or a source.
     */
    boolean isRewrittenByEachReplica() {
        return fields.hasNonNull("subject_transform") || limit("subject_delete_marker_ttl") > 0;
    }

    /** Returns whether time alone can remove messages. */
    public boolean expiresMessages() {
        return !maxAge().isZero() || allowsMessageTtl();
    }

    /** Returns whether a limit of its size or age removes stored messages. */
    public boolean removesMessagesByItself() {
        boolean discardsAtSize = !discardsNew() && (maxMessages() > 0 || maxBytes() > 0);
        return discardsAtSize || expiresMessages() || canExpireInteriorMessages();
    }

    public boolean deniesDelete() {
        return fields.path("deny_delete").asBoolean();
    }

    /** Returns whether neither a client nor a limit can remove a message while later and earlier ones remain. */
    boolean forbidsGaps() {
        return deniesDelete()
                && fields.path("deny_purge").asBoolean()
                && !allowsRollups()
                && !allowsSchedules()
                && !canExpireInteriorMessages();
    }

    public boolean allowsRollups() {
        return fields.path("allow_rollup_hdrs").asBoolean();
    }

    public boolean allowsSchedules() {
        return fields.path("allow_msg_schedules").asBoolean();
    }

    public boolean allowsDirect() {
        return fields.path("allow_direct").asBoolean();
    }

    public boolean isMirrorDirect() {
        return fields.path("mirror_direct").asBoolean();
    }

    public boolean isNoAck() {
        return fields.path("no_ack").asBoolean();
    }

    public boolean persistsAsynchronously() {
        return fields.path("persist_mode").asText().equals("async");
    }

    public Map<String, String> metadata() {
        return metadataOf(fields);
    }

    static Map<String, String> metadataOf(JsonNode config) {
        var metadata = new TreeMap<String, String>();
        config.path("metadata")
                .properties()
                .forEach(entry -> metadata.put(entry.getKey(), entry.getValue().asText()));
        return metadata;
    }

    public ParsedStreamConfig withReplicas(int replicas) {
        return new ParsedStreamConfig(fields.deepCopy().put("num_replicas", replicas));
    }

    /** Writes all fields, in their original order. */
    public String toJson() {
        return JsonText.toLine(fields);
    }
}
