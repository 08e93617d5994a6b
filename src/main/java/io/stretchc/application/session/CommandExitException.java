package io.stretchc.application.session;

import io.stretchc.platform.text.Messages;
import java.nio.file.FileAlreadyExistsException;
import org.jspecify.annotations.Nullable;

/** Ends a command with an exit code, for example because a file is unusable. The message includes the remedy. */
public final class CommandExitException extends RuntimeException {
    private final ExitCode exit;

    /**
     * Creates the exception.
     *
     * @param message null if the reason has been printed already, as the diagnostics of a topology are
     */
    public CommandExitException(ExitCode exit, @Nullable String message) {
        super(message);
        this.exit = exit;
    }

    /** Creates the exception for a file or directory that could not be written. */
    public static CommandExitException cannotWrite(@Nullable Object file, Exception reason) {
        String name = Messages.quote(String.valueOf(file));
        return reason instanceof FileAlreadyExistsException
                ? new CommandExitException(ExitCode.REFUSED, name + " already exists\n\nChoose another file name.")
                : new CommandExitException(
                        ExitCode.INVALID,
                        "cannot write " + name
                                + "\n\nCheck that the directory exists, is writable and has free space.");
    }

    public ExitCode exit() {
        return exit;
    }
}
