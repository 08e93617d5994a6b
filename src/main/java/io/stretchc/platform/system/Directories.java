package io.stretchc.platform.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a user's directories by the XDG Base Directory specification, and lists directories. */
public final class Directories {
    private Directories() {}

    /**
     * Finds a directory of stretchc; empty if the environment names none.
     *
     * @param overrideVariable the variable that overrides the directory
     * @param xdgVariable the XDG variable for the base directory that all programs share
     * @param defaultBelowHome the default base directory, relative to {@code HOME}
     */
    public static Optional<Path> findOwn(
            Map<String, String> environment, String overrideVariable, String xdgVariable, String defaultBelowHome) {
        return readPath(environment, overrideVariable)
                .map(Path::toAbsolutePath)
                .or(() ->
                        findXdgBase(environment, xdgVariable, defaultBelowHome).map(d -> d.resolve("stretchc")));
    }

    /** Finds the directory in which stretchc keeps this user's state. */
    public static Optional<Path> findState(Map<String, String> environment) {
        return findOwn(environment, "STRETCHC_STATE", "XDG_STATE_HOME", ".local/state");
    }

    /** Finds the XDG base directory that all programs share. */
    public static Optional<Path> findXdgBase(
            Map<String, String> environment, String xdgVariable, String defaultBelowHome) {
        return readPath(environment, xdgVariable)
                .filter(Path::isAbsolute) // the specification says to ignore others
                .or(() -> readPath(environment, "HOME")
                        .map(h -> h.toAbsolutePath().resolve(defaultBelowHome)));
    }

    /** Lists the entries of a directory, sorted; empty if it cannot be read. */
    public static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Optional<Path> readPath(Map<String, String> environment, String variable) {
        try {
            String text = environment.getOrDefault(variable, "");
            return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
