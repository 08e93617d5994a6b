package io.stretchc.binary;

import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.OnExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A temporary directory that is deleted when it is closed. */
final class WorkDirectory implements AutoCloseable {
    final Path path;
    private final OnExit onExit;

    WorkDirectory() throws IOException {
        path = Files.createTempDirectory("stretchc-fetch-");
        onExit = new OnExit(this::remove);
        if (Files.getFileStore(path).supportsFileAttributeView("posix")) {
            // apt, run by root, reads and downloads as an unprivileged user, who needs access; nothing here is secret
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
            // it is in the directory for temporary files, and nothing depends on it
        }
    }
}
