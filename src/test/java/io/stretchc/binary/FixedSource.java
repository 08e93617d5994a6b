package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A source that always provides a binary of one version, or always fails in the same way. */
record FixedSource(
        SourceName name, String version, @Nullable BinarySourceException failure, AtomicInteger fetchCount)
        implements BinarySource {
    static FixedSource providing(SourceName name, String version) {
        return new FixedSource(name, version, null, new AtomicInteger());
    }

    static FixedSource refusing(SourceName name, String message) {
        return failing(name, new BinarySourceException(SourceFailure.DOWNLOAD_FAILED, message));
    }

    static FixedSource failing(SourceName name, BinarySourceException failure) {
        return new FixedSource(name, "", failure, new AtomicInteger());
    }

    @Override
    public Path fetch(ServerVersion wanted, Path work) throws BinarySourceException {
        fetchCount.incrementAndGet();
        if (failure != null) {
            throw failure;
        }
        return Script.server(work.resolve("given"), version);
    }
}
