package io.stretchc.recovery.run.calls;

import static io.stretchc.recovery.steps.Trait.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.codec.Samples;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Action.CompletionEvidence;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.StreamId;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of step makes a call, unless it only waits or is known to be done by other evidence. */
class ActionCallsTest {
    private static final String NAME = "us_1";

    private static List<Action> actions() {
        return Samples.of(Action.class);
    }

    @ParameterizedTest
    @MethodSource("actions")
    void everyActionHasACallUnlessItOnlyWaitsOrVerifies(Action action) {
        boolean nothing = action.is(WAITS)
                || action.completionEvidence() == CompletionEvidence.OPERATOR_CONFIRMATION
                || action.completionEvidence() == CompletionEvidence.INVARIANTS;

        Optional<Call> call = action.accept(actionCalls(new ClusterFixture.Stream("emea_1", "us_1", "us_2")));

        assertThat(call.isEmpty()).isEqualTo(nothing);
    }

    @Test
    void anInterestStreamKeepsItsLeaderAndItsCompleteReplicas() {
        var stream = new ClusterFixture.Stream("us_1", "us_2", "emea_1");
        stream.first = stream.ackFloor + 1;
        assertThat(describeMove(stream)).contains("\"us_1\"");

        stream.retention = "interest";
        assertThat(describeMove(stream)).contains("\"us_2\"");

        stream.discarded.add("emea_1");
        assertThat(describeMove(stream)).contains("\"emea_1\"");
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, 9, false", "2.10.27, 10, true", "2.11.17, 1, true"})
    void aMoveWaitsForANewDestinationIfARejectionWouldAlterThePlacement(String version, int uptime, boolean isCalled) {
        ClusterFixture world = ClusterFixture.healthy();
        String serverTime =
                Instant.parse("2026-01-01T00:00:00Z").plusSeconds(uptime).toString();
        world.server("emea_2").links =
                new ServerState.Links(serverTime, List.of(), List.of(), null, null, 0, List.of());
        var stream = new ClusterFixture.Stream("us_1", "us_2", "emea_1");
        stream.placement = List.of("ha:1");
        var move = new MoveReplica(new StreamId(NAME, NAME), List.of(new ServerName("us_1")), 0, List.of("dc:2"));

        Optional<Call> call = actionCalls(
                        world, stream, ServerVersion.parse(version).orElseThrow())
                .moveReplica(move);

        assertThat(call.isPresent()).isEqualTo(isCalled);
    }

    private static String describeMove(ClusterFixture.Stream stream) {
        List<ServerName> sources =
                Stream.of("us_1", "us_2", "emea_1").map(ServerName::new).toList();
        return actionCalls(stream)
                .moveReplica(new MoveReplica(new StreamId(NAME, NAME), sources, 2, List.of()))
                .orElseThrow()
                .detail();
    }

    private static ActionCalls actionCalls(ClusterFixture.Stream stream) {
        return actionCalls(ClusterFixture.healthy(), stream, new ServerVersion(2, 12, 15));
    }

    private static ActionCalls actionCalls(ClusterFixture world, ClusterFixture.Stream stream, ServerVersion version) {
        stream.account = NAME;
        world.with(NAME, stream);
        StreamSpec some = ClusterFixture.TOPOLOGY.source().streams().get(0);
        var declared = some.withId(new AccountName(NAME), new StreamName(NAME));
        return new ActionCalls(
                unused(Cluster.class),
                unused(Driver.class),
                version,
                List.of(declared),
                Map.of(),
                Set.of(),
                world.snapshot(),
                () -> {},
                new CopyReporter(unused(Clock.class), line -> {}),
                action -> Optional.empty());
    }

    /** Returns a collaborator that fails on any use: this test creates calls, and does not make them. */
    private static <T> T unused(Class<T> port) {
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    throw new IllegalStateException(method.getName());
                }));
    }
}
