package io.stretchc.cluster.observe.deletions;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.recovery.plan.Tenants;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ConsumerReturnProbeTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** A consumer that has come back a minute after its creation. Times are seconds after {@link #START}. */
    private static final class History implements ClusterQuery {
        String version = "2.12.15";
        String streamGroup = "S-R3F-stream";
        String consumerGroup = "C-R3F-consumer";
        int metaElected = 0;
        int streamCreated = 10;
        int created = 20;
        int elected = 80;
        int term = 1;
        boolean isUsed;
        boolean answers = true;

        ClusterSnapshot probe() throws QueryFault {
            ClusterSnapshot healthy = Tenants.healthy(version).snapshot();
            List<StreamState> streams = healthy.streams().stream()
                    .map(stream -> stream.name().equals("foo") ? withHistory(stream) : stream)
                    .toList();
            return new ConsumerReturnProbe(this, Timeouts.DEFAULT)
                    .probe(healthy.with(healthy.servers(), healthy.meta(), streams));
        }

        private StreamState withHistory(StreamState stream) {
            ConsumerState consumer = stream.consumers().get(0);
            var unused = new ConsumerState.Unused(START.plusSeconds(elected), /* returned= */ false);
            var live = new StreamState.Live(
                    /* listed= */ true,
                    stream.live().leader(),
                    stream.live().replicas(),
                    null,
                    List.of(),
                    null,
                    /* unassigned= */ false,
                    START.plusSeconds(streamCreated),
                    streamGroup,
                    null,
                    null);
            return stream.with(
                    stream.members(),
                    List.of(consumer.with(
                                    consumer.members(),
                                    requireNonNull(consumer.live()).withUnused(isUsed ? null : unused))
                            .createdAt(START.plusSeconds(created))
                            .inRaftGroup(consumerGroup)),
                    live);
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (!answers) {
                return new Reply.TimedOut();
            }
            return new Reply.Answer("""
                    {"data":{"SYS":{"_meta_":{"leader_since":"%s"}},"APP":{"%s":{"term":%s}}}}""".formatted(START.plusSeconds(metaElected), consumerGroup, term));
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return List.of();
        }

        @Override
        public void close() {}
    }

    @Test
    void statusAndVerifyNameAConsumerWhoseFirstLeaderCameLongAfterItsCreation() throws QueryFault {
        ClusterSnapshot snapshot = new History().probe();

        assertThat(findViolations(snapshot))
                .singleElement()
                .satisfies(finding -> assertThat(finding.evidence()).contains("nats consumer rm -f -- foo dur"));
        assertThat(StatusReader.read(ClusterFixture.TOPOLOGY, snapshot, null, "t.yaml", List.of())
                        .streamProblems())
                .extracting(Problem::kind)
                .contains(ProblemKind.CONSUMER_RETURNED);
    }

    @Test
    void aSuspectIsUnknownWithoutAnAnswer() throws QueryFault {
        var history = new History();
        history.answers = false;
        ClusterSnapshot snapshot = history.probe();
        var context = new CheckContext(ClusterFixture.TOPOLOGY, snapshot, snapshot, null, ConfigComparison.UNKNOWN);

        assertThat(HealthChecks.evaluateInvariants(context))
                .filteredOn(finding -> finding.invariant() == Invariant.IV411)
                .extracting(Finding::verdict)
                .containsExactly(Verdict.UNKNOWN);
    }

    static Stream<Named<Consumer<History>>> otherCauses() {
        return Stream.of(
                named("a later election", history -> history.term = 2),
                named("a slow creation", history -> history.elected = 35),
                named("a creation that waited for a meta leader", history -> history.metaElected = 70),
                named("a stream that had one replica", history -> history.streamGroup = "S-R1F-stream"),
                named("a consumer that had one replica", history -> history.consumerGroup = "C-R1F-consumer"),
                named("a version that keeps the name with one replica", history -> history.version = "2.11.17"),
                named("memory storage", history -> history.consumerGroup = "C-R3M-consumer"),
                named("a restore", history -> history.streamCreated = 79),
                named("a version without the fault", history -> history.version = "2.15.4"),
                named("a client that has taken it over", history -> history.isUsed = true));
    }

    @ParameterizedTest
    @MethodSource("otherCauses")
    void aConsumerWithAnotherExplanationIsNotNamed(Consumer<History> cause) throws QueryFault {
        var history = new History();
        cause.accept(history);

        assertThat(findViolations(history.probe())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, false, 1", "2.12.15, false, 1", "2.12.15, true, 0", "2.15.4, false, 0"})
    void anUnusedConsumerIsShownAsNotCheckedAfterAnElection(String version, boolean isUsed, int entries)
            throws QueryFault {
        var history = new History();
        history.version = version;
        history.isUsed = isUsed;
        history.term = 2;
        ClusterSnapshot snapshot = history.probe();
        var context = new CheckContext(ClusterFixture.TOPOLOGY, snapshot, snapshot, null, ConfigComparison.UNKNOWN);

        assertThat(HealthChecks.evaluateInvariants(context))
                .filteredOn(finding -> finding.invariant() == Invariant.IV411)
                .flatMap(Finding::notChecked)
                .hasSize(entries);
    }

    private static List<Finding> findViolations(ClusterSnapshot snapshot) {
        var context = new CheckContext(ClusterFixture.TOPOLOGY, snapshot, snapshot, null, ConfigComparison.UNKNOWN);
        return HealthChecks.evaluateInvariants(context).stream()
                .filter(finding -> finding.invariant() == Invariant.IV411 && finding.verdict() == Verdict.BROKEN)
                .toList();
    }
}
