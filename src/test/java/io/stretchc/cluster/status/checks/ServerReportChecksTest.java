package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClientUsage;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.language.topology.ServerName;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code status} makes of the health checks, limits and consumer activity that servers report. */
final class ServerReportChecksTest {

    private final ClusterFixture world = ClusterFixture.healthy();

    @Test
    void aStoppedReplicaIsNotCatchingUp() {
        assertThat(kinds(Topologies.STRETCH, world.stopped("foo", "us_1")))
                .containsExactly(ProblemKind.REPLICA_STOPPED);
    }

    @Test
    void otherErrorsOfAHealthCheckAreQuoted() {
        var error = new ServerHealth.Failure(
                "",
                "",
                "",
                "JetStream is still recovering meta layer",
                /* stopped= */ false,
                /* unloaded= */ false,
                /* rejected= */ false);
        world.server("us_3").health = new ServerHealth(/* answered= */ true, List.of(error));

        assertThat(world.status().clusterProblems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(ProblemKind.HEALTH_CHECK_FAILS);
            assertThat(problem.text()).contains("`us_3`", error.text());
        });
    }

    @Test
    void anUnansweredHealthCheckDoesNotPass() {
        world.server("us_1").health = ServerHealth.UNANSWERED;

        assertThat(HealthChecks.evaluateInvariants(context(Topologies.STRETCH, world)))
                .filteredOn(finding -> finding.invariant() == Invariant.IV203)
                .extracting(Finding::verdict)
                .containsExactly(Verdict.UNKNOWN);
    }

    @Test
    void aStalledConsumerIsAWarning() {
        world.stream("foo").consumerStalled = true;

        assertThat(kinds(Topologies.STRETCH, world)).containsExactly(ProblemKind.CONSUMER_STALLED);
    }

    @ParameterizedTest
    @CsvSource({
        "max_streams: 1, LIMIT_REACHED",
        "max_consumers: 1, CONSUMER_LIMIT_REACHED",
        "max_file: 160, ACCOUNT_FULL",
        "max_file: 160, ACCOUNT_LOW"
    })
    void aLimitOfAnAccountIsNamed(String limit, ProblemKind kind) {
        assertThat(kinds(withAccountLimits(limit), world)).contains(kind);
    }

    @Test
    void limitsWithRoomAreNoProblem() {
        assertThat(kinds(withAccountLimits("max_streams: 2, max_consumers: 2, max_file: 1000"), world))
                .isEmpty();
    }

    @Test
    void aLimitOfAServerIsNamed() {
        world.server("us_1").version = "2.12.15";
        world.server("us_1").limits = new ServerLimits(2, 0, 0, 0, 0, 0);
        world.server("us_2").limits = new ServerLimits(0, 0, 0, 0, 0, 10);
        world.server("emea_1").limit = 500;
        world.stream("foo").more = ",\"max_bytes\":500";

        assertThat(HealthChecks.findProblems(context(Topologies.STRETCH, world)))
                .filteredOn(problem -> problem.kind() == ProblemKind.LIMIT_REACHED)
                .flatExtracting(Problem::servers)
                .extracting(ServerName::text)
                .containsExactlyInAnyOrder("us_1", "us_2", "emea_1");
    }

    @ParameterizedTest
    @CsvSource({
        "max_connections: 4, 1",
        "max_conn: 5, 0",
        "max_leafnodes: 2, 1",
        "max_leafs: 3, 0",
        "max_subscriptions: 9, 1",
        "max_subs: 10, 0",
        "max_connections: -1, 0"
    })
    void connectionsCountOnAllServersAndSubscriptionsForEachConnection(String limit, int warnings) {
        var usage = new ClientUsage(/* isComplete= */ true, 0, List.of(new ClientUsage.OfAccount("APP", 2, 1, 9)));
        world.server("us_1").limits = ServerLimits.NONE.withClients(usage);
        world.server("us_2").limits = ServerLimits.NONE.withClients(usage);
        String topology = Topologies.STRETCH.replace(
                "  - name: APP\n", "  - name: APP\n    extra: { limits: { " + limit + " } }\n");

        assertThat(kinds(topology, world)).isEqualTo(Collections.nCopies(warnings, ProblemKind.LIMIT_REACHED));
    }

    @Test
    void aServerThatDoesNotReportItsClientsIsNamed() {
        world.server("us_1").limits =
                ServerLimits.NONE.withClients(new ClientUsage(/* isComplete= */ false, 0, List.of()));

        assertThat(world.status().clusterProblems())
                .flatExtracting(Problem::servers)
                .containsExactly(new ServerName("us_1"));
    }

    private static String withAccountLimits(String limits) {
        return Topologies.STRETCH.replace("  - name: APP\n", "  - name: APP\n    jetstream: { " + limits + " }\n");
    }

    private static CheckContext context(String topology, ClusterFixture world) {
        return new CheckContext(Topologies.resolve(topology), world.snapshot(), null, null, ConfigComparison.UNKNOWN);
    }

    private static List<ProblemKind> kinds(String topology, ClusterFixture world) {
        return HealthChecks.findProblems(context(topology, world)).stream()
                .map(Problem::kind)
                .toList();
    }
}
