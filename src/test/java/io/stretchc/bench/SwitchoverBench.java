package io.stretchc.bench;

import io.nats.client.Connection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares the pause of writes in a switchover of mirrored clusters: stretchc against a script of {@code nats} commands.
 * For each pair, stretchc deploys fresh clusters and switches over, and the script switches back. The CLI is {@code
 * $STRETCHC_NATS_CLI}, or else {@code nats}.
 *
 * <p>The properties, with their defaults, are {@code bench.streams=100}, {@code bench.pairs=3}, {@code
 * bench.version=2.15.4}, {@code bench.port=20900} (the first of 20) and {@code bench.launcher=stretchc}.
 */
public final class SwitchoverBench {
    private static final String VERSION = System.getProperty("bench.version", "2.15.4");
    private static final int FIRST_PORT = Integer.getInteger("bench.port", 20_900);
    private static final Path LAUNCHER =
            Path.of(System.getProperty("bench.launcher", "stretchc")).toAbsolutePath();

    /**
     * The manual procedure at its fastest, 32 streams at a time. Each stream is promoted as soon as its own mirror has caught
     * up. The script records no roles, can undo nothing, and leaves deduplication and the former primary as they are.
     */
    private static final String SCRIPT = """
            export NATS_USER=app NATS_PASSWORD=$BENCH_PASSWORD NATS=${STRETCHC_NATS_CLI:-nats}
            "$NATS" --no-context -s "$EAST" stream rm -f stretchc_guard_east
            echo "$STREAMS" | xargs -n 1 -P 32 sh -c '
              set -e
              old() { "$NATS" --no-context -s "$WEST" "$@"; }
              new() { "$NATS" --no-context -s "$EAST" "$@"; }
              last() { $1 request --raw "\\$JS.API.STREAM.INFO.$0" "" | sed -n "s/.*\\"last_seq\\":\\([0-9]*\\).*/\\1/p"; }
              old stream edit -f --subjects "parked.$0" "$0" >/dev/null
              old consumer pause -f "$0" worker 24h >/dev/null
              end=$(last old)
              until [ "$(last new)" = "$end" ]; do :; done
              floor=$(old request --raw "\\$JS.API.CONSUMER.INFO.$0.worker" "" |
                sed -n "s/.*\\"ack_floor\\":{[^}]*\\"stream_seq\\":\\([0-9]*\\).*/\\1/p")
              new request --raw "\\$JS.API.CONSUMER.RESET.$0.worker" "{\\"seq\\":$((floor + 1))}" >/dev/null
              new stream edit -f --no-mirror --subjects "$0" "$0" >/dev/null
              new consumer resume -f "$0" worker >/dev/null'
            """;

    private SwitchoverBench() {}

    private record Pair(PauseProbe.Pause stretchc, PauseProbe.Pause script) {
        double ratio() {
            return stretchc.overallSeconds() / script.overallSeconds();
        }
    }

    /** Prints each pair, and the medians. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int streams = Integer.getInteger("bench.streams", 100);
        var pairs = new ArrayList<Pair>();
        for (int number = 1; number <= Integer.getInteger("bench.pairs", 3); number++) {
            Path directory =
                    Files.createTempDirectory("stretchc-switchover-bench").toRealPath();
            try (var sites = new MirroredSites(directory, LAUNCHER, FIRST_PORT, streams, VERSION)) {
                pairs.add(measurePair(sites));
            }
            Directories.deleteRecursively(directory); // A failure leaves the logs.
            report("pair " + number, pairs.subList(number - 1, number));
        }
        report(streams + " streams, medians of " + pairs.size() + " pairs", pairs);
    }

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    private static void report(String title, List<Pair> pairs) {
        System.out.printf(
                Locale.ROOT,
                "%s: until every stream accepts writes again, stretchc %.1f s, script %.1f s, ratio %.2f;"
                        + " longest pause of one stream, stretchc %.1f s, script %.1f s%n",
                title,
                Medians.of(pairs, pair -> pair.stretchc().overallSeconds()),
                Medians.of(pairs, pair -> pair.script().overallSeconds()),
                Medians.of(pairs, Pair::ratio),
                Medians.of(pairs, pair -> pair.stretchc().longestSeconds()),
                Medians.of(pairs, pair -> pair.script().longestSeconds()));
    }

    private static Pair measurePair(MirroredSites sites) throws IOException, InterruptedException {
        sites.deploy();
        sites.planSwitchover();
        Connection east = sites.connectToEast("app");
        Connection west = sites.connect("app");
        return new Pair(
                measure(sites, "stretchc", MirroredSites.APPLY, east, west),
                measure(sites, "script", SCRIPT, west, east));
    }

    private static PauseProbe.Pause measure(
            MirroredSites sites, String name, String script, Connection from, Connection to)
            throws IOException, InterruptedException {
        try (var probe = new PauseProbe(from, to, sites.streams())) {
            sites.runScript(name, script);
            return probe.awaitPause();
        }
    }
}
