package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class ExpiryChecksTest {
    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");

    @Test
    void messagesAreNamedOnceTheyAreWellPastTheirMaxAge() {
        assertThat(statusWithFirstMessageOf(Duration.ofSeconds(3630))).doesNotContain("MESSAGES_OVERDUE");
        assertThat(statusWithFirstMessageOf(Duration.ofSeconds(3700))).contains("MESSAGES_OVERDUE");
    }

    private static String statusWithFirstMessageOf(Duration age) {
        ClusterFixture world = ClusterFixture.healthy().withClock("us_1", NOW);
        world.stream("foo").more = ",\"max_age\":" + Duration.ofHours(1).toNanos();
        world.stream("foo").firstMessageTime = NOW.minus(age);
        return world.status().toString();
    }
}
