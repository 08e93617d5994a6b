package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The first start of a super-cluster, on a version in which a majority of the expected peers elects a leader. */
@Tag("long")
@ExtendWith(FixedPorts.class)
final class FirstElectionIT {
    @Test
    void newClusterWithOneGatewayAddressWaitsForTheOther(@TempDir Path home) throws Exception {
        try (var clusters = new SuperCluster(home, "2.11.17", "east", "west")) {
            clusters.start("east");
            // A majority of six is more than one cluster has.
            await().ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(clusters.expectedPeers("e1")).isEqualTo(6));

            clusters.start("west");
            clusters.awaitAllPeers();

            CommandRun drift = clusters.run("drift", "east");
            assertThat(drift.code()).as("%s", drift).isZero();
        }
    }
}
