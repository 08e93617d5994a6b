package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;

/**
 * How an {@link ApplicationCall} ended.
 *
 * @param sequence that of the written message; 0 if the response has none
 * @param reason why the call was not acknowledged
 */
public record CallResult(
        @JsonProperty("outcome") Outcome outcome,
        @JsonProperty("seq") @Stored(optional = true) long sequence,
        @JsonProperty("reason") @Stored(optional = true) String reason) {

    /** What the application knows about the effect. */
    public enum Outcome {
        @JsonProperty("acknowledged")
        ACKNOWLEDGED,
        /** The server has refused the call, so it had no effect. */
        @JsonProperty("rejected")
        REJECTED,
        /** The call may have had all of its effect, some, or none. */
        @JsonProperty("unanswered")
        UNANSWERED
    }

    public static CallResult acknowledged(long sequence) {
        return new CallResult(Outcome.ACKNOWLEDGED, sequence, "");
    }

    public static CallResult rejected(String reason) {
        return new CallResult(Outcome.REJECTED, 0, reason);
    }

    public static CallResult unanswered(String reason) {
        return new CallResult(Outcome.UNANSWERED, 0, reason);
    }

    public boolean is(Outcome other) {
        return outcome == other;
    }
}
