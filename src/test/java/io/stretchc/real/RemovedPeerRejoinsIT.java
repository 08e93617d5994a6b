package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server of a lost site that starts after its removal becomes a meta peer again within minutes (2.15.1). */
@Tag("long")
@DisabledOnOs(OS.WINDOWS)
@Tag("failover")
final class RemovedPeerRejoinsIT {
    private static final int PORTS = 18_700;

    @Test
    void theNextApplyRemovesAPeerThatRejoinedAfterItsRemoval(@TempDir Path home) throws Exception {
        try (var lab = SiteLossLab.up(home, PORTS, "2.15.4")) {
            lab.loseSiteAndPlan();
            assertThat(lab.apply("--pause-after", "remove-us_3").code()).isEqualTo(5);
            assertThat(lab.run("lab", "start", "us_1").err()).contains("`us_1`", "`stretchc status`");
            await().atMost(Duration.ofMinutes(7))
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> lab.metaPeers().contains("us_1"));

            CommandRun refused = lab.apply();
            assertThat(refused.code()).as(refused.toString()).isEqualTo(4);
            assertThat(refused.err()).contains("`us_1`", "`us`");

            lab.runOk("lab", "kill", "us_1");
            CommandRun done = lab.apply();
            assertThat(done.code()).as(done.toString()).isZero();
            assertThat(lab.readJournal().repairs()).contains("repeat_removal");
            assertThat(lab.metaPeers()).containsExactly("emea_1", "emea_2", "emea_3");
        }
    }
}
