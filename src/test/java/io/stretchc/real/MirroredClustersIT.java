package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.StreamConfiguration;
import io.stretchc.cli.Main;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mirrored clusters on real servers, with TLS, 80 ms between the sites, and busy applications. */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Tag("mirrored")
final class MirroredClustersIT {
    private static final System.Logger LOG = System.getLogger(MirroredClustersIT.class.getName());
    private static final int FIRST_PORT = 27_300;
    private static final String APPLY_LOG = "apply.log";
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);

    /** Several chunks of an object store. */
    private static final byte[] INVOICE = "0123456789".repeat(50_000).getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"2.14.11", "2.15.4"})
    void noAcknowledgedMessageIsLostAndNoConsumerSkipsOne(String version) throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), version, FIRST_PORT, ROUND_TRIP);
                var sequence = new MirroredSequence(sites)) {
            sequence.run();
            sites.assertFilesHaveNoSecrets();
            LOG.log(System.Logger.Level.INFO, "Pauses of writes on " + version + ": " + sequence.readPauses());
        }
    }

    @Test
    @Tag("long")
    void theRoutesOfBothSitesGetANewAuthorityInOnePlan() throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), "2.15.4", FIRST_PORT, ROUND_TRIP);
                var sequence = new MirroredSequence(sites)) {
            sequence.deploy();
            sequence.startApplications();
            Certificates.createAuthority(sites.file("next")).issue("server");
            Files.writeString(
                    sites.file("both.crt"),
                    Files.readString(sites.file("authority/ca.crt")) + Files.readString(sites.file("next/ca.crt")));
            Files.copy(sites.file(Operator.TOPOLOGY), sites.file("previous.yaml"));
            sites.edit(
                    "cluster: { cert_file: authority/server.crt, key_file: authority/server.key, ca_file: authority/ca.crt }",
                    "cluster: { cert_file: next/server.crt, key_file: next/server.key, ca_file: next/ca.crt, ca_bundle_file: both.crt }");
            sites.compile();

            assertThat(sequence.plan(StagedPlan.Operation.CHANGE, "--from", "previous.yaml")
                            .plans())
                    .filteredOn(Plan::hasIntermediateConfiguration)
                    .hasSize(4);
            sites.apply();

            assertThat(sequence.plan(StagedPlan.Operation.CHANGE).stages()).isEmpty();
            sequence.awaitWritesIn(EAST);
            sequence.assertEastHasEveryAcknowledgedMessage();
        }
    }

    @Test
    void aChangeReachesTheMirrorAndAKilledSwitchoverIsCompleted() throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), "2.15.4", FIRST_PORT, ROUND_TRIP);
                var sequence = new MirroredSequence(sites)) {
            sequence.deploy();
            try (TestClient east = sites.connect(EAST);
                    TestClient west = sites.connect(WEST)) {
                east.connection().objectStore("INVOICES").put("invoice", INVOICE);
                sequence.startApplications();

                sites.edit("max_age: 24h", "max_age: 48h");
                sequence.planAndApply(StagedPlan.Operation.CHANGE);
                StreamConfiguration mirror = west.connection()
                        .jetStreamManagement()
                        .getStreamInfo("ORDERS")
                        .getConfiguration();
                assertThat(mirror.getMirror()).isNotNull();
                assertThat(mirror.getMaxAge()).hasHours(48);

                sites.edit("primary: east", "primary: west");
                sequence.plan(StagedPlan.Operation.SWITCHOVER);
                killApplyAfter("Park the streams", sites);
                sites.apply();
                sequence.awaitWritesIn(WEST);
                assertThat(readInvoice(west)).isEqualTo(INVOICE);

                sites.edit("primary: west", "primary: east");
                sequence.plan(StagedPlan.Operation.SWITCHOVER);
                killApplyAfter("Promote the mirrors", sites);
                Files.delete(sites.file(Operator.PLAN));
                Files.delete(sites.file(Operator.PLAN + ".journal.jsonl"));
                sequence.planAndApply(StagedPlan.Operation.SWITCHOVER);
                sequence.awaitWritesIn(EAST);
                assertThat(readInvoice(east)).isEqualTo(INVOICE);
                sequence.assertEastHasEveryAcknowledgedMessage();
                assertThat(sequence.plan(StagedPlan.Operation.CHANGE).stages()).isEmpty();
            }
        }
    }

    @Test
    void aSwitchoverIsCompletedAlthoughAServerOfTheFormerPrimaryCrashes() throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), "2.15.4", FIRST_PORT, ROUND_TRIP);
                var sequence = new MirroredSequence(sites)) {
            sequence.deploy();
            sequence.startApplications();
            sites.edit("primary: east", "primary: west");
            sequence.plan(StagedPlan.Operation.SWITCHOVER);

            Process apply = applyUntil("Promote the mirrors", sites);
            Path crashing = sites.file("out/SHOP/east/servers/east_3.conf");
            assertThat(TestProcesses.findUnder(crashing)).hasSize(1);
            TestProcesses.killAllUnder(crashing);

            assertThat(apply.waitFor())
                    .as(Files.readString(sites.file(APPLY_LOG)))
                    .isZero();
            sequence.awaitWritesIn(WEST);
        }
    }

    /** Starts {@code apply}, and returns when it has reported a stage. */
    private static Process applyUntil(String stage, Operator operator) throws Exception {
        Process apply = operator.start(Main.class, operator.applyArguments(), APPLY_LOG);
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> !apply.isAlive()
                        || Files.readString(operator.file(APPLY_LOG)).contains(stage));
        return apply;
    }

    private static void killApplyAfter(String stage, Operator operator) throws Exception {
        applyUntil(stage, operator).destroyForcibly().waitFor();
        assertThat(Files.readString(operator.file(APPLY_LOG))).contains(stage).doesNotContain("Apply complete");
    }

    private static byte[] readInvoice(TestClient site) throws Exception {
        var content = new ByteArrayOutputStream();
        site.connection().objectStore("INVOICES").get("invoice", content);
        return content.toByteArray();
    }
}
