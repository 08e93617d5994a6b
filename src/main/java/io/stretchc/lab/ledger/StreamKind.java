package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How a stream keeps messages. This decides which messages may be missing without being lost. */
public enum StreamKind {
    /** The stream keeps every message, so every acknowledged message must be there. */
    @JsonProperty("log")
    LOG,
    /**
     * The stream keeps the last message of each subject, as a key-value bucket does. A message that was replaced by a
     * later one is not lost.
     */
    @JsonProperty("latest")
    LATEST,
    /**
     * The stream keeps messages until its consumers acknowledge them, as a work queue or by interest. A message that
     * was delivered is not lost.
     */
    @JsonProperty("queue")
    QUEUE
}
