package io.stretchc.real;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mirrored clusters on real servers, with TLS, 80 ms between the sites, and busy applications. */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class MirroredClustersIT {
    private static final System.Logger LOG = System.getLogger(MirroredClustersIT.class.getName());
    private static final int FIRST_PORT = 27_300;
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);

    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"2.14.11", "2.15.4"})
    void noAcknowledgedMessageIsLostAndNoConsumerSkipsOne(String version) throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), version, FIRST_PORT, ROUND_TRIP);
                var sequence = new MirroredSequence(sites)) {
            sequence.run();
            sites.assertFilesHaveNoSecrets();
            LOG.log(System.Logger.Level.INFO, "Pauses of writes on " + version + ": " + sequence.readPauses());
        }
    }
}
