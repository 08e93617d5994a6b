package io.stretchc.backups.store;

import io.stretchc.backups.archive.ArchiveContents;
import io.stretchc.backups.archive.StreamArchive;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * An archive that is being received. One thread writes it to its file; another hashes it and reads it to its end, as
 * the server that restores it will, and is at most a few pieces behind. Its findings and its SHA-256 are about the
 * bytes that arrived. The size and CRC-32C, which are read back once the file is on disk, prove that the file holds
 * these bytes. Damage that the disk does later is found by the SHA-256, which is checked before each use of a backup.
 */
final class IncomingArchive implements Transfer.Sink, AutoCloseable {
    private final Path path;
    private final FileChannel channel;
    private final PipedOutputStream pipe = new PipedOutputStream();
    private final FutureTask<Verification> verification;
    private long size;

    /**
     * Begins to receive an archive.
     *
     * @param path a file that does not exist yet
     * @param maxLagBytes number of bytes that reading may be behind
     * @param progress receives the number of unpacked bytes that were read
     */
    IncomingArchive(Path path, int maxLagBytes, LongConsumer progress) throws IOException {
        this.path = path;
        this.channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        var in = new PipedInputStream(pipe, maxLagBytes);
        this.verification = new FutureTask<>(() -> verify(in, progress));
        Threads.start("read archive", verification);
    }

    /** The content that arrived and is on disk. */
    record Received(ArchiveContents contents, long bytes, String sha256) {}

    /** The result of reading the pieces. */
    private record Verification(ArchiveContents contents, String sha256, long crc) {}

    @Override
    public void more(byte[] chunk) throws IOException {
        Channels.newOutputStream(channel).write(chunk);
        size += chunk.length;
        pipe.write(chunk);
        pipe.flush();
    }

    /** Ends the archive: the file is on disk, holds the bytes that arrived, and is a complete archive. */
    Received finish() throws IOException {
        pipe.close();
        channel.force(true);
        Verification verified = Threads.result(verification, IOException.class, InterruptedIOException::new);
        if (checksumOnDisk() != verified.crc()) {
            throw new IOException("the file does not hold the bytes that were written to it");
        }
        return new Received(verified.contents(), size, verified.sha256());
    }

    @Override
    public void close() throws IOException {
        pipe.close();
        channel.close();
    }

    /** Reads pieces until they end, even if they are damaged, so that the receiving thread never waits. */
    private static Verification verify(InputStream chunks, LongConsumer progress) throws IOException {
        var crc = new CRC32C();
        MessageDigest digest = Sha256.begin();
        var in = new DigestInputStream(new CheckedInputStream(chunks, crc), digest);
        ArchiveContents contents;
        try {
            contents = StreamArchive.check(in, progress);
        } finally {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return new Verification(contents, Sha256.hex(digest), crc.getValue());
    }

    private long checksumOnDisk() throws IOException {
        var crc = new CRC32C();
        try (var file = new CheckedInputStream(Files.newInputStream(path), crc)) {
            return file.transferTo(OutputStream.nullOutputStream()) == size ? crc.getValue() : -1;
        }
    }
}
