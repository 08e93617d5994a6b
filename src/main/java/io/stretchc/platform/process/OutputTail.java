package io.stretchc.platform.process;

import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/** Reads a program's output to its end, so that the program never blocks, and keeps the last part. */
final class OutputTail {
    private final int maxBytes;
    private final Thread reader;
    private byte[] bytes = new byte[0];

    OutputTail(InputStream stream, int maxBytes) {
        this.maxBytes = maxBytes;
        reader = Threads.start("process-output", () -> read(stream));
    }

    private void read(InputStream stream) {
        byte[] buffer = new byte[8192];
        try (stream) {
            int length = stream.read(buffer);
            while (length >= 0) {
                append(buffer, length);
                length = stream.read(buffer);
            }
        } catch (IOException e) {
            // the program was killed: its output up to then is kept
        }
    }

    private synchronized void append(byte[] buffer, int length) {
        int kept = Math.min(bytes.length, maxBytes - length);
        byte[] next = Arrays.copyOfRange(bytes, bytes.length - kept, bytes.length + length);
        System.arraycopy(buffer, 0, next, kept, length);
        bytes = next;
    }

    /**
     * Returns the output once the stream has ended. A descendant that outlives the program may hold the stream open, so
     * after the timeout this returns what has been read so far.
     */
    String text(Duration timeout) throws InterruptedException {
        reader.join(timeout.toMillis());
        synchronized (this) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
