package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * An entry of the loss report: what becomes of consumers whose copies are away although their stream has survivors.
 *
 * @param why the reason, as a sentence
 */
public record ConsumerLoss(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String stream,
        @JsonProperty("consumers") List<String> consumers,
        @JsonProperty("fate") Fate fate,
        @JsonProperty("why") String why) {

    /** What becomes of a consumer's position. */
    public enum Fate {
        /** It starts anew: what it had acknowledged may be delivered again. */
        @JsonProperty("lost")
        LOST,
        /** It is restored with its stream, at the position that the backup has. */
        @JsonProperty("goes_back")
        GOES_BACK,
        /** A copy that answers has it, and goes with the stream. */
        @JsonProperty("kept")
        KEPT,
        /** It delivers nothing until its servers are back, with its position. */
        @JsonProperty("waits")
        WAITS
    }
}
