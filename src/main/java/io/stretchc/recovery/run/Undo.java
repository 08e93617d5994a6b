package io.stretchc.recovery.run;

/** What a {@link Driver} has done to give a server the configuration and binary that it had before a step. */
public sealed interface Undo {
    /** They are in place again. After a restart step the server was restarted, and after a reload it has yet to reload. */
    record Restored() implements Undo {}

    /** The step has changed neither, so there is nothing to restore. */
    record Unchanged() implements Undo {}

    /** The driver cannot restore them, for this reason, which is a clause. */
    record Impossible(String why) implements Undo {}

    /** The attempt has failed, as these sentences say. */
    record Failed(String why) implements Undo {}
}
