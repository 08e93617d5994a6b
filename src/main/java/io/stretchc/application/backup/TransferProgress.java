package io.stretchc.application.backup;

import io.stretchc.application.session.Console;
import io.stretchc.render.ByteSizes;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** Shows the progress of a transfer on the console. Thread-safe. */
final class TransferProgress {
    private static final int BAR_WIDTH = 24;

    private final Console console;
    private final String activity;
    private final long totalBytes;
    private final AtomicLong transferredBytes = new AtomicLong();
    private final long startNanos;

    /**
     * Starts showing the progress.
     *
     * @param totalBytes the expected size; may be 0
     */
    TransferProgress(Console console, String activity, long totalBytes) {
        this.console = console;
        this.startNanos = console.clock().nanos();
        this.activity = activity;
        this.totalBytes = totalBytes;
        console.showActivity(this::currentLine);
    }

    void addBytes(long bytes) {
        transferredBytes.addAndGet(bytes);
    }

    private String currentLine() {
        long transferred = transferredBytes.get();
        String line =
                formatLine(activity, transferred, totalBytes, console.clock().nanos() - startNanos);
        if (!console.terminal().err()) {
            return line;
        }
        int filledWidth = totalBytes <= 0 ? 0 : (int) Math.min(BAR_WIDTH, BAR_WIDTH * transferred / totalBytes);
        return "#".repeat(filledWidth) + ".".repeat(BAR_WIDTH - filledWidth) + " " + line;
    }

    static String formatLine(String activity, long transferred, long totalBytes, long elapsedNanos) {
        double bytesPerSecond = transferred / Math.max(1e-3, elapsedNanos / 1e9);
        String line = activity + ": " + ByteSizes.format(transferred) + " of "
                + ByteSizes.format(Math.max(transferred, totalBytes)) + ", " + ByteSizes.format((long) bytesPerSecond)
                + "/s";
        if (totalBytes <= 0 || bytesPerSecond <= 0) {
            return line;
        }
        long remaining = Math.max(0, totalBytes - transferred);
        return line + String.format(Locale.ROOT, ", about %.0f s left", Math.ceil(remaining / bytesPerSecond));
    }
}
