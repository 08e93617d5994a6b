package io.stretchc.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Compares the time of {@code status} and {@code plan} with that of another build, on one {@link FailoverCluster} with
 * ten consumers per stream. The two builds take turns at going first.
 *
 * <p>The property {@code bench.baseline} names the launcher of the other build. The others, with their defaults, are
 * {@code bench.streams=1000}, {@code bench.pairs=5}, {@code bench.version=2.10.27}, {@code bench.port=20800} (the first
 * of 20) and {@code bench.launcher=stretchc}.
 */
public final class ObservationBench {
    private static final int CONSUMERS_PER_STREAM = 10;
    private static final Path LAUNCHER = launcher("bench.launcher");
    private static final Path BASELINE = launcher("bench.baseline");

    private ObservationBench() {}

    private record Pair(double seconds, double baselineSeconds) {
        double ratio() {
            return seconds / baselineSeconds;
        }
    }

    /** Prints the medians for each command. The logs are kept if a command fails. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path directory = Files.createTempDirectory("stretchc-observation-bench");
        try (var cluster = new FailoverCluster(
                directory,
                LAUNCHER,
                Integer.getInteger("bench.port", 20_800),
                Integer.getInteger("bench.streams", 1000))) {
            if (!cluster.start()) {
                throw new IOException("The servers formed no meta group. See " + directory);
            }
            cluster.createStreams();
            cluster.createConsumers(CONSUMERS_PER_STREAM);
            compare(cluster, "status", "topology.yaml");
            compare(cluster, "plan", "topology.yaml", "-o", "plan.yaml");
        }
        Directories.deleteRecursively(directory);
    }

    private static Path launcher(String property) {
        return Path.of(System.getProperty(property, "stretchc")).toAbsolutePath();
    }

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    private static void compare(FailoverCluster cluster, String... words) throws IOException, InterruptedException {
        var pairs = new ArrayList<Pair>();
        for (int number = 0; number < Integer.getInteger("bench.pairs", 5); number++) {
            if (number % 2 == 0) {
                double own = seconds(cluster, LAUNCHER, List.of(words));
                pairs.add(new Pair(own, seconds(cluster, BASELINE, List.of(words))));
            } else {
                double baseline = seconds(cluster, BASELINE, List.of(words));
                pairs.add(new Pair(seconds(cluster, LAUNCHER, List.of(words)), baseline));
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%s: %.1f s, baseline %.1f s, ratio %.2f%n",
                words[0],
                Medians.of(pairs, Pair::seconds),
                Medians.of(pairs, Pair::baselineSeconds),
                Medians.of(pairs, Pair::ratio));
    }

    private static double seconds(FailoverCluster cluster, Path launcher, List<String> words)
            throws IOException, InterruptedException {
        String[] command =
                Stream.concat(Stream.of(launcher.toString()), words.stream()).toArray(String[]::new);
        long start = System.nanoTime();
        int exitCode = cluster.run(words.get(0), command).waitFor();
        double seconds = (System.nanoTime() - start) / 1e9;
        if (exitCode != 0) {
            throw new IOException(String.join(" ", command) + " ended with " + exitCode);
        }
        return seconds;
    }
}
