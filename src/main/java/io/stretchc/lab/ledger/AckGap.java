package io.stretchc.lab.ledger;

/**
 * A period in which a stream acknowledged nothing although messages were sent to it. The longest one is the RTO that
 * clients experienced, and is never shorter than the interval between two messages.
 *
 * @param from the start, in nanoseconds since the load began
 * @param nanos the duration
 */
public record AckGap(long from, long nanos) {
    /** Returns the longer of this gap and the given period. */
    AckGap orLonger(long begin, long end) {
        return end - begin > nanos ? new AckGap(begin, end - begin) : this;
    }
}
