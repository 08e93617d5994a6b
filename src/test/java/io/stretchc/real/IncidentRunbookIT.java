package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the incident runbook for each design, in a lab of its example topology. A message from before the incident must
 * be there at the end. Skipped without the {@code nats} CLI.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class IncidentRunbookIT {
    private static final Path RUNBOOK = Path.of("src/docs/runbook.md");
    private static final int FIRST_PORT = 29300;

    private static final String ACC1 = "--account acc1";
    private static final String APP = "--account APP";
    private static final String APP_IN_EAST = "--account APP --in-site east";
    private static final String APP_IN_WEST = "--account APP --in-site west";

    @TempDir
    private Path home = Path.of("");

    @BeforeEach
    void assumeNatsCli() {
        assumeTrue(NatsCli.find().isPresent(), "no nats CLI on PATH, and STRETCHC_NATS_CLI names none");
    }

    @Test
    @Tag("failover")
    void twoSitesFailOverAndBack() throws Exception {
        try (var reader = open()) {
            startLab(reader, "stretch");
            publish(reader, ACC1, "foo.1", "before");
            reader.prepare("stretchc lab kill us");

            reader.runSection("First steps");
            reader.runSection("Fail over to the surviving site");
            publish(reader, ACC1, "foo.2", "meanwhile");
            reader.runSection("Fail back to the rebuilt site");

            awaitMessage(reader, ACC1, "foo 1", "before");
            awaitMessage(reader, ACC1, "foo 2", "meanwhile");
        }
    }

    @Test
    @Tag("failover")
    void aSiteRejoinsAfterATemporaryFailover() throws Exception {
        try (var reader = open()) {
            startLab(reader, "stretch");
            publish(reader, ACC1, "foo.1", "before");
            reader.prepare("stretchc lab kill us");

            reader.runSection("First steps");
            reader.runSection("Temporary failover");
            reader.runSection("If you cannot run apply");

            awaitMessage(reader, ACC1, "foo 1", "before");
        }
    }

    @Test
    @Tag("failover")
    void oneOfThreeSitesRejoinsWithoutAFailover() throws Exception {
        try (var reader = open()) {
            startLab(reader, "three-site");
            publish(reader, APP, "orders.1", "before");
            reader.prepare("stretchc lab kill east");

            reader.runSection("First steps");
            publish(reader, APP, "orders.2", "meanwhile");
            awaitMetaLeader(reader, APP);
            reader.runSection("Three sites");

            awaitMessage(reader, APP, "ORDERS 1", "before");
            awaitMessage(reader, APP, "ORDERS --last-for orders.2", "meanwhile");
        }
    }

    @Test
    @Tag("mirrored")
    void mirroredClustersFailOverAndGetTheUnmirroredMessageBack() throws Exception {
        try (var reader = open()) {
            startLab(reader, "mirrored");
            publish(reader, APP_IN_EAST, "orders.1", "before");
            awaitMessage(reader, APP_IN_WEST, "ORDERS 1", "before");
            reader.prepare("stretchc checkpoint prod.yaml\nstretchc lab partition 'east|west'");
            publish(reader, APP_IN_EAST, "orders.2", "unmirrored");
            reader.prepare("stretchc lab kill east\nstretchc lab heal");

            reader.runSection("First steps");
            reader.runSection("Promote the standby site");
            publish(reader, APP_IN_WEST, "orders.3", "meanwhile");
            reader.prepare("stretchc lab start east");
            reader.runSection("Bring back the former primary");

            awaitMessage(reader, APP_IN_EAST, "ORDERS 1", "before");
            awaitMessage(reader, APP_IN_EAST, "ORDERS --last-for orders.2", "unmirrored");
            awaitMessage(reader, APP_IN_EAST, "ORDERS --last-for orders.3", "meanwhile");
        }
    }

    @Test
    @Tag("super-clusters")
    void aRegionReturnsWithItsMessages() throws Exception {
        try (var reader = open()) {
            loseRegion(reader);

            reader.runSection("Let the region return");

            awaitMessage(reader, APP_IN_WEST, "ORDERS 1", "before");
            publish(reader, APP_IN_WEST, "orders.2", "afterwards");
            awaitMessage(reader, APP_IN_WEST, "ORDERS --last-for orders.2", "afterwards");
        }
    }

    @Test
    @Tag("super-clusters")
    void aMirrorReplacesTheStreamOfALostRegion() throws Exception {
        try (var reader = open()) {
            loseRegion(reader);

            String heading = "Replace a stream with its mirror";
            replaceOriginAndMirror(Walkthrough.firstYamlBlock(reader.section(heading)));
            reader.runSection(heading);
            publish(reader, APP_IN_WEST, "orders.2", "meanwhile");
            reader.runSection("Let the region return");

            awaitMessage(reader, APP_IN_WEST, "ORDERS_DR 1", "before");
            awaitMessage(reader, APP_IN_WEST, "ORDERS_DR --last-for orders.2", "meanwhile");
            awaitMessage(reader, APP_IN_WEST, "ORDERS 1", "before");
        }
    }

    private static void loseRegion(ManualReader reader) throws Exception {
        startLab(reader, "super-cluster");
        publish(reader, APP_IN_EAST, "orders.1", "before");
        awaitMessage(reader, APP_IN_WEST, "ORDERS_DR 1", "before");
        reader.prepare("stretchc lab kill east");
        awaitMetaLeader(reader, APP_IN_WEST);

        reader.runSection("First steps");
        reader.runSection("Declare the region lost");
    }

    private void replaceOriginAndMirror(String streams) throws IOException {
        Path topology = home.resolve("prod.yaml");
        String before = Files.readString(topology);
        String after =
                before.replaceAll("(?m)^  - \\{ name: ORDERS(_DR)?,.*\n", "").replace("\nstreams:\n", "\n" + streams);
        assertThat(after).contains(streams).doesNotContain("mirror:");
        Files.writeString(topology, after);
    }

    private ManualReader open() throws IOException {
        return new ManualReader(RUNBOOK, home, FIRST_PORT);
    }

    private static void startLab(ManualReader reader, String example) throws Exception {
        reader.prepare("cp topologies/%s.yaml prod.yaml\nstretchc lab up prod.yaml".formatted(example));
    }

    /** Repeats the message with the same ID until it is acknowledged, as an application does during an election. */
    private static void publish(ManualReader reader, String client, String subject, String text) {
        awaitSuccess(reader, client, "pub --jetstream -H Nats-Msg-Id:%2$s %1$s %2$s".formatted(subject, text));
    }

    /** The message is named by the arguments of {@code nats stream get}. */
    private static void awaitMessage(ManualReader reader, String client, String message, String text) {
        awaitSuccess(reader, client, "stream get %s | grep -x %s".formatted(message, text));
    }

    /** Only the meta leader lists streams. An operator needs longer to begin than its election takes. */
    private static void awaitMetaLeader(ManualReader reader, String client) {
        awaitSuccess(reader, client, "stream ls --names");
    }

    private static void awaitSuccess(ManualReader reader, String client, String natsCommand) {
        String script = "eval \"$(stretchc lab env %s)\"\nnats %s".formatted(client, natsCommand);
        await().pollInSameThread().untilAsserted(() -> reader.prepare(script));
    }
}
