package io.stretchc.application.session;

import io.stretchc.cluster.status.checks.UnseenSettings;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.ProcessEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The copies that an operator has taken from the hosts. A directory with the name of each server has its compiled files
 * with their times, and the environment of its process as {@code environ}.
 *
 * @param environment that of the command, which names the parent of these directories
 */
record HostCopies(Map<String, String> environment) {
    /** Finds the copy of a server. One from before the server last loaded its configuration says nothing about that. */
    Optional<ServerProcess> find(ServerModel server, Instant loaded) {
        String root = environment.getOrDefault(UnseenSettings.COPIES_VARIABLE, "");
        if (root.isEmpty()) {
            return Optional.empty();
        }
        try {
            Path directory = Path.of(root, server.name().text()).toAbsolutePath();
            Path environ = directory.resolve("environ");
            if (Files.getLastModifiedTime(environ).toInstant().isBefore(loaded)) {
                return Optional.empty();
            }
            // A site that was rebuilt under new names runs the configurations of its replacements.
            return Stream.of(server.configPath(), Role.REPLACEMENT.directory() + "/" + server.name() + ".conf")
                    .map(directory::resolve)
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .map(file -> new ServerProcess(
                            file, ProcessEnvironment.read(environ).orElse(Map.of()), null));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }
}
