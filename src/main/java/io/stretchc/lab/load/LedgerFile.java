package io.stretchc.lab.load;

import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerSink;
import io.stretchc.platform.system.OwnerOnly;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * Writes a ledger to a file that only its owner can read. Output is buffered: the load flushes it every second, and
 * {@link #close} forces it to disk. If the disk is full, the load continues, and {@link #close} reports the error.
 */
public final class LedgerFile implements LedgerSink, AutoCloseable {
    private final Path file;
    private final FileChannel channel;
    private final PrintWriter out;
    private final LedgerCodec codec = new LedgerCodec();

    private LedgerFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
        this.out = new PrintWriter(new BufferedWriter(Channels.newWriter(channel, StandardCharsets.UTF_8), 1 << 16));
    }

    /** Creates the file, which must not exist yet: a ledger describes one run. */
    public static LedgerFile create(Path file) throws IOException {
        return new LedgerFile(
                file,
                FileChannel.open(
                        file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OwnerOnly.file()));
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
        if (channel.size() == 0) {
            Files.delete(file);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        flush();
        try (channel) {
            channel.force(/* metaData= */ true);
        }
        if (out.checkError()) {
            throw new IOException("the write was incomplete");
        }
    }
}
