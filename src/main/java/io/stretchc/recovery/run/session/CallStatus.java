package io.stretchc.recovery.run.session;

/**
 * The state of the calls of a step in this run, as its timeout and its messages need it.
 *
 * @param lastReply the text of the latest reply; empty before the first
 */
public record CallStatus(boolean hasCalled, boolean isInFlight, String lastReply) {
    public static final CallStatus NONE = new CallStatus(/* hasCalled= */ false, /* isInFlight= */ false, "");
}
