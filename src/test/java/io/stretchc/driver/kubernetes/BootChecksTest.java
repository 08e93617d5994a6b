package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.StartServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the boot check of {@code east-0} in a local shell, with a substitute for {@code nc} that prints files. */
@DisabledOnOs(OS.WINDOWS)
class BootChecksTest {
    private static final String WEST_RECORD = "west-1.west-headless.nats-west.svc:" + PodLayout.LOSS_RECORD_PORT;
    private static final String NEIGHBOUR = "east-2.east-headless.nats-east.svc:4222";

    private final ExampleCluster cluster = new ExampleCluster();
    private final Path directory;
    private SimulatedKubernetes kubernetes = cluster.kubernetes;

    BootChecksTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        Path nc = Files.writeString(directory.resolve("nc"), "#!/bin/sh\nexec cat \"$1:$2\"\n");
        Files.setPosixFilePermissions(nc, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void anIsolatedPodWaits() throws IOException {
        assertWaits("another site does not answer");
    }

    @Test
    void connectionsThatTimeOutAddNothingToTheLog() throws IOException {
        Files.writeString(directory.resolve("nc"), "#!/bin/sh\nkill -TERM $$\n");
        assertWaits("another site does not answer");

        ProcessResult repeated = runCheck();

        assertThat(repeated.out() + repeated.err()).isEmpty();
    }

    @Test
    void aRunningServerOfTheSameSiteSuffices() throws IOException {
        serve(NEIGHBOUR, "INFO {\"server_name\":\"east-2\",\"jetstream\":true}\r\n");

        assertThat(runCheck().isSuccess()).isTrue();
    }

    @Test
    void aLaterGenerationIsNoWitness() throws IOException {
        serve(NEIGHBOUR, "INFO {\"server_name\":\"east-2.1\",\"jetstream\":true}\r\n");

        assertWaits("No other server of this site is running");
    }

    @Test
    void aWholeSiteRestartsIfTheOtherHasNotDeclaredItLost() throws IOException {
        serve(WEST_RECORD, recordOfWest());

        assertThat(runCheck().isSuccess()).isTrue();
    }

    @Test
    void aTruncatedRecordIsNoEvidence() throws IOException {
        serve(WEST_RECORD, recordOfWest().lines().findFirst().orElseThrow());

        assertWaits("another site does not answer");
    }

    @Test
    void aSiteThatNoPlanCouldFenceLearnsOfItsLoss() throws IOException {
        kubernetes.cutOff("east");
        var unused = cluster.apply(
                "failover", ExampleCluster.FIRST_LIMIT, driver -> driver.fence(ExampleCluster.failoverFromEast()));
        serve(WEST_RECORD, recordOfWest());

        assertWaits("This server was declared lost");
    }

    @Test
    void aSurvivorNeedsNoAnswerFromALostSiteUntilThatReturns() throws IOException {
        for (int failover = 1; failover <= 2; failover++) {
            declareLost("west");
            assertThat(runCheck().isSuccess()).isTrue();

            for (String server : List.of("west-0", "west-1", "west-2")) {
                assertThat(cluster.rebuild(server)).isInstanceOf(Outcome.Acted.class);
            }
            assertWaits("another site does not answer");
        }
    }

    @Test
    void aSiteWhoseReplacementsServeIsNotLostWithItsOldNames() throws IOException {
        declareLost("west");
        var start =
                new StartServer(new ServerName("west-0.1"), Role.REPLACEMENT, new SiteName("west"), /* blank= */ true);
        assertThat(cluster.<Outcome>apply("failback", ExampleCluster.FIRST_LIMIT, driver -> driver.start(start)))
                .isInstanceOf(Outcome.Acted.class);
        declareLost("west");

        assertWaits("another site does not answer");
    }

    @Test
    void aSiteThatHasLostOnlySomeServersMustAnswer() throws IOException {
        declareLost("west-1");

        assertWaits("another site does not answer");
    }

    @Test
    void aSurvivorBelievesALostSiteThatHasFailedOverInTurn() throws IOException {
        kubernetes.cutOff("west");
        declareLost("west");
        var otherSide = new ExampleCluster();
        var unused = otherSide.apply(
                "failover", ExampleCluster.FIRST_LIMIT, driver -> driver.fence(ExampleCluster.failoverFromEast()));
        serve(
                WEST_RECORD,
                Objects.requireNonNull(otherSide.kubernetes.secretOf("west").get(PodLayout.LOSS_RECORD)));

        assertWaits("This server was declared lost");
    }

    @Test
    void aStandInIsLostWithTheSiteThatHostsIt() throws IOException, HostException {
        var standIn = new ServerLocation(new ServerName("west-0"), Role.STAND_IN, "west-0-stand-in.nats-east.svc");
        String pod = "west-0-stand-in-0";
        try (KubernetesHosts hosts = cluster.inspect(ExampleCluster.FIRST_LIMIT)) {
            hosts.sites().get(0).update(secret -> {
                secret.setEntry(pod, ServersSecret.Entry.of(standIn, ServersSecret.Status.STARTED, 0));
                secret.setFile(pod, "");
            });
        }
        serve(WEST_RECORD, recordOfWest());
        assertThat(runCheckOf(pod).isSuccess()).isTrue();

        kubernetes.cutOff("east");
        declareLost("east");
        serve(WEST_RECORD, recordOfWest());
        assertThat(runCheckOf(pod).out()).contains("This server was declared lost");
    }

    private void declareLost(String servers) {
        Outcome outcome = cluster.apply(
                "failover", ExampleCluster.FIRST_LIMIT, driver -> driver.fence(ExampleCluster.failoverFrom(servers)));
        assertThat(outcome).isInstanceOf(Outcome.Acted.class);
    }

    @Test
    void aPermitLastsForOneStart() throws IOException {
        Files.createFile(directory.resolve("permit"));

        assertThat(runCheck().isSuccess()).isTrue();
        assertThat(runCheck().isSuccess()).isFalse();
    }

    @Test
    void aMirroredSiteRestartsOnlyWhileTheOtherConfirmsThatItIsNotLost() throws IOException {
        var sites = new MirroredExample();
        kubernetes = sites.kubernetes;
        assertWaits("another site does not answer");
        serve(WEST_RECORD, recordOfWest());
        assertThat(runCheck().isSuccess()).isTrue();

        for (int failover = 1; failover <= 2; failover++) {
            kubernetes.cutOff("east");
            assertThat(sites.fenceEast()).isInstanceOf(Outcome.Acted.class);
            serve(WEST_RECORD, recordOfWest());
            assertWaits("This server was declared lost");

            kubernetes.reconnect("east");
            assertThat(sites.prepareFailback()).isInstanceOf(Outcome.Acted.class);
            serve(WEST_RECORD, recordOfWest());
            assertThat(runCheck().isSuccess()).isTrue();
        }
    }

    private String recordOfWest() {
        return Objects.requireNonNull(kubernetes.secretOf("west").get(PodLayout.LOSS_RECORD));
    }

    private void serve(String address, String text) throws IOException {
        Files.writeString(directory.resolve(address), text);
    }

    private void assertWaits(String reason) throws IOException {
        ProcessResult result = runCheck();
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).contains(reason);
    }

    private ProcessResult runCheck() throws IOException {
        return runCheckOf("east-0");
    }

    private ProcessResult runCheckOf(String pod) throws IOException {
        String script = Objects.requireNonNull(kubernetes.secretOf("east").get(pod + ".conf.check"));
        Files.writeString(directory.resolve("check"), script.replace(BootChecks.PERMIT, "permit"));
        return new ProcessRunner(Map.of("PATH", directory + ":/usr/bin:/bin"))
                .run(List.of("sh", "check"), directory, Duration.ofMinutes(1));
    }
}
