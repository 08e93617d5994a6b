package io.stretchc.language.topology;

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
        StreamName name,
        AccountName account,
        int replicas,
        @Nullable PlacementName placement,
        Config config) {
    /**
     * Fields of the JetStream stream API; null means the server's default.
     *
     * @param statedKeys the keys that the topology writes for the stream, which tell a stated default from an omitted key
     */
    public record Config(
            @Nullable String description,
            List<String> subjects,
            String retention,
            String storage,
            String discard,
            boolean discardNewPerSubject,
            @Nullable Long maxMsgs,
            @Nullable Bytes maxBytes,
            @Nullable String maxAge,
            @Nullable Long maxMsgsPerSubject,
            @Nullable Bytes maxMsgSize,
            @Nullable Long maxConsumers,
            @Nullable String duplicateWindow,
            String compression,
            boolean allowDirect,
            boolean mirrorDirect,
            boolean allowRollup,
            boolean denyDelete,
            boolean denyPurge,
            boolean noAck,
            @Nullable Long firstSeq,
            @Nullable Origin mirror,
            List<Origin> sources,
            @Nullable Rewrite republish,
            @Nullable Rewrite subjectTransform,
            SortedMap<String, String> metadata,
            SortedSet<String> statedKeys) {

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
            String name,
            @Nullable Long startSeq,
            @Nullable String startTime,
            @Nullable String filterSubject,
            @Nullable String domain,
            @Nullable List<Rewrite> subjectTransforms,
            @Nullable External external) {
        /** Returns whether at least one subject transform is declared. */
        public boolean hasSubjectTransforms() {
            return subjectTransforms != null && !subjectTransforms.isEmpty();
        }
    }

    /** The subject prefixes under which a stream of another account is imported. */
    public record External(@Nullable String api, @Nullable String deliver) {}

    /** A mapping of one subject to another. */
    public record Rewrite(@Nullable String src, String dest, boolean headersOnly) {}
}
