package io.stretchc.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * Compares the time from the loss of a site until every stream accepts writes: stretchc against a script of {@code
 * nats} commands. Each run has a fresh {@link FailoverCluster}, and ends when the {@link WriteProbe} succeeds. The two
 * sides take turns at going first. The CLI is {@code $STRETCHC_NATS_CLI}, or else {@code nats}.
 *
 * <p>The properties, with their defaults, are {@code bench.streams=1,100,500}, {@code bench.pairs=5}, {@code
 * bench.timeout=90} (seconds for a run), {@code bench.port=20800} (the first of 20), {@code bench.launcher=stretchc}
 * and {@code bench.keep=false} (whether to keep the logs of runs that recovered).
 */
public final class FailoverBench {
    private static final Duration TIMEOUT = Duration.ofSeconds(Integer.getInteger("bench.timeout", 90));
    static final int SETUP_ATTEMPTS = 3;
    private static final int FIRST_PORT = Integer.getInteger("bench.port", 20_800);
    private static final Path LAUNCHER =
            Path.of(System.getProperty("bench.launcher", "stretchc")).toAbsolutePath();

    private static final String STRETCHC = """
            set -e
            "$STRETCHC" plan topology.yaml --lost us -o plan.yaml >plan.txt
            id=$(sed -n 's/.*--approve \\([0-9a-f]*\\).*/\\1/p' plan.txt)
            "$STRETCHC" apply plan.yaml --approve "$id" --attest-lost us --reason benchmark
            """;

    /**
     * The manual procedure at its fastest. It connects to a survivor only, starts the arbiter at once, and repeats a
     * command that fails. One process waits for the meta leader, because 32 would compete with the servers for the
     * processors. The timeouts are short, since a request without a leader gets no response. That includes a successful
     * update of a leaderless stream, which is therefore not repeated.
     */
    private static final String SCRIPT = """
            export NATS_URL=$SURVIVOR NATS_USER=app NATS_PASSWORD=$BENCH_PASSWORD NATS=${STRETCHC_NATS_CLI:-nats}
            nats-server -c "$PWD/out/BENCH/arbiters/emea_4.conf" >emea_4.log 2>&1 &
            until "$NATS" --no-context --timeout 100ms stream ls --names >/dev/null; do :; done
            echo "$STREAMS" | xargs -n 1 -P 32 sh -c '
              until output=$("$NATS" --no-context --timeout 300ms stream edit --tag=dc:2 -f "$0" 2>&1); do
                case $output in *"could not edit"*"deadline exceeded"*) break ;; esac
              done'
            for server in us_1 us_2 us_3; do
              NATS_USER=sys "$NATS" --no-context server raft peer-remove -f $server
            done
            """;

    private FailoverBench() {}

    /**
     * The result of one run.
     *
     * @param time until the last stream accepted a write, or until the timeout
     * @param directory has the logs if the run did not recover
     */
    private record Run(Duration time, int unavailableStreams, Path directory) {
        boolean hasRecovered() {
            return unavailableStreams == 0;
        }

        double seconds() {
            return time.toMillis() / 1000.0;
        }

        String describe() {
            return hasRecovered()
                    ? String.format(Locale.ROOT, "%.1f s", seconds())
                    : String.format(
                            Locale.ROOT,
                            "NOT RECOVERED after %.0f s (%d unavailable, see %s)",
                            seconds(),
                            unavailableStreams,
                            directory);
        }
    }

    private record Pair(Run stretchc, Run script) {
        boolean hasRecovered() {
            return stretchc.hasRecovered() && script.hasRecovered();
        }

        /** A failure of stretchc counts as infinitely slow, and one of the script only as its timeout. */
        double ratio() {
            return stretchc.hasRecovered() ? stretchc.seconds() / script.seconds() : Double.POSITIVE_INFINITY;
        }
    }

    /** Prints each pair, and the medians for each number of streams. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        requireNatsCli();
        for (String size : System.getProperty("bench.streams", "1,100,500").split(",", -1)) {
            compare(Integer.parseInt(size.strip()), Integer.getInteger("bench.pairs", 5));
        }
    }

    /** Without the CLI, the script would only time out, and make stretchc look fast. */
    private static void requireNatsCli() throws IOException, InterruptedException {
        String cli = System.getenv().getOrDefault("STRETCHC_NATS_CLI", "nats");
        if (new ProcessBuilder(cli, "--version").start().waitFor() != 0) {
            throw new IOException("The nats CLI does not run: " + cli);
        }
    }

    private static void compare(int streams, int pairCount)
            throws IOException, InterruptedException, ExecutionException {
        var pairs = new ArrayList<Pair>();
        for (int number = 1; number <= pairCount; number++) {
            Pair pair;
            if (number % 2 == 1) {
                Run first = measure(STRETCHC, streams);
                pair = new Pair(first, measure(SCRIPT, streams));
            } else {
                Run first = measure(SCRIPT, streams);
                pair = new Pair(measure(STRETCHC, streams), first);
            }
            pairs.add(pair);
            printLine(
                    "streams %d, pair %d: stretchc %s, script %s, ratio %.2f",
                    streams, number, pair.stretchc().describe(), pair.script().describe(), pair.ratio());
        }
        printLine(
                "streams %d, medians of %d pairs (%d with a run that did not recover): stretchc %.1f s, script %.1f s,"
                        + " ratio %.2f",
                streams,
                pairs.size(),
                pairs.stream().filter(pair -> !pair.hasRecovered()).count(),
                Medians.of(pairs, pair -> pair.stretchc().seconds()),
                Medians.of(pairs, pair -> pair.script().seconds()),
                Medians.of(pairs, Pair::ratio));
    }

    private static Run measure(String script, int streams)
            throws IOException, InterruptedException, ExecutionException {
        for (int attempt = 1; attempt <= SETUP_ATTEMPTS; attempt++) {
            Path directory =
                    Files.createTempDirectory("stretchc-failover-bench").toRealPath();
            Optional<Run> run = Optional.empty();
            try (var cluster = new FailoverCluster(directory, LAUNCHER, FIRST_PORT, streams)) {
                if (cluster.start()) {
                    cluster.createStreams();
                    run = Optional.of(loseSiteAndRecover(cluster, script, directory));
                }
            }
            if (run.isEmpty()) {
                printLine("A cluster did not form (see %s). Starting another one.", directory);
                continue;
            }
            if (run.get().hasRecovered() && !Boolean.getBoolean("bench.keep")) {
                Directories.deleteRecursively(directory);
            }
            return run.get();
        }
        throw new IOException("No cluster formed in " + SETUP_ATTEMPTS + " attempts.");
    }

    private static Run loseSiteAndRecover(FailoverCluster cluster, String script, Path directory)
            throws IOException, InterruptedException {
        var probe = new WriteProbe(cluster.connect("app"), cluster.streams());
        cluster.loseSite();
        long start = System.nanoTime();
        Process recovery = cluster.run("recovery", "sh", "-c", script);
        try {
            int unavailable = probe.awaitWrites(TIMEOUT);
            return new Run(Duration.ofNanos(System.nanoTime() - start), unavailable, directory);
        } finally {
            killWithDescendants(recovery.toHandle());
        }
    }

    /** Kills each parent before its children, which it would otherwise start again. */
    private static void killWithDescendants(ProcessHandle process) {
        List<ProcessHandle> children = process.children().toList();
        process.destroyForcibly();
        children.forEach(FailoverBench::killWithDescendants);
    }

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    static void printLine(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }
}
