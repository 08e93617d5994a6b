package io.stretchc.lab.ledger;

/**
 * The longest time in which a stream acknowledged nothing although messages were sent to it: its RTO as clients felt
 * it, which is never less than the pause between two messages.
 *
 * @param from its beginning, in nanoseconds since the run began
 * @param nanos its duration
 */
public record AckGap(long from, long nanos) {
    AckGap orLonger(long begin, long end) {
        return end - begin > nanos ? new AckGap(begin, end - begin) : this;
    }
}
