package io.stretchc.drill.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.drill.random.TenantConsumer;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.platform.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** Builds the requests with which the applications of tenants create, write and read their streams. */
public final class TenantRequests {
    private static final String API = "$JS.API.";
    /** An ephemeral consumer must outlast the drill, although its application does not keep pulling. */
    private static final Duration EPHEMERAL_LIFETIME = Duration.ofHours(6);

    private TenantRequests() {}

    /** A message that expects a reply. */
    public record Request(String subject, String payload) {}

    /** Creates a stream. Buckets have the settings that the NATS clients give them. */
    public static Request create(TenantStream stream) {
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("name", stream.name())
                .put("storage", stream.inMemory() ? "memory" : "file")
                .put("num_replicas", stream.replicas());
        if (!stream.tags().isEmpty()) {
            stream.tags().forEach(config.putObject("placement").putArray("tags")::add);
        }
        subjectPrefixes(stream).forEach(prefix -> config.withArray("subjects").add(prefix + ">"));
        switch (stream.kind()) {
            case LIMITS -> config.put("retention", "limits");
            case INTEREST -> config.put("retention", "interest");
            case WORK_QUEUE -> config.put("retention", "workqueue");
            case KEY_VALUE -> asBucket(config).put("max_msgs_per_subject", 1).put("deny_delete", true);
            case OBJECT_STORE -> asBucket(config);
            case MIRROR -> config.putObject("mirror").put("name", stream.origin());
            case SOURCING -> config.putArray("sources").addObject().put("name", stream.origin());
        }
        return new Request(API + "STREAM.CREATE." + stream.name(), config.toString());
    }

    private static ObjectNode asBucket(ObjectNode config) {
        return config.put("discard", "new").put("allow_rollup_hdrs", true).put("allow_direct", true);
    }

    /** An object store has subjects for chunks, and then subjects for the descriptions of objects. */
    private static List<String> subjectPrefixes(TenantStream stream) {
        String name = stream.baseName();
        return switch (stream.kind()) {
            case LIMITS, INTEREST, WORK_QUEUE, SOURCING -> List.of(name + ".");
            case KEY_VALUE -> List.of("$KV." + name + ".");
            case OBJECT_STORE -> List.of("$O." + name + ".C.", "$O." + name + ".M.");
            case MIRROR -> List.of();
        };
    }

    /** Returns the messages that store a new message, key or object of this name; none for a mirror. */
    public static List<Request> write(TenantStream stream, String key) {
        List<String> prefixes = subjectPrefixes(stream);
        if (stream.kind() != TenantStream.Kind.OBJECT_STORE) {
            return prefixes.stream()
                    .map(prefix -> new Request(prefix + key, key))
                    .toList();
        }
        Base64.Encoder base64 = Base64.getUrlEncoder();
        ObjectNode description = JsonNodeFactory.instance
                .objectNode()
                .put("name", key)
                .put("bucket", stream.baseName())
                .put("nuid", key)
                .put("size", key.length())
                .put("chunks", 1)
                .put("digest", "SHA-256=" + base64.encodeToString(Sha256.bytes(key)));
        return List.of(
                new Request(prefixes.get(0) + key, key),
                new Request(
                        prefixes.get(1) + base64.encodeToString(key.getBytes(StandardCharsets.UTF_8)),
                        description.toString()));
    }

    public static Request read(TenantStream stream, long sequence) {
        return new Request(API + "STREAM.MSG.GET." + stream.name(), "{\"seq\":" + sequence + "}");
    }

    public static Request create(TenantConsumer consumer) {
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("stream_name", consumer.stream().name());
        ObjectNode config = request.putObject("config")
                .put("name", consumer.name())
                .put("ack_policy", "explicit")
                .put("deliver_policy", "all");
        if (consumer.isDurable()) {
            config.put("durable_name", consumer.name());
        }
        switch (consumer.kind()) {
            case PULL -> {
                // The defaults give a pull consumer.
            }
            case PUSH -> config.put("deliver_subject", deliverSubject(consumer));
            case EPHEMERAL -> config.put("inactive_threshold", EPHEMERAL_LIFETIME.toNanos());
            case ONE_REPLICA -> config.put("num_replicas", 1);
            case IN_MEMORY -> config.put("mem_storage", true);
        }
        return new Request(consumerApi("CREATE", consumer), request.toString());
    }

    public static Request info(TenantConsumer consumer) {
        return new Request(consumerApi("INFO", consumer), "");
    }

    /** Returns the subject to which a push consumer delivers. */
    public static String deliverSubject(TenantConsumer consumer) {
        return "deliver." + consumer.name();
    }

    /** Returns the subject from which a pull consumer is read. */
    public static String pullSubject(TenantConsumer consumer) {
        return consumerApi("MSG.NEXT", consumer);
    }

    private static String consumerApi(String operation, TenantConsumer consumer) {
        return API + "CONSUMER." + operation + "." + consumer.stream().name() + "." + consumer.name();
    }
}
