package io.stretchc.driver;

import io.stretchc.driver.StoreFiles.StoredFile;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.recovery.run.Driver.CopyProgress;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;

/**
 * Copies files into a new directory. Each copy is synced, read back and compared with its original. The directory's
 * name ends in {@code .part} until it is complete. The digests are written beside it, in the format of {@code
 * sha256sum}.
 */
record VerifiedCopy(Path source, Path target) {
    static final String CHECKSUM_SUFFIX = ".sha256";

    void copy(List<StoredFile> files, CopyProgress progress) throws IOException {
        String name = String.valueOf(target.getFileName());
        Path partial = target.resolveSibling(name + ".part");
        AtomicFile.delete(partial);
        try {
            var checksums = new StringBuilder();
            long totalBytes = StoredFile.totalSize(files);
            long copiedBytes = 0;
            for (StoredFile file : files) {
                String digest = copyFile(source.resolve(file.path()), partial.resolve(file.path()));
                checksums.append(digest + "  " + name + "/" + file.path() + "\n");
                copiedBytes += file.size();
                progress.update(copiedBytes, totalBytes);
            }
            Path checksumFile = target.resolveSibling(name + CHECKSUM_SUFFIX);
            Files.deleteIfExists(checksumFile);
            Files.writeString(Files.createFile(checksumFile, OwnerOnly.file()), checksums);
            AtomicFile.rename(partial, target);
            AtomicFile.syncDirectory(target.getParent());
        } catch (IOException e) {
            AtomicFile.delete(partial); // After a full disk, a partial copy must not keep it full.
            throw e;
        }
    }

    /** Returns the SHA-256 of the file. */
    private static String copyFile(Path original, Path copy) throws IOException {
        Files.createDirectories(Objects.requireNonNull(copy.getParent()), OwnerOnly.directory());
        MessageDigest digest = Sha256.newDigest();
        try (var in = new DigestInputStream(Files.newInputStream(original), digest);
                var out = FileChannel.open(Files.createFile(copy, OwnerOnly.file()), StandardOpenOption.WRITE)) {
            in.transferTo(Channels.newOutputStream(out));
            out.force(/* metaData= */ true);
        }
        if (Files.mismatch(original, copy) != -1) {
            throw new IOException("The copy of " + original + " does not match the original");
        }
        return Sha256.hex(digest);
    }
}
