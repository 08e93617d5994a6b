package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Driver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class CopyReporterTest {
    private static final long MEGABYTE = 1_000_000;

    private static final class ManualClock implements Clock {
        private long nanos;

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration duration) {
            nanos += duration.toNanos();
        }
    }

    @Test
    void longCopyReportsBytesRateAndRemainingTimeEveryFewSeconds() {
        var clock = new ManualClock();
        var lines = new ArrayList<String>();
        Driver.CopyProgress progress = new CopyReporter(clock, lines::add).begin(new ServerName("us_1"));

        for (int second = 1; second <= 12; second++) {
            clock.pause(Duration.ofSeconds(1));
            progress.update(second * 10L * MEGABYTE, 3_100 * MEGABYTE);
        }

        assertThat(lines)
                .containsExactly(
                        "Copying the store of server `us_1`: 60 of 3,100 MB at 10.0 MB/s, about 5 min left.",
                        "Copying the store of server `us_1`: 120 of 3,100 MB at 10.0 MB/s, about 298 s left.");
    }
}
