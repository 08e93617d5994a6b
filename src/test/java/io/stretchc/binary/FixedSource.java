package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** A source that always provides a binary of one version, or always fails for the same reason. */
record FixedSource(SourceName name, String version, String reason, AtomicInteger fetchCount) implements BinarySource {
    static final String WRONG_CHECKSUM = "its SHA-256 is another one";

    static FixedSource providing(SourceName name, String version) {
        return new FixedSource(name, version, "", new AtomicInteger());
    }

    static FixedSource refusing(SourceName name, String reason) {
        return new FixedSource(name, "", reason, new AtomicInteger());
    }

    @Override
    public Path fetch(ServerVersion wanted, Path work) throws BinarySourceException {
        fetchCount.incrementAndGet();
        if (reason.equals(WRONG_CHECKSUM)) {
            throw new ChecksumException(reason);
        }
        if (!reason.isEmpty()) {
            throw new BinarySourceException(reason);
        }
        return Script.server(work.resolve("given"), version);
    }
}
