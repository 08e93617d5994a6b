package io.stretchc.lab.ledger;

/**
 * An ack floor that went back, so that the consumer redelivers acknowledged messages.
 *
 * @param highest the highest ack floor that was recorded before
 * @param found the lower ack floor
 * @param at when it was found, in nanoseconds since the load began, or {@link #AT_AUDIT}
 */
public record AckFloorRegression(String stream, String consumer, long highest, long found, long at) {
    static final long AT_AUDIT = -1;
    /** Returns whether the ack floor was still too low at the time of the audit. */
    public boolean isLasting() {
        return at < 0;
    }
}
