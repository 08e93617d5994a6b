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

    /** Later commands read what earlier ones write. The snapshots leave some health checks unknown, which is exit code 3. */
    private static final List<String> COMMANDS = List.of(
            "validate old.yaml",
            "compile old.yaml --out out",
            "diff old.yaml new.yaml",
            "plan new.yaml --from old.yaml --snapshot healthy.json -o change.yaml",
            "plan old.yaml --lost s0 --snapshot lost.json -o failover.yaml",
            "show failover.yaml --format markdown",
            "status old.yaml --snapshot healthy.json",
            "verify old.yaml --snapshot healthy.json",
            "drift new.yaml --snapshot healthy.json");

    private enum Design {
        STRETCHED,
        SUPER_CLUSTER
    }

    /** The numbers of things in a topology that has three servers in each site. */
    private record Shape(Design design, int sites, int placements, int accounts, int streams) {
        /** Returns the topology, in which every tenth stream has this {@code max_age}. */
        String toYaml(String maxAge) {
            var text = new StringBuilder("""
                    format: 1
                    cluster: { name: BIG, server_version: 2.15.4 }
                    defaults: { store_dir: /data }
                    sites:
                    """);
            for (int site = 0; site < sites; site++) {
                text.append("  - name: s%d\n".formatted(site));
                if (design == Design.SUPER_CLUSTER) {
                    text.append("    cluster: C%d\n".formatted(site));
                }
                text.append("    servers:\n");
                for (int i = 0; i < 3; i++) {
                    text.append("      - { name: s%d_%d, host: h%d.s%d.example, tags: [\"ha:%d\"] }\n"
                            .formatted(site, i, i, site, i));
                }
            }
            text.append("placements:\n");
            for (int i = 0; i < placements; i++) {
                text.append(
                        design == Design.SUPER_CLUSTER
                                ? "  - { name: p%d, cluster: C%d }\n".formatted(i, i % sites)
                                : "  - { name: p%d, tags: [\"ha:%d\"] }\n".formatted(i, i % 3));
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

    /** Runs all measurements; takes about 20 minutes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        compare("clusters", 10, count -> new Shape(Design.SUPER_CLUSTER, count, count, 1, 100));
        compare("sites", 10, count -> new Shape(Design.STRETCHED, count, 3, 1, 100));
        compare("placements", 100, count -> new Shape(Design.STRETCHED, 3, count, 1, count));
        compare("accounts", 1000, count -> new Shape(Design.STRETCHED, 3, 3, count, count));
        compare("streams", 3000, count -> new Shape(Design.STRETCHED, 3, 3, 1, count));
    }

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    private static void compare(String things, int count, IntFunction<Shape> shape)
            throws IOException, InterruptedException {
        System.out.printf(Locale.ROOT, "From %,d to %,d %s%n", count, FACTOR * count, things);
        Path work = Files.createTempDirectory("stretchc-bench");
        try {
            Path smallInputs = Files.createDirectory(work.resolve("small"));
            Path largeInputs = Files.createDirectory(work.resolve("large"));
            writeInputs(shape.apply(count), smallInputs);
            writeInputs(shape.apply(FACTOR * count), largeInputs);
            for (String command : COMMANDS) {
                Measured small = measure(command, smallInputs);
                Measured large = measure(command, largeInputs);
                System.out.printf(
                        Locale.ROOT,
                        "  %-70s %5.1f s to %5.1f s (x %4.1f), %4d MB to %4d MB%n",
                        command,
                        small.wall().toMillis() / 1e3,
                        large.wall().toMillis() / 1e3,
                        large.times(small),
                        small.peakKilobytes() / 1024,
                        large.peakKilobytes() / 1024);
            }
        } finally {
            Directories.deleteRecursively(work);
        }
    }

    private static Measured measure(String command, Path inputs) throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(Path.of("stretchc").toAbsolutePath().toString()));
        words.addAll(List.of(command.split(" ")));
        return Measured.once(words, inputs, Set.of(0, 3));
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
