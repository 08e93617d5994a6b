package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.Placement;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Streams that the topology does not declare. One without a surviving replica is not listed when the recovery is
 * planned, and the peer removals recreate it empty on a survivor with its tags.
 */
@Tag("long")
@Tag("failover")
final class UnlistedStreamsIT {
    private static final int PORTS = 17_800;

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void aFailoverNamesAStreamThatItCouldNotListAndSavesItsConfiguration(String version, @TempDir Path home)
            throws Exception {
        try (SiteLossLab lab = SiteLossLab.up(home, PORTS, version)) {
            // Leaves us_3 as the only running server with the stream's tag.
            lab.runOk("lab", "stop", "emea_2", "emea_3");
            createUndeclaredStream(lab);
            lab.runOk("lab", "start", "emea_2", "emea_3");
            // A surviving meta leader continues to list the stream for up to 20 s.
            lab.loseSiteAndPlan();
            await().untilAsserted(() -> {
                lab.runOk(
                        "plan",
                        "recover",
                        "--lost",
                        "us",
                        lab.topology(),
                        "-o",
                        lab.plan().toString());
                assertThat(Files.readString(lab.plan())).doesNotContain("alone");
            });

            CommandRun stopped = lab.apply("--exact");

            assertThat(stopped.code()).as(stopped.toString()).isEqualTo(4);
            assertThat(stopped.err()).contains("`acc1/alone`");
            assertThat(lab.readJournal().values("call", "step"))
                    .doesNotContain("remove-us_1", "remove-us_2", "remove-us_3");
            CommandRun done = lab.apply();

            assertThat(done.code()).as(done.toString()).isZero();
            assertThat(done.err()).contains("`acc1/alone`");
            assertThat(lab.readJournal().values("stream_abandoned", "config"))
                    .anyMatch(config -> config.contains("alone.>"));
            Reports.assertNothingPlanned(lab.run("plan", "recover", "--lost", "us", lab.topology()));
        }
    }

    /** The stream's metadata records its former placement. */
    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    void anUndeclaredStreamReturnsToItsPlacementAfterAnEvacuation(String version, @TempDir Path home) throws Exception {
        try (SiteLossLab lab = SiteLossLab.up(home, PORTS, version)) {
            LabEnv acc1 =
                    LabEnv.parse(lab.runOk("lab", "env", "--account", "acc1").out());
            try (var client = TestClient.connect(acc1.options())) {
                var streams = client.connection().jetStreamManagement();
                streams.addStream(StreamConfiguration.builder()
                        .name("spread")
                        .replicas(3)
                        .metadata(Map.of("team", "red"))
                        .placement(Placement.builder().tags("ha:1").build())
                        .build());

                planAndApply(lab, home, "evacuate", "--site", "us");
                var evacuated = streams.getStreamInfo("spread").getConfiguration();
                planAndApply(lab, home, "failback");
                var returned = streams.getStreamInfo("spread").getConfiguration();

                assertThat(evacuated.getPlacement().getTags()).containsExactly("dc:2");
                assertThat(evacuated.getMetadata()).containsEntry("stretchc.former_tags", "ha:1");
                assertThat(returned.getPlacement().getTags()).containsExactly("ha:1");
                assertThat(returned.getMetadata())
                        .containsEntry("team", "red")
                        .doesNotContainKey("stretchc.former_tags");
            }
        }
    }

    private static void planAndApply(SiteLossLab lab, Path home, String... scenario) throws Exception {
        Path plan = home.resolve(scenario[0] + ".yaml");
        var arguments = new ArrayList<>(List.of("plan"));
        arguments.addAll(List.of(scenario));
        arguments.addAll(List.of(lab.topology(), "-o", plan.toString()));
        lab.runOk(arguments.toArray(String[]::new));
        String id = Files.readString(plan).replaceAll("(?s).*\nid: \"sha256:(\\w{12}).*", "$1");
        lab.runOk("apply", plan.toString(), "--approve", id);
    }

    private static void createUndeclaredStream(SiteLossLab lab) throws Exception {
        LabEnv acc1 = LabEnv.parse(lab.runOk("lab", "env", "--account", "acc1").out());
        try (var client = TestClient.connect(acc1.options())) {
            var alone = StreamConfiguration.builder()
                    .name("alone")
                    .subjects("alone.>")
                    .placement(Placement.builder().tags("ha:2").build())
                    .build();
            // One of the stopped servers may have been the meta leader.
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> client.connection().jetStreamManagement().addStream(alone) != null);
            client.connection().jetStream().publish("alone.1", "x".getBytes(StandardCharsets.UTF_8));
        }
    }
}
