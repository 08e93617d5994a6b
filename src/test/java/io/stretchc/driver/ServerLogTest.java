package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerLogTest {
    private static final String LOG = """
            [11] 2026/01/01 10:00:00.000001 [ERR] Of the former process
            [12] 2026/01/01 10:00:01.000001 [INF] Starting nats-server
            [12] 2026/01/01 10:00:01.000002 [WRN] Cannot load ORDERS
            [12] 2026/01/01 10:00:02.000002 [WRN] Cannot load ORDERS
            [12] [FTL] Cannot start
            """;

    @Test
    void onlyTheDistinctProblemsOfTheLatestProcessCount() {
        assertThat(ServerLog.findErrors(LOG.lines().toList()))
                .containsExactly("[WRN] Cannot load ORDERS", "[FTL] Cannot start");
    }

    @Test
    void aRejectedConfigurationIsQuotedWithoutItsSecrets() {
        var transcript = new CommandTranscript(Map.of("PW", "open-sesame"), List.of("PW"));
        assertThat(transcript.findErrors(LOG + "nats-server: cannot parse open-sesame\n"))
                .containsExactly("nats-server: cannot parse ***");
    }
}
