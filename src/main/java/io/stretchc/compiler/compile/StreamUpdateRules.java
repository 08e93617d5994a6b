package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.SettingConstraint;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/** What {@code STREAM.UPDATE} accepts, and what it does to the messages of a stream. */
public final class StreamUpdateRules {
    private static final List<String> RETENTION_LIMITS =
            List.of("max_age", "max_bytes", "max_msgs", "max_msgs_per_subject");

    /** Settings that nats-server overrides on a sealed stream. */
    private static final List<String> FIXED_WHEN_SEALED = List.of("max_age", "discard", "allow_rollup_hdrs");

    private StreamUpdateRules() {}

    /** Returns whether this version accepts the change for an existing stream. */
    public static boolean accepts(SettingChange change, ServerVersion version) {
        return switch (StreamSettings.field(change.name())) {
            case "retention" ->
                ServerFact.RETENTION_CHANGES.isTrueFor(version)
                        && !change.before().equals("workqueue")
                        && !change.after().equals("workqueue");
            case StreamRequest.MIRROR -> promotesMirror(change) && ServerFact.MIRRORS_PROMOTED.isTrueFor(version);
            case "max_consumers" -> ServerFact.CONSUMER_LIMIT_CHANGES.isTrueFor(version);
            case "allow_msg_ttl" ->
                change.after().equals("true") && ServerFact.MESSAGE_TTL_CAN_BE_ENABLED.isTrueFor(version);
            case "republish" -> ServerFact.REPUBLISH_CHANGES.isTrueFor(version);
            default ->
                switch (updateOf(change)) {
                    case ALWAYS -> true;
                    case ENABLE -> change.after().equals("true");
                    case NEVER -> false;
                };
        };
    }

    private static ApiSetting.Update updateOf(SettingChange change) {
        return SettingTable.STREAM
                .find(StreamSettings.field(change.name()))
                .map(ApiSetting::update)
                .orElse(ApiSetting.Update.ALWAYS);
    }

    /** Returns a clause for each conflict between the changes and the other settings of the stream. */
    public static List<String> incompatibilities(String config, List<StreamSettingChange> changes) {
        var result = new StreamSettings(StreamEdit.apply(config, changes));
        List<String> changed = changes.stream().map(StreamSettingChange::field).toList();
        var reasons = new ArrayList<String>();
        if (new StreamSettings(config).has(StreamRequest.SEALED)) {
            FIXED_WHEN_SEALED.stream()
                    .filter(changed::contains)
                    .forEach(setting -> reasons.add(Messages.quote(setting) + " of a sealed stream cannot change"));
        }
        for (SettingConstraint constraint : SettingConstraint.OF_STREAMS) {
            String first = constraint.first().setting();
            String second = constraint.second().setting();
            boolean isReported = !reasons.isEmpty() && first.equals(StreamRequest.SEALED);
            if ((changed.contains(first) || changed.contains(second))
                    && !isReported
                    && constraint.isViolatedBy(result::get)) {
                reasons.add(
                        switch (constraint.relation()) {
                            case EXCLUDES ->
                                describe(result, first) + " cannot be combined with " + describe(result, second);
                            case REQUIRES ->
                                describe(result, first) + " requires a non-default value of " + Messages.quote(second);
                        });
            }
        }
        if ((changed.contains("republish") || changed.contains("subjects")) && storesWhatItRepublishes(result::get)) {
            reasons.add("the destination of `republish` overlaps `subjects`");
        }
        return reasons;
    }

    /** Returns whether a configuration, given as the value of each setting, republishes to one of its own subjects. */
    public static boolean storesWhatItRepublishes(Function<String, JsonNode> settings) {
        JsonNode destination = settings.apply("republish").path("dest");
        return destination.isTextual()
                && JsonText.texts(settings.apply("subjects")).stream()
                        .anyMatch(subject -> Subjects.overlap(subject, destination.asText()));
    }

    private static String describe(StreamSettings settings, String field) {
        JsonNode value = settings.get(field);
        return Messages.quote(value.isTextual() || value.isBoolean() ? field + ": " + value.asText() : field);
    }

    /** Returns whether the change makes a mirror an ordinary stream. */
    public static boolean promotesMirror(SettingChange change) {
        return change.name().equals(StreamRequest.MIRROR) && change.how() == SettingChange.How.REMOVED;
    }

    /** Returns whether no later update can take the change back. */
    public static boolean isPermanent(SettingChange change) {
        return promotesMirror(change) || updateOf(change) == ApiSetting.Update.ENABLE;
    }

    /**
     * Returns whether the change may make nats-server delete messages at once. A message or byte limit is safe only at
     * twice what the stream holds, since more arrives before the change is made. The ages and subjects of the messages,
     * and what consumers have acknowledged, are unknown.
     */
    public static boolean mayDeleteMessages(SettingChange change, long messages, long bytes) {
        if (messages == 0) {
            return false;
        }
        if (change.name().equals("retention")) {
            return change.after().equals("interest");
        }
        if (!RETENTION_LIMITS.contains(change.name())) {
            return false;
        }
        long held = switch (change.name()) {
            case "max_msgs", "max_msgs_per_subject" -> messages;
            case "max_bytes" -> bytes;
            default -> Long.MAX_VALUE;
        };
        long newLimit = parseLimit(change.after());
        return newLimit < parseLimit(change.before()) && newLimit / 2 < held;
    }

    /** Returns how many stored messages a lower limit deletes; empty if only the server can tell. */
    public static OptionalLong deletedMessages(SettingChange change, long messages, long bytes) {
        if (change.name().equals("max_msgs")) {
            return OptionalLong.of(Math.max(0, messages - parseLimit(change.after())));
        }
        boolean fits = switch (change.name()) {
            case "max_bytes" -> bytes <= parseLimit(change.after());
            case "max_msgs_per_subject" -> messages <= parseLimit(change.after());
            default -> false;
        };
        return fits ? OptionalLong.of(0) : OptionalLong.empty();
    }

    private static long parseLimit(String value) {
        long number = value.isEmpty() ? 0 : Long.parseLong(value);
        return number <= 0 ? Long.MAX_VALUE : number;
    }
}
