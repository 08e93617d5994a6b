package io.stretchc.cli;

import io.stretchc.application.session.ExitCode;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.ErrorText;
import io.stretchc.render.Screen;
import java.io.PrintWriter;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Reports an unexpected exception or error. The stack trace is printed only if {@code STRETCHC_DEBUG} is set. */
record BugReporter(Map<String, String> environment, Screen screen) implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception exception, CommandLine command, ParseResult result) {
        return report(exception, command).number();
    }

    ExitCode report(Throwable failure, CommandLine command) {
        PrintWriter err = command.getErr();
        if (failure instanceof OutOfMemoryError || failure.getCause() instanceof OutOfMemoryError) {
            long heapMegabytes = Runtime.getRuntime().maxMemory() / (1024 * 1024);
            err.println(ErrorText.render(Messages.format("""
                    out of memory (the heap limit is %s MB)

                    Check that you passed the intended files. To raise the limit to 4 GB, set
                    STRETCHC_JAVA_OPTS=-Xmx4g.""", heapMegabytes), screen));
            return ExitCode.INVALID;
        }
        err.println(ErrorText.render(
                Messages.format("""
                internal error: %s in `%s`

                This is a bug in stretchc, not in your input. Please report it with the command line, the topology,
                and the output with STRETCHC_DEBUG=1 set.""", failure.getClass().getSimpleName(), command.getCommandName()), screen));
        if (!environment.getOrDefault("STRETCHC_DEBUG", "").isEmpty()) {
            failure.printStackTrace(err);
        }
        return ExitCode.BUG;
    }
}
