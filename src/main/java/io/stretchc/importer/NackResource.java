package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.ImpliedSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.text.Messages;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Converts a resource of NACK, the JetStream controller for Kubernetes, to a configuration of the JetStream API. Omitted
 * fields get the defaults of NACK's resource definitions, which differ from those of nats-server.
 *
 * @param omissions receives a clause for each field that is not converted
 */
record NackResource(JsonNode resource, Consumer<String> omissions) {
    /** The fields whose API name is not their own name in snake case. */
    private static final Map<String, String> API_NAMES = Map.ofEntries(
            Map.entry("replicas", StreamRequest.REPLICAS),
            Map.entry("discardPerSubject", "discard_new_per_subject"),
            Map.entry("allowRollup", "allow_rollup_hdrs"),
            Map.entry("firstSequence", "first_seq"),
            Map.entry("allowAtomicPublish", "allow_atomic"),
            Map.entry("allowBatchPublish", "allow_batched"),
            Map.entry("source", "src"),
            Map.entry("destination", "dest"),
            Map.entry("heartbeatInterval", "idle_heartbeat"),
            Map.entry("maxRequestBatch", "max_batch"),
            Map.entry("maxRequestExpires", "max_expires"),
            Map.entry("maxRequestMaxBytes", "max_bytes"),
            Map.entry("pinnedTtl", "priority_timeout"));

    private static final Set<String> CONNECTION_FIELDS = Set.of("account", "creds", "nkey", "servers");

    /** The other fields that {@link #convert} leaves to its callers, or that only tell the controller what to do. */
    private static final Set<String> OTHER_FIELDS =
            Set.of("name", "bucket", "streamName", "placement", "tls", "tlsFirst", "preventDelete", "preventUpdate");

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String KEY_VALUE_PREFIX = "KV_";

    static boolean isOne(JsonNode document) {
        return document.path("apiVersion").asText().startsWith("jetstream.nats.io/");
    }

    String kind() {
        return resource.path("kind").asText();
    }

    String streamName() {
        return spec().path("streamName").asText();
    }

    /** Returns what selects the cluster and the account; empty if the resource uses those of the controller. */
    Map<String, JsonNode> connection() {
        return CONNECTION_FIELDS.stream()
                .filter(key -> ApiValues.isSet(key, spec().path(key)))
                .collect(Collectors.toMap(key -> key, spec()::path));
    }

    private JsonNode spec() {
        return resource.path("spec");
    }

    ObjectNode toStream() {
        return toStream(spec().path("name").asText(), JSON.objectNode().put("storage", "memory"));
    }

    ObjectNode toObjectStore() {
        return toBucket("OBJ_", ImpliedSettings.ofObjectStore());
    }

    /** Like the client library, this takes origins to be buckets, and maps the keys of a source to this bucket. */
    ObjectNode toKeyValueBucket() {
        ObjectNode config = toBucket(KEY_VALUE_PREFIX, ImpliedSettings.ofKeyValueBucket());
        if (ApiValues.areEquivalent("max_msgs_per_subject", config.path("max_msgs_per_subject"), JSON.missingNode())) {
            config.put("max_msgs_per_subject", 1);
        }
        if (config.path("mirror") instanceof ObjectNode mirror) {
            mirror.put("name", toBucketStream(mirror).text());
            config.put("mirror_direct", true).remove("subjects");
        }
        String ownSubject = config.path("subjects").path(0).asText();
        for (JsonNode item : config.path("sources")) {
            if (item instanceof ObjectNode source
                    && source.path("subject_transforms").isEmpty()) {
                StreamName origin = toBucketStream(source);
                source.put("name", origin.text());
                String originSubject = origin.bucketSubjects().get(0);
                if (!source.has("external") || !originSubject.equals(ownSubject)) {
                    source.putArray("subject_transforms")
                            .addObject()
                            .put("src", originSubject)
                            .put("dest", ownSubject);
                }
            }
        }
        return config;
    }

    private static StreamName toBucketStream(JsonNode origin) {
        String name = origin.path("name").asText();
        return new StreamName(name.startsWith(KEY_VALUE_PREFIX) ? name : KEY_VALUE_PREFIX + name);
    }

    private ObjectNode toBucket(String prefix, ObjectNode defaults) {
        var name = new StreamName(prefix + spec().path("bucket").asText());
        name.bucketSubjects().forEach(defaults.putArray("subjects")::add);
        return toStream(name.text(), defaults);
    }

    private ObjectNode toStream(String name, ObjectNode defaults) {
        ObjectNode config = defaults.put("name", name).setAll(convert(spec(), SettingTable.STREAM));
        return spec().has("placement") ? config.set("placement", spec().get("placement")) : config;
    }

    /** The controller passes on the start only for the deliver policy that needs it. */
    ObjectNode toConsumer() {
        ObjectNode config = JSON.objectNode()
                .put("ack_policy", "none")
                .put("ack_wait", 1L)
                .setAll(convert(spec(), SettingTable.CONSUMER));
        String policy = toSnakeCase(config.path("deliver_policy").asText("all"));
        if (!policy.equals("by_start_sequence")) {
            config.remove("opt_start_seq");
        }
        if (!policy.equals("by_start_time")) {
            config.remove("opt_start_time");
        }
        return config.put("deliver_policy", policy);
    }

    private ObjectNode convert(JsonNode fields, SettingTable table) {
        ObjectNode config = JSON.objectNode();
        fields.properties().forEach(field -> {
            String key = field.getKey();
            JsonNode value = field.getValue();
            String name = API_NAMES.getOrDefault(key, toSnakeCase(key));
            Optional<ApiSetting> setting = table.settings().stream()
                    .filter(row -> row.keys().contains(name))
                    .findFirst();
            if (value.isNull() || "".equals(value.textValue())) {
                return;
            }
            if (key.equals("externalApiPrefix") || key.equals("externalDeliverPrefix")) {
                config.withObjectProperty("external").set(key.equals("externalApiPrefix") ? "api" : "deliver", value);
            } else if (setting.isPresent()) {
                config.set(setting.get().name(), convertValue(setting.get(), value));
            } else if (name.equals(StreamRequest.REPLICAS)) {
                config.set(name, value);
            } else if (!OTHER_FIELDS.contains(key) && !CONNECTION_FIELDS.contains(key)) {
                omissions.accept(Messages.format("`%s` of %s is not imported", key, describe()));
            }
        });
        return config;
    }

    private JsonNode convertValue(ApiSetting setting, JsonNode value) {
        if (setting.name().equals("compression") && value.isBoolean()) {
            return JSON.textNode(value.booleanValue() ? "s2" : "none");
        }
        return switch (setting.type()) {
            case BLOCK -> convert(value, setting.fields());
            case BLOCKS ->
                JSON.arrayNode()
                        .addAll(value.valueStream()
                                .map(block -> convert(block, setting.fields()))
                                .toList());

            default -> value;
        };
    }

    String describe() {
        return Messages.format(
                "%s `%s`",
                Messages.sanitize(kind()),
                resource.path("metadata").path("name").asText());
    }

    private static String toSnakeCase(String camelCase) {
        return camelCase.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }
}
