package io.stretchc.binary;

import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.ShutdownHook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A temporary directory that is deleted when it is closed, or when the process exits. */
final class WorkDirectory implements AutoCloseable {
    final Path path;
    private final ShutdownHook onExit;

    WorkDirectory() throws IOException {
        path = Files.createTempDirectory("stretchc-fetch-");
        onExit = new ShutdownHook(this::remove);
        if (Files.getFileStore(path).supportsFileAttributeView("posix")) {
            // When root runs apt, it downloads as an unprivileged user, who needs access. Nothing here is secret.
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Override
    public void close() {
        remove();
        onExit.close();
    }

    private void remove() {
        try {
            AtomicFile.delete(path);
        } catch (IOException e) {
            // A leftover in the system's temporary directory is harmless.
        }
    }
}
