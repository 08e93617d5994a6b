package io.stretchc.driver.kubernetes;

import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the program {@code kubectl}. */
interface KubectlProcess {
    /** The command begins with the name of the program. */
    ProcessResult run(List<String> command, String input, Duration timeout);

    /** Returns the real program, from the PATH of an environment. */
    static KubectlProcess in(Map<String, String> environment) {
        return (command, input, timeout) -> new ProcessRunner(environment)
                .exchange(
                        locate(command, environment),
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        timeout);
    }

    static List<String> locate(List<String> command, Map<String, String> environment) {
        var located = new ArrayList<>(command);
        located.set(0, new ProcessRunner(environment).locate(command.get(0)));
        return located;
    }
}
