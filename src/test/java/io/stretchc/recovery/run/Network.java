package io.stretchc.recovery.run;

import java.time.Duration;
import java.util.HashSet;

/** What lies between {@code apply} and the simulated servers. By default, it takes no time and loses nothing. */
interface Network {
    Network PERFECT = new Network() {};

    /** The part of an exchange that is lost. */
    enum Loss {
        NOTHING,
        REQUEST,
        REPLY
    }

    /** Decides what is lost of this attempt to send a request. */
    default Loss chooseLoss(String request) {
        return Loss.NOTHING;
    }

    /** Blocks the caller while a message travels in one direction. */
    default void transmit() {}

    /** Blocks the caller while it waits for a timeout, or for a process. */
    default void await(Duration duration) {}

    /** Returns a network that loses a part of the first attempt of every request. */
    static Network losingOnce(Loss loss) {
        var attempted = new HashSet<String>();
        return new Network() {
            @Override
            public Loss chooseLoss(String request) {
                return attempted.add(request) ? loss : Loss.NOTHING;
            }
        };
    }
}
