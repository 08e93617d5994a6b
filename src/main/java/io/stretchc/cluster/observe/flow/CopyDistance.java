package io.stretchc.cluster.observe.flow;

import java.time.Duration;

/** How a mirror or source stands to its origin at one moment. The ends are read one after the other, so load distorts it. */
sealed interface CopyDistance {
    record Level() implements CopyDistance {}

    /**
     * The origin has messages that are still to be copied.
     *
     * @param missing at least this many
     * @param marker a number that changes when the link copies a message
     * @param waitingFor one of them has waited at least this long
     */
    record Behind(long missing, long marker, Duration waitingFor) implements CopyDistance {}

    record Ahead(long position, long originEnd) implements CopyDistance {}

    record Replaced() implements CopyDistance {}

    /** What could be read does not decide it. The reason is a clause. */
    record Unknown(String reason) implements CopyDistance {}
}
