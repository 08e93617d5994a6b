package io.stretchc.driver.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the environment variables with which another process was started. */
public final class ProcessEnvironment {

    private ProcessEnvironment() {}

    /** Returns empty if the system does not show them: without {@code /proc}, or for a process of another user. */
    public static Optional<Map<String, String>> of(ProcessHandle process) {
        String entries;
        try {
            entries = new String(Files.readAllBytes(Path.of("/proc", String.valueOf(process.pid()), "environ")), UTF_8);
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
