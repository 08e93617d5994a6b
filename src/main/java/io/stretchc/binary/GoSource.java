package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Builds nats-server from source with this machine's Go, as the NATS project does: without cgo, and with trimmed paths.
 * The version number is in the source (server/const.go), so the binary reports it.
 */
record GoSource(Map<String, String> environment) implements BinarySource {
    /** A build without caches took 67 s on two busy cores. */
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern GO_VERSION = Pattern.compile("(?m)^go ?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");

    @Override
    public Path fetch(ServerVersion version, Path work) throws BinarySourceException {
        Path bin = work.resolve("bin");
        var buildEnvironment = new TreeMap<>(environment);
        buildEnvironment.put("GOBIN", bin.toString());
        buildEnvironment.put("CGO_ENABLED", "0");
        // When it cross-compiles, `go install` refuses GOBIN, and the result could not be run here.
        buildEnvironment.remove("GOOS");
        buildEnvironment.remove("GOARCH");
        String module = "github.com/nats-io/nats-server/v" + version.major() + "@v" + version;
        String go = new SearchPath(environment).require("go");
        var runner = new ProcessRunner(buildEnvironment);
        ProcessResult result =
                runner.run(List.of(go, "install", "-trimpath", "-ldflags=-w", module), work, BUILD_TIMEOUT);
        if (result.isSuccess()) {
            return bin.resolve("nats-server");
        }
        ProcessResult goEnv = runner.run(List.of(go, "env", "GOVERSION"), work, QUERY_TIMEOUT);
        Optional<int[]> installed = parseGoVersion(goEnv.out());
        ProcessResult goMod = runner.run(List.of(go, "list", "-m", "-f", "{{.GoMod}}", module), work, QUERY_TIMEOUT);
        Optional<int[]> needed =
                goMod.isSuccess() ? parseGoVersion(readOrEmpty(goMod.out().strip())) : Optional.empty();
        if (installed.isPresent() && needed.isPresent() && Arrays.compare(installed.get(), needed.get()) < 0) {
            String toolchain = formatGoVersion(needed.get());
            throw new BinarySourceException(
                    SourceFailure.GO_TOO_OLD,
                    "it needs Go " + toolchain + ", but this machine has Go " + formatGoVersion(installed.get())
                            + ". Install a newer Go, or let Go download it: GOTOOLCHAIN=go" + toolchain
                            + " stretchc lab fetch " + version + " --from go");
        }
        throw new BinarySourceException(SourceFailure.PROGRAM_FAILED, result.failureReason());
    }

    /** Reads a file that only serves to explain a failure; empty if it cannot be read. */
    private static String readOrEmpty(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException | InvalidPathException e) {
            return "";
        }
    }

    /** Parses the three numbers of a Go version: {@code go1.26.8} as Go prints it, or {@code go 1.27} in a go.mod. */
    private static Optional<int[]> parseGoVersion(String text) {
        Matcher version = GO_VERSION.matcher(text);
        if (!version.find()) {
            return Optional.empty();
        }
        return Optional.of(IntStream.rangeClosed(1, 3)
                .map(group -> Integer.parseInt(Objects.requireNonNullElse(version.group(group), "0")))
                .toArray());
    }

    private static String formatGoVersion(int[] version) {
        return version[0] + "." + version[1] + "." + version[2];
    }
}
