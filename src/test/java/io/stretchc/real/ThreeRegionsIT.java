package io.stretchc.real;

import io.stretchc.lab.load.CheckedStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A super-cluster of three regions on real servers, with TLS and busy applications in each region. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the partition needs /proc")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("super-clusters")
final class ThreeRegionsIT {
    private static final System.Logger LOG = System.getLogger(ThreeRegionsIT.class.getName());
    private static final int FIRST_PORT = 24_100;
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);

    @TempDir
    private Path home = Path.of("");

    @Test
    @Tag("slow")
    void aChangeAMoveAndTheLossOfARegionLoseNoAcknowledgedMessage() throws Exception {
        try (var regions = new SuperClusterOnLoopback(home.resolve("operator"), "2.15.4", FIRST_PORT, Duration.ZERO);
                var sequence = new SuperClusterSequence(regions)) {
            sequence.deploy();
            sequence.startApplications(List.of(CheckedStream.EVENTS, CheckedStream.SETTINGS));
            sequence.restartWithNewLimits();
            LOG.log(System.Logger.Level.INFO, "Without distance: " + sequence.moveStreams());
            sequence.failOver();
            sequence.bringBackEast();
        }
    }

    @Test
    @Tag("long")
    void distantRegionsLoseNoAcknowledgedMessageOn212() throws Exception {
        runWholeSequence("2.12.8", "2.12.15");
    }

    @Test
    @Tag("long")
    void distantRegionsLoseNoAcknowledgedMessageOn215() throws Exception {
        runWholeSequence("2.15.3", "2.15.4");
    }

    private void runWholeSequence(String firstVersion, String version) throws Exception {
        Binaries.of(version);
        try (var regions = new SuperClusterOnLoopback(home.resolve("operator"), firstVersion, FIRST_PORT, ROUND_TRIP);
                var sequence = new SuperClusterSequence(regions)) {
            sequence.deploy();
            sequence.startApplications(List.of(CheckedStream.values()));
            sequence.restartWithNewLimits();
            sequence.upgrade(firstVersion, version);
            LOG.log(System.Logger.Level.INFO, "On " + version + ": " + sequence.moveStreams());
            sequence.failOver();
            sequence.bringBackEast();
            regions.assertFilesHaveNoSecrets();
        }
    }
}
