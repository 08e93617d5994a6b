package io.stretchc.bench;

import static io.stretchc.real.MirroredPair.EAST;
import static io.stretchc.real.MirroredPair.WEST;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.PurgeOptions;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StreamState;
import io.stretchc.real.CommandRun;
import io.stretchc.real.MirroredPair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import org.awaitility.Awaitility;

/**
 * Compares a checkpoint of a bucket before and after its keys were overwritten so often that it has many deleted sequences.
 * Each checkpoint has one purged key to copy. The commands run in this process, as those of {@code checkpoint --every} do.
 *
 * <p>The properties, with their defaults, are {@code bench.keys=1000}, {@code bench.deleted=1000000}, {@code bench.runs=5},
 * {@code bench.version=2.15.4} and {@code bench.port=20900} (the first of 30).
 */
public final class CheckpointBench {
    private static final int KEYS = Integer.getInteger("bench.keys", 1000);
    private static final int DELETED = Integer.getInteger("bench.deleted", 1_000_000);
    private static final int RUNS = Integer.getInteger("bench.runs", 5);
    private static final int MAX_IN_FLIGHT = 2000;
    private static final String STREAM = "KV_HOT";

    private final MirroredPair pair;
    private final Connection east;
    private final Connection west;

    private CheckpointBench(MirroredPair pair) {
        this.pair = pair;
        this.east = pair.connect(EAST);
        this.west = pair.connect(WEST);
    }

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createTempDirectory("stretchc-checkpoint-bench").toRealPath();
        try (var pair = new MirroredPair(
                directory,
                System.getProperty("bench.version", "2.15.4"),
                3,
                Integer.getInteger("bench.port", 20_900),
                "- { kv: HOT, account: APP, replicas: 3 }")) {
            pair.deploy();
            var bench = new CheckpointBench(pair);
            bench.put(KEYS, index -> index);
            bench.measure(); // Warms up the JVM.
            double without = bench.measure();
            // The first key stays, so that the overwritten values are gaps and not a later start.
            bench.put(DELETED, index -> 1 + index % (KEYS - 1));
            double with = bench.measure();
            System.out.printf(
                    Locale.ROOT,
                    "%d keys, medians of %d checkpoints: %.2f s without and %.2f s with %d deleted sequences, ratio %.1f%n",
                    KEYS,
                    RUNS,
                    without,
                    with,
                    DELETED,
                    with / without);
        }
        Directories.deleteRecursively(directory); // A failure leaves the logs.
    }

    private void put(int count, IntUnaryOperator key) throws Exception {
        JetStream jetStream = east.jetStream();
        var inFlight = new ArrayDeque<CompletableFuture<PublishAck>>();
        for (int index = 0; index < count; index++) {
            inFlight.add(jetStream.publishAsync("$KV.HOT.key" + key.applyAsInt(index), new byte[16]));
            if (inFlight.size() > MAX_IN_FLIGHT) {
                inFlight.remove().get();
            }
        }
        for (CompletableFuture<PublishAck> acknowledgement : inFlight) {
            acknowledgement.get();
        }
    }

    private double measure() throws Exception {
        var seconds = new ArrayList<Double>();
        for (int run = 0; run < RUNS; run++) {
            long revision = east.keyValue("HOT").put("purged", "value");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(5))
                    .until(() -> stateIn(west).getLastSequence() >= revision);
            east.jetStreamManagement().purgeStream(STREAM, PurgeOptions.subject("$KV.HOT.purged"));
            long start = System.nanoTime();
            CommandRun checkpoint = pair.run("checkpoint");
            seconds.add((System.nanoTime() - start) / 1e9);
            if (checkpoint.code() != 0 || stateIn(west).getMsgCount() != KEYS) {
                throw new IOException("The checkpoint has not copied the purge: " + checkpoint);
            }
        }
        return Medians.of(seconds, each -> each);
    }

    private static StreamState stateIn(Connection site) throws Exception {
        return site.jetStreamManagement().getStreamInfo(STREAM).getStreamState();
    }
}
