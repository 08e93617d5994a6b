package io.stretchc.real;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.ServerVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Streams and consumers with seeded random values for all settings that a version of nats-server has, as requests of
 * the JetStream API. The first stream of each kind, and its consumers, have every setting that suits them.
 */
final class RandomJetStream {
    /** The stream that all mirrors and sources copy. */
    static final String ORIGIN = "{\"name\":\"ORIGIN\",\"subjects\":[\"origin.>\"],\"allow_direct\":true}";

    /** Streams with this prefix copy from an origin that does not exist. */
    static final String UNCONNECTED_PREFIX = "REMOTE";

    private static final int ROUNDS = 3;
    private static final long MILLISECOND = 1_000_000;
    private static final long HOUR = 3_600_000 * MILLISECOND;
    private static final List<String> TEXTS = List.of(
            "plain",
            "no",
            "1e3",
            "null",
            "2026-01-01",
            "a: b # c",
            "{{ID}} %s ${HOME}",
            "two\nlines\t\"quoted\" \\",
            " é 世界 ",
            "- [x]");

    /** The kinds of stream, whose special settings exclude each other. */
    private enum Kind {
        PLAIN,
        INTEREST,
        QUEUE,
        COUNTER,
        SCHEDULES,
        ASYNC,
        SEALED,
        MIRROR,
        SOURCING,
        REMOTE,
        KV,
        OBJ
    }

    /** A stream that must be sealed after its creation if its configuration says so. */
    record Definition(ObjectNode config, List<ObjectNode> consumers) {
        String name() {
            return config.path("name").asText();
        }
    }

    private final Random random;
    private final int minorVersion;
    private boolean setsEverything;

    RandomJetStream(long seed, String version) {
        random = new Random(seed);
        minorVersion = ServerVersion.parse(version).orElseThrow().minor();
    }

    List<Definition> generate() {
        var streams = new ArrayList<Definition>();
        for (int round = 0; round < ROUNDS; round++) {
            setsEverything = round == 0;
            for (Kind kind : Kind.values()) {
                ObjectNode config = stream(kind, kind + "_" + round);
                streams.add(new Definition(config, consumers(kind, config)));
            }
        }
        return streams;
    }

    private ObjectNode stream(Kind kind, String name) {
        ObjectNode config = object().put("name", name).put("num_replicas", pick(1, 3));
        maybe(() -> config.put("description", pick(TEXTS)));
        maybe(() -> config.set("metadata", metadata()));
        maybe(() -> config.put("storage", pick("memory", "file")));
        maybe(() -> config.put("max_msgs", random.nextLong(1, 1L << 40)));
        maybe(() -> config.put("max_bytes", pick(1L << 20, 3_000_000L, random.nextLong(1 << 20, 1 << 22))));
        maybe(() -> config.put("max_age", HOUR + random.nextLong(1000 * HOUR)));
        maybe(() -> config.put("max_msgs_per_subject", random.nextInt(1, 100)));
        maybe(() -> config.put("max_msg_size", random.nextInt(1024, 1 << 20)));
        maybe(() -> config.put("max_consumers", random.nextInt(10, 100)));
        maybe(() -> config.put("duplicate_window", random.nextInt(100, 600_000) * MILLISECOND));
        maybe(() -> config.put("compression", "s2"));
        maybe(() -> config.put("allow_direct", true));
        maybe(() -> config.put("deny_delete", true));
        maybe(() -> config.withObjectProperty("placement").putArray("tags").add(pick("left", "right")));
        maybe(() -> config.withObjectProperty("placement").put("cluster", "EDITS"));
        maybe(() -> config.putObject("consumer_limits")
                .put("max_ack_pending", random.nextInt(500, 5000))
                .put("inactive_threshold", 100 * HOUR));
        switch (kind) {
            case MIRROR -> config.set("mirror", origin("ORIGIN", "opt_start_seq"));
            case SOURCING ->
                config.putArray("sources")
                        .add(origin("ORIGIN", "opt_start_time"))
                        .add(transformingOrigin());
            case REMOTE -> config.set("sources", remoteOrigins());
            case KV -> addBucketSettings(config, "$KV.%s.>");
            case OBJ -> addBucketSettings(config, "$O.%s.C.>", "$O.%s.M.>");
            default -> addInput(config, name);
        }
        addSpecialSettings(kind, config);
        return config;
    }

    private void addInput(ObjectNode config, String name) {
        config.putArray("subjects").add(name + ".a.*").add(name + ".b.>");
        maybe(() -> config.put("first_seq", random.nextLong(1, 1L << 40)));
        maybe(() -> config.putObject("subject_transform")
                .put("src", name + ".a.*")
                .put("dest", name + ".b.{{wildcard(1)}}"));
        maybe(() -> config.putObject("republish")
                .put("src", name + ".b.>")
                .put("dest", "again." + name + ".>")
                .put("headers_only", choose()));
    }

    private void addBucketSettings(ObjectNode config, String... subjects) {
        String bucket = config.path("name").asText().replaceFirst("^[A-Z]+_", "");
        Stream.of(subjects)
                .forEach(subject -> config.withArrayProperty("subjects").add(subject.formatted(bucket)));
        maybe(() -> config.put("discard", "new"));
        maybe(() -> config.put("allow_rollup_hdrs", true));
    }

    private void addSpecialSettings(Kind kind, ObjectNode config) {
        switch (kind) {
            case PLAIN -> {
                maybe(() -> config.put("no_ack", true));
                maybe(() -> config.put("discard", "new")
                        .put("max_msgs_per_subject", 7)
                        .put("discard_new_per_subject", true));
                maybeFrom(
                        11, () -> config.put("subject_delete_marker_ttl", random.nextInt(1000, 90_000) * MILLISECOND));
                maybeFrom(12, () -> config.put("allow_atomic", true));
                maybeFrom(14, () -> config.put("allow_batched", true));
            }
            case INTEREST -> config.put("retention", "interest").put("deny_purge", choose());
            case QUEUE -> config.put("retention", "workqueue").put("allow_rollup_hdrs", choose());
            case COUNTER -> maybeFrom(12, () -> config.put("allow_msg_counter", true));
            case SCHEDULES -> maybeFrom(12, () -> config.put("allow_msg_schedules", true));
            case ASYNC ->
                maybeFrom(
                        12,
                        () -> config.put("persist_mode", "async")
                                .put("storage", "file")
                                .put("num_replicas", 1));
            case SEALED -> config.put("sealed", true);
            case KV -> maybeFrom(11, () -> config.put("allow_msg_ttl", true));
            default -> {}
        }
    }

    private ObjectNode origin(String name, String start) {
        ObjectNode origin = object().put("name", name).put("filter_subject", "origin.x.>");
        maybe(() -> putStart(origin, start));
        return origin;
    }

    private ObjectNode transformingOrigin() {
        ObjectNode origin = object().put("name", "ORIGIN");
        ArrayNode transforms = origin.putArray("subject_transforms");
        transforms.addObject().put("src", "origin.y.*").put("dest", "y.{{wildcard(1)}}");
        maybe(() -> transforms.addObject().put("src", "origin.z"));
        return origin;
    }

    private ArrayNode remoteOrigins() {
        ArrayNode origins = JsonNodeFactory.instance.arrayNode();
        origins.addObject().put("name", "A").putObject("external").put("api", "$JS.hub.API");
        ObjectNode other = origins.addObject().put("name", "B");
        other.putObject("external").put("api", "partner.API").put("deliver", "partner.in");
        maybeFrom(14, () -> other.putObject("consumer").put("name", "feed").put("deliver_subject", "partner.feed"));
        return origins;
    }

    private void putStart(ObjectNode config, String setting) {
        if (setting.equals("opt_start_seq")) {
            config.put(setting, random.nextInt(1, 1000));
        } else {
            config.put(
                    setting,
                    Instant.ofEpochSecond(random.nextInt(1_700_000_000), random.nextInt(1_000_000_000))
                            .toString());
        }
    }

    private List<ObjectNode> consumers(Kind kind, ObjectNode stream) {
        String name = stream.path("name").asText();
        if (kind == Kind.QUEUE) {
            return List.of(pull(consumer("worker", stream).put("ack_policy", "explicit")));
        }
        if (kind != Kind.PLAIN && kind != Kind.INTEREST && kind != Kind.SEALED) {
            return List.of();
        }
        ObjectNode pull = pull(consumer("pull", stream))
                .put("deliver_policy", "by_start_sequence")
                .put("filter_subject", name + ".a.*");
        putStart(pull, "opt_start_seq");
        ObjectNode push = push(consumer("push", stream), name).put("deliver_policy", "by_start_time");
        putStart(push, "opt_start_time");
        ObjectNode plain = object().put("durable_name", "plain").put("ack_policy", pick("none", "all", "explicit"));
        plain.put("deliver_policy", pick("all", "last", "new", "last_per_subject"));
        plain.putArray("filter_subjects").add(name + ".b.>").add(name + ".a.x");
        if (minorVersion < 14) {
            return List.of(pull, push, plain);
        }
        ObjectNode feed = object().put("durable_name", "feed")
                .put("ack_policy", "flow_control")
                .put("deliver_subject", "feed." + name);
        return List.of(pull, push, plain, feed);
    }

    private ObjectNode consumer(String name, ObjectNode stream) {
        ObjectNode config = object().put("durable_name", name).put("ack_policy", pick("all", "explicit"));
        maybe(() -> config.put("description", pick(TEXTS)));
        maybe(() -> config.set("metadata", metadata()));
        maybe(() -> config.put("ack_wait", random.nextLong(1, HOUR)));
        maybe(() -> config.put("max_deliver", random.nextInt(4, 50)));
        maybe(() -> config.putArray("backoff")
                .add(random.nextLong(1, HOUR))
                .add(HOUR)
                .add(MILLISECOND));
        maybe(() -> config.put("max_ack_pending", pick(-1, random.nextInt(1, 500))));
        maybe(() -> config.put("replay_policy", "original"));
        maybe(() -> config.put("sample_freq", random.nextInt(1, 100) + pick("", "%")));
        maybe(() -> config.put("headers_only", true));
        maybe(() -> config.put("inactive_threshold", random.nextLong(HOUR, 100 * HOUR)));
        maybe(() -> config.set("num_replicas", stream.path("num_replicas")));
        maybe(() -> config.put("mem_storage", true));
        maybeFrom(11, () -> config.put("pause_until", "2099-01-02T03:04:05Z"));
        return config;
    }

    private ObjectNode pull(ObjectNode config) {
        maybe(() -> config.put("max_waiting", random.nextInt(1, 2000)));
        maybe(() -> config.put("max_batch", random.nextInt(1, 2000)));
        maybe(() -> config.put("max_expires", random.nextLong(MILLISECOND, HOUR)));
        maybe(() -> config.put("max_bytes", random.nextInt(1, 1 << 24)));
        maybeFrom(11, () -> {
            config.put("ack_policy", "explicit")
                    .put("priority_policy", setsEverything ? "pinned_client" : pick("overflow", "pinned_client"));
            config.putArray("priority_groups").add(pick("jobs", "1"));
            if (config.path("priority_policy").asText().equals("pinned_client")) {
                maybe(() -> config.put("priority_timeout", random.nextLong(MILLISECOND, HOUR)));
            }
        });
        return config;
    }

    private ObjectNode push(ObjectNode config, String stream) {
        config.put("deliver_subject", "deliver." + stream);
        maybe(() -> config.put("deliver_group", "workers"));
        maybe(() -> config.put("rate_limit_bps", random.nextLong(8000, 1L << 34)));
        maybe(() -> config.put("idle_heartbeat", random.nextLong(100 * MILLISECOND, HOUR))
                .put("flow_control", choose()));
        return config;
    }

    private ObjectNode metadata() {
        return object().put("team", pick(TEXTS))
                .put(pick("a.b", "on", "7", "with space", "x-own"), pick(TEXTS))
                .put("empty", "");
    }

    private void maybe(Runnable set) {
        if (choose()) {
            set.run();
        }
    }

    private void maybeFrom(int firstMinorVersion, Runnable set) {
        if (minorVersion >= firstMinorVersion) {
            maybe(set);
        }
    }

    private boolean choose() {
        return setsEverything || random.nextBoolean();
    }

    @SafeVarargs
    private <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }

    private String pick(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
