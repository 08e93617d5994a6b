package io.stretchc.cli;

/** A mistake in the command line that picocli cannot detect. It is reported with the synopsis of the command. */
final class UsageException extends RuntimeException {
    UsageException(String message) {
        super(message);
    }
}
