package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;

/**
 * A complete backup of a stream, as a plan records it.
 *
 * @param path the backup's directory, relative to the one given with {@code --backups}, with slashes
 * @param sha256 the hexadecimal hash of the archive; only the archive that the planner read may be restored
 * @param takenAt the time of the backup according to its manifest; empty if unknown
 * @param bytes the size of the archive
 * @param replicas the number of replicas that the stream had
 * @param messages the number of messages when the backup began
 * @param lastSequence the last sequence when the backup began; later messages are not included
 */
public record Backup(
        @JsonProperty("path") String path,

        @JsonProperty("hash") @Stored(prefix = "sha256:", pattern = "[0-9a-f]{64}")
        String sha256,

        @JsonProperty("taken") @Stored(mayBeEmpty = true) String takenAt,
        @JsonProperty("bytes") long bytes,
        @JsonProperty("replicas") int replicas,
        @JsonProperty("messages") long messages,
        @JsonProperty("last_sequence") long lastSequence) {
    /** Describes the backup as part of a sentence. */
    public String describe() {
        return "backup " + Messages.quote(path) + " (" + (takenAt.isEmpty() ? "" : "taken " + takenAt + ", ")
                + Messages.formatCount(messages, "message") + ", last sequence " + lastSequence + ")";
    }
}
