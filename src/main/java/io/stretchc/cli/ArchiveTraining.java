package io.stretchc.cli;

import io.stretchc.application.session.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The sample commands from which the launcher records its class-data archive. Classes in the archive load several times
 * faster, so the commands cover as much of a failover as is possible without a cluster.
 */
public final class ArchiveTraining {
    private static final String SNAPSHOT = "lost-site.json";

    private ArchiveTraining() {}

    /** Takes the path of {@code topologies/stretch.yaml}, and an empty directory for the results. */
    public static void main(String[] args) throws IOException {
        run(args[0], Path.of(args[1]));
    }

    /** Runs the commands, and returns their exit codes. */
    static List<Integer> run(String topology, Path directory) throws IOException {
        Path snapshot = directory.resolve(SNAPSHOT);
        try (InputStream sample = Objects.requireNonNull(ArchiveTraining.class.getResourceAsStream(SNAPSHOT))) {
            Files.copy(sample, snapshot);
        }
        String plan = directory.resolve("plan.yaml").toString();
        return List.of(
                runSilently(
                        "compile", topology, "--out", directory.resolve("out").toString()),
                runSilently("plan", topology, "--lost", "us", "--snapshot", snapshot.toString(), "-o", plan),
                runSilently("show", plan));
    }

    private static int runSilently(String... args) {
        var discarded = new PrintWriter(Writer.nullWriter());
        return Main.run(discarded, discarded, InputStream.nullInputStream(), Map.of(), Terminal.of(""), args);
    }
}
