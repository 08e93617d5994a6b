package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.json.Stored;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stream's configuration as the server reports it. The settings that most code needs are components; {@link #parsed}
 * gives the others.
 *
 * @param placementCluster the cluster that its placement names
 * @param json the entire configuration as canonical JSON (keys sorted, no spaces). It is unredacted if it comes from a
 *     server: use {@link #redacted} for anything that is printed or saved
 */
@Inline
public record StreamConfig(
        @JsonProperty("replicas") int replicas,
        @JsonProperty("placement_cluster") @Nullable String placementCluster,
        @JsonProperty("placement_tags") List<String> placementTags,
        @JsonProperty("subjects") List<String> subjects,
        @JsonProperty("storage") String storage,
        @JsonProperty("retention") String retention,
        @JsonProperty("config") @Stored(isRawJson = true) String json) {

    /** The configuration of a stream without a reachable replica. No server reports it, not even for STREAM.INFO. */
    public static final StreamConfig UNKNOWN = new StreamConfig(0, null, List.of(), List.of(), "", "", "{}");

    public StreamConfig {
        placementTags = List.copyOf(placementTags);
        subjects = List.copyOf(subjects);
    }

    /** Parses {@link #json}. Keep the result if you need several settings. */
    public ParsedStreamConfig parsed() {
        return ParsedStreamConfig.parse(json);
    }

    public boolean isFileStorage() {
        return storage.equals("file");
    }

    public boolean isMemoryStorage() {
        return storage.equals("memory");
    }

    /** Returns whether messages stay until a limit is reached, as opposed to interest or work-queue retention. */
    public boolean hasLimitsRetention() {
        return retention.equals("limits");
    }

    /** Returns whether a message stays only until all consumers have acknowledged it. */
    public boolean hasInterestRetention() {
        return retention.equals("interest");
    }

    public boolean isWorkQueue() {
        return retention.equals("workqueue");
    }

    /** Returns the name of the stream that this one mirrors. */
    public Optional<String> mirror() {
        return parsed().mirror().map(StreamSource::name);
    }

    /** Returns whether a server reported it. None does for a stream without a reachable replica. */
    public boolean isKnown() {
        return !json.isEmpty() && !json.equals("{}");
    }

    /** Returns the distinct names of the streams that this one sources. */
    public List<String> sources() {
        return parsed().sources().stream().map(StreamSource::name).distinct().toList();
    }

    /** Returns this configuration without the values that look like secrets. */
    public StreamConfig redacted() {
        return withJson(JsonRedaction.redact(json));
    }

    /** Returns this configuration with another {@link #json}, and the same other components. */
    public StreamConfig withJson(String newJson) {
        return new StreamConfig(replicas, placementCluster, placementTags, subjects, storage, retention, newJson);
    }
}
