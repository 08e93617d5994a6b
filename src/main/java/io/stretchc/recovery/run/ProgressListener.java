package io.stretchc.recovery.run;

/** Reports the progress of a run to the operator. */
public interface ProgressListener {
    /** Prints a line. */
    void say(String line);

    /** Reports, every few seconds, what the run waits for. */
    default void waits(String what) {
        say("  waiting: " + what);
    }
}
