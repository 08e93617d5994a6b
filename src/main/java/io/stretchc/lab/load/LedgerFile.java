package io.stretchc.lab.load;

import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerSink;
import io.stretchc.platform.system.OwnerOnly;
import java.io.BufferedWriter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes a ledger to a file that only its owner can read. Output is buffered: the load flushes it every second, and
 * {@link #close} forces it to disk. If the disk is full, the load continues, and {@link #close} reports the error.
 */
public final class LedgerFile implements LedgerSink, AutoCloseable {
    private final Path file;

    /** Not a channel, which would close when the end of the load interrupts a thread that is writing. */
    private final FileOutputStream stream;

    private final PrintWriter out;
    private final LedgerCodec codec = new LedgerCodec();

    private LedgerFile(Path file, FileOutputStream stream) {
        this.file = file;
        this.stream = stream;
        this.out = new PrintWriter(new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), 1 << 16));
    }

    /** Creates the file, which must not exist yet: a ledger describes one run. */
    public static LedgerFile create(Path file) throws IOException {
        Files.createFile(file, OwnerOnly.file());
        return new LedgerFile(file, new FileOutputStream(file.toFile()));
    }

    @Override
    public synchronized void begin(LedgerHeader header) {
        out.print(codec.line(header) + "\n");
    }

    @Override
    public void add(LedgerEntry entry) {
        String line = codec.line(entry) + "\n";
        synchronized (this) {
            out.print(line);
        }
    }

    /** Passes the buffered lines to the operating system. */
    public synchronized void flush() {
        out.flush();
    }

    /** Deletes the file if nothing was written to it, as after a load that could not start. */
    public synchronized void deleteIfEmpty() throws IOException {
        flush();
        if (Files.size(file) == 0) {
            Files.delete(file);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try (stream) {
            if (out.checkError()) {
                throw new IOException("the write was incomplete");
            }
            stream.getFD().sync();
        }
    }
}
