package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import java.time.Duration;

/**
 * One attempt at the action of a step.
 *
 * @param detail a description for the journal
 * @param again how long to wait before the next attempt when an answer had no effect
 */
public record Call(String detail, Duration again, Making making) {
    /** Makes the call. */
    public interface Making {
        Reply make() throws QueryFault;
    }

    /**
     * The answer to a call. It is never trusted: what must hold after the step is observed.
     *
     * @param passing whether another attempt may succeed
     * @param refusal whether the call was not made because the plan is stale, which ends the run as refused
     */
    public record Reply(boolean good, boolean passing, String text, boolean refusal) {
        /** A reply that is no refusal. */
        public Reply(boolean good, boolean passing, String text) {
            this(good, passing, text, false);
        }

        static Reply refused(String text) {
            return new Reply(false, false, text, true);
        }

        /** Also for a request that may have been carried out: its result is looked for, as after a success. */
        public static Reply good(String text) {
            return new Reply(true, true, text);
        }

        public static Reply passing(String text) {
            return new Reply(false, true, text);
        }

        public static Reply fatal(String text) {
            return new Reply(false, false, text);
        }
    }
}
