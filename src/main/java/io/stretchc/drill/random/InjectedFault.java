package io.stretchc.drill.random;

import java.util.Locale;

/**
 * Something that goes wrong while a plan is carried out.
 *
 * @param inSecondPhase whether it strikes during the plan for the way back, rather than the one after the loss; in a night of
 *     changes, during the second change
 * @param progressPercent the share of the plan's steps after which it strikes
 * @param target the server, site or stream that it strikes; empty when it strikes {@code apply}
 * @param durationSeconds how long it lasts, where it lasts
 */
public record InjectedFault(Kind kind, boolean inSecondPhase, int progressPercent, String target, int durationSeconds) {
    /** The kinds of troubles. */
    public enum Kind {
        /** {@code apply} is killed, and started again. */
        KILL_APPLY,
        /** A survivor stops for a while, as a virtual machine that is moved, and goes on. */
        PAUSE,
        /** A survivor is killed and started again. */
        RESTART,
        /** A survivor is killed, and starts again with an empty disk. */
        WIPE,
        /** A lost server starts, and is stopped after a while. */
        LATE_RETURN,
        /** Another client creates a stream. */
        CREATE_STREAM,
        /** Another client deletes a stream. */
        DELETE_STREAM,
        /** The disk of a survivor is almost full; later, it has room again. */
        FULL_DISK,
        /** A site is killed; it starts again after a while, unless it is given up. */
        LOSE_SITE,
        /** A colleague moves all leaders. */
        MOVE_LEADERS,
        /** A colleague gives a stream another number of replicas. */
        EDIT_STREAM,
        /** A colleague removes a replica from a stream. */
        REMOVE_PEER
    }

    /**
     * The trouble in words.
     *
     * @param planned whether its night is one of changes
     */
    public String title(boolean planned) {
        return describeFault() + " at " + progressPercent + " % of the "
                + (planned
                        ? (inSecondPhase ? "second" : "first") + " change"
                        : "way " + (inSecondPhase ? "back" : "out"));
    }

    private String describeFault() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + (target.isEmpty() ? "" : " " + target)
                + (durationSeconds == 0 ? "" : " for " + durationSeconds + " s");
    }
}
