package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs an executable with {@code --version}. Every nats-server from 2.0 on prints {@code nats-server: v2.10.27} to
 * standard output. Pre-releases print {@code v2.15.0-RC.1} or {@code -dev}, and are not accepted.
 */
record VersionProbe(ProcessRunner runner, Duration timeout) {
    private static final Pattern VERSION_OUTPUT = Pattern.compile("nats-server: v(\\d+\\.\\d+\\.\\d+)\\s*");

    /**
     * Either a version or a problem.
     *
     * @param problem a clause; empty if there is a version
     */
    record Result(@Nullable ServerVersion version, String problem) {}

    Result probe(Path executable) {
        String problem = describeExecutionFailure(executable);
        if (!problem.isEmpty()) {
            return new Result(null, problem);
        }
        Path directory = Objects.requireNonNull(executable.toAbsolutePath().getParent());
        ProcessResult result =
                runner.run(List.of(executable.toAbsolutePath().toString(), "--version"), directory, timeout);
        Matcher output = VERSION_OUTPUT.matcher(result.out());
        if (result.isSuccess() && output.matches()) {
            Optional<ServerVersion> version = ServerVersion.parse(output.group(1));
            if (version.isPresent()) {
                return new Result(version.get(), "");
            }
        }
        return new Result(
                null,
                result.isSuccess()
                        ? "it does not answer --version as a nats-server release does: "
                                + Messages.quote(result.out().strip())
                        : "it does not answer --version: " + result.failureReason());
    }

    /** Returns why a file cannot be run; an empty string if it can. */
    static String describeExecutionFailure(Path executable) {
        if (!Files.exists(executable)) {
            return "there is no such file";
        }
        if (!Files.isRegularFile(executable)) {
            return Files.isDirectory(executable) ? "it is a directory" : "it is not a regular file";
        }
        return Files.isExecutable(executable) ? "" : "it is not executable";
    }
}
