package io.stretchc.importer;

import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Converts the streams of a running cluster to their form in the topology, with one placement for each set of tags. */
final class StreamImporter {
    /** The fields of a stream configuration that have the same name in the topology, in the order of the output. */
    private static final List<String> FIELDS_WITH_SAME_NAME = List.of(
            "description",
            "subjects",
            "storage",
            "retention",
            "discard",
            "discard_new_per_subject",
            "max_msgs",
            "max_bytes",
            "max_msgs_per_subject",
            "max_msg_size",
            "max_consumers",
            "compression",
            "allow_direct",
            "mirror_direct",
            "deny_delete",
            "deny_purge",
            "no_ack",
            "first_seq",
            "republish",
            "subject_transform");

    private static final Set<String> SIZE_FIELDS = Set.of("max_bytes", "max_msg_size");

    /** The keys of a mirror or source in the topology. The JetStream API prefixes some with {@code opt_}. */
    private static final Set<String> ORIGIN_KEYS = Set.of("name", "filter_subject", "start_seq", "start_time");

    /** Values that mean "default" in whichever field they occur. */
    private static final Set<Object> DEFAULT_VALUES =
            Set.of(false, -1L, 0L, "limits", "file", "old", "none", "", List.of());

    private static final long DEFAULT_DUPLICATE_WINDOW_NANOS =
            Duration.ofMinutes(2).toNanos();
    private static final int MAX_KV_HISTORY = 64;

    private final SiteGuess sites;
    private final Map<List<String>, String> placementsByTags = new LinkedHashMap<>();
    private final Map<String, Set<String>> leaderSitesByPlacement = new LinkedHashMap<>();

    StreamImporter(SiteGuess sites) {
        this.sites = sites;
    }

    /** Imports the streams in the given order. Fields that the topology cannot express are named in a comment. */
    List<YamlMap> importStreams(List<StreamConf> streams) {
        var result = new ArrayList<YamlMap>();
        for (StreamConf stream : streams) {
            YamlMap imported = importStream(stream.account(), stream.settings());
            String leaderSite = sites.siteOf(stream.leader());
            if (leaderSite != null) {
                String placement = String.valueOf(imported.get("placement"));
                leaderSitesByPlacement
                        .computeIfAbsent(placement, absent -> new TreeSet<>())
                        .add(leaderSite);
            }
            result.add(imported);
        }
        return result;
    }

    /** Returns the placements that {@link #importStreams} has referred to. */
    List<YamlMap> placements() {
        var placements = new ArrayList<YamlMap>();
        placementsByTags.forEach((tags, name) -> {
            var placement = new YamlMap().add("name", name).add("tags", tags);
            Set<String> leaderSites = leaderSitesByPlacement.getOrDefault(name, Set.of());
            if (leaderSites.size() == 1) {
                placement.put("# leaders", "Preferred site: guessed, because all of its stream leaders are there now.");
                placement.put("preferred_site", leaderSites.iterator().next());
            }
            placements.add(placement);
        });
        return placements;
    }

    private YamlMap importStream(String account, ConfBlock conf) {
        // A field is removed from this set when it is imported; what remains has no key in the topology.
        Set<String> pending = findNonDefaultFields(conf);
        pending.removeAll(Set.of("name", "num_replicas", "placement", "metadata"));
        var redacted = new TreeSet<String>();
        if (JsonRedaction.PLACEHOLDER.equals(conf.get("description"))) {
            pending.remove("description");
            redacted.add("description");
        }

        var stream = new YamlMap().add("name", String.valueOf(conf.get("name"))).add("account", account);
        if (!Long.valueOf(1).equals(conf.get("num_replicas"))) {
            stream.add("replicas", conf.get("num_replicas"));
        }
        stream.add("placement", findOrCreatePlacement(conf.block("placement").list("tags")));
        importPlainFields(conf, pending, stream);
        if (pending.remove("mirror")) {
            stream.put("mirror", importOrigin(conf.block("mirror"), pending));
        }
        if (pending.remove("sources") && conf.get("sources") instanceof List<?> sources) {
            stream.put(
                    "sources",
                    sources.stream()
                            .map(source -> importOrigin((ConfBlock) source, pending))
                            .toList());
        }
        stream.add("metadata", importMetadata(conf.block("metadata"), redacted));

        if (!pending.isEmpty()) {
            stream.put(
                    "# left",
                    "Not imported, because a topology cannot declare them: " + String.join(", ", pending) + ".");
        }
        if (!redacted.isEmpty()) {
            stream.put(
                    "# redacted",
                    "Not imported, because they may be secrets (the stream keeps them): " + Messages.quoteAll(redacted)
                            + ".");
        }
        return isBucket(stream) ? toBucket(stream) : stream;
    }

    private static Set<String> findNonDefaultFields(ConfBlock conf) {
        var names = new TreeSet<String>();
        conf.forEach((name, value) -> {
            if (!DEFAULT_VALUES.contains(value) && !(value instanceof ConfBlock block && block.isEmpty())) {
                names.add(name);
            }
        });
        return names;
    }

    private @Nullable String findOrCreatePlacement(List<?> tags) {
        if (tags.isEmpty()) {
            return null;
        }
        return placementsByTags.computeIfAbsent(
                tags.stream().map(Object::toString).toList(),
                key -> String.join("-", key).replaceAll("[^A-Za-z0-9_-]", "-"));
    }

    private static void importPlainFields(ConfBlock conf, Set<String> pending, YamlMap stream) {
        for (String name : FIELDS_WITH_SAME_NAME) {
            if (pending.remove(name)) {
                Object value = conf.get(name);
                stream.add(
                        name,
                        SIZE_FIELDS.contains(name) && value instanceof Long bytes ? Sizes.abbreviate(bytes) : value);
            }
        }
        if (pending.remove("allow_rollup_hdrs")) {
            stream.put("allow_rollup", true);
        }
        if (pending.remove("max_age") && conf.get("max_age") instanceof Long nanos) {
            stream.put("max_age", ConfNormalizer.formatNanos(nanos));
        }
        if (pending.remove("duplicate_window")
                && conf.get("duplicate_window") instanceof Long nanos
                && nanos != DEFAULT_DUPLICATE_WINDOW_NANOS) {
            stream.put("duplicate_window", ConfNormalizer.formatNanos(nanos));
        }
    }

    /** Returns the user's metadata, and adds the keys whose values the snapshot hides to {@code redacted}. */
    private static YamlMap importMetadata(ConfBlock conf, Set<String> redacted) {
        var metadata = new YamlMap();
        conf.forEach((name, value) -> {
            if (OriginalPlacement.isReservedKey(name)) {
                return;
            }
            if (JsonRedaction.PLACEHOLDER.equals(value)) {
                redacted.add("metadata." + name);
            } else {
                metadata.put(name, value.toString());
            }
        });
        return metadata;
    }

    /** Returns whether clients can use the stream as a key-value or object bucket. */
    private static boolean isBucket(YamlMap stream) {
        String name = String.valueOf(stream.get("name"));
        boolean hasValidHistory =
                stream.get("max_msgs_per_subject") instanceof Long history && history > 0 && history <= MAX_KV_HISTORY;
        return name.matches("(KV|OBJ)_[A-Za-z0-9_-]+")
                && new StreamName(name).bucketSubjects().equals(stream.get("subjects"))
                && (hasValidHistory || !name.startsWith("KV_"));
    }

    /** Rewrites a stream with the keys of a bucket, whose defaults differ from those of a stream. */
    private static YamlMap toBucket(YamlMap stream) {
        String name = String.valueOf(stream.get("name"));
        boolean isKeyValue = name.startsWith("KV_");
        var bucket = new YamlMap().add(isKeyValue ? "kv" : "object", name.substring(name.indexOf('_') + 1));
        stream.forEach((key, value) -> {
            switch (key) {
                case "name", "subjects" -> {}
                case "max_age" -> bucket.put("ttl", value);
                case "max_msgs_per_subject" -> bucket.put(isKeyValue ? "history" : key, value);
                default -> bucket.put(key, value);
            }
        });
        bucket.remove("history", 1L);
        invertDefault(bucket, "allow_direct");
        invertDefault(bucket, "allow_rollup");
        if (isKeyValue) {
            invertDefault(bucket, "deny_delete");
        } else {
            bucket.remove("deny_delete", true);
        }
        if (!bucket.remove("discard", "new")) {
            bucket.put("discard", "old");
        }
        return bucket;
    }

    /** For a flag that is on by default in a bucket: omits it if it is on, and states it if it is off. */
    private static void invertDefault(YamlMap bucket, String flag) {
        if (!bucket.remove(flag, true)) {
            bucket.put(flag, false);
        }
    }

    /** Imports a mirror or source, and adds the fields that the topology cannot express to {@code pending}. */
    private static YamlMap importOrigin(ConfBlock conf, Set<String> pending) {
        var origin = new YamlMap();
        String apiPrefix = conf.block("external").text("api");
        conf.forEach((name, value) -> {
            String key = name.replaceFirst("^opt_", "");
            if (ORIGIN_KEYS.contains(key)) {
                origin.put(key, value);
            } else if (name.equals("external") && apiPrefix != null) {
                putExternal(origin, apiPrefix, conf.block("external").text("deliver"));
            } else if (name.equals("subject_transforms") && value instanceof List<?> transforms) {
                origin.put(
                        name,
                        transforms.stream()
                                .map(transform -> importTransform((ConfBlock) transform))
                                .toList());
            } else {
                pending.add("the origin's " + name);
            }
        });
        return origin;
    }

    private static void putExternal(YamlMap origin, String apiPrefix, @Nullable String deliverPrefix) {
        if (deliverPrefix != null && !deliverPrefix.isEmpty()) {
            origin.put("external", new YamlMap().add("api", apiPrefix).add("deliver", deliverPrefix));
        } else if (apiPrefix.matches("\\$JS\\.[^.]+\\.API")) {
            origin.put("domain", apiPrefix.substring("$JS.".length(), apiPrefix.length() - ".API".length()));
        } else if (!apiPrefix.isEmpty()) {
            origin.put("external", new YamlMap().add("api", apiPrefix));
        }
    }

    private static YamlMap importTransform(ConfBlock conf) {
        String source = conf.text("src");
        String destination = conf.text("dest");
        var transform = new YamlMap().add("src", source == null || source.isEmpty() ? ">" : source);
        if (destination != null && !destination.isEmpty()) {
            transform.put("dest", destination);
        }
        return transform;
    }
}
