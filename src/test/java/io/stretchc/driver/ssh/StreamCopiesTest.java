package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StreamCopiesTest {
    @Test
    void deadlineFollowsTheSizeOfTheCopy() {
        long kibPerGib = 1024 * 1024;

        assertThat(StreamCopies.timeoutFor(0)).isEqualTo(Duration.ofMinutes(1));
        assertThat(StreamCopies.timeoutFor(100 * kibPerGib))
                .isEqualTo(Duration.ofMinutes(1).plusSeconds(10_240));
    }
}
