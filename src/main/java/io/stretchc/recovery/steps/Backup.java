package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.Key;

/**
 * A complete backup of a stream, as a plan describes it.
 *
 * @param path the path of its directory, below the directory given with {@code --backups}, with slashes
 * @param sha256 the hash of its archive, in hexadecimal digits: only what was read when the plan was made is restored
 * @param taken the time of the backup according to its manifest; empty if unknown
 * @param bytes the size of its archive
 * @param replicas the number of replicas that the stream had
 * @param messages the number of messages when the backup began
 * @param lastSequence the last sequence at that time; messages acknowledged after it are not included
 */
public record Backup(
        @JsonProperty("path") String path,

        @JsonProperty("hash") @Key(prefix = "sha256:", pattern = "[0-9a-f]{64}")
        String sha256,

        @JsonProperty("taken") @Key(mayBeEmpty = true) String taken,
        @JsonProperty("bytes") long bytes,
        @JsonProperty("replicas") int replicas,
        @JsonProperty("messages") long messages,
        @JsonProperty("last_sequence") long lastSequence) {
    /** The backup as part of a sentence. */
    public String sentence() {
        return "the backup " + (taken.isEmpty() ? "" : "of " + taken + " ") + "in "
                + io.stretchc.language.diag.Messages.of(path) + ": " + Messages.count(messages, "message")
                + " up to sequence " + lastSequence;
    }
}
