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
 * A stream with gaps is mirrored while the first server runs 2.15.3. That server tells the others about the gaps in a way
 * that releases before 2.14.7 do not know: they end, and end again at each start. `plan upgrade` therefore takes 2.14.10
 * first, or with `--direct` adds a feature flag that spares them.
 */
@Tag("long")
@ExtendWith(FixedPorts.class)
final class UpgradePathIT {
    private static final List<String> MEMBERS = List.of("east_1", "east_2", "west_1", "west_2", "witness_1");
    private static final String NEW = "east_1";

    @ParameterizedTest
    @CsvSource({"2.14.10, '', true", "2.12.15, '', false", "2.12.15, " + UpgradeServer.FLAG + ", true"})
    void aMirrorWithGapsSurvivesOnlyTheSafePaths(String old, String setting, boolean safe, @TempDir Path home)
            throws Exception {
        Path out = home.resolve("out");
        Stretchc compiled = Stretchc.run(Map.of(), "compile", "topologies/three-site.yaml", "--out", out.toString());
        assertThat(compiled.code()).as(compiled.toString()).isZero();
        var admin = RealCluster.client("nats://127.0.0.1:4323").userInfo("admin", "stretch");
        var user = RealCluster.client("nats://127.0.0.1:4320").userInfo("app", "stretch");
        try (var cluster = RealCluster.boot(Binaries.of(old), out.resolve("TRIAD"), home);
                var view = SystemView.connect(admin.build())) {
            cluster.awaitMetaGroup(view, MEMBERS);
            Files.writeString(
                    out.resolve("TRIAD/servers/" + NEW + ".conf"), "\n" + setting + "\n", StandardOpenOption.APPEND);
            cluster.upgrade(NEW, Binaries.of("2.15.3"));
            cluster.awaitMetaGroup(view, MEMBERS);
            try (var client = Client.connect(user.build())) {
                var manage = client.connection().jetStreamManagement();
                manage.addStream(StreamConfiguration.builder()
                        .name("origin")
                        .subjects("origin.*")
                        .maxMessagesPerSubject(1)
                        .build());
                for (int i = 0; i < 4000; i++) {
                    client.connection().publish("origin." + (i % 1000 == 0 ? i : "same"), new byte[0]);
                }
                client.connection().flush(Duration.ofSeconds(10));
                mirror(client);

                await().ignoreExceptions()
                        .until(() -> safe
                                ? manage.getStreamInfo("mirror")
                                                .getStreamState()
                                                .getLastSequence()
                                        == 4000
                                : cluster.log("west_1").contains("Unknown group entry op type")
                                        && cluster.log("witness_1").contains("Unknown group entry op type"));
            }
            if (safe) {
                cluster.awaitMetaGroup(view, MEMBERS);
            }
        }
    }

    /** Creates the mirror, until the server with the new release leads it. */
    private static void mirror(Client client) throws Exception {
        var manage = client.connection().jetStreamManagement();
        var mirror = StreamConfiguration.builder()
                .name("mirror")
                .replicas(3)
                .placement(Placement.builder().tags("spread:1").build())
                .mirror(Mirror.builder().name("origin").build())
                .build();
        manage.addStream(mirror);
        while (!Streams.leader(client, "mirror").equals(NEW)) {
            manage.deleteStream("mirror");
            manage.addStream(mirror);
        }
    }
}
