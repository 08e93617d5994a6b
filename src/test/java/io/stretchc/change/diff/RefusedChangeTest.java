package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A review fails the changes that {@code plan} refuses, and passes their harmless neighbours. */
final class RefusedChangeTest {
    private static final String FOO = "{ name: foo, account: APP, subjects: [\"foo.>\"], replicas: 3, placement: ha1 }";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A, subjects: [a]                      | B, subjects: [a]                                  | overlap those of stream `APP/A`
            A, subjects: [a]                      | A, state: absent; B, subjects: [a]                |
            A, subjects: [a, b]                   | A, subjects: [a]; B, subjects: [b]                |
            A, subjects: [a]; B, subjects: [b]    | A, subjects: [b]; B, subjects: [a]                |
            A                                     | A, storage: memory                                | cannot be updated in place
            A                                     | A, retention: workqueue                           | cannot be updated in place
            A, deny_delete: true                  | A, deny_delete: false                             | cannot be updated in place
            A, allow_direct: false                | A, allow_direct: true; M, mirror: { name: A }, mirror_direct: true |
            A, allow_direct: false                | A, allow_direct: false; M, mirror: { name: A }, mirror_direct: true | `mirror_direct` follows
            A, consumers: [{ name: c, max_ack_pending: 50 }] | A, consumer_limits: { max_ack_pending: 5 } | exceeds `consumer_limits`
            A, max_consumers: 1, consumers: [{ name: c }]    | A, max_consumers: 1, consumers: [{ name: d }] | cannot get its new consumers
            A, retention: workqueue, consumers: [{ name: c }] | A, retention: workqueue, consumers: [{ name: d }] | the undeclared consumer `c`
            A, retention: workqueue, consumers: [{ name: c }] | A, retention: workqueue, consumers: [{ name: c, state: absent }, { name: d }] |
            A, retention: workqueue, subjects: [a, b], consumers: [{ name: c, filter_subject: a }, { name: d, filter_subject: b }] \
              | A, retention: workqueue, subjects: [a, b], consumers: [{ name: c, filter_subject: b }, { name: d, filter_subject: a }] | each overlaps the old filter
            A, retention: interest, subjects: [a, b], consumers: [{ name: c, filter_subject: a }] \
              | A, retention: interest, subjects: [a, b], consumers: [{ name: c }] | could lose messages
            A                                     | A; B, max_age: 10ms                               | `max_age`
            A; B, max_age: 10ms                   | A, description: new; B, max_age: 10ms             |
            """)
    void aChangeOfStreamsIsRefused(String before, String after, @Nullable String reason) {
        List<String> refusals = refusals(Diffs.of(withStreams(before), withStreams(after), null));

        if (reason == null) {
            assertThat(refusals).isEmpty();
        } else {
            assertThat(refusals).isNotEmpty().allMatch(text -> text.contains(reason));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A                               | A, storage: memory                       |
            A, subjects: [a]                | B, subjects: [a], renamed_from: A        |
            A, subjects: [a]                | B, renamed_from: APP/A; A, state: absent |
            A; B, renamed_from: A           | A; B, renamed_from: A, max_msgs: 5       |
            A, deny_delete: true            | A, deny_delete: false                    |
            A, consumers: [{ name: c }]     | A, retention: workqueue                  |
            A, deny_delete: true            | A                                        | state the new value
            A, retention: workqueue         | A                                        |
            A, retention: interest          | B, renamed_from: A                       |
            A, consumer_limits: { max_ack_pending: 500 } | B, renamed_from: A | applies its `max_ack_pending`
            A, retention: workqueue, duplicate_window: 1h | B, renamed_from: A | at most 5 minutes
            A, retention: workqueue, consumers: [{ name: c, inactive_threshold: 1h }] | B, renamed_from: A | if that expired
            A, retention: workqueue, consumers: [{ name: c, replicas: 1 }] | A, retention: interest | as many replicas
            A, retention: workqueue, max_msgs: 500 | B, renamed_from: A                | would then discard pending ones
            A, no_ack: true                 | B, renamed_from: A                       | get no acknowledgements
            A; M, mirror: { name: A }       | A, storage: memory; M, mirror: { name: A } | stream `APP/M` copies it
            A; S, sources: [{ name: A }]    | B, renamed_from: A                       | stream `APP/S` copies it
            A; S, sources: [{ name: A }]    | A; T, renamed_from: S, sources: [{ name: A }] | a stream with `sources`
            A, subjects: [a]                | A, subjects: [a]; B, renamed_from: A     | also declares it as `APP/A`
            A, consumers: [{ name: c }, { name: d }] | A, retention: workqueue         | cannot have consumer `d`
            KV_A, subjects: ["$KV.A.>"]     | KV_A, subjects: ["$KV.A.>"], storage: memory |
            KV_A, subjects: ["$KV.A.>"]     | KV_B, subjects: ["$KV.B.>"], renamed_from: KV_A |
            KV_A, subjects: ["$KV.A.>"]     | B, renamed_from: KV_A                    | different kinds of subjects
            KV_A, subjects: ["$KV.A.>"], consumers: [{ name: c, filter_subject: $KV.A.k }] | KV_B, subjects: ["$KV.B.>"], renamed_from: KV_A | has its present name
            OBJ_A, subjects: ["$O.A.>"]     | OBJ_B, subjects: ["$O.B.>"], renamed_from: OBJ_A | has the name of its bucket
            """)
    void aStreamIsReplacedUnlessThatIsUnsafe(String before, String after, @Nullable String reason) {
        TopologyDiff diff = Diffs.of(
                withStreams(before).replace("2.10.27", "2.15.4"),
                withStreams(after).replace("2.10.27", "2.15.4"),
                null);

        if (reason == null) {
            assertThat(refusals(diff)).isEmpty();
            assertThat(diff.streams())
                    .extracting(StreamChange::kind)
                    .containsExactly(
                            before.contains("renamed_from") ? StreamChange.Kind.CHANGED : StreamChange.Kind.REPLACED);
        } else {
            assertThat(refusals(diff)).isNotEmpty().allMatch(text -> text.contains(reason));
        }
    }

    @Test
    void onlyANewNameNeedsNoControlOverTheConfiguration() {
        UnaryOperator<String> adopted = streams ->
                withStreams(streams).replace("2.10.27", "2.15.4") + "  - { code: IV108, reason: Adopted. }\n";

        assertThat(refusals(Diffs.of(adopted.apply("A"), adopted.apply("A, storage: memory"), null)))
                .singleElement()
                .asString()
                .contains("clients would use its incomplete copy");
        assertThat(refusals(Diffs.of(adopted.apply("A"), adopted.apply("B, storage: memory, renamed_from: A"), null)))
                .isEmpty();
    }

    @Test
    void theStageThatHidesAStreamIsListed() {
        TopologyDiff diff = Diffs.of(
                withStreams("A").replace("2.10.27", "2.15.4"),
                withStreams("A, storage: memory").replace("2.10.27", "2.15.4"),
                null);

        assertThat(diff.warnings()).extracting(Warning::text).anyMatch(text -> text.contains("hidden from clients"));
    }

    @Test
    void aSnapshotAddsTheSubjectsOfUndeclaredStreams() {
        String before = withStreams("A");
        String after = withStreams("A; B, subjects: [foo.new]");

        assertThat(refusals(Diffs.of(before, after, null))).isEmpty();
        assertThat(refusals(Diffs.of(before, after, ClusterFixture.healthy().snapshot())))
                .singleElement()
                .asString()
                .contains("overlap those of stream `APP/foo`");
    }

    @Test
    void aStreamThatIsNoLongerDeclaredStillNeedsItsServers() {
        String undeclared = Topologies.STRETCH.replace("streams:\n  - " + FOO, "streams: []");
        String retagged = undeclared.replace("8220 }, tags: [\"ha:1\"]", "8220 }, tags: [\"ha:2\"]");

        assertThat(refusals(Diffs.of(Topologies.STRETCH, undeclared, null))).isEmpty();
        assertThat(refusals(Diffs.of(Topologies.STRETCH, retagged, null)))
                .singleElement()
                .asString()
                .contains("must move off `us_1`");
    }

    @Test
    void aDowngradeIsRefusedOnlyIfNoRollbackMakesIt() {
        String before = Topologies.STRETCH.replace("2.10.27", "2.12.15");

        assertThat(refusals(Diffs.of(before, before.replace("2.12.15", "2.11.17"), null)))
                .isEmpty();
        assertThat(refusals(Diffs.of(before, Topologies.STRETCH, null)))
                .singleElement()
                .asString()
                .contains("no single plan");
    }

    @Test
    void aClusterIsRetiredOnlyOnItsOwn() {
        String before = superCluster("", "east", "west", "south");

        assertThat(refusals(Diffs.of(before, superCluster("", "east", "west"), null)))
                .isEmpty();
        assertThat(refusals(Diffs.of(before, superCluster("", "east", "west", "north"), null)))
                .singleElement()
                .asString()
                .contains("retires a cluster");
    }

    @Test
    void thePromotedMirrorOfAStreamThatMayBeOfflineGetsItsSubjects() {
        String mirrored = "{ name: A, account: APP, subjects: [a] }, { name: M, account: APP, mirror: { name: A } }";
        String promoted = "{ name: M, account: APP, subjects: [a] }";

        assertThat(refusals(
                        Diffs.of(superCluster(mirrored, "east", "west"), superCluster(promoted, "east", "west"), null)))
                .isEmpty();
    }

    private static String superCluster(String streams, String... clusters) {
        String sites = Stream.of(clusters)
                .map(name ->
                        "{ name: %1$s, cluster: %1$s, servers: [{ name: %1$s1, host: %1$s.example }] }".formatted(name))
                .collect(Collectors.joining(", "));
        return """
                format: 1
                cluster: { name: WORLD, server_version: 2.12.15 }
                sites: [%s]
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: S } }] }
                  - { name: APP, users: [{ user: app, password: { env: A } }] }
                streams: [%s]
                """.formatted(sites, streams);
    }

    /** Declares streams, which are given as their names and settings, and separated by semicolons. */
    private static String withStreams(String streams) {
        return Topologies.STRETCH.replace(
                FOO,
                Stream.of(streams.split("; ", -1))
                        .map(stream -> "{ account: APP, replicas: 3, placement: ha1, name: " + stream + " }")
                        .collect(Collectors.joining("\n  - ")));
    }

    private static List<String> refusals(TopologyDiff diff) {
        return diff.warnings().stream()
                .filter(RefusedChange.class::isInstance)
                .map(Warning::text)
                .toList();
    }
}
