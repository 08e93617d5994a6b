package io.stretchc.application.backup;

import io.stretchc.application.session.Console;
import io.stretchc.backups.store.BackupException;
import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A temporary nats-server outside any cluster. It listens on a random loopback port, and has a random password. */
final class StandaloneServer implements AutoCloseable {
    private static final Pattern CLIENT_URL = Pattern.compile("nats://127\\.0\\.0\\.1:\\d+");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Path directory;
    private final Console console;
    private final LocalServer server;
    private final String password = UUID.randomUUID().toString();

    /** Writes the configuration of a server that keeps all its files in the given directory. */
    StandaloneServer(Path directory, ServerBinary binary, Console console) throws IOException {
        this.directory = directory;
        this.console = console;
        server = new LocalServer(
                new ServerName("salvage"),
                Role.SERVER,
                "",
                null,
                binary.version(),
                binary.executable(),
                directory.resolve("nats.conf").toAbsolutePath(),
                directory.resolve("store"),
                directory.resolve("log"),
                "127.0.0.1",
                -1,
                List.of(),
                null);
        Files.createDirectory(directory.resolve("ports"));
        Files.writeString(server.configuration(), """
                server_name: salvage
                listen: "127.0.0.1:-1"
                ports_file_dir: ports
                jetstream { store_dir: store, max_file_store: 1000TB }
                accounts { S { jetstream: enabled, users: [ { user: salvage, password: "%s" } ] } }
                """.formatted(password));
    }

    Path store() {
        return server.store();
    }

    /** Starts the server, and returns credentials once it has loaded its store and listens. */
    ConnectionSettings start() throws BackupException {
        try {
            Processes.startAndWait(server, directory, Map.of());
            while (Processes.findRunning(List.of(server)).containsKey(server)) {
                try (Stream<Path> files = Files.list(directory.resolve("ports"))) {
                    for (Path file : files.toList()) {
                        Matcher url = CLIENT_URL.matcher(Files.readString(file));
                        if (url.find()) {
                            return new ConnectionSettings(List.of(url.group()), "salvage", password);
                        }
                    }
                }
                console.pause(POLL_INTERVAL);
            }
            List<String> log = Files.readAllLines(server.log());
            throw new BackupException("the temporary nats-server " + server.version() + " exited: "
                    + Messages.sanitizeSentence(log.isEmpty() ? "its log is empty" : log.get(log.size() - 1)));
        } catch (LocalServerException | IOException e) {
            throw new BackupException(String.valueOf(e.getMessage()));
        }
    }

    /** Stops the server gracefully, so that its store is complete. */
    void stop() throws BackupException {
        try {
            Processes.terminate(server); // The server deletes its ports file, so the next start finds only the new one.
        } catch (LocalServerException e) {
            throw new BackupException(e.getMessage());
        }
    }

    @Override
    public void close() throws BackupException {
        stop();
    }
}
