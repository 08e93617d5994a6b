package io.stretchc.real;

import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.WantedVersion;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Provides nats-server binaries to integration tests. A version that is not installed is fetched into stretchc's cache;
 * if that fails, so does the test.
 */
public final class Binaries {
    private static final System.Logger LOG = System.getLogger(Binaries.class.getName());
    private static final ConcurrentMap<String, Path> KNOWN = new ConcurrentHashMap<>();

    private Binaries() {}

    /** Returns the executable of a version such as {@code 2.12.15}. */
    public static Path of(String version) {
        return KNOWN.computeIfAbsent(version, Binaries::find);
    }

    private static Path find(String version) {
        try {
            var finder = new BinaryFinder(
                    withToolchainDownloads(System.getenv()),
                    line -> LOG.log(System.Logger.Level.INFO, line),
                    InstantSource.system());
            return finder.fetch(WantedVersion.parse(version).orElseThrow()).executable();
        } catch (BinaryException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /**
     * Lets Go download the newer toolchain that a build from source may need, which some distributions turn off. A
     * {@code GOTOOLCHAIN} in the environment is kept.
     */
    private static Map<String, String> withToolchainDownloads(Map<String, String> environment) {
        var result = new TreeMap<>(environment);
        result.merge("GOTOOLCHAIN", "auto", (chosen, auto) -> chosen.isEmpty() ? auto : chosen);
        return result;
    }
}
