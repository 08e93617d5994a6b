package io.stretchc.binary;

import io.stretchc.platform.text.Messages;
import java.io.FileNotFoundException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes an I/O or network exception as a clause for a message. */
final class IoFailures {
    private IoFailures() {}

    static String describe(Throwable failure) {
        if (failure instanceof UnresolvedAddressException || failure instanceof UnknownHostException) {
            return "the host name cannot be resolved";
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof NoSuchFileException || failure instanceof FileNotFoundException) {
            return "no such file";
        }
        if (failure instanceof FileSystemException fileFailure && fileFailure.getReason() != null) {
            return Messages.sanitizeSentence(fileFailure.getReason());
        }
        String message = failure.getMessage();
        if (message == null || message.isBlank()) {
            return failure.getCause() == null ? failure.getClass().getSimpleName() : describe(failure.getCause());
        }
        return Messages.sanitizeSentence(message);
    }
}
