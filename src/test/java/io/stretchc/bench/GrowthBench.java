package io.stretchc.bench;

import io.stretchc.Topologies;
import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Measures how the time and memory of each command grow when one part of its input becomes ten times as large. */
public final class GrowthBench {
    private static final int FACTOR = 10;
    private static final List<String> COMPILE = List.of("compile old.yaml --out out");

    /** Later commands read what earlier ones write. The snapshots leave some health checks unknown, which is exit code 3. */
    private static final List<String> EVERY_COMMAND = List.of(
            "validate old.yaml",
            "compile old.yaml --out out",
            "diff old.yaml new.yaml",
            "plan new.yaml --from old.yaml --snapshot healthy.json -o change.yaml",
            "plan old.yaml --lost s0 --snapshot lost.json -o failover.yaml",
            "show failover.yaml --format markdown",
            "status old.yaml --snapshot healthy.json",
            "verify old.yaml --snapshot healthy.json",
            "drift new.yaml --snapshot healthy.json");

    /** The numbers of things in a topology that has three servers in each site. */
    private record Shape(int sites, int placements, int accounts, int streams) {
        /** Returns the topology, in which every tenth stream has this {@code max_age}. */
        String toYaml(String maxAge) {
            var text = new StringBuilder("""
                    format: 1
                    cluster: { name: BIG, server_version: 2.15.4 }
                    defaults: { store_dir: /data }
                    sites:
                    """);
            for (int site = 0; site < sites; site++) {
                text.append("  - name: s%d\n    servers:\n".formatted(site));
                for (int i = 0; i < 3; i++) {
                    text.append("      - { name: s%d_%d, host: h%d.s%d.example, tags: [\"ha:%d\"] }\n"
                            .formatted(site, i, i, site, i));
                }
            }
            text.append("placements:\n");
            for (int i = 0; i < placements; i++) {
                text.append("  - { name: p%d, tags: [\"ha:%d\"] }\n".formatted(i, i % 3));
            }
            text.append("accounts:\n  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS } }] }\n");
            for (int i = 0; i < accounts; i++) {
                text.append("  - { name: A%d, users: [{ user: u%d, password: { env: P%d } }] }\n".formatted(i, i, i));
            }
            text.append("streams:\n");
            for (int i = 0; i < streams; i++) {
                text.append(
                        "  - { name: S%d, account: A%d, subjects: [s%d], replicas: 3, placement: p%d, max_age: %s }\n"
                                .formatted(i, i % accounts, i, i % placements, i % 10 == 0 ? maxAge : "1d"));
            }
            return text.toString();
        }
    }

    private GrowthBench() {}

    /** Runs all measurements; takes some minutes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        compare("streams", 3000, count -> new Shape(3, 3, 1, count), EVERY_COMMAND);
        compare("accounts", 1000, count -> new Shape(3, 3, count, count), COMPILE);
        compare("placements", 100, count -> new Shape(3, count, 1, 3 * count), COMPILE);
        compare("sites", 10, count -> new Shape(count, 3, 1, 100), COMPILE);
    }

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    private static void compare(String things, int count, IntFunction<Shape> shape, List<String> commands)
            throws IOException, InterruptedException {
        List<Measured> small = measure(shape.apply(count), commands);
        List<Measured> large = measure(shape.apply(FACTOR * count), commands);
        System.out.printf(Locale.ROOT, "From %,d to %,d %s%n", count, FACTOR * count, things);
        for (int i = 0; i < commands.size(); i++) {
            System.out.printf(
                    Locale.ROOT,
                    "  %-70s %5.1f s to %5.1f s (x %4.1f), %4d MB to %4d MB%n",
                    commands.get(i),
                    small.get(i).wall().toMillis() / 1e3,
                    large.get(i).wall().toMillis() / 1e3,
                    large.get(i).times(small.get(i)),
                    small.get(i).peakKilobytes() / 1024,
                    large.get(i).peakKilobytes() / 1024);
        }
    }

    private static List<Measured> measure(Shape shape, List<String> commands) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory("stretchc-bench");
        try {
            writeInputs(shape, work);
            var results = new ArrayList<Measured>();
            for (String command : commands) {
                var words = new ArrayList<>(
                        List.of(Path.of("stretchc").toAbsolutePath().toString()));
                words.addAll(List.of(command.split(" ")));
                results.add(Measured.once(words, work, Set.of(0, 3)));
            }
            return results;
        } finally {
            Directories.deleteRecursively(work);
        }
    }

    private static void writeInputs(Shape shape, Path work) throws IOException {
        String old = shape.toYaml("1d");
        Files.writeString(work.resolve("old.yaml"), old);
        Files.writeString(work.resolve("new.yaml"), shape.toYaml("2d"));
        ResolvedTopology topology = Topologies.resolve(old);
        writeSnapshot(topology, List.of(), work.resolve("healthy.json"));
        writeSnapshot(topology, List.of("s0_0", "s0_1", "s0_2"), work.resolve("lost.json"));
    }

    private static void writeSnapshot(ResolvedTopology topology, List<String> lost, Path file) throws IOException {
        ClusterSnapshot snapshot = SimulatedLoss.ofDeclaredCluster(
                topology,
                ServerVersion.parse("2.15.4").orElseThrow(),
                lost.stream().map(ServerName::new).collect(Collectors.toSet()));
        try (OutputStream out = Files.newOutputStream(file)) {
            new SnapshotCodec().write(snapshot, out);
        }
    }
}
