package io.stretchc.real;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the processes that a test has started indirectly, by an argument that is a path in the test's own directory.
 */
public final class TestProcesses {
    private TestProcesses() {}

    static List<ProcessHandle> findUnder(Path directory) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().arguments().stream()
                        .flatMap(Stream::of)
                        .anyMatch(argument -> argument.startsWith(directory.toString())))
                .toList();
    }

    public static void killAllUnder(Path directory) {
        findUnder(directory).forEach(ProcessHandle::destroyForcibly);
    }
}
