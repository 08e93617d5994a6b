package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Translates changes into options of {@code nats stream edit} (0.5.1). That command reads the current configuration
 * itself, so a runbook needs no copy of it that could be stale or redacted.
 */
public final class StreamEditOptions {
    private StreamEditOptions() {}

    /** Returns the options, or empty if a change has none. {@code --metadata} is never used: it replaces all keys. */
    public static Optional<List<String>> of(List<StreamSettingChange> changes) {
        var options = new ArrayList<String>();
        for (StreamSettingChange change : changes) {
            List<String> more = options(change.setting(), change.newValue());
            if (more.isEmpty()) {
                return Optional.empty();
            }
            options.addAll(more);
        }
        return Optional.of(options);
    }

    private static List<String> options(String setting, JsonNode value) {
        String option = "--" + setting.replace('_', '-') + "=";
        return switch (setting) {
            case "allow_direct", "deny_delete", "deny_purge" -> flag(setting.replace('_', '-'), value);
            case "mirror_direct" -> flag("allow-mirror-direct", value);
            case "allow_rollup_hdrs" -> flag("allow-rollup", value);
            case "discard_new_per_subject" -> flag("discard-per-subject", value);
            case "no_ack" -> List.of(value.asBoolean() ? "--no-ack" : "--ack");
            case "max_msgs", "max_msgs_per_subject", "max_bytes", "max_msg_size" ->
                List.of(option + (value.asLong() > 0 ? value.asLong() : -1));
            case "max_consumers" -> List.of(option + Math.max(0, value.asLong()));
            case "max_age" -> List.of(option + duration(value));
            case "duplicate_window" -> List.of("--dupe-window=" + duration(value));
            case "compression", "discard", "retention" ->
                value.isTextual() ? List.of(option + value.asText()) : List.of();
            case "description" -> isPassable(value.asText("")) ? List.of(option + value.asText()) : List.of();
            case "subjects" -> subjects(JsonText.texts(value));
            default -> List.of();
        };
    }

    /** The CLI ignores an empty text, and a command line cannot show a line break or another control character. */
    private static boolean isPassable(String text) {
        return !text.isEmpty() && text.codePoints().noneMatch(Messages::isControlCharacter);
    }

    private static List<String> flag(String name, JsonNode value) {
        return List.of((value.asBoolean() ? "--" : "--no-") + name);
    }

    private static String duration(JsonNode nanoseconds) {
        Duration duration = Duration.ofNanos(nanoseconds.asLong());
        return duration.toNanosPart() == 0 ? duration.toSeconds() + "s" : duration.toNanos() + "ns";
    }

    /** The CLI splits a subject at commas. */
    private static List<String> subjects(List<String> subjects) {
        return subjects.stream().anyMatch(subject -> subject.contains(","))
                ? List.of()
                : subjects.stream().map(subject -> "--subjects=" + subject).toList();
    }
}
