package io.stretchc.application.session;

import io.stretchc.language.diag.StretchcException;

/** The exit codes, the same for every command. */
public enum ExitCode {
    /** Done, or nothing to do. */
    OK(0),
    /** The input is invalid; diagnostics were printed. */
    INVALID(1),
    /** The command line is wrong. */
    USAGE(2),
    /** There are differences, or a check has failed. */
    DIFFERENT(3),
    /** The command refused to start or to continue. */
    REFUSED(4),
    /** Stopped part-way; the same command resumes. */
    STOPPED(5),
    /** The cluster, or something else outside of stretchc, cannot be reached. */
    UNREACHABLE(6),
    /** A bug in stretchc. */
    BUG(70);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    /** Returns the exit code for the kind of an exception. */
    public static ExitCode of(StretchcException exception) {
        return switch (exception.kind()) {
            case INVALID -> INVALID;
            case USAGE -> USAGE;
            case REFUSED -> REFUSED;
            case STOPPED -> STOPPED;
            case UNREACHABLE -> UNREACHABLE;
        };
    }

    /** The number that the process exits with. */
    public int number() {
        return number;
    }
}
