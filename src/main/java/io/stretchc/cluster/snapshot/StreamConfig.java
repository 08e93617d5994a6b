package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.json.Key;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stream's configuration as the server reports it.
 *
 * @param placementCluster the cluster that its placement names
 * @param json the whole configuration as canonical JSON (keys sorted, no spaces), so that an update can repeat the
 * unchanged parts. It is unredacted if it comes from a server: use {@link #redacted} for anything that is printed or saved
 */
@Inline
public record StreamConfig(
        @JsonProperty("replicas") int replicas,
        @JsonProperty("placement_cluster") @Nullable String placementCluster,
        @JsonProperty("placement_tags") List<String> placementTags,
        @JsonProperty("subjects") List<String> subjects,
        @JsonProperty("storage") String storage,
        @JsonProperty("retention") String retention,
        @JsonProperty("config") @Key(json = true) String json) {
    /** The digits that fit into a number. */
    private static final int LONGEST = 18;

    public StreamConfig {
        placementTags = List.copyOf(placementTags);
        subjects = List.copyOf(subjects);
    }

    /** A limit of its configuration by name, such as {@code max_msgs}; 0 if there is none. */
    public long limit(String name) {
        return number(json, name);
    }

    /** The number, or the text that begins with one, that a configuration in canonical JSON has under a name; 0 if none. */
    public static long number(String json, String name) {
        int at = json.indexOf('"' + name + "\":");
        int from = at + name.length() + 3;
        if (at >= 0 && from < json.length() && json.charAt(from) == '"') {
            from++;
        }
        int to = from;
        while (at >= 0 && to < json.length() && to - from < LONGEST && Character.isDigit(json.charAt(to))) {
            to++;
        }
        return at < 0 || to == from ? 0 : Long.parseLong(json.substring(from, to));
    }

    /** The name of the stream that it mirrors; empty if it is an ordinary stream. */
    public Optional<String> mirror() {
        return json.contains("\"mirror\"") ? new StreamSettings(json).mirrorName() : Optional.empty();
    }

    /** Returns whether a server reported it. None does for a stream without a reachable replica. */
    public boolean isKnown() {
        return !json.isEmpty() && !json.equals("{}");
    }

    /** The names of the streams that it sources. */
    public List<String> sources() {
        return json.contains("\"sources\"") ? new StreamSettings(json).sourceNames() : List.of();
    }

    /** Returns this configuration without the values that look like secrets. */
    public StreamConfig redacted() {
        return new StreamConfig(
                replicas, placementCluster, placementTags, subjects, storage, retention, JsonRedaction.redact(json));
    }
}
