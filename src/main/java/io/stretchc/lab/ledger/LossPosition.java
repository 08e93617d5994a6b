package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The place in a stream where an acknowledged message is missing, in the order of the acks. */
public enum LossPosition {
    /** Before the first message that is left: the log was started anew. All messages if none is left. */
    @JsonProperty("prefix")
    PREFIX,
    /** Between two messages that are left; the crash of a server does not explain it. */
    @JsonProperty("middle")
    MIDDLE,
    /** After the last message that is left: the end was cut off. */
    @JsonProperty("postfix")
    POSTFIX
}
