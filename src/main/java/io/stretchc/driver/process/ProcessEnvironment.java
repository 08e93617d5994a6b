package io.stretchc.driver.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the variables and the working directory of another process. */
public final class ProcessEnvironment {

    private ProcessEnvironment() {}

    /** Returns the working directory of a process; empty if the system does not show it, or if it was deleted. */
    public static Optional<Path> directoryOf(ProcessHandle process) {
        try {
            return Optional.of(
                    Path.of("/proc", String.valueOf(process.pid()), "cwd").toRealPath());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns empty if the system does not show them: without {@code /proc}, or for a process of another user. */
    public static Optional<Map<String, String>> of(ProcessHandle process) {
        return read(Path.of("/proc", String.valueOf(process.pid()), "environ"));
    }

    /** Reads the variables from a file in the format of {@code /proc}; empty if it cannot be read, or has none. */
    public static Optional<Map<String, String>> read(Path environ) {
        String entries;
        try {
            entries = new String(Files.readAllBytes(environ), UTF_8);
        } catch (IOException e) {
            return Optional.empty();
        }
        var variables = new HashMap<String, String>();
        for (String entry : entries.split("\0", -1)) {
            int separator = entry.indexOf('=');
            if (separator > 0) {
                variables.put(entry.substring(0, separator), entry.substring(separator + 1));
            }
        }
        return variables.isEmpty() ? Optional.empty() : Optional.of(variables);
    }
}
