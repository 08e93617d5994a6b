package io.stretchc.backups.manifest;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Key;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a backup of a stream, and the checksums that prove it complete. It is stored beside the two files of
 * the {@code nats} CLI.
 *
 * @param cluster cluster of the stream
 * @param version version of the server that made the archive
 * @param taken when the backup was requested, in whole seconds
 * @param state state of the stream when the archive was begun; messages that were stored while it was made may be in it
 *     too
 * @param live fingerprint of the stream and its consumers at that time; as long as it stays the same, nothing has
 *     changed
 * @param files files with their sizes and checksums
 * @param config configuration of the stream as JSON
 * @param consumers the consumers with their positions, including those that the archive lacks
 * @param unreachableConsumers the consumers that had no leader, so that the backup lacks their current positions
 */
public record BackupManifest(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String stream,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("server_version") ServerVersion version,
        @JsonProperty("archive") ArchiveFormat format,
        @JsonProperty("taken") Instant taken,
        @JsonProperty("state") State state,
        @JsonProperty("live") String live,
        @JsonProperty("files") List<FileSum> files,
        @JsonProperty("config") @Key(json = true) String config,
        @JsonProperty("consumers") List<Consumer> consumers,

        @JsonProperty("unreachable_consumers") @Key(optional = true)
        List<String> unreachableConsumers) {
    public BackupManifest {
        files = files.stream().sorted(Comparator.comparing(FileSum::name)).toList();
        consumers =
                consumers.stream().sorted(Comparator.comparing(Consumer::name)).toList();
    }

    /** Counts of a stream. */
    public record State(
            @JsonProperty("messages") long messages,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("first_sequence") long firstSequence,
            @JsonProperty("last_sequence") long lastSequence) {}

    /**
     * A file.
     *
     * @param sha256 the digest in hexadecimal digits
     */
    public record FileSum(
            @JsonProperty("name") String name,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("sha256") String sha256) {}

    /**
     * A consumer when the archive was begun.
     *
     * @param config configuration as JSON
     */
    public record Consumer(
            @JsonProperty("name") String name,
            @JsonProperty("delivered") Position delivered,
            @JsonProperty("ack_floor") Position ackFloor,
            @JsonProperty("config") @Key(json = true) String config) {}

    /** A position of a consumer, as a consumer sequence and a stream sequence. */
    public record Position(
            @JsonProperty("consumer") long consumer,
            @JsonProperty("stream") long stream) {}

    /** What became of a backup of a stream. */
    public sealed interface Outcome {
        /** The manifest of its backup; null if there is no current one. */
        default @Nullable BackupManifest manifest() {
            return null;
        }

        /** A new backup was made. */
        record Made(BackupManifest manifest) implements Outcome {}

        /** There is a backup already, and the stream has not changed since. */
        record Unchanged(BackupManifest manifest) implements Outcome {}

        /**
         * No backup was made. An earlier one stays as it was.
         *
         * @param why the reason, as half a sentence
         */
        record Failed(String why) implements Outcome {}
    }
}
