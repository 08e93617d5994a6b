package io.stretchc.application.drill;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Saves the logs of a lab's servers, which are otherwise deleted with the lab. */
final class ServerLogs {
    private ServerLogs() {}

    /** Copies each log to {@code server-NAME} in a directory. A server that never started has none. */
    static void copyTo(Path directory, List<Path> logs) throws IOException {
        for (Path log : logs) {
            if (Files.exists(log)) {
                Files.copy(log, directory.resolve("server-" + log.getFileName()), REPLACE_EXISTING);
            }
        }
    }
}
