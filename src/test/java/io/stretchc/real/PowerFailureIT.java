package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All servers are killed right after the creation of a stream, and only one site starts again. Its servers then have
 * one replica of the stream, and do not know its peers.
 */
@Tag("long")
@Tag("failover")
final class PowerFailureIT {
    private static final int PORTS = 29_500;
    private static final String NEW_STREAM = "KV_LOAD";

    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = "2.10.27")
    void aFailoverWithoutStandInsKeepsTheNewStream(String version) throws IOException {
        try (var lab = SiteLossLab.up(home, PORTS, version)) {
            long lastSequence = createStreamAndCutPower(lab);
            lab.runOk("plan", lab.topology(), "--lost", "us", "-o", lab.plan().toString());

            assertFailsOver(lab, lastSequence);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "2.12.15")
    void theRemedyInThePlanKeepsTheNewStreamDespiteTheStandIns(String version) throws IOException {
        try (var lab = SiteLossLab.up(home, PORTS, version)) {
            long lastSequence = createStreamAndCutPower(lab);
            lab.runOk("plan", lab.topology(), "--lost", "us", "-o", lab.plan().toString());
            assertThat(Files.readString(lab.plan())).contains("Stop the publishers of `acc1/" + NEW_STREAM + "`");

            CommandRun first = lab.apply();
            if (first.code() != ExitCode.OK.number()) { // The survivor can also win the election.
                assertThat(first.code()).as("%s", first).isEqualTo(ExitCode.STOPPED.number());
                repair(lab);
            }

            assertFailsOver(lab, lastSequence);
        }
    }

    private void repair(SiteLossLab lab) throws IOException {
        Path repair = home.resolve("repair.yaml");
        lab.runOk("plan", lab.topology(), "-o", repair.toString());
        assertThat(Files.readString(repair)).contains("scenario:\n  kind: refill\n");
        lab.runOk(
                "apply",
                repair.toString(),
                "--approve",
                PlanFiles.readId(repair).substring(0, 12));
    }

    /** Returns the last sequence of the new stream. The load creates no consumer on a bucket. */
    private long createStreamAndCutPower(SiteLossLab lab) throws IOException {
        lab.runOk(
                "lab", "load", lab.topology(), "--streams", "kv", "--tag", "ha:1", "--for", "1s", "--ledger", ledger());
        await().until(() -> lab.lastSequences(NEW_STREAM).stream().distinct().count() == 1);
        long lastSequence = lab.lastSequences(NEW_STREAM).get(0);
        assertThat(lastSequence).isPositive();
        lab.runOk("lab", "kill", "us", "emea");
        lab.runOk("lab", "start", "emea", "--no-wait");
        await().ignoreExceptionsInstanceOf(AssertionError.class).until(() -> countJetStreamServers(lab) == 3);
        assertThat(lab.observe().path("streams").findValues("unassigned")).hasSize(1);
        return lastSequence;
    }

    private static long countJetStreamServers(SiteLossLab lab) throws IOException {
        return lab.observe()
                .path("servers")
                .valueStream()
                .filter(server -> server.path("jetstream").asText().equals("enabled"))
                .count();
    }

    private void assertFailsOver(SiteLossLab lab, long lastSequence) throws IOException {
        CommandRun applied = lab.apply();

        assertThat(applied.code()).as("%s", applied).isZero();
        assertThat(lab.lastSequences(NEW_STREAM)).containsExactly(lastSequence, lastSequence, lastSequence);
        Reports.assertNoMessageLost(lab.run("lab", "audit", lab.topology(), "--ledger", ledger(), "--format", "json"));
        lab.assertNoMessageLost();
    }

    private String ledger() {
        return home.resolve("new-stream.jsonl").toString();
    }
}
