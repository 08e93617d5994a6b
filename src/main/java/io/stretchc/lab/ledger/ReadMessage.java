package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A message that an application has read.
 *
 * @param subject as in an {@link ApplicationCall}
 * @param sequence in a bucket, the revision
 */
public record ReadMessage(
        @JsonProperty("subject") String subject,
        @JsonProperty("value") long value,
        @JsonProperty("seq") long sequence) {

    /** The value of the marker that a deleted key or object leaves. */
    public static final long DELETED = 0;

    /** The value of a message whose payload no application has written. */
    public static final long UNREADABLE = -1;

    public boolean isDeletion() {
        return value == DELETED;
    }
}
