package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A restic repository in a real S3-compatible server, SeaweedFS. */
final class ObjectStore implements AutoCloseable {
    static final String SECRET_KEY = "s3-Secret-2718";
    static final String PASSWORD = "restic-Secret-3141";
    private static final String ACCESS_KEY = "backup";
    private static final int PORT = 31_900;

    private final Path directory;
    private final String address;
    private final UnaryOperator<List<String>> machine;
    private final Path programs = BackupTools.fetch();
    private final Process server;

    /** @param machine wraps a command so that it runs on the machine that has the address */
    private ObjectStore(Path directory, String address, UnaryOperator<List<String>> machine) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.address = address;
        this.machine = machine;
        server = new ProcessBuilder(machine.apply(BackupTools.command(
                        "s3", directory.toString(), address, String.valueOf(PORT), ACCESS_KEY, SECRET_KEY)))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    /** Starts the server, and creates the repository. */
    static ObjectStore start(Path directory, String address, UnaryOperator<List<String>> machine) throws IOException {
        var store = new ObjectStore(directory, address, machine);
        try {
            String url = "http://" + address + ":" + PORT + "/healthz";
            await().failFast(() -> !store.server.isAlive())
                    .until(() -> store.tryRun("curl --silent --fail --noproxy '*' " + url)
                            .isSuccess());
            store.run("restic init");
        } catch (AssertionError | RuntimeException e) {
            store.close();
            throw e;
        }
        return store;
    }

    /** Returns the variables that lead restic to the repository. */
    Map<String, String> variables() {
        return new TreeMap<>(Map.of(
                "RESTIC_REPOSITORY", "s3:http://" + address + ":" + PORT + "/backups/prod",
                "RESTIC_PASSWORD", PASSWORD,
                "AWS_ACCESS_KEY_ID", ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY", SECRET_KEY));
    }

    /** Returns these variables, and a search path with restic. It has none of the developer's own variables. */
    Map<String, String> environment() {
        Map<String, String> environment = variables();
        environment.put("PATH", programs + ":" + System.getenv("PATH"));
        environment.put("RESTIC_CACHE_DIR", directory.resolve("cache").toString());
        return environment;
    }

    /** Runs a script that can use restic, and returns its output. */
    @CanIgnoreReturnValue
    String run(String script) {
        ProcessResult result = tryRun(script);
        assertThat(result.isSuccess()).as("%s: %s", script, result).isTrue();
        return result.out();
    }

    /** Downloads the newest snapshot, and returns the directory. */
    Path download() {
        run("restic restore latest --host stretchc --target restored");
        return directory.resolve("restored");
    }

    private ProcessResult tryRun(String script) {
        Map<String, String> environment = environment();
        // The scripts that enter the machine find their caches with these.
        Stream.of("HOME", "XDG_CACHE_HOME")
                .filter(System.getenv()::containsKey)
                .forEach(name -> environment.put(name, System.getenv(name)));
        return new ProcessRunner(environment)
                .run(machine.apply(List.of("sh", "-ec", script)), directory, BackupTools.TIMEOUT);
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
