package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.journal.ConsumerPosition;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A resumed run finds a consumer behind the position that its journal has from before a repair. No test can make a leader
 * fail between a snapshot and a call, so the journal gets a later position than the consumer ever had.
 */
final class RewoundConsumerIT {
    private static final int FIRST_PORT = 23_420;
    private static final int ACKNOWLEDGED = 2;
    private static final int RECORDED = 5;
    private static final int PUBLISHED = 8;

    @Test
    @Tag("long")
    void aResetRestoresThePosition(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.14.11", 3, FIRST_PORT), home)) {
            interruptAfterRewind(cluster, "limits");

            assertContinuesAtRecordedPosition(cluster, cluster.applyLastPlan());
        }
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, interest", "2.12.15, limits"})
    @Tag("long")
    void thePrintedCommandsRestoreIt(String version, String retention, @TempDir Path home) throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "needs the nats CLI");
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape(version, 3, FIRST_PORT), home)) {
            interruptAfterRewind(cluster, retention);

            CommandRun failed = cluster.applyLastPlan();

            assertThat(failed.code()).as("%s", failed).isEqualTo(3);
            String report = failed.err()
                    .lines()
                    .filter(line -> line.contains("FAIL IV303"))
                    .findFirst()
                    .orElseThrow();
            assertThat(report).contains("`billing`", "from 5 to 2");
            String commands = report.substring(report.indexOf("nats ")).replaceAll("--context=\\S+", "");
            CommandRun recreated = cluster.runAsOwner(NatsCli.find().orElseThrow(), List.of(commands));
            assertThat(recreated.code()).as("%s", recreated).isZero();
            assertContinuesAtRecordedPosition(cluster, cluster.applyLastPlan());
        }
    }

    private static void interruptAfterRewind(FaultyCluster cluster, String retention) throws Exception {
        cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, retention: " + retention);
        cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
        for (int count = 0; count < PUBLISHED; count++) {
            cluster.store("orders", 10);
        }
        for (int count = 0; count < ACKNOWLEDGED; count++) {
            cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
        }
        cluster.declare("{ name: OTHER, account: APP, replicas: 3 }");
        CommandRun planned = cluster.plan();
        assertThat(planned.code()).as("%s", planned).isZero();
        cluster.applyLastPlan("--pause-after", "census");

        Path journal = Path.of(cluster.lastPlanFile() + ".journal.jsonl");
        List<String> lines = Files.readAllLines(journal);
        Instant now = Instant.now();
        var recorded = new Entry.Positions(
                now,
                new StreamId("APP", "ORDERS"),
                List.of(new ConsumerPosition("billing", RECORDED, RECORDED, now, null)));
        String line = new JournalCodec().line(lines.size() + 1, lines.get(lines.size() - 1) + "\n", recorded);
        Files.writeString(journal, line, StandardOpenOption.APPEND);
    }

    private static void assertContinuesAtRecordedPosition(FaultyCluster cluster, CommandRun applied) {
        assertThat(applied.code()).as("%s", applied).isZero();
        for (int sequence = RECORDED + 1; sequence <= PUBLISHED; sequence++) {
            assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                    .isEqualTo(sequence);
        }
    }
}
