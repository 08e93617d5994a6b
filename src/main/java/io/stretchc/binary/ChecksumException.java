package io.stretchc.binary;

/** A download differs from its published checksum. It may have been tampered with, so no other source is tried. */
final class ChecksumException extends BinarySourceException {
    ChecksumException(String message) {
        super(SourceFailure.WRONG_CHECKSUM, message);
    }
}
