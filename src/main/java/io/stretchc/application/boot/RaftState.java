package io.stretchc.application.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files in which a server keeps its state of the meta group, {@code jetstream/SYSTEM_ACCOUNT/_js_/_meta_}. */
final class RaftState {
    private RaftState() {}

    /** Returns when the server last wrote its meta group state; empty if the store has none. */
    static Optional<Instant> lastWritten(Path store) throws IOException {
        Path accounts = store.resolve("jetstream");
        if (Files.notExists(accounts)) {
            return Optional.empty();
        }
        List<Path> groups;
        try (Stream<Path> all = Files.list(accounts)) {
            groups = all.map(account -> account.resolve("_js_").resolve("_meta_"))
                    .filter(Files::isDirectory)
                    .toList();
        }
        Stream.Builder<Instant> times = Stream.builder();
        for (Path group : groups) {
            try (Stream<Path> files = Files.walk(group)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    times.add(Files.getLastModifiedTime(file).toInstant());
                }
            }
        }
        return times.build().max(Comparator.naturalOrder());
    }
}
