package io.stretchc.recovery.stages.replace.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every kind of replacement passes its simulation, also if it is killed after any change and run again. */
final class ReplacementSimulationTest {
    private static final String READER = "consumers: [{ name: reader, ack_policy: explicit }]";
    private static final List<String> EDITS = List.of(
            "name: A | name: B, renamed_from: A, account: APP",
            "name: A, storage: memory | name: A, storage: file, account: APP",
            "name: A, allow_direct: true | name: A, retention: workqueue, account: APP",
            "name: A, retention: workqueue | name: A, retention: limits, account: APP",
            "name: A, retention: workqueue | name: A, retention: interest, account: APP",
            "name: A, retention: interest | name: B, retention: interest, renamed_from: A, account: APP",
            "name: A, deny_delete: true, allow_msg_ttl: true | name: A, deny_delete: false, account: APP",
            "name: A, deny_purge: true, discard: new, allow_atomic: true | name: B, deny_purge: true, renamed_from: A, account: APP",
            "name: A, subject_delete_marker_ttl: 1m, deny_delete: true | name: A, subject_delete_marker_ttl: 1m, storage: memory, account: APP",
            "name: A, retention: interest | name: A, retention: interest, renamed_from: APP/A, account: OPS",
            "name: A, storage: memory | name: B, storage: memory, renamed_from: APP/A, account: OPS");

    private static final class KilledException extends RuntimeException {}

    /** @param edit the settings of the stream before and after, separated by a bar */
    private record Case(ServerVersion version, String edit) {
        private ResolvedTopology topologyWith(String settings) {
            return Topologies.resolve("""
                    format: 1
                    cluster: { name: C, server_version: %s }
                    sites: [{ name: a, servers: [{ name: n1, host: a.example }, { name: n2, host: b.example }, { name: n3, host: c.example }] }]
                    accounts:
                      - { name: SYS, system: true, users: [{ user: sys, password: { env: S } }] }
                      - { name: APP, users: [{ user: app, password: { env: A } }] }
                      - { name: OPS, users: [{ user: ops, password: { env: O } }] }
                    streams: [{ %s, subjects: [a], replicas: 3, %s }]
                    """.formatted(version, settings, READER));
        }

        StreamSpec declared(int side) {
            String settings = edit.split(" \\| ", -1)[side] + (side == 0 ? ", account: APP" : "");
            return topologyWith(settings).source().streams().get(0);
        }

        PendingReplacement pending() {
            StreamSpec before = declared(0);
            StreamState origin = stateOf(
                    StreamId.of(before),
                    StreamRequest.of(before, List.of()),
                    List.of(new ConsumerState(
                            "reader",
                            /* durable= */ true,
                            0,
                            "{\"durable_name\":\"reader\",\"ack_policy\":\"explicit\",\"deliver_policy\":\"by_start_sequence\",\"opt_start_seq\":4}",
                            List.of(),
                            null)));
            return findIn(List.of(origin)).orElseThrow();
        }

        Optional<PendingReplacement> findIn(List<StreamState> streams) {
            return PendingReplacement.find(
                    declared(1),
                    id -> streams.stream()
                            .filter(stream -> StreamId.of(stream).equals(id))
                            .findFirst(),
                    version);
        }
    }

    private static StreamState stateOf(StreamId id, String json, List<ConsumerState> consumers) {
        ParsedStreamConfig parsed = ParsedStreamConfig.parse(json);
        var server = new ServerName("n1");
        return new StreamState(
                id.account(),
                id.name(),
                new StreamConfig(3, null, List.of(), List.of("a"), parsed.storage(), "limits", json),
                List.of(),
                consumers,
                new StreamState.Live(server, List.of(new StreamState.Replica(server, 10, 100, 1, 10))));
    }

    static Stream<Arguments> cases() {
        return Stream.of(new ServerVersion(2, 12, 15), new ServerVersion(2, 15, 4))
                .flatMap(version -> EDITS.stream().map(edit -> Arguments.of(new Case(version, edit))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aReplacementIsCompletedAfterAKillAtAnyChange(Case edit) {
        PendingReplacement pending = edit.pending();
        var changes = new AtomicInteger();
        assertThat(new ReplacementSimulation(pending, edit.version(), changes::incrementAndGet)
                        .findViolation(Optional.of(pending)))
                .isEmpty();
        assertThat(changes).hasValueGreaterThan(5);

        for (int last = 1; last <= changes.get(); last++) {
            var left = new AtomicInteger(last);
            var simulation = new ReplacementSimulation(pending, edit.version(), () -> {
                if (left.decrementAndGet() == 0) {
                    throw new KilledException();
                }
            });
            assertThatThrownBy(() -> simulation.findViolation(Optional.of(pending)))
                    .isInstanceOf(KilledException.class);

            assertThat(simulation.findViolation(edit.findIn(observe(simulation.cluster()))))
                    .as("after change %s", last)
                    .isEmpty();
        }
    }

    private static List<StreamState> observe(SimulatedParts cluster) {
        var streams = new ArrayList<StreamState>();
        cluster.streams().forEach((id, stream) -> streams.add(stateOf(id, stream.form.json(), List.of())));
        return streams;
    }

    @Test
    void aReplacementThatNatsServerWouldRejectIsRefused() {
        var tooOld = new ServerVersion(2, 11, 17);
        PendingReplacement pending = new Case(new ServerVersion(2, 15, 4), EDITS.get(0)).pending();

        assertThat(ReplacementSimulation.findRefusal(pending, tooOld)
                        .orElseThrow()
                        .problem())
                .contains("failed in a simulation", "`mirror` is removed");
    }

    @Test
    void aLostMessageAndASecondOpenStreamAreFound() throws QueryFault {
        var edit = new Case(new ServerVersion(2, 15, 4), EDITS.get(0));
        PendingReplacement pending = edit.pending();
        var lost = new SimulatedParts(pending, edit.version(), () -> {});
        var doubled = new SimulatedParts(pending, edit.version(), () -> {});

        lost.delete(pending.replacement().origin());
        doubled.create(pending.replacement().stream(), new SimulatedPart(pending.result()));

        assertThat(lost.violations()).containsExactly("no stream has all its messages");
        assertThat(doubled.violations()).containsExactly("two streams accept its writes");
    }
}
