package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * A stream as declared.
 *
 * @param placement where its replicas may be placed; anywhere when null
 * @param config the rest of its configuration
 */
public record StreamSpec(
        @JsonProperty("name") StreamName name,
        @JsonProperty("account") AccountName account,
        @JsonProperty("replicas") int replicas,
        @JsonProperty("placement") @Nullable PlacementName placement,
        @JsonProperty("config") Config config) {
    /**
     * Fields of the JetStream stream API; null means the server's default.
     *
     * @param statedKeys the keys that the topology writes for the stream, which tell a stated default from an omitted key
     */
    public record Config(
            @JsonProperty("description") @Nullable String description,
            @JsonProperty("subjects") List<String> subjects,
            @JsonProperty("retention") String retention,
            @JsonProperty("storage") String storage,
            @JsonProperty("discard") String discard,
            @JsonProperty("discard_new_per_subject") boolean discardNewPerSubject,
            @JsonProperty("max_msgs") @Nullable Long maxMsgs,
            @JsonProperty("max_bytes") @Nullable Bytes maxBytes,
            @JsonProperty("max_age") @Nullable String maxAge,
            @JsonProperty("max_msgs_per_subject") @Nullable Long maxMsgsPerSubject,
            @JsonProperty("max_msg_size") @Nullable Bytes maxMsgSize,
            @JsonProperty("max_consumers") @Nullable Long maxConsumers,
            @JsonProperty("duplicate_window") @Nullable String duplicateWindow,
            @JsonProperty("compression") String compression,
            @JsonProperty("allow_direct") boolean allowDirect,
            @JsonProperty("mirror_direct") boolean mirrorDirect,
            @JsonProperty("allow_rollup") boolean allowRollup,
            @JsonProperty("deny_delete") boolean denyDelete,
            @JsonProperty("deny_purge") boolean denyPurge,
            @JsonProperty("no_ack") boolean noAck,
            @JsonProperty("first_seq") @Nullable Long firstSeq,
            @JsonProperty("mirror") @Nullable Origin mirror,
            @JsonProperty("sources") List<Origin> sources,
            @JsonProperty("republish") @Nullable Rewrite republish,
            @JsonProperty("subject_transform") @Nullable Rewrite subjectTransform,
            @JsonProperty("metadata") SortedMap<String, String> metadata,
            @JsonProperty("stated_keys") SortedSet<String> statedKeys) {

        /** The streams that it copies, as a mirror or by its sources. */
        public List<Origin> origins() {
            return mirror == null ? sources : List.of(mirror);
        }
    }

    /**
     * The stream that a mirror or source copies.
     *
     * @param subjectTransforms null if the key is omitted; an empty list declares that there are none
     */
    public record Origin(
            @JsonProperty("name") String name,
            @JsonProperty("start_seq") @Nullable Long startSeq,
            @JsonProperty("start_time") @Nullable String startTime,
            @JsonProperty("filter_subject") @Nullable String filterSubject,
            @JsonProperty("domain") @Nullable String domain,
            @JsonProperty("subject_transforms") @Nullable List<Rewrite> subjectTransforms,
            @JsonProperty("external") @Nullable External external) {
        /** Returns whether at least one subject transform is declared. */
        public boolean hasSubjectTransforms() {
            return subjectTransforms != null && !subjectTransforms.isEmpty();
        }
    }

    /** The subject prefixes under which a stream of another account is imported. */
    public record External(
            @JsonProperty("api") @Nullable String api,
            @JsonProperty("deliver") @Nullable String deliver) {}

    /** A mapping of one subject to another. */
    public record Rewrite(
            @JsonProperty("src") @Nullable String src,
            @JsonProperty("dest") String dest,
            @JsonProperty("headers_only") boolean headersOnly) {}
}
