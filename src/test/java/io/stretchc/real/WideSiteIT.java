package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The surviving site has more servers than a stream has replicas. Some of the servers that a stream moves to then miss
 * the assignment, and it can be without a leader for minutes unless its configuration is sent again (2.12.15). Whether
 * a run needs that repair depends on the timing of elections.
 */
@Tag("long")
@Tag("failover")
final class WideSiteIT {
    private static final int PORTS = 27_000;
    private static final int STREAMS = 12;
    private static final String LAST_SERVER =
            "{ name: emea_3, tags: [\"ha:2\"], ports: { client: 4222, cluster: 4242, monitor: 8222 } }";
    private static final String ADDED_SERVERS = IntStream.of(7, 8)
            .mapToObj(n ->
                    "\n      - { name: emea_%1$d, tags: [\"ha:2\"], ports: { client: 426%1$d, cluster: 427%1$d, monitor: 826%1$d } }"
                            .formatted(n))
            .collect(Collectors.joining());

    @Test
    void allStreamsGetALeaderAfterMovingToASiteWithSpareServers(@TempDir Path home) throws Exception {
        String streams = IntStream.range(0, STREAMS)
                .mapToObj(
                        n -> "  - { name: S%1$d, account: acc1, subjects: [\"s%1$d\"], replicas: 3, placement: ha1 }%n"
                                .formatted(n))
                .collect(Collectors.joining("", "streams:\n", ""));
        try (var lab = SiteLossLab.up(
                home,
                PORTS,
                "2.12.15",
                t -> t.replace(LAST_SERVER, LAST_SERVER + ADDED_SERVERS).replace("streams:\n", streams))) {
            LabEnv acc1 =
                    LabEnv.parse(lab.runOk("lab", "env", "--account", "acc1").out());
            try (var client = TestClient.connect(acc1.options())) {
                for (int n = 0; n < STREAMS; n++) {
                    client.connection().jetStream().publish("s" + n, new byte[] {1});
                }
            }

            lab.loseSiteAndPlan();
            CommandRun applied = lab.apply("--no-copy-stores");

            assertThat(applied.code()).as(applied.toString()).isZero();
            for (int n = 0; n < STREAMS; n++) {
                assertThat(lab.lastSequences("S" + n)).as("S" + n).isEqualTo(List.of(1L, 1L, 1L));
            }
            lab.assertNoMessageLost();
        }
    }
}
