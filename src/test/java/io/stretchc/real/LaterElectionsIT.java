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
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All members of a stream lose their disks, one of them a second time after it had led the stream. Elections begin at one
 * again then, and the meta leader refuses each leader until there were as many as before (2.15.3).
 */
@Tag("long")
final class LaterElectionsIT {
    private static final int PORTS = 28_600;

    @Test
    void theStreamAndItsConsumerGetTheirReplicasBack(@TempDir Path home) throws Exception {
        try (LostSites lab = LostSites.up(home, PORTS, "2.15.3")) {
            LabEnv acc1 =
                    LabEnv.parse(lab.good("lab", "env", "--account", "acc1").out());
            try (var client = Client.connect(acc1.options())) {
                create(client.connection().jetStreamManagement());
            }
            lab.good("lab", "kill", "us");
            lab.good("lab", "wipe", "us");
            // the first plan cannot know the stream, since there is no leader that lists it
            await().atMost(Duration.ofMinutes(3)).until(() -> {
                lab.good(
                        "plan", "--lost", "us", lab.topology(), "-o", lab.plan().toString());
                return lab.apply("--no-copy-stores").code() == 0;
            });

            lab.good("lab", "start", "us_3", "--no-wait");
            await().atMost(Duration.ofMinutes(2)).until(() -> elections(home) >= 3);
            lab.good("lab", "kill", "us_3");
            lab.good("lab", "wipe", "us_3");

            var said = new StringBuilder();
            await().atMost(Duration.ofMinutes(8)).until(() -> back(lab, said));
            assertThat(said)
                    .contains("the meta leader refuses the leader of a stream or consumer: it is elected again");
            try (var client = Client.connect(acc1.options())) {
                JetStreamManagement streams = client.connection().jetStreamManagement();
                assertThat(replicas(streams.getStreamInfo("LATE").getClusterInfo()))
                        .hasSize(2)
                        .allMatch(Replica::isCurrent);
                assertThat(replicas(streams.getConsumerInfo("LATE", "reader").getClusterInfo()))
                        .hasSize(2);
            }
        }
    }

    private static void create(JetStreamManagement streams) throws Exception {
        streams.addStream(StreamConfiguration.builder()
                .name("LATE")
                .subjects("late")
                .replicas(3)
                .placement(Placement.builder().tags("dc:1").build())
                .build());
        streams.addOrUpdateConsumer(
                "LATE", ConsumerConfiguration.builder().durable("reader").build());
    }

    private static long elections(Path home) throws IOException {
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

    /** Does what is due; returns whether nothing is. */
    private static boolean back(LostSites lab, StringBuilder said) throws IOException {
        Files.deleteIfExists(lab.plan());
        Stretchc planned = lab.run("plan", lab.topology(), "-o", lab.plan().toString());
        if (!Files.exists(lab.plan())) {
            return planned.code() == 0;
        }
        said.append(lab.run(
                        "apply",
                        lab.plan().toString(),
                        "--topology",
                        lab.topology(),
                        "--no-copy-stores",
                        "--approve",
                        lab.id())
                .err());
        return false;
    }

    private static List<Replica> replicas(ClusterInfo group) {
        return group.getReplicas() == null ? List.of() : group.getReplicas();
    }
}
