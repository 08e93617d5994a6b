package io.stretchc.cli;

import io.stretchc.application.session.ExitCode;
import java.io.PrintWriter;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Reports an unexpected exception or error. The stack trace is printed only if {@code STRETCHC_DEBUG} is set. */
record BugReporter(Map<String, String> environment) implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception exception, CommandLine command, ParseResult result) {
        return report(exception, command).number();
    }

    ExitCode report(Throwable failure, CommandLine command) {
        PrintWriter err = command.getErr();
        if (failure instanceof OutOfMemoryError || failure.getCause() instanceof OutOfMemoryError) {
            long heapMegabytes = Runtime.getRuntime().maxMemory() / (1024 * 1024);
            err.println("stretchc: the memory of " + heapMegabytes + " MB is not enough for"
                    + " this input. Check that every file is what it should be; if so, set"
                    + " STRETCHC_JAVA_OPTS=-Xmx4g for 4 GB.");
            return ExitCode.INVALID;
        }
        err.println("stretchc: this is a bug in stretchc, not in your input: "
                + failure.getClass().getSimpleName() + " in `" + command.getCommandName() + "`.");
        err.println("Please report it with the command line, the topology and the output with STRETCHC_DEBUG=1 set.");
        if (!environment.getOrDefault("STRETCHC_DEBUG", "").isEmpty()) {
            failure.printStackTrace(err);
        }
        return ExitCode.BUG;
    }
}
