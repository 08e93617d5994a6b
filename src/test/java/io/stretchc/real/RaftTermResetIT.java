package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamManagement;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.Placement;
import io.nats.client.api.Replica;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All peers of a stream lose their disks, and one loses it again after it has led the stream. The Raft term then
 * restarts at one, and the meta leader rejects each new leader until the term has caught up (2.15.3).
 */
@Tag("long")
@Tag("failover")
final class RaftTermResetIT {
    private static final int PORTS = 28_600;

    @Test
    void aStreamAndItsConsumerRegainTheirReplicasAfterATermReset(@TempDir Path home) throws Exception {
        try (SiteLossLab lab = SiteLossLab.up(home, PORTS, "2.15.4")) {
            LabEnv acc1 =
                    LabEnv.parse(lab.runOk("lab", "env", "--account", "acc1").out());
            try (var client = TestClient.connect(acc1.options())) {
                createStreamAndConsumer(client.connection().jetStreamManagement());
            }
            lab.runOk("lab", "kill", "us");
            lab.runOk("lab", "wipe", "us");
            // The first plan cannot include the stream, because no meta leader lists it.
            await().atMost(Duration.ofMinutes(3)).until(() -> {
                lab.runOk(
                        "plan", "--lost", "us", lab.topology(), "-o", lab.plan().toString());
                return lab.apply("--no-copy-stores").code() == 0;
            });

            lab.runOk("lab", "start", "us_3", "--no-wait");
            await().atMost(Duration.ofMinutes(2)).until(() -> countElections(home) >= 3);
            lab.runOk("lab", "kill", "us_3");
            lab.runOk("lab", "wipe", "us_3");

            var repairs = new ArrayList<String>();
            await().atMost(Duration.ofMinutes(8)).until(() -> tryConverge(lab, repairs));
            assertThat(repairs).contains("reelect_leader");
            try (var client = TestClient.connect(acc1.options())) {
                JetStreamManagement streams = client.connection().jetStreamManagement();
                assertThat(followers(streams.getStreamInfo("LATE").getClusterInfo()))
                        .hasSize(2)
                        .allMatch(Replica::isCurrent);
                assertThat(followers(streams.getConsumerInfo("LATE", "reader").getClusterInfo()))
                        .hasSize(2);
            }
        }
    }

    private static void createStreamAndConsumer(JetStreamManagement streams) throws Exception {
        streams.addStream(StreamConfiguration.builder()
                .name("LATE")
                .subjects("late")
                .replicas(3)
                .placement(Placement.builder().tags("dc:1").build())
                .build());
        streams.addOrUpdateConsumer(
                "LATE", ConsumerConfiguration.builder().durable("reader").build());
    }

    private static long countElections(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("state/lab"))) {
            Path log = files.filter(f -> f.toString().endsWith("us_3.log"))
                    .findFirst()
                    .orElseThrow();
            try (Stream<String> lines = Files.lines(log)) {
                return lines.filter(l -> l.contains("new stream leader for 'acc1 > LATE'"))
                        .count();
            }
        }
    }

    /**
     * Plans and applies the next change, and collects the repairs that {@code apply} made.
     *
     * @return true if there was nothing left to plan
     */
    private static boolean tryConverge(SiteLossLab lab, List<String> repairs) throws IOException {
        Files.deleteIfExists(lab.plan());
        CommandRun planned = lab.run("plan", lab.topology(), "-o", lab.plan().toString());
        if (planned.code() != 0) {
            return false;
        }
        if (PlanFiles.read(lab.plan()).steps().isEmpty()) {
            return true;
        }
        lab.run(
                "apply",
                lab.plan().toString(),
                "--topology",
                lab.topology(),
                "--no-copy-stores",
                "--approve",
                lab.planId());
        repairs.addAll(lab.readJournal().repairs());
        return false;
    }

    private static List<Replica> followers(ClusterInfo group) {
        return group.getReplicas() == null ? List.of() : group.getReplicas();
    }
}
