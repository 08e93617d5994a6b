package io.stretchc.driver.process;

import io.stretchc.platform.template.PackagedText;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Tells when a server in lame duck mode has shut JetStream down, which {@link ServerFact#LAME_DUCK_MODE_KEEPS_PURGES}
 * requires before it exits. The server then has closed its Raft logs. It also closes a log that is idle for 30 s, but
 * such a log has nothing left to apply.
 */
public final class JetStreamShutdown {
    /** After this, a server is stopped although its Raft logs may still be open. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final String RAFT_DIRECTORY = "/_js_/";

    /** The shell functions {@code needs_lame_duck_mode} and {@code stop_after_jetstream}, for servers on other hosts. */
    public static final String SHELL_FUNCTIONS = "JETSTREAM_SHUTDOWN_SECONDS=" + TIMEOUT.toSeconds() + "\n"
            + "RAFT_DIRECTORY=" + RAFT_DIRECTORY + "\n"
            + "LAME_DUCK_VERSIONS='" + listVersionRanges() + "'\n"
            + PackagedText.read("driver/stop.sh");

    private JetStreamShutdown() {}

    private static String listVersionRanges() {
        return ServerFact.LAME_DUCK_MODE_KEEPS_PURGES.ranges().stream()
                .map(range -> range.from() + ":" + Objects.requireNonNull(range.before()))
                .collect(Collectors.joining(" "));
    }

    /** Returns false if the system does not show the files of the process. */
    static boolean isComplete(ProcessHandle process) {
        Path descriptors = Path.of("/proc", String.valueOf(process.pid()), "fd");
        try (DirectoryStream<Path> links = Files.newDirectoryStream(descriptors)) {
            for (Path link : links) {
                if (isRaftLog(link)) {
                    return false;
                }
            }
            return true;
        } catch (IOException | DirectoryIteratorException e) {
            return false;
        }
    }

    private static boolean isRaftLog(Path link) throws IOException {
        try {
            return Files.readSymbolicLink(link).toString().contains(RAFT_DIRECTORY);
        } catch (NoSuchFileException e) {
            return false; // It was closed after the listing.
        }
    }
}
