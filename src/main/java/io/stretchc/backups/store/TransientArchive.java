package io.stretchc.backups.store;

import io.stretchc.backups.archive.ArchiveContents;
import io.stretchc.backups.archive.StreamArchive;
import io.stretchc.backups.codec.BackupFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * The archive of a stream on its way to another account. Its file loses its name as soon as it is open, so that nothing is left
 * of it however the process ends. A server gives up on a transfer that stalls for seconds, so one cannot feed the other.
 */
public final class TransientArchive implements AutoCloseable {
    private static final int CHUNK_BYTES = 128 << 10;
    private static final int WINDOW_BYTES = 8 << 20;
    private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(30);

    private final FileChannel file;

    /** What a server has sent. */
    public record Received(BackupFile description, ArchiveContents contents) {}

    /** Opens a file in the temporary directory. */
    public TransientArchive() throws IOException {
        file = FileChannel.open(
                Files.createTempFile("stretchc-archive", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Receives the archive of a stream with its consumers, and verifies that it is complete. */
    public Received receive(Transfer account, String stream) throws TransferException, IOException {
        String response = account.snapshot(
                stream,
                Transfer.Scope.MESSAGES_AND_CONSUMERS,
                CHUNK_BYTES,
                WINDOW_BYTES,
                CHUNK_TIMEOUT,
                Channels.newOutputStream(file)::write);
        BackupFile description = BackupFile.read(response)
                .orElseThrow(() -> TransferException.permanent("unexpected response from the server"));
        return new Received(description, StreamArchive.check(read()));
    }

    /** Creates a stream from the archive, and waits until its leader has unpacked it. */
    public void restore(Transfer account, BackupFile description) throws TransferException, IOException {
        StoredBackup.send(account, description, description.restoreRequest(List.of(), null, 0), read()::readNBytes);
    }

    private InputStream read() throws IOException {
        return new BufferedInputStream(Channels.newInputStream(file.position(0)), CHUNK_BYTES);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
