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

/**
 * Runs an executable with {@code --version}. Every nats-server from 2.0 on prints {@code nats-server: v2.10.27} to
 * standard output. Pre-releases print {@code v2.15.0-RC.1} or {@code -dev}, and are not accepted.
 */
record VersionProbe(ProcessRunner runner, Duration timeout) {
    private static final Pattern VERSION_OUTPUT = Pattern.compile("nats-server: v(\\d+\\.\\d+\\.\\d+)\\s*");

    /** Returns the version that an executable reports. */
    ServerVersion probe(Path executable) throws UnusableBinaryException {
        checkExecutable(executable);
        Path directory = Objects.requireNonNull(executable.toAbsolutePath().getParent());
        ProcessResult result =
                runner.run(List.of(executable.toAbsolutePath().toString(), "--version"), directory, timeout);
        if (!result.isSuccess()) {
            throw new UnusableBinaryException(
                    BinaryFailure.VERSION_QUERY_FAILED, "`--version` failed: " + result.failureReason());
        }
        Matcher output = VERSION_OUTPUT.matcher(result.out());
        Optional<ServerVersion> version = output.matches() ? ServerVersion.parse(output.group(1)) : Optional.empty();
        return version.orElseThrow(() -> new UnusableBinaryException(
                BinaryFailure.NOT_A_RELEASE,
                "`--version` does not report a released nats-server version: "
                        + Messages.quote(result.out().strip())));
    }

    /** Checks that a file can be run, without running it. */
    static void checkExecutable(Path file) throws UnusableBinaryException {
        if (!Files.exists(file)) {
            throw new UnusableBinaryException(BinaryFailure.NO_SUCH_FILE, "no such file");
        }
        if (Files.isDirectory(file)) {
            throw new UnusableBinaryException(BinaryFailure.IS_DIRECTORY, "it is a directory");
        }
        if (!Files.isRegularFile(file)) {
            throw new UnusableBinaryException(BinaryFailure.NOT_REGULAR_FILE, "it is not a regular file");
        }
        if (!Files.isExecutable(file)) {
            throw new UnusableBinaryException(BinaryFailure.NOT_EXECUTABLE, "it is not executable");
        }
    }
}
