package io.stretchc.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fetches real binaries with the machine's real clients, into an empty cache. */
class BinaryFinderIT {
    private static final System.Logger LOG = System.getLogger("fetch");
    private final List<String> progress = new ArrayList<>();
    private Map<String, String> environment = Map.of();

    @TempDir
    private Path cache;

    @BeforeEach
    void setUp() {
        environment = new TreeMap<>(System.getenv());
        environment.remove("STRETCHC_NATS_SERVER");
        environment.put("STRETCHC_CACHE", cache.toString());
    }

    private BinaryFinder finder() throws BinaryException {
        return new BinaryFinder(
                environment,
                line -> {
                    progress.add(line);
                    LOG.log(System.Logger.Level.INFO, line);
                },
                InstantSource.system());
    }

    private void assertReportsVersion(ServerBinary binary, String version) {
        ProcessResult result = new ProcessRunner(environment)
                .run(List.of(binary.executable().toString(), "--version"), cache, Duration.ofSeconds(30));
        assertThat(result.out()).isEqualTo("nats-server: v" + version + "\n");
    }

    /** One of them is compiled by go install, which takes half a minute. */
    @Tag("long")
    @Test
    void fetchesFourMinorVersionsAndFindsThemInTheCache() throws Exception {
        BinaryFinder finder = finder();
        for (String version : List.of("2.9.10", "2.10.27", "2.12.15", "2.15.1")) {
            WantedVersion wanted = WantedVersion.parse(version).orElseThrow();

            assertReportsVersion(finder.fetch(wanted), version);

            int lines = progress.size();
            assertThat(finder().find(wanted)).isPresent();
            assertThat(progress.stream().skip(lines).filter(l -> l.contains("install")))
                    .isEmpty();
        }
        try (var left = Files.walk(cache)) {
            assertThat(left.map(f -> f.getFileName().toString())).noneMatch(n -> n.endsWith(".tmp"));
        }
    }

    /** {@code go install} is covered above, by a version that no other source has. */
    @ParameterizedTest
    @CsvSource({"DEBIAN, 2.10.27", "WHEEL, 2.15.1"})
    void namedSourceProvidesAWorkingBinary(SourceName source, String version) throws Exception {
        ServerBinary binary =
                finder().fetchFrom(source, ServerVersion.parse(version).orElseThrow());

        assertReportsVersion(binary, version);
        assertThat(binary.executable()).startsWith(cache);
    }

    @Test
    void nonexistentVersionFailsWithOneReasonPerSource() throws Exception {
        BinaryFinder finder = finder();
        BinaryException failure = org.assertj.core.api.Assertions.catchThrowableOfType(
                BinaryException.class, () -> finder.fetch(WantedVersion.exactly(new ServerVersion(2, 15, 999))));

        assertThat(failure.getMessage()
                        .lines()
                        .skip(1)
                        .takeWhile(l -> l.startsWith("  "))
                        .filter(l -> !l.contains(" on PATH has version ")))
                .hasSize(SourceName.values().length - 1); // all but the wheel
        assertThat(failure.getMessage().lines()).anyMatch(l -> l.contains(cache.toString()));
    }
}
