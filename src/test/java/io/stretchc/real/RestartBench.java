package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cli.Main;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Measures what the comparison of servers adds to a rolling restart: the time of its readings, against the rest of the
 * same run's steps. Readings while a step waits anyway count too, so the result is an upper bound.
 *
 * <p>The properties, with their defaults, are {@code bench.streams=10,1000}, {@code bench.runs=5} and {@code
 * bench.version=2.15.4}. The streams have three replicas and one consumer each.
 */
public final class RestartBench {
    private static final int FIRST_PORT = 30_300;
    private static final String LOG = "apply.log";
    private static final Pattern READING = Pattern.compile("reading what is served took (\\d+) ms");

    private record Run(long checkMillis, long totalMillis) {
        double addedPercent() {
            return 100.0 * checkMillis / (totalMillis - checkMillis);
        }
    }

    private RestartBench() {}

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(5));
        for (String size : System.getProperty("bench.streams", "10,1000").split(",", -1)) {
            Path home = Files.createTempDirectory("stretchc-restart-bench").toRealPath();
            var runs = new ArrayList<Run>();
            try (var cluster = new EditedCluster(home, System.getProperty("bench.version", "2.15.4"), FIRST_PORT)) {
                for (int number = EditedCluster.STREAMS.size(); number < Integer.parseInt(size); number++) {
                    cluster.createStream("S" + number, "\"num_replicas\":3");
                    cluster.createConsumer("S" + number, "reader");
                }
                for (int run = 0; run < Integer.getInteger("bench.runs", 5); run++) {
                    runs.add(restart(cluster));
                }
            }
            runs.sort(Comparator.comparingDouble(Run::addedPercent));
            Run median = runs.get(runs.size() / 2);
            System.out.printf(
                    Locale.ROOT,
                    "%s streams: the check takes %d of %d ms, and adds %.1f%% (%.1f%% to %.1f%%)%n",
                    size,
                    median.checkMillis(),
                    median.totalMillis(),
                    median.addedPercent(),
                    runs.get(0).addedPercent(),
                    runs.get(runs.size() - 1).addedPercent());
            try (Stream<Path> files = Files.walk(home)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        }
    }

    private static Run restart(EditedCluster cluster) throws IOException, InterruptedException {
        cluster.plan("--restart");
        // Only the end of a command's output is kept in memory.
        Process apply = cluster.start(Main.class, cluster.applyArguments("--verbose"), LOG);
        assertThat(apply.waitFor()).as("see %s", cluster.file(LOG)).isZero();
        long checkMillis = READING.matcher(Files.readString(cluster.file(LOG)))
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .sum();
        try (InputStream in = Files.newInputStream(cluster.file(Operator.PLAN + ".journal.jsonl"))) {
            var journal = (JournalCodec.Reading.Good) new JournalCodec().read(in);
            return new Run(
                    checkMillis,
                    Progress.of(journal.entries())
                            .finished()
                            .map(Entry.Finished::millis)
                            .orElseThrow());
        }
    }
}
