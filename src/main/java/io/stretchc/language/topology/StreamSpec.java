package io.stretchc.language.topology;

import io.stretchc.platform.text.StreamPath;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * A stream as declared in the topology.
 *
 * @param placement where its replicas may be placed; null for anywhere
 */
public record StreamSpec(
        StreamName name,
        AccountName account,
        int replicas,
        @Nullable PlacementName placement,
        Config config) {
    /**
     * The other fields of a JetStream stream configuration. Null means the server's default.
     *
     * @param statedKeys the keys that are written in the topology, to tell an explicit default from an omitted key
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

        /** Returns the mirrored stream, or else the sources. */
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

    /** A subject transform, or the {@code republish} rule of a stream. */
    public record Rewrite(@Nullable String src, String dest, boolean headersOnly) {}

    /** Returns {@code ACCOUNT/STREAM}, or only the name if the stream lacks its account. */
    public String qualifiedName() {
        return StreamPath.of(account.text(), name.text());
    }
}
