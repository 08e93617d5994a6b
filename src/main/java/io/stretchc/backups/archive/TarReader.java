package io.stretchc.backups.archive;

import io.stretchc.backups.manifest.ArchiveFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.io.input.ProxyInputStream;

/** Verifies that a tar is complete, and has the files of a stream's store. */
final class TarReader {
    /** The library keeps the PAX headers of an entry in memory. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private TarReader() {}

    static ArchiveContents readToEnd(InputStream archive) throws IOException {
        Set<String> paths = readPaths(archive);
        // Other programs pad the end with zeros.
        for (int next = archive.read(); next >= 0; next = archive.read()) {
            if (next != 0) {
                throw DamagedArchiveException.malformed();
            }
        }
        if (paths.contains("errors.txt")) {
            throw new DamagedArchiveException(ArchiveDamage.SERVER_ERROR);
        }
        if (!paths.contains("meta.inf")) {
            throw new DamagedArchiveException(ArchiveDamage.NO_STREAM_CONFIG);
        }
        Set<String> consumers = paths.stream()
                .filter(path -> path.startsWith("obs/"))
                .map(path -> path.split("/", -1)[1])
                .collect(Collectors.toCollection(TreeSet::new));
        return new ArchiveContents(ArchiveFormat.TAR, consumers, -1, -1);
    }

    /** Reads up to the two empty records that end the tar. */
    private static Set<String> readPaths(InputStream archive) throws IOException {
        var source = new Source(archive);
        var tar = new TarArchiveInputStream(source, TarConstants.DEFAULT_RCDSIZE, "UTF-8");
        var paths = new TreeSet<String>();
        try {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (!entry.isCheckSumOK() || !isRegularFile(entry)) {
                    throw DamagedArchiveException.malformed();
                }
                paths.add(entry.getName());
                source.remainingBytes = Long.MAX_VALUE;
                tar.transferTo(OutputStream.nullOutputStream());
                source.remainingBytes = MAX_HEADER_BYTES;
            }
            return paths;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (IOException e) {
            throw DamagedArchiveException.malformed();
        }
    }

    private static boolean isRegularFile(TarArchiveEntry entry) {
        return entry.getLinkFlag() == TarConstants.LF_NORMAL || entry.getLinkFlag() == TarConstants.LF_OLDNORM;
    }

    /**
     * Fails at the end of the input, which the library would accept in place of the empty records. Its failures are
     * unchecked, to tell them from those of the library.
     */
    private static final class Source extends ProxyInputStream {
        private long remainingBytes = MAX_HEADER_BYTES;

        Source(InputStream archive) {
            super(archive);
        }

        @Override
        protected void afterRead(int count) {
            if (count < 0) {
                handleIOException(new DamagedArchiveException(ArchiveDamage.TRUNCATED));
            }
            remainingBytes -= count;
            if (remainingBytes < 0) {
                handleIOException(DamagedArchiveException.malformed());
            }
        }

        @Override
        protected void handleIOException(IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
