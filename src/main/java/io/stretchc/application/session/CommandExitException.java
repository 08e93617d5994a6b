package io.stretchc.application.session;

import io.stretchc.language.diag.Messages;
import java.nio.file.FileAlreadyExistsException;
import org.jspecify.annotations.Nullable;

/** Ends a command, as after a file that cannot be used. The message is a sentence that says what to do. */
public final class CommandExitException extends RuntimeException {
    private final ExitCode exit;

    /**
     * Ends a command.
     *
     * @param why null when it was printed, as the findings about a topology are
     */
    public CommandExitException(ExitCode exit, @Nullable String why) {
        super(why);
        this.exit = exit;
    }

    /** Ends a command that should make a file or a directory, and could not. */
    public static CommandExitException unwritten(@Nullable Object file, Exception reason) {
        String name = Messages.of(String.valueOf(file));
        return reason instanceof FileAlreadyExistsException
                ? new CommandExitException(ExitCode.REFUSED, name + " exists already; name another file.")
                : new CommandExitException(
                        ExitCode.INVALID,
                        name + " cannot be written; check the directory, its permissions and the free space.");
    }

    /** The exit code of the command. */
    public ExitCode exit() {
        return exit;
    }
}
