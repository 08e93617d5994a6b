package io.stretchc.platform.system;

import io.stretchc.platform.hash.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** The SHA-256 of files of any size. */
public final class FileHash {
    private FileHash() {}

    /** The digest of the content, in hexadecimal digits. */
    public static String of(Path file) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        try (var sink = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            Files.copy(file, sink);
        }
        return Sha256.hex(digest);
    }
}
