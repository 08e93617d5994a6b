package io.stretchc.bench;

import io.stretchc.Topologies;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Measures commands as complete processes, relative to a hello-world program on the same Java. */
public final class Benchmark {
    private static final List<Integer> SERVERS = List.of(250, 500, 1000);

    private static final List<Integer> STREAMS = List.of(1000, 5000, 10_000);

    private final Path work;

    private Benchmark(Path work) {
        this.work = work;
    }

    /** Runs all measurements; takes some minutes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory("stretchc-bench");
        try {
            new Benchmark(work).run();
        } finally {
            Directories.deleteRecursively(work);
        }
    }

    private void run() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        printLine("Java %s, %d processors; medians of whole processes", System.getProperty("java.version"), cores());
        printLine("%-34s %9s %9s %9s %12s", "", "wall s", "peak MB", "x hello", "ns per byte");
        List<String> hello = List.of(java, "-cp", "target/test-classes", "io.stretchc.bench.Hello");
        Measured base = Measured.of(hello, 11, () -> {});
        printRow("hello-world JVM", base, base, 0);
        printRow("explain QM102", Measured.of(List.of("./stretchc", "explain", "QM102"), 7, () -> {}), base, 0);
        String stretch = "topologies/stretch.yaml";
        printRow(
                "validate stretch.yaml", Measured.of(List.of("./stretchc", "validate", stretch), 7, () -> {}), base, 0);
        Path out = work.resolve("out");
        List<String> compile = List.of("./stretchc", "compile", stretch, "--out", out.toString());
        printRow("compile stretch.yaml", Measured.of(compile, 11, () -> Directories.deleteRecursively(out)), base, 0);
        for (int servers : SERVERS) {
            measureCompilation(servers, base, out);
        }
        for (int streams : STREAMS) {
            measureObservation(java, streams, base);
        }
        for (int streams : STREAMS) {
            measureFailoverPlan(streams, base);
        }
        for (int streams : STREAMS) {
            measureTopologyChange(streams, base);
        }
    }

    /** Measures an observation with the launcher's flags and a heap of 512 MB. */
    private static void measureObservation(String java, int streams, Measured base)
            throws IOException, InterruptedException {
        List<String> command = List.of(
                java,
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                "target/test-classes" + File.pathSeparator + "target/stretchc.jar",
                "io.stretchc.bench.ManyObserved",
                Integer.toString(streams));
        Measured measured = Measured.of(command, 3, () -> {});
        printLine(
                "%-34s %9.3f %9d %9.1f %12s",
                String.format(Locale.ROOT, "observe %,d streams, 512 MB heap", streams),
                measured.wall().toNanos() / 1e9,
                measured.peakKilobytes() / 1024,
                measured.times(base),
                String.format(Locale.ROOT, "%.0f us each", measured.wall().toNanos() / 1e3 / streams));
    }

    /** Measures planning a failover from a snapshot, including the simulation and writing the file. */
    private void measureFailoverPlan(int streams, Measured base) throws IOException, InterruptedException {
        Path topology = Files.writeString(work.resolve("stretch.yaml"), Topologies.STRETCH);
        Path snapshot = work.resolve("lost.json");
        ManyPlanned.writeAfterSiteLoss(streams, snapshot);
        measurePerStream(
                "plan for %,d streams",
                streams,
                base,
                "plan",
                "recover",
                "--lost",
                "us",
                topology.toString(),
                "--snapshot",
                snapshot.toString(),
                "-o",
                work.resolve("plan.yaml").toString());
    }

    /** Measures simulate, diff and plan for 50 servers in ten sites, of which one server is replaced. */
    private void measureTopologyChange(int streams, Measured base) throws IOException, InterruptedException {
        String before = LargeTopology.of(50);
        String old = Files.writeString(work.resolve("old.yaml"), before).toString();
        String changed = Files.writeString(
                        work.resolve("new.yaml"), before.replace("s0_0, host: n0.", "s0_9, host: n9."))
                .toString();
        Path snapshot = work.resolve("healthy.json");
        ManyPlanned.writeHealthy(before, streams, snapshot);
        String seen = snapshot.toString();
        measurePerStream(
                "simulate 3 losses, %,d streams",
                streams, base, "simulate", old, "--snapshot", seen, "--failures", "3");
        String stopping = Files.writeString(work.resolve("stopping.yaml"), LargeTopology.stopping(streams))
                .toString();
        measurePerStream("simulate, all stop, %,d streams", streams, base, "simulate", stopping, "--failures", "3");
        measurePerStream("diff, %,d streams", streams, base, "diff", old, changed, "--snapshot", seen);
        measurePerStream(
                "plan converge, %,d streams",
                streams,
                base,
                "plan",
                "converge",
                changed,
                "--from",
                old,
                "--snapshot",
                seen,
                "-o",
                work.resolve("plan.yaml").toString());
    }

    private static void measurePerStream(String what, int streams, Measured base, String... words)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "STRETCHC_JAVA_OPTS=-Xmx512m", "./stretchc"));
        command.addAll(List.of(words));
        Measured measured = Measured.of(command, 3, () -> {});
        printLine(
                "%-34s %9.3f %9d %9.1f %12s",
                String.format(Locale.ROOT, what, streams),
                measured.wall().toNanos() / 1e9,
                measured.peakKilobytes() / 1024,
                measured.times(base),
                String.format(Locale.ROOT, "%.0f us each", measured.wall().toNanos() / 1e3 / streams));
    }

    private void measureCompilation(int servers, Measured base, Path out) throws IOException, InterruptedException {
        Path topology = Files.writeString(work.resolve("big.yaml"), LargeTopology.of(servers));
        List<String> compile = List.of("./stretchc", "compile", topology.toString(), "--out", out.toString());
        Measured measured = Measured.of(compile, 3, () -> Directories.deleteRecursively(out));
        long bytes = bytes(out);
        printRow(String.format(Locale.ROOT, "compile %,d servers in 10 sites", servers), measured, base, bytes);
        List<String> imported =
                List.of("env", "STRETCHC_JAVA_OPTS=-Xmx512m", "./stretchc", "import", out.toString(), "-o", "-");
        printRow("import them again, 512 MB heap", Measured.of(imported, 3, () -> {}), base, bytes);
    }

    private static void printRow(String work, Measured m, Measured base, long bytes) {
        String perByte = bytes == 0
                ? ""
                : String.format(Locale.ROOT, "%.1f", (double) m.wall().toNanos() / bytes);
        printLine(
                "%-34s %9.3f %9d %9.1f %12s%s",
                work,
                m.wall().toNanos() / 1e9,
                m.peakKilobytes() / 1024,
                m.times(base),
                perByte,
                bytes == 0 ? "" : String.format(Locale.ROOT, "  (%.1f MB)", bytes / 1e6));
    }

    private static int cores() {
        return Runtime.getRuntime().availableProcessors();
    }

    private static long bytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            long sum = 0;
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sum += Files.size(file);
            }
            return sum;
        }
    }

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    private static void printLine(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }
}
