package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.run.Driver.Outcome;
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
        String script = Objects.requireNonNull(kubernetes.secretOf("east").get("east-0.conf.check"));
        Files.writeString(directory.resolve("check"), script.replace(BootChecks.PERMIT, "permit"));
        return new ProcessRunner(Map.of("PATH", directory + ":/usr/bin:/bin"))
                .run(List.of("sh", "check"), directory, Duration.ofMinutes(1));
    }
}
