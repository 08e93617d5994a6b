package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What the failure of a site does to the queues and to the own streams of applications. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@ExtendWith(FixedPorts.class)
@Tag("mirrored")
final class MirroredApplicationsIT {
    private static final int FIRST_PORT = 27_740;
    private static final String VERSION = "2.15.4";
    private static final String APP = "APP";

    private static final String TASKS =
            "{ name: TASKS, account: APP, retention: interest, consumers: [{ name: worker }] }";

    @TempDir
    private Path home = Path.of("");

    /** The reason for which work queues are refused. */
    @Test
    void theMirrorOfAWorkQueueTakesItsJobs() throws Exception {
        try (var sites = new PlainMirroredSites(
                home,
                VERSION,
                FIRST_PORT,
                1,
                List.of("{ name: JOBS, account: APP, retention: workqueue, mirroring: false }"))) {
            sites.deploy();
            try (ApiClient east = sites.connect(EAST, APP)) {
                east.store("JOBS", "no worker has seen this job");

                east.succeed("STREAM.CREATE.COPY", "{\"name\":\"COPY\",\"mirror\":{\"name\":\"JOBS\"}}");

                await().untilAsserted(() -> assertThat(east.messages("JOBS")).isEmpty());
            }
        }
    }

    @Test
    @Tag("long")
    void anInterestStreamWorksWhileItsStandbyIsDownAndIsProtectedAgainAfterwards() throws Exception {
        try (var sites = new PlainMirroredSites(home, VERSION, FIRST_PORT, 1, List.of(TASKS))) {
            sites.deploy();
            sites.kill(WEST);
            try (ApiClient east = sites.connect(EAST, APP)) {
                east.store("TASKS", "finished");
                Message job = ApiClient.next(east.pull("TASKS", "worker", "1"));
                east.connection().request(job.getReplyTo(), new byte[0], ApiClient.TIMEOUT);
                east.store("TASKS", "pending");

                await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                    assertThat(east.messages("TASKS")).hasSize(1);
                });
                sites.start(WEST);
                await().atMost(Duration.ofMinutes(2)).pollInSameThread().untilAsserted(() -> {
                    sites.succeed("checkpoint", sites.topology());
                    sites.succeed("status", sites.topology(), "--exit-code");
                });
                assertThat(east.messages("TASKS")).as("the mirror takes no job").hasSize(1);
            }

            sites.failOverFrom(EAST);

            try (ApiClient west = sites.connect(WEST, APP)) {
                assertThat(ApiClient.next(west.pull("TASKS", "worker", "1")).getData())
                        .asString()
                        .isEqualTo("pending");
                assertThat(west.consumer("TASKS", "worker").path("num_pending").asInt())
                        .isZero();
            }
        }
    }

    @Test
    void aMirrorOutlivesAnOriginThatVanishesAroundARestartUntilThatIsConfirmed() throws Exception {
        try (var sites =
                new PlainMirroredSites(home, VERSION, FIRST_PORT, 1, List.of("{ name: PLAIN, account: APP }"))) {
            sites.mirrorAllStreams();
            sites.deploy();
            try (ApiClient west = sites.connect(WEST, APP)) {
                try (ApiClient east = sites.connect(EAST, APP)) {
                    east.succeed("STREAM.CREATE.OWN", "{\"name\":\"OWN\"}");
                    east.store("OWN", "only copy");
                    assertThat(sites.run("status", sites.topology()).unwrappedOut())
                            .contains("DEGRADED", "APP/OWN");
                    sites.succeed("checkpoint", sites.topology());
                    assertThat(west.messages("OWN")).hasSize(1);
                    east.succeed("STREAM.DELETE.OWN", "");
                }
                sites.kill(EAST);
                sites.start(EAST);
                sites.awaitCluster(EAST);

                CommandRun unproven = sites.run("checkpoint", sites.topology());

                assertThat(unproven.out() + unproven.err()).contains("--confirm-deleted");
                assertThat(west.messages("OWN")).hasSize(1);

                sites.succeed("checkpoint", sites.topology(), "--confirm-deleted", "APP/OWN");

                assertThat(west.succeed("STREAM.NAMES", "").path("streams").toString())
                        .doesNotContain("OWN");
            }
        }
    }
}
