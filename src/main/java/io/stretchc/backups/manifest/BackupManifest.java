package io.stretchc.backups.manifest;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Stored;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the backup of a stream, with the checksums that prove it complete. It is stored beside the two files of the
 * {@code nats} CLI.
 *
 * @param version the version of the server that wrote the archive
 * @param createdAt when the backup was requested, truncated to seconds
 * @param state the state of the stream when the archive was begun; the archive may also have later messages
 * @param fingerprint the fingerprint of the stream and its consumers at that time; empty if they could not be read
 * @param config the configuration of the stream, as JSON
 * @param consumers the consumers with their positions, including those that the archive lacks
 * @param unreachableConsumers the consumers that had no leader, so that the backup lacks their current positions
 */
public record BackupManifest(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String stream,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("server_version") ServerVersion version,
        @JsonProperty("archive") ArchiveFormat format,
        @JsonProperty("taken") Instant createdAt,
        @JsonProperty("state") State state,
        @JsonProperty("live") String fingerprint,
        @JsonProperty("files") List<FileChecksum> files,
        @JsonProperty("config") @Stored(isRawJson = true) String config,
        @JsonProperty("consumers") List<Consumer> consumers,

        @JsonProperty("unreachable_consumers") @Stored(optional = true)
        List<String> unreachableConsumers) {
    public BackupManifest {
        files = files.stream().sorted(Comparator.comparing(FileChecksum::name)).toList();
        consumers =
                consumers.stream().sorted(Comparator.comparing(Consumer::name)).toList();
    }

    /** The size and the sequence range of a stream. */
    public record State(
            @JsonProperty("messages") long messages,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("first_sequence") long firstSequence,
            @JsonProperty("last_sequence") long lastSequence) {}

    /**
     * The size and the checksum of a file of the backup.
     *
     * @param sha256 the digest in hexadecimal digits
     */
    public record FileChecksum(
            @JsonProperty("name") String name,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("sha256") String sha256) {}

    /**
     * A consumer at the time when the archive was begun.
     *
     * @param config its configuration, as JSON
     */
    public record Consumer(
            @JsonProperty("name") String name,
            @JsonProperty("delivered") Position delivered,
            @JsonProperty("ack_floor") Position ackFloor,

            @JsonProperty("config") @Stored(isRawJson = true)
            String config) {}

    /** A position of a consumer, as a consumer sequence and a stream sequence. */
    public record Position(
            @JsonProperty("consumer") long consumer,
            @JsonProperty("stream") long stream) {}

    /** The result of backing up a stream. */
    public sealed interface Outcome {
        /** Returns the manifest of the stream's up-to-date backup; null if the backup failed. */
        default @Nullable BackupManifest manifest() {
            return null;
        }

        /** A new backup was created. */
        record Created(BackupManifest manifest) implements Outcome {}

        /** There is a backup already, and the stream has not changed since. */
        record Unchanged(BackupManifest manifest) implements Outcome {}

        /**
         * No backup was created. An earlier one is left as it was.
         *
         * @param reason the reason, as a clause
         */
        record Failed(String reason) implements Outcome {}
    }
}
