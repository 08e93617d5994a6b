package io.stretchc.binary;

/** A file cannot be run, or does not report the version of a nats-server release. The message is a clause. */
final class UnusableBinaryException extends Exception {
    private final BinaryFailure reason;

    UnusableBinaryException(BinaryFailure reason, String message) {
        super(message);
        this.reason = reason;
    }

    BinaryFailure reason() {
        return reason;
    }
}
