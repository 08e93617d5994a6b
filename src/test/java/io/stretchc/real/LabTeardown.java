package io.stretchc.real;

import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Removes a test's lab with its mounts and namespaces, but keeps the logs of its servers, which explain a failure. */
final class LabTeardown {
    private LabTeardown() {}

    /** Moves the logs to a sibling of the labs' directory, and runs {@code lab down}. */
    static void run(Path stateDirectory) {
        try {
            for (Path lab : Directories.list(stateDirectory.resolve("lab"))) {
                if (Files.isDirectory(lab.resolve("logs"))) {
                    Path kept = Files.createTempDirectory(stateDirectory, "kept-");
                    Files.move(lab.resolve("logs"), kept.resolve("logs"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Map<String, String> environment = new TreeMap<>(System.getenv());
            environment.put("STRETCHC_STATE", stateDirectory.toString());
            CommandRun.run(environment, "lab", "down");
        }
    }
}
