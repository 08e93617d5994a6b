package io.stretchc.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.function.ToDoubleFunction;

/**
 * Measures for each technique, and for mirrored clusters, how long the loss of a site pauses writes, and stretchc's own share
 * of that. Each run has fresh servers with a {@link BenchLoad}, and {@code plan} starts right after the loss.
 *
 * <p>The properties, with their defaults, are {@code bench.techniques} (all, {@code mirrored}, and
 * those that end in {@code -leader-survives}), {@code bench.runs=5},
 * {@code bench.streams=10}, {@code bench.port=20800} (the first of 20) and {@code bench.launcher=stretchc}.
 */
public final class TechniqueBench {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int RUNS = Integer.getInteger("bench.runs", 5);
    private static final int STREAMS = Integer.getInteger("bench.streams", 10);
    private static final int FIRST_PORT = Integer.getInteger("bench.port", 20_800);
    private static final Path LAUNCHER =
            Path.of(System.getProperty("bench.launcher", "stretchc")).toAbsolutePath();
    private static final String MIRRORED = "mirrored";
    private static final String MIRRORED_VERSION = "2.15.4";

    private static final String FAILOVER = """
            "$STRETCHC" plan topology.yaml --lost %1$s -o failover.yaml %2$s
            id=$(sed -n 's/^id: "sha256:\\(.*\\)"/\\1/p' failover.yaml)
            exec "$STRETCHC" apply failover.yaml --approve "$id" --attest-lost %1$s --reason benchmark
            """;

    private TechniqueBench() {}

    /**
     * The seconds from the loss of the site to two moments.
     *
     * @param prepared {@code apply} has done its checks and its store backup, and turns to the servers
     * @param writable every stream has acknowledged a message
     */
    private record Run(double prepared, double writable) {}

    private enum MetaLeader {
        LOST,
        SURVIVES
    }

    private interface Trial {
        Run runIn(Path directory)
                throws IOException, InterruptedException, ExecutionException, QueryFault, JetStreamApiException;
    }

    /** Prints each run, and the medians and ranges for each technique. */
    public static void main(String[] arguments) throws Exception {
        for (Technique technique : Technique.values()) {
            measureIfSelected(
                    technique.toString(),
                    versionFor(technique),
                    directory -> runStretched(directory, technique, MetaLeader.LOST));
            if (technique == Technique.STAND_INS || technique == Technique.RESCUE) {
                measureIfSelected(
                        technique + "-leader-survives",
                        versionFor(technique),
                        directory -> runStretched(directory, technique, MetaLeader.SURVIVES));
            }
        }
        measureIfSelected(MIRRORED, MIRRORED_VERSION, TechniqueBench::runMirrored);
    }

    /** Returns the newest release of the newest series whose failovers use a technique. */
    private static String versionFor(Technique technique) {
        return switch (technique) {
            case ARBITER -> "2.10.27";
            case NEW_SERVERS -> "2.11.17";
            case STAND_INS -> "2.14.11";
            case RESCUE -> "2.15.4";
        };
    }

    private static void measureIfSelected(String name, String version, Trial trial) throws Exception {
        if (!List.of(System.getProperty("bench.techniques", name).split(",", -1))
                .contains(name)) {
            return;
        }
        var runs = new ArrayList<Run>();
        while (runs.size() < RUNS) {
            Path directory =
                    Files.createTempDirectory("stretchc-technique-bench").toRealPath();
            Run run = trial.runIn(directory);
            Directories.deleteRecursively(directory); // A failure leaves the logs.
            runs.add(run);
            print(name + ", run " + runs.size(), List.of(run));
        }
        print(name + " on " + version + ", medians of " + RUNS + " runs", runs);
    }

    /** A cluster that does not form has nothing to measure; see {@link FailoverCluster#start}. */
    private static Run runStretched(Path parent, Technique technique, MetaLeader metaLeader)
            throws IOException, InterruptedException, ExecutionException, QueryFault, JetStreamApiException {
        for (int attempt = 1; attempt <= FailoverBench.SETUP_ATTEMPTS; attempt++) {
            Path directory = Files.createTempDirectory(parent, "cluster");
            try (var cluster =
                    new FailoverCluster(directory, LAUNCHER, FIRST_PORT, STREAMS, technique, versionFor(technique))) {
                if (metaLeader == MetaLeader.SURVIVES) {
                    cluster.keepMetaLeader();
                }
                if (cluster.start()) {
                    cluster.createStreams();
                    return failOver(cluster, "--technique " + technique, directory);
                }
            }
            FailoverBench.printLine("A cluster did not form. Starting another one.");
        }
        throw new IOException("No cluster formed in " + FailoverBench.SETUP_ATTEMPTS + " attempts. See " + parent);
    }

    private static Run runMirrored(Path directory)
            throws IOException, InterruptedException, QueryFault, JetStreamApiException {
        try (var sites = new MirroredSites(directory, LAUNCHER, FIRST_PORT, STREAMS, MIRRORED_VERSION)) {
            sites.deploy();
            return failOver(sites, "", directory);
        }
    }

    private static Run failOver(TwoSites sites, String planOptions, Path directory)
            throws IOException, InterruptedException, QueryFault, JetStreamApiException {
        try (var load = new BenchLoad(sites)) {
            load.start();
            var probe = new WriteProbe(sites.connect("app"), sites.streams());
            String lostSite = sites.loseSite();
            Instant loss = Instant.now();
            Process failover = sites.run("failover", "sh", "-e", "-c", FAILOVER.formatted(lostSite, planOptions));
            try {
                if (probe.awaitWrites(TIMEOUT) > 0) {
                    throw new IOException("Streams still reject writes. See " + directory);
                }
                double writable = secondsBetween(loss, Instant.now());
                return new Run(secondsBetween(loss, findEndOfPreparation(directory)), writable);
            } finally {
                failover.destroyForcibly().waitFor();
            }
        }
    }

    /** The store backup follows the checks. Mirrored clusters need none, and their first stage follows the attestation. */
    private static Instant findEndOfPreparation(Path directory) throws IOException {
        return Files.readAllLines(directory.resolve("failover.yaml.journal.jsonl")).stream()
                .map(JsonText::parseOrMissing)
                .filter(TechniqueBench::isPreparation)
                .map(entry -> Instant.parse(entry.path("at").asText()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static boolean isPreparation(JsonNode entry) {
        return entry.path("event").asText().equals("attested")
                || entry.path("step").asText().equals("copy-stores");
    }

    private static double secondsBetween(Instant start, Instant end) {
        return Duration.between(start, end).toMillis() / 1000.0;
    }

    private static void print(String title, List<Run> runs) {
        FailoverBench.printLine(
                "%s: pause of writes %s, stretchc's own share %s",
                title, describe(runs, Run::writable), describe(runs, Run::prepared));
    }

    private static String describe(List<Run> runs, ToDoubleFunction<Run> seconds) {
        String median = String.format(Locale.ROOT, "%.1f s", Medians.of(runs, seconds));
        DoubleSummaryStatistics range = runs.stream().mapToDouble(seconds).summaryStatistics();
        return runs.size() == 1
                ? median
                : String.format(Locale.ROOT, "%s (%.1f to %.1f)", median, range.getMin(), range.getMax());
    }
}
