package io.stretchc.binary;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code PATH} of the given environment, which need not be the one of this process. */
final class SearchPath {
    private final List<Path> directories;

    SearchPath(Map<String, String> environment) {
        directories = split(environment.getOrDefault("PATH", "")).stream()
                .filter(Path::isAbsolute)
                .toList();
    }

    /** Splits a list such as {@code PATH}. Leaves out empty and invalid parts. */
    static List<Path> split(String list) {
        var paths = new ArrayList<Path>();
        for (String part : list.split(File.pathSeparator, -1)) {
            try {
                if (!part.isEmpty()) {
                    paths.add(Path.of(part));
                }
            } catch (InvalidPathException e) {
                // No file can have such a name.
            }
        }
        return paths;
    }

    /** Returns every executable file of this name. */
    List<Path> findAll(String program) {
        return directories.stream()
                .map(d -> d.resolve(program))
                .filter(f -> Files.isRegularFile(f) && Files.isExecutable(f))
                .distinct()
                .toList();
    }

    /** Returns the program that a shell would run. */
    Optional<Path> findFirst(String program) {
        return findAll(program).stream().findFirst();
    }

    /** Returns the program that a shell would run, or fails when there is none. */
    String require(String program) throws BinarySourceException {
        return findFirst(program)
                .orElseThrow(() ->
                        new BinarySourceException(SourceFailure.PROGRAM_MISSING, "`" + program + "` not found on PATH"))
                .toString();
    }
}
