package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cli.lab.LabNetworkOptions;
import io.stretchc.lab.process.WanProfile;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class LabNetworkOptionsTest {
    /** A drill passes its distance on to {@code lab up} in this form. */
    @ParameterizedTest
    @CsvSource({"40, 0, 0", "40, 5, 1", "0, 0, 0.5", "0, 0, 0"})
    void aFormattedDistanceParsesToTheSameValue(int delay, int jitter, double loss) throws Exception {
        WanProfile distance = WanProfile.of(Duration.ofMillis(delay), Duration.ofMillis(jitter), loss);

        assertThat(parsed("--netns " + distance).distance()).isEqualTo(distance);
    }

    @Test
    void delayWithoutJitterOrLossIsAccepted() throws Exception {
        assertThat(parsed("--netns --delay 40ms").distance())
                .isEqualTo(new WanProfile(Duration.ofMillis(40), Duration.ZERO, 0));
    }

    private static LabNetworkOptions parsed(String line) {
        return CommandLine.populateCommand(new LabNetworkOptions(), line.split(" ", -1));
    }
}
