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
 * Receives an archive and verifies it at the same time. The calling thread writes the chunks to a file. A second
 * thread, at most a few chunks behind, hashes them and reads the archive as a restoring server would. At the end, the
 * file is read back and compared by size and CRC-32C with the bytes that arrived. Later damage on the disk is detected
 * by the SHA-256, which is checked before each use of a backup.
 */
final class IncomingArchive implements Transfer.Sink, AutoCloseable {
    private final Path path;
    private final FileChannel channel;
    private final PipedOutputStream pipe = new PipedOutputStream();
    private final FutureTask<Verification> verification;
    private long size;

    /**
     * Starts the verifying thread.
     *
     * @param path a file that does not exist yet
     * @param maxLagBytes how far the verification may be behind before {@link #accept} blocks
     * @param progress receives the decompressed size of each verified chunk
     */
    IncomingArchive(Path path, int maxLagBytes, LongConsumer progress) throws IOException {
        this.path = path;
        this.channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        var in = new PipedInputStream(pipe, maxLagBytes);
        this.verification = new FutureTask<>(() -> verify(in, progress));
        Threads.start("read archive", verification);
    }

    /** A complete archive on disk. */
    record Received(ArchiveContents contents, long bytes, String sha256) {}

    /** The file on disk differs from the bytes that arrived. */
    static final class ReadBackException extends IOException {
        ReadBackException() {
            super("the file on disk differs from the received data");
        }
    }

    /** What the verifying thread computed from the received bytes. */
    private record Verification(ArchiveContents contents, String sha256, long crc) {}

    @Override
    public void accept(byte[] chunk) throws IOException {
        Channels.newOutputStream(channel).write(chunk);
        size += chunk.length;
        pipe.write(chunk);
        pipe.flush();
    }

    /** Forces the file to disk, and checks that it holds the received bytes and that they are a complete archive. */
    Received finish() throws IOException {
        pipe.close();
        channel.force(/* metaData= */ true);
        Verification verified = Threads.await(verification, IOException.class, InterruptedIOException::new);
        if (checksumOnDisk() != verified.crc()) {
            throw new ReadBackException();
        }
        return new Received(verified.contents(), size, verified.sha256());
    }

    @Override
    public void close() throws IOException {
        pipe.close();
        channel.close();
    }

    /** Consumes all chunks, even after finding damage, so that the receiving thread never blocks. */
    private static Verification verify(InputStream chunks, LongConsumer progress) throws IOException {
        var crc = new CRC32C();
        MessageDigest digest = Sha256.newDigest();
        var in = new DigestInputStream(new CheckedInputStream(chunks, crc), digest);
        ArchiveContents contents;
        try {
            contents = StreamArchive.check(in, progress);
        } finally {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return new Verification(contents, Sha256.hex(digest), crc.getValue());
    }

    /** Returns the CRC-32C of the file; -1 if its size is wrong. */
    private long checksumOnDisk() throws IOException {
        var crc = new CRC32C();
        try (var file = new CheckedInputStream(Files.newInputStream(path), crc)) {
            return file.transferTo(OutputStream.nullOutputStream()) == size ? crc.getValue() : -1;
        }
    }
}
