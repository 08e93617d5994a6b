package io.stretchc.compiler.files;

import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A file that is only appended to, by one process at a time. */
public record AppendOnlyFile(FileChannel channel) implements AutoCloseable {
    /**
     * Opens or creates a file that only its owner can read, and locks it until it is closed.
     *
     * @return empty if another process holds the lock
     */
    public static Optional<AppendOnlyFile> open(Path file) throws IOException {
        boolean isNew = !Files.exists(file);
        Optional<AppendOnlyFile> opened = OwnerOnly.tryLock(file).map(AppendOnlyFile::new);
        if (isNew) {
            AtomicFile.syncDirectory(file.toAbsolutePath().getParent());
        }
        return opened;
    }

    /** Returns the content of the file. Closing the stream closes the file. */
    public InputStream readFromStart() {
        return Channels.newInputStream(channel);
    }

    /** Truncates the file to this size; call it before appending. */
    public void truncate(long size) throws IOException {
        if (channel.size() > size) {
            channel.truncate(size);
            channel.force(/* metaData= */ true);
        }
    }

    /** Appends text, which survives a crash of this process but not necessarily one of the machine. */
    public void append(String text) throws IOException {
        long previousSize = channel.size();
        try {
            var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes, channel.size());
            }
        } catch (IOException e) {
            throw rollBack(previousSize, e);
        }
    }

    /** Appends text, and returns only when it and everything before it is on disk. */
    public void appendAndSync(String text) throws IOException {
        long previousSize = channel.size();
        append(text);
        try {
            channel.force(/* metaData= */ false);
        } catch (IOException e) {
            throw rollBack(previousSize, e);
        }
    }

    /** Removes what a failed append has written, as far as possible, and returns the failure. */
    private IOException rollBack(long previousSize, IOException failure) {
        try {
            channel.truncate(previousSize);
        } catch (IOException truncateFailure) {
            failure.addSuppressed(truncateFailure);
        }
        return failure;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
