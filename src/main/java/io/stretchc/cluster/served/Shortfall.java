package io.stretchc.cluster.served;

/**
 * Something that a server served before a step, and does not serve now.
 *
 * @param text a clause that names it
 */
public record Shortfall(Kind kind, String text) {
    public enum Kind {
        /** The server has lost data of which it had the only replica. New messages can hide that within moments. */
        LOST,
        /** The server lacks it now, which is normal for a short time after a start. */
        MISSING,
        /** A replica is behind what it had, and can catch up from its leader. That takes as long as its size requires. */
        BEHIND,
        /** It could not be compared, and waiting does not change that. */
        UNCHECKED
    }

    public boolean is(Kind other) {
        return kind == other;
    }
}
