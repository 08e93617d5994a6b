package io.stretchc.cli.common;

/** A mistake in the command line that picocli cannot detect. It is reported with the synopsis of the command. */
public final class UsageException extends RuntimeException {
    public UsageException(String message) {
        super(message);
    }
}
