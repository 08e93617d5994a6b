package io.stretchc.application.backup;

import io.stretchc.application.session.Console;
import io.stretchc.render.BackupView;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** How far a transfer is; the console shows it while it lasts. Used by several threads. */
final class TransferProgress {
    private static final int BAR_WIDTH = 24;

    private final Console console;
    private final String activity;
    private final long totalBytes;
    private final AtomicLong transferredBytes = new AtomicLong();
    private final long startNanos;

    /**
     * Begins a transfer.
     *
     * @param totalBytes the number of bytes that are expected; 0 when there are none
     */
    TransferProgress(Console console, String activity, long totalBytes) {
        this.console = console;
        this.startNanos = console.clock().nanos();
        this.activity = activity;
        this.totalBytes = totalBytes;
        console.waits(this::currentLine);
    }

    void addBytes(long bytes) {
        transferredBytes.addAndGet(bytes);
    }

    private String currentLine() {
        long transferred = transferredBytes.get();
        int filledWidth = totalBytes <= 0 ? 0 : (int) Math.min(BAR_WIDTH, BAR_WIDTH * transferred / totalBytes);
        return (console.terminal().err() ? "#".repeat(filledWidth) + ".".repeat(BAR_WIDTH - filledWidth) + " " : "")
                + formatLine(activity, transferred, totalBytes, console.clock().nanos() - startNanos);
    }

    /** The text of the progress line. */
    static String formatLine(String activity, long transferred, long totalBytes, long elapsedNanos) {
        double bytesPerSecond = transferred / Math.max(1e-3, elapsedNanos / 1e9);
        long remaining = Math.max(0, totalBytes - transferred);
        String eta = totalBytes <= 0 || bytesPerSecond <= 0
                ? ""
                : String.format(Locale.ROOT, ", about %.0f s left", Math.ceil(remaining / bytesPerSecond));
        return activity + ": " + BackupView.size(transferred) + " of "
                + BackupView.size(Math.max(transferred, totalBytes)) + ", " + BackupView.size((long) bytesPerSecond)
                + "/s" + eta;
    }
}
