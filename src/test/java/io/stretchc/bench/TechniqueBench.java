package io.stretchc.bench;

import static org.awaitility.Awaitility.await;

import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.ToDoubleFunction;

/**
 * Measures for each technique how long the loss of a site pauses writes, and how much of that passes before {@code apply}
 * has done its first step. Each run has a fresh {@link FailoverCluster}, and {@code plan} starts right after the loss.
 *
 * <p>The properties, with their defaults, are {@code bench.techniques} (all), {@code bench.runs=5}, {@code
 * bench.streams=10}, {@code bench.port=20800} (the first of 20) and {@code bench.launcher=stretchc}.
 */
public final class TechniqueBench {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int RUNS = Integer.getInteger("bench.runs", 5);
    private static final int STREAMS = Integer.getInteger("bench.streams", 10);
    private static final int FIRST_PORT = Integer.getInteger("bench.port", 20_800);
    private static final Path LAUNCHER =
            Path.of(System.getProperty("bench.launcher", "stretchc")).toAbsolutePath();
    private static final String APPLY = """
            id=$(sed -n 's/.*--approve \\([0-9a-f]*\\).*/\\1/p' plan.log)
            exec "$STRETCHC" apply plan.yaml --approve "$id" --attest-lost us --reason benchmark
            """;

    private TechniqueBench() {}

    /** The seconds from the loss of the site to three moments. */
    private record Run(double planned, double firstStep, double writable) {}

    /** Prints each run, and the medians and ranges for each technique. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        String selected = System.getProperty("bench.techniques");
        for (Technique technique : Technique.values()) {
            if (selected == null || Arrays.asList(selected.split(",", -1)).contains(technique.toString())) {
                measureAll(technique);
            }
        }
    }

    /** Returns the newest release of the series whose failovers use a technique. */
    private static String versionFor(Technique technique) {
        return switch (technique) {
            case ARBITER -> "2.10.27";
            case NEW_SERVERS -> "2.11.17";
            case STAND_INS -> "2.12.15";
            case RESCUE -> "2.15.4";
        };
    }

    private static void measureAll(Technique technique) throws IOException, InterruptedException, ExecutionException {
        var runs = new ArrayList<Run>();
        while (runs.size() < RUNS) {
            runs.add(measure(technique));
            print(technique + ", run " + runs.size(), runs.subList(runs.size() - 1, runs.size()));
        }
        print(technique + " on " + versionFor(technique) + ", medians of " + RUNS + " runs", runs);
    }

    /** A cluster that does not form has nothing to measure; see {@link FailoverCluster#start}. */
    private static Run measure(Technique technique) throws IOException, InterruptedException, ExecutionException {
        for (int attempt = 1; attempt <= FailoverBench.SETUP_ATTEMPTS; attempt++) {
            Path directory =
                    Files.createTempDirectory("stretchc-technique-bench").toRealPath();
            Optional<Run> run = measureIn(directory, technique);
            if (run.isPresent()) {
                Directories.deleteRecursively(directory);
                return run.get();
            }
            FailoverBench.printLine("A cluster did not form (see %s). Starting another one.", directory);
        }
        throw new IOException("No cluster formed in " + FailoverBench.SETUP_ATTEMPTS + " attempts.");
    }

    private static Optional<Run> measureIn(Path directory, Technique technique)
            throws IOException, InterruptedException, ExecutionException {
        try (var cluster =
                new FailoverCluster(directory, LAUNCHER, FIRST_PORT, STREAMS, technique, versionFor(technique))) {
            if (!cluster.start()) {
                return Optional.empty();
            }
            cluster.createStreams();
            return Optional.of(failOver(cluster, technique, directory));
        }
    }

    private static Run failOver(FailoverCluster cluster, Technique technique, Path directory)
            throws IOException, InterruptedException {
        var probe = new WriteProbe(cluster.connect("app"), cluster.streams());
        cluster.loseSite();
        long start = System.nanoTime();
        String plan = "exec \"$STRETCHC\" plan topology.yaml --lost us -o plan.yaml --technique " + technique;
        if (cluster.run("plan", "sh", "-c", plan).waitFor() != 0) {
            throw new IOException("`plan` failed. See " + directory);
        }
        double planned = secondsSince(start);
        Process apply = cluster.run("apply", "sh", "-c", APPLY);
        try {
            await("the first step in " + directory)
                    .pollInterval(Duration.ofMillis(20))
                    .atMost(TIMEOUT)
                    .until(() ->
                            Files.readString(directory.resolve("apply.log")).contains("Preflight check"));
            double firstStep = secondsSince(start);
            if (probe.awaitWrites(TIMEOUT) > 0) {
                throw new IOException("Streams still reject writes. See " + directory);
            }
            return new Run(planned, firstStep, secondsSince(start));
        } finally {
            apply.destroyForcibly().waitFor();
        }
    }

    private static double secondsSince(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime).toMillis() / 1000.0;
    }

    private static void print(String title, List<Run> runs) {
        FailoverBench.printLine(
                "%s: pause of writes %s, until the first step %s, of which plan %s",
                title, describe(runs, Run::writable), describe(runs, Run::firstStep), describe(runs, Run::planned));
    }

    private static String describe(List<Run> runs, ToDoubleFunction<Run> seconds) {
        String median = String.format(Locale.ROOT, "%.1f s", Medians.of(runs, seconds));
        DoubleSummaryStatistics range = runs.stream().mapToDouble(seconds).summaryStatistics();
        return runs.size() == 1
                ? median
                : String.format(Locale.ROOT, "%s (%.1f to %.1f)", median, range.getMin(), range.getMax());
    }
}
