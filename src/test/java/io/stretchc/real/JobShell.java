package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The machine of one pipeline job: an empty home directory, no terminal, and no variables but those of the job. */
final class JobShell {
    private final Path home;
    private final Map<String, String> environment = new TreeMap<>();

    /** The exit code and output of a script. */
    record Result(int code, String log) {}

    JobShell(Path home) throws IOException {
        this.home = home;
        Files.createDirectories(workspace());
        environment.put("HOME", home.toString());
        environment.put("PATH", Path.of("").toAbsolutePath() + File.pathSeparator + System.getenv("PATH"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
    }

    Path home() {
        return home;
    }

    Path workspace() {
        return home.resolve("workspace");
    }

    void export(Map<String, String> variables) {
        environment.putAll(variables);
    }

    /** Runs a script to its end. An interruption of the thread kills it, as when a runner dies. */
    Result run(String script, Map<String, String> variables) throws IOException, InterruptedException {
        Path log = home.resolve("script.log");
        var builder = new ProcessBuilder("bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script)
                .directory(workspace().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            return new Result(process.waitFor(), Files.readString(log));
        } catch (InterruptedException e) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            throw e;
        }
    }

    /** Runs a script that must succeed, and returns what it printed. */
    String require(String script) throws IOException, InterruptedException {
        Result result = run(script, Map.of());
        assertThat(result.code()).as("%s%n%s", script, result.log()).isZero();
        return result.log();
    }
}
