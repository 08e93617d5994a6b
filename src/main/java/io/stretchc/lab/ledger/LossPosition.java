package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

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

    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }
}
