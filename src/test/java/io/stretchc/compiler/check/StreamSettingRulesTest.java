package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What nats-server would reject in a stream or consumer does not validate. */
class StreamSettingRulesTest {
    private static List<Diagnostic> findings(String version, String settings) {
        String topology = """
                format: 1
                cluster: { name: C, server_version: %s }
                sites: [{ name: s, servers: [{ name: a, host: a }, { name: b, host: b }, { name: c, host: c }] }]
                accounts: [{ name: APP }]
                streams: [{ account: APP, %s }]
                """.formatted(version, settings);
        return Topologies.check(topology);
    }

    private static List<Code> errors(String version, String settings) {
        return findings(version, settings).stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .map(Diagnostic::code)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name: S, num_replicas: 3, allow_rollup_hdrs: true, allow_msg_ttl: true, allow_atomic: true, allow_batched: true",
                "name: S, subject_delete_marker_ttl: 1m, consumer_limits: { max_ack_pending: 50, inactive_threshold: 1w }",
                "name: S, sealed: true, placement_cluster: C",
                "name: S, mirror: { name: A, opt_start_seq: 5, external: { api: p.API, deliver: p.in } }",
                "name: S, sources: [{ name: A, consumer: { name: feed, deliver_subject: in } }]",
                "kv: B, limit_marker_ttl: 1m, max_value_size: 1KB, allow_direct: false, sources: [{ name: KV_A }]",
                "kv: B, mirror: { name: KV_A }",
                "name: S, subjects: [s], sources: [{ name: T, filter_subject: t }] }, { name: T, account: APP, subjects: [t], sources: [{ name: S, filter_subject: s }]",
                "name: S, sources: [{ name: S, domain: leaf }, { name: A, subject_transforms: [{ src: a.*.c }, { src: a.b.* }] }]",
                "name: S, subjects: [s.*], republish: { src: s.*, dest: 'out.{{wildcard(1)}}' }, subject_transform: { dest: in.> }",
                "name: S, description: '', sources: [{ name: A, filter_subject: '' }], consumers: [{ name: c, filter_subject: '', filter_subjects: [a], deliver_subject: '' }]",
                "object: B, sealed: true",
                "name: S, consumers: [{ durable_name: c, ack_policy: flow_control, deliver_subject: out }]",
                "name: S, consumers: [{ name: c, backoff: [1s, 1m], ack_wait: 1000ms, max_deliver: 2, sample_freq: 10 }]",
                "name: S, retention: workqueue, consumers: [{ name: a, filter_subject: x }, { name: b, filter_subject: y }, { name: c, state: absent }]",
                "name: S, state: absent, mirror: { name: A }, subjects: [x]"
            })
    void validSettingsAreAccepted(String settings) {
        assertThat(errors("2.15.3", settings)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allow_msg_counter: true, retention: interest",
                "allow_msg_schedules: true, allow_rollup: false",
                "subject_delete_marker_ttl: 1m, deny_purge: true",
                "subject_delete_marker_ttl: 500ms",
                "persist_mode: async, replicas: 3",
                "sealed: true, max_age: 1h",
                "placement_cluster: OTHER",
                "consumers: [{ name: c, filter_subject: a, filter_subjects: [b] }]",
                "consumers: [{ name: c, filter_subjects: [a.b, a.*] }]",
                "consumers: [{ name: c, deliver_policy: by_start_sequence }]",
                "consumers: [{ name: c, deliver_policy: last_per_subject }]",
                "consumers: [{ name: c, start_seq: 5 }]",
                "consumers: [{ name: c, idle_heartbeat: 5s }]",
                "consumers: [{ name: c, deliver_subject: S }]",
                "consumers: [{ name: c, deliver_subject: out.* }]",
                "consumers: [{ name: c, deliver_subject: out, ack_policy: none, max_ack_pending: 5 }]",
                "consumers: [{ name: c, backoff: [1s], ack_wait: 2s }]",
                "consumers: [{ name: c, backoff: [1s, 2s], max_deliver: 1 }]",
                "consumers: [{ name: c, replicas: 3 }]",
                "replicas: 3, retention: interest, consumers: [{ name: c, replicas: 1 }]",
                "retention: workqueue, consumers: [{ name: c, ack_policy: all }]",
                "retention: workqueue, consumers: [{ name: a, filter_subject: x }, { name: b }]",
                "consumer_limits: { max_ack_pending: 5 }, consumers: [{ name: c, max_ack_pending: 6 }]",
                "consumers: [{ name: c, backoff: [0, 1s] }]",
                "mirror: { name: A, subject_transforms: [{ src: a.*.c }, { src: a.b.* }] }",
                "mirror: { name: A, external: { api: p.* } }",
                "sources: [{ name: A, subject_transforms: [{ src: a..b }] }]",
                "sources: [{ name: A, subject_transforms: [{ src: a.> }, { src: a.b, dest: c }] }]",
                "consumers: [{ name: c, ack_policy: flow_control, deliver_subject: out, idle_heartbeat: 5s }]",
                "consumers: [{ name: c, ack_policy: flow_control, deliver_subject: out, max_ack_pending: -1 }]",
                "max_consumers: 1, consumers: [{ name: a }, { name: b }]"
            })
    void rejectedSettingsAreOneError(String settings) {
        assertThat(errors("2.15.3", "name: S, " + settings)).containsExactly(Code.ST101);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2.9.25  | 2.10.27 | consumer_limits: { max_ack_pending: 5 }",
                "2.9.25  | 2.10.27 | sources: [{ name: A, subject_transforms: [{ src: a }] }]",
                "2.10.27 | 2.11.17 | subject_delete_marker_ttl: 1m",
                "2.11.17 | 2.12.15 | allow_atomic: true",
                "2.12.15 | 2.14.10 | mirror: { name: A, consumer: { name: c, deliver_subject: in } }",
                "2.9.25  | 2.10.27 | consumers: [{ name: c, filter_subjects: [a] }]",
                "2.11.17 | 2.12.15 | consumers: [{ name: c, priority_policy: prioritized, priority_groups: [g] }]"
            })
    void aSettingNeedsItsVersion(String tooOld, String sufficient, String settings) {
        assertThat(errors(tooOld, "name: S, " + settings)).containsExactly(Code.TP107);
        assertThat(errors(sufficient, "name: S, " + settings)).isEmpty();
    }

    @Test
    void aNewerSettingAtItsDefaultNeedsNoNewerVersion() {
        assertThat(errors("2.9.25", "name: S, allow_msg_ttl: false, persist_mode: default, compression: none"))
                .isEmpty();
    }

    @Test
    void eachStreamOfACycleIsReported() {
        assertThat(findings(
                        "2.15.3", "name: S, sources: [{ name: T }] }, { name: T, account: APP, mirror: { name: S }"))
                .filteredOn(finding -> finding.code() == Code.ST113)
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "max_msg_size: 2GB",
                "mirror: { name: A, start_time: yesterday }",
                "subject_transform: { src: S.>, dest: t }",
                "subject_transform: { src: S.*, dest: 't.{{unknown(1)}}' }",
                "republish: { src: S.*, dest: 'out.{{wildcard(2)}}' }",
                "subjects: [S.>], republish: { src: S.>, dest: S.again.> }",
                "mirror: { name: S }",
                "mirror_direct: true",
                "sources: [{ name: A }, { name: A }]",
                "max_msg_size: 1KB, mirror: { name: A } }, { name: A, account: APP, max_msg_size: 2KB",
                "max_age: 10ms",
                "duplicate_window: 10ms",
                "mirror: { name: A, filter_subject: a..b }"
            })
    void rejectedSettingsThatOnceCompiledAreOneWarning(String settings) {
        assertThat(errors("2.15.3", "name: S, " + settings)).isEmpty();
        assertThat(findings("2.15.3", "name: S, " + settings))
                .extracting(Diagnostic::code)
                .containsOnlyOnce(Code.ST113);
    }

    @Test
    void aDescriptionIsLimitedInBytes() {
        assertThat(findings("2.15.3", "name: S, description: " + "é".repeat(2048)))
                .extracting(Diagnostic::code)
                .doesNotContain(Code.ST113);
        assertThat(findings("2.15.3", "name: S, description: " + "é".repeat(2049)))
                .extracting(Diagnostic::code)
                .contains(Code.ST113);
    }

    @Test
    void olderVersionsRejectFiltersThatOverlapInPart() {
        String settings = "name: S, consumers: [{ name: c, filter_subjects: [a.*.c, a.b.*] }]";
        assertThat(errors("2.12.4", settings)).containsExactly(Code.ST101);
        assertThat(errors("2.12.5", settings)).isEmpty();
    }

    @Test
    void aBucketNeedsATransformToCopyAnotherOne() {
        assertThat(findings("2.15.3", "kv: B, sources: [{ name: KV_A }]"))
                .extracting(Diagnostic::code)
                .contains(Code.ST106);
        assertThat(findings(
                        "2.15.3",
                        "kv: B, sources: [{ name: KV_A, subject_transforms: [{ src: $KV.A.>, dest: $KV.B.> }] }]"))
                .extracting(Diagnostic::code)
                .doesNotContain(Code.ST106);
    }

    @Test
    void consumersHaveValidAndDistinctNames() {
        assertThat(errors("2.15.3", "name: S, consumers: [{ name: c }, { name: c, state: absent }]"))
                .containsExactly(Code.TP101);
        assertThat(errors("2.15.3", "name: S, consumers: [{ name: a.b }]")).hasSize(1);
    }
}
