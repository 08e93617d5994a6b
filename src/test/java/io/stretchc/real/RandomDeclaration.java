package io.stretchc.real;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The declaration of a stream with one consumer, whose keys are changed at random. It may be invalid.
 *
 * @param kind the key that holds the name
 */
record RandomDeclaration(
        String kind, String name, SortedMap<String, String> stream, SortedMap<String, String> consumer) {
    /** The streams that the mirrors and sources name. */
    static final String ORIGINS =
            "{ name: O1, account: APP, subjects: [o1.>] }, { name: O2, account: APP, subjects: [o2.>] }";

    /** One change on each line. Semicolons separate its keys, and {@code NAME} is the name of the stream. */
    private static final List<String> STREAM_CHANGES = """
            description: "a: b"
            description: ""
            subjects: [NAME.>]
            subjects: [NAME.b, NAME.a]
            subjects: []
            replicas: 3
            replicas: 2
            replicas: 1
            placement: left
            placement: right
            history: 5
            ttl: 1h
            limit_marker_ttl: 1m
            max_value_size: 1KB
            state: absent
            retention: interest
            retention: workqueue
            storage: memory
            discard: new
            discard: new; discard_new_per_subject: true; max_msgs_per_subject: 2
            max_msgs: 0
            max_msgs: 10
            max_bytes: 1mb
            max_bytes: -1
            max_age: 0
            max_age: 30s
            max_age: 1w
            max_msgs_per_subject: 5
            max_msg_size: 1KB
            max_consumers: 1
            duplicate_window: 0
            duplicate_window: 10s
            duplicate_window: 1h
            compression: s2
            compression: none
            allow_direct: true
            allow_direct: false
            mirror_direct: true
            mirror_direct: false
            allow_rollup_hdrs: true
            allow_rollup_hdrs: false
            deny_delete: true
            deny_purge: true
            no_ack: true
            first_seq: 100
            mirror: { name: O1 }
            mirror: { name: O1, filter_subject: o1.a, opt_start_seq: 3 }
            mirror: { name: O1, subject_transforms: [{ src: o1.>, dest: m.> }] }
            sources: [{ name: O1 }]
            sources: [{ name: O2, opt_start_time: "2026-01-01T01:00:00+01:00" }, { name: O1, filter_subject: o1.a }]
            sources: [{ name: O1, filter_subject: o1.a }, { name: O1, filter_subject: o1.b }]
            sources: [{ name: O1 }, { name: O1 }]
            sources: [{ name: O1, filter_subject: other }]
            sources: [{ name: O1, opt_start_seq: 2, opt_start_time: "2026-01-01T00:00:00Z" }]
            sources: [{ name: O1, subject_transforms: [{ src: o1.*, dest: "s.{{wildcard(1)}}" }] }]
            sources: [{ name: O1, subject_transforms: [{ src: o1.*, dest: "s.{{wildcard(2)}}" }] }]
            sources: [{ name: O1, subject_transforms: [{ src: o1.>, dest: s.> }, { src: o1.a, dest: t }] }]
            sources: [{ name: O1, subject_transforms: [{ src: o1.a, dest: "" }] }]
            republish: { src: NAME.>, dest: out.NAME.> }
            republish: { src: ">", dest: out.NAME.>, headers_only: true }
            republish: { src: NAME.>, dest: NAME.again.> }
            republish: { src: NAME.*, dest: out.> }
            republish: { src: elsewhere, dest: out }
            subject_transform: { src: NAME.>, dest: t.> }
            subject_transform: { src: NAME.*, dest: "t.{{partition(3,1)}}" }
            subject_transform: { src: NAME.*, dest: "t.{{unknown(1)}}" }
            subject_transform: { src: NAME.>, dest: t }
            metadata: { team: shop, empty: "" }
            metadata: { _nats.mine: x }
            metadata: {}
            sealed: true
            consumer_limits: { max_ack_pending: 50 }
            consumer_limits: { inactive_threshold: 1h }
            consumer_limits: {}
            allow_msg_ttl: true
            allow_msg_ttl: true; subject_delete_marker_ttl: 1m
            allow_msg_counter: true
            allow_atomic: true
            allow_msg_schedules: true
            persist_mode: async
            persist_mode: default
            allow_batched: true
            """.lines().toList();

    private static final List<String> CONSUMER_CHANGES = """
            description: "a: b"
            filter_subject: NAME.a
            filter_subject: ">"
            filter_subject: elsewhere
            filter_subject: ""
            deliver_subject: ""
            filter_subjects: [NAME.a]
            filter_subjects: [NAME.b, NAME.a]
            filter_subjects: [NAME.*.b, NAME.a.*]
            deliver_policy: new
            deliver_policy: last
            deliver_policy: last_per_subject; filter_subject: NAME.>
            deliver_policy: by_start_sequence; opt_start_seq: 5
            deliver_policy: by_start_time; opt_start_time: "2026-01-01T01:00:00.5+01:00"
            ack_policy: none
            ack_policy: all
            ack_policy: flow_control; flow_control: true; idle_heartbeat: 1s; deliver_subject: push.NAME
            ack_policy: flow_control; flow_control: true; idle_heartbeat: 5s; deliver_subject: push.NAME
            ack_wait: 0
            ack_wait: 45s
            max_deliver: 0
            max_deliver: 2
            max_deliver: -1
            backoff: [1s, 5s]
            backoff: [0, 1s]
            backoff: []
            max_ack_pending: 0
            max_ack_pending: -1
            max_ack_pending: 20
            replay_policy: original
            sample_freq: 50%
            sample_freq: "0"
            headers_only: true
            state: absent
            max_waiting: 0
            max_waiting: 7
            max_batch: 10
            max_batch: -1
            max_expires: 1m
            max_bytes: 1KB
            max_bytes: -1
            deliver_subject: push.NAME
            deliver_subject: other.NAME; deliver_group: workers
            deliver_group: workers
            deliver_subject: push.NAME; rate_limit_bps: 1000
            deliver_subject: push.NAME; idle_heartbeat: 5s; flow_control: true
            inactive_threshold: 0
            inactive_threshold: 30m
            num_replicas: 1
            num_replicas: 3
            num_replicas: 0
            mem_storage: true
            metadata: { team: shop }
            pause_until: "2099-01-01T00:00:00Z"
            pause_until: "2020-01-01T00:00:00Z"
            priority_groups: [jobs]; priority_policy: overflow
            priority_groups: [jobs]; priority_policy: pinned_client
            priority_groups: [a, b]; priority_policy: prioritized
            priority_groups: [jobs]; priority_policy: pinned_client; priority_timeout: 5m
            priority_groups: [jobs]; priority_policy: overflow; priority_timeout: 5m
            """.lines().toList();

    static RandomDeclaration named(String name, Random random) {
        String kind = List.of("kv", "object", "name", "name", "name", "name").get(random.nextInt(6));
        Map<String, String> keys = kind.equals("name") ? Map.of("subjects", "[NAME.>]") : Map.of();
        return new RandomDeclaration(kind, name, new TreeMap<>(keys), new TreeMap<>());
    }

    /** Returns a copy in which some keys of the stream, of the consumer or of both are set or removed. */
    RandomDeclaration change(Random random) {
        return new RandomDeclaration(
                kind, name, change(stream, STREAM_CHANGES, random), change(consumer, CONSUMER_CHANGES, random));
    }

    private static SortedMap<String, String> change(
            SortedMap<String, String> keys, List<String> changes, Random random) {
        var result = new TreeMap<>(keys);
        if (!result.isEmpty() && random.nextInt(3) == 0) {
            result.remove(new ArrayList<>(result.keySet()).get(random.nextInt(result.size())));
        }
        for (int remaining = random.nextInt(4); remaining > 0; remaining--) {
            for (String entry : changes.get(random.nextInt(changes.size())).split("; ", -1)) {
                String[] keyAndValue = entry.split(": ", 2);
                result.put(keyAndValue[0], keyAndValue[1]);
            }
        }
        if (result.containsKey("mirror")) {
            result.remove("subjects");
        }
        return result;
    }

    String toYaml() {
        return "{ %s: NAME, account: APP%s, consumers: [{ name: c%s }] }"
                .formatted(kind, format(stream), format(consumer))
                .replace("NAME", name);
    }

    private static String format(Map<String, String> keys) {
        return keys.entrySet().stream()
                .map(key -> ", " + key.getKey() + ": " + key.getValue())
                .collect(Collectors.joining());
    }
}
