package io.stretchc.platform.system;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** An input stream that throws when more than a limit is read. Several streams can share one limit. */
public final class BoundedInput extends FilterInputStream {
    private final Supplier<IOException> limitException;
    private final AtomicLong remainingBytes;

    public BoundedInput(InputStream in, long limit, Supplier<IOException> limitException) {
        this(in, new AtomicLong(limit), limitException);
    }

    /**
     * Creates a stream that counts against a shared limit.
     *
     * @param remainingBytes the bytes that all streams together may still read
     */
    public BoundedInput(InputStream in, AtomicLong remainingBytes, Supplier<IOException> limitException) {
        super(in);
        this.limitException = limitException;
        this.remainingBytes = remainingBytes;
    }

    /** Returns whether the input is larger than the limit. */
    public boolean isExceeded() {
        return remainingBytes.get() < 0;
    }

    @Override
    public int read() throws IOException {
        int value = super.read();
        count(value < 0 ? 0 : 1);
        return value;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int bytesRead = super.read(bytes, offset, length);
        count(Math.max(0, bytesRead));
        return bytesRead;
    }

    private void count(int bytesRead) throws IOException {
        if (remainingBytes.addAndGet(-bytesRead) < 0) {
            throw limitException.get();
        }
    }
}
