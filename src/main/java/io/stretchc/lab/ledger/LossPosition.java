package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Where a lost message is missing from its stream, in the order of the acks. */
public enum LossPosition {
    /** Before the first remaining message, as when the stream was reset. This includes the case that none remains. */
    @JsonProperty("prefix")
    PREFIX,
    /** Between two remaining messages. The crash of a server does not explain this. */
    @JsonProperty("middle")
    MIDDLE,
    /** After the last remaining message, as when the stream was truncated. */
    @JsonProperty("postfix")
    POSTFIX;

    /** Says where the messages are missing, such as {@code at the end of the stream}. */
    public String title() {
        return switch (this) {
            case PREFIX -> "at the start of the stream";
            case MIDDLE -> "in the middle of the stream";
            case POSTFIX -> "at the end of the stream";
        };
    }
}
