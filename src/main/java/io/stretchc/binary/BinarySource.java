package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.FileHash;
import java.io.IOException;
import java.nio.file.Path;

/** A source from which nats-server binaries can be fetched. Every call ends within a bounded time. */
interface BinarySource {
    /**
     * Fetches the binary of a version. The caller checks that it reports that version.
     *
     * @param work an empty directory for temporary files, which the caller removes
     * @return the executable, inside {@code work}
     * @throws BinarySourceException if this source cannot provide the version
     * @throws IOException if {@code work} cannot be used
     */
    Path fetch(ServerVersion version, Path work) throws BinarySourceException, IOException;

    /**
     * Checks the SHA-256 of a file.
     *
     * @param digestSource where the expected digest is from, for the error message
     */
    static void verifyChecksum(Path file, String expectedDigest, String digestSource)
            throws BinarySourceException, IOException {
        String digest = FileHash.of(file);
        if (!digest.equals(expectedDigest)) {
            throw new ChecksumException(
                    "its SHA-256 is " + digest + ", but " + digestSource + " lists " + expectedDigest);
        }
    }
}
