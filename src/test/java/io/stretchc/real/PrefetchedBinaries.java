package io.stretchc.real;

import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Puts the usual versions of nats-server into the cache before the first integration test. A build from source then
 * counts against no timeout and slows no cluster down, and a {@code stretchc} that a test launches finds its version,
 * even if that needs a newer Go. Test JVMs that start together wait for each other on the locks of the cache.
 */
public final class PrefetchedBinaries implements BeforeAllCallback, BeforeEachCallback {
    private static final List<String> VERSIONS =
            List.of("2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.11", "2.15.4");
    private static final List<String> VERSIONS_OF_LONG_TESTS = List.of("2.9.25", "2.15.3");

    @Override
    public void beforeAll(ExtensionContext context) {
        if (context.getRequiredTestClass().getSimpleName().endsWith("IT")) {
            VERSIONS.forEach(Binaries::of);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (context.getTags().contains("long")) {
            VERSIONS_OF_LONG_TESTS.forEach(Binaries::of);
        }
    }
}
