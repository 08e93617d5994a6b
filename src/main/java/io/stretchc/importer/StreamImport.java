package io.stretchc.importer;

import static io.stretchc.importer.CommonSettings.settings;
import static io.stretchc.importer.ServerImport.put;
import static io.stretchc.importer.ServerImport.putSome;

import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.compile.StreamHome;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfMeaning;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.json.JsonResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Turns the streams of a running cluster into those of the topology, with a placement for each set of tags. */
final class StreamImport {
    /** Settings that have the same name and form in the API of JetStream. */
    private static final List<String> SAME = List.of("""
            description subjects storage retention discard discard_new_per_subject max_msgs max_bytes
            max_msgs_per_subject max_msg_size max_consumers compression allow_direct mirror_direct deny_delete deny_purge
            no_ack first_seq republish subject_transform
            """.split("\\s+"));

    /** The same of the stream that one copies from, with `opt_` before some. */
    private static final Set<String> ORIGIN = Set.of("name", "filter_subject", "start_seq", "start_time");

    private static final Set<Object> USUAL = Set.of(false, -1L, 0L, "limits", "file", "old", "none", "", List.of());

    /** The time in which nats-server finds duplicates without a setting, in nanoseconds. */
    private static final long WINDOW = 120_000_000_000L;

    private final SiteGuess sites;
    private final Map<List<String>, String> placements = new LinkedHashMap<>();

    /** The sites in which the leaders of each placement are. */
    private final Map<String, Set<String>> leaders = new LinkedHashMap<>();

    StreamImport(SiteGuess sites) {
        this.sites = sites;
    }

    /** The streams, in the order of the snapshot. What has no key in the topology is named in a comment. */
    List<Object> streams(List<StreamConf> streams) {
        var out = new ArrayList<Object>();
        for (StreamConf s : streams) {
            Map<String, Object> stream = stream(s.account(), s.settings());
            String site = sites.site(s.leader());
            if (site != null) {
                String placement = String.valueOf(stream.get("placement"));
                leaders.computeIfAbsent(placement, p -> new TreeSet<>()).add(site);
            }
            out.add(stream);
        }
        return out;
    }

    /** The placements that the streams need; to be asked after {@link #streams}. */
    List<Object> placements() {
        var out = new ArrayList<Object>();
        placements.forEach((tags, name) -> {
            Set<String> home = leaders.getOrDefault(name, Set.of());
            Map<String, Object> placement = settings("name", name, "tags", tags);
            if (home.size() == 1) {
                placement.put("# leaders", "A guess: the leaders of all its streams are there now.");
                placement.put("preferred_site", home.iterator().next());
            }
            out.add(placement);
        });
        return out;
    }

    private Map<String, Object> stream(String account, ConfBlock conf) {
        var left = new TreeSet<String>();
        conf.forEach((name, value) -> {
            if (!USUAL.contains(value) && !(value instanceof ConfBlock b && b.isEmpty())) {
                left.add(name);
            }
        });
        Map<String, Object> out = settings("name", String.valueOf(conf.get("name")), "account", account);
        put(out, "replicas", Long.valueOf(1).equals(conf.get("num_replicas")) ? null : conf.get("num_replicas"));
        if (conf.block("placement").get("tags") instanceof List<?> tags && !tags.isEmpty()) {
            List<String> texts = tags.stream().map(Object::toString).toList();
            out.put("placement", placements.computeIfAbsent(texts, StreamImport::name));
        }
        var redacted = new TreeSet<String>();
        if (JsonRedaction.PLACEHOLDER.equals(conf.get("description"))) {
            left.remove("description");
            redacted.add("description");
        }
        SAME.stream().filter(left::remove).forEach(name -> put(out, name, plain(name, conf.get(name))));
        put(out, "allow_rollup", left.remove("allow_rollup_hdrs") ? true : null);
        for (String time : List.of("max_age", "duplicate_window")) {
            boolean usual =
                    time.equals("duplicate_window") && Long.valueOf(WINDOW).equals(conf.get(time));
            if (left.remove(time) && !usual && conf.get(time) instanceof Long nanos) {
                out.put(time, ConfMeaning.duration(nanos));
            }
        }
        put(out, "mirror", left.remove("mirror") ? origin(conf.block("mirror"), left) : null);
        if (left.remove("sources") && conf.get("sources") instanceof List<?> sources) {
            out.put("sources", JsonResult.all(sources, s -> origin((ConfBlock) s, left)));
        }
        var metadata = new TreeMap<String, Object>();
        conf.block("metadata").forEach((name, value) -> metadata.put(name, value.toString()));
        metadata.keySet().removeIf(StreamHome::isReservedKey);
        metadata.forEach((name, value) -> {
            if (JsonRedaction.PLACEHOLDER.equals(value)) {
                redacted.add("metadata." + name);
            }
        });
        metadata.values().removeIf(JsonRedaction.PLACEHOLDER::equals);
        putSome(out, "metadata", metadata);
        left.removeAll(Set.of("name", "num_replicas", "placement", "metadata"));
        if (!left.isEmpty()) {
            out.put("# left", "The topology has no key for: " + String.join(", ", left) + ".");
        }
        if (!redacted.isEmpty()) {
            out.put(
                    "# redacted",
                    "Left out as possible secrets, and kept on the server: " + Messages.all(redacted) + ".");
        }
        return bucket(out);
    }

    /** Returns a stream as a key-value or object bucket, if clients would use it as one; otherwise unchanged. */
    private static Map<String, Object> bucket(Map<String, Object> stream) {
        String name = String.valueOf(stream.get("name"));
        String bucket = name.replaceFirst("^(KV|OBJ)_", "");
        boolean kv = name.startsWith("KV_");
        List<String> subjects = new StreamName(name).bucket();
        Object history = stream.get("max_msgs_per_subject");
        boolean endless = kv && !(history instanceof Long count && count > 0 && count <= 64);
        if (subjects.isEmpty()
                || !bucket.matches("[A-Za-z0-9_-]+")
                || !subjects.equals(stream.get("subjects"))
                || endless) {
            return stream;
        }
        var out = new LinkedHashMap<String, Object>();
        out.put(kv ? "kv" : "object", bucket);
        stream.forEach((key, value) -> {
            switch (key) {
                case "name", "subjects" -> {}
                case "max_age" -> out.put("ttl", value);
                case "max_msgs_per_subject" -> out.put(kv ? "history" : key, value);
                default -> out.put(key, value);
            }
        });
        out.remove("history", 1L);
        for (String key : List.of("allow_direct", "allow_rollup", "deny_delete")) {
            if (!out.remove(key, true) && (kv || !key.equals("deny_delete"))) {
                out.put(key, false);
            }
        }
        if (!out.remove("discard", "new")) {
            out.put("discard", "old");
        }
        return out;
    }

    private static Map<String, Object> origin(ConfBlock conf, Set<String> left) {
        var out = new LinkedHashMap<String, Object>();
        conf.forEach((name, value) -> {
            String api = conf.block("external").text("api");
            String key = name.replaceFirst("^opt_", "");
            if (ORIGIN.contains(key)) {
                out.put(key, value);
            } else if (name.equals("external") && api != null) {
                putExternal(out, api, conf.block("external").text("deliver"));
            } else if (name.equals("subject_transforms") && value instanceof List<?> transforms) {
                out.put(name, JsonResult.all(transforms, transform -> transform((ConfBlock) transform)));
            } else {
                left.add("the origin's " + name);
            }
        });
        return out;
    }

    private static void putExternal(Map<String, Object> origin, String api, @Nullable String deliver) {
        if (deliver != null && !deliver.isEmpty()) {
            origin.put("external", settings("api", api, "deliver", deliver));
        } else if (api.matches("\\$JS\\.[^.]+\\.API")) {
            origin.put("domain", api.substring("$JS.".length(), api.length() - ".API".length()));
        } else if (!api.isEmpty()) {
            origin.put("external", settings("api", api));
        }
    }

    private static Map<String, Object> transform(ConfBlock conf) {
        String source = conf.text("src");
        String destination = conf.text("dest");
        Map<String, Object> out = settings("src", source == null || source.isEmpty() ? ">" : source);
        if (destination != null && !destination.isEmpty()) {
            out.put("dest", destination);
        }
        return out;
    }

    private static @Nullable Object plain(String name, @Nullable Object value) {
        boolean size = name.equals("max_bytes") || name.equals("max_msg_size");
        return size && value instanceof Long count ? ServerImport.size(count, name) : value;
    }

    private static String name(List<String> tags) {
        return String.join("-", tags).replaceAll("[^A-Za-z0-9_-]", "-");
    }
}
