package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.Mirror;
import io.nats.client.api.Placement;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.recovery.steps.UpgradeServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A stream with gaps is mirrored while one server already runs 2.15.3. That server replicates the gaps with an entry
 * that versions before 2.14.7 do not know: they crash, and crash again at each start. {@code plan upgrade} therefore
 * goes through 2.14.10, or with {@code --direct} sets a feature flag that avoids the entry.
 */
@Tag("long")
@ExtendWith(FixedPorts.class)
final class UpgradePathIT {
    private static final List<String> MEMBERS = List.of("east_1", "east_2", "west_1", "west_2", "witness_1");
    private static final String UPGRADED_SERVER = "east_1";
    private static final String CRASH_MESSAGE = "Unknown group entry op type";

    @ParameterizedTest
    @CsvSource({"2.14.10, '', true", "2.12.15, '', false", "2.12.15, " + UpgradeServer.FLAG + ", true"})
    void aMirrorWithGapsSurvivesOnlyTheSafePaths(String oldVersion, String setting, boolean safe, @TempDir Path home)
            throws Exception {
        Path out = home.resolve("out");
        CommandRun compiled =
                CommandRun.run(Map.of(), "compile", "topologies/three-site.yaml", "--out", out.toString());
        assertThat(compiled.code()).as(compiled.toString()).isZero();
        var admin = RealCluster.clientOptions("nats://127.0.0.1:4323").userInfo("admin", "stretch");
        var user = RealCluster.clientOptions("nats://127.0.0.1:4320").userInfo("app", "stretch");
        try (var cluster = RealCluster.boot(Binaries.of(oldVersion), out.resolve("TRIAD"), home);
                var view = SystemView.connect(admin.build())) {
            cluster.awaitMetaGroup(view, MEMBERS);
            Files.writeString(
                    out.resolve("TRIAD/servers/" + UPGRADED_SERVER + ".conf"),
                    "\n" + setting + "\n",
                    StandardOpenOption.APPEND);
            cluster.upgrade(UPGRADED_SERVER, Binaries.of("2.15.3"));
            cluster.awaitMetaGroup(view, MEMBERS);
            try (var client = TestClient.connect(user.build())) {
                var management = client.connection().jetStreamManagement();
                management.addStream(StreamConfiguration.builder()
                        .name("origin")
                        .subjects("origin.*")
                        .maxMessagesPerSubject(1)
                        .build());
                for (int i = 0; i < 4000; i++) {
                    client.connection().publish("origin." + (i % 1000 == 0 ? i : "same"), new byte[0]);
                }
                client.connection().flush(Duration.ofSeconds(10));
                createMirrorLedByUpgradedServer(client);

                if (safe) {
                    await().ignoreExceptions()
                            .until(() -> management
                                            .getStreamInfo("mirror")
                                            .getStreamState()
                                            .getLastSequence()
                                    == 4000);
                } else {
                    await().ignoreExceptions()
                            .until(() -> cluster.log("west_1").contains(CRASH_MESSAGE)
                                    && cluster.log("witness_1").contains(CRASH_MESSAGE));
                }
            }
            if (safe) {
                cluster.awaitMetaGroup(view, MEMBERS);
            }
        }
    }

    /** Recreates the mirror until the upgraded server leads it. */
    private static void createMirrorLedByUpgradedServer(TestClient client) throws Exception {
        var management = client.connection().jetStreamManagement();
        var mirror = StreamConfiguration.builder()
                .name("mirror")
                .replicas(3)
                .placement(Placement.builder().tags("spread:1").build())
                .mirror(Mirror.builder().name("origin").build())
                .build();
        management.addStream(mirror);
        while (!TestStreams.awaitLeader(client, "mirror").equals(UPGRADED_SERVER)) {
            management.deleteStream("mirror");
            management.addStream(mirror);
        }
    }
}
