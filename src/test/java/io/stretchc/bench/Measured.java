package io.stretchc.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The cost of a command as a complete process: the median of several runs.
 *
 * @param peakKilobytes the peak resident memory
 */
record Measured(Duration wall, long peakKilobytes) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    /** A command that takes this long is measured once, since warm caches make little difference to it. */
    private static final Duration SINGLE_RUN_THRESHOLD = Duration.ofSeconds(5);

    /** Restores the starting state before each run. */
    interface Preparation {
        void prepare() throws IOException;
    }

    /** Runs a command once unmeasured and then several times; a long one only once, measured. */
    static Measured of(List<String> command, int runs, Preparation before) throws IOException, InterruptedException {
        before.prepare();
        Measured first = once(command);
        if (first.wall.compareTo(SINGLE_RUN_THRESHOLD) > 0) {
            return first;
        }
        var all = new ArrayList<Measured>();
        for (int i = 0; i < runs; i++) {
            before.prepare();
            all.add(once(command));
        }
        all.sort(Comparator.comparing(Measured::wall));
        return all.get(runs / 2);
    }

    double times(Measured other) {
        return (double) wall.toNanos() / other.wall.toNanos();
    }

    private static Measured once(List<String> command) throws IOException, InterruptedException {
        return once(command, Path.of("."), Set.of(0));
    }

    /** Runs a command once, which must end with one of the exit codes. */
    static Measured once(List<String> command, Path directory, Set<Integer> exitCodes)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        long peak = 0;
        while (!process.waitFor(10, TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, peakOf(process.pid()));
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                process.destroyForcibly();
                throw new IOException("took longer than " + TIMEOUT + ": " + command);
            }
        }
        var wall = Duration.ofNanos(System.nanoTime() - start);
        if (!exitCodes.contains(process.exitValue())) {
            throw new IOException("ended with " + process.exitValue() + ": " + command);
        }
        return new Measured(wall, peak);
    }

    /** The kernel's high-water mark, which only grows; 0 when the process is gone already. */
    private static long peakOf(long pid) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
                if (line.startsWith("VmHWM:")) {
                    return Long.parseLong(line.replaceAll("\\D", ""));
                }
            }
            return 0;
        } catch (IOException e) {
            return 0;
        }
    }
}
