package io.stretchc.backups.manifest;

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
        String account,
        String stream,
        String cluster,
        @Key("server_version") ServerVersion version,
        @Key("archive") ArchiveFormat format,
        Instant taken,
        State state,
        String live,
        List<FileSum> files,
        @Key(json = true) String config,
        List<Consumer> consumers,
        @Key(optional = true) List<String> unreachableConsumers) {
    public BackupManifest {
        files = files.stream().sorted(Comparator.comparing(FileSum::name)).toList();
        consumers =
                consumers.stream().sorted(Comparator.comparing(Consumer::name)).toList();
    }

    /** Counts of a stream. */
    public record State(long messages, long bytes, long firstSequence, long lastSequence) {}

    /**
     * A file.
     *
     * @param sha256 the digest in hexadecimal digits
     */
    public record FileSum(String name, long bytes, String sha256) {}

    /**
     * A consumer when the archive was begun.
     *
     * @param config configuration as JSON
     */
    public record Consumer(
            String name,
            Position delivered,
            Position ackFloor,
            @Key(json = true) String config) {}

    /** A position of a consumer, as a consumer sequence and a stream sequence. */
    public record Position(long consumer, long stream) {}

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
