package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * What streams count against the limits of an {@link AccountTier}. Servers check stored bytes when a message is
 * published, and reserved bytes (the sum of {@code max_bytes}) when a stream is created or updated.
 */
public record AccountUsage(
        @JsonProperty("streams") long streams,
        @JsonProperty("memory") long memory,
        @JsonProperty("file") long file,
        @JsonProperty("reserved_memory") long reservedMemory,
        @JsonProperty("reserved_file") long reservedFile) {
    public static final AccountUsage NONE = new AccountUsage(0, 0, 0, 0, 0);

    static AccountUsage of(long streams, String storage, long stored, long reserved) {
        return storage.equals("memory")
                ? new AccountUsage(streams, stored, 0, reserved, 0)
                : new AccountUsage(streams, 0, stored, 0, reserved);
    }

    /** Returns the stored bytes of {@code file} or {@code memory} storage. */
    public long stored(String storage) {
        return storage.equals("memory") ? memory : file;
    }

    public long reserved(String storage) {
        return storage.equals("memory") ? reservedMemory : reservedFile;
    }

    AccountUsage plus(AccountUsage other) {
        return new AccountUsage(
                streams + other.streams,
                memory + other.memory,
                file + other.file,
                reservedMemory + other.reservedMemory,
                reservedFile + other.reservedFile);
    }

    AccountUsage minus(AccountUsage other) {
        return new AccountUsage(
                streams - other.streams,
                memory - other.memory,
                file - other.file,
                reservedMemory - other.reservedMemory,
                reservedFile - other.reservedFile);
    }
}
