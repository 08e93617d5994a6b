package io.stretchc.bench;

import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.stretchc.real.Binaries;
import io.stretchc.real.TestProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
    private static final String PASSWORD = "benchmark";
    private static final int SERVERS_PER_SITE = 3;
    private static final int ROUTE_PORT_OFFSET = 6;
    private static final int LEAF_PORT_OFFSET = 12;

    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: BENCH
              server_version: %s
              mirroring: { primary: east, authorization: { user: link, password: { env: BENCH_PASSWORD } } }
            defaults: { listen: 127.0.0.1, host: 127.0.0.1, store_dir: "./{server}" }
            lifecycle: { kind: process }
            sites:
              - { name: east, servers: [%s] }
              - { name: west, servers: [%s] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: BENCH_PASSWORD } }] }
              - { name: APP, users: [{ user: app, password: { env: BENCH_PASSWORD } }] }
            streams:
            """;

    private static final String PLAN = """
            "$STRETCHC" plan topology.yaml -o plan.yaml >plan.txt
            """;

    private static final String APPLY = """
            "$STRETCHC" apply plan.yaml --approve "$(sed -n 's/^id: "sha256:\\(.*\\)"/\\1/p' plan.yaml)"
            """;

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

    private final Path directory;
    private final List<String> streams;

    private SwitchoverBench(Path directory, int streamCount) {
        this.directory = directory;
        this.streams = IntStream.range(0, streamCount).mapToObj(i -> "s" + i).toList();
    }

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
            try {
                pairs.add(new SwitchoverBench(directory, streams).measurePair());
            } finally {
                TestProcesses.killAllUnder(directory);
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

    private Pair measurePair() throws IOException, InterruptedException {
        String topology = TOPOLOGY.formatted(VERSION, servers("east", 0), servers("west", SERVERS_PER_SITE))
                + streams.stream()
                        .map("  - { name: %s, account: APP, replicas: 3, consumers: [{ name: worker }] }\n"::formatted)
                        .collect(Collectors.joining());
        Files.writeString(directory.resolve("topology.yaml"), topology);
        run("deploy", "\"$STRETCHC\" compile topology.yaml\n" + PLAN + APPLY);
        Files.writeString(directory.resolve("topology.yaml"), topology.replace("primary: east", "primary: west"));
        run("plan", PLAN);

        Connection east = connect(0);
        Connection west = connect(SERVERS_PER_SITE);
        try {
            return new Pair(measure("stretchc", APPLY, east, west), measure("script", SCRIPT, west, east));
        } finally {
            east.close();
            west.close();
        }
    }

    private PauseProbe.Pause measure(String name, String script, Connection from, Connection to)
            throws IOException, InterruptedException {
        try (var probe = new PauseProbe(from, to, streams)) {
            run(name, script);
            return probe.awaitPause();
        }
    }

    private static String servers(String site, int firstIndex) {
        return IntStream.range(firstIndex, firstIndex + SERVERS_PER_SITE)
                .map(index -> FIRST_PORT + index)
                .mapToObj(port -> "{ name: %s_%d, ports: { client: %d, cluster: %d, leaf: %d } }"
                        .formatted(site, port, port, port + ROUTE_PORT_OFFSET, port + LEAF_PORT_OFFSET))
                .collect(Collectors.joining(", "));
    }

    private static String url(int index) {
        return "nats://127.0.0.1:" + (FIRST_PORT + index);
    }

    private static Connection connect(int index) throws IOException, InterruptedException {
        return Nats.connect(
                Options.builder().server(url(index)).userInfo("app", PASSWORD).build());
    }

    private void run(String name, String script) throws IOException, InterruptedException {
        Path log = directory.resolve(name + ".log");
        var builder = new ProcessBuilder("sh", "-e", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(variable -> variable.startsWith("NATS_"));
        environment.put("PATH", Binaries.of(VERSION).getParent() + File.pathSeparator + environment.get("PATH"));
        environment.put("STRETCHC_STATE", directory.resolve("state").toString());
        environment.put("STRETCHC", LAUNCHER.toString());
        environment.put("EAST", url(0));
        environment.put("WEST", url(SERVERS_PER_SITE));
        environment.put("STREAMS", String.join(" ", streams));
        environment.put("BENCH_PASSWORD", PASSWORD);
        Process process = builder.start();
        process.getOutputStream().close();
        if (process.waitFor() != 0) {
            throw new IOException("A command has failed. See " + log);
        }
    }
}
