package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.ConsumerDefaults;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.ImpliedSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts streams and their consumers to their form in the topology, with one placement for each cluster and set of tags. */
final class StreamImporter {
    /** The fields of a stream configuration that are not in its {@link SettingTable}. */
    private static final Set<String> OWN_FIELDS = Set.of("name", StreamRequest.REPLICAS, "placement");

    private static final int MAX_KV_HISTORY = 64;
    private static final int MAX_PLACEMENT_NAME_LENGTH = 56;

    private final Function<@Nullable String, @Nullable String> siteOfServer;
    private final Map<String, List<ServerConf>> clusters;
    private final Map<Target, String> placementsByTarget = new LinkedHashMap<>();
    private final Map<String, Set<String>> leaderSitesByPlacement = new LinkedHashMap<>();

    /** The servers that a placement selects. */
    private record Target(@Nullable String cluster, List<String> tags) {}

    /**
     * Creates an importer.
     *
     * @param clusters the servers of each cluster that a placement can name; empty unless they form a super-cluster
     */
    StreamImporter(Function<@Nullable String, @Nullable String> siteOfServer, Map<String, List<ServerConf>> clusters) {
        this.clusters = clusters;
        this.siteOfServer = siteOfServer;
    }

    /** Imports the streams in the given order. {@link StreamFidelity} finds what is left out. */
    List<YamlMap> importStreams(List<StreamConf> streams) {
        var result = new ArrayList<YamlMap>();
        for (StreamConf stream : streams) {
            YamlMap imported = importStream(stream);
            String leaderSite = siteOfServer.apply(stream.leader());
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
        placementsByTarget.forEach((target, name) -> {
            var placement = new YamlMap()
                    .add("name", name)
                    .add("cluster", target.cluster())
                    .add("tags", target.tags());
            Set<String> leaderSites = leaderSitesByPlacement.getOrDefault(name, Set.of());
            if (leaderSites.size() == 1 && !isOnlySiteOfCluster(target)) {
                placement.put("# leaders", "Preferred site: guessed, because all of its stream leaders are there now.");
                placement.put("preferred_site", leaderSites.iterator().next());
            }
            placements.add(placement);
        });
        return placements;
    }

    /** A preferred site says nothing if the cluster has no other. */
    private boolean isOnlySiteOfCluster(Target target) {
        List<ServerConf> servers =
                target.cluster() == null ? List.of() : clusters.getOrDefault(target.cluster(), List.of());
        return servers.stream()
                        .map(server -> siteOfServer.apply(server.name()))
                        .distinct()
                        .count()
                == 1;
    }

    private YamlMap importStream(StreamConf source) {
        ObjectNode config = source.config().deepCopy();
        JsonNode named = config.path("placement").path("cluster");
        String cluster = clusters.containsKey(named.asText()) ? named.asText() : null;
        if (cluster == null) {
            config.set(StreamRequest.PLACEMENT_CLUSTER, named);
        }
        if (config.path("duplicate_window").asLong() == source.defaultDuplicateWindow()) {
            config.remove("duplicate_window");
        }
        Optional<String> bucketKey = findBucketKey(source);
        String name = source.name();
        var stream = new YamlMap()
                .add(bucketKey.orElse("name"), bucketKey.isPresent() ? name.substring(name.indexOf('_') + 1) : name)
                .add("account", source.account());
        int replicas = config.path(StreamRequest.REPLICAS).asInt();
        if (replicas != 1) {
            stream.put("replicas", replicas);
        }
        stream.add(
                "placement",
                findOrCreatePlacement(new Target(
                        cluster, JsonText.texts(config.path("placement").path("tags")))));
        stream.putAll(bucketKey
                .map(key -> importBucketSettings(key, config))
                .orElseGet(
                        () -> ApiSettingWriter.write(config, SettingTable.STREAM, ImpliedSettings.ofStream(config))));
        return stream.add(
                        DeclaredSettings.EXTRA, ApiSettingWriter.writeUnknown(config, SettingTable.STREAM, OWN_FIELDS))
                .add(
                        "consumers",
                        source.consumers().stream()
                                .map(consumer -> importConsumer(source, consumer))
                                .toList());
    }

    /** Returns {@code kv} or {@code object} if clients can use the stream as such a bucket. */
    private static Optional<String> findBucketKey(StreamConf stream) {
        List<String> expected =
                stream.config().hasNonNull("mirror") ? List.of() : new StreamName(stream.name()).bucketSubjects();
        List<String> subjects = JsonText.texts(stream.config().path("subjects")).stream()
                .sorted()
                .toList();
        if (!stream.name().matches("(KV|OBJ)_[A-Za-z0-9_-]{1,200}") || !subjects.equals(expected)) {
            return Optional.empty();
        }
        return Optional.of(stream.name().startsWith("KV_") ? "kv" : "object");
    }

    /** A bucket has other defaults than a stream, and keys of its own for two settings. */
    private static YamlMap importBucketSettings(String bucketKey, ObjectNode config) {
        boolean isKeyValue = bucketKey.equals("kv");
        ObjectNode implied = isKeyValue ? ImpliedSettings.ofKeyValueBucket() : ImpliedSettings.ofObjectStore();
        implied.setAll(ImpliedSettings.ofStream(config));
        implied.set("subjects", config.path("subjects"));
        long history = config.path("max_msgs_per_subject").asLong();
        boolean hasHistory = isKeyValue && history > 0 && history <= MAX_KV_HISTORY;
        var bucket = new YamlMap();
        ApiSettingWriter.write(config, SettingTable.STREAM, implied).forEach((key, value) -> {
            switch (key) {
                case "max_age" -> bucket.put("ttl", value);
                case "max_msgs_per_subject" -> bucket.put(hasHistory ? "history" : key, value);
                default -> bucket.put(key, value);
            }
        });
        return bucket;
    }

    private static YamlMap importConsumer(StreamConf stream, JsonNode source) {
        ObjectNode config = source.deepCopy();
        var consumer = new YamlMap()
                .add("name", config.remove(ConsumerSpec.DURABLE_NAME).asText());
        ConsumerDefaults defaults = stream.defaultsOf(source);
        for (ApiSetting setting : SettingTable.CONSUMER.settings()) {
            if (ApiValues.areEquivalent(setting.name(), config.path(setting.name()), defaults.valueOf(setting))) {
                config.remove(setting.name());
            }
        }
        consumer.putAll(ApiSettingWriter.write(config, SettingTable.CONSUMER, ImpliedSettings.ofConsumer(source)));
        return consumer.add(
                DeclaredSettings.EXTRA, ApiSettingWriter.writeUnknown(config, SettingTable.CONSUMER, Set.of()));
    }

    private @Nullable String findOrCreatePlacement(Target target) {
        return target.cluster() == null && target.tags().isEmpty()
                ? null
                : placementsByTarget.computeIfAbsent(target, this::newPlacementName);
    }

    /** Different tags can give the same name, which then gets a number. */
    private String newPlacementName(Target target) {
        String joined = Stream.concat(Stream.ofNullable(target.cluster()), target.tags().stream())
                .collect(Collectors.joining("-"))
                .replaceAll("[^A-Za-z0-9_-]", "-");
        String base = joined.substring(0, Math.min(joined.length(), MAX_PLACEMENT_NAME_LENGTH));
        String name = base;
        for (int number = 2; placementsByTarget.containsValue(name); number++) {
            name = base + "-" + number;
        }
        return name;
    }
}
