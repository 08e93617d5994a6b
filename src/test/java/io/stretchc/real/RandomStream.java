package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Random;

/** A stream with a random value for every setting of nats-server 2.15, in a combination that the server accepts. */
final class RandomStream {
    /** Values that look like secrets, and must neither be printed nor lost. */
    static final List<String> SECRETS = List.of("ssh://git:pw@git.example/schemas", "customer-4711");

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final long SECOND = 1_000_000_000L;
    private static final List<String> ALWAYS_DECLARED = List.of(
            "name",
            "subjects",
            "retention",
            "storage",
            "discard",
            "max_msgs",
            "max_bytes",
            "max_msgs_per_subject",
            "max_msg_size",
            "max_consumers",
            "republish",
            "subject_transform");
    private static final List<String> SOMETIMES_DECLARED = List.of(
            "compression",
            "allow_direct",
            "deny_delete",
            "deny_purge",
            "no_ack",
            "discard_new_per_subject",
            "first_seq");

    final String name;
    private final Random random;
    private final ObjectNode config = NODES.objectNode();
    private final ObjectNode declaration = NODES.objectNode();

    RandomStream(String name, Random random) {
        this.name = name;
        this.random = random;
        chooseLimits();
        chooseFeatures();
        declare();
    }

    /** Returns the body of the {@code STREAM.CREATE} request. */
    String createRequest() {
        return config.toString();
    }

    /** Returns the stream's entry in a topology. */
    String declaration() {
        return declaration.toString();
    }

    private void chooseLimits() {
        config.put("name", name)
                .put("description", oneOf("order {{ID}}", SECRETS.get(0)))
                .put("storage", oneOf("file", "file", "memory"))
                .put("num_replicas", oneOf(1, 3))
                .put("max_consumers", oneOf(-1, 50))
                .put("max_msgs", oneOf(-1, 1000))
                .put("max_bytes", oneOf(-1, 1 << 20))
                .put("max_age", oneOf(0L, 3600 * SECOND))
                .put("max_msgs_per_subject", oneOf(-1, 100))
                .put("max_msg_size", oneOf(-1, 4096))
                .put("duplicate_window", oneOf(30, 120, 600) * SECOND)
                .put("compression", oneOf("none", "s2"));
        config.putObject("placement").put("cluster", "EDITS").putArray("tags").add("left");
        config.putObject("consumer_limits")
                .put("max_ack_pending", oneOf(0, 500))
                .put("inactive_threshold", oneOf(0, 900) * SECOND);
        config.putObject("metadata")
                .put("key", SECRETS.get(1))
                .put("owner", "shop")
                .put("io.nats.monitor.enabled", "true");
    }

    private void chooseFeatures() {
        String kind = oneOf("plain", "sourcing", "sourcing", "mirror", "counter", "schedules");
        boolean unrestricted = !kind.equals("counter") && !kind.equals("schedules");
        boolean discardNew = unrestricted && random.nextBoolean();
        boolean ttl = !kind.equals("counter") && random.nextBoolean();
        boolean markers = ttl && !kind.equals("mirror") && random.nextBoolean();
        boolean rollup = markers || kind.equals("schedules") || random.nextBoolean();
        config.put("retention", unrestricted ? oneOf("limits", "interest", "workqueue") : "limits")
                .put("discard", discardNew ? "new" : "old")
                .put(
                        "discard_new_per_subject",
                        discardNew && config.path("max_msgs_per_subject").asInt() > 0)
                .put("allow_msg_ttl", ttl)
                .put("subject_delete_marker_ttl", markers ? 60 * SECOND : 0)
                .put("allow_rollup_hdrs", rollup)
                .put("deny_purge", !rollup && random.nextBoolean())
                .put("deny_delete", random.nextBoolean())
                .put("allow_direct", random.nextBoolean())
                .put("no_ack", random.nextBoolean())
                .put("allow_msg_counter", kind.equals("counter"))
                .put("allow_msg_schedules", kind.equals("schedules"));
        if (kind.equals("mirror")) {
            config.set("mirror", origin("ORIGIN"));
            return;
        }
        config.put("first_seq", oneOf(0, 1000))
                .put("allow_atomic", random.nextBoolean())
                .put("allow_batched", random.nextBoolean());
        if (config.path("num_replicas").asInt() == 1
                && config.path("storage").asText().equals("file")
                && !config.path("allow_atomic").asBoolean()) {
            config.put("persist_mode", oneOf("default", "async"));
        }
        config.putArray("subjects").add(name + ".in.>");
        if (random.nextBoolean()) {
            config.putObject("subject_transform")
                    .put("src", name + ".in.old.*")
                    .put("dest", name + ".in.new.{{wildcard(1)}}");
        }
        if (random.nextBoolean()) {
            config.putObject("republish")
                    .put("src", name + ".in.>")
                    .put("dest", name + ".out.>")
                    .put("headers_only", random.nextBoolean());
        }
        if (kind.equals("sourcing")) {
            config.putArray("sources").add(origin("ORIGIN")).add(origin("THIRD"));
        }
    }

    private ObjectNode origin(String origin) {
        ObjectNode source = NODES.objectNode().put("name", origin);
        if (random.nextBoolean()) {
            source.putArray("subject_transforms")
                    .addObject()
                    .put("src", origin + ".eu.>")
                    .put("dest", name + "." + origin + ".>");
        } else {
            source.put("filter_subject", origin + ".us.>");
        }
        return source;
    }

    /** Declares what an omitted key would reset, and only some of the rest. */
    private void declare() {
        ALWAYS_DECLARED.stream()
                .filter(config::has)
                .forEach(key -> declaration.set(key, config.get(key).deepCopy()));
        SOMETIMES_DECLARED.stream()
                .filter(key -> config.has(key) && !config.get(key).asText().equals("0") && random.nextBoolean())
                .forEach(key -> declaration.set(key, config.get(key)));
        declaration
                .put("account", "APP")
                .put("placement", "left")
                .put("replicas", config.path("num_replicas").asInt())
                .put("max_age", config.path("max_age").asLong() + "ns");
        declaration.putObject("metadata").put("owner", "shop");
        if (!SECRETS.contains(config.path("description").asText())) {
            declaration.set("description", config.get("description"));
        }
        if (config.has("mirror")) {
            declaration.set("mirror", nameAndFilter(config.get("mirror")));
        }
        config.path("sources")
                .forEach(source -> declaration.withArrayProperty("sources").add(nameAndFilter(source)));
    }

    private static ObjectNode nameAndFilter(JsonNode origin) {
        ObjectNode copy = origin.deepCopy();
        return copy.retain("name", "filter_subject");
    }

    /** Declares another placement, another number of replicas if the stream can have one, and other settings. */
    void changeDeclaration() {
        declaration.put("placement", "right");
        if (!config.path("persist_mode").asText().equals("async")) {
            declaration.put("replicas", declaration.path("replicas").asInt() == 1 ? 3 : 1);
        }
        declaration.withObjectProperty("metadata").put("owner", "billing");
        declaration
                .put("allow_direct", !config.path("allow_direct").asBoolean())
                .put("compression", oneOf("none", "s2"))
                .put("max_msgs", oneOf(-1, 500, 5000))
                .put("max_age", oneOf("0s", "60s", "2h"));
        if (declaration.has("sources")) {
            declaration.withArrayProperty("sources").addObject().put("name", "SECOND");
        }
    }

    @SafeVarargs
    private <T> T oneOf(T... values) {
        return values[random.nextInt(values.length)];
    }
}
