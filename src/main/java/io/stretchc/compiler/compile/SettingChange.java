package io.stretchc.compiler.compile;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.conf.ConfNumbers;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A difference between two compiled configurations of a server.
 *
 * @param name the path of the setting, such as {@code accounts.SHOP.jetstream.max_file}
 * @param kind the path with {@code *} for each name that a user chose, such as {@code accounts.*.jetstream.max_file}
 * @param before the old value, or the removed items of a list; empty if there was none, or if it is a block
 * @param after the new value, or the added items of a list; empty if there is none, or if it is a block
 */
public record SettingChange(
        @JsonProperty("name") String name,
        @JsonProperty("kind") String kind,
        @JsonProperty("change") How how,
        @JsonProperty("before") String before,
        @JsonProperty("after") String after) {
    private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,17}");
    private static final Pattern SIZE_SETTING =
            Pattern.compile("(max_(memory|file)(_store)?|max_payload|max_pending|max_bytes|max_msg_size)$");

    /** Returns the change of a setting whose path contains no name that a user chose. */
    public static SettingChange changed(String name, String before, String after) {
        return new SettingChange(name, name, How.CHANGED, before, after);
    }

    /** Returns the name under which a new value of an environment variable is listed. */
    public static String nameOfVariable(String variable) {
        return "variable " + variable;
    }

    /** Like {@link #changed}, for a setting that is not a list: an empty value means that it is not set. */
    public static SettingChange ofValue(String name, String before, String after) {
        if (before.isEmpty()) {
            return new SettingChange(name, name, How.ADDED, before, after);
        }
        return new SettingChange(name, name, after.isEmpty() ? How.REMOVED : How.CHANGED, before, after);
    }

    /** Returns whether this changes the permissions of a user, or the default ones of an account. */
    public boolean isOfPermissions() {
        return kind.contains(".users.*.permissions") || kind.contains(".default_permissions");
    }

    /** Formats the old or new value as a topology would: a size or duration in its largest exact unit. */
    public String formatValue(String value) {
        boolean number = NUMBER.matcher(value).matches();
        if (number && SIZE_SETTING.matcher(name).find()) {
            return ConfNumbers.formatSize(Long.parseLong(value));
        }
        return hasDurations() ? NUMBER.matcher(value).replaceAll(nanos -> formatNanos(nanos.group())) : value;
    }

    /** Returns whether this is a duration of a stream or consumer, or a list of them, in nanoseconds. */
    private boolean hasDurations() {
        boolean isBlockField = name.startsWith(ConsumerLimits.SETTING + ".");
        return SettingTable.findInAny(isBlockField ? StreamSettings.key(name) : name)
                .filter(setting ->
                        setting.type() == ApiSetting.Type.DURATION || setting.type() == ApiSetting.Type.DURATIONS)
                .isPresent();
    }

    private static String formatNanos(String nanos) {
        return ConfNumbers.formatInLargestUnit(
                Long.parseLong(nanos), List.of(1_000_000, 1000, 60, 60, 24), List.of("ns", "ms", "s", "m", "h", "d"));
    }

    /** Describes the change, as in {@code `max_payload` becomes `2MB`}. */
    public String describe() {
        String setting = Messages.quote(name);
        String oldValue = quoted(formatValue(before));
        String newValue = quoted(formatValue(after));
        return switch (how) {
            case ADDED -> setting + (newValue.isEmpty() ? " is added" : " becomes " + newValue);
            case REMOVED -> setting + " is removed" + (oldValue.isEmpty() ? "" : " (was " + oldValue + ")");
            case RAISED, LOWERED, CHANGED -> setting + describeModification(oldValue, newValue);
        };
    }

    /** A value is empty here if the setting is a list that gains or loses no item. */
    private static String describeModification(String oldValue, String newValue) {
        if (oldValue.isEmpty()) {
            return newValue.isEmpty() ? " is reordered" : " adds " + newValue;
        }
        return newValue.isEmpty() ? " removes " + oldValue : " " + oldValue + " → " + newValue;
    }

    private static String quoted(String value) {
        return value.isEmpty() ? "" : Messages.quote(value);
    }

    /** How a setting changed. */
    public enum How {
        @JsonProperty("added")
        ADDED,
        @JsonProperty("removed")
        REMOVED,
        /** A number that is greater now. */
        @JsonProperty("raised")
        RAISED,
        /** A number that is smaller now. */
        @JsonProperty("lowered")
        LOWERED,
        @JsonProperty("changed")
        CHANGED;

        /** Returns the word for the change in messages. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
