package io.stretchc.language.jetstream;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Function;

/** A rule of nats-server between two settings of one stream or consumer. */
public record SettingConstraint(Term first, Relation relation, Term second) {
    public static final SettingConstraint SCHEDULES_DISCARD_OLD = excludes("discard: new", "allow_msg_schedules");

    public static final SettingConstraint PRIORITIES_NEED_PULL = excludes("deliver_subject", "priority_policy");

    public static final SettingConstraint PRIORITY_GROUPS_NEED_POLICY = requires("priority_groups", "priority_policy");

    public static final SettingConstraint PRIORITY_TIMEOUT_NEEDS_POLICY =
            requires("priority_timeout", "priority_policy");

    public static final List<SettingConstraint> OF_STREAMS = List.of(
            excludes("mirror", "subjects"),
            excludes("mirror", "sources"),
            excludes("mirror", "first_seq"),
            excludes("mirror", "subject_delete_marker_ttl"),
            excludes("mirror", "allow_msg_counter"),
            excludes("mirror", "allow_atomic"),
            excludes("mirror", "allow_batched"),
            excludes("mirror", "allow_msg_schedules"),
            excludes("deny_purge", "allow_rollup_hdrs"),
            excludes("discard: new", "allow_msg_counter"),
            excludes("retention: interest", "allow_msg_counter"),
            excludes("retention: workqueue", "allow_msg_counter"),
            excludes("allow_msg_ttl", "allow_msg_counter"),
            excludes("allow_msg_schedules", "allow_msg_counter"),
            SCHEDULES_DISCARD_OLD,
            excludes("sources", "allow_msg_schedules"),
            excludes("storage: memory", "persist_mode: async"),
            excludes("allow_atomic", "persist_mode: async"),
            excludes("sealed", "max_age"),
            requires("mirror_direct", "mirror"),
            requires("discard_new_per_subject", "discard: new"),
            requires("discard_new_per_subject", "max_msgs_per_subject"),
            requires("subject_delete_marker_ttl", "allow_msg_ttl"),
            requires("subject_delete_marker_ttl", "allow_rollup_hdrs"),
            requires("allow_msg_schedules", "allow_rollup_hdrs"),
            requires("sealed", "discard: new"),
            requires("sealed", "deny_delete"),
            requires("sealed", "deny_purge"));

    /** The rules within a mirror or source. */
    public static final List<SettingConstraint> OF_ORIGINS = List.of(
            excludes("filter_subject", "subject_transforms"),
            excludes("domain", "external"),
            excludes("filter_subject", "consumer"),
            excludes("opt_start_seq", "consumer"),
            excludes("opt_start_time", "consumer"));

    public static final List<SettingConstraint> OF_CONSUMERS = List.of(
            excludes("filter_subject", "filter_subjects"),
            excludes("deliver_subject", "max_waiting"),
            PRIORITIES_NEED_PULL,
            excludes("ack_policy: flow_control", "ack_wait"),
            excludes("ack_policy: flow_control", "backoff"),
            excludes("ack_policy: flow_control", "max_deliver"),
            requires("ack_policy: flow_control", "flow_control"),
            requires("deliver_policy: by_start_sequence", "opt_start_seq"),
            requires("deliver_policy: by_start_time", "opt_start_time"),
            requires("opt_start_seq", "deliver_policy: by_start_sequence"),
            requires("opt_start_time", "deliver_policy: by_start_time"),
            requires("rate_limit_bps", "deliver_subject"),
            requires("idle_heartbeat", "deliver_subject"),
            requires("flow_control", "idle_heartbeat"),
            requires("priority_policy", "priority_groups"),
            PRIORITY_GROUPS_NEED_POLICY,
            PRIORITY_TIMEOUT_NEEDS_POLICY);

    /** How the first term of a constraint relates to the second. */
    public enum Relation {
        EXCLUDES,
        REQUIRES
    }

    /**
     * The statement that a setting has a value.
     *
     * @param value empty for any value other than the default
     */
    public record Term(String setting, String value) {
        private static Term parse(String text) {
            String[] settingAndValue = text.split(": ", -1);
            return new Term(settingAndValue[0], settingAndValue.length > 1 ? settingAndValue[1] : "");
        }

        private boolean holds(Function<String, JsonNode> values) {
            JsonNode actual = values.apply(setting);
            return value.isEmpty() ? ApiValues.isSet(setting, actual) : value.equals(actual.asText());
        }

        /** Returns the term as a topology writes it under a key, such as {@code discard: new}. */
        public String format(String key) {
            return value.isEmpty() ? key : key + ": " + value;
        }
    }

    private static SettingConstraint excludes(String first, String second) {
        return new SettingConstraint(Term.parse(first), Relation.EXCLUDES, Term.parse(second));
    }

    private static SettingConstraint requires(String first, String second) {
        return new SettingConstraint(Term.parse(first), Relation.REQUIRES, Term.parse(second));
    }

    /** Returns whether a configuration, given as the value of each setting, breaks this rule. */
    public boolean isViolatedBy(Function<String, JsonNode> values) {
        return first.holds(values) && second.holds(values) == (relation == Relation.EXCLUDES);
    }

    /** States the rule in a clause. */
    public String describe() {
        String verb = relation == Relation.EXCLUDES ? "excludes" : "requires";
        return "`" + first.format(first.setting()) + "` " + verb + " `" + second.format(second.setting()) + "`";
    }
}
