package io.stretchc.cli;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Standard output that remembers write errors. A {@code PrintWriter} does not report a full disk, so a pipeline would
 * take a truncated result for a complete one. A reader that closes the pipe, as {@code head} does, is no error.
 */
final class ResultStream extends FilterOutputStream {
    private boolean failed;

    ResultStream(OutputStream out) {
        super(out);
    }

    boolean hasFailed() {
        return failed;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            // Java reports EPIPE only through the operating system's message.
            failed |= !String.valueOf(e.getMessage()).contains("Broken pipe");
            throw e;
        }
    }
}
