package io.stretchc.drill.random;

/**
 * A fault that a random drill injects while a plan is applied.
 *
 * @param progressPercent the share of the plan's steps after which the fault is injected
 * @param target the affected server, site or stream; empty if the kind needs none
 * @param durationSeconds how long the fault lasts; 0 if it is instantaneous or permanent
 */
public record InjectedFault(Kind kind, Phase phase, int progressPercent, String target, int durationSeconds) {
    /** The part of a drill in which a fault is injected. */
    public enum Phase {
        /** The failover, or the first planned change. */
        FIRST,
        /** The failback, or the second planned change. */
        SECOND
    }

    /** The kinds of faults. Their order decides which one a seed selects. */
    public enum Kind {
        /** {@code apply} is killed and started again. */
        KILL_APPLY,
        /** A survivor freezes for a while, like a virtual machine during a migration. */
        PAUSE,
        /** A survivor is killed and started again. */
        RESTART,
        /** A survivor is killed and started again with an empty disk. */
        WIPE,
        /** A lost server starts, and is killed again after a while. */
        LATE_RETURN,
        /** Another client creates a stream. */
        CREATE_STREAM,
        /** Another client deletes a stream. */
        DELETE_STREAM,
        /** The disk of a survivor is almost full for a while. */
        FULL_DISK,
        /** A site is killed. It starts again after a while, unless the drill's loss is permanent. */
        LOSE_SITE,
        /** Another operator makes all leaders step down. */
        MOVE_LEADERS,
        /** Another operator changes the number of replicas of a stream. */
        EDIT_STREAM,
        /** Another operator removes a peer from a stream. */
        REMOVE_PEER
    }

    /** Describes the fault without its timing, such as {@code pause server us_1 for 5 s}. */
    public String title() {
        String action = switch (kind) {
            case KILL_APPLY -> "kill apply";
            case PAUSE -> "pause server";
            case RESTART -> "restart server";
            case WIPE -> "wipe the store of server";
            case LATE_RETURN -> "start lost server";
            case CREATE_STREAM -> "create stream";
            case DELETE_STREAM -> "delete stream";
            case FULL_DISK -> "fill the disk of server";
            case LOSE_SITE -> "kill site";
            case MOVE_LEADERS -> "make all leaders step down";
            case EDIT_STREAM -> "change the replica count of stream";
            case REMOVE_PEER -> "remove a peer of stream";
        };
        return action
                + (target.isEmpty() ? "" : " " + target)
                + (durationSeconds == 0 ? "" : " for " + durationSeconds + " s");
    }
}
