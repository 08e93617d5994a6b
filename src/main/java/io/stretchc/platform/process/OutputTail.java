package io.stretchc.platform.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Keeps the last part of a program's output. It never waits for the end of the stream, because a descendant that outlives
 * the program may hold that open. Once the program has exited, one more read gets all that it wrote.
 */
final class OutputTail {
    private final InputStream stream;
    private final int maxBytes;
    private byte[] bytes = new byte[0];

    OutputTail(InputStream stream, int maxBytes) {
        this.stream = stream;
        this.maxBytes = maxBytes;
    }

    /** Reads what has been written so far, and returns the number of bytes. */
    int readAvailable() throws IOException {
        byte[] added = stream.readNBytes(stream.available());
        if (added.length > 0) {
            byte[] all = Arrays.copyOf(bytes, bytes.length + added.length);
            System.arraycopy(added, 0, all, bytes.length, added.length);
            bytes = all.length > maxBytes ? Arrays.copyOfRange(all, all.length - maxBytes, all.length) : all;
        }
        return added.length;
    }

    String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
