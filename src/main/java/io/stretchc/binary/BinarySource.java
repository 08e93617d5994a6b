package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.FileHash;
import java.io.IOException;
import java.nio.file.Path;

/** A place from which nats-server binaries can be fetched. Every call ends within a bounded time. */
interface BinarySource {
    /**
     * Fetches a release. The caller checks the file by asking it for its version.
     *
     * @param work an empty directory for temporary files, which the caller removes
     * @return the executable, inside {@code work}
     * @throws SourceFault when this source does not have the release, with the reason
     * @throws IOException when {@code work} cannot be used
     */
    Path fetch(ServerVersion version, Path work) throws BinarySourceException, IOException;

    /** Refuses a file whose digest is not the expected one. */
    static void verifyChecksum(Path file, String expectedDigest, String digestSource)
            throws BinarySourceException, IOException {
        String digest = FileHash.of(file);
        if (!digest.equals(expectedDigest)) {
            throw new ChecksumException(
                    "its SHA-256 is " + digest + ", but " + digestSource + " says " + expectedDigest);
        }
    }
}
