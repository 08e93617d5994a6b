package io.stretchc.real;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A nats-server process that a test has started. */
public final class RealServer implements AutoCloseable {
    /** With one thread, the goroutine that sends Raft messages does not overtake the one that starts the server. */
    static final Map<String, String> WITHOUT_START_RACE = Map.of("GOMAXPROCS", "1");

    private final String name;
    private final String file;
    private final Process process;
    private final Path log;

    private RealServer(String name, String file, Process process, Path log) {
        this.name = name;
        this.file = file;
        this.process = process;
        this.log = log;
    }

    /** Starts a server with a file below the compiled directory, and with {@code home} as its working directory. */
    public static RealServer start(Path binary, Path compiled, String file, Path home, Map<String, String> environment)
            throws IOException {
        Path configuration = compiled.resolve(file);
        String name = file.replaceAll("^.*/|\\.conf$", "");
        Path log = home.resolve(name + ".log");
        var builder = new ProcessBuilder(
                        binary.toString(), "-c", configuration.toAbsolutePath().toString())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return new RealServer(name, file, builder.start(), log);
    }

    /** Avoids {@link ServerFact#START_CAN_BLOCK_RAFT_MESSAGES}, for tests that must not restart a server to repair it. */
    static Map<String, String> environmentWithoutStartRace(String version) {
        boolean hasRace = ServerFact.START_CAN_BLOCK_RAFT_MESSAGES.isTrueFor(
                ServerVersion.parse(version).orElseThrow());
        return hasRace ? WITHOUT_START_RACE : Map.of();
    }

    String name() {
        return name;
    }

    /** Returns the configuration file, relative to the compiled directory. */
    String file() {
        return file;
    }

    long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /** Ends the process at once, as a power cut would. */
    void kill() {
        process.destroyForcibly();
        try {
            process.waitFor(20, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the process as a shutdown of its host would. The server tells its peers that it leaves. */
    void shutDown() {
        process.destroy();
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public void close() {
        kill();
    }
}
