package io.stretchc.real;

import io.stretchc.recovery.plan.context.Lists;
import java.util.List;

/**
 * A value that mirrored clusters do not support.
 *
 * @param row the setting, by its name in the table
 * @param declared how a topology states it
 * @param live the fields with which an application sets it, as JSON
 */
record UnsupportedCase(String row, String declared, String live) {

    static final List<UnsupportedCase> OF_STREAMS = List.of(
            ofText("retention", "workqueue"),
            ofFlag("sealed"),
            ofFlag("allow_msg_counter"),
            ofFlag("allow_msg_schedules"),
            new UnsupportedCase("first_seq", "first_seq: 100", "\"first_seq\":100"),
            new UnsupportedCase("mirror", "mirror: { name: PLAIN }", "\"mirror\":{\"name\":\"PLAIN\"}"),
            new UnsupportedCase(
                    "mirror_direct", "mirror_direct: true", "\"mirror\":{\"name\":\"PLAIN\"},\"mirror_direct\":true"),
            new UnsupportedCase("sources", "sources: [{ name: PLAIN }]", "\"sources\":[{\"name\":\"PLAIN\"}]"),
            new UnsupportedCase(
                    "placement_cluster", "placement_cluster: SHOP-east", "\"placement\":{\"cluster\":\"SHOP-east\"}"),
            new UnsupportedCase(
                    "consumer_limits.inactive_threshold",
                    "consumer_limits: { inactive_threshold: 9s }",
                    "\"consumer_limits\":{\"inactive_threshold\":9000000000}"),
            new UnsupportedCase(
                    "consumer_limits.max_ack_pending",
                    "consumer_limits: { max_ack_pending: 10 }",
                    "\"consumer_limits\":{\"max_ack_pending\":10}"));

    static final List<UnsupportedCase> OF_CONSUMERS = List.of(
            ofText("deliver_policy", "new"),
            ofText("deliver_policy", "last"),
            new UnsupportedCase(
                    "deliver_policy",
                    "deliver_policy: last_per_subject, filter_subject: \">\"",
                    "\"deliver_policy\":\"last_per_subject\",\"filter_subject\":\">\""),
            new UnsupportedCase(
                    "ack_policy",
                    "ack_policy: flow_control, deliver_subject: feed",
                    "\"ack_policy\":\"flow_control\",\"deliver_subject\":\"feed\""));

    private static UnsupportedCase ofText(String row, String value) {
        return new UnsupportedCase(row, row + ": " + value, "\"%s\":\"%s\"".formatted(row, value));
    }

    private static UnsupportedCase ofFlag(String row) {
        return new UnsupportedCase(row, row + ": true", "\"%s\":true".formatted(row));
    }

    /** Returns the name of its stream. */
    String stream() {
        return "U" + Lists.concat(OF_STREAMS, OF_CONSUMERS).indexOf(this);
    }

    /** Returns the entry of its stream in a topology, without the setting. */
    String declarePlain() {
        return "{ name: %s, account: APP }".formatted(stream());
    }

    String declareWithSetting() {
        String settings = OF_STREAMS.contains(this) ? declared : "consumers: [{ name: worker, " + declared + " }]";
        return "{ name: %s, account: APP, %s }".formatted(stream(), settings);
    }
}
